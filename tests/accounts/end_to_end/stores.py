# SPDX-License-Identifier: GPL-3.0-or-later
"""The three kinds of external accounts, each behind a pausing proxy, with clients that share no code with Indoubt."""
import sqlite3
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from hosts.workload import ACCOUNTS, OPENING_MINOR
from support.api import grpc, local_channel
from support.cases import ROOT
from support.ports import free_port
from support.process import Process
from xa.end_to_end.proxy import Proxy
from xa.end_to_end.servers import Mysql, Postgres


def decoded(value):
    return value.decode() if isinstance(value, bytes) else value


class Store:
    table, columns = "indoubt_accounts", "account, balance_minor"

    def open_accounts(self, *names):
        names = names or [f"{self.name}-{number:06}" for number in range(1, ACCOUNTS + 1)]
        self.sql(f"INSERT INTO {self.table} VALUES " + ", ".join(f"('{name}', 'EUR', {OPENING_MINOR})" for name in names))

    def changes(self):
        """Maps (node, account) to the change of its committed balance."""
        rows = self.sql(f"SELECT {self.columns} FROM {self.table}")
        return {(self.name, decoded(account)): balance - OPENING_MINOR for account, balance in rows if balance != OPENING_MINOR}


class PostgresStore(Store, Postgres):
    statements = {"Prepare": "PREPARE TRANSACTION", "Commit": "COMMIT PREPARED", "Abort": "ROLLBACK PREPARED"}

    def command(self):
        return [*super().command(), "--fsync=on", "--max_prepared_transactions=200"]

    def address(self):
        return self.uri(self.proxy.port)


class MariadbStore(Store, Mysql):
    statements = {"Prepare": "XA PREPARE", "Commit": "XA COMMIT", "Abort": "XA ROLLBACK"}

    def address(self):
        return self.uri(self.proxy.port).replace("/?", "/bank?")


class ServiceProxy(Proxy):
    """Its statements are the names of the methods. `replies` maps such a name to a function that answers instead of the service."""

    def __init__(self, service):
        self.lock, self.statements, self.breakpoint, self.replies = threading.Lock(), [], None, {}
        self.service = service
        self.server = grpc.server(ThreadPoolExecutor(64))
        handlers = {name: grpc.unary_unary_rpc_method_handler(lambda request, context, name=name: self._call(name, request, context))
                    for name in ("Prepare", "Commit", "Abort", "Recover", "Book", "ListCommitted")}
        self.server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("indoubt.v1.Accounts", handlers)])
        self.port = self.server.add_insecure_port("127.0.0.1:0")
        self.server.start()

    def _call(self, name, request, context):
        point = self._reached(name)
        if reply := self.replies.get(name):
            return reply(request, context)
        try:
            if not point or point.after or point.action():
                reply = self.service.call(name, request)
                if not point or not point.after or point.action():
                    return reply
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.DATA_LOSS:
                context.abort(error.code(), error.details())
        return context.abort(grpc.StatusCode.UNAVAILABLE, "the connection broke")


class ServiceStore(Store):
    """The Python example."""
    table, columns = "accounts", "name, balance"
    statements = {name: name for name in ("Prepare", "Commit", "Abort")}

    def __init__(self, name, file, port):
        self.name, self.file, self.port = name, file, port

    def start(self):
        command = [sys.executable, "-B", ROOT / "resources/examples/accounts/python/service.py", "--listen", f"127.0.0.1:{self.port}", "--db", self.file]
        self.process = Process(command, self.file.with_suffix(".log"))
        self.process.wait_for_line("listening")
        self.sql("DELETE FROM accounts WHERE name IN ('alice', 'bob')")
        self.channel = local_channel(f"127.0.0.1:{self.port}")

    def kill(self):
        self.process.kill()

    def address(self):
        return f"grpc://127.0.0.1:{self.proxy.port}"

    def call(self, name, request):
        return self.channel.unary_unary(f"/indoubt.v1.Accounts/{name}")(request, 30)

    def sql(self, *statements):
        with closing(sqlite3.connect(self.file, timeout=60)) as database, database:
            return [database.execute(statement).fetchall() for statement in statements][-1]

    def prepared(self):
        return [branch for branch, in self.sql("SELECT id FROM branches WHERE state = 'prepared'")]


def start_stores(stack):
    """Returns the stores by node."""
    stores = {"B": PostgresStore("postgresql", "B"), "C": MariadbStore("mariadb", "C", tls=False)}
    for server in stores.values():
        stack.callback(server.close)
        server.create(1)
        server.proxy = Proxy(server)
    directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="indoubt-test-service-")))
    service = stores["D"] = ServiceStore("D", directory / "accounts.sqlite", free_port())
    service.start()
    stack.callback(service.kill)
    service.proxy = ServiceProxy(service)
    stack.callback(service.proxy.server.stop, 0)
    return stores


def accounts_options(stores):
    return ["--participants", "4", *(f"--accounts={node}={store.address()}" for node, store in stores.items())]
