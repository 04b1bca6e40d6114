# SPDX-License-Identifier: GPL-3.0-or-later
"""A database administrator's routine work on a bank's database: table maintenance, restarts and standbys."""
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from banks import run_cases, start_server
from support.api import events, grpc
from support.checks import equal, eventually, matches

PATIENT, CONFIRMED = ("--prepare-timeout-ms", "600000"), ("--yes", "--reason", "test")


def statements_for(site):
    if site.b.is_postgres:
        return ["VACUUM FULL indoubt_journal"]
    return ["OPTIMIZE TABLE indoubt_journal", "CREATE INDEX by_time_{number} ON indoubt_journal (prepared_at, branch)"]


def begin_maintenance(site, statement):
    """Returns the session's number and a future, once the statement waits for a lock. It would wait for an hour."""
    client = site.b.connect()
    site.stack.callback(client.close)
    run = lambda *statements: site.server.sql(*statements, client=client)
    if site.b.is_postgres:
        (session,), = run("SELECT pg_backend_pid()")
        waiting = f"SELECT 1 FROM pg_locks WHERE pid = {session} AND NOT granted"
        end = f"SELECT pg_terminate_backend({session})"
    else:
        (session,), = run("SET lock_wait_timeout = 3600, innodb_lock_wait_timeout = 3600", "SELECT connection_id()")
        waiting = f"SELECT 1 FROM information_schema.processlist WHERE id = {session} AND command = 'Query' AND time >= 1"
        end = f"KILL {session}"
    done = site.stack.enter_context(ThreadPoolExecutor(1)).submit(run, statement)
    site.stack.callback(lambda: done.done() or site.server.sql(end))
    eventually(lambda: site.server.sql(waiting), 60)
    return session, done


def maintenance_ends_when_its_branch_is_decided(site):
    site.open(*PATIENT)
    site.pay("first", 1)
    paid = 1
    for number, (statement, restarts) in enumerate((one, restarts) for one in statements_for(site) for restarts in (False, True)):
        site.hold(f"held-{number}", 20)
        time.sleep(1.5)  # MariaDB's branch leaves its connection after a second.
        if restarts:
            site.kill()
        _, done = begin_maintenance(site, statement.format(number=number))
        site.start() if restarts else site.do("fault", "clear")
        assert "error" not in str(done.result(60)).lower(), done.result()
        site.pay(f"after-{number}", 1)
        paid += 21
        site.has(alice=-paid, bob=paid)


def the_alert_names_the_session(site, lock_timeout_ms=1000, reconnects=False, is_open=False):
    if not is_open:
        site.open(*PATIENT, "--lock-timeout-ms", str(lock_timeout_ms))
    site.hold("held", 20)
    time.sleep(1.5)
    session, done = begin_maintenance(site, statements_for(site)[0])
    if reconnects:
        site.b.end_sessions(spared=session)
    matches(f"session {session} of user", site.aborts("blocked", 1, "anna", "shop"))
    site.alerts(f"session {session} of user")
    site.do("fault", "clear")
    done.result(60)
    site.pay("after", 1)
    site.has(alice=-21, bob=21)


def an_unrelated_statement_is_not_blamed(site):
    site.open(*PATIENT)
    begin_maintenance(site, "CREATE TABLE report AS SELECT SLEEP(600) AS slept")
    the_alert_names_the_session(site, is_open=True)


def the_alert_names_the_session_after_lost_connections(site):
    """With the longest lock timeout, a third wait would exceed the five seconds that a call has."""
    the_alert_names_the_session(site, lock_timeout_ms=2000, reconnects=True)


def maintenance_ends_when_an_orphan_is_found(site):
    site.open()
    site.pay("first", 1)
    site.do("fault", "add", "crash before force PREPARED at B")
    with ThreadPoolExecutor(1) as client:
        orphaned = client.submit(site.submit, "orphan", 20, "alice", "shop")
        eventually(lambda: equal(site.client.nodes()["B"].state, "down"), 60)
        equal(len(site.b.prepared()), 1)
        _, done = begin_maintenance(site, statements_for(site)[0])
        site.do("node", "restart", "B")
        done.result(60)
        equal(orphaned.result().outcome, events.OUTCOME_ABORT)
    site.pay("after", 1)
    site.has(alice=-2, bob=2)


def resolve_reports_a_commit_that_the_standby_lacks(site):
    site.attach(site.server)
    database = site.new_store()
    database.sql("CREATE TABLE orders (number int)")
    for number, setting in enumerate(["on", "local"]):
        database.sql("BEGIN", f"INSERT INTO orders VALUES ({number})", f"PREPARE TRANSACTION 'order-{number}'")
        site.server.sql(f"ALTER DATABASE {database.name} SET synchronous_commit = {setting}",
                        f"ALTER DATABASE {database.name} SET client_min_messages = error")
        site.server.await_missing_standby(True)
        try:
            eventually(lambda: site.server.sql("SHOW synchronous_standby_names") == [("absent",)])
            time.sleep(0.5)  # The checkpointer announces the setting.
            with ThreadPoolExecutor(1) as operator:
                resolving = operator.submit(site.run, "branches", "resolve", "--filter", "*", "--commit", *CONFIRMED)
                eventually(lambda: resolving.done() or site.server.sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"), 60)
                reply = resolving.result()
            assert reply.exit_code != 0 and matches("standby has not confirmed", reply), reply
        finally:
            site.server.await_missing_standby(False)


def the_service_refuses_to_book_what_a_balance_may_include(site):
    site.open()
    for key, minor in ("older", 1), ("rent", 900), ("newer", 1):
        site.pay(key, minor)
    site.b.forget(site.json("tx", "show", "rent")["xid"])
    site.server.kill()
    site.server.start()
    (entry,) = site.wait_for_state("behind")["entries"]
    assert entry["may_be_included"]
    try:
        raise AssertionError(site.client.call("RepairStore", node="B", book=[entry["id"]], actor="ana", reason="test"))
    except grpc.RpcError as error:
        matches("may already include 1 of", error.details())
    site.has(alice=-902, bob=902)
    site.b.adjust("alice", 900)
    site.do("participant", "rebook", "B", "--book", "rent", *CONFIRMED)
    site.has(alice=-902, bob=902)


class SlowAudits:
    """A relay to `port` that delays each query for many ids, so that no audit finishes in its first second."""

    def __init__(self, stack, port):
        self.target, self.listener = port, stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while self.listener.fileno() >= 0:
            with suppress(OSError):
                client = self.listener.accept()[0]
                try:
                    server = socket.create_connection(("127.0.0.1", self.target))
                except OSError:
                    client.close()
                    continue
                for ends in (client, server, True), (server, client, False):
                    threading.Thread(target=self.copy, args=ends, daemon=True).start()

    @staticmethod
    def copy(source, sink, delays):
        with suppress(OSError), closing(source):
            while data := source.recv(1 << 20):
                if delays and data.count(b"indoubt-B-") > 300 and b"-i-m'" not in data:
                    time.sleep(1.1)
                sink.sendall(data)
        with suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


def only_a_physical_copy_resumes_before_its_audit(site):
    def waits_for_audit(key, change):
        site.do("node", "drain", "B")
        site.do("node", "resume", "B")  # It notes the newest rows.
        site.pay(f"before-{key}", 1, "alice", "shop")
        before = len(site.process.output())
        change()
        site.pay(f"after-{key}", 1, "alice", "shop")
        return "is being audited" in site.process.output()[before:]

    def restart():
        site.server.kill()
        site.server.start()

    def restart_both():
        site.kill()
        restart()
        site.start()

    def fail_over():
        eventually(lambda: standby.has_replayed(site.server), 60)
        site.server.kill()
        standby.stop_replicating()
        site.server = site.b.server = site.c.server = standby
        relay.target = standby.port

    def replay_a_dump():
        site.b.sql("BEGIN", "CREATE TEMPORARY TABLE dump AS TABLE indoubt_journal", "DELETE FROM indoubt_journal", "INSERT INTO indoubt_journal TABLE dump", "COMMIT")
        restart()

    site.server = start_server(site.stack, site.kind)
    standby, relay = site.server.standby(site.stack), SlowAudits(site.stack, site.server.port)
    site.open(port=relay.port)
    with ThreadPoolExecutor(8) as clients:
        list(clients.map(lambda number: site.pay(f"k{number}", 1, "anna", "shop"), range(1100)))
    changes = restart, restart_both, fail_over, replay_a_dump
    equal([waits_for_audit(change.__name__, change) for change in changes], [False, False, False, True])
    site.has(alice=-8, anna=-1100)


if __name__ == "__main__":
    run_cases(__doc__, {
        "postgresql|mariadb|mysql": [maintenance_ends_when_its_branch_is_decided, the_alert_names_the_session,
                                     the_alert_names_the_session_after_lost_connections],
        "mariadb|mysql": [an_unrelated_statement_is_not_blamed],
        "postgresql": [maintenance_ends_when_an_orphan_is_found, resolve_reports_a_commit_that_the_standby_lacks,
                       the_service_refuses_to_book_what_a_balance_may_include, only_a_physical_copy_resumes_before_its_audit],
    })
