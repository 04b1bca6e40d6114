# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of risk rules, written from the manual. Each term has its text for the service and its meaning for the model."""
from dataclasses import dataclass
from fractions import Fraction

from controls.spellings import Spelling, number_of
from sequence import decimal

WINDOW_HOURS = {"1h": 1, "24h": 24, "7d": 7 * 24, "30d": 30 * 24}
REVIEW, REJECT = 50, 100


def is_repetition(payment):
    return payment.type != "instalment" and "/from-" in (payment.key or "")


@dataclass(frozen=True)
class Named:
    """An account in a rule or on a block list. A number without a bank stands for that number at every bank, and case is ignored."""

    account: str
    spelling: Spelling
    field: str = "account"

    def __str__(self):
        return f'{self.field}:"{self.spelling}"'

    def covers(self, name):
        ours, theirs = self.account.lower(), name.lower()
        return ours == theirs if self.spelling.bic or self.spelling.kind == "alias" else number_of(ours) == number_of(theirs)

    def matches(self, payment, model):
        return any(map(self.covers, [leg.account for leg in payment.legs] if self.field == "account" else [getattr(payment, self.field)]))


@dataclass(frozen=True)
class Amount:
    least: int

    def __str__(self):
        return f"amount>={decimal(self.least)}"

    def matches(self, payment, model):
        return payment.amount >= self.least


@dataclass(frozen=True)
class Sum:
    side: str
    window: str
    limit: int

    def __str__(self):
        return f"{self.side}.sum-{self.window}>{decimal(self.limit)}"

    def matches(self, payment, model):
        account = getattr(payment, self.side)
        others = model.fullest_window(payment.request.day, self.side, account, self.window, is_repetition(payment))
        return "/" not in account and others + payment.amount > self.limit


@dataclass(frozen=True)
class PassThrough:
    percent: int

    def __str__(self):
        return f"payer.pass-through>{self.percent}"

    def matches(self, payment, model):
        sent, received = (model.moved(side, payment.payer, "24h") for side in ("payer", "payee"))
        return "/" not in payment.payer and received > 0 and Fraction(100 * (sent + payment.amount), received) > self.percent


@dataclass(frozen=True)
class Rule:
    name: str
    points: int
    terms: tuple
    shadow: bool = False

    def uses_history(self):
        return any(isinstance(term, (Sum, PassThrough)) for term in self.terms)


@dataclass(frozen=True)
class RuleFile:
    rules: tuple = ()
    blocked: tuple = ()
    watched: tuple = ()  # a block list in shadow mode

    def lines(self):
        lines = [f"{'shadow ' * rule.shadow}rule {rule.name} {rule.points} {' '.join(map(str, rule.terms))}" for rule in self.rules]
        lines += [f"block mules {entry.spelling}" for entry in self.blocked]
        return lines + [f"shadow block watched {entry.spelling}" for entry in self.watched]

    def sum_rules(self):
        return RuleFile(tuple(rule for rule in self.rules if any(isinstance(term, Sum) for term in rule.terms)))

    def blocks(self, names):
        return any(entry.covers(name) for name in names for entry in self.blocked)

    def score(self, payment, model):
        return sum(rule.points for rule in self.rules if not rule.shadow and all(term.matches(payment, model) for term in rule.terms))
