# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the time to read and to import the same payments as CSV and as a workbook, measured by turns."""
import datetime
import json
import statistics
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser
from support.checks import equal
from writers import Importer, as_csv, by_xlsxwriter


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--rows", type=int, default=100_000)
    parser.add_argument("--reads", type=int, default=5)
    parser.add_argument("--imports", type=int, default=3)
    arguments = parser.parse_args()
    today = datetime.datetime.now(datetime.timezone.utc).date()
    rows = [["end_to_end_id", "creditor_name", "creditor_account", "amount", "currency", "execution_date", "reference"]]
    rows += [[f"PAY-{i}", f"Payee {i % 1000}", f"ACC-{i % 1000}", (1 + i % 997) / 100, "EUR", today, f"Invoice {i}"]
             for i in range(arguments.rows)]
    files = [as_csv(rows), by_xlsxwriter(rows)]

    def seconds(data, read_only):
        with Importer(arguments.bin) as importer:
            if read_only:  # Without a cluster, --dry-run only reads the file.
                importer.environment |= dict.fromkeys(("HOME", "XDG_RUNTIME_DIR"), str(importer.directory / "empty"))
            began = time.monotonic()
            done = importer.import_list(data, *["--dry-run"] * read_only)
            elapsed = time.monotonic() - began
        assert done.exit_code == 0, done.messages
        result = json.loads(done.output)
        equal((result["payments" if read_only else "accepted"], result.get("compared", False)), (arguments.rows, False))
        return elapsed

    for title, runs in (("read", arguments.reads), ("import", arguments.imports)):
        if times := [[round(seconds(data, title == "read"), 3) for data in files] for _ in range(runs)]:
            text, workbook = map(statistics.median, zip(*times))
            print(f"{title} {arguments.rows:,} rows: CSV {text:.2f} s, workbook {workbook:.2f} s, ratio {workbook / text:.2f} (goal 1.5); runs: {times}", flush=True)


if __name__ == "__main__":
    main()
