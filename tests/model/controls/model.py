# SPDX-License-Identifier: GPL-3.0-or-later
"""Extends the ledger model with risk control, reviews, standing orders and loans. It shares no code with the product.

A payment can also be in the states held and expired. A payment that is in flight counts like a committed one, so the model needs no state for it.
"""
import datetime
from dataclasses import dataclass, replace

from controls.rules import REJECT, REVIEW, WINDOW_HOURS, RuleFile, is_repetition
from ledger import CAPTURES, NO_FUNDS, Account, Ledger, Leg, Payment, Rejected, Request, Verdict, command
from payments.series.bank import annuity, months_after

FIRST_DATE = datetime.date(2092, 1, 30)
BLOCKED, BY_SCORE = "blocked", "rejected by score"
LATE_DAYS = 10  # A stored payment expires if it is later than this.


def first_hour(day):
    """The hour in which everything of a day happens. No two of them are 1, 7 or 30 days apart, so no payment is at the edge of a window."""
    return 24 * day + 1 + 5 * day % 22


def date_of(day):
    return str(FIRST_DATE + datetime.timedelta(day))


def periods_after(day, every, count):
    if every == "month":
        return (datetime.date.fromisoformat(months_after(date_of(day), count)) - FIRST_DATE).days
    return day + count * {"day": 1, "week": 7}[every]


@dataclass(frozen=True)
class StandingOrder(Request):
    every: str = "day"
    count: int = 1


@dataclass
class Loan:
    name: str
    account: Account
    borrower: Account
    payments: list  # the payout and the instalments

    def waiting(self):
        return next((each for each in self.payments if each.state == "scheduled"), None)


def kind_of(payment):
    if payment.type in ("payout", "instalment"):
        return payment.type
    return "standing order" if isinstance(payment.request, StandingOrder) else "released" if payment.request.day is None else "scheduled"


class ControlledLedger(Ledger):
    def __init__(self, banks):
        super().__init__(banks)
        self.accounts.update({f"{bank}/interest": Account(f"{bank}/interest", bank, kind="own") for bank in banks})
        self.file = RuleFile()
        self.history = {}  # payment that risk rules count: the hour in which it was accepted, or later started
        self.stored = {}  # payment: the day on which it is due
        self.submitted = {}  # stored payment: the hour
        self.scores = {}  # of held payments
        self.successors = {}  # payment: the next one of its standing order or loan
        self.loans = []

    def moved(self, side, account, window):
        recent = (payment for payment, hour in self.history.items() if first_hour(self.today) - hour < WINDOW_HOURS[window])
        counted = (each for each in recent if each.state in ("committed", "scheduled"))
        return sum(each.amount for each in counted if getattr(each, side) == account)

    def fullest_window(self, day, side, account, window, by_calendar=False):
        """The most that the account moves in a window that contains the day. A scheduled payment counts on its execution date."""
        day, days = max(day or 0, self.today), max(1, WINDOW_HOURS[window] // 24)

        def counts(payment, last):
            if payment.state == "scheduled":
                return last - days < self.stored[payment] <= last
            if by_calendar:
                return payment.state == "committed" and self.history[payment] // 24 > last - days
            return payment.state == "committed" and first_hour(self.today) + 24 * (last - self.today) - self.history[payment] < WINDOW_HOURS[window]

        own = [each for each in self.history if getattr(each, side) == account]
        return max(sum(each.amount for each in own if counts(each, last)) for last in range(day, day + days))

    def committed_today(self):
        return [payment for payment in self.in_state("committed") if self.history.get(payment) == first_hour(self.today)]

    def in_state(self, *states):
        return [each for each in self.payments if each.state in states]

    def uses_blocked_account(self, payment):
        return self.file.blocks(leg.account for leg in payment.legs)

    def _check_block_lists(self, payment):
        if payment.type in (*CAPTURES, "refund"):
            blocked = self.file.blocks([payment.payee])
        else:
            blocked = payment.type not in ("card-release", "return", "instalment") and self.uses_blocked_account(payment)
        if blocked:
            raise Rejected(BLOCKED, 1)

    def _commit(self, payment):
        super()._commit(payment)
        if not payment.parent and payment.type not in ("payout", "instalment"):
            self.history[payment] = first_hour(self.today)

    def end_branch(self, payment, bank, commit, decision):
        self.history[payment] = first_hour(self.today)
        super().end_branch(payment, bank, commit, decision)

    def _store(self, payment, state="scheduled"):
        payment.state = state
        self.payments.append(payment)
        self.submitted[payment] = first_hour(self.today)
        self.stored[payment] = self.today if payment.request.day is None else payment.request.day

    def _link(self, series, first_number):
        for number, (earlier, later) in enumerate(zip(series, series[1:]), first_number + 1):
            later.key = f"{series[0].key}/from-{date_of(series[0].request.day)}/no-{number}"
            self.successors[earlier] = later

    @command
    def submit(self, request):
        for earlier in self.in_state("committed", "scheduled", "held"):
            if request.key and earlier.key == request.key:
                return self._repeat(request, earlier)
        payment = self._follow_up(request) if request.of else self._first_payment(request)
        if any(loan.waiting() and loan.account.name in (payment.payer, payment.payee) for loan in self.loans):
            raise Rejected("loan is being collected", 2)
        self._check_block_lists(payment)
        score = 0 if request.of else self.file.score(payment, self)
        if score >= REJECT:
            raise Rejected(BY_SCORE, 1)
        if score < REVIEW and request.day is None:
            verdict = super().submit(request)
            if self.uses_blocked_account(payment):
                verdict.cases += (f"despite a block: {request.type}",)
            return verdict
        state = "held" if score >= REVIEW else "scheduled"

        def apply():
            self._store(payment, state)
            if state == "held":
                self.scores[payment] = score
            else:
                self.history[payment] = first_hour(self.today)
            if isinstance(request, StandingOrder):
                days = (periods_after(request.day, request.every, count) for count in range(1, request.count))
                self._link([payment, *(self._first_payment(replace(request, day=day)) for day in days)], 1)

        return Verdict(state, apply=apply, payment=payment)

    def review(self, verb, payment):
        payment.state = "scheduled" if verb == "release" else "failed"
        if verb == "release":
            self.stored[payment] = max(self.stored[payment], self.today)
            if self.stored[payment] > self.today:
                self.history[payment] = self.submitted[payment]

    def open_loan(self, name, borrower, principal, percent, months, day):
        """Returns None if the borrower is blocked."""
        account = Account(f"{borrower.bank}/loan-{name}", borrower.bank, kind="loan")
        self.accounts[account.name] = account
        if self.file.blocks([borrower.name]):
            return None
        legs = [Leg(account.name, -principal), Leg(borrower.name, principal)]
        series = [Payment(Request("payout", day=day), account.name, borrower.name, principal, "EUR", legs, key=f"loan/{name}")]
        for month, (interest, repaid) in enumerate(annuity(principal, percent, months), 1):
            legs = [Leg(borrower.name, -interest - repaid, limited=False), Leg(account.name, repaid), Leg(f"{borrower.bank}/interest", interest)]
            request = Request("instalment", day=periods_after(day, "month", month))
            series.append(Payment(request, borrower.name, account.name, interest + repaid, "EUR", legs))
        self._link(series, 0)
        self._store(series[0])
        self.loans.append(Loan(name, account, borrower, series))
        return self.loans[-1]

    def loan_status(self, loan):
        """The state, the outstanding principal, the overpayment and the arrears."""
        payout, balance = loan.payments[0], loan.account.balance
        arrears = sum(each.amount for each in loan.payments[1:] if loan.waiting() and each.state != "committed" and each.request.day < self.today)
        if payout.state != "committed":
            state = payout.state
        elif loan.waiting():
            state = "overdue" if arrears else "active"
        else:
            state = "stopped" if balance < 0 else "repaid"
        return state, max(0, -balance), max(0, balance), arrears

    def _start(self, payment):
        if payment.type != "instalment" and self.today - self.stored[payment] > LATE_DAYS:
            payment.state = "expired"
            return "expired"
        try:
            self._check_block_lists(payment)
            score = self.file.sum_rules().score(payment, self) if is_repetition(payment) and payment not in self.scores else 0
            if score >= REJECT:
                raise Rejected(BY_SCORE)
            if score >= REVIEW:
                payment.state, self.scores[payment], self.stored[payment] = "held", score, self.today
                return "held"
            self._vote(payment.legs[1:] if payment.type == "payout" else payment.legs, payment.currency)
        except Rejected as rejected:
            if payment.type != "instalment" and (rejected.reason != NO_FUNDS or payment.request.day != self.today):
                payment.state = "failed"
            return rejected.reason
        self._commit(payment)
        return "committed despite a block" if self.uses_blocked_account(payment) else "committed"

    def run_due(self):
        """Starts the stored payments that are due, and returns a label for each result."""
        labels = []
        for payment in self.payments:  # The list grows by the successors.
            if payment.state == "held" and self.today > self.stored[payment] + 1:
                payment.state = "expired"
                labels.append("review: expired")
                if is_repetition(payment) and payment in self.successors:
                    self._store(self.successors[payment])
            elif payment.state == "scheduled" and self.stored[payment] <= self.today:
                labels.append(f"{kind_of(payment)}: {self._start(payment)}")
                if payment in self.successors and (payment.state == "committed" if payment.type == "payout" else payment.state not in ("scheduled", "held")):
                    self._store(self.successors[payment])
        return labels
