# SPDX-License-Identifier: GPL-3.0-or-later
"""An independent model of the risk rules. It searches all earlier payments for each feature, and computes with fractions."""
import statistics
from dataclasses import dataclass
from fractions import Fraction

HOUR, DAY = 3600, 86400


@dataclass
class Payment:
    time: int
    payer: str
    payee: str
    minor: int
    currency: str = "EUR"
    committed: bool = True
    fraud: bool = None
    labelled: int = 0


class Features:
    def __init__(self, payment, earlier):
        def within(seconds, **wanted):
            return [one for one in earlier if payment.time - one.time < seconds and wanted.items() <= vars(one).items()]

        def frauds(**wanted):
            labels = [one.fraud for one in within(90 * DAY, **wanted) if one.fraud is not None and one.labelled <= payment.time]
            return (labels[::-1] + [False]).index(False)

        def moved(seconds=DAY, **wanted):
            return sum(one.minor for one in within(seconds, committed=True, currency=payment.currency, **wanted))

        paid = within(90 * DAY, payer=payment.payer, committed=True)
        amounts = [Fraction(one.minor) for one in paid if one.currency == payment.currency][-200:]
        received = moved(payee=payment.payer)
        undefined = float("nan")
        self.payment, self.paid = payment, len(paid)
        self.hour, self.day = (len(within(seconds, payer=payment.payer)) for seconds in (HOUR, DAY))
        self.ratio = payment.minor / statistics.median(amounts) if len(amounts) >= 5 else undefined
        ever = within(float("inf"), payer=payment.payer, committed=True)
        self.idle = payment.time - ever[-1].time if ever else undefined
        unit = 1 if payment.currency == "JPY" else 100
        self.sent = lambda seconds: Fraction(payment.minor + moved(seconds, payer=payment.payer), unit)
        self.received = lambda seconds: Fraction(payment.minor + moved(seconds, payee=payment.payee), unit)
        self.through = Fraction(100 * (moved(payer=payment.payer) + payment.minor), received) if received else undefined
        self.before = sum(one.payee == payment.payee for one in paid)
        self.payers = len({one.payer for one in within(7 * DAY, payee=payment.payee, committed=True)})
        self.payer_frauds, self.payee_frauds = frauds(payer=payment.payer), frauds(payee=payment.payee)


RULES = {
    "hour": (1, "payer.attempts-1h>=2", lambda f: f.hour >= 2),
    "day": (2, "payer.attempts-24h:3..5", lambda f: 3 <= f.day <= 5),
    "few": (3, "payer.payments-90d<7", lambda f: f.paid < 7),
    "above": (25, "payer.times-median>1.5", lambda f: f.ratio > 1.5),
    "not-below": (5, "not payer.times-median<=1", lambda f: not f.ratio <= 1),
    "idle": (7, "payer.idle>36h", lambda f: f.idle > 36 * HOUR),
    "through": (11, "payer.pass-through:50..100", lambda f: 50 <= f.through <= 100),
    "new": (13, "payee.paid-before:0", lambda f: f.before == 0),
    "popular": (4, "payee.payers-7d>=3", lambda f: f.payers >= 3),
    "victim": (17, "payer.latest-frauds:1", lambda f: f.payer_frauds == 1),
    "mule": (40, "payee.latest-frauds>=1", lambda f: f.payee_frauds >= 1),
    "sent": (1, "payer.sum-1h>7 or payer.sum-7d:12..20", lambda f: f.sent(HOUR) > 7 or 12 <= f.sent(7 * DAY) <= 20),
    "received": (1, "payee.sum-24h<9 payee.sum-30d>=10", lambda f: f.received(DAY) < 9 and f.received(30 * DAY) >= 10),
    "mixed": (19, "(payee.latest-frauds>1 or payer:acc1,ACC2) amount>=3EUR -payee:ACC0 type:transfer",
              lambda f: (f.payee_frauds > 1 or f.payment.payer in ("ACC1", "ACC2")) and f.payment.currency == "EUR"
              and f.payment.minor >= 300 and f.payment.payee != "ACC0"),
}
TEXT = "".join(f"rule {name} {points} {condition}\n" for name, (points, condition, _) in RULES.items())


def hits(payment, earlier):
    features = Features(payment, earlier)
    return [name for name, (_, _, holds) in RULES.items() if holds(features)]


def score(names):
    return sum(RULES[name][0] for name in names)


def check_backtest(result, assessed):
    """`assessed` holds each payment with the rules that hit it."""
    def tally(wanted):
        labels = [payment.fraud for payment, names in assessed if wanted(names)]
        return {"payments": len(labels), "fraud": labels.count(True), "good": labels.count(False), "unlabelled": labels.count(None)}

    def money(currency, least):
        return sum(payment.minor for payment, names in assessed if payment.fraud and payment.currency == currency and score(names) >= least)

    everything, alerts = tally(lambda names: True), tally(lambda names: score(names) >= 50)
    expected = {"all": everything, "alerts": alerts, "rejected": tally(lambda names: score(names) >= 100), "incomplete": None,
                "precision": alerts["fraud"] / alerts["payments"], "recall": alerts["fraud"] / everything["fraud"],
                "recall_by_amount": {code: money(code, 50) / money(code, 0) for code in {one.currency for one, _ in assessed if one.fraud}},
                "scores": [{"score": value} | tally(lambda names: score(names) == value) for value in sorted({score(names) for _, names in assessed})]}
    for row, name in zip(result["rules"], RULES, strict=True):
        wanted = tally(lambda names: name in names) | {"needed_for": tally(lambda names: score(set(names) - {name}) < 50 <= score(names))["fraud"]}
        assert wanted.items() <= row.items() and row["payments"] > 0, (row, wanted)
    for key, value in expected.items():
        assert result[key] == value, (key, result[key], value)
