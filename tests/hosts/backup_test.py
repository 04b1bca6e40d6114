# SPDX-License-Identifier: GPL-3.0-or-later
"""Backs up three hosts through a standby, changes users across a failover, and restores the backup onto empty hosts."""
import itertools
import random
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, verify
from hosts.harness import Cluster
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, Transfer, Workload
from support.cases import argument_parser, report
from support.checks import eventually
from support.failures import TRANSIENT, UNAVAILABLE, UNKNOWN_TOKEN


def expect_rejection(cluster, words, *arguments, **options):
    def rejected():
        reply = cluster.ctl(*arguments, **options)
        assert reply.exit_code != 0 and words in reply.text, reply
        return True
    eventually(rejected, retrying=[UNAVAILABLE, UNKNOWN_TOKEN])


def add_user(cluster, name):
    """Returns the token file. If the response to `add` is lost, the user may exist and need a new token."""
    attempts = itertools.count()

    def added():
        for command in ("add", name, "--permissions", "act"), ("rotate-token", name):
            token = cluster.directory / f"{name}-{next(attempts)}.token"
            if (reply := cluster.ctl("user", *command, "--token-file", token, via=cluster.standby().name)).exit_code == 0:
                return token
        raise AssertionError(reply)
    return eventually(added, retrying=[UNAVAILABLE, f"user {name} (already exists|does not exist)"])


def expect_settings(cluster, token):
    for gateway in cluster.gateways:
        if gateway.running():
            assert "Slow payments" in cluster.retry("alert-rule", "list", via=gateway.name, token=token).output
            assert "wages" in cluster.retry("type", "list", via=gateway.name, token=token).output


def leave_in_doubt(cluster, bank, crash_point):
    """Pays from A until the bank has crashed with a prepared branch."""
    cluster.retry("fault", "add", "crash", *crash_point.split(), "at", bank)
    transfers = []

    def crashed():
        key = f"in-doubt-{bank}-{len(transfers)}"
        transfers.append(Transfer.between(key, ["A", bank], random.Random(key)))
        transfers[-1].submit(cluster.primary().client, timeout=2)
        return cluster.primary().client.nodes()[bank].state == "down"
    eventually(crashed, retrying=TRANSIENT)
    return transfers


def make_backup(cluster, saved):
    """Returns the payments up to the backup, and the XIDs that it holds as committed but undelivered."""
    with Workload([host.client for host in cluster.gateways], seed=1, clients=4) as load:
        load.wait_for_progress()

        def verdict():
            reply = cluster.ctl("log", "verify")
            assert "whole" in reply.json, reply
            return reply.json
        under_load = eventually(verdict)
        assert under_load["whole"] and len(under_load["nodes"]) == 6, under_load
    verify(cluster, load.history)
    history = load.history + leave_in_doubt(cluster, "B", "before receive COMMIT") + leave_in_doubt(cluster, "C", "after force PREPARED")
    assert cluster.retry("backup", saved, via=cluster.standby().name).json["whole"]
    books = Books({log.stem: read_log(log) for log in saved.glob("*.log")})
    assert {"B", "C"} <= {bank for _, bank in books.in_doubt}, books.in_doubt
    return history, {xid for xid, _ in books.in_doubt if "commit" in set().union(*books.outcomes[xid].values())}


def revoke_across_failover(cluster, token):
    former = cluster.primary()
    former.kill()
    cluster.primary()
    expect_settings(cluster, token)
    expect_rejection(cluster, "does not exist", "user", "remove", "Ana")  # The first attempt that gets through removes her.
    former.start()
    for gateway in cluster.gateways:
        expect_rejection(cluster, "token is not valid", "tx", "list", via=gateway.name, token=token)


def restore(cluster, saved, undelivered):
    for host in cluster.hosts.values():
        host.kill()
        shutil.rmtree(host.data)
    first, prefix = cluster.hosts["h1"], f"/indoubt/{cluster.identity}/"
    expect_rejection(cluster, "host's own folder", "restore", saved, "--data", first.data)
    expect_rejection(cluster, "etcd already holds", "restore", saved, "--data", first.data, file=first.file)
    other = cluster.directory / "other"
    assert cluster.run([cluster.programs / "indoubtctl", "cluster", "init", other, f"--host=h1={first.gateway_address}"]).exit_code == 0
    expect_rejection(cluster, f"--identity {cluster.identity}", "restore", saved, "--data", first.data, file=other / "h1/cluster.json")
    assert not list(first.data.glob("*"))

    eventually(lambda: first.etcdctl("del", "--prefix", prefix).exit_code == 0)
    for host in cluster.hosts.values():
        cluster.retry("restore", saved, "--data", host.data, file=host.file)
        assert {log.stem for log in host.data.rglob("*.db")} == set(host.nodes)
    stored = eventually(lambda: first.etcdctl("get", "--prefix", prefix, "--write-out", "simple").output)
    assert undelivered and all(f"/{xid.rpartition('.')[0]}/batches/" in stored for xid in undelivered), (undelivered, stored)
    for daemon in [host.launch() for host in cluster.hosts.values()]:
        daemon.wait_for_line("{")
    cluster.wait_until_healthy()


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.start()
        saved, types = cluster.directory / "saved", cluster.directory / "types.txt"
        types.write_text("wages debit payer amount; credit payee amount\n")
        cluster.retry("type", "load", types, "--reason", "a new product")
        cluster.retry("alert-rule", "add", "Slow payments", "--when", "took>1h")
        ana = add_user(cluster, "Ana")
        expect_rejection(cluster, "administer", "backup", saved, token=ana)

        report("Making a backup with branches in doubt.")
        history, undelivered = make_backup(cluster, saved)
        report("Revoking a token while the former primary is down.")
        revoke_across_failover(cluster, ana)
        report("Restoring the backup.")
        restore(cluster, saved, undelivered)
        expect_settings(cluster, ana)
        verify(cluster, history)
        history.append(Transfer.between("after-restore", "ABC", random.Random(1)))
        for transfer in history[-1], next(transfer for transfer in history if transfer.acknowledged()):
            eventually(lambda: transfer.submit(cluster.standby().client).outcome == "commit", retrying=TRANSIENT)
        verify(cluster, history)


if __name__ == "__main__":
    main()
