# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares margin runs with the change in the value of each member's portfolio, which the product does not calculate."""
import random
import sys
from collections import Counter
from decimal import ROUND_DOWN, ROUND_HALF_EVEN, ROUND_HALF_UP, Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.cases import NEW_SEED, report
from support.checks import equal, eventually, matches, wait_for
from support.failures import DECISION_PENDING, TRANSIENT

RUN = ("margin", "run", "--house", "CCP", "--positions", "positions.csv", "--prices", "prices.csv", "--yes", "--allow-repeated-prices")
OIL_RUN = (*RUN, "--allow-zero-price", "--allow-large-moves")  # The price of OIL is near zero.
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
    process = bank.spawn("margin", [bank.ctl_program, *OIL_RUN])
    wait_for("a payment", lambda: bank("tx", "list", "--filter", f"ref:{day} state:committed")["transactions"])
    process.kill()
    assert not bank(*OIL_RUN, "--dry-run")["settled"]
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
        rivals = [bank.begin([bank.ctl_program, *OIL_RUN]) for _ in range(3 if trouble == "concurrent" else 0)]
        eventually(lambda: bank(*OIL_RUN), retrying=UNFINISHED)
        for rival in rivals:
            rival.communicate()
            assert rival.returncode in (0, 1), rival.returncode
        bank(*OIL_RUN)
        value = {member: sum(held[member, name] * price * CONTRACTS[name][0] for name, price in prices.items()) for member in members}
        expect_euros(bank, CCP=0, **{member: opening + value[member] - cost[member] for member in members})


def a_default_stops_all_payouts(bank):
    open_members(bank, {"POOR": 5, "BROKE": 0, "RICH": 1000, "SMALL": 0, "LARGE": 0})
    bank("account", "set", "CCP", "--min-balance", "-1000", "--reason", "test")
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
        bank("tx", "resolve", xid, "--rollback", "--attempt-only", "--branch", branch, "--reason", "test")
    bank("node", "restart", "T")
    equal(states(bank(*RUN, codes=(1,))), {"X": "pending", "Y": "withheld"})
    eventually(lambda: bank("tx", "close", xid, "--as", "unpaid", "--reason", "test"), retrying=DECISION_PENDING)
    for _ in range(2):
        bank(*RUN)
        expect_euros(bank, CCP=0, X=800, Y=200)


def implausible_figures_are_named(bank):
    open_members(bank, {"X": 1000, "Y": 0})

    def warnings(day, previous, price, *options, traded=""):
        write(bank, [f"X,F,-1,{traded}", f"Y,F,1,{traded}"], [f"2056-01-{day},F,EUR,1,{previous},{price}"])
        return "\n".join(bank(*OIL_RUN, *options)["warnings"])
    for previous, price, expected in (100, 120, False), (100, "120.01", True), (100, 80, False), (100, "79.99", True), (-10, -12, False), (0, 0, False):
        equal((previous, price, "prices.csv: line 2: F moves" in warnings(20, previous, price, "--dry-run")), (previous, price, expected))
    write(bank, [row for name in "ABCDE" for row in (f"X,{name},-1,", f"Y,{name},1,")], [f"2056-01-20,{name},EUR,1,1,2" for name in "ABCDE"])
    matches("line 4: C moves.*lines 5, 6: further prices", bank.error(*RUN, "--dry-run"))
    matches("positions.csv: lines 2, 3: .*20 percent", warnings(20, 100, 101, "--dry-run", traded=50))
    matches("positions.csv: lines 2, 3: the trade_price is zero", warnings(20, 100, 101, traded=0))
    expect_euros(bank, X=899, Y=101)
    equal(warnings(21, 101, 103), "")
    matches("equal those of 2056-01-21", warnings(24, 101, 103))
    bank(*RUN[:-1])  # A day that has been run needs no answer again.
    equal(warnings(25, 103, 104), "")
    equal(warnings(26, 104, 106), "")  # Only the previous run counts.
    expect_euros(bank, X=892, Y=108)


def rounding_agrees_with_decimal_arithmetic(bank):
    report(f"seed {NEW_SEED}")
    chance, members = random.Random(NEW_SEED), [f"M{number}" for number in range(40)]
    open_members(bank, dict.fromkeys(members, 0))
    for rule, mode in ("half-up", ROUND_HALF_UP), ("half-even", ROUND_HALF_EVEN), ("down", ROUND_DOWN):
        for tick in Decimal(1) / 64, Decimal(1) / 256, Decimal("0.0000001"):
            sizes = [chance.randint(-99, 99) for _ in members[1:]]
            held = dict(zip(members, [-sum(sizes), *sizes]))
            write(bank, [f"{member},ZN,{size}," for member, size in held.items()], [f"2056-01-30,ZN,EUR,100000,110.5%,{Decimal('110.5') + tick}%"])
            due = {member: int((size * tick * 100_000).quantize(1, mode)) for member, size in held.items()}
            reply = bank(*RUN, "--dry-run", "--round", rule)
            equal(({line["account"]: line["due_minor"] for line in reply["members"]}, reply["remainder_minor"]), (due, -sum(due.values())))


def the_clearing_house_bears_the_remainder(bank):
    open_members(bank, {"X": 100, "Y": 100, "Z": 100})

    def tick(day, *sizes):
        write(bank, [f"{member},ZN,{size}," for member, size in zip("XYZ", sizes)], [f"2056-01-{day},ZN,EUR,1000,110.5,110.515625"])
    tick(20, -1, -1, 2)
    matches("15.625 has more decimals.*--round", bank.error(*RUN))
    for _ in range(2):
        matches("keeps 0.01 EUR from rounding", bank.ctl(*RUN, "--round", "half-up"))
        bank.expect_balances({"X": 8437, "Y": 8437, "Z": 13125, "CCP": 1})
    matches("other figures", bank.error(*RUN, "--round", "half-even"))
    tick(21, 1, 1, -2)  # The cent of the day before is the house's own, and covers this day.
    matches("pays 0.01 EUR for rounding", bank.ctl(*RUN, "--round", "half-up"))
    bank.expect_balances({"X": 10000, "Y": 10000, "Z": 10000, "CCP": 0})
    tick(22, 1, 1, -2)
    matches("lacks 0.01 EUR", bank.ctl(*RUN, "--round", "half-up", "--dry-run"))
    equal(bank(*RUN, "--round", "half-up", codes=(1,))["lacking_minor"], 1)
    deposit(bank, "CCP", "0.01")
    bank(*RUN, "--round", "half-up")
    bank.expect_balances({"X": 11563, "Y": 11563, "Z": 6875, "CCP": 0})


def a_member_who_owes_margin_cannot_close(bank):
    open_members(bank, {"LATE": 3, "CLEARED": 0, "BARRED": 50, "X": 100, "Y": 0})

    def close(account):
        return "account", "close", account, "--to", "PAYEE", "--reason", "test"
    bank.load_rules("block listed BARRED")
    one_contract(bank, {"LATE": -20, "CLEARED": -5, "BARRED": -2, "X": -1, "Y": 28})
    bank(*RUN, codes=(1,))
    bank.load_rules("rule huge 60 amount>=9000")
    matches("still owes 2.00 EUR", bank.error(*close("BARRED")))  # No bank has seen this collection.
    bank(*RUN, codes=(1,))
    for today in None, "2056-06-01":  # By then, the schedule has forgotten the failures.
        bank.restart(today)
        for account, amount in ("LATE", 20), ("CLEARED", 5):
            eventually(lambda: matches(f"still owes {amount}.00 EUR of variation margin for 2056-01-30", bank.error(*close(account))))
    matches("CCP still owes 3.00 EUR", bank.error(*close("CCP")))
    bank(*close("BARRED"))
    one_contract(bank, {"LATE": -20, "BARRED": -2, "X": -6, "Y": 28})
    bank(*RUN, "--correct", codes=(1,))
    bank(*close("CLEARED"))
    matches("still owes 20.00 EUR", bank.error(*close("LATE")))
    deposit(bank, "LATE", 18)
    bank(*RUN)
    bank(*close("LATE"))
    bank(*close("CCP"))
    expect_euros(bank, LATE=0, CCP=0, Y=28, PAYEE=49)


def a_correction_without_payments_cancels_a_debt(bank):
    open_members(bank, {"X": 1, "Y": 0})
    one_contract(bank, {"X": -10, "Y": 10})
    bank(*RUN, codes=(1,))
    one_contract(bank, {"X": -10, "Y": 10}, 0)
    matches("other figures", bank.error(*RUN))
    matches("still owes 10.00", bank.error("account", "close", "X", "--to", "PAYEE", "--dry-run"))
    for options in ["--correct"], []:
        assert bank(*RUN, *options)["settled"]
    expect_euros(bank, X=1, Y=0, CCP=0)
    equal(bank("scheduled", "list", "--filter", "state:scheduled")["parked"], [])
    one_contract(bank, {"X": -10, "Y": 10})
    bank(*RUN, "--correct", codes=(1,))
    matches("still owes 10.00", bank.error("account", "close", "X", "--to", "PAYEE", "--dry-run"))
    one_contract(bank, {"X": -10, "Y": 10}, 0)
    bank(*RUN, "--correct")
    bank.restart("2056-06-01")
    bank("account", "close", "X", "--to", "PAYEE", "--reason", "test")


def wrong_files_pay_nothing(bank):
    open_members(bank, {"X": 1000, "Y": 1000})
    pair, price = ["X,F,-1,", "Y,F,1,"], "2056-01-30,F,EUR,1,100,101"
    for positions, prices, cause in [
            (pair[:1], [price], "sum to -1 EUR"), (pair * 2, [price], "line 4: X has two positions"), (pair + ["X,G,0,"], [price], "G has no price"),
            (pair + ["NONE,F,0,"], [price], "NONE"), (pair + ["CCP,F,0,"], [price], "own member"), (["X,F,-1,000,", "Y,F,1,000,"], [price], "line 2: the number -1,000 contains a comma"),
            (["X,F,-0.5,", "Y,F,0.5,"], [price], "whole number"), (pair, [price] * 2, "listed twice"), (pair, [price + ".0001"], "nothing is rounded"),
            (pair, [price + ".250"], "ambiguous"), (pair, [price.replace("EUR", "USD")], "not USD"), (pair, [price.replace("01-30", "02-01")], "future"),
            (pair, [price, "2056-01-29,G,EUR,1,1,1"], "both"), (pair, [price[:-3]], "price: the value is missing"),
            (["X,F,-1,000", "Y,F,1,000"], [price], "line 2: the number -1,000"), (["X,F,-1,250,", "Y,F,1,250,"], [price], "line 2: has 5 fields"),
            (["X,F,-1,0", "Y,F,1,0"], [price], "lines 2, 3: the trade_price is zero.*--allow-zero-price"), (pair, [price + "%"], "only one of the prices"),
            (pair, ["2056-01-30,F,EUR,1000,110'160,110'165"], "32nds"), (pair, ["01/02/2056,F,EUR,1,100,101"], "line 2: .*--dates day-first")]:
        write(bank, positions, prices)
        matches(cause, bank.error(*RUN))
    equal(bank("payment", "list")["payments"], [])


if __name__ == "__main__":
    run(__doc__, [several_days, a_default_stops_all_payouts, a_correction_pays_only_differences, a_run_is_killed_between_its_payouts,
                  a_defaulter_receives_no_later_gain, a_spent_key_does_not_stop_the_day, implausible_figures_are_named,
                  rounding_agrees_with_decimal_arithmetic, the_clearing_house_bears_the_remainder, a_member_who_owes_margin_cannot_close,
                  a_correction_without_payments_cancels_a_debt, wrong_files_pay_nothing])
