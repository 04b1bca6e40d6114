#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills an application that uses psycopg2's two-phase commit on two PostgreSQL servers, and resolves what it leaves with indoubtctl."""
import contextlib
import multiprocessing
import os
import signal
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.doubts.table import check_doubt
from support.cases import argument_parser
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.servers import start_servers

CENTS = 25
COMMITTED, ROLLED_BACK, HALF_COMMITTED, SAME_NAME, OTHER_SAME_NAME, ODD_NAME = range(6)  # the accounts
ODD = "it's a \\ <b>name</b>; 转账"


def application(source, target):
    def prepare(server, account, xid):
        connection = server.connect(autocommit=False)
        connection.tpc_begin(connection.xid(42, xid[0], server.name) if isinstance(xid, tuple) else xid)
        server.sql(f"UPDATE account SET cents = cents + {-CENTS if server is source else CENTS} WHERE id = {account}", client=connection)
        connection.tpc_prepare()
        return connection

    xids = {COMMITTED: ("order-1",), ROLLED_BACK: ("order-2",), HALF_COMMITTED: ("order-3",), SAME_NAME: "payout-7", OTHER_SAME_NAME: "batch"}
    connections = {(server, account): prepare(server, account, xid) for account, xid in xids.items() for server in (source, target)}
    connections[source, ODD_NAME] = prepare(source, ODD_NAME, ODD)
    connections[source, HALF_COMMITTED].tpc_commit()
    os.kill(os.getpid(), signal.SIGKILL)


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--server", default="postgresql")
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        source, target = start_servers(stack, {"pg-prod-01": arguments.server, "pg-prod-02": arguments.server}, accounts=6)
        indoubt = Indoubt(stack, arguments.bin)
        indoubt.attach(source)
        indoubt.attach(target)
        process = multiprocessing.get_context("fork").Process(target=application, args=(source, target))
        process.start()
        process.join()
        expect(process.exitcode, -signal.SIGKILL, "the end of the application")

        listed = indoubt.transactions()
        ids = {(one["global_id"], *(branch["server"] for branch in one["branches"])): one["id"] for one in listed}
        expect(sorted(ids), sorted([("order-1", source.name, target.name), ("order-2", source.name, target.name), ("order-3", target.name),
                                    ("payout-7", source.name), ("payout-7", target.name), ("batch", source.name), ("batch", target.name),
                                    (ODD, source.name)]), "the transactions and their servers")
        expect({one["sure"] for one in listed}, {"unknown"}, "the advice")
        expect({one["id"]: [namesake["id"] for namesake in one["namesakes"]] for one in listed if one["namesakes"]},
               {ids[name, one.name]: [ids[name, other.name]]
                for name in ("payout-7", "batch") for one, other in [(source, target), (target, source)]}, "the namesakes")

        def resolve(name, *options):
            return "branches", "resolve", name, "--reason", "checked in the shop", *options

        indoubt.do(*resolve("order-1", "--commit", "--server", source.name))
        indoubt.rejects(*resolve("order-1", "--rollback"))
        indoubt.do(*resolve("order-1", "--commit"))
        indoubt.do(*resolve("order-2", "--rollback"))
        indoubt.do(*resolve("order-3", "--commit"))
        indoubt.do(*resolve(ODD, "--commit"))

        expect(indoubt.run(*resolve("payout-7", "--commit")).exit_code, 2, "the exit code for an ambiguous name")
        for name in "payout-7", "batch":
            indoubt.do(*resolve(ids[name, source.name], "--commit"))
        expect(indoubt.do(*resolve(ids["payout-7", target.name], "--commit")).messages, "", "the warnings about the same outcome")
        check_doubt(indoubt.run, "namesake", resolve(ids["batch", target.name], "--rollback"), lambda: not indoubt.transactions())

        moved = (-CENTS, CENTS)
        expect({account: (source.change(account), target.change(account)) for account in range(6)},
               {COMMITTED: moved, ROLLED_BACK: (0, 0), HALF_COMMITTED: moved, SAME_NAME: moved, OTHER_SAME_NAME: (-CENTS, 0),
                ODD_NAME: (-CENTS, 0)}, "the rows")
        for server in source, target:
            with contextlib.closing(server.connect(autocommit=False)) as connection:
                expect(connection.tpc_recover(), [], f"what psycopg2 recovers at {server.name}")
        expect(indoubt.transactions(), [], "the list after the resolution")
        print("passed")


if __name__ == "__main__":
    main()
