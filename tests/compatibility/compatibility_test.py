#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares JSON output, exit codes and gRPC status codes with those of releases: f1b8ada6 for its stored directories, and 0.6.0 for new clusters."""
import json
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
import golden
from cluster import ComparedCluster
from scenarios import NEW_CLUSTERS, SCENARIOS
from support.cases import argument_parser
from support.checks import PATIENCE_S, attempts
from support.clock import early_zone

GOLDEN = Path(__file__).resolve().parent / "golden"
STABLE_S = 0.5  # when recording, how long the output of a reading command must stay the same


class Checker:
    """Runs the cases of one scenario, and records their results or compares them with the golden file."""

    def __init__(self, name, cluster, record):
        self.cluster, self.record = cluster, record
        self.file = GOLDEN / f"{name}.json"
        self.expected = {} if record else json.loads(self.file.read_text(encoding="utf-8"))
        self.new_cluster = True
        self.cases = []
        self.uses = Counter()
        self.problems = []

    def check(self, name, produce, repeatable=False, retrying=()):
        """A repeatable case changes nothing. It is repeated until it matches, because the daemon updates its views asynchronously."""
        self.uses[name] += 1
        if self.uses[name] > 1:
            name += f" ({self.uses[name]})"
        self.cases.append(name)
        if self.record:
            self.expected[name] = self._stable(produce) if repeatable else golden.pattern_of(produce(), self.new_cluster)
            return
        if name not in self.expected:
            raise AssertionError(f"{name}: this case has not been recorded")
        for _ in attempts(PATIENCE_S if repeatable and not self.problems else 0, retrying=retrying):
            if not (found := list(golden.differences(self.expected[name], produce()))):
                break
        self.problems += [f"{name}: {line}" for line in found[:5]]

    def _stable(self, produce):
        previous = None
        for _ in range(int(PATIENCE_S / STABLE_S)):
            pattern = golden.pattern_of(produce(), self.new_cluster)
            if pattern == previous:
                return pattern
            previous = pattern
            time.sleep(STABLE_S)
        raise AssertionError(f"{self.cases[-1]}: the output keeps changing")

    def _command(self, command, select):
        reply = self.cluster.run(command)
        return {"exit_code": reply.exit_code, "json": select(reply.json) if select else reply.json}

    def read(self, command, select=None):
        self.check(command, lambda: self._command(command, select), repeatable=True)

    def run(self, *commands, select=None):
        for command in commands:
            self.check(command, lambda: self._command(command, select))

    def call(self, name, method, request, token=None):
        self.check(f"gRPC {method}: {name}", lambda: dict(zip(("status", "message"), self.cluster.call(method, request, token))))

    def finish(self):
        if self.record:
            self.file.write_text(golden.dump(self.expected) + "\n", encoding="utf-8")
        self.problems += [f"{name}: this recorded case did not run" for name in self.expected if name not in self.cases]


def run_scenario(name, arguments):
    with ComparedCluster(arguments.bin) as cluster:
        cluster.environment["TZ"] = early_zone()  # Settlement windows close by themselves at fixed local times.
        checker = Checker(name, cluster, arguments.record)
        try:
            SCENARIOS[name](checker, cluster)
            checker.finish()
        except AssertionError as failure:
            checker.problems.append(str(failure))
    return checker


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--only", choices=SCENARIOS, action="append", help="run only this scenario")
    parser.add_argument("--record", action="store_true", help="write the golden files of new clusters; use the programs of release 0.6.0")
    arguments = parser.parse_args()
    allowed = NEW_CLUSTERS if arguments.record else SCENARIOS
    names = arguments.only or list(allowed)
    if not set(names) <= allowed.keys():
        parser.error("the golden file of a stored directory is never recorded again")
    failed = False
    with ThreadPoolExecutor(len(names)) as pool:
        for name, checker in zip(names, pool.map(lambda name: run_scenario(name, arguments), names)):
            print(f"{'FAIL' if checker.problems else 'ok'} {name}: {len(checker.cases)} cases", flush=True)
            for problem in checker.problems:
                print(f"  {problem}")
            failed = failed or bool(checker.problems)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
