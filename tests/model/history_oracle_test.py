# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares lists, totals, exports, the audit log, reports and rule trials of a real daemon with a plain list of what this test did.

The daemon keeps ten finished payments in memory, so nearly every answer depends on the read model. Between the comparisons the test crashes
nodes, restarts and kills the daemon, stalls the follower, denies it disk space, and deletes or damages its file.
"""
import collections
import contextlib
import csv
import datetime
import random
import re
import resource
import shlex
import sqlite3
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from compatibility.cluster import Cluster, decode
from day_oracle import day_rows, figures, reported
from history_oracle import NAMES, OPERATORS, Account, Payment, alerts_of, decimal, random_filter, utc
from support.cases import argument_parser
from support.checks import PATIENCE_S, wait_for
from support.failures import TRANSIENT

OPENING_MINOR = 10**9
ORDER_BY, ASCENDING = 6, 7  # fields of ListTransactionsRequest
ORDERS = {"begun": lambda p: p.submitted_ns, "reference": lambda p: p.reference,
          "amount": lambda p: (p.payer.currency, p.minor, p.submitted_ns)}


def expect(what, actual, expected):
    if actual != expected:
        raise AssertionError(f"{what}:\n  actual   {actual}\n  expected {expected}")


def money(payments):
    sums = collections.Counter()
    for payment in payments:
        sums[payment.payer.currency] += payment.minor
    return dict(sums)


def money_in(cell):
    """Reads a cell such as "1,200.00 EUR, 3.50 USD"."""
    words = cell.replace(",", "").replace("+", " ").split()
    return {currency: int(amount.replace(".", "")) for amount, currency in zip(words[::2], words[1::2])}


class Run:
    def __init__(self, cluster, seed):
        self.cluster, self.random = cluster, random.Random(seed)
        self.payments, self.outages = [], []
        self.submissions = self.rejected = 0
        self.start()
        self.accounts = [Account(f"ACC{7001 + 113 * i}X{i}", "ABC"[i % 3], "EUR" if i < 5 else "USD", name) for i, name in enumerate(NAMES)]
        for account in self.accounts:
            self.do("account open", account.number, "--node", account.node, "--currency", account.currency, "--holder", account.holder,
                    "--balance", decimal(OPENING_MINOR))

    def do(self, command, *arguments, exit_code=0):
        return self.cluster.do(f"{command} {shlex.join(arguments)}", exit_code)

    def start(self):
        self.started_ns = time.time_ns()
        self.cluster.start("--no-demo-accounts --memory-payments 10")

    def new_payment(self, funded=True):
        payer = self.random.choice(self.accounts)
        payee = self.random.choice([one for one in self.accounts if one.currency == payer.currency and one.node != payer.node])
        self.submissions += 1
        minor = self.random.randint(100, 99_999) + (0 if funded else 5 * OPENING_MINOR)
        payment = Payment(f"INV-Z{self.submissions:03}Q", payer, payee, minor, time.time_ns())
        return payment, (f"submit --from {payer.number} --to {payee.number} --amount {decimal(minor)} --currency {payer.currency} "
                         f"--reference {payment.reference} --key k_{self.submissions}")

    def submit(self, funded=True):
        payment, command = self.new_payment(funded)
        payment.xid = self.do(command, "--wait", "applied", exit_code=0 if funded else 1)["xid"]
        payment.state, payment.seen_finished_ns = "committed" if funded else "aborted", time.time_ns()
        self.payments.append(payment)

    def submit_without_waiting(self, hold_votes=False):
        payment, command = self.new_payment()
        for account in (payment.payer, payment.payee) if hold_votes else ():
            self.do(f"fault add hold YES from {account.node} to T")
        payment.xid = wait_for("an XID", lambda: self.cluster.run(f"{command} --wait none").json.get("xid"), retrying=TRANSIENT)
        self.payments.append(payment)
        if hold_votes:
            self.cluster.wait_for_branches(payment.xid, "prepared", "prepared")
        return payment

    def act(self, payment):
        operator = self.random.choice(OPERATORS)
        if payment.claimed_by and self.random.random() < 0.5:
            operator, action, payment.claimed_by = payment.claimed_by, "release", ""
        elif payment.claimed_by:
            action = "note"
        else:
            action, payment.claimed_by = "claim", operator
        self.do(f"--as {operator} tx {action} {payment.xid}", *([f"call {len(payment.actions)}"] if action == "note" else []))
        payment.actions.append((operator, "release claim" if action == "release" else action))

    def release_votes(self, *payments):
        self.do("fault clear")
        for payment in payments:
            payment.state = "committed"

    def work(self):
        for _ in range(self.random.randint(11, 16)):
            self.submit(funded=self.random.random() < 0.8)
        for _ in range(4):
            self.act(self.random.choice(self.payments))

    # Disturbances

    def coordinator_crash(self):
        self.do("fault add crash after force COMMIT at T")
        payment = self.submit_without_waiting()
        self.cluster.wait_for_node("T", "down")
        self.act(payment)
        for _ in range(3):
            expect("a submit without a coordinator succeeds", self.cluster.run(self.new_payment()[1]).exit_code == 0, False)
            self.rejected += 1
        self.compare_lists()
        self.do("node restart T")
        payment.state = "committed"

    def late_vote(self):
        payment = self.submit_without_waiting(hold_votes=True)
        self.do(f"--as ben tx abort {payment.xid} --reason cancelled")
        payment.actions.append(("ben", "abort"))
        payment.state = "aborted"
        self.do("fault clear")

    def participant_down(self):
        node = self.random.choice("ABC")
        self.do(f"node crash {node}")
        self.compare_lists()
        self.do(f"node restart {node}")

    def restart(self, change_file=None):
        self.cluster.stop()
        if change_file:
            change_file(self.cluster.data / "payments.sqlite")
        self.start()
        self.compare_bounded_list()

    def deleted_file(self):
        self.restart(lambda path: [file.unlink() for file in path.parent.glob(path.name + "*")])

    def damaged_file(self):
        self.restart(lambda path: path.write_bytes(path.read_bytes()[:4096] + self.random.randbytes(path.stat().st_size - 4096)))

    def kill(self):
        """Kills the daemon during a submit. The payee's balance then shows whether that payment committed."""
        payment, command = self.new_payment()
        with self.cluster.begin([self.cluster.ctl_program, *command.split()]) as submit:
            time.sleep(self.random.uniform(0, 0.08))
            self.cluster.kill()
            submit.kill()
        before = (self.started_ns, time.time_ns())
        self.start()
        self.outages.append((*before, self.started_ns, time.time_ns()))
        self.wait_until_idle()
        paid = sum(p.minor * ((p.payee == payment.payee) - (p.payer == payment.payee)) for p in self.payments if p.state == "committed")
        surplus = self.do("account history", payment.payee.number)["posted_minor"] - OPENING_MINOR - paid
        payment.xid = self.cluster.payment(payment.reference).get("xid", "")
        expect("the effect of the unanswered payment", surplus, payment.minor if surplus and payment.xid else 0)
        payment.state = "committed" if surplus else "aborted"
        if payment.xid:
            self.payments.append(payment)

    def stalled_follower(self):
        with contextlib.closing(sqlite3.connect(self.cluster.data / "payments.sqlite", timeout=PATIENCE_S, isolation_level=None)) as file:
            file.execute("BEGIN IMMEDIATE")
            for _ in range(40):
                self.submit()
            expect("complete, while payments are in neither place", self.compare_bounded_list()["complete"], False)
            file.execute("ROLLBACK")

    @contextlib.contextmanager
    def no_room_for_the_history(self):
        """A file size limit applies to all files of a process, so the history's write-ahead log is first made larger than the others."""
        path, pid = self.cluster.data / "payments.sqlite", self.cluster.process.pid
        limit = max(file.stat().st_size for file in self.cluster.data.iterdir() if not file.name.startswith(path.name)) + 8 * 2**20
        usual = resource.prlimit(pid, resource.RLIMIT_FSIZE)
        reader, writer = (sqlite3.connect(path, timeout=PATIENCE_S, isolation_level=None) for _ in range(2))
        with contextlib.closing(reader), contextlib.closing(writer):
            reader.executescript("BEGIN; SELECT count(*) FROM sqlite_schema")  # SQLite cannot restart the log while this is open.
            writer.executescript(f"PRAGMA wal_autocheckpoint=0; CREATE TABLE filler AS SELECT zeroblob({limit}); DROP TABLE filler")
            resource.prlimit(pid, resource.RLIMIT_FSIZE, (limit, usual[1]))
            yield
            resource.prlimit(pid, resource.RLIMIT_FSIZE, usual)

    def full_disk(self):
        with self.no_room_for_the_history():
            held = self.submit_without_waiting(hold_votes=True)
            for _ in range(25):
                self.submit()
            wait_for("a write to fail", lambda: self.do("tx list --limit 1")["complete_until"]["reason"] == "unwritable")
            bound = self.compare_bounded_list()["complete_until"]
            expect(f"the time of {bound} precedes the failed writes", bound["time"] < utc(self.payments[-25].submitted_ns), True)
            expect("the open payments", [row["xid"] for row in self.do("tx list --filter is:open")["transactions"]], [held.xid])
            for command in "report shift", "audit", "alert-rule try --when count>1":
                expect(f"the bound of {command}", self.do(command)["complete_until"]["reason"], "unwritable")
            expect("a bulk selection is complete", self.do("tx note --filter amount>0 unsent", exit_code=2)["summary"]["complete"], False)
            expect("the warning of an export", "the history cannot be written" in self.export("*").messages, True)
            self.release_votes(held)
        self.wait_until_idle()
        self.compare_bounded_list()

    def changes_between_pages(self):
        """Every page token is used after an open payment has finished, and after all payments of the list have left memory."""
        first = self.submit_without_waiting(hold_votes=True)
        for _ in range(3):
            self.submit()
        held = self.submit_without_waiting(hold_votes=True)
        self.submit()
        listed, text = self.payments[-9:], f"at:{utc(self.payments[-9].submitted_ns)}..{utc(time.time_ns())}"
        continuations = []
        for order, key in ORDERS.items():
            for ascending in 0, 1:
                expected, token = [p.reference for p in sorted(listed, key=key, reverse=not ascending)], b""
                while len(expected) > 1:
                    page, token = self.page(text, order, ascending, 1, token)
                    expect(f"a page by {order}", page, [expected.pop(0)])
                    continuations.append((order, ascending, token, list(expected)))
        for change in lambda: self.release_votes(first, held), self.work:
            change()
            self.wait_until_idle()
            for order, ascending, token, expected in continuations:
                expect(f"the rest of the list by {order}", self.page(text, order, ascending, 100, token), (expected, b""))

    def bulk_actions(self):
        """Most of these payments are no longer in memory."""
        def run(operator, command, text, action, payments):
            answer = self.cluster.run(f"--as {operator} tx {command} --filter {shlex.quote(text)} --yes").json
            done = sorted(result["xid"] for result in answer.get("results", []) if result["result"] == "done")
            expect(f"the bulk {action} for {text}", (answer["summary"]["complete"], done), (True, sorted(p.xid for p in payments)))
            for payment in payments:
                payment.actions.append((operator, action))

        run("ben", "note checked", "currency:USD", "note", [p for p in self.payments if p.payer.currency == "USD"])
        for operator in OPERATORS:
            run(operator, "release", f"claimed:{operator}", "release claim", [p for p in self.payments if p.claimed_by == operator])
        for payment in self.payments:
            payment.claimed_by = ""

    # Comparisons

    def exact_list(self, text, limit):
        def attempt():
            answer = self.cluster.run(f"tx list --filter {shlex.quote(text)} --limit {limit}")
            if "complete" not in answer.json:
                raise AssertionError(f"tx list --filter {text}: {answer}")
            return answer.json if answer.json["complete"] else None
        return wait_for(f"an exact answer for {text}", attempt)

    def wait_until_idle(self):
        wait_for("all payments to finish", lambda: self.exact_list("is:open", 1)["matched"] == 0)
        for payment in self.payments:
            payment.seen_finished_ns = payment.seen_finished_ns or time.time_ns()

    def compare_bounded_list(self):
        """An answer may be incomplete, but it must include every payment that finished before the time that it states."""
        reply = self.cluster.run("tx list --limit 100000")
        answer, bound = reply.json, reply.json["complete_until"]
        expect("the warning", reply.messages.strip().removeprefix("indoubtctl: "), bound["detail"] or "")
        expect("complete", answer["complete"], bound["reason"] is None)
        listed = [row["xid"] for row in answer["transactions"]]
        expect("the order", listed, [p.xid for p in reversed(self.payments) if p.xid in listed])
        due = [p for p, later in zip(self.payments, self.payments[1:]) if utc(later.submitted_ns) <= (bound["time"] or "")]
        expect(f"payments missing before {bound}", [p.reference for p in (self.payments if answer["complete"] else due) if p.xid not in listed], [])
        return answer

    def compare_lists(self):
        for text, holds in [("*", lambda p: True)] + [random_filter(self.random, self.payments) for _ in range(12)]:
            expected = [p for p in reversed(self.payments) if holds(p)]
            limit = self.random.choice([1, 7, 1000])
            answer = self.exact_list(text, limit)
            expect(f"the total of {text}", answer["matched"], len(expected))
            rows = [(row["xid"], row["refs"]["reference"], row["amount_minor"], row["claimed_by"],
                     row["state"] if row["state"] in ("committed", "aborted") else "open") for row in answer["transactions"]]
            expect(f"the rows of {text}", rows, [(p.xid, p.reference, p.minor, p.claimed_by, p.state) for p in expected[:limit]])
            self.random.choice([self.compare_export, self.compare_pages])(text, expected)

    def export(self, text):
        reply = self.cluster.execute([self.cluster.ctl_program, "tx", "list", "--csv", "--filter", text])
        expect(f"the exit code of the export ({reply.messages})", reply.exit_code, 1 if reply.messages else 0)  # It warns only of a gap.
        reply.output = reply.output.removeprefix("\ufeff")
        return reply

    def page(self, text, order, ascending, limit, token):
        """Returns the references on one page, and the token of the next."""
        status, message, page = self.cluster.call("ListTransactions", {1: text, 2: limit, 3: token, ORDER_BY: order, ASCENDING: ascending})
        expect(f"the status of {text}: {message}", status, "OK")
        return [re.search(rb"INV-Z\d+Q", decode(row)[2][0])[0].decode() for row in page.get(1, [])], page.get(5, [b""])[0]

    def compare_export(self, text, expected):
        rows = [(row["xid"], row["amount"], row["creditor_account"]) for row in csv.DictReader(self.export(text).output.splitlines())]
        expect(f"the export of {text}", rows, [(p.xid, decimal(p.minor), p.payee.number) for p in expected])

    def compare_pages(self, text, expected):
        order, key = self.random.choice(list(ORDERS.items()))
        ascending = self.random.randrange(2)
        references, token = [], b""
        while True:
            page, token = self.page(text, order, ascending, 9, token)
            references += page
            if not token:
                break
        expect(f"the pages of {text} by {order}", references, [p.reference for p in sorted(expected, key=key, reverse=not ascending)])

    def compare_audit(self):
        actions = collections.defaultdict(list)
        for row in reversed(self.cluster.audit()):
            if row["actor"] in OPERATORS:
                actions[row["xid"]].append((row["actor"], row["action"]))
        expect("the audit log", dict(actions), {p.xid: p.actions for p in self.payments if p.actions})

    def compare_report(self):
        def between_equal_audits():  # An alert may resolve at any time, which adds a record.
            actions, report = len(self.cluster.audit()), self.do("report shift")
            return (actions, report) if actions == len(self.cluster.audit()) else between_equal_audits()

        actions, report = between_equal_audits()
        expect("the report's bound", report["complete_until"]["reason"], None)
        totals = collections.defaultdict(lambda: (0, collections.Counter()))
        for label, count, amounts in report["tables"][0]["rows"]:
            state = label if label in ("committed", "open") else "aborted"
            totals[state] = (totals[state][0] + int(count), totals[state][1] + collections.Counter(money_in(amounts)))
        for state in ("committed", "aborted", "open"):
            payments = [p for p in self.payments if p.state == state]
            expect(f"the report's {state} payments", (totals[state][0], dict(totals[state][1])), (len(payments), money(payments)))
        charted = {series["name"]: sum(series["values"]) for series in report["plots"][0]["series"]}
        expect("the report's chart", charted,
               {state: totals[state][0] for state in ("committed", "aborted")} | ({"rejected": self.rejected} if self.rejected else {}))
        expect("the report's count of actions", report["action_records"], actions)
        expect("the report's rejected submissions", report["rejected"], self.rejected)
        self.compare_outages([cause for cause in report["causes"] if cause["kind"] == "daemon-failed"])

    def compare_daily_report(self):
        """The reader's zone is one in which the run began in the morning, so that all payments are of one day."""
        ahead = 8 - self.payments[0].submitted_ns // (3600 * 10**9) % 24
        zone, sections = datetime.timezone(datetime.timedelta(hours=ahead)), ["outcomes", "currencies", "types", "payer_banks", "payee_banks"]
        self.cluster.environment["TZ"] = f"TEST{-ahead}"
        report = self.do("report day")
        self.cluster.environment["TZ"] = "UTC"
        expected = figures(day_rows(self.payments, datetime.datetime.now(zone).date(), zone))
        expect("the daily report", reported(report, sections), {row: one for row, one in expected.items() if row[0] in sections})
        expect("the daily report's rejected submissions", report["rejected"], self.rejected)

    def compare_outages(self, reported):
        """Each outage begins between the start before it and the kill, ends during the next start, and is part of one incident."""
        expect("the number of outages in the report", len(reported), len(self.outages))
        incidents = self.do("report list")["incidents"]
        for cause, (started, killed, restarted, ready) in zip(reported, self.outages):
            times = [utc(started), cause["since"], utc(killed), utc(restarted), cause["until"], utc(ready)]
            expect("an outage in the report", times, sorted(times))
            around = [one for one in incidents if one["from"] <= cause["since"] and cause["until"] <= (one["until"] or cause["until"])]
            expect("the incidents that contain an outage", len(around), 1)
        # An incident counts all its causes, but lists only the earliest ones.
        for incident in incidents:
            last = incident["causes"][-1]["since"] if incident["cause_count"] > len(incident["causes"]) else incident["until"]
            expect("the outages of an incident", [(one["since"], one["until"]) for one in incident["causes"] if one["kind"] == "daemon-failed"],
                   [(one["since"], one["until"]) for one in reported if incident["from"] <= one["since"] <= (last or one["since"])])

    def compare_rule_trials(self):
        """The test knows only the interval in which a payment ended. It checks the exported time against that interval, and then uses it."""
        rows = {row["xid"]: row for row in csv.DictReader(self.export("*").output.splitlines())}
        committed, ended = [p for p in self.payments if p.state == "committed"], {}
        for p in committed:
            ended[p.xid] = int(datetime.datetime.fromisoformat(rows[p.xid]["ended"]).timestamp())
            seconds = [p.submitted_ns // 10**9, ended[p.xid], p.seen_finished_ns // 10**9]
            expect(f"the end of {p.reference}", seconds, sorted(seconds))
        euros = [p for p in committed if p.payer.currency == "EUR"]
        outer = committed[:4] + committed[-4:]  # In a long run, the first alert resolves before the second fires.
        half = sum(p.minor for p in euros[:10]) // 2
        for when, limit, payments, text, weight in (
                ("count>5", 5, committed, "state:committed", lambda p: 1),
                ("count>1", 1, outer, "ref:" + ",".join(p.reference for p in outer), lambda p: 1),
                (f"amount>{decimal(half)}EUR", half, euros, "state:committed currency:EUR", lambda p: p.minor)):
            trial = self.do("alert-rule try --within 30s --when", when, "--filter", text)
            # The evaluation stays one full second behind the clock.
            expected = alerts_of([(ended[p.xid], weight(p)) for p in payments], limit, 30, trial["until"] // 10**9 - 2)
            actual = [[alert["since"] // 10**9, alert["until"] and alert["until"] // 10**9,
                       int(re.sub("[,.]", "", alert["text"].split()[0]))] for alert in trial["alerts"]]
            expect(f"the trial of {when} for {text}", (trial["count"], trial["payments"], actual), (len(expected), len(payments), expected))
            expect(f"{when} fires", bool(expected), True)
        trial = self.do("alert-rule try --when count>1000000 --filter currency:EUR")
        expect("the payments of a rule trial", trial["payments"], sum(p.payer.currency == "EUR" for p in self.payments))

    def run(self, rounds):
        disturbances = [self.coordinator_crash, self.late_vote, self.participant_down, self.restart, self.deleted_file, self.damaged_file,
                        self.kill, self.kill, self.stalled_follower]
        workloads = [self.full_disk, self.changes_between_pages, self.bulk_actions] + [self.work] * (len(disturbances) - 3)
        self.work()
        self.wait_until_idle()
        steps = len(disturbances)
        for work, disturb in (step for _ in range(rounds)
                              for step in zip(self.random.sample(workloads, steps), self.random.sample(disturbances, steps))):
            print(f"{len(self.payments)} payments, then {work.__name__} and {disturb.__name__}", flush=True)
            work()
            self.wait_until_idle()
            self.compare_audit()
            disturb()
            self.wait_until_idle()
            self.compare_lists()
            self.compare_audit()
            self.compare_report()
            self.compare_daily_report()
        self.restart()  # All times are now those of the records.
        self.wait_until_idle()
        wait_for("the rule trial to reach the last payment", lambda: time.time_ns() > self.payments[-1].submitted_ns + 3 * 10**9)
        self.compare_rule_trials()


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=1, help="each round has every disturbance once")
    arguments = parser.parse_args()
    with Cluster(arguments.bin) as cluster:
        Run(cluster, arguments.seed).run(arguments.rounds)


if __name__ == "__main__":
    main()
