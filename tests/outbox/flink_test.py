# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the manual's Flink query on a real feed with duplicates, and compares its windows with the payments that were made."""
import json
import os
import re
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from brokers.publishing import Source
from support.cases import ROOT, argument_parser
from support.checks import equal
from support.requirements import skip


def windows(flink, directory, mode, sql):
    (directory / "volume.sql").write_text(sql)
    jars = next(flink.glob("lib/python*/site-packages/pyflink/lib"))
    output = subprocess.check_output([flink / "bin/java", "-XX:TieredStopAtLevel=1", f"-Djava.io.tmpdir={directory}", "-cp", f"{jars}/*",
                                      ROOT / "resources/examples/flink/RunSql.java", mode, "volume.sql"], cwd=directory, text=True)
    print(output, flush=True)
    rows = re.findall(r"\| (\S+) (\d\d:\d\d):00.000 \| +EUR \| +(\d+) \| +(\d+) \|", output)
    return sorted((f"{day}T{minute}", int(count), int(minor)) for day, minute, count, minor in rows)


def main():
    programs = argument_parser(__doc__).parse_args().bin
    cache = "/var/cache" if os.getuid() == 0 else os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")
    flink = Path(os.environ.get("INDOUBT_TEST_SERVERS", f"{cache}/indoubt-test-servers")) / "flink"
    if not (flink / "bin/java").exists():
        skip(f"Flink is not installed in {flink}; see packaging/test.sh --all")
    sql = re.search(r"```sql.*?\n(.*?)```", (ROOT / "resources/docs/guides/stream-processing.md").read_text(), re.DOTALL)[1]
    with Source(programs, ()) as source:
        for number in range(5):
            source.run("submit", "--demo", "--key", f"key-{number}", "--wait", "applied")
        source.run("subscription", "add", "analytics", "--from", "start")
        events = [json.loads(line) for line in source.once("analytics", "-").output.splitlines()]
        committed = [event for event in events if event["type"] == "indoubt.payment.committed.v1"]
        # Only the minutes are replaced, so that the payments fall into two known windows.
        for event, minute in zip(committed, "00111", strict=True):
            event["time"] = f"2099-01-01T10:0{minute}{event['time'][16:]}"
        (source.directory / "events.jsonl").write_text("".join(json.dumps(event) + "\n" for event in events + committed[1:]))
        for mode in "batch", "streaming":
            equal(windows(flink, source.directory, mode, sql), [("2099-01-01T10:00", 2, 24000), ("2099-01-01T10:01", 3, 36000)])


if __name__ == "__main__":
    main()
