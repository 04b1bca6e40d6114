# SPDX-License-Identifier: GPL-3.0-or-later
"""Standing orders on a real daemon. Every change of date kills it."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from bank import run
from support.checks import equal, eventually, matches


def orders_follow_the_calendar(bank):
    for period, amount in ("week", 1), ("month", 10), ("quarter", 100), ("year", 1000):
        bank.pay(period, amount, "--every", period, *(("--count", 5) if period == "week" else ("--type", "transfer")))
    distant = [("quarter", "2056-04-30"), ("year", "2057-01-31")]
    bank.expect_scheduled("waiting", [("week", "2056-02-07"), ("month", "2056-02-29"), *distant])
    assert bank.pay("week", 1, "--every", "week", "--count", 5)["duplicate"]
    for other in ("--every", "day", "--count", 5), ("--every", "week"), ():
        matches("different payment", bank.pay("week", 1, *other, codes=(2,)))
    matches("different payment", bank.pay("month", 10, "--type", "transfer", "--every", "day", codes=(2,)))
    matches("reserved", bank.pay("week/from-2056-01-31/no-3", 1, codes=(2,)))
    matches("limit is 100", bank.pay("k" * 101, 1, "--every", "day", codes=(2,)))
    bank.restart("2056-02-29")
    bank.expect_scheduled("waiting", [("month", "2056-03-31"), *distant])
    bank.expect_scheduled("expired", [("week", "2056-02-07"), ("week", "2056-02-14")])
    bank.expect_balances({"PAYEE": 112300})
    equal(bank("scheduled", "cancel", "month", "--reason", "moved out")["series"]["number"], 3)
    bank.restart("2056-04-30")
    bank.expect_scheduled("waiting", [("quarter", "2056-07-31"), distant[1]])
    bank.expect_balances({"PAYEE": 122300})


def a_failed_payment_is_skipped(bank):
    bank.open("POOR", "A", "0")
    bank.pay("gym", 5, "--every", "week", payer="POOR")
    bank.restart("2056-02-01")
    bank.expect_scheduled("waiting", [("gym", "2056-02-07")])
    # The kill may have left the payee's branch prepared. The key is undecided until that branch learns of the abort.
    eventually(lambda: matches("different payment", bank.pay("gym", 5, "--every", "week", payer="POOR", codes=(2,))),
               retrying="outcome is not yet known")
    bank.pay("salary", 50, payee="POOR")
    bank.restart("2056-02-07")
    bank.expect_scheduled("waiting", [("gym", "2056-02-14")])
    bank.expect_balances({"PAYEE": 500})


def kills_during_a_backlog_pay_nothing_twice(bank):
    orders, days = 12, 10
    for number in range(orders):
        bank.pay(f"order-{number}", 1, "--every", "day", "--execution-date", "2056-02-01")
    bank.restart(f"2056-02-{days}")
    for _ in range(3):
        bank.restart()
    bank.expect_scheduled("waiting", [(f"order-{number}", f"2056-02-{days + 1}") for number in range(orders)])
    bank.expect_balances({"PAYEE": 100 * orders * days, "PAYER": 1_000_000 - 100 * orders * days})


def a_crash_after_the_decision_pays_once(bank):
    if bank.options:  # Other protocols log their decision elsewhere. StoredRunsTest covers them.
        return
    bank("fault", "add", "crash after force COMMIT at T")
    bank.pay("rent", 7, "--every", "month", codes=(0, 1, 2))
    eventually(lambda: any(node["state"] == "down" for node in bank("node", "list", codes=(0, 1))["nodes"]))
    bank.restart("2056-02-20")  # It is too late to start the first payment, but that has committed and must not expire.
    bank.expect_scheduled("waiting", [("rent", "2056-02-29")])
    bank.expect_scheduled("expired", [])
    bank.expect_balances({"PAYEE": 700})


if __name__ == "__main__":
    run(__doc__, [orders_follow_the_calendar, a_failed_payment_is_skipped, kills_during_a_backlog_pay_nothing_twice, a_crash_after_the_decision_pays_once])
