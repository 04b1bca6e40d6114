# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry paths of a payment. Each sends the same request again and again, and says what the answer was.

An answer is pending, spent, paid (just now), duplicate, stored (the schedule has it) or unknown (no coordinator answered).
"""
import json

from support.api import SERVICE, queue_messages
from support.checks import equal, eventually
from support.failures import STALE_VIEW, TRANSIENT

AMOUNT = 12000
REASONS = {"FORCED_OUTCOME_PENDING": "pending", "KEY_SPENT": "spent", "UNAVAILABLE": "unknown"}


def answer_in(reply):
    if "error" in reply:
        return REASONS.get(reply["error"]["reason"], reply["error"]["message"])
    if reply["outcome"] == "committed":
        return "duplicate" if reply["duplicate"] else "paid"
    return {"parked": "stored", "in-doubt": "unknown"}.get(reply["outcome"], reply["outcome"])


def answer_in_text(text, otherwise):
    return "pending" if "is pending" in text else "spent" if "key is spent" in text else otherwise


class Direct:
    banks, is_stored, acknowledges_all, amount = "ABC", False, False, AMOUNT
    # The other attributes are for results_test.py.
    type, currency = "transfer", "EUR"
    follow_up = "--type", "return", "--amount", 1  # What is tried on the payment itself.
    original = None  # The key of the payment that this one follows up.
    loan = None
    when_spent = "spent"  # The answer once the key is spent.
    renews_key = False  # The command takes a new key when the last one is spent.
    continues = False  # The command does more after the payment, which an interrupted command leaves to its repetition.
    waits_for_decision = False  # A repetition does not answer while the first attempt is undecided.
    is_settlement = is_overdue = lends_earlier = False

    def __init__(self, service, name):
        self.service, self.key = service, name
        self.payer, self.payee = f"{name}-PAYER", f"{name}-PAYEE"
        self.legs = {self.payer: ("A", -self.amount), self.payee: ("B", self.amount)}
        if "C" in self.banks:
            self.legs |= {self.payee: ("B", self.amount - 60), f"{name}-FEE": ("C", 60)}

    def accounts(self):
        return {account: bank for account, (bank, _) in self.legs.items()}

    def parties(self):
        """The customers whose daily sums only this payment changes."""
        return [account for account in (self.payer, self.payee) if account in self.accounts()]

    def account_options(self, account):
        return ()

    def prepare(self):
        """Runs when the accounts are open, before any fault. For forced_keys_test.py, it must leave their balances as they are."""

    def filter(self):
        """Selects the attempts of the payment."""
        return self.key

    def options(self):
        return "--fee", "0.60", "--fee-account", f"{self.key}-FEE"

    def command(self):
        return ("submit", "--from", self.payer, "--to", self.payee, "--amount", self.amount // 100, "--key", self.key, "--reference", self.key,
                *self.options(), "--wait", "applied")

    def start(self):
        """Returns the process that waits for the first answer, if there is one."""
        return self.service.begin(*self.command())

    def send(self):
        return answer_in(self.service.ctl(*self.command()).json)

    def securities(self):
        """What the commands for securities say about the payment."""

    def prevent_retry(self):
        """Runs before an abort that must be final."""

    def moved_after_dismissal(self):
        """The accounts whose balances a repetition may change after the payment was dismissed."""
        return ()

    def restore(self):
        """Repairs what an unpaid payment would leave wrong for the next case."""

    def finish(self):
        """Runs after all other observations, and returns what the twin must return too."""


class Typed(Direct):
    banks = "AB"

    def options(self):
        return "--type", "transfer"


class Returned(Typed):
    type = "return"

    @property
    def original(self):
        return f"original-{self.key[1:]}"

    def prepare(self):
        for key, payer, payee in ("funds", self.payer, self.payee), ("original", self.payee, self.payer):
            eventually(lambda: self.service.do("submit", "--from", payer, "--to", payee, "--amount", self.amount // 100, "--wait", "applied",
                                               "--key", f"{key}-{self.key[1:]}"), retrying=[TRANSIENT, STALE_VIEW])

    def command(self):
        return "submit", "--type", "return", "--of", self.original, "--key", self.key, "--reference", self.key, "--wait", "applied"


class Imported(Typed):
    def command(self):
        file = self.service.directory / f"{self.key}.csv"
        file.write_text(f"debtor_account,creditor_account,amount,currency,end_to_end_id\n{self.payer},{self.payee},120.00,EUR,{self.key}\n")
        return "import", file

    def send(self):
        reply = self.service.ctl(*self.command()).json
        if "error" in reply:
            return answer_in(reply)
        (row,) = reply["results"]
        if row["outcome"] == "committed":
            return answer_in(row)
        return answer_in_text(json.dumps(row), "unknown")


class Queued(Typed):
    is_stored = acknowledges_all = True  # A queue gets its answers from the feed.

    def start(self):
        assert self.send() in ("stored", "unknown")  # The coordinator may crash in the attempt before it has answered.

    def send(self):
        payment = {"idempotencyKey": self.key, "refs": {"reference": self.key}, "debtor": {"account": self.payer},
                   "creditor": {"account": self.payee}, "amount": {"minor": self.amount, "currency": "EUR"}}
        request = queue_messages.EnqueueRequest(messages=[{"body": json.dumps({"payment": payment}).encode()}]).SerializeToString()
        client = self.service.client()
        reply = client.channel.unary_unary(f"/{SERVICE.full_name}/Enqueue")(request, 30, client.metadata, wait_for_ready=True)
        (result,) = queue_messages.EnqueueReply.FromString(reply).results
        return {queue_messages.DISPOSITION_ACKNOWLEDGE: "stored", queue_messages.DISPOSITION_RETRY: "unknown"}.get(result.disposition, result.reason)


class StandingOrder(Typed):
    is_stored = True

    def options(self):
        return "--every", "month", "--count", 2


class Held(Typed):
    is_stored, amount = True, 50000  # The risk rule holds this amount.

    def start(self):
        equal(self.send(), "stored")
        return self.service.begin("--as", "ben", "review", "release", self.key, "--reason", "checked")


class Loan(Direct):
    banks, is_stored, type = "A", True, "loan-pay-out"

    def __init__(self, service, name):
        super().__init__(service, name)
        self.loan = name
        self.legs = {self.payee: ("A", self.amount), f"A/loan-{name}": ("A", -self.amount)}

    def accounts(self):
        return {self.payee: "A"}

    def command(self):
        return "loan", "open", self.key, "--account", self.payee, "--amount", self.amount // 100, "--rate", 5, "--months", 3

    def send(self):
        reply = self.service.ctl(*self.command()).json
        return answer_in(reply) if "error" in reply else "stored"


ENTRIES = {entry.__name__.lower(): entry for entry in (Direct, Typed, Returned, Imported, Queued, StandingOrder, Held, Loan)}
