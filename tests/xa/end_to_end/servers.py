# SPDX-License-Identifier: GPL-3.0-or-later
"""Private PostgreSQL, MariaDB and MySQL servers, and clients for them that share no code with Indoubt.

Every server has the table `account`. A transfer changes the account with its own number, so transfers never wait for each other.
"""
import base64
import importlib
import os
import secrets
import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from urllib.parse import quote

from support.checks import PATIENCE_S, wait_for
from support.ports import free_port
from support.requirements import require_modules, skip

OPENING_BALANCE = 1000
FORMAT_ID = 4711


def conda_programs(kind):
    """The same directory as in tests/xa/server_kinds.h."""
    cache = Path("/var/cache" if os.geteuid() == 0 else os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return Path(os.environ.get("INDOUBT_TEST_SERVERS") or cache / "indoubt-test-servers") / kind / "bin"


class Server:
    """The tests kill processes, not the machine, so the servers need not sync their files."""

    def __init__(self, kind, name, program):
        if not program.exists():
            skip(f"{kind} is not installed: there is no {program}; see packaging/test.sh --all")
        require_modules(self.driver_name)  # Short tests import this file but start no server.
        self.driver = importlib.import_module(self.driver_name)
        self.kind, self.name, self.program = kind, name, program
        self.port, self.password = free_port(), secrets.token_hex(16)
        self.directory = self.process = self.client = None

    def create(self, accounts):
        self.directory = Path(tempfile.mkdtemp(prefix="indoubt-test-server-"))
        self.initialise()
        self.start()
        self.sql("CREATE TABLE account (id int PRIMARY KEY, cents bigint NOT NULL)")
        self.sql("INSERT INTO account VALUES " + ", ".join(f"({number}, {OPENING_BALANCE})" for number in range(accounts)))

    def spawn(self, *command):
        with open(self.directory / "log", "ab") as log:
            return subprocess.Popen(["setpriv", *self.run_as, "--pdeathsig", self.stop_signal.name, *command], stdout=log, stderr=log,
                                    stdin=subprocess.DEVNULL, cwd=self.directory)

    def run(self, *command):
        if self.spawn(*command).wait(PATIENCE_S) != 0:
            raise AssertionError((self.directory / "log").read_text(errors="replace"))

    def start(self):
        def connected():
            if self.process.poll() is not None:
                raise AssertionError((self.directory / "log").read_text(errors="replace"))
            try:
                return self.connect()
            except self.driver.OperationalError:
                return None

        self.process = self.spawn(*self.command())
        self.client = wait_for(self.kind, connected)

    def kill(self):
        """Sends SIGKILL to the server and to the processes that it has started."""
        pid = self.process.pid
        os.kill(pid, signal.SIGSTOP)
        children = [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]
        for child in children:
            os.kill(child, signal.SIGKILL)
        for child in children:  # a stopped parent does not collect them
            wait_for("the end of a process", lambda: Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split()[0] == "Z")
        self.process.kill()
        self.process.wait()

    def close(self):
        if self.process:
            self.process.send_signal(self.stop_signal)
            self.process.wait()
        if self.directory:
            shutil.rmtree(self.directory)

    def sql(self, *statements, client=None):
        with (client or self.client).cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
            return list(cursor.fetchall()) if cursor.description else []

    def change(self, number):
        """How much the committed balance of an account has changed."""
        return self.sql(f"SELECT cents FROM account WHERE id = {number}")[0][0] - OPENING_BALANCE


class Postgres(Server):
    driver_name = "psycopg2"
    stop_signal = signal.SIGQUIT  # after SIGKILL, its shared memory would stay
    run_as = ["--reuid=postgres", "--regid=postgres", "--clear-groups"] if os.geteuid() == 0 else []

    def __init__(self, kind, name):
        debian = max(Path("/usr/lib/postgresql").glob("*/bin"), default=Path("/usr/lib/postgresql"))
        super().__init__(kind, name, (debian if kind == "postgresql" else conda_programs(kind)) / "postgres")

    def initialise(self):
        (self.directory / "password").write_text(self.password)
        (self.directory / "pgpass").write_text(f"127.0.0.1:*:*:bank:{self.password}\n")
        (self.directory / "pgpass").chmod(0o600)
        if self.run_as:
            shutil.chown(self.directory, "postgres")
            shutil.chown(self.directory / "password", "postgres")
        self.run(self.program.with_name("initdb"), "-D", "data", "-U", "bank", "-A", "scram-sha-256", "--pwfile=password", "-N", "-E", "UTF8",
                 "--locale=C")

    def command(self):
        return [self.program, "-D", "data", f"--port={self.port}", "--listen_addresses=127.0.0.1", "--unix_socket_directories=",
                "--max_prepared_transactions=12000", "--shared_buffers=32MB", "--fsync=off"]

    def connect(self, autocommit=True):
        client = self.driver.connect(self.uri())
        client.autocommit = autocommit
        return client

    def uri(self, port=None):
        return f"postgresql://bank@127.0.0.1:{port or self.port}/postgres?passfile={quote(str(self.directory / 'pgpass'))}"

    def jdbc_url(self):
        return f"jdbc:postgresql://127.0.0.1:{self.port}/postgres?user=bank&password={self.password}"

    def gid(self, global_id):
        return "_".join([str(FORMAT_ID), *(base64.b64encode(part.encode()).decode() for part in (global_id, self.name))])

    def prepare(self, global_id, number, cents):
        self.sql(f"BEGIN; UPDATE account SET cents = cents + {cents} WHERE id = {number}; PREPARE TRANSACTION '{self.gid(global_id)}'")

    def prepared(self):
        return [gid for gid, in self.sql("SELECT gid FROM pg_prepared_xacts")]

    def is_prepared(self, global_id):
        return self.gid(global_id) in self.prepared()


class Mysql(Server):
    """MySQL or MariaDB."""
    driver_name = "pymysql"
    stop_signal = signal.SIGKILL
    run_as = []

    def __init__(self, kind, name, tls):
        super().__init__(kind, name, Path("/usr/sbin/mariadbd") if kind == "mariadb" else conda_programs(kind) / "mysqld")
        self.tls = tls

    def options(self):
        return ["--no-defaults", f"--datadir={self.directory / 'data'}", f"--tmpdir={self.directory}", "--innodb-flush-method=nosync",
                "--innodb-buffer-pool-size=32M", *(["--user=root"] if os.geteuid() == 0 else []),
                "--innodb-log-file-size=16M" if self.kind == "mariadb" else "--innodb-redo-log-capacity=32M"]

    def initialise(self):
        (self.directory / "client.cnf").write_text(f"[client]\npassword={self.password}\n")
        (self.directory / "start.sql").write_text(f"CREATE USER IF NOT EXISTS bank@'127.0.0.1' IDENTIFIED BY '{self.password}';\n"
                                                  "GRANT ALL ON *.* TO bank@'127.0.0.1';\n"
                                                  "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';\n"
                                                  "CREATE DATABASE IF NOT EXISTS bank;\n")
        if self.kind == "mariadb":
            self.run("mariadb-install-db", *self.options(), "--skip-test-db", "--auth-root-authentication-method=normal")
        else:
            self.run(self.program, *self.options(), "--initialize-insecure")

    def command(self):
        own = [] if self.kind == "mariadb" else ["--mysqlx=OFF", "--sync-binlog=0", *([] if self.tls else ["--tls-version="])]
        return [self.program, *self.options(), *own, f"--port={self.port}", "--bind-address=127.0.0.1", "--skip-name-resolve",
                f"--socket={self.directory / 'socket'}", f"--init-file={self.directory / 'start.sql'}"]

    def connect(self):
        return self.driver.connect(unix_socket=str(self.directory / "socket"), user="root", database="bank", autocommit=True, use_unicode=False)

    def uri(self, port=None):
        scheme = "mariadb" if self.kind == "mariadb" else "mysql"
        return f"{scheme}://bank@127.0.0.1:{port or self.port}/?defaults-file={quote(str(self.directory / 'client.cnf'))}"

    def jdbc_url(self):
        return f"jdbc:mariadb://127.0.0.1:{self.port}/bank?user=bank&password={self.password}&allowPublicKeyRetrieval=true"

    def prepare(self, global_id, number, cents):
        xid = f"'{global_id}', '{self.name}', {FORMAT_ID}"
        with self.connect() as client:
            self.sql(f"XA START {xid}", f"UPDATE account SET cents = cents + {cents} WHERE id = {number}", f"XA END {xid}",
                     f"XA PREPARE {xid}", client=client)
            session = client.thread_id()
        while self.sql(f"SELECT 1 FROM information_schema.processlist WHERE id = {session}"):  # until then, the session owns the branch
            time.sleep(0.001)

    def prepared(self):
        return [data[:length] for _, length, _, data in self.sql("XA RECOVER")]

    def is_prepared(self, global_id):
        return global_id.encode() in self.prepared()


def start_servers(stack, kinds, accounts, tls=True):
    """`kinds` maps the names of the servers to their kinds. `stack` is a contextlib.ExitStack, which removes them."""
    servers = [Postgres(kind, name) if kind.startswith("postgresql") else Mysql(kind, name, tls) for name, kind in kinds.items()]
    for server in servers:
        stack.callback(server.close)
        server.create(accounts)
        print(f"{server.name}: {server.sql('SELECT version()')[0][0][:40]!r}", flush=True)
    return servers
