# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that a release wrote for one deployment, and the output that it gave for a copy of them."""
import json
import shlex
import subprocess
import time

from compatibility import golden
from support.cases import ROOT, argument_parser
from support.checks import equal, eventually
from support.failures import FEED_INTERRUPTED

# These dates are far ahead, because a daemon whose clock libfaketime sets back keeps a processor busy.
WRITTEN_ON, OPENED_ON = "2091-01-31", "2091-02-01"


def events(output):
    return [json.loads(line) for line in output.splitlines()]


def subjects(output):
    return sorted(event["subject"] for event in events(output))


class Fixture:
    def __init__(self, schema, name, record):
        self.archive, self.output = (ROOT / f"tests/formats/{schema}/deployments" / (name + suffix) for suffix in (".tar.gz", ".json"))
        self.schema, self.record = schema, record
        # The release of schema 7 has other names for two options, and the stored output is filed under one of them.
        self.dry_run, self.since = ("--check", "--from") if record and schema == 7 else ("--dry-run", "--since")
        stored = {} if record else json.loads(self.output.read_text(encoding="utf-8"))
        self.expected = {command.replace("--check", "--dry-run"): output for command, output in stored.items()}

    def pack(self, directory, *names):
        excluded = [f"--exclude={name}" for name in ("run", "token", "cluster.lock", "*-shm")]
        subprocess.run(["tar", "-C", directory, "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "-I", "gzip -9n", *excluded,
                        "-cf", self.archive, *names], check=True)

    def unpack(self, directory):
        subprocess.run(["tar", "-C", directory, "-xmf", self.archive], check=True)

    def _compare(self, name, read, pattern_of, retrying=()):
        def stable():
            self.expected[name] = pattern_of(read())
            time.sleep(1)
            return equal(list(golden.differences(self.expected[name], read(), name)), [])
        eventually(stable if self.record else lambda: equal(list(golden.differences(self.expected[name], read(), name)), []), retrying=retrying)

    def compare_output(self, run, *commands):
        """`run` returns the JSON output of a command. The commands must change nothing."""
        for command in commands:
            self._compare(command, lambda: run(*shlex.split(command)), lambda output: golden.pattern_of(output, new_cluster=False))

    def compare_feed(self, run, opened=OPENED_ON):
        """`run` returns the output of a command. The stored records must give the same events, with the same ids."""
        def read(name):
            run("subscription", "rewind", name, "--to", "start")
            stored = [event for event in events(run("publish", name, "--to", "-", "--once")) if event["time"] < opened]
            assert stored
            return sorted(stored, key=lambda event: (event["position"], event["id"]))
        for name, options in ("masked", []), ("full", ["--full"]):
            run("subscription", "add", name, *options)
            self._compare(f"{name} feed", lambda: read(name), lambda stored: stored, FEED_INTERRUPTED)


def main(description, name, write, check):
    parser = argument_parser(description)
    parser.add_argument("--record", action="store_true", help="write the fixture first; use the programs of the release")
    parser.add_argument("--schema", type=int, required=True, help="the storage schema version of the release")
    arguments = parser.parse_args()
    fixture = Fixture(arguments.schema, name, arguments.record)
    if arguments.record:
        if fixture.output.exists():
            parser.error(f"{fixture.output} exists, and a fixture is never rewritten")
        write(arguments.bin, fixture)
    check(arguments.bin, fixture)
    if arguments.record:
        fixture.output.write_text(golden.dump(fixture.expected) + "\n", encoding="utf-8")
