# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon whose participants B and C keep their accounts in two databases of one real server, or in two example services."""
import itertools
import re
import shutil
import sqlite3
import subprocess
import sys
from contextlib import ExitStack, closing, suppress
from pathlib import Path

from accounts.end_to_end.stores import MariadbStore, PostgresStore, decoded
from support.api import events, operator
from support.cases import ROOT, argument_parser, report
from support.checks import equal, eventually, matches
from support.failures import STORE_ERROR, TRANSIENT
from support.ports import free_port
from support.requirements import require
from xa.end_to_end.programs import Indoubt

NUMBERS = itertools.count(1)
OPENING = 100_000


class PostgresServer(PostgresStore):
    def standby(self, stack):
        """Returns a streaming standby."""
        other = PostgresServer(self.kind, "standby")
        stack.callback(other.close)
        other.password, other.directory = self.password, Path(shutil.copytree(self.directory, f"{self.directory}-{next(NUMBERS)}", ignore=lambda *_: ["data"]))
        if self.run_as:
            shutil.chown(other.directory, "postgres")
        other.run(self.program.with_name("pg_basebackup"), "-D", "data", "-R", "-N", "-c", "fast", "-d", f"host=127.0.0.1 port={self.port} user=bank password={self.password}")
        other.start()
        return other

    def has_replayed(self, primary):
        return self.sql(f"SELECT pg_last_wal_replay_lsn() >= '{primary.sql('SELECT pg_current_wal_lsn()')[0][0]}'")[0][0]

    def stop_replicating(self):
        self.sql("SELECT pg_promote()")

    def await_missing_standby(self, waits):
        self.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{'absent' if waits else ''}'", "SELECT pg_reload_conf()")

    def sessions(self, database):
        return self.sql(f"SELECT count(*) FROM pg_stat_activity WHERE application_name = 'indoubt' AND datname = '{database}'")[0][0]


class MysqlServer(MariadbStore):
    def __init__(self, kind, name):
        super().__init__(kind, name, tls=kind != "mariadb")
        self.number, self.source = next(NUMBERS), "master" if kind == "mariadb" else "source"

    def command(self):
        # With GTIDs, which are the default of MySQL 9, the server itself refuses the writes to MyISAM that Indoubt must notice.
        no_gtids = "--gtid-mode=OFF", "--enforce-gtid-consistency=OFF"
        own = [] if self.kind == "mariadb" else ["--sync-binlog=1", "--plugin-load-add=semisync_source.so", *no_gtids]
        return [*super().command(), "--log-bin=binlog", f"--server-id={self.number}", *own]

    def standby(self, stack):
        """Returns a replica of everything that happens from now on."""
        other = MysqlServer(self.kind, "replica")
        other.password = self.password
        stack.callback(other.close)
        other.create(1)
        settings = "{0}_HOST = '127.0.0.1', {0}_PORT = {1}, {0}_USER = 'bank', {0}_PASSWORD = '{2}', {0}_LOG_FILE = '{3}', {0}_LOG_POS = {4}"
        change = "CHANGE MASTER TO " if self.kind == "mariadb" else "CHANGE REPLICATION SOURCE TO SOURCE_SSL = 1, "
        other.sql(change + settings.format(self.source.upper(), self.port, self.password, *self.position()), "START REPLICA")
        return other

    def position(self):
        file, size = self.sql("SHOW BINARY LOGS")[-1][:2]
        return decoded(file), size

    def has_replayed(self, primary):
        return self.sql("SELECT {}_pos_wait('{}', {}, 60)".format(self.source, *primary.position()))[0][0] not in (None, -1)

    def stop_replicating(self):
        self.sql("STOP REPLICA", "RESET REPLICA ALL")

    def await_missing_standby(self, waits):
        self.sql(f"SET GLOBAL rpl_semi_sync_{self.source}_timeout = 3600000, GLOBAL rpl_semi_sync_{self.source}_enabled = {int(waits)}")

    def sessions(self, database):
        return self.sql(f"SELECT count(*) FROM information_schema.processlist WHERE user = 'bank' AND db = '{database}'")[0][0]


def start_server(stack, kind):
    server = (PostgresServer if kind.startswith("postgresql") else MysqlServer)(kind, kind)
    stack.callback(server.close)
    server.create(1)
    return server


class Pooler:
    """PgBouncer in transaction mode."""

    def __init__(self, site, size):
        require("pgbouncer")
        self.home, self.port, self.size = site.server, free_port(), size
        (self.home.directory / "users.txt").write_text(f'"bank" "{self.home.password}"\n')
        self.configure(self.home)
        process = self.home.spawn(shutil.which("pgbouncer", path="/usr/sbin:/usr/bin"), "pgbouncer.ini")
        site.stack.callback(process.wait)
        site.stack.callback(process.kill)

    def configure(self, server):
        (self.home.directory / "pgbouncer.ini").write_text(f"""[databases]
* = host=127.0.0.1 port={server.port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {self.port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users.txt
admin_users = bank
pool_mode = transaction
default_pool_size = {self.size}
""")

    def admin(self, *commands):
        with closing(sys.modules["psycopg2"].connect(self.home.uri(self.port), dbname="pgbouncer")) as client:
            client.autocommit = True
            return self.home.sql(*commands, client=client)

    def switch_to(self, server):
        """The clients stay connected."""
        def clients():
            return {row[5] for row in self.admin("SHOW CLIENTS") if row[2] != "pgbouncer"}

        self.configure(server)
        before = clients()
        self.admin("PAUSE", "RELOAD")
        kept = before & clients()
        self.admin("RESUME")
        return kept


class Database:
    accounts, journal = "indoubt_accounts", "indoubt_journal"

    def __init__(self, server):
        self.server, self.name, self.is_postgres = server, f"bank_{next(NUMBERS)}", isinstance(server, PostgresServer)
        server.sql(f"CREATE DATABASE {self.name}")

    def address(self, port=None):
        return self.server.uri(port).replace("/postgres?" if self.is_postgres else "/?", f"/{self.name}?")

    def connect(self):
        if self.is_postgres:
            client = sys.modules["psycopg2"].connect(self.address())
            client.autocommit = True
            return client
        client = self.server.connect()
        client.select_db(self.name)
        return client

    def sql(self, *statements):
        with closing(self.connect()) as client:
            return [tuple(map(decoded, row)) for row in self.server.sql(*statements, client=client)]

    def end_sessions(self, spared):
        if self.is_postgres:
            self.server.sql(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{self.name}' AND pid <> {spared}")
            return
        for session, in self.server.sql(f"SELECT id FROM information_schema.processlist WHERE db = '{self.name}' AND id <> {spared}"):
            with suppress(self.server.driver.OperationalError):  # It may have ended by itself.
                self.server.sql(f"KILL {session}")

    def tables(self):
        schema = "'public'" if self.is_postgres else "database()"
        return sorted(name for name, in self.sql(f"SELECT table_name FROM information_schema.tables WHERE table_schema = {schema}"))

    def balances(self):
        return dict(self.sql("SELECT account, balance_minor FROM indoubt_accounts"))

    def adjust(self, account, minor):
        self.sql(f"UPDATE indoubt_accounts SET balance_minor = balance_minor + {minor} WHERE account = '{account}'")

    def prepared(self):
        return [decoded(branch) for branch in self.server.prepared()]

    def dump(self, into=None):
        """Returns a function that restores the dump while Indoubt's connections stay open. PostgreSQL can restore it into another database."""
        if self.is_postgres:
            text = subprocess.check_output([self.server.program.with_name("pg_dump"), "--clean", "--if-exists", self.address()])
            return lambda: subprocess.run([self.server.program.with_name("psql"), "-q1", "-v", "ON_ERROR_STOP=1", (into or self).address()], input=text,
                                          check=True, stdout=subprocess.DEVNULL)
        copy = f"dump_{next(NUMBERS)}"
        self.sql(f"CREATE DATABASE {copy}", *(f"CREATE TABLE {copy}.{table} AS SELECT * FROM {table}" for table in (self.accounts, self.journal)))
        return lambda: self.sql(*(statement for table in (self.accounts, self.journal)
                                  for statement in (f"TRUNCATE {table}", f"INSERT INTO {table} SELECT * FROM {copy}.{table}")))

    def prune(self, keep=0):
        """The guide's statement, with a period that keeps only the newest rows."""
        newest = self.sql("SELECT branch FROM indoubt_journal WHERE prepared_at < '9000-01-01' ORDER BY prepared_at DESC")[:keep]
        self.sql("DELETE FROM indoubt_journal WHERE prepared_at < now() + INTERVAL '1' DAY" + "".join(f" AND branch <> '{one}'" for one, in newest))

    def ids(self):
        return [one for one, in self.sql("SELECT branch FROM indoubt_journal")]

    def forget(self, xid):
        self.sql(f"DELETE FROM indoubt_journal WHERE branch LIKE '%{xid}'")

    def forget_identity(self):
        self.sql("DELETE FROM indoubt_journal WHERE branch LIKE '%-store'")

    def book_twice(self):
        """Makes each procedure change a nostro account too, which Indoubt cannot see."""
        self.sql("INSERT INTO indoubt_accounts VALUES ('nostro', 'EUR', 0)")
        for name, sign in ("indoubt_debit", "-"), ("indoubt_credit", "+"):
            body = (f"UPDATE indoubt_accounts SET balance_minor = balance_minor {sign} p_amount WHERE account = p_account; "
                    f"UPDATE indoubt_accounts SET balance_minor = balance_minor - ({sign} p_amount) WHERE account = 'nostro';")
            self.replace_procedure(name, body)

    def replace_procedure(self, name, body):
        text = "text" if self.is_postgres else "VARBINARY(255)"
        head = f"PROCEDURE {name}(p_account {text}, p_currency text, p_amount bigint, p_kind text, p_branch text, p_reference text)"
        if self.is_postgres:
            return self.sql(f"CREATE OR REPLACE {head} LANGUAGE plpgsql AS $$ BEGIN {body} END $$")
        return self.sql(f"DROP PROCEDURE {name}", f"CREATE {head.replace(text, 'VARCHAR(255) CHARACTER SET utf8mb4')} BEGIN {body} END")


class Service:
    """One of the two examples."""
    accounts = "accounts"

    def __init__(self, site, language):
        self.file, self.port = site.directory / f"service-{next(NUMBERS)}.sqlite", free_port()
        examples = ROOT / "resources/examples/accounts"
        command = [sys.executable, "-B", examples / "python/service.py"] if language == "python" else [shutil.which("node"), examples / "node/service.js"]
        modules = {"NODE_PATH": str(site.programs.parent / "node-example/node_modules")}
        self.spawn = lambda: site.spawn(f"service-{next(NUMBERS)}", [*command, "--listen", f"127.0.0.1:{self.port}", "--db", self.file], modules)
        self.start()
        self.sql("DELETE FROM accounts")

    def start(self):
        self.process = self.spawn()
        self.process.wait_for_line("listening")

    def kill(self):
        self.process.kill()

    def address(self):
        return f"grpc://127.0.0.1:{self.port}"

    def sql(self, *statements):
        with closing(sqlite3.connect(self.file, timeout=60)) as database, database:
            return [database.execute(statement).fetchall() for statement in statements][-1]

    def tables(self):
        return self.ids()

    def balances(self):
        return dict(self.sql("SELECT name, balance FROM accounts"))

    def adjust(self, account, minor):
        self.sql(f"UPDATE accounts SET balance = balance + {minor} WHERE name = '{account}'")

    def prepared(self):
        return [branch for branch, in self.sql("SELECT id FROM branches WHERE state = 'prepared'")]

    def dump(self):
        copy = sqlite3.connect(":memory:")
        with closing(sqlite3.connect(self.file, timeout=60)) as database:
            database.backup(copy)

        def restore():
            with closing(sqlite3.connect(self.file, timeout=60)) as target:
                copy.backup(target)
        return restore

    def prune(self, keep=0):
        self.sql(f"DELETE FROM branches WHERE rowid IN (SELECT rowid FROM branches WHERE id IN (SELECT branch FROM legs) ORDER BY rowid DESC LIMIT -1 OFFSET {keep})")

    def ids(self):
        return [one for one, in self.sql("SELECT id FROM branches WHERE state = 'committed'")]

    def forget(self, xid):
        self.sql(f"DELETE FROM branches WHERE id LIKE '%{xid}'")

    def forget_identity(self):
        self.sql("DELETE FROM branches WHERE id LIKE '%-store'")


class Banks(Indoubt):
    """A has the ledger account `shop`. B has `alice` and `anna`, and C has `bob` and `bert`."""

    def __init__(self, stack, programs, kind, server):
        super().__init__(stack, programs, "--no-demo-accounts")
        self.stack, self.kind, self.server, self.data = stack, kind, server, self.directory / "data"

    def new_store(self):
        return Database(self.server) if self.server else Service(self, self.kind)

    def open(self, *options, port=None):
        self.b, self.c = self.new_store(), self.new_store()
        self.start(*(f"--accounts={node}={store.address(*filter(None, [port]))}" for node, store in (("B", self.b), ("C", self.c))), *options)
        for node, store, names in ("B", self.b, ("alice", "anna")), ("C", self.c, ("bob", "bert")):
            self.wait_for_state("in-step", node)
            store.sql(f"INSERT INTO {store.accounts} VALUES " + ", ".join(f"('{name}', 'EUR', {OPENING})" for name in names))
        self.do("account", "open", "shop", "--node", "A", "--balance", "1000")

    def compare(self, node="B"):
        return self.run("participant", "compare", node, "--json", "--limit", "1000").json

    def wait_for_state(self, state, node="B"):
        def reached():
            found = self.compare(node)
            assert found.get("state") == state, f"expected {state}, but found {found}"
            return found
        return eventually(reached, 60)

    def submit(self, key, minor, payer="alice", payee="bob", wait=operator.WAIT_APPLIED):
        amount = {"minor": minor, "currency": "EUR"}
        legs = [{"node": "A" if name == "shop" else "B" if name[0] == "a" else "C", "account": name, "kind": kind, "amount": amount}
                for name, kind in ((payer, "LEG_KIND_DEBIT"), (payee, "LEG_KIND_CREDIT"))]
        payment = {"idempotency_key": key, "refs": {"reference": key}, "amount": amount, "legs": legs,
                   "debtor": {"account": payer}, "creditor": {"account": payee}}
        return self.client.call("Submit", 120, payment=payment, wait=wait, allow_duplicate=True)

    def pay(self, key, minor, *parties):
        """Repeats the payment until it is booked, as a client would while a participant recovers."""
        eventually(lambda: (reply := self.submit(key, minor, *parties)).outcome == events.OUTCOME_COMMIT or equal(reply.text, "committed"), 60,
                   retrying=[TRANSIENT, STORE_ERROR])

    def aborts(self, key, minor, *parties):
        reply = self.submit(key, minor, *parties)
        equal(reply.outcome, events.OUTCOME_ABORT)
        return reply.text

    def hold(self, key, minor, rule="hold COMMIT always"):
        """Returns when both stores have prepared the payment."""
        self.do("fault", "add", rule)
        self.submit(key, minor, wait=operator.WAIT_NONE)
        eventually(lambda: equal([node.in_doubt for name, node in self.client.nodes().items() if name in "BC"], [1, 1]), 60)

    def alerts(self, pattern):
        eventually(lambda: matches(pattern, self.run("alerts")), 60)

    def has(self, **changes):
        """The balances of both stores differ from their opening by exactly these amounts."""
        def found():
            return {name: balance - OPENING for store in (self.b, self.c) for name, balance in store.balances().items()
                    if balance != OPENING and name != "nostro"}
        eventually(lambda: equal(found(), changes), 60)


def run_cases(description, cases):
    """`cases` maps a pattern for the kinds of store to their cases."""
    parser = argument_parser(description, sum(cases.values(), []))
    parser.add_argument("kind", choices=["postgresql", "postgresql-18", "mariadb", "mysql-8", "mysql-9", "python", "node"])
    arguments = parser.parse_args()
    with ExitStack() as servers:
        server = None if arguments.kind in ("python", "node") else start_server(servers, arguments.kind)
        for case in arguments.only or [case for kinds, some in cases.items() if re.match(kinds, arguments.kind) for case in some]:
            report(case.__name__)
            with ExitStack() as stack:
                case(Banks(stack, arguments.bin, arguments.kind, server))
    report("All cases have passed.")
