# SPDX-License-Identifier: GPL-3.0-or-later
"""Indoubt's programs, run by a user who has a temporary home directory."""
import argparse
import json
import select
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from servers import TIMEOUT_S


def argument_parser(description):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--bin", type=lambda path: Path(path).resolve(), required=True, help="the directory with indoubtctl and indoubtd")
    return parser


def expect(actual, expected, what):
    if actual != expected:
        raise AssertionError(f"{what}: expected {expected!r}, found {actual!r}")


@dataclass
class Reply:
    exit_code: int
    output: str
    messages: str

    @property
    def json(self):
        return json.loads(self.output)

    def __str__(self):
        return f"exit code {self.exit_code}: {self.output[:3000]} {self.messages[:3000]}"


def reply_of(process):
    with process:
        try:
            output, messages = process.communicate(timeout=TIMEOUT_S * 10)
        finally:
            process.kill()
    return Reply(process.returncode, output, messages)


class Indoubt:
    def __init__(self, stack, programs, home=None):
        self.stack, self.programs = stack, programs
        self.home = home or Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="indoubt-test-home-")))
        self.transcript = []
        self.environment = {"HOME": str(self.home), "XDG_RUNTIME_DIR": str(self.home), "LC_ALL": "C.UTF-8", "TZ": "UTC", "INDOUBT_ACTOR": "ana"}

    def spawn(self, *arguments):
        return subprocess.Popen([self.programs / "indoubtctl", *arguments], env=self.environment, cwd=self.home, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def run(self, *arguments):
        reply = reply_of(self.spawn(*arguments))
        self.transcript.append(f"{' '.join(map(str, arguments))}\n{reply}")
        if reply.exit_code not in (0, 1, 2):
            raise AssertionError(f"{arguments} crashed with {reply}")
        return reply

    def do(self, *arguments):
        reply = self.run(*arguments)
        expect(reply.exit_code, 0, f"{arguments} ended with {reply}")
        return reply

    def rejects(self, *arguments):
        reply = self.run(*arguments)
        expect(reply.exit_code, 1, f"{arguments} ended with {reply}")
        return reply

    def attach(self, server, port=None):
        self.do("database", "add", server.name, server.uri(port))

    def transactions(self, *options):
        return self.do("branches", "list", "--json", *options).json["transactions"]

    def start_daemon(self, *options):
        """Later commands connect to it. Returns its process."""
        with open(self.home / "daemon.log", "ab") as log:
            daemon = subprocess.Popen([self.programs / "indoubtd", "--databases", "--json", *options], env=self.environment,
                                      stdout=subprocess.PIPE, stderr=log)
        self.stack.enter_context(daemon)
        self.stack.callback(daemon.kill)
        line = daemon.stdout.readline() if select.select([daemon.stdout], [], [], TIMEOUT_S)[0] else b""
        if not line:
            raise AssertionError("indoubtd did not start: " + (self.home / "daemon.log").read_text())
        ready = json.loads(line)
        self.environment.update(INDOUBT_CONNECT=ready["address"], INDOUBT_TOKEN_FILE=ready["token_file"])
        return daemon
