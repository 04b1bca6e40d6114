# SPDX-License-Identifier: GPL-3.0-or-later
"""Continues a cluster of a release on three hosts, with its etcd and a payment in doubt.

The certificates and ports are new in each run. The snapshot of etcd was taken after all hosts had stopped, so it lacks no write.
The hosts use the real clock, so nothing in this fixture expires or falls due before 2099.
"""
import datetime
import json
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import main, subjects
from hosts.checker import read_logs, verify
from hosts.harness import Cluster, edited_json, joined
from support.checks import equal, eventually
from support.failures import FEED_INTERRUPTED, NODE_RESTARTING, STALE_VIEW, UNAVAILABLE, UNKNOWN_TOKEN

IDENTITY = ("--identity", "8fe5d3c800000007")


def payment(key, amount, *options):
    return "submit", "--from", "PAYER", "--to", "PAYEE", "--key", key, "--reference", key, "--amount", amount, *options


def write(programs, fixture):
    with Cluster(programs, init_options=IDENTITY) as cluster:
        fill(cluster)
        equal(cluster.hosts["h1"].etcdctl("snapshot", "save", cluster.folder / "etcd.snapshot").exit_code, 0)
        fixture.pack(cluster.folder, "cluster.json", "etcd.snapshot", "ben.token", *(f"{name}/data" for name in cluster.hosts))


def fill(cluster):
    cluster.start()
    cluster.retry("account", "open", "PAYER", "--node", "A", "--balance", 10000)
    cluster.retry("account", "open", "PAYEE", "--node", "B")
    cluster.retry("user", "add", "ben", "--permissions", "approve", "--token-file", cluster.folder / "ben.token")
    (cluster.directory / "rules").write_text("rule large 60 amount>=500\n")
    cluster.retry("risk", "load", "rules", "--reason", "test")
    cluster.retry("subscription", "add", "books", "--type", "payment.committed")
    cluster.retry(*payment("read", 1, "--wait", "applied"))
    eventually(lambda: subjects(cluster.retry("publish", "books", "--to", "-", "--once", retrying=FEED_INTERRUPTED).output))
    cluster.retry(*payment("unread", 2, "--wait", "applied"))
    cluster.retry(*payment("distant", 500, "--execution-date", "2099-12-31"))
    for node in "AB":
        cluster.retry("fault", "add", f"crash before receive COMMIT at {node}")
    cluster.retry(*payment("in-doubt", 4))
    for host in cluster.hosts.values():
        host.kill()


def restore(cluster, fixture):
    new = json.loads(cluster.file.read_text())
    fixture.unpack(cluster.folder)
    with edited_json(cluster.file) as released:
        released["owner_token_hash"], released["etcd"]["endpoints"] = new["owner_token_hash"], new["etcd"]["endpoints"]
        for entry in released["hosts"]:
            entry["port"] = cluster.hosts[entry["name"]].port
    peers = {name: f"https://{joined(host.address, host.port + 3)}" for name, host in cluster.hosts.items()}
    for name, host in cluster.hosts.items():
        shutil.copyfile(cluster.file, host.file)
        reply = host.etcdctl("snapshot", "restore", cluster.folder / "etcd.snapshot", "--name", name, "--data-dir", host.folder / "etcd",
                             "--initial-cluster", ",".join(map("=".join, peers.items())), "--initial-advertise-peer-urls", peers[name])
        assert reply.exit_code == 0, reply


def nodes_with(cluster, key):
    """The nodes that have logged the scheduled payment, alone or in a copied batch."""
    def keys(record):
        return [record.idempotency_key, *(entry.record.idempotency_key for entry in record.agreement.entries)]
    return [name for name, log in read_logs(cluster).items() if any(key in keys(one.record) for one in log)]


def check(programs, fixture):
    with Cluster(programs, init_options=IDENTITY) as cluster:
        def text(*command):
            return cluster.retry(*command, retrying=FEED_INTERRUPTED).output

        opened = datetime.datetime.now(datetime.timezone.utc).isoformat()
        restore(cluster, fixture)
        cluster.start()
        eventually(lambda: equal(cluster.retry("tx", "show", "in-doubt").json["state"], "committed"))
        fixture.compare_output(lambda *command: cluster.retry(*command).json, "account list", "tx list --filter ref:read", "review list",
                               "risk list", "user list")
        fixture.compare_feed(text, opened)

        assert cluster.retry(*payment("held", 600)).json["held"]
        # Release 8fe5d3c8 kept "distant" at one coordinator, which copies it to the other two after an election.
        eventually(lambda: equal(len(nodes_with(cluster, "distant")), 3))
        keeper = next(name for name, log in read_logs(cluster).items() if any(one.record.idempotency_key == "distant" for one in log))
        cluster.retry("node", "stop", keeper, retrying=NODE_RESTARTING)
        for key in "distant", "held":
            def released():
                cluster.ctl("review", "release", key, "--reason", "checked", token=cluster.folder / "ben.token")
                return not cluster.retry("review", "list", "--filter", f"ref:{key}").json["held"]
            eventually(released, retrying=[UNAVAILABLE, STALE_VIEW, UNKNOWN_TOKEN, "was already executed"])
        cluster.retry("node", "restart", keeper)
        cluster.retry(*payment("new", 8))
        eventually(lambda: equal(cluster.primary().client.balances()["B", "PAYEE"], 61500))
        published = set()
        def publish():
            published.update(subjects(cluster.ctl("publish", "books", "--to", "-", "--once", as_json=False).output))
            return equal(published, {"unread", "in-doubt", "held", "new"})
        eventually(publish, retrying=FEED_INTERRUPTED)
        verify(cluster)


if __name__ == "__main__":
    main(__doc__, "hosts", write, check)
