#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets an earlier release write its two stores of XA decisions against real servers, and checks that today's programs honour them.

The earlier window hosted the daemon's service on a data directory of its own, so its daemon writes both stores here.
"""
import contextlib
import sys
import tarfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from interruptions_test import at_resolving_statement
from support.cases import argument_parser
from support.checks import wait_for
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.proxy import Breakpoint, Proxy
from xa.end_to_end.servers import start_servers

CENTS = 25
NAMES = ["mixed", "half-committed", "half-rolled-back", "conflict", "while-running", "only-seen"]  # the index is the account


def resolve(name, outcome, *options):
    return "branches", "resolve", name, outcome, "--reason", f"decided on {name}", "--ticket", "CASE-7", *options


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--earlier", type=lambda path: Path(path).resolve(), required=True, help="the programs of the earlier release")
    parser.add_argument("--save", type=Path, help="write the two stores to this .tar.gz file, as a fixture")
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        orders, ledger = start_servers(stack, {"orders": "postgresql", "ledger": "mariadb"}, len(NAMES))
        proxy = Proxy(ledger)
        earlier = Indoubt(stack, arguments.earlier)
        today = Indoubt(stack, arguments.bin, directory=earlier.directory)
        data = earlier.directory / ".local/share/indoubt"
        earlier.attach(orders)
        earlier.attach(ledger, proxy.port)
        for account, name in enumerate(NAMES):
            orders.prepare(name, account, -CENTS)
            ledger.prepare(name, account, CENTS)

        def start_earlier(*options):
            daemon = earlier.start_daemon(*options)
            for name in NAMES:
                wait_for(name, lambda: earlier.run("tx", "show", name, "--json").exit_code == 0)
                wait_for(name, lambda: len(earlier.do("tx", "show", name, "--json").json["branches"]) == state(name).count("prepared"))
            return daemon

        def state(name):
            return [server.is_prepared(name) and "prepared" or server.change(NAMES.index(name)) for server in (orders, ledger)]

        window = start_earlier("--data", data / "databases-production")
        for name in "mixed", "half-committed", "conflict":
            earlier.do(*resolve(name, "--commit", "--server", "orders"))
        earlier.do("tx", "note", "half-committed", "the ledger follows tomorrow")
        earlier.do("tx", "claim", "half-committed")
        window.stop()

        daemon = start_earlier()
        earlier.do(*resolve("mixed", "--rollback"))
        expect(state("mixed"), [-CENTS, 0], "the fault of the earlier release")
        earlier.do(*resolve("half-rolled-back", "--rollback", "--server", "ledger"))
        today.transactions()
        earlier.do(*resolve("while-running", "--commit", "--server", "ledger"))
        refusal = today.run(*resolve("while-running", "--rollback"))
        proxy.set(Breakpoint(at_resolving_statement(1), False, daemon.kill))
        earlier.run(*resolve("conflict", "--rollback"))
        daemon.wait()
        if arguments.save:
            with tarfile.open(arguments.save, "w:gz") as archive:
                for log in sorted(data.glob("*/*.db*")):
                    archive.add(log, log.relative_to(data.parent))
        expect(refusal.exit_code, 1, f"the exit code while the earlier daemon runs ({refusal})")

        decided = {"half-committed": "--commit", "half-rolled-back": "--rollback", "conflict": "--commit", "while-running": "--commit"}
        opposite = {"--commit": "--rollback", "--rollback": "--commit"}
        for name, outcome in decided.items():
            print(today.rejects(*resolve(name, opposite[outcome])).messages)
        today.start_daemon()
        wait_for("the daemon", lambda: today.run("tx", "show", "half-committed").exit_code == 0)
        print(today.rejects("tx", "resolve", "half-committed", "--rollback", "--branch", "ledger", "--reason", "a mistake").messages)
        for name, outcome in {**decided, "only-seen": "--rollback"}.items():
            today.do(*resolve(name, outcome))
            expect(state(name), [-CENTS, CENTS] if outcome == "--commit" else [0, 0], f"the rows of {name}")
        print(today.run("branches", "list").output, today.do("tx", "list").output, today.do("audit").output, sep="\n")
        history = today.do("branches", "history", "half-committed").output
        expect([history.count(event) for event in ("decided COMMIT", "committed  ", "follows tomorrow")], [1, 2, 1], history)
        print(history, "passed")


if __name__ == "__main__":
    main()
