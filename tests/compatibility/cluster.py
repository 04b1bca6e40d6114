# SPDX-License-Identifier: GPL-3.0-or-later
"""A private indoubtd, with command-line and gRPC access to it.

Commands use the names of release f1b8ada6, which later versions accept as aliases.
"""
import json
import select
import shlex
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

import grpc

TIMEOUT_S = 180  # only ends a run that hangs
MARA, VELO = "DE37900000010000471108", "LU289990000000471200"  # demo accounts at A and B


class Failure(Exception):
    pass


@dataclass
class Reply:
    exit_code: int
    json: object
    messages: str


def wait_for(what, condition, timeout_s=TIMEOUT_S):
    """Polls until the condition returns a true value, and returns that value."""
    deadline = time.monotonic() + timeout_s
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise Failure(f"timed out waiting for {what}")
        time.sleep(0.05)
    return value


def varint(number):
    return bytes([number]) if number < 0x80 else bytes([number & 0x7F | 0x80]) + varint(number >> 7)


def encode(fields):
    """Encodes {field number: integer, string, bytes or message}. Using numbers, not the .proto files, also freezes the numbers."""
    data = b""
    for number, value in fields.items():
        if isinstance(value, int):
            data += varint(number << 3) + varint(value)
            continue
        body = encode(value) if isinstance(value, dict) else value.encode() if isinstance(value, str) else value
        data += varint(number << 3 | 2) + varint(len(body)) + body
    return data


def decode(data):
    """Decodes one level of a message into {field number: list of integers or bytes}."""
    position = 0

    def take(count):
        nonlocal position
        position += count
        return data[position - count:position]

    def take_varint():
        byte = take(1)[0]
        return byte if byte < 0x80 else byte & 0x7F | take_varint() << 7

    fields = {}
    while position < len(data):
        number, wire_type = divmod(take_varint(), 8)
        if wire_type == 0:
            value = take_varint()
        elif wire_type == 2:
            value = take(take_varint())
        else:
            value = int.from_bytes(take(8 if wire_type == 1 else 4), "little", signed=True)
        fields.setdefault(number, []).append(value)
    return fields


class Cluster:
    """Owns a temporary directory, which is the home, runtime and working directory of both programs."""

    def __init__(self, daemon, ctl):
        self.daemon_program, self.ctl_program = daemon, ctl
        self._temporary = tempfile.TemporaryDirectory(prefix="indoubt-")
        self.directory = Path(self._temporary.name)
        self.data = self.directory / "data"
        self.daemon = None
        self.daemon_environment = {}
        self.environment = {"HOME": str(self.directory), "XDG_RUNTIME_DIR": str(self.directory), "TZ": "UTC", "LC_ALL": "C.UTF-8",
                            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "INDOUBT_ACTOR": "owner"}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.daemon:
            with self.daemon:
                self.daemon.kill()
        self._temporary.cleanup()

    def unpack(self, archive):
        self.data.mkdir(mode=0o700)
        subprocess.run(["tar", "-xzmf", archive, "-C", self.data, "--strip-components=1", "--no-same-owner"], check=True)

    def start(self, options=""):
        command = [self.daemon_program, "--data", self.data, "--json", "--prepare-timeout-ms", "600000", *shlex.split(options)]
        log = self.directory / "daemon.log"
        with open(log, "ab") as messages:
            self.daemon = subprocess.Popen(command, env=self.environment | self.daemon_environment, cwd=self.directory,
                                           stdout=subprocess.PIPE, stderr=messages)
        line = self.daemon.stdout.readline() if select.select([self.daemon.stdout], [], [], TIMEOUT_S)[0] else b""
        if b'"address"' not in line:
            raise Failure(f"indoubtd did not start: {line.decode()} {log.read_text()[-1000:]}")
        ready = json.loads(line)
        self.environment.update(INDOUBT_CONNECT=ready["address"], INDOUBT_TOKEN_FILE=ready["token_file"])
        return ready

    def stop(self):
        self.daemon.terminate()
        self.daemon.communicate(timeout=TIMEOUT_S)
        self.daemon = None

    def run(self, command):
        """Runs indoubtctl with --json. A leading "@ana" selects the token in the file ana.token."""
        words = shlex.split(command)
        if words[0].startswith("@"):
            words[:1] = ["--token-file", words[0][1:] + ".token"]
        done = subprocess.run([self.ctl_program, "--json", *words], env=self.environment, cwd=self.directory,
                              stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", timeout=TIMEOUT_S, check=False)
        try:
            document = json.loads(done.stdout) if done.stdout.strip() else None
        except json.JSONDecodeError:
            raise Failure(f"{command}: the output is not one JSON document: {done.stdout[:500]}") from None
        return Reply(done.returncode, document, done.stderr)

    def do(self, command, exit_code=0):
        """Runs a command that must end with the given exit code, and returns its JSON."""
        reply = self.run(command)
        if reply.exit_code != exit_code:
            raise Failure(f"{command}: exit code {reply.exit_code}: {json.dumps(reply.json)[:1000]} {reply.messages}")
        return reply.json

    def do_when_allowed(self, command):
        """Repeats a command that the state of the cluster rejects for a short time."""
        wait_for(command, lambda: self.run(command).exit_code == 0)

    def call(self, method, request, token=None):
        """Calls a unary method, by default with the owner's token. Returns the status code's name, the message and the decoded reply."""
        if token is None:
            token = Path(self.environment["INDOUBT_TOKEN_FILE"]).read_text().strip()
        with grpc.insecure_channel(self.environment["INDOUBT_CONNECT"]) as channel:
            try:
                reply = channel.unary_unary(f"/indoubt.v1.OperatorService/{method}")(
                    encode(request), metadata=[("authorization", f"Bearer {token}")] if token else [], timeout=TIMEOUT_S)
            except grpc.RpcError as error:
                return error.code().name, error.details(), {}
        return "OK", "", decode(reply)

    def token(self, user):
        return (self.directory / f"{user}.token").read_text().strip()

    def payment(self, name):
        return self.run(f"tx show {name}").json

    def wire_xid(self, name):
        """Returns the encoded Xid message of a payment, from ResolveReference."""
        return wait_for(f"the XID of {name}", lambda: self.call("ResolveReference", {1: name})[2].get(1))[0]

    def wait_for_payment(self, name, **facts):
        wait_for(f"{name} to have {facts}", lambda: facts.items() <= self.payment(name).items())

    def wait_for_branches(self, name, *states):
        wait_for(f"the branches of {name} to be {states}",
                 lambda: tuple(branch["state"] for branch in self.payment(name).get("branches", [])) == states)

    def wait_for_node(self, node, state):
        wait_for(f"{node} to be {state}", lambda: any(
            (row["node"], row["state"]) == (node, state) for row in self.run("node list").json.get("nodes", [])))

    def audit(self):
        return self.run("audit --each --limit 10000").json.get("orders", [])

    def wait_for_note(self, text, count=1, timeout_s=TIMEOUT_S):
        """Waits until the text occurs in so many rows of the audit log, written as "actor: action: reason"."""
        wait_for(f'"{text}" in the audit log', lambda: count <= sum(
            text in f"{row['actor']}: {row['action']}: {row['reason']}" for row in self.audit()), timeout_s)
