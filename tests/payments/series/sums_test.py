# SPDX-License-Identifier: GPL-3.0-or-later
"""Sum rules see standing orders and released payments, and a block outlasts an attempt to remove its alias."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually, matches
from support.failures import TRANSIENT

RULE = "rule day {} payer.sum-24h>100"


def meet_on_one_day(bank, points):
    """Two standing orders and a scheduled payment of 90.00 each are due on 1 March."""
    bank.load_rules(RULE.format(points))
    bank.pay("RENT", 90, "--every", "month", "--execution-date", "2056-02-01")
    bank.pay("LEASE", 90, "--every", "week", "--execution-date", "2056-02-23")
    bank.pay("BILL", 90, "--execution-date", "2056-03-01")
    for count, day in enumerate(("2056-02-01", "2056-02-23", "2056-03-01"), 1):
        bank.restart(day)
        bank.expect_balances({"PAYEE": count * 9000})


def release(bank, key):
    eventually(lambda: bank("--as", "ben", "review", "release", key, "--reason", "test"), retrying=TRANSIENT)


def later_payments_are_held(bank):
    meet_on_one_day(bank, 60)
    for _ in range(2):
        bank.expect_scheduled("held", [("RENT", "2056-03-01"), ("LEASE", "2056-03-01")])
        bank.restart()
    eventually(lambda: equal([row["score"] for row in bank("review", "list")["held"]], [60, 60]))
    release(bank, "RENT")
    bank.expect_balances({"PAYEE": 36000})
    bank.restart("2056-03-04")
    bank.expect_scheduled("expired", [("LEASE", "2056-03-01")])
    bank.expect_scheduled("waiting", [("RENT", "2056-04-01"), ("LEASE", "2056-03-08")])
    bank.expect_balances({"PAYEE": 36000})


def later_payments_are_rejected(bank):
    meet_on_one_day(bank, 100)
    bank.expect_scheduled("waiting", [("RENT", "2056-04-01"), ("LEASE", "2056-03-08")])
    bank.expect_balances({"PAYEE": 27000})
    eventually(lambda: matches("score is 100: day", str(bank("audit"))))


def a_daily_order_does_not_count_yesterday(bank):
    bank.load_rules(RULE.format(100))
    bank.restart("2056-01-31", "20:00")
    eventually(lambda: bank.pay("DAILY", 90, "--every", "day"), retrying=TRANSIENT)
    bank.expect_balances({"PAYEE": 9000})
    for count, day in enumerate(("2056-02-01", "2056-02-02"), 2):
        bank.restart(day)
        bank.expect_balances({"PAYEE": count * 9000})


def a_released_payment_counts_on_its_date(bank):
    bank.load_rules(RULE.format(100) + "\nrule large 60 amount>=90")
    bank.pay("LARGE", 90, "--execution-date", "2056-02-10", codes=(0, 1))
    release(bank, "LARGE")
    matches("does not permit", str(bank.pay("SMALL", 20, "--execution-date", "2056-02-10", codes=(1,))))


def a_block_keeps_its_alias(bank):
    bank("account", "set", "PAYEE", "--alias", "phone:+4940123", "--alias", "card:1")
    bank.load_rules("block mules phone:+4940123")
    bank("account", "set", "PAYEE", "--alias", "phone:+4940123")
    for alias in "", "phone:+4940124":
        matches("risk rule mules", bank.error("account", "set", "PAYEE", "--alias", alias))
    bank.load_rules("block mules phone:+4940123, PAYEE")
    bank("account", "set", "PAYEE", "--alias", "")
    matches("does not permit", str(bank.pay("BLOCKED", 1, codes=(1,))))


if __name__ == "__main__":
    run(__doc__, [later_payments_are_held, later_payments_are_rejected, a_daily_order_does_not_count_yesterday, a_released_payment_counts_on_its_date,
                  a_block_keeps_its_alias])
