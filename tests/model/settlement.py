# SPDX-License-Identifier: GPL-3.0-or-later
"""Names the settlement agent at a random step, and compares the positions with a tally of the model's own bookings.

With an even seed, the agent is named before any account exists.
"""
import re
from collections import Counter
from dataclasses import replace

from comparison import BANKS, expect
from controls.deployment import Deployment
from controls.model import ControlledLedger, kind_of
from controls.rules import REVIEW, Amount, Rule
from controls.steps import AMPLE, ControlSequence
from ledger import Account
from sequence import decimal

CURRENCIES = ("USD", "GBP", "CHF", "SEK", "PLN", "CZK")
SETTLEMENT_ACCOUNT = re.compile(r"[ABC]/(clearing|(due|for|at)-[ABC])(-[A-Z]{3})?")
OUTCOMES = {
    "agent": "before any account, with payments outstanding",
    "stored before the agent": "standing order, released",
    "new currency": "paid at once, standing order",
    "settlement": "done",
}


class LedgerDeployment(Deployment):
    """Settlement needs built-in ledgers."""
    external, cluster_options = (), ("--no-demo-accounts",)


class TallyingLedger(ControlledLedger):
    """A bank owes what has left its accounts, less what has arrived in them."""

    def __init__(self, banks):
        super().__init__(banks)
        self.agent = None
        self.owes = Counter()  # by currency and bank, since the agent was named
        self.stored_before_agent = set()

    def name_agent(self, bank):
        self.agent = bank
        self.stored_before_agent = set(self.in_state("held", "scheduled"))

    def _book(self, legs):
        super()._book(legs)
        for leg in legs:
            if self.agent and not leg.check_only:
                account = self.accounts[leg.account]
                self.owes[account.currency, account.bank] -= leg.amount


class SettlementSequence(ControlSequence):
    def __init__(self, seed, make_service, patience_s):
        super().__init__(seed, make_service, patience_s, features=())
        self.model = TallyingLedger(BANKS)
        self.starts_with_agent, self.agent_step = seed % 2 == 0, None
        self.currencies = ["EUR"]

    def weights(self):
        return {self.pay: 5, self.follow_up: 2, self.hold_payment: 2, self.review: 2, self.cancel: 1, self.import_new_file: 1,
                self.pay_in_new_currency: 2, self.pass_days: 2, self.restart: 1, self.settle: 1}

    def set_up(self):
        if self.starts_with_agent:
            self.name_agent("before any account")
        self.pool = [self.add_account(Account(self.new_name("ACC"), bank, AMPLE)) for bank in 2 * BANKS]
        self.do("user", "add", "ben", "--permissions", "approve", "--token-file", "ben.token")

    def before_step(self, steps):
        self.agent_step = self.agent_step or self.random.randint(1, (steps + 1) // 2)
        if self.model.agent or self.steps_begun < self.agent_step:
            return
        self.submit(self.standing_order(self.interbank_transfer(self.pool), 1))
        held = self.hold_payment()
        self.name_agent("with payments outstanding")
        for step in self.random.sample([lambda: self.decide("release", [held]), lambda: self.pass_days(1), self.pay_in_new_currency], 3):
            step()
            self.check_accounts()

    def name_agent(self, case):
        self.check_accounts()
        self.model.name_agent(self.pick(BANKS))
        self.do("settle", "agent", self.model.agent)
        self.note(f"agent: {case}")

    def interbank_transfer(self, accounts):
        payer = self.pick(accounts)
        return self.transfer(payer, self.pick(each for each in accounts if each.bank != payer.bank))

    def hold_payment(self):
        with self.rules(Rule("all", REVIEW, (Amount(1),))):
            return self.submit(self.interbank_transfer(self.pool))

    def pay_in_new_currency(self):
        """The payment follows the first accounts in its currency at once. One currency remains for each case after the agent."""
        unused = [each for each in CURRENCIES if each not in self.currencies]
        if len(unused) <= (0 if self.model.agent else 2):
            return
        self.currencies.append(currency := unused[0])
        accounts = [self.add_account(Account(self.new_name("ACC"), bank, AMPLE, currency=currency)) for bank in self.random.sample(BANKS, 2)]
        request = replace(self.interbank_transfer(accounts), currency=currency)
        case = self.case("new currency" if self.model.agent else "currency before the agent", ("paid at once", "standing order"))
        self.submit(request if case == "paid at once" else self.standing_order(request, 0))
        self.run_due()

    def settle(self):
        """Credit lines pay for it, so a bank's balance at the agent is what it has received, less what it has paid."""
        if not self.model.agent:
            return
        for row in self.query("settle", "positions")["currencies"]:
            for bank in (each["bank"] for each in row["banks"] if each["owes_minor"] > 0):
                self.do("settle", "credit", bank, decimal(AMPLE), "--currency", row["currency"], "--reason", "test")
        self.do("settle", "close")
        self.do("settle", "run")
        self.eventually(lambda: expect("unsettled positions", self.reported(lambda bank: bank["owes_minor"]), {}))
        self.note("settlement: done")

    def reported(self, amount_of):
        rows = self.query("settle", "positions")["currencies"]
        return {(row["currency"], bank["bank"]): amount_of(bank) for row in rows for bank in row["banks"] if amount_of(bank)}

    def account_rows(self):
        return [row for row in super().account_rows() if not SETTLEMENT_ACCOUNT.fullmatch(row["account"])]

    def check_accounts(self):
        super().check_accounts()
        if not self.model.agent:
            return
        owes = {key: minor for key, minor in self.model.owes.items() if minor}
        self.eventually(lambda: expect("what the banks owe or have paid", self.reported(lambda bank: bank["owes_minor"] - (bank["money_minor"] or 0)), owes))
        for payment in [each for each in self.model.stored_before_agent if each.state == "committed" and len(self.model.banks_of(each)) > 1]:
            self.model.stored_before_agent.remove(payment)
            self.seen[f"stored before the agent: {kind_of(payment)}"] += 1

    def check_at_end(self):
        self.check_schedule()
        self.restart()  # The search for uncleared payments runs once after each start.
        self.eventually(lambda: expect("review items", self.query("recovery", "show")["items"], []))
        expect("log verify", self.query("log", "verify")["whole"], True)
