# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares lists, totals, exports, the audit log, reports and rule trials of a real daemon with a plain list of what this test did.

The daemon keeps ten finished payments in memory, so nearly every answer depends on the read model. Between the comparisons the test crashes
nodes, restarts and kills the daemon, stalls the follower, and deletes or damages its file.
"""
import argparse
import collections
import contextlib
import csv
import random
import re
import shlex
import sqlite3
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).parents[1] / "compatibility"))
from cluster import TIMEOUT_S, Cluster, Failure, decode, wait_for
from history_oracle import NAMES, OPERATORS, Account, Payment, decimal, random_filter, utc

OPENING_MINOR = 10**9
ORDER_BY, ASCENDING = 6, 7  # fields of ListTransactionsRequest


def expect(what, actual, expected):
    if actual != expected:
        raise Failure(f"{what}:\n  actual   {actual}\n  expected {expected}")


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
        self.cluster.start("--no-story-accounts --memory-payments 10")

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
        payment.state = "committed" if funded else "aborted"
        self.payments.append(payment)

    def submit_without_waiting(self):
        payment, command = self.new_payment()
        payment.xid = wait_for("an XID", lambda: self.cluster.run(f"{command} --wait none").json.get("xid"))
        self.payments.append(payment)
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
        for node in "ABC":
            self.do(f"fault add hold YES from {node} to T")
        payment = self.submit_without_waiting()
        self.cluster.wait_for_branches(payment.xid, "prepared", "prepared")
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
        with subprocess.Popen([self.cluster.ctl_program, *command.split()], env=self.cluster.environment, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as submit:
            time.sleep(self.random.uniform(0, 0.08))
            with self.cluster.daemon:
                self.cluster.daemon.kill()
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
        with contextlib.closing(sqlite3.connect(self.cluster.data / "payments.sqlite", timeout=TIMEOUT_S, isolation_level=None)) as file:
            file.execute("BEGIN IMMEDIATE")
            for _ in range(40):
                self.submit()
            expect("complete, while payments are in neither place", self.compare_bounded_list(), False)
            file.execute("ROLLBACK")

    # Comparisons

    def exact_list(self, text, limit):
        def attempt():
            answer = self.cluster.run(f"tx list --filter {shlex.quote(text)} --limit {limit}")
            if "complete" not in answer.json:
                raise Failure(f"tx list --filter {text}: {answer}")
            return answer.json if answer.json["complete"] else None
        return wait_for(f"an exact answer for {text}", attempt)

    def wait_until_idle(self):
        wait_for("all payments to finish", lambda: self.exact_list("is:open", 1)["matched"] == 0)

    def compare_bounded_list(self):
        """An answer may be incomplete, but it must include every payment that finished before the time that it states."""
        answer = self.cluster.run("tx list --limit 100000").json
        bound = answer["complete_until"]
        expect("complete", answer["complete"], bound["reason"] is None)
        listed = [row["xid"] for row in answer["transactions"]]
        expect("the order", listed, [p.xid for p in reversed(self.payments) if p.xid in listed])
        due = [p for p, later in zip(self.payments, self.payments[1:]) if utc(later.submitted_ns) <= (bound["time"] or "")]
        expect(f"payments missing before {bound}", [p.reference for p in (self.payments if answer["complete"] else due) if p.xid not in listed], [])
        return answer["complete"]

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

    def compare_export(self, text, expected):
        output = subprocess.run([self.cluster.ctl_program, "tx", "list", "--csv", "--filter", text], env=self.cluster.environment,
                                capture_output=True, encoding="utf-8-sig", timeout=TIMEOUT_S, check=True).stdout
        rows = [(row["xid"], row["amount"], row["creditor_account"]) for row in csv.DictReader(output.splitlines())]
        expect(f"the export of {text}", rows, [(p.xid, decimal(p.minor), p.payee.number) for p in expected])

    def compare_pages(self, text, expected):
        order, key = self.random.choice([("begun", lambda p: p.submitted_ns), ("reference", lambda p: p.reference),
                                         ("amount", lambda p: (p.payer.currency, p.minor, p.submitted_ns))])
        ascending = self.random.randrange(2)
        references, token = [], b""
        while True:
            status, message, page = self.cluster.call("ListTransactions", {1: text, 2: 9, 3: token, ORDER_BY: order, ASCENDING: ascending})
            expect(f"the status of {text}: {message}", status, "OK")
            references += [re.search(rb"INV-Z\d+Q", decode(row)[2][0])[0].decode() for row in page.get(1, [])]
            if not (token := page.get(5, [b""])[0]):
                break
        expect(f"the pages of {text} by {order}", references, [p.reference for p in sorted(expected, key=key, reverse=not ascending)])

    def compare_audit(self):
        actions = collections.defaultdict(list)
        for row in reversed(self.cluster.audit()):
            if row["actor"] in OPERATORS:
                actions[row["xid"]].append((row["actor"], row["action"]))
        expect("the audit log", dict(actions), {p.xid: p.actions for p in self.payments if p.actions})

    def compare_report(self):
        report = self.do("report shift")
        expect("the report's bound", report["complete_until"]["reason"], None)
        totals = collections.defaultdict(lambda: (0, collections.Counter()))
        for label, count, amounts in report["tables"][0]["rows"]:
            state = label if label in ("committed", "open") else "aborted"
            totals[state] = (totals[state][0] + int(count), totals[state][1] + collections.Counter(money_in(amounts)))
        for state in ("committed", "aborted", "open"):
            payments = [p for p in self.payments if p.state == state]
            expect(f"the report's {state} payments", (totals[state][0], dict(totals[state][1])), (len(payments), money(payments)))
        charted = {series["name"]: sum(series["values"]) for series in report["plots"][0]["series"]}
        expect("the report's chart", charted, {state: totals[state][0] for state in ("committed", "aborted")})
        expect("the report's count of actions", report["action_records"], len(self.cluster.audit()))
        expect("the report's rejected submissions", report["rejected"], self.rejected)
        self.compare_outages("the report", report["causes"])
        incidents = self.do("report list")["incidents"]
        self.compare_outages("the list of incidents", [cause for incident in reversed(incidents) for cause in incident["causes"]])

    def compare_outages(self, where, causes):
        """Each outage begins between the start before it and the kill, and ends during the next start."""
        reported = [cause for cause in causes if cause["kind"] == "daemon-failed"]
        expect(f"the number of outages in {where}", len(reported), len(self.outages))
        for cause, (started, killed, restarted, ready) in zip(reported, self.outages):
            times = [utc(started), cause["since"], utc(killed), utc(restarted), cause["until"], utc(ready)]
            expect(f"an outage in {where}", times, sorted(times))

    def compare_rule_trial(self):
        trial = self.do("alert-rule try --when count>1000000 --filter currency:EUR")
        expect("the payments of a rule trial", trial["payments"], sum(p.payer.currency == "EUR" for p in self.payments))

    def run(self, rounds):
        disturbances = [self.coordinator_crash, self.late_vote, self.participant_down, self.restart, self.deleted_file, self.damaged_file,
                        self.kill, self.kill, self.stalled_follower]
        for disturb in (one for _ in range(rounds) for one in self.random.sample(disturbances, len(disturbances))):
            print(f"{len(self.payments)} payments, then {disturb.__name__}", flush=True)
            self.work()
            self.wait_until_idle()
            self.compare_audit()
            disturb()
            self.wait_until_idle()
            self.compare_lists()
            self.compare_audit()
            self.compare_report()
        wait_for("the rule trial to reach the last payment", lambda: time.time_ns() > self.payments[-1].submitted_ns + 3 * 10**9)
        self.compare_rule_trial()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, required=True)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=1, help="each round has every disturbance once")
    arguments = parser.parse_args()
    with Cluster(arguments.bin.resolve() / "indoubtd", arguments.bin.resolve() / "indoubtctl") as cluster:
        Run(cluster, arguments.seed).run(arguments.rounds)


if __name__ == "__main__":
    main()
