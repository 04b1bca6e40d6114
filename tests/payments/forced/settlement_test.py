# SPDX-License-Identifier: GPL-3.0-or-later
"""Settlement after forced outcomes on a real daemon: its checks, its alert and the ways out. The banks' balances are the oracle."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))

from closing_test import close, crash_coordinator, force
from payments.series.bank import run
from support.checks import equal, eventually, matches
from support.failures import DECISION_PENDING, UNAVAILABLE

FUNDS = 2000000


def set_up(bank):
    bank.open("PAYER-USD", "A", 100, "USD")
    bank.open("PAYEE-USD", "B", 0, "USD")
    bank("settle", "agent", "C")
    for currency in "EUR", "USD":
        bank("settle", "fund", "A", FUNDS // 100, "--currency", currency)


def forced(bank, command, name, decision, outcome, banks):
    crash_coordinator(bank, decision)
    bank(*command, codes=(1, 2, 3))
    xid = force(bank, name, outcome, banks)
    bank("node", "start", "T")
    eventually(lambda: equal(bank("tx", "show", xid)["decision"], decision.upper()))
    return xid


def transfer(key, amount):
    return "submit", "--from", "PAYER", "--to", "PAYEE", "--key", key, "--reference", key, "--amount", amount


def forget(bank, xid, banks):
    for node in banks:
        eventually(lambda: bank("tx", "forget", xid, "--branch", node, "--reason", "corrected by hand"), retrying=[UNAVAILABLE, DECISION_PENDING])
    eventually(lambda: equal(bank("tx", "show", xid)["result"], "dismissed"))


def positions(bank, currency="EUR"):
    return bank("settle", "positions", "--filter", f"currency:{currency}")["currencies"][0]


def settle(bank):
    bank("settle", "close")
    bank("settle", "run")


def expect_settled(bank, minor):
    """Bank A has paid bank B this much in total, and nothing is owed."""
    bank.expect_balances({"C/for-A": FUNDS - minor, "A/at-C": minor - FUNDS, "C/for-B": minor, "B/at-C": -minor, "A/clearing": 0,
                          "B/clearing": 0, "C/due-A": 0, "C/due-B": 0})
    now = positions(bank)
    equal((now["state"], now["stop"], [window for window in now["windows"] if not window["settled"]]), ("settled", None, []))


def expect_stop(bank, pattern):
    for step in "close", "run":
        matches(pattern, bank("settle", step, codes=(1,))["error"]["message"])
    matches(pattern, positions(bank)["stop"])


def stop_alerts(bank):
    return [(alert["name"], alert["severity"]) for alert in bank("alerts", codes=(0, 1))["alerts"] if "settlement" in alert["name"]]


def correct(bank, xid, result, codes=(0,)):
    return bank("recovery", "accept", f"correction:{xid}", "--settle-as", result, "--reason", "checked", codes=codes)


def adjust(bank, account, amount, *options, codes=(0,)):
    return bank("settle", "adjust", account, amount, "--reason", "test", *options, codes=codes)


def reasons(bank, action):
    return [order["reason"] for order in bank("audit")["orders"] if action in order["action"]]


def a_dismissal_stops_its_currency_until_it_is_corrected(bank):
    """Guarantee: A window includes only payments that are paid, each once, and the next window takes back one whose result has changed."""
    set_up(bank)
    close(bank, forced(bank, transfer("large", 9000), "large", "commit", "rollback", "AB"), "unpaid")
    xid = forced(bank, transfer("small", 1), "small", "commit", "rollback", "B")
    equal(bank("settle", "close")["payments"], [])  # A customer's open case is left out, and delays nothing.
    forget(bank, xid, "B")
    bank.pay("dollars", 7, "--currency", "USD", "--wait", "applied", payer="PAYER-USD", payee="PAYEE-USD")
    expect_stop(bank, "small.*was dismissed, and is booked at A but not at B")
    bank.expect_balances({"C/for-A": FUNDS, "C/for-B-USD": 700})
    eventually(lambda: equal(stop_alerts(bank), [("settlement-stopped.EUR", "critical")]))
    matches("book its correction", adjust(bank, "A/clearing", "-1.00", codes=(1,))["error"]["message"])

    bank.restart()
    (item,) = eventually(lambda: [one for one in bank("recovery", "show", codes=(0, 1))["items"] if one["id"] == f"correction:{xid}"])
    equal([[(one["account"], one["amount_minor"]) for one in item[side]] for side in ("if_paid", "if_unpaid")],
          [[("B/clearing", -100), ("B/suspense", 100)], [("A/clearing", -100), ("A/suspense", 100)]])
    equal(bank("recovery", "accept", "--reason", "all of them", "--as", "ana")["accepted"], [])
    matches("--settle-as: required", bank.error("recovery", "accept", item["id"], "--reason", "checked"))
    bank.pay(f"correction/{xid}/B", 2, "--wait", "applied")  # A client's payment with this key corrects nothing.
    expect_stop(bank, "was dismissed")
    equal(correct(bank, xid, "paid")["items"], [])
    matches("not an open item", correct(bank, xid, "unpaid", codes=(1, 2))["error"]["message"])
    equal(bank("payment", "show", xid)["state"], "dismissed")
    equal(reasons(bank, f"{xid[-4:]} as paid"), ["checked"])
    settle(bank)
    expect_settled(bank, 300)
    bank.expect_balances({"PAYER": 1000000 - 300, "PAYEE": 200, "B/suspense": 100})
    eventually(lambda: equal(stop_alerts(bank), []))


def settlement_waits_while_the_history_could_hide_a_dismissal(bank):
    def items():
        return [item["id"] for item in bank("recovery", "show", codes=(0, 1))["items"]]

    set_up(bank)
    bank.pay("owed", 3, "--wait", "applied")
    bank.stop()
    (bank.data / "payments.sqlite").unlink()
    (bank.data / "payments.sqlite").mkdir()
    bank.restart()
    equal(items(), ["correction:unknown"])
    matches("unknown whether a dismissed payment", bank("settle", "close", codes=(1, 2, 3))["error"]["message"])
    bank("recovery", "accept", "--reason", "all of them", "--as", "ana", codes=(0, 1))
    equal(items(), ["correction:unknown"])
    (bank.data / "payments.sqlite").rmdir()
    eventually(lambda: equal(items(), []))
    settle(bank)
    expect_settled(bank, 300)


def neither_a_cap_nor_a_name_in_use_refuses_a_correction(bank):
    set_up(bank)
    bank("account", "open", "A/suspense", "--node", "A", "--holder", "Bank", "--kind", "own")
    xid = forced(bank, transfer("capped", 120), "capped", "commit", "rollback", "A")
    forget(bank, xid, "A")
    bank("settle", "stop", "A")
    correct(bank, xid, "paid")
    settle(bank)
    expect_settled(bank, 12000)
    bank.expect_balances({"A/suspense": 0, "A/suspense-EUR": -12000})


def an_interrupted_correction_is_completed(bank):
    set_up(bank)
    bank.pay("first", 120, "--wait", "applied")
    bank("settle", "close")
    xid = forced(bank, ("settle", "run"), "type:settlement", "commit", "rollback", "AB")
    forget(bank, xid, "AB")
    bank("node", "stop", "B")
    matches("already booked at A", correct(bank, xid, "paid", codes=(1, 3))["error"]["message"])
    bank("node", "start", "B")
    equal(correct(bank, xid, "paid")["items"], [])
    settle(bank)
    expect_settled(bank, 12000)


def a_forced_settlement_is_paid_once(bank):
    set_up(bank)
    bank.pay("first", 120, "--wait", "applied")
    bank("settle", "close")
    xid = forced(bank, ("settle", "run"), "type:settlement", "commit", "rollback", "ABC")
    bank.pay("second", 5, "--wait", "applied")
    expect_stop(bank, "close that case first")
    equal(bank("settle", "run", codes=(1,))["error"]["reason"], "FORCED_OUTCOME_PENDING")
    eventually(lambda: equal(stop_alerts(bank), [("settlement-stopped.EUR", "critical")]))
    close(bank, xid, "unpaid")
    bank("settle", "run")  # Its key is spent.
    settle(bank)
    expect_settled(bank, 12500)

    bank.pay("third", 30, "--wait", "applied")  # The errors of two banks cancel in the sum of the positions.
    bank("settle", "close")
    xid = forced(bank, ("settle", "run"), "type:settlement", "commit", "rollback", "AB")
    forget(bank, xid, "AB")
    expect_stop(bank, "booked at C but not at A and B")
    correct(bank, xid, "paid")
    settle(bank)
    expect_settled(bank, 15500)


def a_dismissed_repayment_is_not_repeated(bank):
    bank("settle", "agent", "C")
    bank("settle", "guarantee", 500)
    bank.pay("first", 100, "--wait", "applied")
    bank("settle", "close")
    bank("settle", "run", "--cover")
    bank("settle", "fund", "A", 1000)
    xid = forced(bank, ("settle", "repay", "A", 100), "type:guarantee-repayment", "commit", "rollback", "A")
    forget(bank, xid, "A")
    matches("book its correction", bank("settle", "repay", "A", 100, "--pay-again", codes=(1,))["error"]["message"])
    correct(bank, xid, "paid")
    matches("only 0.00 EUR", bank("settle", "repay", "A", 100, codes=(1,))["error"]["message"])
    bank.expect_balances({"C/for-A": 90000, "A/at-C": -90000, "A/owes-fund": 0})


def a_window_that_was_closed_as_unpaid_is_closed_again(bank):
    set_up(bank)
    bank.pay("first", 120, "--wait", "applied")
    close(bank, forced(bank, ("settle", "close"), "type:clearing-window", "commit", "rollback", "C"), "unpaid")
    settle(bank)
    equal([window["number"] for window in positions(bank)["windows"]], ["2056013102"])
    expect_settled(bank, 12000)


def each_invariant_stops_settlement_until_an_adjustment(bank):
    set_up(bank)
    bank.pay("first", 120, "--wait", "applied")
    for account, message in (("B/clearing", r"A/clearing \(120.00 EUR\), B/clearing \(-117.50 EUR\) .* sum to 2.50 EUR instead of zero"),
                             ("C/due-B", r"C/due-B \(2.50 EUR\) .* sum to 2.50 EUR"),
                             ("C/for-A", r"C/for-A \(20,002.50 EUR\) and A/at-C \(-20,000.00 EUR\) sum to 2.50 EUR"),
                             ("B/at-C", r"C/for-B \(0.00 EUR\) and B/at-C \(2.50 EUR\) sum to 2.50 EUR")):
        first, retry = (adjust(bank, account, "2.50", "--key", account)["payments"][0]["xid"] for _ in range(2))
        equal(first, retry)
        expect_stop(bank, message)
        if account == "B/clearing":
            eventually(lambda: equal(stop_alerts(bank), [("settlement-stopped.EUR", "critical")]))
        adjust(bank, account, "-2.50")
    equal(reasons(bank, "adjust B/clearing by 2.50 EUR"), ["test"])
    settle(bank)
    expect_settled(bank, 12000)
    bank.expect_balances({"B/suspense": 0, "C/suspense": 0})
    for account, amount, message in ("PAYER", "1.00", "is not a clearing"), ("A/clearing", "0", "must not be zero"), ("A/clearing", "0.001", ""):
        matches(message, adjust(bank, account, amount, codes=(2,))["error"]["message"])


def a_large_adjustment_needs_an_administrator_and_an_approver(bank):
    set_up(bank)
    for name, rights in ("Cleo", "act"), ("Ida", "act,approve,administer"), ("Ben", "approve"):
        bank("user", "add", name, "--permissions", rights, "--token-file", f"{name}.token")
    bank("user", "approval-threshold", "100EUR", "--reason", "policy")

    def run_as(name, *words, codes=(0,)):
        return bank("--token-file", f"{name}.token", *words, "--reason", "test", codes=codes)

    command = "settle", "adjust", "A/clearing", "-100.01", "--key", "large"
    matches("permission denied", run_as("Cleo", *command[:-2], codes=(1, 2))["error"]["message"])
    for _ in range(2):
        equal(run_as("Ida", *command, codes=(1,))["error"]["reason"], "APPROVAL_PENDING")
    matches("by its submitter", run_as("Ida", "review", "release", "adjustment/large", codes=(1, 2))["error"]["message"])
    bank.expect_balances({"A/clearing": 0})
    run_as("Ben", "review", "release", "adjustment/large")
    bank.expect_balances({"A/clearing": -10001})
    run_as("Ida", *command)
    run_as("Ida", "settle", "adjust", "A/clearing", "100.00")
    bank.expect_balances({"A/clearing": -1, "A/suspense": 1})


if __name__ == "__main__":
    run(__doc__, [a_dismissal_stops_its_currency_until_it_is_corrected, neither_a_cap_nor_a_name_in_use_refuses_a_correction,
                  a_forced_settlement_is_paid_once, a_dismissed_repayment_is_not_repeated, an_interrupted_correction_is_completed,
                  a_window_that_was_closed_as_unpaid_is_closed_again, each_invariant_stops_settlement_until_an_adjustment,
                  a_large_adjustment_needs_an_administrator_and_an_approver, settlement_waits_while_the_history_could_hide_a_dismissal], "--memory-payments", 4)
