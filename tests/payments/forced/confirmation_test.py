# SPDX-License-Identifier: GPL-3.0-or-later
"""A confirmation states what its recipient's balance shows, and nothing that is meant for the staff."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually, matches

NUMBERS = "4711000012345678", "4712000087654321"


def confirm(bank, name, party):
    page = bank("report", "confirmation", name, "--for", party)
    return {fact["name"]: fact["text"] for fact in page["facts"]}, [row[1:] for row in page["tables"][0]["rows"]]


def refusal(bank, name, party="payer"):
    return bank.error("report", "confirmation", name, "--for", party)


def amounts(bank, name, party):
    return {name: text for name, text in confirm(bank, name, party)[0].items() if name.startswith(("amount", "fees"))}


def each_party_sees_its_own_amounts(bank):
    bank.open("FEES", "C", 0)
    bank("account", "set", "PAYEE", "--alias", "mail:shop@example.org", "--reason", "test")
    bank.pay("INV-1", 120, "--fee", "0.60", "--fee-account", "FEES", "--wait", "applied", payee="mail:shop@example.org")
    bank.expect_balances({"PAYEE": 11940})
    equal(amounts(bank, "INV-1", "payer"), {"amount paid": "120.00 EUR"})
    equal(amounts(bank, "INV-1", "payee"), {"amount credited": "119.40 EUR", "fees": "0.60 EUR"})
    bank("account", "open", "WALLET", "--node", "A", "--kind", "wallet", "--balance", 50)
    bank.pay("CASH", 50, "--type", "withdraw", "--wait", "applied", payer="WALLET")
    equal(amounts(bank, "CASH", "payer"), {"amount paid": "50.00 EUR", "fees included": "0.50 EUR"})
    equal(amounts(bank, "CASH", "payee"), {"amount credited": "49.50 EUR"})

    bank.pay("OWN", 20, "--fee", 2, "--fee-account", "PAYEE", "--wait", "applied")
    equal(amounts(bank, "OWN", "payee"), {"amount credited": "20.00 EUR"})

    bank.pay("CARD", 200, "--type", "card-authorise", "--wait", "applied")
    matches("only reserves", refusal(bank, "CARD"))
    bank("submit", "--type", "card-capture", "--of", "CARD", "--amount", 100, "--key", "CAPTURE", "--wait", "applied")
    bank.expect_balances({"PAYEE": 11940 + 4950 + 2000 + 9900})
    equal(amounts(bank, "CAPTURE", "payer"), {"amount paid": "100.00 EUR"})
    equal(amounts(bank, "CAPTURE", "payee"), {"amount credited": "99.00 EUR", "fees": "1.00 EUR"})
    bank("submit", "--type", "refund", "--of", "CAPTURE", "--amount", 30, "--wait", "applied")
    for _ in "in memory", "from the history":
        eventually(lambda: equal(confirm(bank, "CAPTURE", "payer")[1], [["sent back to the payer", "30.00 EUR"]]))
        equal(confirm(bank, "INV-1", "payee")[1], [])
        bank.restart()


def only_a_booked_payment_is_confirmed(bank):
    bank.pay("FAILED", 90_000_000, codes=(1,))
    matches("only a paid", refusal(bank, "FAILED"))
    bank.pay("LATER", 5, "--execution-date", "2090-01-31")
    refusal(bank, "LATER")
    bank("fault", "add", "drop COMMIT from T to B always")
    bank.pay("INV-10", 5, "--wait", "decided")
    matches("not every bank", refusal(bank, "INV-10"))
    bank("tx", "resolve", "INV-10", "--rollback", "--branch", "B", "--reason", "a mistake")
    bank("fault", "clear")
    eventually(lambda: equal(bank("tx", "list", "--filter", "is:open")["transactions"], []))
    refusal(bank, "INV-10", "payee")
    bank("tx", "close", "INV-10", "--as", "paid", "--reason", "it was decided")
    equal(eventually(lambda: amounts(bank, "INV-10", "payee")), {"amount credited": "5.00 EUR"})
    matches("partial reference", refusal(bank, "INV-1"))


def nothing_internal_leaves(bank):
    for number, node in zip(NUMBERS, "AB"):
        bank.open(number, node, 7777)
    bank("--as", "Clerk Clara", "submit", "--from", NUMBERS[0], "--to", NUMBERS[1], "--amount", 5, "--key", "secret-key", "--wait", "applied",
         "--reference", f"<b>rent</b> for {NUMBERS[0]}", "--meta", "case=secret-case")
    bank("--as", "Clerk Clara", "tx", "note", "secret-key", "secret-note")
    for party in "payer", "payee":
        for form in [], ["--html"]:
            page = bank.ctl("--as", "Clerk Clara", "report", "confirmation", "secret-key", "--for", party, *form)
            equal([word for word in ("Clara", "secret", "YES", "7,77", *NUMBERS, *["<b>rent"] * len(form)) if word in page], [])
            matches("rent(?s:.*)5678", page)


if __name__ == "__main__":
    run(__doc__, [each_party_sees_its_own_amounts, only_a_booked_payment_is_confirmed, nothing_internal_leaves])
