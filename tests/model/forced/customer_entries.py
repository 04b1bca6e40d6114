# SPDX-License-Identifier: GPL-3.0-or-later
"""The customers' payments that entries.py lacks: the built-in types, loans, closings and securities."""
from entries import Direct, Typed, answer_in, answer_in_text
from shared_cluster import INSTRUMENT, RESERVE
from support.checks import equal, eventually


class OfType(Typed):
    def options(self):
        return "--type", self.type


class TopUp(OfType):
    type = "top-up"

    def account_options(self, account):
        return ("--kind", "wallet") if account == self.payee else ()


class Withdrawal(OfType):
    type = "withdraw"

    def account_options(self, account):
        return ("--kind", "wallet") if account == self.payer else ()


class Cash(Direct):
    """A payment between a customer and the customer's bank."""
    banks, type, side = "A", "cash", "--from"

    def accounts(self):
        return {self.payer: "A"}

    def command(self):
        return "submit", "--type", self.type, self.side, self.payer, "--amount", self.amount // 100, "--key", self.key, "--wait", "applied"


class Fee(Cash):
    type = "fee"


class Deposit(Cash):
    type, side = "deposit", "--to"


class Corrected(Deposit):
    type = "correct"

    def prepare(self):
        self.service.pay(f"unapplied-{self.key[1:]}", "--from", RESERVE["A"], "--to", "A/unapplied", "--amount", self.amount // 100)


class Authorisation(OfType):
    banks, type, follow_up = "A", "card-authorise", ("--type", "card-capture-part", "--amount", 1)


class Capture(Direct):
    type, follow_up = "card-capture", ("--type", "refund", "--amount", 1)

    @property
    def original(self):
        return f"original-{self.key[1:]}"

    def accounts(self):
        return {self.payer: "A", self.payee: "B"}

    def authorise(self, key):
        self.service.pay(key, "--type", "card-authorise", "--from", self.payer, "--to", self.payee, "--amount", 200)

    def prepare(self):
        self.authorise(self.original)

    def options(self):
        return "--amount", self.amount // 100

    def command(self):
        return "submit", "--type", self.type, "--of", self.original, *self.options(), "--key", self.key, "--wait", "applied"


class PartialCapture(Capture):
    type = "card-capture-part"


class Release(Capture):
    banks, type, follow_up = "A", "card-release", Direct.follow_up

    def options(self):
        return ()


class Refund(Capture):
    banks, type, follow_up = "AB", "refund", Direct.follow_up

    def prepare(self):
        self.authorise(f"card-{self.key[1:]}")
        self.service.pay(self.original, "--type", "card-capture", "--of", f"card-{self.key[1:]}")


class Closing(Typed):
    renews_key = continues = waits_for_decision = True

    def command(self):
        return "account", "close", self.payer, "--to", self.payee, "--reason", "moved"

    def send(self):
        reply = self.service.ctl(*self.command())
        return "closed" if reply.exit_code == 0 or "already closed" in reply.text else answer_in(reply.json)

    def moved_after_dismissal(self):
        return self.payer, self.payee  # The command transfers whatever balance is left.


class Payoff(Direct):
    """The loan is paid out on the previous business day of the test, so its first instalment was due ten days ago."""
    banks, type, months = "A", "loan-pay-off", 3
    renews_key = lends_earlier = True

    def __init__(self, service, name):
        super().__init__(service, name)
        self.loan = name

    def accounts(self):
        return {self.payer: "A"}

    def lend(self):
        self.service.lend(self.loan, self.payer, self.months)

    def prepare(self):
        self.service.pay(f"salary-{self.key[1:]}", "--from", RESERVE["A"], "--to", self.payer, "--amount", 2000)  # It could pay twice.
        eventually(lambda: equal(self.service.do("loan", "show", self.loan)["instalments"][0]["state"], "paid"))

    def command(self):
        return "loan", "payoff", self.loan

    def send(self):
        reply = self.service.ctl(*self.command()).json
        return answer_in(reply) if "error" in reply else "repaid"


class Instalment(Payoff):
    """The borrower has no money until an overdraft starts the attempt. In the end, the loan is cancelled and paid off."""
    type, when_spent = "loan-repay", "stored"
    is_stored = is_overdue = True
    renews_key = False

    def lend(self):
        super().lend()
        self.service.empty(self.payer)

    def prepare(self):
        pass

    def set_overdraft(self, amount):
        self.service.do("account", "set", self.payer, "--overdraft", amount, "--reason", "test")

    def start(self):
        self.set_overdraft(5000)

    def prevent_retry(self):
        self.set_overdraft(10)

    def send(self):
        """No command pays an instalment. The quote must wait for it."""
        reply = self.service.ctl(*self.command(), "--dry-run").json
        return answer_in(reply) if "error" in reply else "stored"

    def pay_off(self):
        self.set_overdraft(5000)
        self.service.await_schedule(self.key)
        return self.service.outcome_of(*self.command())

    def finish(self):
        cancelled = self.service.ctl("scheduled", "cancel", f"loan/{self.loan}", "--reason", "test").json
        return {"written off": cancelled.get("written_off_minor"), "payoff": self.pay_off()}


class LastInstalment(Instalment):
    months = 1


class LastInstalmentAndPayoff(LastInstalment):
    def finish(self):
        return {"payoff": self.pay_off()}


class Trade(Direct):
    type, follow_up = "trade", ("--type", "return")
    is_stored = waits_for_decision = True

    def accounts(self):
        return {self.payer: "A", self.payee: "B", f"{self.key}-IN": "C", f"{self.key}-OUT": "C"}

    def account_options(self, account):
        return ("--currency", INSTRUMENT) if account.endswith(("-IN", "-OUT")) else ()

    def command(self):
        return ("trade", "settle", self.key, "--instrument", INSTRUMENT, "--quantity", 10, "--price", 12, "--buyer", self.payer, "--seller", self.payee,
                "--buyer-securities", f"{self.key}-IN", "--seller-securities", f"{self.key}-OUT", "--yes")

    def send(self):
        reply = self.service.ctl(*self.command()).json
        if "error" in reply:
            return answer_in(reply)
        (trade,) = reply["trades"]
        return answer_in_text(trade["detail"], trade["state"])


class MarginCollection(Typed):
    """One member is at A, and the other is with the clearing house at B, so only one of the two payments has a branch at A."""
    type = "variation-margin"
    is_stored = renews_key = continues = waits_for_decision = True

    def __init__(self, service, name):
        super().__init__(service, name)
        self.house = f"{name}-HOUSE"

    def accounts(self):
        return {self.payer: "A", self.payee: "B", self.house: "B"}

    def account_options(self, account):
        return "--holder", account

    def prepare(self):
        (self.service.directory / f"{self.key}-positions.csv").write_text(f"member,contract,quantity\n{self.payer},F,-120\n{self.payee},F,120\n")
        (self.service.directory / f"{self.key}-prices.csv").write_text(
            f"date,contract,currency,multiplier,previous_price,price\n{self.service.today},F,EUR,1,100,101\n")
        self.service.empty(self.house)

    def command(self):
        return "margin", "run", "--house", self.house, "--positions", f"{self.key}-positions.csv", "--prices", f"{self.key}-prices.csv", "--yes"

    def send(self):
        reply = self.service.ctl(*self.command()).json
        if "error" in reply:
            return answer_in(reply)
        states = {member["state"] for member in reply["members"]}
        return "pending" if "pending" in states else ", ".join(sorted(states))

    def securities(self):
        return {member["account"]: member["state"] for member in self.service.ctl(*self.command(), "--dry-run").json["members"]}

    def moved_after_dismissal(self):
        return self.house, self.payee  # The payout is another payment.


class MarginPayout(MarginCollection):
    continues = False

    def accounts(self):
        return {self.payer: "B", self.payee: "A", self.house: "B"}

    def parties(self):
        return [self.payee]

    def moved_after_dismissal(self):
        return ()


CUSTOMER_ENTRIES = (TopUp, Withdrawal, Cash, Fee, Deposit, Corrected, Authorisation, Capture, PartialCapture, Release, Refund, Closing, Payoff,
                    Instalment, LastInstalment, LastInstalmentAndPayoff, Trade, MarginCollection, MarginPayout)
