# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints how much throughput the default risk rules cost. Runs with and without them alternate."""
import argparse
import json
import statistics
import subprocess
from pathlib import Path


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, required=True)
    parser.add_argument("--seconds", default="8")
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    for accounts in "100000", "20":  # With few accounts, each has a full history to search.
        command = [arguments.bin / "indoubtctl", "--json", "bench", "commit", "--clients", "64", "--seconds", arguments.seconds, "--accounts", accounts]
        runs = [[json.loads(subprocess.run(command + options, capture_output=True, check=True).stdout)["committed_per_s"] for options in ([], ["--risk"])]
                for _ in range(arguments.rounds)]
        plain, assessed = map(statistics.median, zip(*runs))
        print(f"{accounts} accounts a bank: {plain:.0f} payments/s without rules, {assessed:.0f} with them, a cost of {100 * (1 - assessed / plain):.1f} %", flush=True)


if __name__ == "__main__":
    main()
