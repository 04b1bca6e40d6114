# SPDX-License-Identifier: GPL-3.0-or-later
"""A private daemon whose calendar the test controls, and independent models of dates and annuities."""
import calendar
import datetime
import math
from contextlib import contextmanager
from fractions import Fraction

from support.cases import argument_parser, run_each
from support.checks import equal, eventually
from support.clock import fake_clock, seconds_until
from support.daemon import Daemon

RULES = "rule large 60 amount>=100\nrule huge 60 amount>=1000\n"


def months_after(date, months):
    first = datetime.date.fromisoformat(date)
    year, month = divmod(first.year * 12 + first.month - 1 + months, 12)
    return str(datetime.date(year, month + 1, min(first.day, calendar.monthrange(year, month + 1)[1])))


def annuity(principal, percent, months):
    """Returns (interest, principal) of each instalment in minor units, or None if one of them would repay nothing."""
    def rounded(value):
        return math.floor(value + Fraction(1, 2))
    rate = Fraction(percent) / 1200
    instalment = rounded(principal / sum((1 + rate) ** -month for month in range(1, months + 1)))
    rows = []
    for month in range(1, months + 1):
        interest = rounded(principal * rate)
        rows.append((interest, principal if month == months else instalment - interest))
        principal -= rows[-1][1]
    return rows if all(repaid > 0 for _, repaid in rows) else None


class Bank(Daemon):
    actor, fixed_options, starts_on_entry = "ana", ("--no-demo-accounts",), False

    def restart(self, date=None, time="06:00"):
        """Kills the daemon and starts it again, in the morning of `date` if one is given. The client has the same clock."""
        if date:
            self.environment |= fake_clock(seconds_until(f"{date}T{time}+00:00"))
        super().restart()

    __call__ = Daemon.json

    def open(self, account, node, balance, currency="EUR"):
        self("account", "open", account, "--node", node, "--holder", account.title(), "--balance", balance, "--currency", currency)

    def pay(self, key, amount, *options, payer="PAYER", payee="PAYEE", codes=(0,)):
        return self("submit", "--from", payer, "--to", payee, "--key", key, "--reference", key, "--amount", amount, *options, codes=codes)

    def load_rules(self, text):
        """A test that replaces its rules means to lift the earlier ones."""
        options = ["--allow-weaker-rules"] * (self.directory / "rules").exists()
        (self.directory / "rules").write_text(text)
        self("risk", "load", "rules", "--reason", "test", *options)

    def expect_balances(self, expected):
        eventually(lambda: equal({row["account"]: row["posted_minor"] for row in self("account", "list")["accounts"] if row["account"] in expected}, expected))

    def expect_scheduled(self, state, expected):
        """`expected` holds pairs of a reference and a date."""
        def listed():
            return sorted((row["refs"]["reference"], row["due"]) for row in self("scheduled", "list", "--filter", f"state:{state}")["parked"])
        eventually(lambda: equal(listed(), sorted(expected)))


def run(description, cases, *daemon_options, first_day="2056-01-31"):
    """Runs each case on a new cluster. Unknown options go to the daemon.

    The date is far ahead, because a daemon whose clock libfaketime sets back keeps a processor busy.
    """
    arguments, options = argument_parser(description, cases).parse_known_args()

    @contextmanager
    def new_bank():
        with Bank(arguments.bin, *daemon_options, *options) as bank:
            bank.restart(first_day)
            bank.open("PAYER", "A", "10000")
            bank.open("PAYEE", "B", "0")
            yield bank
            assert bank("log", "verify")["whole"]
    run_each(arguments.only or cases, new_bank)
