# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs accounts services and `indoubtctl participant check` for the tests in this folder."""
import contextlib
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
from pathlib import Path

from support.cases import ROOT
from support.checks import PATIENCE_S, equal
from support.ports import free_port
from support.process import Process
from support.requirements import require, require_modules

require("protoc", path=None)
require_modules("grpc", "google.protobuf")
import grpc

EXAMPLES = ROOT / "resources/examples/accounts"
BIN = Path(os.environ.get("INDOUBT_BIN", ROOT / "build/release/bin"))
NODE_MODULES = BIN.parent / "node-example/node_modules"  # installed by packaging/test.sh --all
OPENING = {"alice": 100000, "bob": 100000}

sys.path.append(str(EXAMPLES / "python"))
import service as example

pb = example.load_messages()
PYTHON = [sys.executable, "-B", EXAMPLES / "python/service.py"]
NODE = ["env", f"NODE_PATH={NODE_MODULES}", "node", EXAMPLES / "node/service.js"]


class Service:
    def __init__(self, test, *command):
        self.directory = Path(test.enterContext(tempfile.TemporaryDirectory()))
        self.listen = f"127.0.0.1:{free_port()}"
        self.address = f"grpc://{self.listen}"
        self.command = [*command, "--listen", self.listen, "--db", self.directory / "db"]
        self.start()
        test.addCleanup(self.kill)

    def start(self):
        self.process = Process(self.command, self.directory / "log", self.directory / "output", env=os.environ)
        equal(self.process.wait_for_line(), f"listening on {self.listen}")

    def kill(self):
        self.process.kill()

    def restart(self):
        self.kill()
        self.start()

    def sql(self, statement, *values):
        with contextlib.closing(sqlite3.connect(self.directory / "db", PATIENCE_S, isolation_level=None)) as db:
            return db.execute(statement, values).fetchall()

    def balances(self):
        return dict(self.sql("SELECT name, balance FROM accounts"))

    def prepared(self):
        return {branch for (branch,) in self.sql("SELECT id FROM branches WHERE state = 'prepared'")}

    def call(self, name, **fields):
        method = pb.DESCRIPTOR.services_by_name["Accounts"].methods_by_name[name]
        request = getattr(pb, method.input_type.name)(**fields).SerializeToString()
        with grpc.insecure_channel(self.listen, [("grpc.enable_http_proxy", 0)]) as channel:
            reply = channel.unary_unary(f"/indoubt.v1.Accounts/{name}")(request, PATIENCE_S, wait_for_ready=True)
        return getattr(pb, method.output_type.name).FromString(reply)

    def prepare(self, branch, *legs, currency="EUR"):
        reply = self.call("Prepare", branch_id=branch, legs=[dict(account=name, amount_minor=minor, currency=currency) for name, minor in legs])
        return "YES" if reply.vote == reply.VOTE_YES else pb.PrepareReply.Reason.Name(reply.reason)


class Check:
    """One run of the command. `at_prompt` gets its process when it asks for the restart."""

    def __init__(self, address, *options, at_prompt=None, env=None):
        command = [BIN / "indoubtctl", "participant", "check", address, "--yes", "--json", *options]
        pipes = dict(stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=env)
        with subprocess.Popen(command + ["--restart-prompt"] * bool(at_prompt), **pipes) as process:
            if at_prompt and any("press Enter" in line for line in process.stderr):
                at_prompt(process)
            self.output, self.messages = process.communicate("\n", PATIENCE_S)
        self.code, self.report = process.returncode, json.loads(self.output)

    def rules(self, status):
        return [rule["rule"] for rule in self.report["rules"] if rule["status"] == status]
