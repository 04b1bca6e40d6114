# SPDX-License-Identifier: GPL-3.0-or-later
"""Reports where the time of a ctest run went, and which tests failed, were skipped or were left out.
Usage: test_summary.py BUILD LEFT_OUT STRICT

LEFT_OUT lists the labels that the run excluded, as in "a|b". If STRICT is "true", a skipped test makes the exit code 1.
"""
import json
import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

# A test with several of these labels is counted under the first.
REASONS = {
    "bench": "benchmarks (after --all: ctest --preset bench)",
    "slice": "tests of the other slices (packaging/test.sh --gate=ROTATION)",
    "nightly": "very long tests (after --all: ctest --preset nightly)",
    "outside": "tests with database servers, brokers, etcd, Prometheus, a browser or packaging tools (packaging/test.sh --all)",
    "sources": "source checks (packaging/test.sh --all)",
    "long": "longer tests, such as full simulations, killed processes and clusters on several hosts (packaging/test.sh --all)",
    "": "other tests that the options did not select",
}
SKIP_MESSAGE = re.compile(r"^(?:SKIP +: \S+\(.*?\) |skipped: )(.*)", re.MULTILINE)
QT_FAILURE = re.compile(r"^(?:FAIL!|QFATAL).*?^ +Loc: [^\n]*", re.MULTILINE | re.DOTALL)


def read_labels(build: str) -> dict[str, list[str]]:
    listing = json.loads(subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1"], stderr=subprocess.DEVNULL))
    return {test["name"]: [label for item in test.get("properties", []) if item["name"] == "LABELS" for label in item["value"]]
            for test in listing["tests"]}


def print_times(labels: dict[str, list[str]], seconds: dict[str, float]) -> None:
    by_label: dict[str, list[float]] = {}
    for name, time in seconds.items():
        for label in labels.get(name, []):
            by_label.setdefault(label, []).append(time)
    print("Time for each label (a test counts for all its labels, and several tests run at once):")
    for label, times in sorted(by_label.items(), key=lambda item: -sum(item[1])):
        print(f"{sum(times):8.0f} s  {label} ({len(times)})")
    print("The slowest tests:")
    for name in sorted(seconds, key=lambda name: -seconds[name])[:10]:
        print(f"{seconds[name]:8.0f} s  {name}")


def print_left_out(labels: dict[str, list[str]], excluded: list[str], ran: set[str]) -> None:
    counts: Counter[str] = Counter()
    for name in labels.keys() - ran:
        kinds = [re.sub(r"-\d+$", "", label) for label in labels[name]]
        counts[next((label for label in REASONS if label in kinds and label in excluded), "")] += 1
    for label in reversed(REASONS):
        if counts[label]:
            print(f"Left out: {counts[label]} {REASONS[label]}")


def print_cause(output: str) -> None:
    """Repeats the first failed check of a Qt test, or the end of any other output, because viewers often show only the end of a log."""
    failure = QT_FAILURE.search(output)
    lines = failure.group().splitlines()[:12] if failure else output.strip().splitlines()[-12:]
    for line in lines:
        print(f"    {line[:300]}")


def main(build: str, left_out: str, strict: str) -> int:
    report = Path(build, "tests.xml")
    if not report.exists():
        print("No test was run.")
        return 1
    cases = list(ElementTree.parse(report).iter("testcase"))
    labels = read_labels(build)
    seconds = {case.get("name", ""): float(case.get("time", "0")) for case in cases}
    print_times(labels, seconds)
    print_left_out(labels, left_out.split("|"), set(seconds))
    passed = failed = skipped = 0
    for case in cases:
        not_run = case.find("skipped")
        if case.get("status") == "run":
            passed += 1
        elif not_run is not None and not_run.get("message", "").startswith("SKIP_"):  # ctest also lists a missing program as skipped.
            skipped += 1
            reasons = dict.fromkeys(SKIP_MESSAGE.findall(case.findtext("system-out", "")))
            print(f"Skipped: {case.get('name')}: {'; '.join(reasons)}")
        else:
            failed += 1
            print(f"Failed: {case.get('name')} (after {seconds[case.get('name', '')]:.0f} s)")
            print_cause(case.findtext("system-out", ""))
    if failed:
        rotation = f"INDOUBT_ROTATION={os.environ['INDOUBT_ROTATION']} " if "INDOUBT_ROTATION" in os.environ else ""
        print(f"To repeat one test: {rotation}ctest --test-dir {build} --output-on-failure -R NAME")
    skip_fails = skipped > 0 and strict == "true"
    if skip_fails:
        print("With --strict, a skipped test is a failure.")
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return 1 if failed or skip_fails else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
