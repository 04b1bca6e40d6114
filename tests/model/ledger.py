# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of the ledger, written from the manual and from `indoubtctl type list`. It shares no code with the product.

Money is in minor units, and days are counted from the start of a sequence. A method that stands for a command changes nothing: it
returns a Verdict, whose apply() makes the change.
"""
from collections import Counter
from dataclasses import dataclass, field, replace
from typing import Callable

CAPTURES = ("card-capture", "card-capture-part")
# The types that each follow-up can continue. None is a plain transfer.
CONTINUES = {
    "card-capture": ("card-authorise",),
    "card-capture-part": ("card-authorise",),
    "card-release": ("card-authorise",),
    "refund": CAPTURES,
    "return": (None, "transfer", "top-up", "withdraw", "deposit", "correct", "refund", *CAPTURES),
}
NO_FUNDS = "insufficient funds"


class Rejected(Exception):
    def __init__(self, reason, exit_code=None):
        super().__init__(reason)
        self.reason = reason
        self.exit_code = exit_code


@dataclass
class Verdict:
    outcome: str
    accepted: bool = True
    exit_code: int | None = None  # of a rejection, where the manual states it
    apply: Callable = lambda: None
    payment: "Payment | None" = None
    cases: tuple = ()  # special rules that this command exercises


def command(method):
    """Turns a Rejected exception into a verdict."""

    def judged(*arguments, **options):
        try:
            return method(*arguments, **options)
        except Rejected as rejected:
            return Verdict(rejected.reason, accepted=False, exit_code=rejected.exit_code)

    return judged


@dataclass
class Account:
    name: str
    bank: str
    balance: int = 0
    kind: str = "current"
    currency: str = "EUR"
    state: str = "open"
    floor: int = 0
    ceiling: int = 0  # 0 is no limit
    day_limit: int = 0  # 0 is no limit
    aliases: tuple = ()
    spent: int = 0  # today, while a daily limit was set

    @property
    def own(self):
        return self.kind in ("own", "outside")


@dataclass(frozen=True)
class Leg:
    account: str
    amount: int  # negative for a debit
    limited: bool = True  # the daily limit applies
    guaranteed: bool = False  # arrives in spite of a freeze or a maximum balance
    check_only: bool = False


@dataclass(frozen=True)
class Request:
    """What a caller asks for. Accounts are named by number or by alias."""

    type: str | None = None
    payer: str | None = None
    payee: str | None = None
    amount: int | None = None
    currency: str | None = None
    fee: int = 0
    fee_account: str | None = None
    day: int | None = None
    key: str | None = None
    of: "Payment | None" = None


@dataclass(eq=False)
class Payment:
    request: Request  # with account numbers in place of aliases
    payer: str
    payee: str
    amount: int
    currency: str
    legs: list
    parent: "Payment | None" = None
    state: str = "new"  # then committed, aborted, scheduled, failed or cancelled
    key: str | None = None
    reference: str | None = None
    xid: str | None = None
    was_scheduled: bool = False
    children: list = field(default_factory=list)
    owed: dict = field(default_factory=dict)  # bank: the legs that compensation must book there

    @property
    def type(self):
        return self.request.type

    def left(self):
        """What follow-ups may still take."""
        if self.type == "card-authorise" and any(child.type != "card-capture-part" for child in self.children):
            return 0
        return self.amount - sum(child.left() if child.type == "refund" else child.amount for child in self.children)

    def left_for(self, follow_up):
        if self.state != "committed" or self.type not in CONTINUES[follow_up]:
            return 0
        if follow_up != "return":
            return self.left()
        received = sum(leg.amount for leg in self.legs if leg.account == self.payee and "/" not in leg.account)
        return max(0, self.left() - (self.amount - received))


def share(amount, basis_points):
    """A percentage, rounded half up."""
    return (amount * basis_points + 5000) // 10000


def has_card_number(alias):
    digits = [int(character) for character in alias if character.isdigit()]
    doubled = sum(sum(divmod(2 * digit, 10)) for digit in digits[-2::-2])
    return 13 <= len(digits) <= 19 and (sum(digits[-1::-2]) + doubled) % 10 == 0


class Ledger:
    def __init__(self, banks):
        self.today = 0
        self.accounts = {}
        self.payments = []  # in the order of entry, without those that were rejected at once
        self.held = Counter()  # account: debits of a payment that is in doubt
        for bank in banks:
            for purpose in ("fees", "reserved", "outside"):
                name = f"{bank}/{purpose}"
                self.accounts[name] = Account(name, bank, kind="outside" if purpose == "outside" else "own")

    # Accounts

    def lookup(self, name):
        return self.accounts.get(name) or next((each for each in self.accounts.values() if name in each.aliases), None)

    def account(self, name):
        if not (found := self.lookup(name)):
            raise Rejected("unknown account")
        return found

    def _check_settings(self, account):
        if account.kind == "wallet" and account.floor < 0:
            raise Rejected("overdraft on a wallet")
        for alias in account.aliases:
            if has_card_number(alias):
                raise Rejected("card number as alias", 2)
            if (other := self.lookup(alias)) and other.name != account.name:
                raise Rejected("name in use")

    @command
    def open(self, account):
        if self.lookup(account.name):
            raise Rejected("name in use")
        if account.ceiling and account.balance > account.ceiling:
            raise Rejected("above maximum balance")
        self._check_settings(account)
        return Verdict("done", apply=lambda: self.accounts.update({account.name: account}))

    @command
    def change(self, name, **settings):
        account = self.account(name)
        if account.own:
            raise Rejected("own account")
        if account.state == "closed":
            raise Rejected("closed")
        self._check_settings(replace(account, **settings))
        return Verdict("done", apply=lambda: vars(account).update(settings))

    @command
    def close(self, name, to):
        account = self.account(name)
        if account.own:
            raise Rejected("own account")
        if account.state == "closed":
            raise Rejected("closed")
        if account.state in ("frozen", "no payments out"):
            raise Rejected("frozen", 1)
        for payment in self.payments:
            if payment.left_for("card-release") and account.name in (payment.payer, payment.payee):
                raise Rejected("payer of an authorisation" if account.name == payment.payer else "payee of an authorisation")
        if account.balance < 0:
            raise Rejected("overdrawn")
        legs = []
        if account.balance:
            if to is None or self.account(to) is account:
                raise Rejected("no account for the balance")
            legs = [Leg(account.name, -account.balance, limited=False), Leg(self.account(to).name, account.balance)]
            self._vote(legs[1:], account.currency)

        def apply():
            self._book(legs)
            account.state = "closed"

        return Verdict("done", apply=apply)

    # Legs

    def _vote(self, legs, currency):
        """Raises Rejected unless every bank accepts its legs. Lack of funds is named only if nothing else is wrong."""
        self._check_accounts(legs, currency)
        for leg in legs:
            account = self.accounts[leg.account]
            if leg.guaranteed or account.state == "closing":
                continue
            if account.state == "frozen" or (account.state == "no payments out" and leg.amount < 0):
                raise Rejected("frozen")
            if leg.amount > 0 and not leg.check_only and account.ceiling and account.balance + leg.amount > account.ceiling:
                raise Rejected("above maximum balance")
            if leg.amount < 0 and leg.limited and account.day_limit and account.spent - leg.amount > account.day_limit:
                raise Rejected("above daily limit")
        self._check_funds(legs)

    def _check_accounts(self, legs, currency, barred=("closing", "closed")):
        for leg in legs:
            account = self.accounts[leg.account]
            if account.currency != currency:
                raise Rejected("wrong currency")
            amounts = [each.amount for each in legs if each.account == leg.account]
            takes_all = account.state == "closing" and max(amounts) < 0 and sum(amounts) == -account.balance
            if account.state in barred and not takes_all:
                raise Rejected("closed")

    def _check_funds(self, legs):
        for leg in legs:
            account = self.accounts[leg.account]
            if leg.amount < 0 and account.kind != "outside" and account.balance + leg.amount < account.floor:
                raise Rejected(NO_FUNDS)

    def _book(self, legs):
        for leg in legs:
            account = self.accounts[leg.account]
            if not leg.check_only:
                account.balance += leg.amount
            if leg.amount < 0 and leg.limited and account.day_limit:
                account.spent -= leg.amount

    def _first_payment(self, request):
        """Makes the legs of a payment that continues no other."""
        if request.type in ("deposit", "correct") and request.payer or request.type in ("cash", "fee") and request.payee:
            raise Rejected("unused option", 2)
        if request.fee_account and not request.fee:
            raise Rejected("unused option", 2)
        payer, payee, fee_account = (name and self.account(name) for name in (request.payer, request.payee, request.fee_account))
        request = replace(request, payer=payer and payer.name, payee=payee and payee.name, fee_account=fee_account and fee_account.name)
        if payer is payee:
            raise Rejected("pays itself")
        if payer and payer.own or payee and payee.name.endswith("/reserved"):
            raise Rejected("own account")
        if request.type == "top-up" and payee.kind != "wallet" or request.type == "withdraw" and payer.kind != "wallet":
            raise Rejected("not a wallet")
        source = request.payer or f"{payee.bank}/{'outside' if request.type == 'deposit' else 'unapplied'}"
        target = request.payee or f"{payer.bank}/{'outside' if request.type == 'cash' else 'fees'}"
        amount = request.amount
        if request.type == "card-authorise":
            credits = [Leg(f"{payer.bank}/reserved", amount), Leg(target, amount, check_only=True)]
        elif request.type == "withdraw":
            credits = [Leg(f"{payer.bank}/fees", share(amount, 100)), Leg(target, amount - share(amount, 100))]
        else:
            credits = [Leg(request.fee_account, request.fee), Leg(target, amount - request.fee)]
        legs = [leg for leg in (Leg(source, -amount), *credits) if leg.amount]
        return Payment(request, source, target, amount, request.currency or "EUR", legs, key=request.key)

    def _continued(self, request):
        """The payment that was named, or else its only capture of which something is left."""
        if request.of.type in CONTINUES[request.type]:
            return request.of
        candidates = [each for each in request.of.children if each.type in CAPTURES and each.left_for(request.type)]
        if len(candidates) != 1:
            raise Rejected("several payments fit" if candidates else "cannot be continued")
        return candidates[0]

    def _follow_up(self, request):
        parent = self._continued(request)
        left = parent.left_for(request.type)
        if parent.state != "committed":
            raise Rejected("not committed")
        if parent.owed:
            raise Rejected("not compensated")
        if request.currency not in (None, parent.currency):
            raise Rejected("other currency")
        if not left:
            raise Rejected("nothing left")
        amount = left if request.amount is None else request.amount
        if amount > left:
            raise Rejected("more than is left")
        if request.type in ("refund", "return"):
            legs = [Leg(parent.payee, -amount, limited=request.type == "refund"), Leg(parent.payer, amount)]
            return Payment(request, parent.payee, parent.payer, amount, parent.currency, legs, parent, key=request.key)
        issuer, acquirer = self.accounts[parent.payer].bank, self.accounts[parent.payee].bank
        captured = amount if request.type in CAPTURES else 0
        released = 0 if request.type == "card-capture-part" else left - captured
        fees = [Leg(f"{bank}/fees", share(captured, rate)) for bank, rate in ((issuer, 20), ("C", 5), (acquirer, 75))]
        legs = [
            Leg(f"{issuer}/reserved", -captured - released),
            Leg(parent.payer, released, guaranteed=True),
            *fees,
            Leg(parent.payee, captured - sum(fee.amount for fee in fees)),
        ]
        legs = [leg for leg in legs if leg.amount]
        return Payment(request, parent.payer, parent.payee, amount, parent.currency, legs, parent, key=request.key)

    def _special_cases(self, payment):
        for leg in payment.legs:
            account = self.accounts[leg.account]
            if leg.guaranteed and account.state == "frozen":
                yield "case: release to a frozen account"
            if leg.guaranteed and account.ceiling and account.balance + leg.amount > account.ceiling:
                yield "case: release above the maximum balance"
            if not leg.limited and account.day_limit and account.spent - leg.amount > account.day_limit:
                yield "case: return above the daily limit"
            if leg.amount < 0 and not account.own and account.balance + leg.amount < 0:
                yield "case: use of an overdraft"
        if payment.type == "refund" and payment.amount + sum(each.amount for each in payment.parent.children) > payment.parent.amount:
            yield "case: refund after a returned refund"

    # Payments

    def _commit(self, payment):
        self._book(payment.legs)
        payment.state = "committed"
        if payment.parent:
            payment.parent.children.append(payment)

    def _repeat(self, request, earlier):
        if earlier.state == "cancelled":
            raise Rejected("key of a cancelled payment")
        if earlier.state == "committed" and request.day is not None and request.day > self.today:
            later = self._first_payment(request)  # Its accounts are checked before its key.
            self._check_accounts(later.legs, later.currency, barred=("closed",))
        if (request if request.of else self._first_payment(request).request) != earlier.request:
            raise Rejected("key of another payment", None if request.of else 2)
        return Verdict("duplicate", payment=earlier)

    @command
    def submit(self, request):
        if request.amount == 0:
            raise Rejected("zero amount")
        for earlier in self.payments:
            if request.key and earlier.key == request.key and earlier.state in ("committed", "scheduled", "cancelled"):
                return self._repeat(request, earlier)
        payment = self._follow_up(request) if request.of else self._first_payment(request)
        scheduled = request.day is not None and request.day > self.today
        if scheduled:
            # An account that is still closing may be reopened before the execution date.
            self._check_accounts(payment.legs, payment.currency, barred=("closed",))
        else:
            self._vote(payment.legs, payment.currency)

        def apply():
            self.payments.append(payment)
            if scheduled:
                payment.state, payment.was_scheduled = "scheduled", True
            else:
                self._commit(payment)

        if scheduled:
            return Verdict("scheduled", apply=apply, payment=payment)
        return Verdict("committed", apply=apply, payment=payment, cases=tuple(self._special_cases(payment)))

    # Scheduled payments

    @command
    def cancel(self, payment):
        if payment.state not in ("scheduled", "cancelled"):
            raise Rejected("too late")
        return Verdict("done", apply=lambda: setattr(payment, "state", "cancelled"))

    def due(self, days_ahead=0):
        due = [each for each in self.payments if each.state == "scheduled" and each.request.day <= self.today + days_ahead]
        return sorted(due, key=lambda each: each.request.day)

    def pass_days(self, days):
        self.today += days
        for account in self.accounts.values():
            account.spent = 0

    def run_due(self):
        """Pays what is due in the order of entry. A payment that lacks only funds is retried until its day has ended."""
        paid = True
        while paid:
            paid = False
            for payment in self.due():
                try:
                    self._vote(payment.legs, payment.currency)
                except Rejected as rejected:
                    if rejected.reason != NO_FUNDS or payment.request.day < self.today:
                        payment.state = "failed"
                else:
                    self._commit(payment)
                    paid = True

    def racing(self, days_ahead):
        """The scheduled payments whose outcome may depend on which bank votes first, or on when a retry happens."""
        due = self.due(days_ahead)
        racing = set()
        for account in self.accounts.values():
            debits = [each for each in due if each.payer == account.name]
            credits = [(each, leg.amount) for each in due for leg in each.legs if leg.account == account.name and leg.amount > 0]
            involved = {*debits, *(each for each, _ in credits)}
            taken, given = sum(each.amount for each in debits), sum(amount for _, amount in credits)
            if len(involved) > 1 and 0 < account.ceiling < account.balance + given or len(debits) > 1 and 0 < account.day_limit < taken:
                racing |= involved
            if not debits or account.balance - taken >= account.floor:
                continue
            late = any(each.request.day < self.today + days_ahead for each in debits)
            if len(debits) > 2 or credits and (late or len(debits) > 1):
                racing |= involved
            # Of two objections either may be heard first, and only lack of funds is retried.
            for payment in debits:
                try:
                    self._vote([replace(leg, limited=False) for leg in payment.legs], payment.currency)
                except Rejected as rejected:
                    if rejected.reason != NO_FUNDS:
                        racing.add(payment)
                if 0 < account.day_limit < payment.amount:
                    racing.add(payment)
        return [each for each in due if each in racing]

    # Forced outcomes

    def banks_of(self, payment):
        return sorted({self.accounts[leg.account].bank for leg in payment.legs})

    def _branch(self, payment, bank):
        return [leg for leg in payment.legs if self.accounts[leg.account].bank == bank]

    def prepare(self, payment):
        self.payments.append(payment)
        self.held.update({leg.account: -leg.amount for leg in payment.legs if leg.amount < 0})

    def end_branch(self, payment, bank, commit, decision):
        """Ends a prepared branch. If that contradicts the decision, the bank owes the difference."""
        legs = self._branch(payment, bank)
        for leg in legs:
            self.held.pop(leg.account, None)
        if commit:
            self._book(legs)
        if commit != decision:
            payment.owed[bank] = [Leg(leg.account, leg.amount if decision else -leg.amount, limited=False) for leg in legs]
        payment.state = "committed" if decision else "aborted"

    @command
    def compensate(self, payment, bank):
        if bank not in payment.owed:
            raise Rejected("nothing owed")
        self._check_funds(payment.owed[bank])
        return Verdict("done", apply=lambda: self._book(payment.owed.pop(bank)))
