# SPDX-License-Identifier: GPL-3.0-or-later
"""Accounts in SQLite, served as indoubt.v1.Accounts. See guides/own-service.md in the manual."""
# Install: apt install python3-grpcio python3-protobuf protobuf-compiler, or: pip install grpcio-tools
import argparse
import importlib.util
import re
import sqlite3
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc  # type: ignore

PROTO = "proto/indoubt/v1/accounts_service.proto"
SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;  -- A reply must survive a power failure.
CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, currency TEXT NOT NULL, balance INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS branches (id TEXT PRIMARY KEY, state TEXT NOT NULL, reference TEXT);
CREATE TABLE IF NOT EXISTS legs (branch TEXT NOT NULL, account TEXT NOT NULL, amount INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS branches_by_state ON branches (state);
CREATE INDEX IF NOT EXISTS legs_by_branch ON legs (branch);
CREATE VIEW IF NOT EXISTS holds AS SELECT legs.* FROM branches JOIN legs ON branch = id WHERE state = 'prepared';
INSERT OR IGNORE INTO accounts VALUES ('alice', 'EUR', 100000), ('bob', 'EUR', 100000);
"""
Reply = dict[str, Any]


class Accounts:
    """Each call runs in one SQLite transaction, which is committed before the reply is sent."""

    def __init__(self, file: str) -> None:
        self.db = sqlite3.connect(file, check_same_thread=False)
        self.db.executescript(SCHEMA)

    def prepare(self, request: Any) -> Reply:
        self.db.execute("INSERT INTO branches VALUES (?, 'prepared', ?)", (request.branch_id, request.payment.reference))
        for leg in request.legs:
            self.db.execute("INSERT INTO legs VALUES (?, ?, ?)", (request.branch_id, leg.account, leg.amount_minor))
            if refusal := self.check(leg):
                self.db.rollback()
                return {"vote": "VOTE_NO", **refusal}
        return {"vote": "VOTE_YES"}

    def check(self, leg: Any) -> Reply | None:
        """The balance must stay valid whichever prepared branches commit. The holds include this leg."""
        account = self.db.execute("SELECT currency, balance FROM accounts WHERE name = ?", (leg.account,)).fetchone()
        if leg.bank:
            return {"reason": "REASON_UNKNOWN_ACCOUNT", "text": f"there are no accounts of bank {leg.bank} here"}
        if not account:
            return {"reason": "REASON_UNKNOWN_ACCOUNT", "text": f"there is no account {leg.account}"}
        currency, balance = account
        if currency != leg.currency:
            return {"reason": "REASON_WRONG_CURRENCY", "text": f"{leg.account} is in {currency}"}
        holds = [amount for (amount,) in self.db.execute("SELECT amount FROM holds WHERE account = ?", (leg.account,))]
        if leg.amount_minor < 0 and balance + sum(amount for amount in holds if amount < 0) < 0:
            return {"reason": "REASON_INSUFFICIENT_FUNDS", "text": f"{leg.account} has insufficient funds"}
        if balance + sum(amount for amount in holds if amount > 0) >= 2**63:
            return {"reason": "REASON_OVER_MAXIMUM_BALANCE", "text": f"the balance of {leg.account} would overflow"}
        return None

    def commit(self, request: Any) -> Reply:
        for leg in self.db.execute("SELECT amount, account FROM holds WHERE branch = ?", (request.branch_id,)).fetchall():
            self.db.execute("UPDATE accounts SET balance = balance + ? WHERE name = ?", leg)
        return self.end(request.branch_id, "committed")

    def abort(self, request: Any) -> Reply:
        return self.end(request.branch_id, "aborted")

    def recover(self, request: Any) -> Reply:
        prepared = {branch for (branch,) in self.db.execute("SELECT id FROM branches WHERE state = 'prepared'")}
        ended = [{"branch_id": branch, "outcome": self.outcome(branch)} for branch in request.expected if branch not in prepared]
        return {"prepared": list(prepared), "ended": ended}

    def book(self, request: Any) -> Reply:
        """Book and ListCommitted are optional."""
        (state,) = self.db.execute("SELECT max(state) FROM branches WHERE id = ?", (request.branch_id,)).fetchone()
        if state == "committed":
            return {"vote": "VOTE_YES"}
        if state == "prepared":
            return {"vote": "VOTE_NO", "reason": "REASON_DECLINED", "text": "the branch is still prepared"}
        self.db.execute("DELETE FROM branches WHERE id = ?", (request.branch_id,))
        self.db.execute("DELETE FROM legs WHERE branch = ?", (request.branch_id,))
        reply = self.prepare(request)
        if reply["vote"] == "VOTE_YES":
            self.commit(request)
        return reply

    def list_committed(self, request: Any) -> Reply:
        if request.ids:
            committed = [branch for branch in request.ids if self.is_committed(branch)]
            found = [self.db.execute("SELECT id, reference FROM branches WHERE id = ?", (one,)).fetchone() for one in committed if request.describe]
            return {"committed": committed, "details": [{"branch_id": branch, "reference": reference} for branch, reference in found]}
        rows = self.db.execute("SELECT id FROM branches WHERE id > ? AND id < ? AND +state = 'committed' ORDER BY id LIMIT ?",
                               (request.after, request.before, request.limit))
        return {"committed": [branch for (branch,) in rows]}

    def end(self, branch: str, state: str) -> Reply:
        self.db.execute("UPDATE branches SET state = ? WHERE id = ? AND state = 'prepared'", (state, branch))
        return {"outcome": self.outcome(branch)}

    def outcome(self, branch: str) -> str:
        return "BRANCH_OUTCOME_COMMITTED" if self.is_committed(branch) else "BRANCH_OUTCOME_ABORTED"

    def is_committed(self, branch: str) -> bool:
        return bool(self.db.execute("SELECT 1 FROM branches WHERE id = ? AND state = 'committed'", (branch,)).fetchone())


def load_messages() -> Any:
    """Compiles the contract. A real service does this in its build."""
    found = [folder / PROTO for folder in Path(__file__).resolve().parents if (folder / PROTO).exists()]
    if not found:
        sys.exit(f"cannot find {PROTO}; copy Indoubt's proto folder next to this file")
    protoc = [sys.executable, "-m", "grpc_tools.protoc"] if importlib.util.find_spec("grpc_tools") else ["protoc"]
    with tempfile.TemporaryDirectory() as output:
        subprocess.run([*protoc, "-I.", f"--python_out={output}", found[0].name], cwd=found[0].parent, check=True)
        sys.path.append(output)
        messages = importlib.import_module("accounts_service_pb2")
        sys.path.remove(output)
    return messages


def handler(accounts: Accounts, messages: Any, method: Any) -> Any:
    def handle(request: Any, context: Any) -> Any:
        with accounts.db:
            accounts.db.execute("BEGIN IMMEDIATE")
            if not all(map(accounts.is_committed, getattr(request, "required", []))):
                context.abort(grpc.StatusCode.DATA_LOSS, "this database lacks a branch that the participant has committed")
            reply = getattr(accounts, re.sub("(?<=.)([A-Z])", r"_\1", method.name).lower())(request)
        return getattr(messages, method.output_type.name)(**reply).SerializeToString()

    return grpc.unary_unary_rpc_method_handler(handle, getattr(messages, method.input_type.name).FromString)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--listen", default="127.0.0.1:50051", metavar="HOST:PORT")
    parser.add_argument("--db", required=True, metavar="FILE", help="must be the same file after a restart")
    for name in ("--cert", "--key", "--ca"):
        parser.add_argument(name, type=Path, metavar="FILE", help="for mutual TLS")
    options = parser.parse_args()
    host, tls = options.listen.rpartition(":")[0], (options.cert, options.key, options.ca)
    if not all(tls) and (any(tls) or host not in ("127.0.0.1", "localhost", "[::1]")):
        parser.error("listen on 127.0.0.1:PORT, or pass --cert, --key and --ca")

    accounts, messages = Accounts(options.db), load_messages()
    service = messages.DESCRIPTOR.services_by_name["Accounts"]
    handlers = {method.name: handler(accounts, messages, method) for method in service.methods}
    # One thread is enough, because no call waits for another branch.
    server = grpc.server(ThreadPoolExecutor(1), options=[("grpc.so_reuseport", 0)])
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler(service.full_name, handlers)])
    if all(tls):
        cert, key, ca = (file.read_bytes() for file in tls)
        port = server.add_secure_port(options.listen, grpc.ssl_server_credentials([(key, cert)], ca, require_client_auth=True))
    else:
        port = server.add_insecure_port(options.listen)
    server.start()
    print(f"listening on {host}:{port}", flush=True)
    try:
        server.wait_for_termination()
    except KeyboardInterrupt:
        server.stop(1).wait()


if __name__ == "__main__":
    main()
