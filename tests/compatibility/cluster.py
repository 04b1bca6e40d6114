# SPDX-License-Identifier: GPL-3.0-or-later
"""A private indoubtd, with command-line and gRPC access to it."""
import json
import re
import shlex
import subprocess

from support.checks import PATIENCE_S, wait_for
from support.daemon import Daemon
from support.failures import record_call
from support.requirements import require_modules

require_modules("grpc")
import grpc

TIMEOUT_S = PATIENCE_S
MARA, VELO = "DE37900000010000471108", "LU289990000000471200"  # demo accounts at A and B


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


CLOSED_BY_ITSELF = "the forced outcome agrees with the decision"


def without_built_in_alerts(rows):
    """The releases did not log these alerts, and whether one has fired yet depends on the speed of the machine.

    The same holds for the cases that close by themselves.
    """
    return [row for row in rows if not re.fullmatch(r"rule [a-z-]+\.[\w.]+", row["actor"]) and row.get("reason") != CLOSED_BY_ITSELF]


class Cluster(Daemon):
    actor, fixed_options = "owner", ("--prepare-timeout-ms", 600_000)
    starts_on_entry, connects_explicitly = False, True

    def unpack(self, archive):
        self.data.mkdir(mode=0o700)
        subprocess.run(["tar", "-xzmf", archive, "-C", self.data, "--strip-components=1", "--no-same-owner"], check=True)

    def start(self, options=""):
        return super().start(*shlex.split(options))

    def run(self, command):
        """Runs indoubtctl with --json. A leading "@ana" selects the token in the file ana.token."""
        words = shlex.split(command)
        if words[0].startswith("@"):
            words[:1] = ["--token-file", words[0][1:] + ".token"]
        reply = self.execute([self.ctl_program, "--json", *words])
        try:
            reply.json = json.loads(reply.output) if reply.output.strip() else None
        except json.JSONDecodeError:
            raise AssertionError(f"{command}: the output is not one JSON document: {reply.output[:500]}") from None
        return reply

    def do(self, command, exit_code=0):
        """Runs a command that must end with the given exit code, and returns its JSON."""
        reply = self.run(command)
        assert reply.exit_code == exit_code, f"{command}: exit code {reply.exit_code}: {reply.output[:1000]} {reply.messages}"
        return reply.json

    def do_when_allowed(self, command, retrying="FAILED_PRECONDITION"):
        """Repeats a command that the state of the cluster rejects for a short time. The releases word their errors differently."""
        wait_for(command, lambda: self.run(command).exit_code == 0, retrying=retrying)

    def call(self, method, request, token=None):
        """Calls a unary method, by default with the owner's token. Returns the status code's name, the message and the decoded reply."""
        if token is None:
            token = self.owner_token
        with grpc.insecure_channel(self.environment["INDOUBT_CONNECT"]) as channel:
            try:
                reply = channel.unary_unary(f"/indoubt.v1.OperatorService/{method}")(
                    encode(request), metadata=[("authorization", f"Bearer {token}")] if token else [], timeout=TIMEOUT_S)
            except grpc.RpcError as error:
                record_call(method, error.code().name, error.details())
                return error.code().name, error.details(), {}
        return "OK", "", decode(reply)

    def token(self, user):
        return self.read_token(f"{user}.token")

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
            text in f"{row['actor']}: {row['action']}: {row['reason']}" for row in self.audit()), patience_s=timeout_s)


class ComparedCluster(Cluster):
    """A cluster whose answers are compared with those of a release."""

    def run(self, command):
        reply = super().run(command)
        if command.startswith("audit") and reply.exit_code == 0:
            reply.json["orders"] = without_built_in_alerts(reply.json["orders"])
        return reply
