# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the results of the payments that were forced under release 0.5.0, and restarts the settlement that stopped there.

That release made bank A pay 9,000.00 EUR for a payment that was closed as unpaid. Once the dismissed payments had left its memory, it could no
longer settle in EUR.
"""
import os
import re
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import OPENED_ON, WRITTEN_ON, main
from payments.series.bank import Bank
from support.checks import equal, eventually, matches
from support.clock import fake_clock, seconds_until
from support.failures import DECISION_PENDING, UNAVAILABLE

# The amount, the currency, the decision, the forced outcome, the forced banks and the result.
FORCED = {
    "before-clearing": (4, "USD", "commit", "rollback", "A", "dismissed"),
    "kept-commit": (10, "USD", "abort", "commit", "AB", "paid"),
    "kept-rollback": (20, "USD", "commit", "rollback", "AB", "unpaid"),
    "completed": (40, "USD", "commit", "rollback", "B", "paid"),
    "undone": (80, "USD", "abort", "commit", "A", "unpaid"),
    "open-aborted": (160, "USD", "abort", "commit", "A", "pending"),
    "open-committed": (320, "USD", "commit", "rollback", "B", "pending"),
    "overpaid": (9000, "EUR", "commit", "rollback", "AB", "unpaid"),
    "dismissed-commit": (1, "EUR", "commit", "rollback", "A", "dismissed"),
    "dismissed-abort": (2, "EUR", "abort", "commit", "B", "dismissed"),
}
FUNDS, TRADE, MARGIN, UNSETTLED = 50000, 1205, 120, 50
SMALL_MEMORY = ("--memory-payments", "4")
MARGIN_RUN = ("margin", "run", "--house", "CCP", "--positions", "positions.csv", "--prices", "prices.csv")
TRADE_SETTLE = ("trade", "settle", "T-1", "--instrument", "SAP", "--quantity", 10, "--amount", TRADE, "--date", "2090-12-31",
                "--buyer", "IDA", "--buyer-securities", "IDA-SAP", "--seller", "BEN", "--seller-securities", "BEN-SAP")


def pay(bank, key, amount, currency, codes=(0,)):
    return bank.pay(key, amount, "--currency", currency, "--wait", "applied", payer=f"PAYER-{currency}", payee=f"PAYEE-{currency}", codes=codes)


def crash_coordinator(bank, decision):
    bank("fault", "add", f"crash {'after' if decision == 'commit' else 'before'} force COMMIT at T")


def force(bank, name, outcome, banks, result):
    eventually(lambda: bank.client.nodes()["T"].state == "down")
    (attempt,) = bank("tx", "list", "--filter", f"is:open {name}", codes=(0, 1))["transactions"]
    xid = attempt["xid"]
    for node in banks:
        bank("tx", "resolve", xid, f"--{outcome}", "--branch", node, "--reason", "the customer waits")
    bank("node", "start", "T")
    eventually(lambda: equal("".join(row["node"] for row in bank("tx", "show", xid)["branches"] if row["damage"]), banks))
    if result != "pending":
        action = ("forget", xid, "--branch", banks) if result == "dismissed" else ("close", xid, "--as", result)
        eventually(lambda: bank("tx", *action, "--reason", "checked"), retrying=[UNAVAILABLE, DECISION_PENDING])


def pay_and_force(bank, key):
    amount, currency, decision, *case = FORCED[key]
    crash_coordinator(bank, decision)
    pay(bank, key, amount, currency, codes=(1,))
    force(bank, key, *case)


def settle(bank, codes=(0,)):
    for step in "close", "run":
        eventually(lambda: bank("settle", step, codes=codes), retrying=UNAVAILABLE)


def positions(bank, currency):
    return next(row for row in bank("settle", "positions", codes=(0, 1))["currencies"] if row["currency"] == currency)


def expect_paid_by_a(bank, currency, amount):
    """Checks what bank A has paid to bank B in all windows."""
    eventually(lambda: equal([row["money_minor"] for row in positions(bank, currency)["banks"][:2]], [100 * (FUNDS - amount), 100 * amount]))


def expect_no_positions(bank, currency):
    eventually(lambda: equal([(row["owes_minor"], row["due_minor"]) for row in positions(bank, currency)["banks"]], [(0, 0)] * 3))


def write_securities(bank):
    bank("instrument", "add", "SAP", "--name", "SAP SE")
    for account, holder, quantity in ("IDA-SAP", "Ida", 0), ("BEN-SAP", "Ben", 15):
        bank("account", "open", account, "--node", "C", "--holder", holder, "--currency", "SAP", "--balance", quantity)
    bank(*TRADE_SETTLE)
    (bank.directory / "positions.csv").write_text("member,contract,quantity,trade_price\nIDA,FESX,-1,\nBEN,FESX,1,\n")
    (bank.directory / "prices.csv").write_text(f"date,contract,currency,multiplier,previous_price,price\n2090-12-31,FESX,EUR,1,5000,{5000 + MARGIN}\n")
    bank(*MARGIN_RUN, "--yes")


def write(programs, fixture):
    with Bank(programs) as bank:
        bank.restart("2090-12-31")
        for account in ("IDA", "A", 2000), ("BEN", "B", 0), ("CCP", "C", 0), ("OLE", "A", 0):
            bank.open(*account)
        for currency in "EUR", "USD":
            bank.open(f"PAYER-{currency}", "A", 10000, currency)
            bank.open(f"PAYEE-{currency}", "B", 0, currency)
        first, *others = FORCED
        pay_and_force(bank, first)
        bank("settle", "agent", "C")
        for currency in "EUR", "USD":
            bank("settle", "fund", "A", FUNDS, "--currency", currency)
        write_securities(bank)
        settle(bank)
        bank("loan", "open", "CAR", "--account", "OLE", "--amount", 300, "--rate", 10, "--months", 3)
        bank.expect_balances({"OLE": 30000})

        bank.environment |= fake_clock(seconds_until(f"{WRITTEN_ON}T00:00+00:00") - 10)  # The fault must precede the first instalment.
        bank.restart()
        crash_coordinator(bank, "commit")
        force(bank, "CAR", "rollback", "A", "unpaid")

        for key in others:
            pay_and_force(bank, key)
        settle(bank)
        expect_paid_by_a(bank, "EUR", TRADE + MARGIN + 9001)
        for number in range(10):
            pay(bank, f"later-{number}", UNSETTLED // 10, "EUR")
        equal(bank.stop(), 0)
        bank.start(*SMALL_MEMORY)
        matches("the positions in EUR do not sum to zero", bank.error("settle", "close"))
        eventually(lambda: equal(len(bank("tx", "list", "--filter", "ref:later")["transactions"]), 10))
        equal(bank.stop(), 0)
        fixture.pack(bank.directory, "data", "positions.csv", "prices.csv")


def check_results(bank):
    """Returns the XIDs of the forced payments."""
    (instalment,) = bank("tx", "list", "--filter", "CAR result:unpaid")["transactions"]
    shown = {key: bank("tx", "show", key) for key in (*FORCED, instalment["xid"], "later-0")}
    results = {key: case[-1] for key, case in FORCED.items()} | {instalment["xid"]: "unpaid", "later-0": "paid"}
    equal({key: row["result"] for key, row in shown.items()}, results)
    xids = {key: row["xid"] for key, row in shown.items()}
    for result in "undecided", "paid", "unpaid", "pending", "dismissed":
        for command, rows in ("tx", "transactions"), ("payment", "payments"):
            listed = {row["xid"] for row in bank(command, "list", "--filter", f"result:{result}")[rows]}
            equal((command, result, {key for key in xids if xids[key] in listed}), (command, result, {key for key in xids if results[key] == result}))
    return xids


def check_corrections(bank, xids):
    def open_items():
        return {(item["kind"], item["id"]) for item in bank("recovery", "show", codes=(0, 1))["items"]}

    def stop_alerts():
        return [alert["severity"] for alert in bank("alerts", codes=(0, 1))["alerts"]
                if alert["name"].startswith("settlement-stopped") and not alert["over"]]

    def balances(wanted):
        return {row["account"]: row["posted_minor"] for row in bank("account", "list")["accounts"] if wanted(row)}

    def is_of_customer(row):
        return row["kind"] in ("current", "loan")

    corrections = {f"correction:{xids['dismissed-commit']}": "paid", f"correction:{xids['dismissed-abort']}": "unpaid"}
    items = {("correction", name) for name in corrections}
    eventually(lambda: equal(open_items(), items))
    bank("recovery", "accept", "--reason", "checked", codes=(0, 1))
    equal(open_items(), items)

    # In USD, the release has settled one of the open cases by its decision. The next window takes that back.
    pay(bank, "new", 5, "USD")
    customers, euros = balances(is_of_customer), balances(lambda row: row["currency"] == "EUR")
    assert "PAYER-EUR" in customers
    settle(bank, codes=(1,))
    expect_paid_by_a(bank, "USD", 10 + 40 + 5)
    equal(balances(lambda row: row["currency"] == "EUR"), euros)
    equal([type(positions(bank, currency)["stop"]) for currency in ("EUR", "USD")], [str, type(None)])
    eventually(lambda: equal(stop_alerts(), ["critical"]))

    for name, result in corrections.items():
        assert positions(bank, "EUR")["stop"]
        bank("recovery", "accept", name, "--settle-as", result, "--reason", "agreed with both banks")
    eventually(lambda: equal((open_items(), positions(bank, "EUR")["stop"]), (set(), None)))
    settle(bank)
    expect_paid_by_a(bank, "EUR", TRADE + MARGIN + 1 + UNSETTLED)
    for currency in "EUR", "USD":
        expect_no_positions(bank, currency)
    equal(balances(is_of_customer), customers)
    equal(balances(lambda row: "/suspense" in row["account"] and row["posted_minor"]), {"A/suspense": -100, "B/suspense": -200})


def check(programs, fixture):
    if not fixture.record:
        del fixture.expected["loan show CAR"]["overdue_since"]  # The release gave the date of the next instalment.
    with Bank(programs, *SMALL_MEMORY) as bank:
        fixture.unpack(bank.directory)
        with open(bank.data / "payments.sqlite", "rb") as history:
            bank.restart(OPENED_ON)
            fixture.compare_output(lambda *command: bank(*command, codes=(0, 1)), "account list", "tx list --filter state:committed",
                                   "tx list --filter state:aborted", "instrument list", "loan show CAR", " ".join(MARGIN_RUN) + " --dry-run")
            fixture.compare_feed(bank.ctl)
            if fixture.record:
                matches("the positions in EUR do not sum to zero", bank.error("settle", "close"))
            else:
                check_corrections(bank, check_results(bank))
            assert os.fstat(history.fileno()).st_nlink == 1, "the history file was replaced"
        assert not re.search("(?<!-index) is damaged|history.* is being rebuilt", bank.process.output()), bank.process.output()
        assert bank("log", "verify")["whole"]


if __name__ == "__main__":
    main(__doc__, "results", write, check)
