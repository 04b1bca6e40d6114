# SPDX-License-Identifier: GPL-3.0-or-later
"""A plain list of payments and operator actions, and random filters that are evaluated on it without any of Indoubt's code."""
import datetime
import unicodedata
from dataclasses import dataclass, field

NAMES = ["Mara Lindholm", "Jürgen Müller", "王小明", "Velo Atelier", "O'Neil & Sons", "José Ortega", "李华", "100% Cotton_Ltd"]
NEEDLES = ["lind", "muller", "MÜLLER", "王", "小明", "atelier", "o'neil", "jose", "华", "0% c", "n_l", "li", "absent"]
OPERATORS = ["ana", "ben"]
RESOLVES_AFTER_S = 60


@dataclass(frozen=True)
class Account:
    number: str
    node: str
    currency: str
    holder: str


@dataclass
class Payment:
    reference: str
    payer: Account
    payee: Account
    minor: int
    submitted_ns: int  # before the payment began, and after the one before it did
    seen_finished_ns: int = 0  # after the payment finished
    xid: str = ""
    state: str = "open"  # or committed, or aborted
    claimed_by: str = ""
    actions: list = field(default_factory=list)
    type: str = "transfer"
    refusal: str = ""
    rules: list = field(default_factory=list)  # the risk rules that match it
    risk_results: list = field(default_factory=list)


def decimal(minor):
    return f"{minor // 100}.{minor % 100:02}"


def utc(ns):
    return datetime.datetime.fromtimestamp(ns // 10**9, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S") + f".{ns % 10**9:09}Z"


def plain(text):
    return "".join(c for c in unicodedata.normalize("NFKD", text.lower()) if not unicodedata.combining(c))


def has_party(payment, needle):
    return any(plain(needle) in plain(account.holder) for account in (payment.payer, payment.payee))


def alerts_of(ends, limit, within_s, last_second):
    """Evaluates a rule at the end of each second. `ends` has the second in which each payment ended, and what it adds to the measure.

    Returns the second in which each alert fires, the one in which it resolves or None, and its highest value.
    """
    alerts, last_exceeded = [], None
    for second in range(min(end for end, _ in ends), last_second + 1):
        value = sum(weight for end, weight in ends if second - within_s < end <= second)
        firing = alerts and alerts[-1][1] is None
        if value > limit:
            if not firing:
                alerts.append([second + 1, None, 0])
            alerts[-1][2], last_exceeded = max(alerts[-1][2], value), second
        elif firing and second - last_exceeded > RESOLVES_AFTER_S:
            alerts[-1][1] = second + 1
    return alerts


def random_term(random, payments):
    """Returns the text of a filter term and a predicate with the same meaning."""
    one, other = random.choice(payments), random.choice(payments)
    low, high = sorted((one.minor, other.minor))
    first, last = sorted((one.submitted_ns, other.submitted_ns))
    needle, operator = random.choice(NEEDLES), random.choice(OPERATORS)
    word = random.choice(["lindholm", "muller", "王小明", "华", "ortega"])
    state = random.choice(["committed", "aborted"])
    part, tail = one.reference[random.randrange(4):], one.payee.number[-random.randint(4, 8):]
    node, currency = random.choice("ABC"), one.payer.currency
    return random.choice([
        (f"state:{state}", lambda p: p.state == state),
        ("is:open", lambda p: p.state == "open"),
        ("is:finished", lambda p: p.state != "open"),
        (f"amount>{decimal(low)}", lambda p: p.minor > low),
        (f"amount:{decimal(low)}..{decimal(high)}{currency}", lambda p: low <= p.minor <= high and p.payer.currency == currency),
        (f"currency:{currency}", lambda p: p.payer.currency == currency),
        (f"ref:{part}", lambda p: part in p.reference),
        (f"ref:{one.reference[:5]}*", lambda p: p.reference.startswith(one.reference[:5])),
        (f'"{one.reference}"', lambda p: one.reference in p.reference),
        (f'party:"{needle}"', lambda p: has_party(p, needle)),
        (f'"{word}"', lambda p: has_party(p, word)),
        (f"account:*{tail}", lambda p: p.payer.number.endswith(tail) or p.payee.number.endswith(tail)),
        (f"node:{node}", lambda p: node in (p.payer.node, p.payee.node)),
        (f"payer-node:{node}", lambda p: node == p.payer.node),
        (f"payee-node:{node}", lambda p: node == p.payee.node),
        (f"xid:{one.xid}", lambda p: p is one),
        (f"claimed:{operator}", lambda p: p.claimed_by == operator),
        ("claimed:none", lambda p: not p.claimed_by),
        (f"at:{utc(first)}..{utc(last)}", lambda p: first <= p.submitted_ns < last),
    ])


def random_filter(random, payments, depth=2):
    shape = random.choice(["term", "term", "not", "and", "or"]) if depth else "term"
    if shape == "term":
        return random_term(random, payments)
    left, holds_left = random_filter(random, payments, depth - 1)
    if shape == "not":
        return f"not ({left})", lambda p: not holds_left(p)
    right, holds_right = random_filter(random, payments, depth - 1)
    combine = all if shape == "and" else any
    return f"({left}) {shape} ({right})", lambda p: combine((holds_left(p), holds_right(p)))
