# SPDX-License-Identifier: GPL-3.0-or-later
"""Computes the sections of the daily report from the history oracle's plain list, with Python's time zones and decimals."""
import collections
import datetime
from decimal import Decimal

DIGITS = {"EUR": 2, "USD": 2, "JPY": 0, "KWD": 3}
SECTIONS = ["outcomes", "currencies", "types", "payer_banks", "payee_banks", "failures", "hours", "risk", "rules"]


def amount_text(minor, currency):
    return str(Decimal(minor).scaleb(-DIGITS[currency]))


def local_time(payment, zone):
    return datetime.datetime.fromtimestamp(payment.submitted_ns // 10**9, zone)


def rows_of(payment, zone):
    """Yields the section and the key of each row that counts the payment."""
    if payment.xid:
        yield "outcomes", payment.state
    if payment.state == "aborted":
        yield "failures", payment.refusal
    if payment.state == "committed":
        yield from [("currencies", payment.payer.currency), ("types", payment.type), ("payer_banks", payment.payer.node),
                    ("payee_banks", payment.payee.node), ("hours", f"{local_time(payment, zone).hour:02}:00")]
    for result in payment.risk_results:
        yield "risk", result
        yield from (("rules", f"{rule}/{result}") for rule in payment.rules if not result.startswith("shadow"))


def day_rows(payments, day, zone):
    """Returns the payments of each row."""
    rows = collections.defaultdict(list)
    for payment in payments:
        if local_time(payment, zone).date() == day:
            for row in rows_of(payment, zone):
                rows[row].append(payment)
    return dict(rows)


def figure(payments):
    sums = collections.Counter()
    for payment in payments:
        sums[payment.payer.currency] += payment.minor
    return {"payments": len(payments), "amounts": {currency: amount_text(minor, currency) for currency, minor in sums.items()}}


def figures(rows):
    return {row: figure(payments) for row, payments in rows.items()}


def reported(report, sections=SECTIONS, last_week=False):
    """Returns the rows of a report that have payments, in the form of figures()."""
    rows = {(section, row["key"]): row["last_week"] if last_week else row for section in sections for row in report[section]}
    return {key: {"payments": row["payments"], "amounts": row["amounts"]} for key, row in rows.items() if row["payments"]}
