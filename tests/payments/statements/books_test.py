# SPDX-License-Identifier: GPL-3.0-or-later
"""The statement, trial balance, journal and daily report of a period, in a cluster whose day ends at 05:00 UTC."""
import csv
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually, matches

CARD = "6222020200112233445"


def journal(bank, *options, delimiter=","):
    bank("books", "journal", "--output", "journal.csv", *options)
    text = (bank.directory / "journal.csv").read_text(encoding="utf-8")
    assert text.startswith("\ufeff")
    return list(csv.DictReader(text[1:].splitlines(), delimiter=delimiter))


def days_are_those_of_the_cluster(bank):
    """It is 06:00 UTC, which is the evening before in Los Angeles."""
    for amount, day in (1, "2056-02-02"), (20, "2056-02-03"), (300, "2056-02-04"):
        bank.restart(day)
        bank.pay(day, amount, "--wait", "applied")
    bank.open("LATE", "C", 7)
    period = "--since", "2056-02-01", "--until", "yesterday"
    statement = bank("account", "statement", "PAYEE", *period, "--output", "statement.xml")
    equal([statement[key] for key in ("first_day", "day", "closing_minor", "entries")], ["2056-02-01", "2056-02-02", 2100, 2])
    equal(bank("reconcile", "statement.xml", "--account", "PAYEE", "--dry-run")["matched"], 2)
    trial = bank("books", "trial-balance", "--day", "2056-02-02")
    equal({row["account"]: row["balance_minor"] for row in trial["accounts"]}, {"PAYER": 997900, "PAYEE": 2100})
    equal((trial["balanced"], trial["provisional"], trial["time_zone"]), (True, False, "America/Los_Angeles"))
    equal(sorted((row["day"], row["account"], row["debit"], row["credit"]) for row in journal(bank, *period)),
          [("2056-02-01", "PAYEE", "", "1.00"), ("2056-02-01", "PAYER", "1.00", ""), ("2056-02-02", "PAYEE", "", "20.00"), ("2056-02-02", "PAYER", "20.00", "")])
    for options, zone, minor in ([], "UTC", 100), (["--zone", "cluster"], "America/Los_Angeles", 2000):
        report = bank("report", "day", "--day", "2056-02-02", *options)
        equal((report["time_zone"], report["value"][0]["amounts"]), (zone, {"EUR": f"{minor / 100:.2f}"}))
        equal([row["amount_minor"] for row in bank("payment", "list", "--filter", report["value"][0]["filter"])["payments"]], [minor])
    matches("START OF 2056-02-03", bank.ctl("account", "list", "--at", "2056-02-03"))
    matches("is after the last day", bank.error("account", "statement", "PAYEE", "--since", "today", "--until", "yesterday"))
    bank("node", "crash", "B")
    matches("B", bank.error("books", "trial-balance"))
    bank.restart()


def a_payment_that_straddles_midnight_is_named(bank):
    """On each of two days, one payment is posted by its payee's bank only on the next."""
    for key, amount, day in ("FIRST", 5, "2056-03-02"), ("SECOND", 70, "2056-03-03"):
        bank.restart(day)
        bank.pay(f"whole-{key}", 1, "--wait", "applied")
        bank("fault", "add", "hold COMMIT from T to B always")
        bank("fault", "add", "drop INQUIRY from B to T always")
        bank.pay(key, amount)
        eventually(lambda: matches(f"{amount}.00 EUR less than the opening", bank.ctl("account", "list")))
    bank.restart("2056-03-04")
    eventually(lambda: matches("matches the opening balances", bank.ctl("account", "list")))
    for day, named in ("2056-03-01", [("FIRST", -500)]), ("2056-03-02", [("SECOND", -7000)]), ("2056-03-03", []):
        trial = bank("books", "trial-balance", "--day", day, codes=(len(named),))
        equal([(one["reference"], one["posted_minor"]) for one in trial["partly_posted"]], named)
    matches(r"Debits exceed credits by 70.00 EUR. Payment \S+ \(SECOND\) had been posted by only some",
            bank.ctl("books", "trial-balance", "--day", "2056-03-02", codes=(1,)))
    matches("70.00 EUR less than the opening balances; a payment is partly applied", bank.ctl("account", "list", "--at", "2056-03-03T12:00:00Z"))
    matches("matches the opening balances", bank.ctl("account", "list", "--at", "2056-03-01T12:00:00Z"))


def texts_stay_texts(bank):
    bank.open(CARD, "C", 0)
    written = {"=1+1": "'=1+1", "007": '="007"', "MAR-1": '="MAR-1"', "12E3": '="12E3"', 'a;"b",工资': 'a;"b",工资', "INV-1": "INV-1"}
    for reference in written:
        bank.pay(reference, "1234.50", "--wait", "applied", payee=CARD)
    rows = [row for row in journal(bank, "--decimal", "comma", delimiter=";") if row["node"] == "C"]
    equal([(row["account"], row["credit"], row["reference"]) for row in rows], [(f'="{CARD}"', "1234,50", cell) for cell in written.values()])


def every_export_is_protected_on_request(bank):
    bank.open(CARD, "C", 0)
    bank.pay("0001", "1234.50", "--wait", "applied", payee=CARD)
    bank("tx", "note", "0001", "007")
    exports = {"tx list --csv": ("0001", CARD, "1234.50"), "payment list --csv": ("0001", CARD, "1234.50"), "account list --csv": (CARD, "1234.50"),
               "events --csv": ("0001", "1234.50"), "audit --csv": ("0001", "007"), "report day --csv": ("1234.50",),
               "account statement PAYER --format csv": ("0001", CARD, "-1234.50")}

    def cells(command, *options, delimiter=","):
        text = bank.ctl(*command.split(), *options)
        equal((command, text.startswith("\ufeff")), (command, bool(options)))
        return {cell for row in csv.reader(text.splitlines(), delimiter=delimiter) for cell in row}
    for command, values in exports.items():
        protected = {value if "." in value else f'="{value}"' for value in values}
        eventually(lambda: equal(set(values) - cells(command), set()))
        equal(protected - cells(command, "--spreadsheet"), set())
        equal({value.replace(".", ",") for value in protected} - cells(command, "--spreadsheet", "--decimal", "comma", delimiter=";"), set())
        assert not any(cell.startswith('="2056-') for cell in cells(command, "--spreadsheet")), command  # Dates stay dates.
    matches("not camt", bank.error("account", "statement", "PAYER", "--spreadsheet", "--format", "camt.053.001.08"))


def a_protected_export_pays_nothing_twice(bank):
    (bank.directory / "list.csv").write_text("debtor_account,creditor_account,amount,currency,end_to_end_id\nPAYER,PAYEE,5,EUR,0001\n")
    bank("import", "list.csv")
    eventually(lambda: matches('=""0001""', bank.ctl("tx", "list", "--spreadsheet")))
    (bank.directory / "export.csv").write_text(bank.ctl("tx", "list", "--spreadsheet"))
    equal([(row["id"], row["fate"]) for row in bank("import", "export.csv", "--ignore", "on_hold", "--pay-if", "result=paid", "--dry-run")["rows"]], [("0001", "paid_before")])


def funding_is_not_value_paid(bank):
    bank("settle", "agent", "C")
    bank("settle", "fund", "A", 50000)
    bank.pay("REAL", 3, "--wait", "applied")
    eventually(lambda: equal([row["amounts"] for row in bank("report", "day")["value"]], [{"EUR": "3.00"}]))
    report = bank("report", "day")
    equal([row["key"] for row in report["settlement"]], ["settlement-funding/committed"])
    for section, minor in ("settlement", 5000000), ("outcomes", 300):
        equal([row["amount_minor"] for row in bank("tx", "list", "--filter", report[section][0]["filter"])["transactions"]], [minor])
    assert bank("books", "trial-balance")["balanced"]


if __name__ == "__main__":
    run(__doc__, [days_are_those_of_the_cluster, a_payment_that_straddles_midnight_is_named, texts_stay_texts, every_export_is_protected_on_request,
                  a_protected_export_pays_nothing_twice, funding_is_not_value_paid], "--time-zone", "America/Los_Angeles")
