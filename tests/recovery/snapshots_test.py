# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup keeps every node's snapshot, and its records have the same offsets as in the previous backup."""
import itertools
import random
import sqlite3
import subprocess
import sys
from contextlib import closing, contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import Cluster
from hosts.workload import ACCOUNTS, BANKS, DAEMON_OPTIONS
from support.api import SERVICE, events, operator
from support.cases import report, run_parts
from support.checks import PATIENCE_S, equal, eventually, matches, wait_for
from support.daemon import Daemon
from support.process import reply_of
from support.requirements import require_modules

NODES = "T", *BANKS
OPTIONS = "--memory", 100, *DAEMON_OPTIONS  # With the least memory, a node takes a snapshot every 10,000 records.
KEYS = itertools.count()


def rows(path, sql):
    with closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as log:
        return log.execute(sql).fetchall()


def snapshots(directory, ending):
    """The LSN of each node's oldest snapshot, or 0."""
    return {node: rows(directory / f"{node}.{ending}", "SELECT min(lsn) FROM snapshot")[0][0] or 0 for node in NODES}


def pausing(thread, file):
    return ["/usr/bin/python3", "-B", Path(__file__).with_name("pausing.py"), thread, file]


def pay_many(client, banks=BANKS):
    """The answers do not matter, because aborted payments write records too."""
    def item(number):
        rng = random.Random(number)
        legs = [{"node": bank, "account": f"{bank}-{rng.randint(1, ACCOUNTS):06}", "amount": {"minor": minor, "currency": "EUR"}, "kind": kind}
                for bank, minor, kind in zip(banks, (2, 1, 1), (events.LEG_KIND_DEBIT, events.LEG_KIND_CREDIT, events.LEG_KIND_CREDIT))]
        # A reference that compresses badly fills more pages, of which two always differ between backups.
        payment = {"idempotency_key": f"load-{number}", "refs": {"reference": rng.randbytes(70).hex()}, "amount": legs[0]["amount"], "legs": legs}
        return {"id": number, "wait": operator.WAIT_DECIDED, "payment": payment}
    request = operator.PayRequest(items=[item(next(KEYS)) for _ in range(200)], omit_status=True).SerializeToString()
    list(client.channel.stream_stream(f"/{SERVICE.full_name}/Pay")(iter([request]), PATIENCE_S, client.metadata))


def replace_snapshots(client, logs):
    """Pays until every log has only a snapshot of later records. Returns the LSNs at which the logs ended before."""
    now = {name: node.last_lsn for name, node in client.nodes().items()}
    for _ in range(500):
        if all(lsn > now[node] for node, lsn in snapshots(logs, "db").items()):
            return now
        pay_many(client)
    raise AssertionError(f"the snapshots are at {snapshots(logs, 'db')}, but the logs had {now} records")


def check_offsets(older, newer):
    """Only the last records of the older backup, and the pages of the tree above them, may differ."""
    same = total = 0
    for node in NODES:
        files = [directory / f"{node}.log" for directory in (older, newer)]
        sizes = [rows(file, "SELECT count(*) FROM dbstat WHERE name = 'snapshot_part'") for file in files]
        assert node == "T" or sizes[0] != sizes[1], f"both snapshots of {node} have {sizes[0]} pages"
        before, after = (file.read_bytes() for file in files)
        for offset, size in rows(files[0], "SELECT pgoffset, pgsize FROM dbstat WHERE name = 'chunks'"):
            same += before[offset:offset + size] == after[offset:offset + size]
            total += 1
    report(f"{same} of {total} pages of records are unchanged.")
    assert total > 200 and same >= 0.98 * total, f"only {same} of {total} pages are unchanged"


def check_backups(sandbox, client, logs, command):
    """`command` is a backup that can be paused, without its directory. A backup creates that directory right after its cut."""
    older, newer, pause = (sandbox.directory / name for name in ("older", "newer", "pause"))
    replace_snapshots(client, logs)
    equal(reply_of(sandbox.begin([*command, older], stdin=subprocess.PIPE)).exit_code, 0)
    for bank in BANKS:  # These make the next snapshot larger.
        client.call("OpenAccounts", node=bank, lines=[{"account": f"{bank}-new-{number}", "currency": "EUR"} for number in range(400)])
    pause.touch()
    backup = sandbox.begin([*command, newer], stdin=subprocess.PIPE)
    try:
        wait_for("the cut", lambda: pause.read_text() or backup.poll() is not None)
        equal(pause.read_text(), "paused")
        first_cut = replace_snapshots(client, logs)
    finally:
        pause.unlink()
        reply = reply_of(backup)
    equal([reply.exit_code, reply.json.get("whole")], [0, True])
    saved = snapshots(newer, "log")
    assert all(saved[node] > first_cut[node] for node in NODES), f"the backup has these snapshots: {saved}"
    equal(reply.json["without_snapshot"], [])
    equal({file.name for node in NODES for file in newer.glob(f"{node}.*")}, {f"{node}.log" for node in NODES})
    check_offsets(older, newer)
    return newer


def a_paused_backup_keeps_every_snapshot(daemon):
    command = [*pausing("indoubtctl", daemon.directory / "pause"), daemon.ctl_program, "--json", "backup"]
    saved = check_backups(daemon, daemon.client, daemon.data, command)
    balances = eventually(lambda: not any(node.instances for node in daemon.client.nodes().values()) and daemon.client.balances())
    daemon.ctl("restore", saved, "--data", "restored")
    daemon.restart(data="restored")
    matches("New payments wait until this finishes", daemon.process.output())
    eventually(lambda: equal(daemon.client.balances(), balances))


def a_long_log_without_a_snapshot_is_reported(daemon):
    for _ in range(1000):
        if daemon.client.nodes()["A"].last_lsn > 100_000:
            break
        pay_many(daemon.client, "AAA")
    log = daemon.data / "A.db"
    eventually(lambda: rows(log, "SELECT lsn FROM snapshot"))
    with closing(sqlite3.connect(log, PATIENCE_S)) as connection, connection:
        connection.execute("DELETE FROM snapshot")
    reply = daemon.run("--json", "backup", "saved")
    equal([reply.json["whole"], reply.json["without_snapshot"]], [True, ["A"]])
    matches("log of A is long but has no snapshot", reply.messages)


@contextmanager
def pausable_cluster(programs):
    with Cluster(programs, etcd=False, daemon_options=OPTIONS) as cluster:
        for gateway in cluster.gateways:
            gateway.launcher = [*gateway.launcher, *pausing("operator-backup", cluster.directory / "pause")]
        cluster.start()
        yield cluster


def a_paused_gateway_keeps_every_snapshot(cluster):
    primary = cluster.primary()
    check_backups(cluster, primary.client, primary.data / "gateway", cluster.command("backup"))


if __name__ == "__main__":
    require_modules("seccomp")
    run_parts(__doc__, daemon=(lambda programs: Daemon(programs, *OPTIONS), [a_paused_backup_keeps_every_snapshot]),
              long_log=(lambda programs: Daemon(programs, "--participants", 1, *DAEMON_OPTIONS), [a_long_log_without_a_snapshot_is_reported]),
              hosts=(pausable_cluster, [a_paused_gateway_keeps_every_snapshot]))
