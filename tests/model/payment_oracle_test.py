# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings payments into every state, and compares lists, searches, stories and the daily report with a plain list of what was asked for.

The daemon keeps ten finished payments in memory. The comparison is repeated after restarts, a kill and rebuilds of the history.
The account pages are compared with the ledgers, and at the end with fees, an exchange, card payments and closed cases.
"""
import collections
import csv
import datetime
import random
import shlex
import sys
import time
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from account_oracle import Bookkeeper, compare_with_ledger
from compatibility.cluster import Cluster
from history_oracle import NAMES, Account, decimal
from history_oracle_test import expect
from support.cases import argument_parser
from support.checks import eventually, wait_for
from support.clock import fake_clock, seconds_until

FIRST_DAY = datetime.date(2055, 3, 1)
PAYMENTS, MATCHED = 11, 2  # fields of ListTransactionsRequest and its reply
STATES = ("scheduled held rejected cancelled expired in-progress stuck forced damaged failed authorised captured released paid "
          "partly-refunded refunded").split()
PAID = ("paid", "partly-refunded", "refunded")
HELD, BLOCKED, UNFUNDED = 500_000, 600_000, 10**12  # added to an amount
RULES = "review 50\nreject 100\nrule check 50 amount:5000..5999.99EUR\nrule stop 100 amount:6000..6999.99EUR\n"


@dataclass
class Wish:
    key: str
    reference: str
    payer: Account
    payee: Account
    minor: int
    day: datetime.date  # of its last attempt, or else of its submission
    state: str = ""
    attempts: int = 0
    captured: int = 0
    refunded: int = 0
    may_repeat: bool = False  # what the customer is told
    follows: bool = False
    unpaid_refund: bool = False  # it is one, or has one
    notes: int = 0


class Run:
    def __init__(self, cluster, seed):
        self.cluster, self.random, self.wishes, self.releases, self.seen = cluster, random.Random(seed), [], 0, set()
        self.day, self.starts = FIRST_DAY, 0
        self.start()
        self.accounts = [self.account(f"ACC{7001 + 113 * i}X", "ABC"[i % 3], name, 10**9) for i, name in enumerate(NAMES)]
        self.load_rules(RULES)

    def start(self):
        self.starts += 1
        self.cluster.daemon_environment = fake_clock(seconds_until(f"{self.day}T{self.starts:02}:00+00:00"))
        self.cluster.start("--no-demo-accounts --memory-payments 10")

    def load_rules(self, text):
        (self.cluster.directory / "rules.txt").write_text(text)
        self.cluster.do("risk load rules.txt --allow-weaker-rules --reason test")

    def account(self, number, node, holder, minor):
        self.cluster.do(f"account open {number} --node {node} --holder {shlex.quote(holder)} --balance {decimal(minor)}")
        return Account(number, node, "EUR", holder)

    def wish(self, extra=0, payer=None, payee=None):
        payer = payer or self.random.choice([one for one in self.accounts if not payee or one.node != payee.node])
        payee = payee or self.random.choice([one for one in self.accounts if one.node != payer.node])
        number = len(self.wishes) + 1
        self.wishes.append(Wish(f"k_{number:03}", f"INV-Z{number:03}Q", payer, payee, extra + 1001 + 701 * number, self.day))
        return self.wishes[-1]

    def twin(self, original):
        """The same payment with a new key."""
        wish = self.wish(0, original.payer, original.payee)
        wish.reference, wish.minor = original.reference, original.minor
        return wish

    def submit(self, wish, state, options="--wait applied", attempts=1, may_repeat=False):
        self.cluster.run(f"submit --from {wish.payer.number} --to {wish.payee.number} --amount {decimal(wish.minor)} "
                         f"--reference '{wish.reference}' --key {wish.key} {options}")
        wish.state, wish.attempts, wish.may_repeat = state, wish.attempts + attempts, may_repeat
        return wish

    def follow(self, original, kind, minor):
        parties = (original.payee, original.payer) if kind in ("refund", "return") else (original.payer, original.payee)
        wish = self.wish(0, *parties)
        wish.minor, wish.reference, wish.state, wish.attempts, wish.follows = minor, original.reference, "paid", 1, True
        self.cluster.do(f"submit --type {kind} --of {original.key} --amount {decimal(minor)} --key {wish.key} --wait applied")
        return wish

    def review(self, wish, verb, state):
        self.cluster.do(f"--as ben review {verb} {wish.key} --reason checked")
        wish.state, wish.attempts = state, int(verb == "release")

    def cancel(self, wish):
        self.cluster.do(f"scheduled cancel {wish.key} --reason mistake")
        wish.state = "cancelled"

    # Ways into the states

    def transfers(self):
        self.submit(self.submit(self.wish(), "paid"), "paid", attempts=0)
        self.submit(self.submit(self.wish(UNFUNDED), "failed"), "failed")
        poor = self.account(f"POOR{len(self.wishes)}", "A", "Ines Varga", 0)
        retried = self.wish(payer=poor)
        for _ in range(3):
            self.submit(retried, "failed")
        self.submit(self.wish(100_000, payee=poor), "paid")
        self.submit(retried, "paid")

    def requests(self):
        def held():
            return self.submit(self.wish(HELD), "held", attempts=0)

        def scheduled(days):
            return self.submit(self.wish(), "scheduled", f"--execution-date {self.day + datetime.timedelta(days)}", attempts=0)

        held()
        self.review(held(), "release", "paid")
        self.review(held(), "reject", "rejected")
        self.cancel(held())
        self.submit(self.wish(BLOCKED), "rejected", attempts=0)
        scheduled(400)
        self.cancel(scheduled(30))
        self.due = scheduled(2)

    def cards(self):
        def authorised():
            return self.submit(self.wish(), "authorised", "--type card-authorise --wait applied")

        authorised()
        released = authorised()
        self.cluster.do(f"submit --type card-release --of {released.key} --wait applied")
        released.state, self.releases = "released", self.releases + 1
        for kind, state in ("card-capture-part", "authorised"), ("card-capture", "captured"):
            card = authorised()
            capture = self.follow(card, kind, 900)
            card.state, card.captured = state, 900
            for minor in [300] if state == "authorised" else [300, 600]:
                self.follow(capture, "refund", minor)
                capture.refunded += minor
            capture.state = "refunded" if capture.refunded == 900 else "partly-refunded"

    def expect_balance(self, account, minor):
        def posted():
            return self.cluster.do(f"account list --filter {account.number}")["accounts"][0]["posted_minor"]

        eventually(lambda: expect(f"the balance of {account}", posted(), minor) or True, patience_s=60)

    def duplicates(self):
        """The customer pays twice. The return of the second payment fails, and later succeeds."""
        payer, shop = self.account("TWICE", "A", "Uma Okafor", 10**6), self.account("SHOP", "B", "Corner Shop", 0)
        first = self.submit(self.wish(0, payer, shop), "paid")
        second = self.submit(self.twin(first), "paid")
        self.cluster.do("account freeze SHOP --reason test")
        failed = self.wish(0, shop, payer)
        failed.minor, failed.reference, failed.state, failed.attempts, failed.follows = first.minor, first.reference, "failed", 1, True
        self.cluster.do(f"submit --type return --of {second.key} --amount {decimal(first.minor)} --key {failed.key} --wait applied", 1)
        failed.unpaid_refund = second.unpaid_refund = True
        self.expect_balance(payer, 10**6 - 2 * first.minor)
        self.compare()
        self.compare_advice([first, second, failed])
        self.cluster.do("account unfreeze SHOP --reason test")
        self.follow(second, "return", first.minor)
        second.state, second.refunded, second.unpaid_refund, failed.unpaid_refund = "refunded", first.minor, False, False
        self.expect_balance(payer, 10**6 - first.minor)

    def one_in_each_state(self):
        return {wish.state: wish for wish in self.wishes}.values()

    def annotate(self):
        """The second call repeats the notes after a restart, which must add nothing."""
        for wish in [*self.one_in_each_state(), self.due]:
            self.cluster.do(f"tx note {wish.key} 'she called' --key note-{wish.key}")
            if not wish.notes:
                self.cluster.do(f"tx note {wish.key} --customer-informed")
            wish.notes = 1
            assert "customer informed" in self.text("report", "payment", wish.key).lower(), wish
        self.compare_advice(self.one_in_each_state())

    def prepared(self, fault):
        self.cluster.do(f"fault add {fault}")
        wish = self.submit(self.wish(), "stuck", "--wait none")
        self.cluster.wait_for_branches(wish.key, "prepared", "prepared")
        return wish

    def in_progress(self):
        """An open payment is in progress for two seconds. Answers that took longer prove nothing, so another payment is tried."""
        while "in-progress" not in self.seen:
            self.cluster.do("fault add hold YES from A to T")
            began = time.monotonic()
            wish = self.submit(self.wish(payer=self.accounts[0]), "paid", "--wait none")
            lists = [[row["key"] for row in self.exact(f"payment list --filter state:{state}")["payments"]] for state in ("in-progress", "stuck")]
            story = self.exact(f"payment show {wish.key}")
            total = self.cluster.call("ListTransactions", {1: "state:in-progress", PAYMENTS: 1})[2].get(MATCHED)
            if time.monotonic() - began < 2:
                expect("a new payment", (lists, story["state"], total), ([[wish.key], []], "in-progress", [1]))
                expect(f"the message {story['customer']}", "may pay again" in story["customer"], False)
                self.seen.add("in-progress")
            self.cluster.wait_for_branches(wish.key, "prepared", "prepared")
            self.cluster.do("fault clear")
            self.submit(wish, "paid", attempts=0)

    def retry_in_review(self):
        """The first payment may be repeated only until its retry, with the same reference and a new key, waits for a review."""
        first = self.wish(payer=self.accounts[0])
        self.cluster.do("fault add hold YES from A to T")
        self.submit(first, "stuck", "--wait none")
        self.cluster.wait_for_branches(first.key, "prepared", "prepared")
        self.compare()
        self.cluster.do(f"tx resolve {first.key} --rollback --all-branches --reason cancelled")
        self.cluster.do("fault clear")
        first.state, first.may_repeat = "failed", True
        self.compare()
        self.load_rules("rule all 60 amount>0\n")
        second, first.may_repeat = self.submit(self.twin(first), "held", attempts=0), False
        self.load_rules(RULES)
        self.compare()
        self.review(second, "release", "paid")

    def outage(self):
        paid, declined = self.submit(self.wish(), "paid"), self.submit(self.wish(UNFUNDED), "failed")
        forced = self.prepared("crash before force COMMIT at T")
        self.cluster.wait_for_node("T", "down")
        self.cluster.do(f"tx resolve {forced.key} --rollback --all-branches --reason 'T is lost'")
        forced.state = "forced"
        lost, repeated = (self.submit(self.wish(), "rejected", attempts=0, may_repeat=True) for _ in range(2))
        self.submit(lost, "rejected", attempts=0, may_repeat=True)
        self.submit(declined, "failed", attempts=0)
        self.submit(self.twin(paid), "rejected", attempts=0)
        unnamed = self.wish()
        unnamed.reference = ""
        self.submit(unnamed, "rejected", attempts=0, may_repeat=True)
        self.compare()
        self.cluster.do("node restart T")
        forced.state, forced.may_repeat = "failed", True
        self.submit(repeated, "paid")
        replacement, lost.may_repeat = self.twin(lost), False
        replacement.reference = "ANOTHER-TRY"
        self.submit(replacement, "paid")
        self.submit(self.twin(unnamed), "paid")
        unnamed.may_repeat = False
        words = shlex.quote(f"{unnamed.payer.number} {decimal(unnamed.minor)}")
        expect("two payments without a reference", self.cluster.run(f"payment show {words}").json["error"]["code"], "FAILED_PRECONDITION")

    def damage(self):
        wish = self.prepared("crash after force COMMIT at T")
        self.cluster.wait_for_node("T", "down")
        self.cluster.do(f"tx resolve {wish.key} --rollback --branch {wish.payer.node} --reason guess")
        self.cluster.do("node restart T")
        wish.state = "damaged"

    # Disturbances

    def restart(self):
        self.cluster.stop()
        self.start()

    def kill(self):
        self.cluster.kill()
        self.start()

    def rebuild(self):
        self.cluster.stop()
        for file in self.cluster.data.glob("payments.sqlite*"):
            file.unlink()
        self.start()

    def days_pass(self):
        self.day += datetime.timedelta(3)
        self.restart()
        self.due.state, self.due.attempts, self.due.day = "paid", 1, self.day
        for wish in self.wishes:
            wish.state = "expired" if wish.state == "held" else wish.state
            wish.may_repeat |= wish.state == "expired"

    def months_pass(self):
        """The nodes and the view forget finished requests after 30 days."""
        self.day += datetime.timedelta(60)
        self.restart()

    # Comparisons

    def exact(self, command):
        return wait_for(f"an exact answer to {command}",
                        lambda: (answer := self.cluster.do(command))["complete_until"]["reason"] is None and answer)

    def compare_list(self, text, wishes):
        answer = self.exact(f"payment list --limit 1000 --filter {shlex.quote(text)}")
        rows = sorted((row["key"], row["state"], row["attempts"], row["amount_minor"], row["captured_minor"], row["refunded_minor"])
                      for row in answer["payments"])
        expected = sorted((one.key, one.state, one.attempts, one.minor, one.captured, one.refunded) for one in wishes)
        expect(f"the rows of {text}", [row for row in rows if row not in expected], [row for row in expected if row not in rows])
        expect(f"the total of {text}", (answer["matched"], len(rows)), (len(wishes), len(wishes)))
        return True

    def compare_story(self, wish):
        story = self.exact(f"payment show {wish.key}")
        kinds = collections.Counter(step["kind"] for step in story["story"])
        expect(f"the story of {wish}", (story["key"], story["state"], kinds["attempt"]), (wish.key, wish.state, wish.attempts))
        expect(f"the order of {story}", [step["at"] for step in story["story"]], sorted(step["at"] for step in story["story"]))
        expect(f"the message for {wish}: {story['customer']}", "may pay again" in story["customer"], wish.may_repeat)
        charges = [one for one in self.wishes if one.state == "paid" and not one.follows and
                   (one.payer, one.payee, one.minor, one.reference) == (wish.payer, wish.payee, wish.minor, wish.reference)]
        advice, message = story["advice"], story["customer"]
        what = f"{wish}: {advice} / {message}"
        expect(what, {"Possible duplicate" in advice, "More than one payment" in message}, {wish in charges and len(charges) > 1})
        expect(what, {"was not paid" in advice, "A refund of" in message and "returned separately" not in message}, {wish.unpaid_refund})
        expect(what, {"contradicts" in advice, "incorrectly" in message}, {wish.state == "damaged"})
        expect(what, sum("she called" in step["detail"] for step in story["story"]), wish.notes)

    def text(self, *words):
        reply = self.cluster.execute([self.cluster.ctl_program, *words])
        expect(f"the exit code of {words}: {reply.messages}", reply.exit_code, 0)
        return reply.output

    def compare_advice(self, wishes):
        for wish in wishes:
            story, advised = self.exact(f"payment show {wish.key}"), self.cluster.do(f"tx advise {wish.key}")
            expect(f"tx advise for {wish}", (advised["advice"], advised["tell_customer"]), (story["advice"], story["customer"]))
            report = " ".join(self.text("report", "payment", wish.key).split())
            assert story["advice"] in report and story["customer"] in report, (story, report)

    def compare_export(self, text, wishes):
        rows = csv.DictReader(self.text("payment", "list", "--csv", "--filter", text).splitlines())
        expect(f"the export of {text}", sorted((row["idempotency_key"], row["payment_state"], row["amount"]) for row in rows),
               sorted((one.key, one.state, decimal(one.minor)) for one in wishes))

    def compare_report(self, day):
        report, wishes = self.exact(f"report day --day {day}"), [one for one in self.wishes if one.day == day]
        states = collections.Counter("in-progress" if one.state == "stuck" else one.state for one in wishes)
        expect(f"the payments of {day}", {row["key"]: row["payments"] for row in report["payments"] if row["payments"]}, dict(states))
        expect(f"the value of {day}", [row["amounts"] for row in report["value"] if row["payments"]],
               [{"EUR": decimal(sum(one.minor for one in wishes if one.state in PAID))}])
        for row in report["payments"]:
            expect(f"the list behind {row}", self.exact(f"payment list --filter {shlex.quote(row['filter'])}")["matched"], row["payments"])

    def compare_account(self, account):
        page = compare_with_ledger(self.cluster, account.number)
        own = [one for one in self.wishes if account in (one.payer, one.payee)]
        rows = {row["key"]: row for row in page["activity"]}
        for wish in own:
            row = rows.get(wish.key)
            expect(f"the state of {wish} at {account}", row and row["state"], None if wish.state in ("scheduled", "held") else wish.state)
            if wish.state in ("failed", "rejected", "cancelled", "expired", "stuck"):
                expect(f"the balance beside {wish}", row["balance_minor"], None)
        expect(f"the holds of {account}", [(one["key"], one["amount_minor"]) for one in page["holds"]],
               [(one.key, one.minor - one.captured) for one in own if one.payer == account and one.state in ("authorised", "stuck")])
        return True

    def account_pages(self):
        books = Bookkeeper(self.cluster)
        for work in books.fees, books.exchange, books.cards, books.closed_cases:
            work()
        for step in (lambda: None), self.kill, self.rebuild:
            step()
            books.compare()

    def compare(self):
        eventually(lambda: self.compare_list("*", self.wishes), patience_s=60)
        self.seen |= {one.state for one in self.wishes}
        self.compare_export("*", self.wishes)
        self.compare_export("state:rejected", [one for one in self.wishes if one.state == "rejected"])
        for state in STATES:
            self.compare_list(f"state:{state}", [one for one in self.wishes if one.state == state])
        self.compare_list("not state:paid,held", [one for one in self.wishes if one.state not in ("paid", "held")])
        for wish in self.random.sample([one for one in self.wishes if one.reference and not one.follows], 6):
            name = wish.payer.holder.split()[-1]
            self.compare_list(f'"{name}" amount:{decimal(wish.minor)}', [one for one in self.wishes if one.minor == wish.minor])
            self.compare_list(wish.reference, [one for one in self.wishes if one.reference == wish.reference])
        for wish in self.wishes:
            self.compare_story(wish)
        for state, alias in ("rejected", "refused"), ("held", "in-review"), ("cancelled", "withdrawn"):
            self.compare_list(f"state:{alias}", [one for one in self.wishes if one.state == state])
        self.compare_list("is:rejected", [one for one in self.wishes if one.state == "rejected"])
        waiting = [one for one in self.wishes if one.state in ("scheduled", "held")]
        self.compare_list("state:waiting", waiting)
        self.compare_list("state:started", [one for one in self.wishes if one.attempts])
        expect("the scheduled list", self.cluster.do("scheduled list --filter state:waiting")["matched"], len(waiting))
        expect("the review list", self.cluster.do("review list")["matched"], sum(one.state == "held" for one in waiting))
        attempts = sum(one.attempts for one in self.wishes) + self.releases
        expect("the transactions", self.exact("tx list")["matched"], attempts)
        for flag, total in (0, attempts), (1, len(self.wishes)):
            expect("the total over gRPC", self.cluster.call("ListTransactions", {1: "*", PAYMENTS: flag})[2][MATCHED], [total])
        for day in {one.day for one in self.wishes}:
            self.compare_report(day)
        for account in self.accounts:
            eventually(lambda account=account: self.compare_account(account), patience_s=60)

    def run(self):
        for work in self.transfers, self.requests, self.cards:
            work()
        for step in (self.in_progress, self.retry_in_review, self.duplicates, self.outage, self.damage, self.annotate, self.restart,
                     self.kill, self.rebuild, self.annotate, self.days_pass, self.months_pass, self.rebuild):
            print(step.__name__, flush=True)
            step()
            self.compare()
        expect("the states that were compared", self.seen, set(STATES))
        self.account_pages()


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    with Cluster(arguments.bin) as cluster:
        Run(cluster, arguments.seed).run()


if __name__ == "__main__":
    main()
