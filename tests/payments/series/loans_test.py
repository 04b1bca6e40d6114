# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares loan schedules, and the balances that they produce, with a model in exact fractions."""
import random
from decimal import Decimal

from bank import annuity, months_after, run
from process import equal, eventually, matches

DIGITS = {"EUR": 2, "JPY": 0, "KWD": 3}


def terms(name, currency, minor, percent, months):
    amount = f"{Decimal(minor).scaleb(-DIGITS[currency]):f}"
    return "loan", "open", name, "--account", f"IN-{currency}", "--amount", amount, "--rate", percent, "--months", months


def schedules_equal_the_model(bank):
    for currency in DIGITS:
        bank.open(f"IN-{currency}", "A", 0, currency)
    equal([sum(row) for row in annuity(100000, "10", 12)], [8792] * 11 + [8787])
    # The extremes, and instalments that are exactly halfway between two minor units.
    cases = [(100000, "10", 12), (10**15, "100", 120), (10**15, "0.0001", 600), (1, "0", 1), (5, "0", 2), (50, "12", 1), (10050, "12", 2), (5, "3", 12), (10**6, "100", 600)]
    choose = random.Random(1)
    cases += [(choose.randrange(10**6, 10 ** choose.randint(7, 15)), f"{choose.randrange(25)}.{choose.randrange(10000):04}", choose.randint(1, 240)) for _ in range(24)]
    for number, case in enumerate(cases):
        command, expected = terms("Q", "JPY" if case[0] <= 10**6 else list(DIGITS)[number % 3], *case), annuity(*case)
        if expected is None:
            matches("shorter term", bank.error(*command, "--check"))
            continue
        rows = bank(*command, "--check")["instalments"]
        equal([(row["interest_minor"], row["principal_minor"]) for row in rows], expected)
        equal([row["date"] for row in rows], [months_after("2028-01-31", month + 1) for month in range(case[2])])
    for typed in "4,25", " 4.25 %", "04.2500":
        equal(bank(*terms("Q", "EUR", 1000, typed, 1), "--check")["rate_ppm"], 42500)
    equal(bank(*terms("Q", "EUR", 1000, 1, "012"), "--check")["months"], 12)
    for typed in "-1", "1e1", "4.12345", "%", "100.01":
        matches("0 to 100", bank.error(*terms("Q", "EUR", 1000, typed, 1)))
    matches("name of a loan", bank.error(*terms("a b", "EUR", 1000, 1, 1)))
    matches("is in EUR", bank.error(*terms("Q", "EUR", 1000, 1, 1), "--currency", "USD"))
    matches("no loan", bank.error("loan", "show", "Q"))


def loans_are_repaid_exactly(bank):
    loans = {"EUR": (100000, "10", 12), "JPY": (1234567, "3.3333", 7), "KWD": (9876543, "7.125", 12)}
    for currency, loan in loans.items():
        bank.open(f"IN-{currency}", "A", 100000, currency)
        for _ in range(2):
            bank(*terms(currency, currency, *loan))
    matches("different", bank.error(*terms("EUR", "EUR", 100000, "9", 12)))
    matches("different", bank.error(*terms("EUR", "EUR", 200000, "10", 12)))
    for month in 0, 1, 8, 14:
        if month:
            bank.restart(months_after("2028-01-31", month))
        bank.restart()
        for currency, loan in loans.items():
            interest, repaid = (sum(row[column] for row in annuity(*loan)[:month]) for column in (0, 1))
            bank.expect_balances({f"A/loan-{currency}": repaid - loan[0], "A/interest" + ("" if currency == "EUR" else f"-{currency}"): interest,
                                  f"IN-{currency}": 100000 * 10 ** DIGITS[currency] + loan[0] - repaid - interest})
            expected = [loan[0] - repaid, "repaid" if month >= loan[2] else "active"]
            eventually(lambda: equal(list(map(bank("loan", "show", currency).get, ("outstanding_minor", "state"))), expected))
    matches("account of a loan", bank.pay("redraw", 1, payer="A/loan-EUR", codes=(2,)))


def missed_instalments_stay_due(bank):
    bank.open("IN-EUR", "A", 0)
    bank(*terms("CAR", "EUR", 30000, "0", 3))
    bank.expect_balances({"IN-EUR": 30000})
    matches("cannot have a follow-up", bank.error("submit", "--type", "return", "--of", "loan/CAR", "--code", "AC04"))
    bank.pay("spent", 300, payer="IN-EUR")
    bank.restart("2028-04-15")
    eventually(lambda: equal([row["state"] for row in bank("loan", "show", "CAR")["instalments"]], ["overdue", "overdue", "planned"]))
    eventually(lambda: bank.pay("salary", 500, payee="IN-EUR"))
    bank.expect_scheduled("waiting", [("CAR", "2028-04-30")])
    matches("first cancel", bank.pay("early", 100, payer="IN-EUR", payee="A/loan-CAR", codes=(2,)))
    bank("scheduled", "cancel", "loan/CAR", "--reason", "repaid early")
    bank.pay("early", 100, payer="IN-EUR", payee="A/loan-CAR")
    bank.restart("2028-07-01")
    eventually(lambda: equal([row["state"] for row in bank("loan", "show", "CAR")["instalments"]], ["paid", "paid", "cancelled"]))
    bank.expect_balances({"IN-EUR": 20000, "A/loan-CAR": 0})


if __name__ == "__main__":
    run(__doc__, [schedules_equal_the_model, loans_are_repaid_exactly, missed_instalments_stay_due])
