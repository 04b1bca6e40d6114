#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints how long indoubtctl takes to list many prepared transactions and to resolve them all. It checks the results, not the times."""
import contextlib
import resource
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.servers import start_servers


def timed(indoubt, *arguments):
    """Returns the reply, and the elapsed time and indoubtctl's processor time as a text."""
    def processor_time():
        used = resource.getrusage(resource.RUSAGE_CHILDREN)
        return used.ru_utime + used.ru_stime

    started, used = time.perf_counter(), processor_time()
    reply = indoubt.do(*arguments)
    return reply, f"{time.perf_counter() - started:.2f} s (CPU {processor_time() - used:.2f} s)"


def measure(programs, servers, count):
    def report(what, figures):
        print(f"{count:>6} at {' + '.join(server.kind for server in servers)}: {what:<20} {figures}", flush=True)

    with contextlib.ExitStack() as stack:
        for server in servers:
            server.sql("UPDATE account SET cents = 0")
            for account in range(count):
                server.prepare(f"order-{account}", account, 1)
            server.sql(f"UPDATE account SET cents = 2 WHERE id = {count}")  # the server has gone on working since
        time.sleep(6)  # younger branches are not yet recorded as stuck, which makes listing them cheaper
        for options in [], ["--json"]:
            indoubt = Indoubt(stack, programs)  # with an empty decision record
            for server in servers:
                indoubt.attach(server)
            for run in "first", "second":
                reply, figures = timed(indoubt, "branches", "list", *options)
                report(" ".join([run, "list", *options]), figures)
        expect(len(reply.json["transactions"]), count, "the number of transactions")
        report("resolve --filter", timed(indoubt, "branches", "resolve", "--filter", "ref:order", "--commit", "--yes", "--reason", "a test")[1])
        report("list afterwards", timed(indoubt, "branches", "list")[1])
        for server in servers:
            committed = server.sql("SELECT count(*) FROM account WHERE cents = 1")[0][0]
            expect((server.prepared(), committed), ([], count), f"the state of {server.kind}")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--servers", nargs="+", default=["postgresql"], help="each transaction has a branch at each of them")
    parser.add_argument("--counts", nargs="+", type=int, default=[1_000, 10_000])
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        servers = start_servers(stack, {kind: kind for kind in arguments.servers}, max(arguments.counts) + 1)
        for count in arguments.counts:
            measure(arguments.bin, servers, count)


if __name__ == "__main__":
    main()
