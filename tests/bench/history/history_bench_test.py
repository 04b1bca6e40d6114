# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures a real daemon on a large history: the rebuild, queries, reports, a rule trial, an export, memory and disk space.

Times are printed beside their targets and are not asserted. The answers are.
INDOUBT_PAYMENTS sets the size (default 300000). INDOUBT_HISTORY names a directory in which the generated logs are kept for later runs.
INDOUBT_PER_SECOND sets their rate (default 100); at 12, a million payments fill a day.
"""
import datetime
import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from compatibility.cluster import Cluster
from support.cases import argument_parser

FILTER, LIMIT, WANTED, PAYMENTS = 1, 2, 8, 11  # fields of ListTransactionsRequest
ROWS, MATCHED, INCOMPLETE = 1, 2, 6  # fields of ListTransactionsReply
ONLY_ROWS, ONLY_TOTAL = 1, 2
PER_SECOND, PAGE_ROWS, RUNS = int(os.environ.get("INDOUBT_PER_SECOND", "100")), 100, 5


def show(what, value):
    print(f"{what:<46}{value}", flush=True)


def expect(what, actual, expected):
    if actual != expected:
        raise AssertionError(f"{what}: {actual}, expected {expected}")


def utc(ns):
    return datetime.datetime.fromtimestamp(ns // 10**9, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S") + f".{ns % 10**9:09}Z"


def timed(work):
    began = time.monotonic()
    result = work()
    return time.monotonic() - began, result


def generate(generator, directory, payments):
    """Returns the generator's description of the logs in directory/data, which are written unless an earlier run has left them."""
    description = directory / "history.json"
    if not description.exists():
        directory.mkdir(parents=True, exist_ok=True)
        shutil.rmtree(directory / "data", ignore_errors=True)
        seconds, output = timed(lambda: subprocess.check_output([generator, directory / "data", str(payments), str(PER_SECOND)]))
        description.write_bytes(output)
        show("logs generated", f"{seconds:.0f} s")
    return json.loads(description.read_text())


class Benchmark:
    def __init__(self, cluster, history):
        self.cluster, self.history, self.of_payments = cluster, history, False

    def daemon_peak(self):
        status = Path(f"/proc/{self.cluster.process.pid}/status").read_text()
        return f"daemon's peak so far {int(re.search(r'VmHWM:[^0-9]*([0-9]+)', status)[1]) // 1024} MB"

    def page(self, text, wanted):
        status, message, reply = self.cluster.call("ListTransactions", {FILTER: text, LIMIT: PAGE_ROWS, WANTED: wanted,
                                                                        PAYMENTS: int(self.of_payments)})
        expect(f"the status of {text} ({message})", status, "OK")
        return reply

    def start(self):
        """Starts the daemon, and returns the seconds until it listens and until its answers are exact."""
        began = time.monotonic()
        self.cluster.start()
        listening = time.monotonic() - began
        while INCOMPLETE in self.page("*", ONLY_ROWS):
            time.sleep(0.1)
        return f"{time.monotonic() - began:.1f} s (listening after {listening:.1f} s); {self.daemon_peak()}"

    def query(self, what, text, wanted, target):
        runs = [timed(lambda: self.page(text, wanted)) for _ in range(RUNS)]
        reply = runs[0][1]
        expect(f"incomplete: {text}", INCOMPLETE in reply, False)
        found = reply.get(MATCHED, [0])[0] if wanted == ONLY_TOTAL else len(reply.get(ROWS, []))
        median = statistics.median(seconds for seconds, _ in runs)
        show(what, f"{median * 1000:.0f} ms, first run {runs[0][0] * 1000:.0f} ms (target {target}); {found:,} found by {text}")
        return found, reply

    def find_sample(self, what, text, target):
        _, reply = self.query(what, text, ONLY_ROWS, target)
        rows = reply.get(ROWS, [])
        found = any(self.history["reference"].encode() in row for row in rows)
        expect(f"{text} finds the sample or fills a page", found or len(rows) == PAGE_ROWS, True)

    def command(self, what, arguments, read, target="none"):
        """Runs indoubtctl and returns what `read` makes of its output. The client's peak is at least the size of this script's process."""
        began = time.monotonic()
        with subprocess.Popen([self.cluster.ctl_program, *arguments], env=self.cluster.environment, stdout=subprocess.PIPE) as client:
            result = read(client.stdout)
            _, status, usage = os.wait4(client.pid, 0)
            client.returncode = os.waitstatus_to_exitcode(status)
        expect(f"the exit code of {what}", client.returncode, 0)
        show(what, f"{time.monotonic() - began:.1f} s (target {target}); client's peak {usage.ru_maxrss // 1024} MB, {self.daemon_peak()}")
        return result

    def queries(self):
        history, payments = self.history, self.history["payments"]
        amount, currency = history["amount"].replace(",", "").split()
        self.find_sample("first page: reference", f"ref:{history['reference']}", "200 ms")
        self.find_sample("first page: reference as free text", history["reference"], "200 ms")
        self.find_sample("first page: IBAN tail", f"account:{history['iban'][-6:]}", "200 ms")
        self.find_sample("first page: name and amount", f"party:\"{history['name']}\" amount:{amount}{currency}", "2 s")
        self.find_sample("first page: name and amount as free text", f"{history['name']} {amount}", "2 s")
        hour = f"at:{utc(history['first_ns'])}..{utc(history['first_ns'] + 3600 * 10**9 - 10**6)}"
        expect("the first hour", self.query("exact count: one hour", hour, ONLY_TOTAL, "200 ms")[0], min(payments, 3600 * PER_SECOND))
        expect("the total", self.query("exact count: all", "*", ONLY_TOTAL, "none")[0], payments)

    def payment_queries(self):
        self.of_payments = True
        expect("held payments", self.query("first page: a state without payments", "state:held", ONLY_ROWS, "200 ms")[0], 0)
        self.query("first page: failed payments", "state:failed", ONLY_ROWS, "200 ms")
        self.of_payments = False
        surname, amount = self.history["name"].split()[-1], float(self.history["amount"].replace(",", "").split()[0])
        misheard = surname[:3] + "x" + surname[4:]
        day = self.cluster.do(f"payment show {self.history['reference']}")["submitted_at"][:10]
        whole_call = f"{misheard} {round(amount)} {day}"
        for search in misheard, whole_call, f"Xqxqxq {whole_call}", f"about {round(amount)}", f"{round(amount)} {day}", "987654321":
            limit = 1000 if search == whole_call else PAGE_ROWS
            runs = [timed(lambda: self.cluster.do(f"payment list --limit {limit} --filter '{search}'")) for _ in range(RUNS)]
            expect(f"the exact matches of {search}", runs[0][1]["matched"], 0)
            expect(f"whether {search} has near matches", bool(runs[0][1]["near"]), search != "987654321")
            assert search != whole_call or self.history["reference"] in [row["refs"]["reference"] for row in runs[0][1]["near"]], search
            show("near search", f"{statistics.median(seconds for seconds, _ in runs) * 1000:.0f} ms (target 1 s); "
                                                f"{len(runs[0][1]['near'])} listed by {search}")
        runs = [timed(lambda: self.cluster.do(f"payment show {self.history['reference']}")) for _ in range(RUNS)]
        expect("the story", runs[0][1]["refs"]["reference"], self.history["reference"])
        show("payment show", f"{statistics.median(seconds for seconds, _ in runs) * 1000:.0f} ms; {self.daemon_peak()}")

    def daily_report(self):
        """The reader's zone is one in which the first payment began in the first minute of a day."""
        first_s = self.history["first_ns"] // 10**9
        behind = first_s // 60 % 1440
        self.cluster.environment["TZ"] = f"TEST+{behind // 60}:{behind % 60:02}"
        runs = [timed(lambda: self.cluster.do(f"report day --day {utc(first_s * 10**9)[:10]}")) for _ in range(RUNS)]
        report = runs[0][1]
        counted = sum(row["payments"] for row in report["outcomes"])
        left_ns = (first_s // 60 + 1440) * 60 * 10**9 - self.history["first_ns"]
        expect("the payments of the day", counted, min(self.history["payments"], -(-left_ns // (10**9 // PER_SECOND))))
        show("daily report", f"{statistics.median(seconds for seconds, _ in runs):.2f} s, first run {runs[0][0]:.2f} s "
                             f"(target 1 s for a million); {counted:,} payments")
        bank = report["payer_banks"][0]
        seconds, listed = timed(lambda: self.cluster.do(f"tx list --filter '{bank['filter']}'"))
        expect("the payments behind a bar", listed["matched"], bank["payments"])
        show("  the payments behind a bar", f"{seconds:.2f} s; {listed['matched']:,} found by {bank['filter']}")
        self.cluster.environment["TZ"] = "UTC"

    def run(self, generator, only_day):
        data, payments = self.cluster.data, self.history["payments"]
        for derived in [*data.glob("payments.sqlite*"), *data.glob("history.sqlite*")]:
            derived.unlink()
        show("rebuild", self.start())
        self.daily_report()
        if only_day:
            return
        for self.of_payments in True, False:
            show("searches for", "payments in every state" if self.of_payments else "transactions")
            self.queries()
        self.payment_queries()
        report = self.command("eight-hour report", ["--json", "report", "shift", "--hours", "8"], json.load, "3 s")
        show("  payments in it", f"{sum(sum(series['values']) for series in report['plots'][0]['series']):,.0f}")
        since = utc(self.history["first_ns"] - 10**9)[:19] + "Z"
        trial = self.command("rule trial", ["--json", "alert-rule", "try", "--when", "refused>20%", "--since", since], json.load)
        expect("the payments of the rule trial", trial["payments"], payments)
        lines = self.command("export of everything", ["tx", "list", "--csv"], lambda output: sum(1 for _ in output))
        expect("the rows of the export", lines - 1, payments)
        self.cluster.stop()
        show("restart", self.start())
        self.cluster.stop()
        for part in "rows", "text", "totals":
            subprocess.run([generator, "--outdate", data / "payments.sqlite", part], check=True)
            show(f"upgrade of the {part}", self.start())
            self.find_sample("  reference", self.history["reference"], "none")
            self.cluster.stop()
        for pattern in ("*.db*", "payments.sqlite*", "history.sqlite*", "journal.sqlite*"):
            size = sum(file.stat().st_size for file in data.glob(pattern))
            show(f"size of {pattern}", f"{size / 2**20:,.1f} MB, {size / payments:.0f} bytes a payment")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--generate-only", action="store_true", help="write the logs into INDOUBT_HISTORY and stop")
    parser.add_argument("--only-day", action="store_true", help="stop after the daily report")
    arguments = parser.parse_args()
    programs, payments = arguments.bin, int(os.environ.get("INDOUBT_PAYMENTS", "300000"))
    with Cluster(programs) as cluster:
        directory = Path(os.environ.get("INDOUBT_HISTORY", cluster.directory)).resolve() / f"history-{payments}-{PER_SECOND}"
        history = generate(programs / "history_generator", directory, payments)
        if arguments.generate_only:
            return
        cluster.data = directory / "data"
        processor = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
        age_s = time.time() - history["first_ns"] / 1e9 - payments / PER_SECOND
        show("history", f"{payments:,} payments of {history['parties']:,} parties, {PER_SECOND} a second, the last {age_s / 60:.0f} min ago")
        show("machine", f"{len(os.sched_getaffinity(0))} cores of {processor[1] if processor else 'unknown type'}, load {os.getloadavg()[0]:.1f}")
        show("method", f"idle daemon, default options, warm files; queries over gRPC, median of {RUNS}, pages of {PAGE_ROWS} rows")
        Benchmark(cluster, history).run(programs / "history_generator", arguments.only_day)
        show("load at the end", f"{os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    main()
