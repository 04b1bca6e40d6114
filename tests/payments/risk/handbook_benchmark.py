# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs five rules on the simulated data of the Fraud Detection Handbook, by the book's protocol (reference/benchmarks.md).

The data is not part of this repository. It is an xz-compressed CSV file of the simulator's days 101 to 135, with the columns
t (seconds since day 0), payer, payee, cents and fraud (0: none).
"""
import argparse
import csv
import json
import lzma
import subprocess
import tempfile
from pathlib import Path

RULES = """rule large 100 amount>220
rule triple 30 payer.times-median>3
rule quadruple 30 payer.times-median>4
rule payee-fraud 50 payee.latest-frauds>=1
rule payee-repeated 30 payee.latest-frauds>=2
"""


def converted(rows):
    """Days 129 to 135 count, without the cards that had a fraud from day 115 up to eight days before."""
    first_fraud = {}
    yield "time,payer,payee,amount,fraud,counted\n"
    for time, payer, payee, cents, fraud in sorted(rows, key=lambda row: row[0]):
        day = time // 86400
        if fraud and day >= 115:
            first_fraud.setdefault(payer, day)
        counted = 129 <= day <= 135 and first_fraud.get(payer, day) > day - 8
        yield f"{time},card{payer},terminal{payee},{cents // 100}.{cents % 100:02},{fraud > 0},{counted}\n"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, required=True)
    parser.add_argument("data", type=Path)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, lzma.open(arguments.data, "rt") as data:
        rules, payments = Path(directory, "rules"), Path(directory, "payments")
        rules.write_text(RULES)
        payments.write_text("".join(converted([int(row[name]) for name in ("t", "payer", "payee", "cents", "fraud")] for row in csv.DictReader(data))))
        command = [arguments.bin / "indoubtctl", "risk", "try", "--csv", payments, "--label-delay", "7d"]
        for choice in rules, "--default":
            subprocess.run([*command, choice], check=True)
        result = json.loads(subprocess.check_output([*command, rules, "--json"]))
    assert (result["all"]["payments"], result["all"]["fraud"]) == (58264, 385), result["all"]
    for key, independent in ("payments", 519), ("fraud", 266):
        assert abs(result["alerts"][key] - independent) <= 0.02 * independent, result["alerts"]


if __name__ == "__main__":
    main()
