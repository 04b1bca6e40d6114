# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives commands to the service and to the model, and compares their answers and their state."""
import csv
import itertools
import shlex
import time
from collections import Counter
from dataclasses import dataclass
from decimal import Decimal

from ledger import CONTINUES, Ledger, Request, Verdict
from service import Failure
from support.checks import attempts

BANKS = ("A", "B", "C")
SCHEDULE_STATES = {"scheduled": "waiting", "committed": "started", "failed": "refused", "cancelled": "withdrawn"}


@dataclass
class Command:
    kind: str
    arguments: list
    verdict: Verdict
    request: Request | None = None
    reference: str | None = None
    cases: tuple = ()

    def labels(self):
        if not self.verdict.accepted:
            return [f"{self.kind}: {self.verdict.outcome}"]
        return [f"{self.kind}: {self.verdict.outcome}", *self.verdict.cases, *self.cases]


def expect(what, actual, expected):
    if actual != expected:
        raise Failure(f"{what}: the service has {actual!r}, the model {expected!r}")


class Comparison:
    def __init__(self, make_service, patience_s):
        self.model = Ledger(BANKS)
        self.service = make_service(self.log_command)
        self.patience_s = patience_s
        self.transcript = []
        self.seen = Counter()
        self.submitted = []  # commands with a key, which can be repeated
        self.day_ends = {}  # the balances of the model at the end of each past day

    def date(self, request):
        return None if request.day is None else self.service.date(request.day)

    def log_command(self, arguments, replies):
        self.transcript.append(f"    {shlex.join(arguments)}  # exit {', '.join(str(reply.exit_code) for reply in replies)}")
        reasons = (reply.messages or reply.json.get("reason") for reply in replies if reply.exit_code != 0)
        self.transcript += [f"    # {line}" for reason in reasons if reason for line in reason.splitlines()]

    def note(self, label):
        self.seen[label] += 1
        self.transcript.append(f"    # {label}")

    def eventually(self, check, retrying=()):
        """Lists follow the ledger with a delay, so a check fails only if it keeps failing."""
        for _ in attempts(self.patience_s, longest_pause_s=0.5, sleep=self.service.wait, retrying=retrying):
            try:
                return check()
            except Failure as error:
                failure = error
        raise failure

    def query(self, *arguments):
        reply = self.service.query(*arguments)
        if reply.exit_code != 0:
            raise Failure(f"{shlex.join(arguments)} failed with {reply}")
        return reply.json

    def account_rows(self):
        return self.query("account", "list", "--limit", "10000")["accounts"]

    def check_accounts(self):
        def check():
            rows = self.account_rows()
            expect("accounts that nobody opened", [row["account"] for row in rows if row["account"] not in self.model.accounts], [])
            listed = {row["account"]: row for row in rows}
            expect("number of accounts", len(rows), len(listed))
            for name, account in self.model.accounts.items():
                if name not in listed:
                    # A bank opens its own accounts when it first needs them.
                    expect(f"balance of {name}", 0 if account.own or account.kind == "loan" else None, account.balance)
                    continue
                row = listed[name]
                expect(f"balance of {name}", row["posted_minor"], account.balance)
                expect(f"hold on {name}", row["held_minor"], self.model.held[name])
                expect(f"state of {name}", row["state"], account.state)
                expect(f"bank and currency of {name}", (row["node"], row["currency"]), (account.bank, account.currency))
                expect(f"aliases of {name}", sorted(row.get("aliases", "").split()), sorted(account.aliases))
                if account.kind not in ("outside", "loan", "external"):
                    limits = (row["floor_minor"], row["ceiling_minor"] or 0, row["day_limit_minor"] or 0)
                    expect(f"limits of {name}", limits, (account.floor, account.ceiling, account.day_limit))

        self.eventually(check)

    def check_schedule(self):
        def check():
            rows = self.query("scheduled", "list", "--limit", "10000")["parked"]
            # A payment that failed can be scheduled again under its name; the newest entry counts.
            listed = {row["refs"]["reference"]: row for row in sorted(rows, key=lambda row: row["parked_at"])}
            expect("scheduled payments", sorted(listed), sorted(scheduled))
            for name, payment in scheduled.items():
                row = listed[name]
                expect(
                    f"scheduled payment {name}", (row["state"], row["due"]), (SCHEDULE_STATES[payment.state], self.date(payment.request))
                )
                payment.xid = row["xid"] if payment.state == "committed" else None

        scheduled = {each.reference: each for each in self.model.payments if each.was_scheduled}
        self.eventually(check)

    def balances(self):
        return {name: account.balance for name, account in self.model.accounts.items() if account.balance}

    def check_books(self):
        """Each trial balance equals the model, and the journal of every period adds up to the change between two of them."""
        def trial_balance(day):
            reply = self.run_command("books", "trial-balance", "--day", self.service.date(day))
            return {row["account"]: row["balance_minor"] for row in reply.json["accounts"] if row["balance_minor"]}

        # The real daemon passes days by changing its time zone, which moves all postings to the current day.
        ends = {-1: {}} | (self.day_ends if self.service.keeps_dates else {}) | {self.model.today: self.balances()}
        for day, balances in ends.items():
            expect(f"trial balance of day {day}", trial_balance(day), balances)
        periods = list(itertools.combinations(ends, 2))
        for before, last in periods[::1 + len(periods) // 30]:
            self.query("books", "journal", "--since", self.service.date(before + 1), "--until", self.service.date(last), "--output", "journal.csv")
            totals = Counter(ends[before])
            with (self.service.directory / "journal.csv").open(encoding="utf-8-sig", newline="") as file:
                for row in csv.DictReader(file):
                    totals[row["account"]] += int(100 * (Decimal(row["credit"] or 0) - Decimal(row["debit"] or 0)))
            expect(f"journal after day {before} until day {last}", {name: minor for name, minor in totals.items() if name and minor}, ends[last])

    def check_remainder(self, payment):
        def check():
            shown = self.query("tx", "show", payment.xid)
            expect(f"what is left of {payment.xid}", shown["left_minor"], payment.left())
            possible = [each for each in CONTINUES if payment.left_for(each) and not payment.owed]
            expect(f"possible follow-ups of {payment.xid}", sorted(shown["next_types"]), sorted(possible))
            return shown

        return self.eventually(check)

    def retried(self, arguments, reply):
        """UNAVAILABLE tells the caller to ask again, for example while indexes are loaded after a start."""
        deadline = time.monotonic() + self.patience_s
        while reply.json.get("error", {}).get("code") == "UNAVAILABLE" and time.monotonic() < deadline:
            self.service.wait(0.2)
            reply = self.service.run(*arguments)
        return reply

    def run_command(self, *arguments):
        return self.retried(arguments, self.service.run(*arguments))

    def execute(self, command):
        return self.compare(command, self.run_command(*command.arguments))

    def compare(self, command, reply):
        """Compares the reply to a command with the verdict, and applies the verdict to the model."""
        verdict = command.verdict
        if (reply.exit_code == 0) != verdict.accepted or verdict.exit_code not in (None, reply.exit_code):
            exit_code = 0 if verdict.accepted else verdict.exit_code or "1 or 2"
            raise Failure(f"the model expects exit code {exit_code} ({'; '.join(command.labels())}), the service gave {reply}")
        verdict.apply()
        for label in command.labels():
            self.note(label)
        if command.request:
            self.check_submit_reply(command, reply.json)
        return verdict

    def check_submit_reply(self, command, reply):
        verdict, payment = command.verdict, command.verdict.payment
        if command.request.key:
            self.submitted.append(command)
        if not verdict.accepted:
            if reply.get("outcome") not in (None, "aborted"):
                raise Failure(f"a rejected payment has the outcome {reply['outcome']}")
            return
        expect("outcome", reply["outcome"], "parked" if payment.state == "scheduled" else "committed")
        expect("duplicate", reply["duplicate"], verdict.outcome == "duplicate")
        expect("execution date", reply["parked_until"], self.date(payment.request) if payment.state == "scheduled" else "")
        if verdict.outcome != "duplicate":
            payment.xid, payment.reference = reply["xid"], command.reference
            payment.key = payment.key or reply["idempotency_key"]
        expect("key and XID", (reply["idempotency_key"], reply["xid"]), (payment.key, payment.xid))
        if payment.parent:
            expect("the payment that was continued", reply.get("follows_xid"), payment.parent.xid)
