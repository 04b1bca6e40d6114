# SPDX-License-Identifier: GPL-3.0-or-later
"""Crosses every kind of payment with every ending of a forced case and every reader of its result.

A case that ends paid or unpaid must look like its twin, which simply committed or aborted. A dismissed one must move no customer's money
and leave the banks' books consistent. All must look the same after eviction, a restart and a rebuild of the history.
The cases share a cluster, and run in business days. The test reports every difference, and replaces a cluster that a fault has spoiled.
"""
import itertools
import json
import random
import sys
from collections import Counter, defaultdict
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
import observers
import twins
from case import PATIENCE_S
from figures import figures_of_cases, wrong_filters
from observed_case import ObservedCase
from shared_cluster import SharedCluster
from support.api import grpc
from support.cases import NEW_SEED, argument_parser, report
from support.checks import attempts, eventually
from table import ALL_ENTRIES, next_day, result_of, rows_of, sample_of, twins_of, types_without_entry

FAILURES = AssertionError, KeyError, grpc.RpcError
CLUSTER_DAYS = 7  # The reports take longer as the history grows, so the full table uses a few clusters.


class Day:
    """The cases of one business day, and then the checks of persistence."""

    def __init__(self, cluster, cases):
        self.cluster, self.cases, self.started = cluster, cases, []
        self.overdue = next((case for case in cases if case.entry.is_overdue), None)
        self.marker_loan = f"MARKER-{cases[0].name[1:]}"

    def begin(self):
        cluster = self.cluster
        for case in self.cases:
            if case.entry.lends_earlier:
                case.lend()
        if self.overdue:
            cluster.daemon.open(self.marker_loan, "A", 0)
            cluster.lend(self.marker_loan, self.marker_loan, 3)
            cluster.empty(self.marker_loan)
        cluster.next_day()
        if self.overdue:
            eventually(lambda: "2 loans" in observers.arrears_alert(cluster), PATIENCE_S)

    def run_case(self, case, figures):
        report(f"{case.name}: {case.row}")
        self.started.append(case)
        figures = case.run_stages(figures)
        if observers.of_banks(self.cluster, self.cluster.internal_balances())["clearing"]:
            self.cluster.settle()
        left = self.cluster.inconsistencies() | observers.of_banks(self.cluster, self.cluster.internal_balances())["clearing"]
        assert not left, f"the banks' books are not settled and consistent: {left}"
        return figures

    def of_cluster(self):
        return {"figures": figures_of_cases(self.cluster, with_metrics=False), **observers.of_banks(self.cluster, {}),
                "stops": [row["stop"] for row in self.cluster.positions().values() if row.get("stop")],
                "review items": [item["id"] for item in self.cluster.ctl("recovery", "show").json["items"]]}

    def expect_unchanged(self, stage, case, read, expected):
        """A reader may need a moment to load its history."""
        for _ in attempts(self.cluster.patience_s):
            if not (changed := {name: value for name, value in read().items() if value != expected[name]}):
                break
        for name, value in changed.items():
            case.expect(stage, name, value, expected[name])
        return expected | changed

    def check_persistence(self):
        cluster, last = self.cluster, self.cases[-1]
        last.expect("end of the day", "filters of the daily report", wrong_filters(cluster), {})
        whole, seen = self.of_cluster(), {case: case.seen["repeated"] for case in self.cases if case.row.outcomes}
        for stage, change in ("after eviction", cluster.evict), ("after a restart", cluster.restart), ("after a rebuild", cluster.rebuild_history):
            change()
            for case in seen:
                seen[case] = self.expect_unchanged(stage, case, lambda: observers.of_payment(cluster, case.entry, case.xid), seen[case])
            whole = self.expect_unchanged(f"{stage}, for the whole day", last, self.of_cluster, whole)
        before = cluster.balances("")
        for case in self.cases:
            case.check_result("after a rebuild")
            if case.model.result() in ("unpaid", "dismissed") and not case.entry.renews_key:
                case.check_answer("after a rebuild", case.send(), case.entry.when_spent)
            elif case.row.ending != "final abort":
                case.send()
        settled = cluster.settle()
        last.expect("after a rebuild, for the whole day", "settlement", settled, ["done", "done"])
        moved = {account: minor - before[account] for account, minor in cluster.balances("").items() if minor != before.get(account, minor)}
        last.expect("after a rebuild, for the whole day", "money moved by repeating every command", moved, {})

    def observe_arrears_alert(self):
        """The alert lags. When it no longer includes the other overdue loan, it has been evaluated since the last restart."""
        self.cluster.insist("scheduled", "cancel", f"loan/{self.marker_loan}", "--reason", "test")

        def without_marker():
            text = observers.arrears_alert(self.cluster)
            return None if "2 loans" in text or self.marker_loan in text else [text.partition(" since ")[0]]
        self.overdue.seen["finished"] = {"arrears alert": observers.anonymous(eventually(without_marker, PATIENCE_S), self.overdue.entry)}

    def run(self):
        self.begin()
        figures = figures_of_cases(self.cluster, with_metrics=True)
        for case in self.cases:
            figures = self.run_case(case, figures)
        self.check_persistence()
        if self.overdue:
            self.observe_arrears_alert()
        for case in self.cases:
            case.finish()
        for row in self.cluster.do("scheduled", "list", "--filter", "state:waiting")["parked"]:
            self.cluster.insist("scheduled", "cancel", row["key"], "--reason", "test")


def run_rows(rows, arguments):
    """Yields the cases of each day."""
    count = 0
    while rows:
        with SharedCluster.new_daemon(arguments.bin) as daemon:
            cluster = SharedCluster(daemon, arguments.patience)
            missing = types_without_entry(cluster)
            assert not missing, f"add an entry for each of these payment types: {missing}"
            for _ in itertools.takewhile(lambda _: rows, range(CLUSTER_DAYS)):
                day = Day(cluster, [ObservedCase(cluster, f"K{count + number:04}", row) for number, row in enumerate(next_day(rows))])
                count += len(day.cases)
                try:
                    day.run()
                except FAILURES as failure:
                    if not day.started:
                        raise
                    day.started[-1].expect("running", "error", f"{type(failure).__name__}: {failure}"[:1500], "no error")
                    rows[:0] = [case.row for case in day.cases if case not in day.started]
                    yield day.started
                    break
                yield day.started
            else:
                assert cluster.do("log", "verify")["whole"]


def narrowed(actual, expected):
    """Leaves out the keys in which two observations agree."""
    if not (isinstance(actual, dict) and isinstance(expected, dict)):
        return actual, expected
    pairs = {key: narrowed(actual.get(key), expected.get(key)) for key in actual | expected if actual.get(key) != expected.get(key)}
    return tuple({key: pair[side] for key, pair in pairs.items()} for side in (0, 1))


def report_faults(case):
    for stage, observer, *values in case.faults:
        actual, expected = map(json.dumps, narrowed(*values))
        report(f"FAILED {case.name} ({case.row}), {stage}, {observer}: expected {expected}, but found {actual}")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--entries", nargs="+", choices=ALL_ENTRIES, default=list(ALL_ENTRIES))
    parser.add_argument("--sample", type=int, help="run only so many forced cases, and their twins")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--patience", type=float, default=PATIENCE_S, help="the seconds after which a reader that lags counts as wrong")
    arguments = parser.parse_args()
    report(f"To repeat these cases, pass --seed {arguments.seed}.")
    rng = random.Random(arguments.seed)
    rows = [row for name in arguments.entries for row in rows_of(ALL_ENTRIES[name], random.Random(f"{arguments.seed} {name}"))]
    rows = sample_of(rows, arguments.sample, rng) if arguments.sample else rows
    rng.shuffle(rows)
    seen_in_twins, waiting, done = defaultdict(dict), [], []

    def has_twins(case):
        return all(ending in seen_in_twins[case.row.entry] for ending in twins.twins_needed(case.row, result_of(case.row)))
    for cases in run_rows(twins_of(rows) + rows, arguments):
        for case in cases:
            if case.is_complete and not case.row.outcomes:
                seen_in_twins[case.row.entry][case.row.ending] = case.seen
        waiting += cases
        for case in list(waiting):
            if case.is_complete and case.row.outcomes:
                if not has_twins(case):
                    continue
                twins.compare(case, seen_in_twins[case.row.entry])
            report_faults(case)
            waiting.remove(case)
            done.append(case)
    for case in waiting:
        case.expect("running", "error", "its twin has failed", "no error")
        report_faults(case)
    failed = [case for case in done + waiting if case.faults]
    by_observer = Counter(observer for case in failed for observer in {fault[1] for fault in case.faults})
    entries = " ".join(sorted({case.row.entry.__name__.lower() for case in failed}))
    assert not failed, (f"{len(failed)} of {len(done + waiting)} cases and twins have failed, in {dict(by_observer.most_common())}.\n"
                        f"To repeat all rows of their entries, pass --seed {arguments.seed} --entries {entries}. "
                        "A fault that depends on an earlier case needs the options of this run.")
    report(f"{len(done)} cases and twins have passed: {dict(Counter(case.result() for case in done))}")


if __name__ == "__main__":
    main()
