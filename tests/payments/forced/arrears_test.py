# SPDX-License-Identifier: GPL-3.0-or-later
"""Loans whose instalments or payoffs were forced, on a real daemon. An independent annuity is the oracle."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))

from closing_test import TODAY, close, crash_coordinator, force
from payments.series.bank import annuity, months_after, run
from support.checks import equal, eventually, matches

PRINCIPAL, OPENING = 1000000, 1000000


def open_loan(bank, months):
    bank("loan", "open", "CAR", "--account", "PAYER", "--amount", PRINCIPAL // 100, "--rate", 12, "--months", months)
    return annuity(PRINCIPAL, 12, months)


def miss_instalment(bank, number):
    """The bank is forced to roll the instalment back against COMMIT, and that is kept."""
    bank("account", "freeze", "PAYER", "--reason", "until the fault is armed")
    bank.restart(months_after(TODAY, number))
    eventually(lambda: bank("tx", "list", "--filter", "type:loan-repay since:1h result:unpaid")["transactions"])
    crash_coordinator(bank, "commit")
    bank("account", "unfreeze", "PAYER", "--reason", "the fault is armed")
    xid = force(bank, "type:loan-repay", "rollback", "A")
    bank("node", "start", "T")
    eventually(lambda: equal(bank("tx", "show", xid)["decision"], "COMMIT"))
    for command in ("loan", "payoff", "CAR"), ("scheduled", "cancel", "CAR", "--reason", "test"):
        equal(bank(*command, codes=(1,))["error"]["reason"], "FORCED_OUTCOME_PENDING")
    close(bank, xid, "unpaid")


def expect_arrears(bank, minor, since):
    def shown():
        loan = bank("loan", "show", "CAR")
        alerts = [alert for alert in bank("alerts", codes=(0, 1))["alerts"] if alert["name"] == "Loans in arrears"]
        return loan["arrears_minor"], loan["overdue_since"], len(alerts)
    eventually(lambda: equal(shown(), (minor, since, int(minor > 0))))


def states(bank):
    return [row["state"] for row in bank("loan", "show", "CAR")["instalments"]]


def a_payoff_includes_a_missed_instalment(bank):
    rows = open_loan(bank, 3)
    miss_instalment(bank, 1)
    expect_arrears(bank, sum(rows[0]), months_after(TODAY, 1))
    bank.restart(months_after(TODAY, 2))
    eventually(lambda: equal(states(bank), ["overdue", "paid", "planned"]))
    expect_arrears(bank, sum(rows[0]), months_after(TODAY, 1))
    paid = bank("loan", "payoff", "CAR")
    equal((paid["principal_minor"], paid["due_interest_minor"]), (PRINCIPAL - rows[1][1], rows[0][0]))
    bank.expect_balances({"PAYER": OPENING - rows[0][0] - rows[1][0], "A/loan-CAR": 0})
    expect_arrears(bank, 0, None)


def a_cancellation_writes_off_a_missed_instalment(bank):
    rows = open_loan(bank, 3)
    miss_instalment(bank, 1)
    expect_arrears(bank, sum(rows[0]), months_after(TODAY, 1))
    equal(bank("scheduled", "cancel", "CAR", "--reason", "test")["written_off_minor"], rows[0][0])
    matches(f"writes off {rows[0][0] / 100:.2f} EUR", bank("audit")["orders"])
    expect_arrears(bank, 0, None)
    equal(bank("loan", "payoff", "CAR", "--dry-run")["total_minor"], PRINCIPAL)


def the_last_instalment_stays_owed(bank, later=None):
    rows = open_loan(bank, 1)
    miss_instalment(bank, 1)
    bank.restart(later)
    expect_arrears(bank, sum(rows[0]), months_after(TODAY, 1))
    equal((states(bank), bank("loan", "payoff", "CAR", "--dry-run")["total_minor"]), (["overdue"], sum(rows[0])))
    return rows[0][0]


def a_loan_is_paid_off_after_its_last_instalment(bank):
    interest = the_last_instalment_stays_owed(bank)
    bank("loan", "payoff", "CAR")
    bank.expect_balances({"PAYER": OPENING - interest, "A/loan-CAR": 0})
    expect_arrears(bank, 0, None)
    matches("already repaid", bank.error("scheduled", "cancel", "CAR", "--reason", "test"))


def a_loan_is_cancelled_after_the_schedule_has_forgotten_it(bank):
    interest = the_last_instalment_stays_owed(bank, months_after(TODAY, 8))
    equal(bank("scheduled", "cancel", "CAR", "--reason", "insolvent")["written_off_minor"], interest)
    equal([order["reason"] for order in bank("audit")["orders"] if order["action"] == "cancel the loan CAR"], ["insolvent"])
    for _ in range(2):
        expect_arrears(bank, 0, None)
        equal((bank("loan", "show", "CAR")["state"], states(bank)), ("stopped", ["cancelled"]))
        equal(bank("loan", "payoff", "CAR", "--dry-run")["total_minor"], PRINCIPAL)
        bank.restart()


def nothing_is_collected_while_a_payoff_is_pending(bank):
    open_loan(bank, 3)
    crash_coordinator(bank, "commit")
    bank("loan", "payoff", "CAR", codes=(1, 2, 3))
    xid = force(bank, "type:loan-pay-off", "rollback", "A")
    bank.restart(months_after(TODAY, 1))
    for command in ("loan", "payoff", "CAR"), ("account", "close", "PAYER", "--to", "PAYEE", "--reason", "test"):
        error = bank(*command, codes=(1,))["error"]
        equal((error["reason"], xid[-4:] in error["message"]), ("FORCED_OUTCOME_PENDING", True))
    bank.pay("later", 1, "--execution-date", months_after(TODAY, 1), "--every", "day", "--count", 1)
    bank.expect_balances({"PAYEE": 100})  # The schedule has run.
    close(bank, xid, "paid")
    eventually(lambda: equal(bank("scheduled", "list", "--filter", "state:waiting")["parked"], []))
    bank.expect_balances({"PAYER": OPENING - 100, "A/loan-CAR": 0})


def expect_collected(bank):
    eventually(lambda: equal((bank("loan", "show", "CAR")["state"], states(bank)), ("active", ["planned"] * 3)))


def a_payoff_that_its_bank_rolls_back_leaves_the_instalments(bank):
    open_loan(bank, 3)
    bank("fault", "add", "drop COMMIT from T to A always")
    xid = bank("loan", "payoff", "CAR")["xid"]
    bank("tx", "resolve", xid, "--rollback", "--branch", "A", "--reason", "test")
    bank("fault", "clear")
    close(bank, xid, "unpaid")
    expect_collected(bank)


def a_pending_payoff_does_not_make_a_loan_repaid(bank):
    open_loan(bank, 3)
    crash_coordinator(bank, "abort")
    bank("loan", "payoff", "CAR", codes=(1, 2, 3))
    xid = force(bank, "type:loan-pay-off", "commit", "A")
    bank("node", "start", "T")
    eventually(lambda: equal([loan["state"] for loan in bank("loan", "list")["loans"]], ["unknown"]))
    matches("its last payment was forced", bank.error("loan", "show", "CAR"))
    equal(bank("scheduled", "cancel", "CAR", "--reason", "test", codes=(1,))["error"]["reason"], "FORCED_OUTCOME_PENDING")
    close(bank, xid, "unpaid")
    expect_collected(bank)


if __name__ == "__main__":
    run(__doc__, [a_payoff_includes_a_missed_instalment, a_cancellation_writes_off_a_missed_instalment,
                  a_loan_is_paid_off_after_its_last_instalment, a_loan_is_cancelled_after_the_schedule_has_forgotten_it,
                  nothing_is_collected_while_a_payoff_is_pending, a_payoff_that_its_bank_rolls_back_leaves_the_instalments,
                  a_pending_payoff_does_not_make_a_loan_repaid], "--memory-payments", 4)
