# SPDX-License-Identifier: GPL-3.0-or-later
"""The schedule of etcd-2pc survives the loss of a host, of a disk and of etcd, and a restore."""
import datetime
import re
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.operations_test import replace_etcd
from hosts.outage_test import running
from hosts.workload import OPENING_MINOR
from support.cases import run_parts
from support.checks import equal, eventually
from support.failures import ATTEMPT_RUNNING

RENTS = [f"rent-{number}" for number in range(6)]
# The tests use a zone in which it is about noon, so that the day does not end while they run.
NOW = datetime.datetime.now(datetime.timezone.utc)
AT_NOON, TODAY = ("--time-zone", f"Etc/GMT{NOW.hour - 12:+}"), NOW.date().isoformat()


def owner(cluster):
    def found():
        name, = (row["node"] for row in cluster.retry("node", "list").json["nodes"] if row["leads_term"] and row["state"] == "up")
        return next(host for host in cluster.hosts.values() if name in host.nodes)
    return eventually(lambda: any(row["leads_term"] and row["state"] == "up" for row in cluster.retry("node", "list").json["nodes"]) and found())


def states(cluster):
    return {row["key"]: row["state"] for row in cluster.retry("scheduled", "list", "--limit", 10000).json["parked"]}


class Tenant:
    """Has six standing orders that wait for funds today, one cancelled order and one held payment, all between two banks."""

    def __init__(self, cluster, banks):
        self.cluster, self.account, self.landlord, self.employer = cluster, "TENANT", f"{banks[1]}-000001", f"{banks[1]}-000002"
        self.token = cluster.directory / "ben.token"
        cluster.retry("account", "open", self.account, "--node", banks[0])
        cluster.retry("user", "add", "ben", "--permissions", "approve", "--token-file", self.token)
        (cluster.directory / "rules").write_text("rule odd 60 amount:77\n")
        cluster.retry("risk", "load", "rules", "--reason", "a test")
        for key in *RENTS, "cancelled", "cancelled-later":
            cluster.retry("submit", "--key", key, "--from", self.account, "--to", self.landlord, "--amount", 10, "--every", "month", "--execution-date", TODAY)
        self.cancel("cancelled")
        assert cluster.retry("submit", "--key", "held", "--from", self.employer, "--to", self.account, "--amount", 77).json["held"]

    def cancel(self, key):
        self.cluster.retry("scheduled", "cancel", key, "--reason", "moved out", retrying=ATTEMPT_RUNNING)

    def is_paid(self, also_cancelled=0):
        """The wages would also cover the two cancelled orders."""
        cluster = self.cluster
        self.cancel("cancelled-later")
        cluster.retry("submit", "--key", "wages", "--from", self.employer, "--to", self.account, "--amount", 100)
        balance = lambda account: next(minor for (_, name), minor in cluster.primary().client.balances().items() if name == account)
        eventually(lambda: equal(balance(self.account), 4000))
        cluster.retry("review", "release", "held", "--reason", "checked", token=self.token)
        eventually(lambda: equal((balance(self.account), balance(self.landlord)), (11700, OPENING_MINOR + 6000)))
        eventually(lambda: equal(sorted(states(cluster).values()), ["started"] * 7 + ["waiting"] * 6 + ["withdrawn"] * (2 + also_cancelled)))
        cancellations = [row for row in cluster.retry("audit").json["orders"] if "withdraw" in row["action"]
                         and not (row["result"] == "refused" and re.search(ATTEMPT_RUNNING, row["reason"]))]
        assert len(cancellations) == 2 + also_cancelled, cancellations


def the_wages_pay_every_rent(cluster):
    Tenant(cluster, "AB").is_paid()
    verify(cluster)


def the_owners_host_is_dead(cluster):
    tenant, victim = Tenant(cluster, "BC"), owner(cluster)
    equal(victim.name, "h1")
    victim.kill()
    victim.etcd.kill()
    tenant.is_paid()
    victim.start_etcd()
    victim.start()
    cluster.wait_until_healthy()
    verify(cluster)


def etcd_is_emptied(cluster):
    tenant = Tenant(cluster, "AB")
    incarnations = lambda: {name: node.incarnation for name, node in cluster.primary().client.nodes().items() if name.startswith("T")}
    before = incarnations()
    replace_etcd(cluster)
    eventually(lambda: all(number > before[name] for name, number in incarnations().items()))
    tenant.is_paid()
    verify(cluster)


def the_owners_disk_is_lost(cluster):
    """After the manual's recovery from the mirrors, the recovered coordinator is needed for the majority."""
    tenant, victim = Tenant(cluster, "AB"), owner(cluster)
    equal(victim.name, "h1")
    verify(cluster)
    survivor = cluster.hosts["h2"]
    victim.kill()
    survivor.stop()
    shutil.rmtree(victim.data)
    victim.data.mkdir(mode=0o700)
    for path in survivor.mirror_files(victim.nodes):
        shutil.copy(path, victim.data)
    survivor.start()
    victim.start_accepting_loss()
    cluster.wait_until_healthy()
    cluster.retry("submit", "--key", "later", "--from", "A-000009", "--to", "B-000009", "--amount", 1, "--execution-date", "2099-01-01")
    verify(cluster)
    cluster.hosts["h3"].kill()
    eventually(lambda: not cluster.primary().client.hosts()["h3"].reachable)
    cluster.retry("scheduled", "cancel", "later", "--reason", "a test")
    tenant.is_paid(also_cancelled=1)


def a_backup_is_restored(cluster):
    tenant, saved = Tenant(cluster, "AB"), cluster.directory / "saved"
    cluster.retry("backup", saved)
    for host in cluster.hosts.values():
        host.kill()
        shutil.rmtree(host.data)
    replace_etcd(cluster)
    for host in cluster.hosts.values():
        cluster.retry("restore", saved, "--data", host.data, file=host.file)
    for host in cluster.hosts.values():
        host.start()
    cluster.wait_until_healthy()
    eventually(lambda: equal([(item["id"], item["payment_count"]) for item in cluster.ctl("recovery", "show").json.get("items", [])], [("restore", 8)]))
    cluster.retry("recovery", "accept", "--reason", "nothing was cancelled")
    tenant.is_paid()
    verify(cluster)


if __name__ == "__main__":
    run_parts(__doc__, losses=(lambda programs: running(programs, *AT_NOON),
                               [the_wages_pay_every_rent, the_owners_host_is_dead, etcd_is_emptied, the_owners_disk_is_lost,
                                a_backup_is_restored]))
