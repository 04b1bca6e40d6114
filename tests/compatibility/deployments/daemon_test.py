# SPDX-License-Identifier: GPL-3.0-or-later
"""Continues the loans, standing orders, reviews, imports, differences and subscriptions of a released daemon."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import OPENED_ON, WRITTEN_ON, main, subjects
from payments.series.bank import Bank, annuity
from support.checks import equal, eventually
from support.failures import FEED_INTERRUPTED

IBAN = "DE89370400440532013000"
RULES = """rule large 60 amount>=500
rule misspelt 10 type:withdrawl
shadow rule new-payee 20 payee.paid-before:0
block mules MULE, 4711@NOBKDEFFXXX
"""
WAGES = f"""debtor_account,creditor_account,creditor_bic,amount,currency,end_to_end_id,execution_date
PAYER,de89 3704 0044 0532 0130 00,,11.00,EUR,IBAN,
PAYER,880042,KSTLNLA0XXX,12.00,EUR,LONG-BIC,
PAYER,880042@KSTLNLA0,,13.00,EUR,FULL-NAME,{WRITTEN_ON}
PAYER,mail:noor@example.org,,14.00,EUR,ALIAS,
PAYER,shop-7,,15.00,EUR,NOTPROVIDED,
PAYER,shop-7,,15.00,EUR,NOTPROVIDED,
PAYER,PAYEE,,16.00,EUR,LATER,2091-02-28
"""


def review(bank, verb, key):
    bank("--token-file", "ben.token", "review", verb, key, "--reason", "checked by phone")


def write(programs, fixture):
    with Bank(programs) as bank:
        bank.restart("2090-12-31")
        for account in ("PAYER", "A", 10000), ("PAYEE", "B", 0), ("MULE", "B", 0), ("shop-7", "B", 0), ("IDA", "A", 0), ("OLE", "A", 0), ("EVA", "A", 100):
            bank.open(*account)
        bank("account", "open", IBAN, "--node", "B", "--alias", "mail:noor@example.org")
        bank("account", "open", "880042", "--node", "C", "--bank", "KSTLNLA0XXX")
        for name, account in ("CAR", "IDA"), ("LATE", "OLE"), ("OVERPAID", "EVA"):
            bank("loan", "open", name, "--account", account, "--amount", 300, "--rate", 10, "--months", 3)
        bank.expect_balances({"IDA": 30000, "OLE": 30000, "EVA": 40000})
        bank.pay("spent", 300, payer="OLE")
        bank("scheduled", "cancel", "loan/OVERPAID", "--reason", "repaid early")
        bank.pay("overpayment", 400, payer="EVA", payee="A/loan-OVERPAID")
        bank.pay("rent", 40, "--every", "month", "--count", 3)
        bank.expect_balances({"PAYEE": 34000})

        bank.restart(WRITTEN_ON)
        bank.expect_scheduled("waiting", [("CAR", "2091-02-28"), ("LATE", WRITTEN_ON), ("rent", "2091-02-28")])
        bank.load_rules(RULES)
        bank("user", "add", "ben", "--permissions", "approve", "--token-file", "ben.token")
        for key in "held", "released", "rejected":
            assert bank.pay(key, 500)["held"]
        review(bank, "release", "released")
        review(bank, "reject", "rejected")
        bank.pay("blocked", 1, payee="MULE", codes=(1,))
        (bank.directory / "wages.csv").write_text(WAGES)
        bank("import", "wages.csv")
        bank.expect_balances({"PAYEE": 88000, "shop-7": 3000, "880042": 2500, IBAN: 2500})

        bank("subscription", "add", "books", fixture.since, "start", "--type", "payment.committed")
        bank.ctl("publish", "books", "--to", "-", "--once")
        bank("subscription", "pause", "books", "--reason", "maintenance")
        bank.ctl("account", "statement", "shop-7", "--output", "statement.xml")
        for number in 1, 2:  # Neither the subscription nor the statement has these payments.
            bank.pay(f"unread-{number}", number, "--wait", "applied", payee="shop-7")
        bank("reconcile", "statement.xml", "--account", "shop-7", codes=(1,))
        bank("difference", "resolve", open_differences(bank)[0], "--reason", "booked on the next day")
        equal(bank.stop(), 0)
        fixture.pack(bank.directory, "data", "ben.token", "wages.csv", "statement.xml")


def open_differences(bank):
    return [row["id"] for row in bank("difference", "list", codes=(0, 1))["differences"]]


def correct(expected):
    """Release 8fe5d3c8 showed the repaid principal of a loan as available, although only an overpayment can be paid out."""
    for row in expected["account list"]["accounts"]:
        if row["kind"] == "loan":
            row["available_minor"] = max(0, row["posted_minor"])


def check(programs, fixture):
    if fixture.schema == 7:
        correct(fixture.expected)
    with Bank(programs) as bank:
        def output(*command):
            """Alerts that have fired since the start are no part of the stored audit log."""
            return bank(*command, *(["--filter", f"at<{OPENED_ON}"] if command == ("audit",) else []), codes=(0, 1))

        fixture.unpack(bank.directory)
        bank.restart(OPENED_ON)
        fixture.compare_output(output, "account list", "tx list --filter state:committed",
                               "scheduled list --filter 'not LATE'", "review list", "risk list", "risk try", "loan show CAR", "loan show LATE",
                               "difference list --all", "subscription list", "user list", "audit", f"import wages.csv {fixture.dry_run}",
                               "reconcile statement.xml --account shop-7 --dry-run", f"report day --day {WRITTEN_ON}")
        fixture.compare_feed(bank.ctl)

        equal([row["duplicate"] for row in bank("import", "wages.csv")["results"]], [True] * 7)
        assert bank.pay("held", 500)["held"] and bank.pay("released", 500)["duplicate"]
        bank.pay("rejected", 500, codes=(1,))
        equal(bank.pay("still-blocked", 1, payee="MULE", codes=(1,))["refusal"], "not permitted")
        review(bank, "release", "held")
        bank.pay("too-much", "100.01", payer="A/loan-OVERPAID", payee="EVA", codes=(1, 2))
        bank.pay("refund", 100, payer="A/loan-OVERPAID", payee="EVA")
        bank.expect_balances({"PAYEE": 138000, "EVA": 10000, "A/loan-OVERPAID": 0})

        bank("subscription", "resume", "books")
        published = []
        def publish():
            published.extend(subjects(bank.ctl("publish", "books", "--to", "-", "--once")))
            return equal(sorted(published), ["held", "refund", "unread-1", "unread-2"])
        eventually(publish, retrying=FEED_INTERRUPTED)

        (difference,) = open_differences(bank)
        bank("reconcile", "statement.xml", "--account", "shop-7", codes=(1,))
        equal(open_differences(bank), [difference])
        bank("difference", "resolve", difference, "--reason", "booked on the next day")
        equal(open_differences(bank), [])

        bank.pay("salary", 300, "--wait", "applied", payee="OLE")
        bank.restart("2091-02-28")
        bank.expect_scheduled("waiting", [("CAR", "2091-03-31"), ("LATE", "2091-03-31")])
        interest, repaid = map(sum, zip(*annuity(30000, "10", 3)[:2]))
        bank.expect_balances({"IDA": 30000 - interest - repaid, "OLE": 30000 - interest - repaid, "A/interest": 2 * interest,
                              "A/loan-CAR": repaid - 30000, "A/loan-LATE": repaid - 30000,
                              "PAYEE": 143600, "shop-7": 3300, "880042": 2500, IBAN: 2500, "MULE": 0})
        assert bank("log", "verify")["whole"]


if __name__ == "__main__":
    main(__doc__, "daemon", write, check)
