# SPDX-License-Identifier: GPL-3.0-or-later
"""Continues the application, the settlement, the stored payments and the imports of release 0.6.0.

That release did not clear the first payments in a new currency, nor payments that were stored before the settlement agent was named. It also
stored the bank that a payment named on its account, and read Windows-1250 as Windows-1252.
"""
import sys
import unicodedata
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import OPENED_ON, WRITTEN_ON, main
from payments.series.bank import Bank
from results_test import crash_coordinator, force
from support.checks import equal, eventually

HEADER = "debtor_account,creditor_account,creditor_name,amount,currency,reference\r\n"
FILES = {
    "windows-1252.csv": (HEADER + "PAYER,JUERGEN,Jürgen Müller,11.00,EUR,Gehalt März\r\nPAYER,RENEE,Renée Lefèvre,12.00,EUR,Salaire février\r\n").encode("cp1252"),
    "windows-1250.csv": (HEADER + "PAYER,JIRI,Jiří Dvořák,13.00,EUR,Mzda březen\r\nPAYER,ZDENEK,Zdeněk Kovář,14.00,EUR,Odměna\r\n").encode("cp1250"),
    "decomposed.csv": unicodedata.normalize("NFD", HEADER + "PAYER,JOSE,José Muñoz,15.00,EUR,Nómina\r\nPAYER,RENEE,Renée Lefèvre,16.00,EUR,Prime d'été\r\n").encode(),
}
HOLDERS = {"JUERGEN": "Jürgen Müller", "RENEE": "Renée Lefèvre", "JIRI": "Jiří Dvořák", "ZDENEK": "Zdeněk Kovář", "JOSE": "José Muñoz"}
IMPORTED = {"JUERGEN": 1100, "RENEE": 2800, "JIRI": 1300, "ZDENEK": 1400, "JOSE": 1500}
STORED_BANK = "NOBKDEFFXXX"
# The reference, the payer's bank, the payee's bank and the amount in minor units of each payment that the release did not clear.
UNCLEARED = {
    "EUR": [("old-released", "A", "B", 60000), ("old-rent", "A", "B", 4000), ("old-dated", "B", "C", 700)],
    "USD": [("first-dollars", "A", "B", 25000), ("second-dollars", "B", "A", 3000)],
    "CHF": [("francs-out", "A", "B", 900), ("francs-back", "B", "A", 900)],
    "GBP": [("old-pounds", "A", "B", 51000)],
}
FORCED_POUNDS = 52000  # This payment from A to B was not cleared either. B was forced to roll it back, and its case is open.
CLEARED = {"EUR": {"A": 11400, "B": -11400}, "USD": {"A": 100, "B": -100}, "CHF": {}, "GBP": {}}  # the positions


def debts(currency):
    """What each bank owes for the uncleared payments."""
    owes = Counter()
    for _, payer, payee, minor in UNCLEARED[currency]:
        owes.update({payer: minor, payee: -minor})
    return {bank: minor for bank, minor in owes.items() if minor}


def positions(bank, currency):
    (row,) = bank("settle", "positions", "--filter", f"currency:{currency}")["currencies"]
    return {each["bank"]: each["owes_minor"] for each in row["banks"] if each["owes_minor"]}


def release(bank, key, codes=(0,)):
    bank("--token-file", "ben.token", "review", "release", key, "--reason", "checked by phone", codes=codes)


def call_as_shop(bank, key, minor):
    amount = {"minor": minor, "currency": "EUR"}
    payment = {"idempotency_key": key, "amount": amount, "debtor": {"account": "TILL"}, "creditor": {"account": "PAYEE"}, "type": "transfer"}
    bank.connect(bank.read_token("shop.token")).call("Submit", payment=payment, wait="WAIT_APPLIED")


def write(programs, fixture):
    with Bank(programs) as bank:
        bank.restart("2091-01-30")
        for account in ("PAYER", "A", 10000), ("PAYEE", "B", 100), ("SAVER", "C", 0), ("TILL", "A", 3000), ("12345678", "B", 0):
            bank.open(*account)
        for account, holder in HOLDERS.items():
            bank("account", "open", account, "--node", "B", "--holder", holder)
        bank("user", "add", "ben", "--permissions", "approve", "--token-file", "ben.token")
        bank("application", "add", "shop", "--accounts", "TILL", "--pay", "--daily", "2000.00EUR", "--token-file", "shop.token")
        bank.load_rules("rule large 60 amount>=500\n")
        bank.pay("before-agent", 5, "--wait", "applied")
        bank.pay("old-rent", 40, "--every", "month", "--count", 3, "--execution-date", WRITTEN_ON)
        bank.pay("old-dated", 7, "--execution-date", WRITTEN_ON, payer="PAYEE", payee="SAVER")
        bank.pay("old-later", 8, "--execution-date", "2091-02-28")
        assert bank.pay("old-released", 600)["held"] and bank.pay("old-held", 700, "--execution-date", WRITTEN_ON)["held"]
        for node in "AB":
            bank.open(f"{node}-GBP", node, 2000, "GBP")
        for key, minor in ("old-pounds", 51000), ("forced-pounds", FORCED_POUNDS):
            assert bank.pay(key, minor // 100, "--currency", "GBP", payer="A-GBP", payee="B-GBP")["held"]

        bank("settle", "agent", "C")
        bank("settle", "fund", "A", 5000)
        bank.pay("settled", 20, "--wait", "applied")
        for step in "close", "run":
            bank("settle", step)
        for key in "old-released", "old-pounds":
            release(bank, key)
        bank.expect_balances({"PAYEE": 72500, "B-GBP": 251000})
        crash_coordinator(bank, "commit")
        release(bank, "forced-pounds", codes=(0, 1))
        force(bank, "forced-pounds", "rollback", "B", "pending")

        bank.restart(WRITTEN_ON)
        bank.expect_balances({"PAYEE": 75800, "SAVER": 700})
        for currency in "USD", "CHF":  # The release opens the clearing accounts of a new currency up to five seconds later.
            bank.restart()
            for node in "AB":
                bank.open(f"{node}-{currency}", node, 1000, currency)
            for key, payer, payee, minor in UNCLEARED[currency]:
                bank.pay(key, minor // 100, "--currency", currency, "--wait", "applied", payer=f"{payer}-{currency}", payee=f"{payee}-{currency}")
            eventually(lambda: f"B/clearing-{currency}" in bank.ctl("account", "list"))
        bank.restart()
        bank.pay("cleared-dollars", 1, "--currency", "USD", "--wait", "applied", payer="A-USD", payee="B-USD")
        for name, content in FILES.items():
            (bank.directory / name).write_bytes(content)
            bank("import", name)
        bank.pay("names-a-bank", 3, "--to-node", "B", "--wait", "applied", payee=f"12345678@{STORED_BANK}")
        call_as_shop(bank, "order-1", 3000)
        call_as_shop(bank, "order-2", 50000)
        bank.pay("new-rent", 9, "--every", "month", "--count", 2, "--execution-date", "2091-02-28")
        eventually(lambda: equal({currency: positions(bank, currency) for currency in CLEARED}, CLEARED))
        equal(bank.stop(), 0)
        fixture.pack(bank.directory, "data", "ben.token", "shop.token")


def check(programs, fixture):
    with Bank(programs) as bank:
        fixture.unpack(bank.directory)
        bank.restart(OPENED_ON)
        fixture.compare_output(lambda *command: bank(*command, codes=(0, 1)), "account list", "tx list --filter state:committed", "scheduled list",
                               "review list", "application list", "settle positions")
        fixture.compare_feed(bank.ctl)

        for name, content in FILES.items():
            (bank.directory / name).write_bytes(content)
            encoding = ["--encoding", Path(name).stem] * name.startswith("windows")
            equal((name, [row["duplicate"] for row in bank("import", name, *encoding)["results"]]), (name, [True, True]))
        bank.pay("same-bank", 2, "--wait", "applied", payee=f"12345678@{STORED_BANK}")
        for key in "order-1", "order-3":  # The first is a retry.
            call_as_shop(bank, key, 3000)
        for key in "old-held", "app~shop/order-2":
            release(bank, key)
        bank.expect_balances(IMPORTED | {"12345678": 500, "TILL": 244000, "PAYEE": 201800})

        bank.restart("2091-02-28")
        bank.expect_balances({"PAYEE": 207500})
        bank.expect_scheduled("waiting", [("old-rent", "2091-03-31"), ("new-rent", "2091-03-28")])
        for step in "close", "run":
            bank("settle", step, codes=(0, 1))  # Bank A has no dollars at the agent.
        eventually(lambda: equal(positions(bank, "EUR"), {}))
        assert bank("log", "verify")["whole"]


if __name__ == "__main__":
    main(__doc__, "admission", write, check)
