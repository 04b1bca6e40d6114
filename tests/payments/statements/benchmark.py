# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints how long it takes to export and to reconcile the statement of a busy account whose payments all have the same amount."""
import os
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from bank import ACCOUNT, Ledger, document, line, statement
from support.cases import argument_parser
from support.checks import equal, eventually


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--lines", type=int, default=100_000)
    arguments = parser.parse_args()
    rows = [line(100 * (-1) ** i, f"E2E-{i}", f"Invoice {i}") for i in range(arguments.lines)]
    with Ledger(arguments.bin, dated=False) as daemon:
        def cpu_seconds():
            ticks = Path(f"/proc/{daemon.process.pid}/stat").read_text().split()[13:15]
            return sum(os.times()[2:4]), sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")

        def timed(title, *command, code=0):
            began, before = time.monotonic(), cpu_seconds()
            result = daemon.json(*command, codes=(code,))
            client, service = (now - then for now, then in zip(cpu_seconds(), before))
            print(f"{title}, {len(rows):,} lines: {time.monotonic() - began:.2f} s (CPU: indoubtctl {client:.2f} s, indoubtd {service:.2f} s)", flush=True)
            return result

        daemon.post(rows)
        eventually(lambda: daemon.differences() == [] and daemon.ctl("account", "statement", "DE37900000010000471108"))  # the indexes have caught up
        today = timed("export", "account", "statement", ACCOUNT, "--output", "own.xml")["day"]
        equal(timed("reconcile the export", "reconcile", "own.xml", "--account", ACCOUNT)["matched"], len(rows))
        (daemon.directory / "bank.xml").write_text(document(statement([row for i, row in enumerate(rows) if i % 100], today)))
        equal(timed("reconcile a bank's file that lacks 1 %", "reconcile", "bank.xml", "--account", ACCOUNT, code=1)["opened"], len(rows[::100]))
        texts = [line(row["minor"], text=f"SEPA transfer MUELLER + SOEHNE {row['reference']}", parts=[]) for row in reversed(rows)]
        (daemon.directory / "bank.xml").write_text(document(statement(texts, today)))
        equal(timed("reconcile a bank's file that has only texts", "reconcile", "bank.xml", "--account", ACCOUNT)["probable"], 0)


if __name__ == "__main__":
    main()
