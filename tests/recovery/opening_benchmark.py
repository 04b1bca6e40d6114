# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints how long one call takes to open many accounts, which includes their copy in another log."""
import statistics
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.api import events
from support.cases import argument_parser
from support.checks import PATIENCE_S, equal
from support.daemon import Daemon


def seconds_to_open(programs, lines):
    with Daemon(programs) as daemon:
        daemon.client.nodes()
        began = time.monotonic()
        equal(daemon.client.call("OpenAccounts", PATIENCE_S, node="A", actor="shop", lines=lines).opened, len(lines))
        return time.monotonic() - began


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--against", type=Path, nargs="*", default=[], help="other directories with programs, which are measured in turns")
    options = parser.parse_args()
    lines = [events.AccountLine(account=f"N{number}", holder=f"Holder {number}", currency="EUR", limit_minor=-1) for number in range(100_000)]
    versions = [options.bin, *options.against]
    rounds = [[seconds_to_open(programs, lines) for programs in versions] for _ in range(7)]
    for programs, times in zip(versions, zip(*rounds)):
        print(f"{programs}: {len(lines):,} accounts in a median of {statistics.median(times):.2f} s ({min(times):.2f} to {max(times):.2f})")


if __name__ == "__main__":
    main()
