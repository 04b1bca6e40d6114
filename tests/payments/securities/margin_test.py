# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares margin runs with the change in the value of each member's portfolio, which the product does not calculate."""
import random
import sys
from collections import Counter
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.cases import NEW_SEED, report
from support.checks import equal, eventually, matches, wait_for
from support.failures import DECISION_PENDING, TRANSIENT

RUN = ("margin", "run", "--house", "CCP", "--positions", "positions.csv", "--prices", "prices.csv", "--yes")
UNFINISHED = [TRANSIENT, '"settled": false']
CONTRACTS = {"FESX": (10, Decimal("0.5")), "FGBL": (1000, Decimal("0.01")), "OIL": (Decimal("2.5"), Decimal("0.0040"))}  # multiplier and tick


def open_members(bank, balances):
    rows = [f"{name},Firm {name},{'ABC'[index % 3]},EUR,{balance}" for index, (name, balance) in enumerate(({"CCP": 0} | balances).items())]
    (bank.directory / "accounts.csv").write_text("\n".join(["account,holder,bank,currency,balance", *rows]))
    bank("account", "import", "accounts.csv", "--yes")


def write(bank, positions, prices):
    (bank.directory / "positions.csv").write_text("\n".join(["member,contract,quantity,trade_price", *positions]))
    (bank.directory / "prices.csv").write_text("\n".join(["date,contract,currency,multiplier,previous_price,price", *prices]))


def one_contract(bank, positions, change=1, day=30):
    write(bank, [f"{name},F,{quantity}," for name, quantity in positions.items()], [f"2056-01-{day},F,EUR,1,100,{100 + change}"])


def expect_euros(bank, **balances):
    bank.expect_balances({name: 100 * euros for name, euros in balances.items()})


def deposit(bank, account, amount):
    bank("submit", "--type", "deposit", "--to", account, "--amount", amount, "--wait", "applied")


def states(reply):
    return {member["account"]: member["state"] for member in reply["members"]}


def kill_halfway(bank, day, with_daemon):
    """Bank B is paused, so the run cannot finish before it is killed."""
    bank("node", "pause", "B")
    process = bank.spawn("margin", [bank.ctl_program, *RUN])
    wait_for("a payment", lambda: bank("tx", "list", "--filter", f"ref:{day} state:committed")["transactions"])
    process.kill()
    assert not bank(*RUN, "--dry-run")["settled"]
    bank.restart() if with_daemon else bank("node", "resume", "B")


def several_days(bank):
    report(f"seed {NEW_SEED}")
    chance, members, opening = random.Random(NEW_SEED), [f"M{number}" for number in range(30)], 10**7
    open_members(bank, dict.fromkeys(members, opening))
    bank("settle", "agent", "C")
    prices, held, cost = {"FESX": Decimal(5000), "FGBL": Decimal(131), "OIL": Decimal(0)}, Counter(), Counter()
    for number, trouble in enumerate([None, "client", "daemon", "concurrent", None]):
        day, previous = f"2056-01-2{number}", prices
        prices = {name: price + CONTRACTS[name][1] * chance.randint(-200, 200) for name, price in previous.items()}
        rows = [f"{member},{name},{quantity}," for (member, name), quantity in held.items()]
        for _ in range(60):
            name, size = chance.choice(list(CONTRACTS)), chance.randint(1, 40)
            price = previous[name] + CONTRACTS[name][1] * chance.randint(-99, 99)
            for member, quantity in zip(chance.sample(members, 2), (size, -size)):
                rows.append(f"{member},{name},{quantity},{price}")
                held[member, name] += quantity
                cost[member] += quantity * price * CONTRACTS[name][0]
        write(bank, rows, [f"{day},{name},EUR,{CONTRACTS[name][0]},{previous[name]},{price}" for name, price in prices.items()])
        if trouble in ("client", "daemon"):
            kill_halfway(bank, day, trouble == "daemon")
        rivals = [bank.begin([bank.ctl_program, *RUN]) for _ in range(3 if trouble == "concurrent" else 0)]
        eventually(lambda: bank(*RUN), retrying=UNFINISHED)
        for rival in rivals:
            rival.communicate()
            assert rival.returncode in (0, 1), rival.returncode
        bank(*RUN)
        value = {member: sum(held[member, name] * price * CONTRACTS[name][0] for name, price in prices.items()) for member in members}
        expect_euros(bank, CCP=0, **{member: opening + value[member] - cost[member] for member in members})


def a_default_stops_all_payouts(bank):
    open_members(bank, {"POOR": 5, "BROKE": 0, "RICH": 1000, "SMALL": 0, "LARGE": 0})
    bank("account", "set", "CCP", "--floor", "-1000", "--reason", "test")
    positions = {"POOR": -20, "BROKE": -10, "RICH": -70, "SMALL": 1, "LARGE": 99}
    one_contract(bank, positions)
    reply = bank(*RUN, codes=(1,))
    equal(states(reply), {"POOR": "failed", "BROKE": "failed", "RICH": "settled", "SMALL": "to pay", "LARGE": "to pay"})
    equal(reply["lacking_minor"], 3000)
    for name in "Firm POOR", "Firm BROKE":
        eventually(lambda: matches(name, bank("alerts", codes=(0, 1))))
    one_contract(bank, {"BROKE": -10, "SMALL": 10}, day=31)  # The 70.00 of the day before are not the house's own.
    equal(bank(*RUN, codes=(1,))["lacking_minor"], 1000)
    one_contract(bank, positions)
    deposit(bank, "CCP", "29.99")
    bank(*RUN, codes=(1,))
    expect_euros(bank, SMALL=0, LARGE=0, RICH=930)
    deposit(bank, "CCP", "0.01")
    bank(*RUN, codes=(1,))
    expect_euros(bank, SMALL=1, LARGE=99, CCP=0)
    deposit(bank, "POOR", 15)
    deposit(bank, "BROKE", 10)
    bank(*RUN)
    expect_euros(bank, POOR=0, BROKE=0, RICH=930, SMALL=1, LARGE=99, CCP=30)


def a_defaulter_receives_no_later_gain(bank):
    open_members(bank, {"LATE": 0, "CLEARED": 0, "X": 100, "Y": 0})
    first, second = {"LATE": -20, "CLEARED": -5, "X": 25}, {"LATE": 7, "CLEARED": 2, "Y": 1, "X": -10}

    def run_day(day, positions, code=1):
        one_contract(bank, positions, day=day)
        return bank(*RUN, codes=(code,))
    run_day(30, first)
    for today in "2056-02-01", "2056-06-01":  # By then, the schedule has forgotten the failures.
        bank.restart(today)
        equal(states(eventually(lambda: run_day(31, second))), {"LATE": "withheld", "CLEARED": "withheld", "X": "settled", "Y": "settled"})
    expect_euros(bank, LATE=0, CLEARED=0, X=90, Y=1, CCP=9)
    deposit(bank, "LATE", 18)
    run_day(30, {"LATE": -18, "X": 18}, 0)
    matches("18.00 EUR", bank.ctl("payment", "show", "Margin 2056-01-30 Firm LATE"))
    run_day(31, second, 0)
    expect_euros(bank, LATE=7, CLEARED=2, X=108, Y=1, CCP=0)


def a_correction_pays_only_differences(bank):
    open_members(bank, {"X": 1000, "Y": 1000, "Z": 1000})
    one_contract(bank, {"X": -10, "Y": 10}, 5)
    bank(*RUN)
    before = {"X": 950, "Y": 1050, "Z": 1000}
    for positions, change, after in [({"X": -10, "Y": 10}, 3, {"X": 970, "Y": 1030, "Z": 1000}), ({"X": -10, "Z": 10}, 3, {"X": 970, "Y": 1000, "Z": 1030}),
                                     ({"X": -10, "Y": 10}, 5, before)]:
        one_contract(bank, positions, change)
        matches("other figures", bank.error(*RUN))
        expect_euros(bank, **before)
        for options in ["--correct"], ["--correct"], []:
            bank(*RUN, *options)
            expect_euros(bank, CCP=0, **after)
        before = after
    one_contract(bank, {"X": -10, "Y": 10}, day=31)
    bank(*RUN)
    one_contract(bank, {"X": -10, "Y": 10}, 4)
    matches("2056-01-31 began from the wrong prices", bank.ctl(*RUN, "--correct"))
    matches("margin run", bank.error("submit", "--type", "return", "--of", bank("tx", "list")["transactions"][0]["xid"]))


def a_run_is_killed_between_its_payouts(bank):
    open_members(bank, {"AT-B": 0, "AT-C": 0, "AT-A": 30})
    one_contract(bank, {"AT-A": -30, "AT-B": 10, "AT-C": 20})
    bank("node", "pause", "B")
    process = bank.spawn("margin", [bank.ctl_program, *RUN])
    expect_euros(bank, **{"AT-C": 20, "AT-B": 0})
    process.kill()
    bank.restart()
    eventually(lambda: bank(*RUN), retrying=UNFINISHED)
    expect_euros(bank, **{"CCP": 0, "AT-A": 0, "AT-B": 10, "AT-C": 20})


def a_spent_key_does_not_stop_the_day(bank):
    open_members(bank, {"X": 1000, "Y": 0})
    one_contract(bank, {"X": -200, "Y": 200})
    bank.load_rules("rule large 60 amount>=100")
    equal(states(bank(*RUN, codes=(1,))), {"X": "pending", "Y": "to pay"})
    bank("--as", "ben", "review", "reject", bank("review", "list")["held"][0]["key"], "--reason", "test")
    bank.load_rules("rule huge 60 amount>=9000")
    bank("fault", "add", *"crash after force COMMIT at T".split())
    bank(*RUN, codes=(1, 2))
    xid = eventually(lambda: bank("tx", "list", "--filter", "is:blocked")["transactions"])[0]["xid"]
    for branch in "AB":
        bank("tx", "resolve", xid, "--rollback", "--branch", branch, "--reason", "test")
    bank("node", "restart", "T")
    equal(states(bank(*RUN, codes=(1,))), {"X": "pending", "Y": "withheld"})
    eventually(lambda: bank("tx", "close", xid, "--as", "unpaid", "--reason", "test"), retrying=DECISION_PENDING)
    for _ in range(2):
        bank(*RUN)
        expect_euros(bank, CCP=0, X=800, Y=200)


def wrong_files_pay_nothing(bank):
    open_members(bank, {"X": 1000, "Y": 1000})
    pair, price = ["X,F,-1,", "Y,F,1,"], "2056-01-30,F,EUR,1,100,101"
    for positions, prices, cause in [
            (pair[:1], [price], "sum to -1 EUR"), (pair * 2, [price], "line 4: X has two positions"), (pair + ["X,G,0,"], [price], "G has no price"),
            (pair + ["NONE,F,0,"], [price], "NONE"), (pair + ["CCP,F,0,"], [price], "own member"), (["X,F,-1,000,", "Y,F,1,000,"], [price], "more fields"),
            (["X,F,-0.5,", "Y,F,0.5,"], [price], "whole number"), (pair, [price] * 2, "listed twice"), (pair, [price + ".0001"], "nothing is rounded"),
            (pair, [price + ".250"], "ambiguous"), (pair, [price.replace("EUR", "USD")], "not USD"), (pair, [price.replace("01-30", "02-01")], "future"),
            (pair, [price, "2056-01-29,G,EUR,1,1,1"], "both"), (pair, [price[:-3]], "price: the value is missing")]:
        write(bank, positions, prices)
        matches(cause, bank.error(*RUN))
    equal(bank("payment", "list")["payments"], [])


if __name__ == "__main__":
    run(__doc__, [several_days, a_default_stops_all_payouts, a_correction_pays_only_differences, a_run_is_killed_between_its_payouts,
                  a_defaulter_receives_no_later_gain, a_spent_key_does_not_stop_the_day, wrong_files_pay_nothing])
