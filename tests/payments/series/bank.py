# SPDX-License-Identifier: GPL-3.0-or-later
"""A private daemon whose calendar the test controls, and independent models of dates and annuities."""
import calendar
import datetime
import json
import math
import subprocess
import sys
import tempfile
import time
from fractions import Fraction
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "hosts"))
from harness import argument_parser, require
from process import PATH, PATIENCE_S, Process, equal, eventually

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


class Bank:
    def __init__(self, programs, directory, options):
        self.programs, self.directory, self.options, self.daemon = programs, directory, options, None
        self.environment = {"PATH": PATH, "HOME": str(directory), "XDG_RUNTIME_DIR": str(directory), "TZ": "UTC", "INDOUBT_ACTOR": "ana",
                            "LD_PRELOAD": str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))),
                            "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}

    def restart(self, date=None):
        """Kills the daemon and starts it again, in the morning of `date` if one is given."""
        if self.daemon:
            self.daemon.kill()
        if date:
            self.environment["FAKETIME"] = f"{datetime.datetime.fromisoformat(date + 'T06:00+00:00').timestamp() - time.time():+.0f}"
        command = [self.programs / "indoubtd", "--data", self.directory / "data", "--json", "--no-story-accounts", *self.options]
        self.daemon = Process(command, self.directory / "daemon.log", env=self.environment)
        self.daemon.wait_for_line("{")

    def __call__(self, *arguments, codes=(0,)):
        return json.loads(self.text("--json", *arguments, codes=codes))

    def text(self, *arguments, codes=(0,)):
        done = subprocess.run([self.programs / "indoubtctl", *map(str, arguments)], env=self.environment, cwd=self.directory,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=PATIENCE_S, check=False)
        assert done.returncode in codes, f"{arguments}: exit code {done.returncode}: {done.stdout} {done.stderr}"
        return done.stdout

    def error(self, *arguments):
        return self(*arguments, codes=(1, 2))["error"]["message"]

    def open(self, account, node, balance, currency="EUR"):
        self("account", "open", account, "--node", node, "--holder", account.title(), "--balance", balance, "--currency", currency)

    def pay(self, key, amount, *options, payer="PAYER", payee="PAYEE", codes=(0,)):
        return self("submit", "--from", payer, "--to", payee, "--key", key, "--reference", key, "--amount", amount, *options, codes=codes)

    def load_rules(self, text):
        (self.directory / "rules").write_text(text)
        self("risk", "load", "rules", "--reason", "test")

    def expect_balances(self, expected):
        eventually(lambda: equal({row["account"]: row["posted_minor"] for row in self("account", "list")["accounts"] if row["account"] in expected}, expected))

    def expect_scheduled(self, state, expected):
        """`expected` holds pairs of a reference and a date."""
        def listed():
            return sorted((row["refs"]["reference"], row["due"]) for row in self("scheduled", "list", "--filter", f"state:{state}")["parked"])
        eventually(lambda: equal(listed(), sorted(expected)))


def run(description, cases, *daemon_options):
    """Runs each case on a new cluster, starting on 2028-01-31. Unknown options go to the daemon."""
    require("faketime")
    arguments, options = argument_parser(description).parse_known_args()
    for case in cases:
        print(case.__name__, flush=True)
        with tempfile.TemporaryDirectory() as directory:
            bank = Bank(arguments.bin, Path(directory), [*daemon_options, *options])
            bank.restart("2028-01-31")
            try:
                bank.open("PAYER", "A", "10000")
                bank.open("PAYEE", "B", "0")
                case(bank)
                assert bank("log", "verify")["whole"]
            finally:
                bank.daemon.kill()
