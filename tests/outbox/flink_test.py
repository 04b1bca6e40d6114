# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the manual's Flink query on a real feed with duplicates and void events, and compares its windows with the payments that were made."""
import json
import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from brokers.publishing import Source
from support.cases import ROOT, argument_parser
from support.checks import equal
from support.clock import fake_clock
from support.requirements import skip


def windows(flink, directory, mode, sql):
    (directory / "volume.sql").write_text(sql)
    jars = next(flink.glob("lib/python*/site-packages/pyflink/lib"))
    output = subprocess.check_output([flink / "bin/java", "-XX:TieredStopAtLevel=1", f"-Djava.io.tmpdir={directory}", "-cp", f"{jars}/*",
                                      ROOT / "resources/examples/flink/RunSql.java", mode, "volume.sql"], cwd=directory, text=True)
    print(output, flush=True)
    rows = re.findall(r"\| +(\S+) (\d\d:\d\d):00\S* \| +EUR \| +(\d+) \| +(\d+) \|", output)
    return {f"{day}T{minute}": (int(count), int(minor)) for day, minute, count, minor in rows}  # In streaming mode, the last row counts.


def main():
    programs = argument_parser(__doc__).parse_args().bin
    cache = "/var/cache" if os.getuid() == 0 else os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")
    flink = Path(os.environ.get("INDOUBT_TEST_SERVERS", f"{cache}/indoubt-test-servers")) / "flink"
    if not (flink / "bin/java").exists():
        skip(f"Flink is not installed in {flink}; see packaging/test.sh --all")
    sql = re.search(r"```sql.*?\n(.*?)```", (ROOT / "resources/docs/guides/publish-events.md").read_text(), re.DOTALL)[1]
    with Source(programs, ()) as source:
        def pay(*numbers):
            for number in numbers:
                source.run("submit", "--demo", "--key", f"key-{number}", "--wait", "applied")

        def published():
            return [json.loads(line) for line in source.once("analytics", "-").output.splitlines()]
        source.run("subscription", "add", "analytics", "--since", "start")
        pay(0, 1)
        source.run("backup", "backup")
        pay(2, 3, 4)  # The restore makes these void.
        events = published()
        source.run("restore", "backup", "--data", "copy")
        source.environment |= fake_clock(120)
        source.restart("copy")
        source.run("subscription", "resume", "analytics")
        pay(5)
        events += published()
        minutes = {event["subject"]: event["time"][:16] for event in events if event["type"] == "indoubt.payment.committed.v1"}
        equal(len(minutes), 6)
        expected = {minute: (count, 12000 * count) for minute, count in Counter(minutes[f"key-{number}"] for number in (0, 1, 5)).items()}
        # The announcements come first, so that streaming mode never prints a window that has only void payments.
        events.sort(key=lambda event: "kept" not in event["data"])
        (source.directory / "events.jsonl").write_text("".join(json.dumps(event) + "\n" for event in events + events[1:]))
        for mode in "batch", "streaming":
            equal(windows(flink, source.directory, mode, sql), expected)


if __name__ == "__main__":
    main()
