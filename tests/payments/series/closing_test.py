# SPDX-License-Identifier: GPL-3.0-or-later
"""Closes accounts and pays off loans. The expected interest comes from a model in exact fractions."""
import datetime
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import annuity, months_after, run
from support.checks import equal, eventually, matches
from support.failures import ATTEMPT_RUNNING, TRANSIENT

START, PRINCIPAL = "2056-03-01", 12000000
SCHEDULE = annuity(PRINCIPAL, "12", 12)


def lend(bank, name="HOUSE", account="PAYER"):
    bank("loan", "open", name, "--account", account, "--amount", 120000, "--rate", 12, "--months", 12)


def quote(bank, name="HOUSE"):
    return eventually(lambda: bank("loan", "payoff", name, "--dry-run"))


def close(bank, *options, codes=(0,)):
    return bank("account", "close", "PAYER", "--to", "PAYEE", "--reason", "moved", *options, codes=codes)


def state(bank):
    return bank("account", "show", "PAYER")["state"]


def a_payoff_includes_the_accrued_interest(bank):
    lend(bank)
    for day, paid in ("2056-03-01", 0), ("2056-03-31", 0), ("2056-04-01", 1), ("2056-05-08", 2):
        bank.restart(day)
        bank.expect_scheduled("waiting", [("HOUSE", months_after(START, paid + 1))])
        days = (datetime.date.fromisoformat(day) - datetime.date.fromisoformat(months_after(START, paid))).days
        accrued = (2 * SCHEDULE[paid][0] * days + 30) // 60
        equal(quote(bank)["total_minor"], sum(repaid for _, repaid in SCHEDULE[paid:]) + accrued)
    bank("account", "set", "PAYER", "--daily-limit", 1, "--reason", "test")
    bank.load_rules("rule all 100 amount>0")
    matches("nothing was paid", bank.error("loan", "payoff", "HOUSE", "--amount", 5))
    with ThreadPoolExecutor() as pool:
        xid, = filter(None, pool.map(lambda _: bank("loan", "payoff", "HOUSE")["xid"], range(4)))
    matches("no return is possible", bank.error("submit", "--type", "return", "--of", xid))
    bank.restart("2056-09-01")
    interest = SCHEDULE[0][0] + SCHEDULE[1][0] + accrued
    bank.expect_scheduled("waiting", [])
    bank.expect_balances({"PAYER": 1000000 - interest, "A/loan-HOUSE": 0, "A/interest": interest})
    eventually(lambda: equal(bank("loan", "show", "HOUSE")["state"], "repaid"))


def only_a_cancellation_writes_off_interest(bank):
    lend(bank)
    bank.pay("SPENT", 130000)
    bank.restart("2056-06-01")
    equal(quote(bank)["due_interest_minor"], 331520)
    eventually(lambda: matches("not paid off", bank.error("loan", "payoff", "HOUSE")), retrying=TRANSIENT)
    equal(bank("loan", "show", "HOUSE")["state"], "overdue")
    equal(eventually(lambda: bank("scheduled", "cancel", "loan/HOUSE", "--reason", "test"), retrying=f"{TRANSIENT}|{ATTEMPT_RUNNING}")["written_off_minor"], 331520)
    eventually(lambda: matches("writes off 3,315.20 EUR", str(bank("audit"))))
    equal(quote(bank)["total_minor"], PRINCIPAL)


def a_borrower_cannot_close_the_account(bank):
    lend(bank)
    bank("account", "open", "SECOND", "--node", "A", "--holder", "Payer")
    bank("account", "close", "SECOND", "--reason", "unused")
    for stopped in False, True:
        if stopped:
            bank("scheduled", "cancel", "loan/HOUSE", "--reason", "test")
        for options in ["--dry-run"], []:
            matches("owes 120,000.00 EUR on the loan HOUSE", close(bank, *options, codes=(1,))["error"]["message"])
    bank("loan", "payoff", "HOUSE")
    bank("account", "set", "PAYER", "--min-balance", 50, "--reason", "test")
    matches("minimum balance", close(bank, codes=(1,))["error"]["message"])
    bank("account", "set", "PAYER", "--min-balance", 0, "--reason", "test")
    bank.pay("LATER", 5, "--execution-date", "2056-04-01")
    preview = close(bank, "--dry-run")
    equal((preview["moved_minor"], preview["plan"]["parked"], state(bank)), (1000000, ["LATER"], "open"))
    equal((close(bank)["moved_minor"], state(bank)), (1000000, "closed"))
    bank.expect_balances({"PAYER": 0, "PAYEE": 1000000})


def an_abandoned_closing_moves_nothing(bank):
    def hold_the_transfer():
        for _ in range(2):
            matches("held for review", close(bank, codes=(1,))["error"]["message"])
        held, = bank("review", "list")["held"]
        return "--as", "ben", "review", "release", held["key"], "--reason", "test"

    bank.load_rules("block mules PAYEE")
    matches("does not permit", close(bank, codes=(1,))["error"]["message"])
    equal(state(bank), "open")
    bank.load_rules("rule large 60 amount>=100")
    release = hold_the_transfer()
    bank("account", "unfreeze", "PAYER", "--reason", "stays")
    matches("abandoned", bank.error(*release))
    # An earlier version has left such a transfer behind.
    bank("submit", "--from", "PAYER", "--to", "PAYEE", "--amount", 10000, "--key", "close/A/1/1", "--reference", "Closing PAYER", codes=(0, 1))
    bank("--as", "ben", "review", "release", "close/A/1/1", "--reason", "test", codes=(0, 1))
    bank.expect_scheduled("rejected", [("Closing PAYER", START)])
    bank.expect_balances({"PAYER": 1000000})
    bank(*hold_the_transfer())
    close(bank)
    equal(state(bank), "closed")
    bank.expect_balances({"PAYER": 0, "PAYEE": 1000000})


if __name__ == "__main__":
    run(__doc__, [a_payoff_includes_the_accrued_interest, only_a_cancellation_writes_off_interest,
                  a_borrower_cannot_close_the_account, an_abandoned_closing_moves_nothing], first_day=START)
