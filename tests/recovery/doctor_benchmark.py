# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints how long `indoubtctl doctor` takes after N and after 10 N payments.

Like a start, it reads each log's snapshot and the records after it, so the time varies with their number, but not with the history's length.
"""
import statistics
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import argument_parser
from support.daemon import Daemon


def seconds(daemon, *options, rounds=3):
    def once():
        began = time.monotonic()
        daemon.ctl("doctor", daemon.data, *options)
        return time.monotonic() - began
    return statistics.median(once() for _ in range(rounds))


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--payments", type=int, default=100_000, help="N")
    options = parser.parse_args()
    with Daemon(options.bin) as daemon:
        daemon.timeout_s, paid = 3600, 0
        for count in options.payments, 10 * options.payments:
            daemon.ctl("traffic", "--count", count - paid, "--rate", 20_000, "--seed", count)
            paid = count
            running = seconds(daemon)
            daemon.stop()
            print(f"{count:,} payments: {running:.2f} s running, {seconds(daemon):.2f} s stopped, "
                  f"{seconds(daemon, '--all-records', rounds=1):.2f} s with --all-records", flush=True)
            daemon.start()


if __name__ == "__main__":
    main()
