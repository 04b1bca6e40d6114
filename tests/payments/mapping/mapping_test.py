# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports files with column mappings into a real daemon, and compares the payments with the values from which the files were written."""
import csv
import io
import random
import sys
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually
from support.requirements import require_modules

require_modules("openpyxl")
import openpyxl

IBAN = "LU289990000000471200"
BY_POSITION = ("--map", "1=creditor_account,2=amount", "--currency", "EUR")


def check(bank, text, *options, code=0):
    (bank.directory / "list.csv").write_text(text)
    return bank("import", "list.csv", "--from", "PAYER", "--dry-run", *options, codes=(code,))


def payments(preview):
    return [(row["creditor_account"], row["amount_minor"], row["currency"]) for row in preview["rows"]]


def rejected(bank, cause, text, *options):
    message = check(bank, text, *options, code=2)["error"]["message"]
    assert cause in message, (cause, message)


def random_layouts(bank):
    chance = random.Random(48)
    names = {"creditor_account": 'Fund "A" = #', "amount": "Payout, net", "currency": "2028", "reference": "Erzählung", "ignore": "Amount"}
    for number in range(12):
        minor, header, separator = number % 2, number % 3, ",;\t|"[number // 3]
        fields = chance.sample(list(names), len(names))
        text, expected = io.StringIO(), []
        writer = csv.DictWriter(text, fields, delimiter=separator)
        if header:
            writer.writerow(names)
        for _ in range(chance.randint(1, 6)):
            currency, digits = chance.choice([("EUR", 2), ("JPY", 0), ("KWD", 3)])
            account, amount = str(chance.randrange(10**9, 10**10)), chance.randrange(1, 10**chance.randint(1, 12))
            expected.append((account, amount, currency))
            writer.writerow({"creditor_account": account, "amount": amount if minor else Decimal(amount).scaleb(-digits),
                             "currency": currency, "reference": "Rent, March; flat 2", "ignore": 77})
        columns = ['"' + names[field].replace('"', '""') + '"' if header == 2 else at + 1 for at, field in enumerate(fields)]
        options = ["--map", ",".join(f"{column}={field}" for column, field in zip(columns, fields)), "--decimal", "point"]
        equal(payments(check(bank, text.getvalue(), *options, *["--minor-units"] * minor, "--save-map", "saved.map")), expected)
        equal(payments(check(bank, text.getvalue(), "--map-file", "saved.map")), expected)


def first_rows(bank):
    row = f"{IBAN};5\n"
    for text, options, remark in [(row, (), "line 1 is read as a payment"), ("Who;What\n" + row, (), "line 1 is read as the header"),
                                  ("March\nWho;2028\n" + row, ("--header-line", 2), "skipped line 1")]:
        preview = check(bank, text, *BY_POSITION, *options)
        equal(payments(preview), [(IBAN, 500, "EUR")])
        assert remark in str(preview["remarks"]) and "5 is 5.00 EUR" in str(preview["remarks"]), preview
    for first in ["Who;2028", "0;1", "PAYEE;7", "1234567890;", "1234567890;unknown", ";7", "March"]:
        rejected(bank, "--header-line", f"{first}\n{row}", *BY_POSITION)
    rejected(bank, "line 1: #2: is empty", f"{IBAN};\n{row}", *BY_POSITION)
    equal(payments(check(bank, "1234567890;５\n", *BY_POSITION)), [("1234567890", 500, "EUR")])
    rejected(bank, "looks like a payment", row * 2, *BY_POSITION, "--header-line", 1)
    rejected(bank, "looks like a payment", "PAYEE;7.50\n" + row, *BY_POSITION, "--header-line", 1)
    rejected(bank, "looks like a payment", row + "Who;What\n" + row, "--map", "Who=creditor_account,What=amount")
    rejected(bank, "line 1", "Who;What\n" + row, *BY_POSITION, "--header-line", 0)
    rejected(bank, "must be quoted", f"{IBAN},12,50\n", *BY_POSITION)
    rejected(bank, "number of fields", f"{IBAN},1,250.00\n{IBAN},7.00\n", *BY_POSITION)


def mistakes(bank):
    text = f"Who;What;Other\n{IBAN};12.00;x\n"
    rejected(bank, "--map", text)
    for columns, cause in [("Who", "COLUMN=FIELD"), ("1=acount", "unknown field"), ("0=amount", "position from 1"),
                           ("Who=creditor_account", "no column is mapped to amount"), ("Whom=amount", '"Whom"'),
                           ("1=creditor_account,9=amount", "last column is 3"), ("2=amount,3=amount", "several columns"),
                           ("Who=creditor_account,1=amount", "mapped twice")]:
        rejected(bank, cause, text, "--map", columns)
    rejected(bank, "whole numbers", text, *BY_POSITION, "--minor-units")
    rejected(bank, "is in USD", text.replace("What", "What in USD"), *BY_POSITION)
    rejected(bank, "direct debits", text.replace("Other", "Mandate ID"), *BY_POSITION, "--map", "3=ignore")
    equal(check(bank, text.replace("Other", "Type"), *BY_POSITION, "--map", "3=reference")["rows"][0]["code"], "DS02")
    rejected(bank, "XML", "<Document/>", "--minor-units")
    rejected(bank, "is not a column mapping", text, *BY_POSITION, "--ignore", "Other", "--save-map", "list.csv")
    for saved, cause in [("[columns]\n2=amount", "units"), ("units=cents", "line 1"), ("units=minor\r\nunits=major", "line 2: units is set twice")]:
        (bank.directory / "bad.map").write_text(saved)
        rejected(bank, cause, text, "--map-file", "bad.map")
    listed = f"{IBAN};1250\n{IBAN};5\nTotal;"
    equal(check(bank, listed + "1255", *BY_POSITION, "--minor-units")["payments"], 2)
    rejected(bank, "the total is 12.56 EUR", listed + "1256", *BY_POSITION, "--minor-units")


def unclear_columns(bank):
    for names, row, mapping in [("IBAN,Gross amount,Net pay", f"{IBAN},9.00,5.00", "Net pay=amount"), ("IBAN,Amount,Amount", f"{IBAN},9.00,5.00", "3=amount"),
                                ("IBAN,Amount,Total", f"{IBAN},9.00,5.00", "Total=amount"), ("Debtor,IBAN,Amount", f"Ida,{IBAN},5.00", "IBAN=creditor_account"),
                                ("Lieferantenkonto,Bankkonto,Betrag", f"70012,{IBAN},5.00", "2=creditor_account"),
                                ("IBAN,Amount,Source cur,Target cur", f"{IBAN},5.00,USD,EUR", "4=currency,3=ignore")]:
        text = f"{names}\n{row}\n"
        error = check(bank, text, "--currency", "EUR", code=2)["error"]
        assert "--map" in error["message"] and error["needs_mapping"], error
        equal(payments(check(bank, text, "--currency", "EUR", "--map", mapping)), [(IBAN, 500, "EUR")])


def a_due_date_beside_the_date_paid(bank):
    def fates(*options):
        return [row["fate"] for row in bank("import", "open.csv", "--dry-run", "--from", "PAYER", *options)["rows"]]

    (bank.directory / "open.csv").write_text("Account,Amount,Currency,Due date,Date paid\nPAYEE,1.00,EUR,2028-01-10,2028-01-09\n"
                                             "PAYEE,2.00,EUR,2028-01-31,\nPAYEE,4.00,EUR,2028-02-01,\n")
    equal(fates(), ["refused", "now", "refused"])
    equal(fates("--map", "Due date=execution_date"), ["refused", "now", "ahead"])


def released_keys(bank):
    """Release 8fe5d3c8 stored these rows under these keys. With other keys, an upgraded cluster would pay them again."""
    uuid = "de12ab34-5678-4abc-9def-0123456789a"
    files = [(["PAYER,,PAYEE,", f"PAYER,,{uuid}1,CHASUS33", f"{uuid}2,CHASUS33,PAYEE,", "PAYER,,be20-savings-account,CHASUS33"], []),
             ([",CHASUS33,PAYEE,"], ["--from", f"{uuid}3"]), ([",,PAYEE,"], ["--from", f"{uuid}4@CHASUS33"])]
    for rows, options in files:
        (bank.directory / "keys.csv").write_text("debtor_account,debtor_bic,creditor_account,creditor_bic,amount,currency,execution_date\n"
                                                 + "".join(f"{row},1.00,EUR,2028-03-01\n" for row in rows))
        bank("import", "keys.csv", "--open-accounts", "5", *options)
    released = {"008c06d55a476b8ee7cc7449282fd046", "2c7256995fb15c5203b4a48bd1e599a2", "42b77cc531d41d76a1f5ff7e4630a30f",
                "70dda6621f37a5d552360084714984b2", "a641eaf6bf78717aa1a0672fc27c3760", "f74da4743284c920296e04e4ba7f006d"}
    eventually(lambda: equal({row["key"].split("-")[1] for row in bank("scheduled", "list")["parked"]}, released))


def dollars_that_were_paid_as_usd(bank):
    """Without its blank, the title names no currency, so the same table is read as release 8fe5d3c8 read it."""
    bank.open("US-PAYER", "A", "100", "USD")
    bank.open("US-PAYEE", "B", "0", "USD")
    for title, outcome in [("Payments inCAD", "committed"), ("Payments in CAD", "suspected")]:
        (bank.directory / "dollars.csv").write_text(f"{title}\ndebtor_account,creditor_account,amount\nPAYER,PAYEE,7 EUR\nUS-PAYER,US-PAYEE,$5\n")
        equal(bank("import", "dollars.csv", codes=(0, 1))[outcome], 2)
        bank.restart("2028-02-20")
    bank.expect_balances({"PAYEE": 700, "US-PAYEE": 500})


def another_mapping(bank):
    def counts(columns, *options):
        report = bank("import", "again.csv", *(f"--ignore={name}" for name in "abcdef"), "--map", columns, "--currency", "EUR", *options, codes=(0, 1))
        return {key: report[key] for key in ("committed", "duplicates", "suspected", "parked", "unknown") if report[key]}

    bank.open("SECOND", "B", "0")
    bank.open("THIRD", "C", "0")
    text = "a,b,c,d,e,f\nPAYER,SECOND,THIRD,100,3,2028-06-01\nPAYER,SECOND,THIRD,200,4,2028-06-01\n"
    (bank.directory / "again.csv").write_text(text)
    first = "a=debtor_account,b=creditor_account,d=amount"
    equal(counts(first, "--minor-units"), {"committed": 2})
    equal(counts(first), {"suspected": 2})
    bank.expect_balances({"SECOND": 300})
    bank.restart("2028-03-01")
    (bank.directory / "again.csv").write_text(text.replace(",", ";").replace("\n", "\r\n"), encoding="utf-16")
    equal(counts("1=debtor_account,2=creditor_account,4=amount", "--minor-units"), {"duplicates": 2})
    for other in [first + ",c=reference", first + ",f=execution_date", first + ",e=end_to_end_id", first.replace("d=", "e="),
                  first.replace("b=", "c="), "b=debtor_account,a=creditor_account,d=amount"]:
        equal(counts(other, "--minor-units"), {"suspected": 2})
    equal(counts(first.replace("d=", "e="), "--allow-duplicates"), {"committed": 2})
    equal(counts(first.replace("d=", "e="), "--allow-duplicates"), {"duplicates": 2})

    (bank.directory / "again.csv").write_text(text.replace("00,", "50,"))
    equal(counts(first + ",f=execution_date"), {"parked": 2})
    equal(counts(first, "--minor-units"), {"suspected": 2})

    # The first row was mistaken for a header. The corrected mapping pays only that row.
    (bank.directory / "again.csv").write_text("PAYER,THIRD,11\nPAYER,THIRD,12\n")
    equal(counts("1=debtor_account,2=creditor_account,3=amount", "--header-line", 1), {"committed": 1})
    equal(counts("1=debtor_account,2=creditor_account,3=amount", "--header-line", 0), {"committed": 1, "suspected": 1})

    (bank.directory / "again.csv").write_text("debtor_account,creditor_account,amount,currency\nPAYER,THIRD,500,EUR\n")
    equal(bank("import", "again.csv")["committed"], 1)
    equal(counts("amount=amount", "--minor-units"), {"suspected": 1})
    bank.expect_balances({"PAYER": 946700, "SECOND": 1000, "THIRD": 52300})


def sheets(bank):
    book = openpyxl.Workbook()
    for name, amount in [("March", 1250), ('Week "#2"', 7)]:
        book.create_sheet(name).append(["PAYEE", amount])
    book.save(bank.directory / "book.xlsx")
    command, mapping = ("import", "book.xlsx", "--from", "PAYER"), (*BY_POSITION, "--header-line", 0)
    equal(bank(*command, *mapping, codes=(2,))["error"]["question"]["about"], "sheet")
    bank(*command, *mapping, "--minor-units", "--sheet", 'Week "#2"', "--save-map", "book.map", "--dry-run")
    equal(bank(*command, "--map-file", "book.map")["results"][0]["amount_minor"], 7)
    equal(bank(*command, "--map-file", "book.map", "--sheet", "March")["committed"], 1)
    equal(bank(*command, *mapping, "--sheet", "March", codes=(1,))["suspected"], 1)
    bank.expect_balances({"PAYEE": 1257})


if __name__ == "__main__":
    run(__doc__, [random_layouts, first_rows, mistakes, unclear_columns, a_due_date_beside_the_date_paid, released_keys,
                  dollars_that_were_paid_as_usd, another_mapping, sheets],
        first_day="2028-01-31")  # The keys from an earlier release depend on the dates.
