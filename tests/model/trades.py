# SPDX-License-Identifier: GPL-3.0-or-later
"""Random trades with crashes, forced outcomes, returns and restores. The model is a balance for each account, and a list of settled trades."""
import random
from collections import Counter
from dataclasses import dataclass
from decimal import Decimal

from comparison import BANKS, Comparison, expect
from ledger import Account
from support.failures import DECISION_PENDING

INSTRUMENTS = {"US0378331005": 0, "FUND.X": 8}
CURRENCIES = {"EUR": 2, "JPY": 0}
DIGITS = INSTRUMENTS | CURRENCIES
HOLDERS = ("IDA", "BEN", "ZOE")
CRASHES = ("before force COMMIT at T", "after force COMMIT at T", "before send YES at {}", "after force PREPARED at {}", "before force COMMIT at {}")
OUTCOMES = {
    "trade": "settled, seller short, buyer short, repeated",
    "return": "done, twice",
    "forced": "commit of a commit, commit of an abort, rollback of a commit, rollback of an abort",
    "crash": ", ".join(CRASHES),
    "restore": "lost a trade",
}


def written(minor, unit):
    return f"{Decimal(minor).scaleb(-DIGITS[unit]):f}"


@dataclass
class Trade:
    id: str
    arguments: list
    legs: dict  # account: change of its balance


class TradeSequence(Comparison):
    def __init__(self, seed, make_service, patience_s):
        super().__init__(make_service, patience_s)
        self.random = random.Random(seed)
        self.steps_begun = self.names = 0
        self.settled, self.issued = [], Counter()

    def run(self, steps, wanted=()):
        try:
            self.service.start()
            self.set_up()
            deck = []
            while self.steps_begun < (steps if all(self.seen[label] for label in wanted) else 2 * steps):
                if not deck:
                    deck = [self.trade, self.short_trade, self.repeat, self.return_trade, self.force_outcome, self.crash] * 2 + [self.crash, self.restore]
                    self.random.shuffle(deck)
                self.steps_begun += 1
                self.transcript.append(f"step {self.steps_begun}: {deck[-1].__name__}")
                deck.pop()()
                self.check_at_rest()
            expect("a search for an amount that was not paid", self.do("tx", "list", "--filter", "987654.32")["transactions"], [])
            expect("the logs are whole", self.do("log", "verify")["whole"], True)
        finally:
            self.service.close()

    def do(self, *arguments, codes=(0,)):
        reply = self.run_command(*arguments)
        expect(f"success of {reply}", reply.exit_code in codes, True)
        return reply.json

    def rarest(self, kind, cases):
        case = min(self.random.sample(list(cases), len(cases)), key=lambda case: self.seen[f"{kind}: {case}"])
        self.note(f"{kind}: {case}")
        return case

    def set_up(self):
        for code, digits in INSTRUMENTS.items():
            self.do("instrument", "add", code, "--name", code, "--decimals", str(digits))
            self.model.accounts[f"A/outside-{code}"] = Account(f"A/outside-{code}", "A", kind="outside", currency=code)
        for unit in DIGITS:
            banks = self.random.sample(BANKS, 3) if unit in CURRENCIES else self.random.choices(BANKS, k=3)
            for holder, bank in zip(HOLDERS, banks):
                account = self.model.accounts[f"{holder}-{unit}"] = Account(f"{holder}-{unit}", bank, 10**6, currency=unit)
                self.do("account", "open", account.name, "--node", bank, "--holder", holder, "--currency", unit, "--balance", written(10**6, unit))
                self.issued[unit] += account.balance
        self.trade()

    def check_at_rest(self):
        self.eventually(lambda: expect("waiting trades", self.query("scheduled", "list", "--filter", "state:scheduled")["parked"], []))
        self.eventually(lambda: expect("open attempts", self.query("tx", "list", "--filter", "is:open")["transactions"], []))
        self.check_accounts()
        totals = Counter()
        for row in self.account_rows():
            totals[row["currency"]] += row["posted_minor"]
        expect("the total of each unit", totals, self.issued)

    def draw(self, short=None):
        buyer, seller = self.random.sample(HOLDERS, 2)
        code, currency = self.random.choice(list(INSTRUMENTS)), self.random.choice(list(CURRENCIES))
        names = [f"{buyer}-{currency}", f"{seller}-{currency}", f"{seller}-{code}", f"{buyer}-{code}"]
        quantity, price = self.random.randint(1, 200), self.random.randint(1, 50)  # minor units of cash for one minor unit
        cash = self.model.accounts[names[0]].balance + 1 if short == "buyer" else quantity * price
        if short == "seller":
            quantity = self.model.accounts[names[2]].balance + 1
        by_price = not short and self.random.random() < 0.5
        self.names += 1
        arguments = ["trade", "settle", f"T-{self.names}", "--instrument", code, "--quantity", written(quantity, code)]
        arguments += ["--price", written(price * 10**DIGITS[code], currency)] if by_price else ["--amount", written(cash, currency)]
        arguments += [f"--{role}={name}" for role, name in zip(("buyer", "seller", "seller-securities", "buyer-securities"), names)]
        return Trade(arguments[2], arguments, dict(zip(names, (-cash, cash, -quantity, quantity))))

    def book(self, trade, sign=1, banks=BANKS):
        for name, change in trade.legs.items():
            if self.model.accounts[name].bank in banks:
                self.model.accounts[name].balance += sign * change

    def submit(self, trade):
        return self.do(*trade.arguments, codes=(0, 1))["trades"][0]

    def trade(self, trade=None):
        trade = trade or self.draw()
        expect("a new trade is accepted", self.submit(trade)["state"] in ("settled", "waiting"), True)
        self.book(trade)
        self.settled.append(trade)
        self.check_at_rest()
        self.note("trade: settled")
        return trade

    def short_trade(self):
        short = self.rarest("trade", ("seller short", "buyer short")).split()[0]
        trade = self.draw(short)
        self.eventually(lambda: expect("who is short", self.submit(trade)["detail"].split(" lacks ")[:-1], [f"the {short}"]), retrying="has not finished")
        self.do("scheduled", "cancel", trade.id, "--reason", "test")

    def repeat(self):
        expect("a repeated trade", self.submit(self.random.choice(self.settled))["state"], "already settled")
        self.note("trade: repeated")

    def return_trade(self):
        if len(self.settled) < 2:
            self.trade()
        trade = self.settled.pop(self.random.randrange(len(self.settled)))
        for codes, outcome in ((0,), "done"), ((1,), "twice"):
            self.do("submit", "--type", "return", "--of", f"trade/{trade.id}", "--wait", "applied", codes=codes)
            self.note(f"return: {outcome}")
        self.book(trade, -1)

    def submit_until_crash(self, trade, point):
        """The client is killed too. The coordinator has stored the trade, so it must settle without it."""
        self.do("fault", "add", "crash", *point.split())
        client = self.service.spawn("trade", [self.service.ctl_program, *trade.arguments])
        self.eventually(lambda: expect("crashed", [row["node"] for row in self.query("node", "list")["nodes"] if row["state"] == "down"], [point[-1]]))
        client.kill()

    def recover(self, node):
        self.service.restart() if self.random.random() < 0.5 else self.do("node", "restart", node)

    def bank_of(self, trade):
        return self.model.accounts[self.random.choice(list(trade.legs))].bank

    def crash(self):
        trade = self.draw()
        point = self.rarest("crash", CRASHES).format(self.bank_of(trade))
        self.submit_until_crash(trade, point)
        self.recover(point[-1])
        self.book(trade)
        self.settled.append(trade)

    def force_outcome(self):
        trade = self.draw()
        forced, *_, decided = self.rarest("forced", OUTCOMES["forced"].split(", ")).split()
        self.submit_until_crash(trade, CRASHES[decided == "commit"])
        bank, xid = self.bank_of(trade), self.query("tx", "list", "--filter", "is:open")["transactions"][0]["xid"]
        self.do("tx", "resolve", xid, f"--{forced}", *["--attempt-only"] * (forced == "rollback"), "--branch", bank, "--reason", "test")
        self.recover("T")
        booked = {each for each in BANKS if (forced if each == bank else decided) == "commit"}
        self.book(trade, banks=booked)
        if booked:  # Otherwise nothing contradicts the decision, and the trade is retried at once.
            self.check_accounts()
        result = "paid" if decided == "commit" else "unpaid"
        self.eventually(lambda: self.do("tx", "close", xid, "--as", result, "--reason", "test"), retrying=DECISION_PENDING)
        self.book(trade, banks=set(BANKS) - booked)  # by compensation, or by a new attempt after it
        self.settled.append(trade)

    def restore(self):
        name = f"backup-{self.steps_begun}"
        self.do("backup", name)
        lost = self.trade()
        self.service.stop(kill=True)
        self.do("restore", name, "--data", f"{name}-data")
        self.service.restart(f"{name}-data")
        self.book(self.settled.pop(), -1)
        self.check_at_rest()
        self.do("recovery", "accept", "--reason", "test")
        self.trade(lost)
        self.note("restore: lost a trade")
