# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the daily report of a real daemon with a plain list of what this test did.

The daemon is restarted with its clock set to days around two clock changes, and the reports are read in several time zones. The list that
each row's filter returns must be that row's payments.
"""
import csv
import datetime
import math
import random
import re
import shlex
import sys
import time
from pathlib import Path
from zoneinfo import ZoneInfo, available_timezones

sys.path.append(str(Path(__file__).resolve().parents[1]))
from compatibility.cluster import Cluster
from day_oracle import SECTIONS, amount_text, day_rows, figure, figures, local_time, reported
from history_oracle import Account, Payment
from history_oracle_test import expect
from support.cases import argument_parser
from support.checks import wait_for
from support.clock import fake_clock, seconds_until
from support.failures import UNANSWERED, UNAVAILABLE
from support.requirements import skip

OPENING_MINOR = 10**9
WEEK = datetime.timedelta(days=7)
# Berlin skips 02:00 on 28 March and repeats it on 31 October. Each time is 14 minutes before the next hour can begin in any zone.
TIMES = ["2055-03-21T01:16", "2055-03-27T22:46", "2055-03-28T00:46", "2055-03-28T01:01", "2055-03-28T22:01",
         "2055-10-24T00:16", "2055-10-31T00:16", "2055-10-31T01:16", "2055-10-31T22:46"]
TODAY = "2055-11-07T10:01"
ZONES = ["Europe/Berlin", "Asia/Kathmandu", "Atlantic/Azores", "America/St_Johns"]  # The Azores change their clocks at midnight.
RULES = """review 50
reject 100
rule large 10 amount>2000EUR
rule larger 40 amount>3000EUR
rule huge 50 amount>4000EUR
shadow rule trial 50 amount:2500..2600EUR
"""


class Run:
    def __init__(self, cluster, protocol):
        self.protocol = protocol
        self.cluster, self.random, self.payments, self.offset_s = cluster, random.Random(1), [], 0
        self.accounts = [Account(f"{node}{currency}1", node, currency, "Mara") for currency in ("EUR", "JPY", "KWD") for node in "ABC"]

    def restart_at(self, text):
        if self.cluster.running():
            self.cluster.stop()
        self.offset_s = seconds_until(text + "+00:00")
        self.cluster.daemon_environment = fake_clock(self.offset_s)
        self.cluster.start(f"--no-demo-accounts --memory-payments 10 --protocol {self.protocol}")

    def now_ns(self):
        return time.time_ns() + self.offset_s * 10**9

    def submit(self, payer, payee, minor, state="committed", wait="applied", **facts):
        payment = Payment(f"INV-{len(self.payments)}Q", payer, payee, minor, self.now_ns(), state=state, **facts)
        reply = self.cluster.run(f"submit --type {payment.type} --from {payer.number} --to {payee.number} --currency {payer.currency} "
                                 f"--amount {amount_text(minor, payer.currency)} --reference {payment.reference} --wait {wait}")
        payment.xid = reply.json.get("xid") or ""
        expect(f"{payment.reference} has started: {reply}", bool(payment.xid), state != "stopped")
        self.payments.append(payment)
        return payment

    def pay(self):
        for _ in range(7):
            payer = self.random.choice(self.accounts)
            payee = self.random.choice([one for one in self.accounts if one.currency == payer.currency and one != payer])
            if self.random.random() < 0.2:
                self.submit(payer, payee, 5 * OPENING_MINOR, "aborted", refusal="insufficient funds")
            else:
                self.submit(payer, payee, self.random.randint(1, 99_999), type=self.random.choice(["transfer", "fast-transfer"]))

    def load(self, kind, text):
        (self.cluster.directory / "loaded.txt").write_text(text)
        self.cluster.do(f"{kind} load loaded.txt --reason test")

    def exact(self, command):
        def attempt():
            answer = self.cluster.do(command)
            return answer if answer["complete_until"]["reason"] is None else None
        return wait_for(f"an exact answer to {command}", attempt)

    def listed(self, text):
        return self.exact(f"tx list --limit 1000 --filter {shlex.quote(text)}")["transactions"]

    def saved(self, day, name):
        self.exact(f"report day --day {day} --raw --output {name}")
        return (self.cluster.directory / name).read_text()

    def compare(self, day, zone_name, in_depth=False):
        day, zone = datetime.date.fromisoformat(str(day)), ZoneInfo(zone_name)
        self.cluster.environment["TZ"] = zone_name
        report, now = self.exact(f"report day --day {day}"), datetime.datetime.fromtimestamp(self.now_ns() // 10**9, zone)
        earlier = [p for p in self.payments if day < now.date() or local_time(p, zone).time() < now.time()]
        rows, before = day_rows(self.payments, day, zone), day_rows(earlier, day - WEEK, zone)
        expect(f"{day} in {zone}", reported(report), figures(rows))
        expect(f"the week before {day} in {zone}", reported(report, last_week=True), figures(before))
        expect(f"{day} is in progress", report["in_progress"], day == now.date())
        if in_depth:
            for section, row in ((section, row) for section in SECTIONS for row in report[section]):
                if row["filter"] and (row["payments"] or row["last_week"]["payments"]):
                    expect(row["filter"], sorted(one["xid"] for one in self.listed(row["filter"])),
                           sorted(p.xid for p in rows.get((section, row["key"]), [])))
            self.compare_risk_lists(day, rows)
            self.compare_csv(day, rows, before)
            self.compare_document(day, rows)
        return report

    def compare_risk_lists(self, day, rows):
        for key, payments in ((key, payments) for (section, key), payments in rows.items() if section in ("risk", "rules")):
            listed = self.exact(f"report day --day {day} --list {key}")
            expect(f"the count of {key}", listed["matched"], len(payments))
            expect(f"the list of {key}", [(one["reference"], one["amount_minor"], one["debtor"]["account"], one["creditor"]["account"],
                                           [hit["rule"] for hit in one["rules"]]) for one in listed["payments"]],
                   [(p.reference, p.minor, p.payer.number, p.payee.number, p.rules) for p in reversed(payments)])

    def compare_csv(self, day, rows, before):
        lines = [line for line in csv.DictReader(self.saved(day, "day.csv").splitlines()) if line["section"] in SECTIONS]
        for prefix, expected in ("", rows), ("last_week_", before):
            actual = {}
            for line in (line for line in lines if line[prefix + "payments"] != "0"):
                one = actual.setdefault((line["section"], line["key"]), figure([]))
                one["payments"] += int(line[prefix + "payments"])
                one["amounts"][line["currency"]] = line[prefix + "amount"]
            expect(f"{prefix}payments in the CSV file of {day}", actual, figures(expected))

    def compare_document(self, day, rows):
        amounts = {f"{amount} {currency}" for one in figures(rows).values() for currency, amount in one["amounts"].items()}
        for name in "day.txt", "day.html":
            text = self.saved(day, name).replace(",", "").replace("\u00a0", " ")
            expect(f"amounts that {name} lacks", amounts - set(re.findall(r"[0-9.]+ [A-Z]{3}", text)), set())

    def compare_latency(self, latency, text):
        """A percentile is rounded up by less than a tenth. The filter `took` counts the payments on each side of it."""
        count = len(self.listed(text))
        expect(f"the latencies of {text}", (latency["payments"], latency["slow"]), (count, len(self.listed(f"{text} took>2s"))))
        for key, share in ("p50_us", 0.5), ("p99_us", 0.99), ("longest_us", 1):
            below, within = (len(self.listed(f"{text} took<{us}us")) for us in (int(latency[key] / 1.1), latency[key] + 1))
            expect(f"{key} of {text}: {below} and {within} of {count}", below < math.ceil(count * share) <= within, True)

    def open_accounts(self):
        self.load("type", "fast-transfer debit payer amount; credit payee amount\n")
        for one in self.accounts:
            self.cluster.do(f"account open {one.number} --node {one.node} --currency {one.currency} --holder {one.holder} "
                            f"--balance {amount_text(OPENING_MINOR, one.currency)}")

    def clock_changes(self):
        self.pay()
        for text in TIMES[1:]:
            self.restart_at(text)
            self.pay()
        self.restart_at(TODAY)
        self.pay()
        for zone in ZONES:
            for day in sorted({local_time(p, ZoneInfo(zone)).date() for p in self.payments}):
                self.compare(day, zone)
        for day, hours in ("2055-03-28", 23), ("2055-10-31", 25):
            report = self.compare(day, "Europe/Berlin", in_depth=True)
            expect("the note on the clock change", f"{day} lasts {hours} h" in self.saved(day, "day.txt"), True)
        self.compare_latency(report["hours"][2]["latency"], report["hours"][2]["filter"])

    def stuck(self):
        self.cluster.do("fault add crash after force COMMIT at T")
        payment = self.submit(*self.accounts[6:8], 1234, "open", wait="none")
        self.cluster.wait_for_node("T", "down")
        wait_for("the payment to block", lambda: self.listed("state:blocked age>3s"))
        report = self.compare(TODAY[:10], "UTC")
        expect("what is stuck", (reported(report, ["stuck"]), report["on_hold"]), ({("stuck", "blocked"): figure([payment])}, {"KWD": "1.234"}))
        expect("the stuck payments", [row["xid"] for row in self.listed(report["stuck"][0]["filter"])], [payment.xid])
        expect("the cause", [(one["node"], one["payments"]) for one in report["causes"] if not one["until"]], [("T", 1)])
        self.cluster.do("node restart T")
        wait_for("the payment to finish", lambda: not self.listed("is:open"))
        payment.state = "committed"
        expect("what is stuck after the restart", self.compare(TODAY[:10], "UTC")["stuck"], [])

    def settlement(self):
        self.cluster.do("settle agent C")
        self.submit(*self.accounts[:2], 12_000)
        self.cluster.do("settle close")
        self.cluster.do("settle run", exit_code=1)
        expect("the bank that is short", "is short of 120.00 EUR" in self.saved("today", "day.txt"), True)
        self.cluster.do("settle credit A 500.00 --reason bonds")
        self.cluster.do("settle run")
        wait_for("the settlement to finish", lambda: not self.listed("is:open"))
        report, once = self.compare(TODAY[:10], "UTC"), {"payments": 1, "amounts": {"EUR": "120.00"}}
        expect("settlement", reported(report, ["settlement"]),
               {("settlement", key): once for key in ("clearing-window/committed", "settlement/aborted", "settlement/committed")})
        expect("the payments of settlement", [len(self.listed(row["filter"])) for row in report["settlement"]], [1, 1, 1])
        expect("the positions", {one["state"] for one in report["positions"]}, {"settled"})

    def risk(self):
        def submit(euros, state, rules, *results):
            return self.submit(*self.accounts[:2], euros * 100, state, rules=rules.split(), risk_results=list(results))

        self.load("risk", RULES)
        submit(10, "committed", "", "accepted")
        submit(2550, "committed", "large trial", "accepted", "shadow-review")
        self.cluster.do(f"tx mark {submit(2100, 'committed', 'large', 'accepted', 'marked-fraud').xid} fraud --reason reported")
        submit(4100, "stopped", "large larger huge", "rejected")
        released, rejected, cancelled, waiting = (submit(3100 + i, "stopped", "large larger", result) for i, result in
                                                  enumerate(["released", "rejected-in-review", "cancelled", "in-review"]))
        self.cluster.do(f"--as ana review release {released.reference} --reason confirmed")
        self.cluster.do(f"--as ana review reject {rejected.reference} --reason denied")
        self.cluster.do(f"scheduled cancel {cancelled.reference} --reason mistake")
        self.cluster.wait_for_payment(released.reference, state="committed")
        released.xid, released.state = self.cluster.payment(released.reference)["xid"], "committed"
        self.cluster.do(f"tx mark {released.xid} fraud --reason reported")
        released.risk_results.append("marked-fraud")
        times = self.compare(TODAY[:10], "UTC", in_depth=True)["review_time"]
        expect("the headline", "rejected 2 and holds 1 for review" in " ".join(self.saved("today", "day.txt").split()), True)
        expect(f"the time of reviews: {times}", 0 < times["median_ns"] <= times["longest_ns"] < self.now_ns() - released.submitted_ns, True)

        self.restart_at("2055-11-14T12:01")
        wait_for("the review to expire", lambda: ("risk", "expired") in reported(self.exact(f"report day --day {TODAY[:10]}")))
        waiting.risk_results = ["expired"]
        self.compare("2055-11-14", "UTC")

    def rebuild(self):
        """The view has forgotten the reviews by now."""
        self.cluster.stop()
        for file in self.cluster.data.glob("payments.sqlite*"):
            file.unlink()
        self.restart_at("2056-02-01T12:01")
        self.compare_latency(self.compare(TODAY[:10], "UTC")["latency"], f"at:{TODAY[:10]} state:committed")
        self.compare_risk_lists(TODAY[:10], day_rows(self.payments, datetime.date.fromisoformat(TODAY[:10]), ZoneInfo("UTC")))
        self.compare("2055-10-31", "Europe/Berlin")

    def long_list(self):
        self.load("risk", "rule any 100 amount>0\n")

        def send_more():
            self.cluster.run("traffic --rate 2000 --count 510")  # A busy daemon may not take them all.
            return any(row["key"] == "rejected" and row["payments"] > 500 for row in self.exact("report day")["risk"])

        wait_for("more than 500 rejections", send_more, retrying=[UNAVAILABLE, UNANSWERED])
        self.submit(*self.accounts[:2], 1, "stopped")
        listed = self.exact("report day --list any/rejected")
        expect("a long list", (listed["matched"] > 500, len(listed["payments"]), listed["payments"][0]["reference"]),
               (True, 500, self.payments[-1].reference))

    def arguments(self):
        for text, day in ("Yesterday", "2056-01-31"), ("7 Nov", "2055-11-07"):
            expect(text, self.exact(f"report day --day '{text}'")["day"], day)
        for options, cause in (("--day 2056-02-02", "has not begun"), ("--day 2055-02-30", "is not a day"), ("--day 09:15", "is not a day"),
                               ("--day 1970-01-02", "before the year 2000"), ("--output day.pdf", "from the console"),
                               ("--output DAY.PDF", "from the console"), ("--list refused", "has no row")):
            reply = self.cluster.run(f"report day {options}")
            expect(f"{options}: {reply}", (reply.exit_code, cause in str(reply)), (2, True))
        for minutes in [1], [0, 2, 1], [0, 0.5], range(51):
            hours = b"".join(int(minute * 60 * 10**9).to_bytes(8, "little") for minute in minutes)
            expect(f"hours at the minutes {minutes}", self.cluster.call("GetSummary", {4: hours})[0], "INVALID_ARGUMENT")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--protocol", help="test only the risk results, with this protocol")
    arguments = parser.parse_args()
    if not set(ZONES) <= available_timezones():
        skip("not installed: tzdata")
    with Cluster(arguments.bin) as cluster:
        run = Run(cluster, arguments.protocol or "2pc-pa")
        run.restart_at(TODAY if arguments.protocol else TIMES[0])
        run.open_accounts()
        first_steps = [] if arguments.protocol else [run.clock_changes, run.stuck, run.settlement]
        for step in *first_steps, run.risk, run.rebuild, run.long_list, run.arguments:
            print(step.__name__, flush=True)
            step()


if __name__ == "__main__":
    main()
