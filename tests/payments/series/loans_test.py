# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares loan schedules, and the balances that they produce, with a model in exact fractions."""
import random
import sys
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from bank import annuity, months_after, run
from support.checks import equal, eventually, matches
from support.failures import TRANSIENT
from support.webhook import Webhook

ALERT = "Loans in arrears"
DIGITS = {"EUR": 2, "JPY": 0, "KWD": 3}


def terms(name, currency, minor, percent, months):
    amount = f"{Decimal(minor).scaleb(-DIGITS[currency]):f}"
    return "loan", "open", name, "--account", f"IN-{currency}", "--amount", amount, "--rate", percent, "--months", months


def expect_loan(bank, name, **expected):
    """Waits until `loan show` has these values, and `loan list` agrees with it in every key."""
    def agree():
        shown = bank("loan", "show", name, codes=(0, 1))
        equal({key: shown.get(key) for key in expected}, expected)
        listed, = (row for row in bank("loan", "list")["loans"] if row["name"] == name)
        return equal(listed, {key: shown[key] for key in listed})
    eventually(agree)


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
            matches("shorter term", bank.error(*command, "--dry-run"))
            continue
        rows = bank(*command, "--dry-run")["instalments"]
        equal([(row["interest_minor"], row["principal_minor"]) for row in rows], expected)
        equal([row["date"] for row in rows], [months_after("2056-01-31", month + 1) for month in range(case[2])])
    for typed in "4,25", " 4.25 %", "04.2500":
        equal(bank(*terms("Q", "EUR", 1000, typed, 1), "--dry-run")["rate_ppm"], 42500)
    equal(bank(*terms("Q", "EUR", 1000, 1, "012"), "--dry-run")["months"], 12)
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
            bank.restart(months_after("2056-01-31", month))
        bank.restart()
        for currency, loan in loans.items():
            interest, repaid = (sum(row[column] for row in annuity(*loan)[:month]) for column in (0, 1))
            bank.expect_balances({f"A/loan-{currency}": repaid - loan[0], "A/interest" + ("" if currency == "EUR" else f"-{currency}"): interest,
                                  f"IN-{currency}": 100000 * 10 ** DIGITS[currency] + loan[0] - repaid - interest})
            expect_loan(bank, currency, outstanding_minor=loan[0] - repaid, arrears_minor=0, state="repaid" if month >= loan[2] else "active")
    matches("account of a loan", bank.pay("redraw", 1, payer="A/loan-EUR", codes=(2,)))


def missed_instalments_stay_due(bank):
    bank.open("IN-EUR", "A", 0)
    bank(*terms("CAR", "EUR", 30000, "0", 3))
    bank.expect_balances({"IN-EUR": 30000})
    matches("cannot have a follow-up", bank.error("submit", "--type", "return", "--of", "loan/CAR", "--code", "AC04"))
    bank.pay("spent", 300, payer="IN-EUR")
    bank.restart("2056-04-15")
    eventually(lambda: equal([row["state"] for row in bank("loan", "show", "CAR")["instalments"]], ["overdue", "overdue", "planned"]))
    eventually(lambda: bank.pay("salary", 500, payee="IN-EUR"), retrying=TRANSIENT)
    bank.expect_scheduled("waiting", [("CAR", "2056-04-30")])
    matches("loan payoff", bank.pay("early", 100, payer="IN-EUR", payee="A/loan-CAR", codes=(2,)))
    bank("scheduled", "cancel", "loan/CAR", "--reason", "repaid early")
    bank.pay("part", 30, payer="IN-EUR", payee="A/loan-CAR")
    expect_loan(bank, "CAR", state="stopped", outstanding_minor=7000)
    bank.pay("early", 70, payer="IN-EUR", payee="A/loan-CAR")
    expect_loan(bank, "CAR", state="repaid", outstanding_minor=0)
    bank.restart("2056-07-01")
    expect_loan(bank, "CAR", state="repaid", outstanding_minor=0, arrears_minor=0, next_due=None)
    eventually(lambda: equal([row["state"] for row in bank("loan", "show", "CAR")["instalments"]], ["paid", "paid", "cancelled"]))
    bank.expect_balances({"IN-EUR": 20000, "A/loan-CAR": 0})


def arrears_fire_one_alert_until_they_are_paid(bank):
    receiver = Webhook()
    bank("channel", "set", "--webhook", receiver.url)
    bank.open("IN-EUR", "A", 0)
    bank(*terms("CAR", "EUR", 100000, "10", 12))
    bank.expect_balances({"IN-EUR": 100000})
    bank.pay("spent", 1000, "--wait", "applied", payer="IN-EUR")
    bank.restart("2056-04-30")  # The third instalment is due today, so it is not overdue.
    matches("CAR has 175.84 EUR overdue since 2056-02-29", receiver.expect(ALERT, "firing")["text"])

    cluster_time = bank.environment["FAKETIME"]
    bank.environment["FAKETIME"] = f"{int(cluster_time) + 90 * 86400:+}"  # Only the client's calendar is ahead.
    equal(bank("loan", "open", "FINE", "--account", "PAYER", "--amount", 5, "--rate", 1, "--months", 2)["payout_date"], "2056-04-30")
    expect_loan(bank, "CAR", state="overdue", outstanding_minor=100000, arrears_minor=2 * 8792, overdue_instalments=2, overdue_since="2056-02-29")
    equal([row["name"] for row in bank("loan", "list", "--overdue")["loans"]], ["CAR"])
    bank.environment["FAKETIME"] = cluster_time

    eventually(lambda: matches("loan list --overdue", bank.ctl("alerts", codes=(0, 1))))
    eventually(lambda: any(ALERT in file.read_text() for file in bank.directory.glob("data/alerts.json")))
    bank.restart("2056-05-01")
    eventually(lambda: matches("CAR has 263.76 EUR", bank("alerts", codes=(0, 1))))
    eventually(lambda: bank.pay("salary", 500, payee="IN-EUR"), retrying=TRANSIENT)
    receiver.expect(ALERT, "firing", "resolved")
    expect_loan(bank, "CAR", state="active", outstanding_minor=75924, arrears_minor=0, next_due="2056-05-31")


def instalments_are_outside_the_daily_limit(bank):
    bank.open("IN-EUR", "A", 0)
    bank("account", "set", "IN-EUR", "--daily-limit", 50, "--reason", "test")
    bank(*terms("CAR", "EUR", 30000, "0", 3))
    bank.restart("2056-03-31")
    bank.expect_balances({"A/loan-CAR": -10000})
    bank.restart()
    eventually(lambda: bank.pay("within", 50, payer="IN-EUR"), retrying=TRANSIENT)
    matches("daily limit", bank.pay("beyond", 1, payer="IN-EUR", codes=(1,)))


def an_overpayment_is_refunded_once(bank):
    bank.open("IN-EUR", "A", 0)
    bank(*terms("CAR", "EUR", 100000, "10", 12))
    bank.expect_scheduled("waiting", [("CAR", "2056-02-29")])
    bank("scheduled", "cancel", "loan/CAR", "--reason", "repaid early")
    bank.pay("early", 1100, "--wait", "applied", payee="A/loan-CAR")
    bank.pay("later", 100, "--execution-date", "2056-02-01", payer="A/loan-CAR")
    rows = "".join(f"A/loan-CAR,PAYEE,100.00,EUR,REFUND-{number}\n" for number in range(8))
    (bank.directory / "refunds.csv").write_text("debtor_account,creditor_account,amount,currency,reference\n" + rows)
    bank("import", "refunds.csv", codes=(1,))
    bank.restart("2056-02-02")
    bank.expect_scheduled("rejected", [("later", "2056-02-01")])
    bank.expect_balances({"A/loan-CAR": 0, "PAYEE": 10000})

    bank.pay("again", 5, payee="A/loan-CAR")
    expect_loan(bank, "CAR", state="repaid", outstanding_minor=0, overpaid_minor=500)
    equal(bank("account", "list", "--filter", "kind:loan")["accounts"][0]["available_minor"], 500)
    first, retry = (bank.pay("back", 5, "--wait", "applied", payer="A/loan-CAR") for _ in range(2))
    equal(retry["xid"], first["xid"])
    bank("node", "stop", "A")
    eventually(lambda: equal([(row["state"], row["outstanding_minor"]) for row in bank("loan", "list")["loans"]], [("unknown", None)]))


def a_repayment_that_was_scheduled_before_the_payout_ends_the_collection(bank):
    bank.open("IN-EUR", "A", 0)
    bank("account", "set", "IN-EUR", "--max-balance", 1, "--reason", "test")
    bank(*terms("CAR", "EUR", 30000, "12", 3), codes=(0, 1))
    expect_loan(bank, "CAR", state="failed")
    bank("account", "set", "IN-EUR", "--max-balance", "none", "--reason", "test")
    bank.pay("early", 300, "--execution-date", "2056-02-10", payee="A/loan-CAR")
    bank(*terms("CAR", "EUR", 30000, "12", 3), codes=(0, 1))
    bank.expect_balances({"IN-EUR": 30000})
    bank.restart("2056-02-10")
    bank.expect_balances({"A/loan-CAR": 0})
    bank.restart("2056-05-01")
    bank.expect_scheduled("waiting", [])
    bank.expect_balances({"IN-EUR": 30000, "A/loan-CAR": 0})
    expect_loan(bank, "CAR", state="repaid", outstanding_minor=0)


def the_demo_payment_ignores_other_accounts_of_its_holders(bank):
    mara, velo, fees = "DE37900000010000471108", "LU289990000000471200", "NL36KSTL0000471300"
    for node, account, holder in ("A", mara, "Mara Lindholm"), ("B", velo, "Velo Atelier"), ("C", fees, "Kestrel Pay fees"):
        for name in account, f"1-{node}":
            bank("account", "open", name, "--node", node, "--holder", holder, "--currency", "EUR")
        bank("loan", "open", node, "--account", account, "--amount", 200, "--rate", 1, "--months", 2)
        bank.expect_balances({account: 20000})
    bank("submit", "--demo")
    bank.expect_balances({mara: 8000, velo: 31940, fees: 20060})


if __name__ == "__main__":
    run(__doc__, [schedules_equal_the_model, loans_are_repaid_exactly, missed_instalments_stay_due, arrears_fire_one_alert_until_they_are_paid,
                  instalments_are_outside_the_daily_limit, an_overpayment_is_refunded_once,
                  a_repayment_that_was_scheduled_before_the_payout_ends_the_collection, the_demo_payment_ignores_other_accounts_of_its_holders])
