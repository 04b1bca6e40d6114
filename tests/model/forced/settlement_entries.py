# SPDX-License-Identifier: GPL-3.0-or-later
"""The payments between banks. C is the settlement agent."""
from case import Case
from entries import Direct, Typed, answer_in, answer_in_text
from support.checks import eventually


class BetweenBanks(Direct):
    is_settlement = waits_for_decision = True
    stop_reason = "FORCED_OUTCOME_PENDING"  # Why settlement fails while the case is open, if it has a reason code.

    def accounts(self):
        return {}

    def filter(self):
        return f"type:{self.type}"

    def send(self):
        reply = self.service.ctl(*self.command())
        if "error" in reply.json:
            return answer_in(reply.json)
        text = "; ".join(payment["text"] for payment in reply.json.get("payments", [])) or reply.messages
        return "done" if reply.exit_code == 0 else answer_in_text(text, text)


class Window(BetweenBanks):
    banks, type, renews_key = "C", "clearing-window", True

    def command(self):
        return "settle", "close"


class Settlement(BetweenBanks):
    banks, type, renews_key = "ABC", "settlement", True

    def prepare(self):
        self.service.insist("settle", "close")

    def command(self):
        return "settle", "run"


class Cover(Settlement):
    """A has no dollars at the agent."""
    banks, type, currency, continues = "AC", "guarantee-cover", "USD", True

    def command(self):
        return "settle", "run", "--cover"


class Funding(BetweenBanks):
    banks, type = "AC", "settlement-funding"

    def command(self):
        return "settle", "fund", "A", 120, "--key", self.key


class GuaranteeFunding(BetweenBanks):
    banks, type = "C", "guarantee-funding"

    def command(self):
        return "settle", "guarantee", 120, "--key", self.key


class Repayment(BetweenBanks):
    banks, type = "AC", "guarantee-repayment"

    def command(self):
        return "settle", "repay", "A", 120, "--key", self.key


class Adjustment(BetweenBanks):
    """It removes a difference that another adjustment has made."""
    banks, type = "C", "settlement.adjustment"

    def adjustment(self, amount, key):
        return "settle", "adjust", "C/due-A", amount, "--reason", "test", "--key", key

    def prepare(self):
        self.service.insist(*self.adjustment(-120, f"difference-{self.key[1:]}"))

    def command(self):
        return self.adjustment(120, self.key)

    def restore(self):
        if self.service.inconsistencies():
            self.service.insist(*self.adjustment(120, f"restore-{self.key[1:]}"))


class Correction(BetweenBanks):
    """It corrects A's books after a payment that A was forced to roll back has been dismissed."""
    banks, type, renews_key, stop_reason = "A", "settlement.correction", True, None

    def prepare(self):
        self.dismissed = Case(self.service, f"D{self.key[1:]}", Typed, crashes=False)
        self.dismissed.run({"A": False}, True, "forget")
        self.service.case_xids.append(self.dismissed.xid)
        eventually(lambda: self.service.needs_correction(self.dismissed.xid), self.service.patience_s)

    def command(self):
        return "recovery", "accept", f"correction:{self.dismissed.xid}", "--settle-as", "paid", "--reason", "test"

    def send(self):
        answer = super().send()
        return answer if answer == "pending" or self.service.needs_correction(self.dismissed.xid) else "done"


SETTLEMENT_ENTRIES = Window, Settlement, Cover, Funding, GuaranteeFunding, Repayment, Adjustment, Correction
