# SPDX-License-Identifier: GPL-3.0-or-later
"""Release 0.6.0 guessed encodings, and composed only some letters. The rows that it paid are not paid again when they are read correctly."""
import sys
import unicodedata
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import OPENED_ON, WRITTEN_ON, main
from payments.files.encoded_lists import LISTS, list_text, open_payees, saved_forms
from payments.series.bank import Bank
from support.checks import equal, eventually

CASES = [(legacy, rows, with_ids, decomposed) for legacy, rows in LISTS.items() for with_ids in (False, True) for decomposed in (False, True)]


def balances(bank):
    return {row["account"]: row["posted_minor"] for row in bank("account", "list")["accounts"] if row["account"].startswith("PAYEE")}


def write(programs, fixture):
    with Bank(programs) as bank:
        bank.restart(WRITTEN_ON)
        bank.open("PAYER", "A", 100_000)
        for number, (legacy, rows, with_ids, decomposed) in enumerate(CASES):
            open_payees(bank, number, rows, named=False)
            text = list_text(number, rows, with_ids)
            (bank.directory / "list.csv").write_bytes(unicodedata.normalize("NFD", text).encode() if decomposed else text.encode(legacy))
            bank("import", "list.csv", codes=(0, 2))
        eventually(lambda: not bank("tx", "list", "--filter", "is:open")["transactions"])
        equal(bank.stop(), 0)
        fixture.pack(bank.directory, "data")


def check(programs, fixture):
    with Bank(programs) as bank:
        fixture.unpack(bank.directory)
        bank.restart(OPENED_ON)
        fixture.compare_output(bank, "account list")
        if fixture.record:
            return
        before = balances(bank)
        garbled = [one for one in bank("tx", "list", "--limit", "200")["transactions"]
                   if one["creditor"]["name"] not in {name for rows in LISTS.values() for name, _ in rows}]
        assert len(garbled) > 20, len(garbled)
        for date in OPENED_ON, "2091-03-15":  # within and after the time in which lookalikes are suspected
            bank.restart(date)
            for number, (legacy, rows, with_ids, _) in enumerate(CASES):
                if not before[f"PAYEE-{number}-0"]:
                    continue
                for content, options in saved_forms(list_text(number, rows, with_ids), legacy):
                    (bank.directory / "list.csv").write_bytes(content)
                    equal((date, content, bank("import", "list.csv", *options, codes=(0, 1))["committed"]), (date, content, 0))
        equal(balances(bank), before)


if __name__ == "__main__":
    main(__doc__, "misread", write, check)
