# SPDX-License-Identifier: GPL-3.0-or-later
"""Reviews the payments that release 0.6.0 did not clear, in the deployment that admission_test.py describes."""
import sys
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from admission_test import CLEARED, FORCED_POUNDS, UNCLEARED, debts, positions
from fixture import OPENED_ON, Fixture
from payments.series.bank import Bank
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.failures import DECISION_PENDING, UNAVAILABLE


def items(bank):
    return {item["id"]: item for item in bank("recovery", "show", codes=(0, 1))["items"]}


def expect_open(bank, *currencies):
    eventually(lambda: equal(sorted(items(bank)), sorted(f"uncleared:{currency}" for currency in currencies)))


def answer(bank, currency, choice, codes=(0,)):
    return bank("recovery", "accept", f"uncleared:{currency}", "--answer", choice, "--reason", "agreed with the banks", codes=codes)


def expect_booked(bank, *booked):
    for currency in UNCLEARED:
        owes = Counter(CLEARED[currency])
        owes.update(debts(currency) if currency in booked else {})
        eventually(lambda: equal((currency, positions(bank, currency)), (currency, dict(owes))))
    equal([row["stop"] for row in bank("settle", "positions")["currencies"]], [None] * len(CLEARED))


def expect_audited(bank, action):
    equal([(row["actor"], row["reason"]) for row in bank("audit")["orders"] if row["action"] == action], [("ana", "agreed with the banks")])


def balances(bank, wanted=lambda row: True):
    return {row["account"]: row["posted_minor"] for row in bank("account", "list")["accounts"] if row["posted_minor"] and wanted(row)}


def each_currency_lists_its_payments_and_debts(bank):
    for currency, payments in UNCLEARED.items():
        item = items(bank)[f"uncleared:{currency}"]
        equal((item["kind"], item["payment_count"]), ("uncleared", len(payments)))
        equal(sorted((row["reference"], row["amount_minor"]) for row in item["payments"]), sorted((row[0], row[3]) for row in payments))
        equal(item["sums"], [{"amount_minor": sum(row[3] for row in payments), "currency": currency}])
        equal({row["bank"]: row["owes_minor"] for row in item["debts"]}, debts(currency))
    limited = next(item for item in bank("recovery", "show", "--limit", 1, codes=(1,))["items"] if item["id"] == "uncleared:EUR")
    equal((len(limited["payments"]), limited["payment_count"]), (1, 3))
    matches(r"A +640\.00 EUR", bank.ctl("recovery", "show", codes=(1,)))


def an_open_item_stops_nothing(bank):
    for step in "close", "run":
        bank("settle", step, codes=(0, 1))  # Bank A has no dollars at the agent.
    eventually(lambda: equal(positions(bank, "EUR"), {}))
    equal([row["stop"] for row in bank("settle", "positions")["currencies"]], [None] * len(CLEARED))
    expect_open(bank, *UNCLEARED)


def nothing_is_booked_without_an_administrators_answer(bank):
    accept = "recovery", "accept", "--reason", "checked"
    bank(*accept)
    matches("--answer: required", bank.error(*accept, "uncleared:EUR"))
    matches("only a correction", bank.error(*accept, "uncleared:EUR", "--settle-as", "paid", "--answer", "book"))
    matches("only uncleared payments", bank.error(*accept, "schedule", "--answer", "book"))
    matches("not an open item", bank.error(*accept, "uncleared:JPY", "--answer", "book"))
    matches("administer", bank.error("--token-file", "ben.token", *accept, "uncleared:EUR", "--answer", "book"))
    bank.client.call("AcceptRecovery", items=list(items(bank)), actor="ana", reason="a released client names every item")
    expect_open(bank, *UNCLEARED)
    expect_booked(bank)


def booked_payments_are_settled_once(bank):
    customers = balances(bank, lambda row: row["kind"] == "current")
    for currency in "EUR", "CHF":  # The francs cancel out.
        answer(bank, currency, "book")
    for damage in None, "payments.sqlite":
        expect_open(bank, "USD", "GBP")
        for choice in "book", "settled-elsewhere":
            matches("not an open item", answer(bank, "EUR", choice, codes=(1, 2))["error"]["message"])
        expect_booked(bank, "EUR")
        bank.kill()
        for file in bank.data.glob("payments.sqlite*") if damage else ():
            file.unlink()
        bank.start()
    expect_open(bank, "USD", "GBP")
    for step in "close", "run":
        bank("settle", step, codes=(0, 1))
    bank.expect_balances({"C/for-A": 500000 - 2000 - 11400 - 64000, "C/for-B": 2000 + 11400 + 63300, "C/for-C": 700})
    equal(balances(bank, lambda row: row["kind"] == "current"), customers)
    expect_audited(bank, "book uncleared payments of 647.00 EUR")


def payments_that_were_settled_elsewhere_change_no_balance(bank):
    before = balances(bank)
    answer(bank, "USD", "settled-elsewhere")
    bank.restart()
    expect_open(bank, "EUR", "CHF", "GBP")
    matches("not an open item", answer(bank, "USD", "book", codes=(1, 2))["error"]["message"])
    eventually(lambda: equal(balances(bank), before))
    expect_audited(bank, "record uncleared payments of 280.00 USD as settled elsewhere")


def an_answer_waits_for_the_result_of_an_open_case(bank):
    matches("has no result yet", answer(bank, "GBP", "book", codes=(1,))["error"]["message"])
    bank("tx", "close", "forced-pounds", "--as", "paid", "--reason", "test")
    eventually(lambda: equal(items(bank)["uncleared:GBP"]["payment_count"], 2))
    answer(bank, "GBP", "book")
    bank.restart()
    expect_open(bank, "EUR", "USD", "CHF")
    equal(positions(bank, "GBP"), {"A": debts("GBP")["A"] + FORCED_POUNDS, "B": debts("GBP")["B"] - FORCED_POUNDS})


def interrupt_answer(bank, currency, point):
    bank("fault", "add", f"crash {point}")
    client = bank.spawn("accept", [bank.ctl_program, "recovery", "accept", f"uncleared:{currency}", "--answer", "book", "--reason", "test"])
    eventually(lambda: bank.client.nodes()[point[-1]].state == "down")
    client.kill()


def a_crash_books_everything_or_nothing(bank):
    for currency, point, is_booked in (("EUR", "before force COMMIT at T", False), ("EUR", "after force COMMIT at T", True),
                                       ("USD", "after force PREPARED at B", False), ("USD", "before force COMMIT at B", True)):
        interrupt_answer(bank, currency, point)
        bank.restart()
        eventually(lambda: equal(bank("tx", "list", "--filter", "is:open", codes=(0, 1))["transactions"], []))
        eventually(lambda: equal(f"uncleared:{currency}" in items(bank), not is_booked))
    for currency in "EUR", "USD":
        answer(bank, currency, "book", codes=(1, 2))
    expect_booked(bank, "EUR", "USD")


def an_answer_that_is_closed_as_unpaid_opens_the_item_again(bank):
    interrupt_answer(bank, "USD", "after force COMMIT at T")
    (attempt,) = bank("tx", "list", "--filter", "is:open", codes=(0, 1))["transactions"]
    for node in "AB":
        bank("tx", "resolve", attempt["xid"], "--rollback", "--branch", node, "--reason", "test")
    bank.restart()
    answer(bank, "USD", "book", codes=(1, 2))
    eventually(lambda: bank("tx", "close", attempt["xid"], "--as", "unpaid", "--reason", "test"), retrying=[UNAVAILABLE, DECISION_PENDING])
    expect_open(bank, *UNCLEARED)
    eventually(lambda: answer(bank, "USD", "book"), retrying=UNAVAILABLE)
    expect_booked(bank, "USD")


def main():
    cases = [each_currency_lists_its_payments_and_debts, an_open_item_stops_nothing, nothing_is_booked_without_an_administrators_answer,
             booked_payments_are_settled_once, payments_that_were_settled_elsewhere_change_no_balance, a_crash_books_everything_or_nothing,
             an_answer_waits_for_the_result_of_an_open_case, an_answer_that_is_closed_as_unpaid_opens_the_item_again]
    arguments = argument_parser(__doc__, cases).parse_args()

    @contextmanager
    def upgraded():
        with Bank(arguments.bin) as bank:
            Fixture(9, "admission", record=False).unpack(bank.directory)
            bank.restart(OPENED_ON)
            expect_open(bank, *UNCLEARED)
            yield bank
            assert bank("log", "verify")["whole"]
    run_each(arguments.only or cases, upgraded)


if __name__ == "__main__":
    main()
