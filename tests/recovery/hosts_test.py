# SPDX-License-Identifier: GPL-3.0-or-later
"""Lost controls and settings, and an older backup, on three hosts."""
import json
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster, running_cluster
from hosts.operations_test import replace_etcd
from hosts.workload import DAEMON_OPTIONS, pay
from recovery.history import WHY
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.failures import STALE_VIEW, TRANSIENT


def expect_items(cluster, *names):
    eventually(lambda: equal([item["id"] for item in cluster.ctl("recovery", "show").json.get("items", [{"id": None}])], list(names)))


def expect_refusal(cluster, payer, cause):
    def refused():
        reply = cluster.ctl("submit", "--from", payer, "--to", "A-000001", "--amount", 1, "--pay-again")
        if reply.exit_code == 0:
            raise RuntimeError(f"{payer} has paid: {reply}")
        return matches(cause, reply.text)
    eventually(refused, retrying=[TRANSIENT, STALE_VIEW])


def a_freeze_survives_the_loss_of_a_disk_and_its_mirrors(cluster):
    host = cluster.hosts["h3"]
    host.stop()
    shutil.copytree(host.data, cluster.directory / "older")
    host.start()
    cluster.wait_until_healthy()
    cluster.retry("account", "freeze", "C-000001", *WHY)
    host.kill()
    shutil.rmtree(host.data)
    shutil.copytree(cluster.directory / "older", host.data)
    cluster.discard_mirrors(host.nodes)
    host.start_accepting_loss()
    cluster.wait_until_healthy()
    expect_refusal(cluster, "C-000001", "frozen")
    eventually(lambda: matches("accepted-loss.C", cluster.ctl("alerts").text))
    cluster.retry("alerts", "--acknowledge", "accepted-loss.C", *WHY)
    eventually(lambda: "accepted-loss.C" not in cluster.ctl("alerts").text)
    cluster.retry("submit", "--key", "valid", "--from", "C-000002", "--to", "A-000001", "--amount", 1)
    expect_items(cluster)


def a_failover_needs_no_review_but_lost_settings_do(cluster):
    (cluster.directory / "rules").write_text("block mules B-000001\n")
    cluster.retry("risk", "load", "--allow-weaker-rules", "rules", *WHY)
    cluster.primary().kill()
    cluster.primary()
    expect_items(cluster)
    for host in cluster.hosts.values():
        host.kill()
        (host.data / "gateway/risk.txt").unlink(missing_ok=True)
    replace_etcd(cluster)
    for host in cluster.hosts.values():
        host.start()
    cluster.wait_until_healthy()
    expect_refusal(cluster, "B-000001", "risk.txt is missing")
    expect_items(cluster, "risk.txt")
    cluster.retry("risk", "load", "--allow-weaker-rules", "rules", *WHY)
    expect_items(cluster)
    expect_refusal(cluster, "B-000001", "not permitted")
    cluster.retry("submit", "--key", "valid", "--from", "B-000002", "--to", "A-000001", "--amount", 1)


def a_backup_from_before_a_bank_was_added_is_restored(cluster):
    history, saved, host = [pay(cluster.primary().client, "before")], cluster.directory / "saved", cluster.hosts["h1"]
    cluster.retry("backup", saved)
    for each in cluster.hosts.values():
        each.kill()
        shutil.rmtree(each.data)
    added = cluster.run([cluster.programs / "indoubtctl", "cluster", "apply", cluster.folder, "--yes", "--bank", "D=DONAATW1:Donau Credit"])
    equal(json.loads(host.file.read_text())["participants"] if added.exit_code == 0 else added, 4)
    matches(f"the backup has the nodes .*cluster init --identity {cluster.identity}", cluster.ctl("restore", saved, "--data", host.data, file=host.file).text)
    with Cluster(cluster.programs, init_options=("--identity", cluster.identity), daemon_options=DAEMON_OPTIONS) as copy:
        for each in copy.hosts.values():
            each.start_etcd()
        for each in copy.hosts.values():
            copy.retry("restore", saved, "--data", each.data, file=each.file)
        for each in copy.hosts.values():
            each.start()
        copy.wait_until_healthy()
        verify(copy, [*history, pay(copy.primary().client, "after")])
        expect_items(copy)


CASES = [a_freeze_survives_the_loss_of_a_disk_and_its_mirrors, a_failover_needs_no_review_but_lost_settings_do,
         a_backup_from_before_a_bank_was_added_is_restored]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: running_cluster(arguments.bin))
