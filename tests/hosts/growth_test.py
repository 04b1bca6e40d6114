# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds banks and hosts with `cluster apply`, and changes addresses."""
import itertools
import json
import shutil
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from accounts.end_to_end.stores import ServiceStore
from hosts.checker import Books, verify
from hosts.harness import edited_json, joined, running_cluster
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, Workload, pay
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.daemon import Daemon
from support.ports import free_port
from support.requirements import require

DONAU = "--bank", "D=DONAATW1:Donau Credit"


def files_of(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file() and not {"data", "etcd"} & set(path.relative_to(folder).parts)}


def a_bank_joins_one_process(daemon):
    books = lambda: Books({path.stem: read_log(path) for path in daemon.data.glob("*.db")})
    balances = lambda: eventually(lambda: equal(daemon.client.balances(), dict(books().balances)))
    first = pay(daemon.client, "before")
    daemon.ctl("settle", "agent", "C")
    daemon.ctl("submit", "--demo", "--key", "rent", "--execution-date", "2099-01-01")
    matches("next bank must be D", daemon.error("cluster", "apply", daemon.data, "--bank", "E=DONAATW1:Donau Credit", "--yes"))
    matches("same BIC", daemon.error("cluster", "apply", daemon.data, "--bank", "D=HAFBDEH0:Twin", "--yes"))
    stored = (daemon.data / "configuration.json").read_text()
    matches(r"add the bank D: Donau Credit \(DONAATW1XXX\)", daemon.ctl("cluster", "apply", daemon.data, *DONAU, "--dry-run"))
    equal((daemon.data / "configuration.json").read_text(), stored)
    equal([daemon.json("cluster", "apply", daemon.data, *DONAU, "--yes")["applied"] for _ in range(2)], [True, False])

    daemon.restart()
    assert "lost" not in daemon.process.output(), daemon.process.output()
    equal(first.submit(daemon.client).xid, first.answers[-2].xid)
    matches("rent", daemon.ctl("scheduled", "list", "--json"))
    eventually(lambda: matches("D/clearing", daemon.client.balances()))  # The cluster opens it shortly after its start.
    pay(daemon.client, "after", "DAB")
    matches("after", daemon.ctl("tx", "list", "--filter", "node:D"))
    daemon.ctl("submit", "--from", "D-000001", "--to", "A-000001", "--amount", 5, "--wait", "applied")
    matches("Donau Credit", daemon.ctl("settle", "positions"))
    balances()
    assert daemon.json("backup", "saved")["whole"]
    daemon.ctl("restore", "saved", "--data", "copy")
    before = daemon.client.balances()
    daemon.restart("copy")
    equal(daemon.client.balances(), before)

    daemon.stop()
    matches("contains a cluster of 4 participants", daemon.execute([daemon.daemon_program, "--data", daemon.data, "--participants", 3]).text)
    for path in daemon.data.glob("D.db*"):
        path.unlink()
    matches("log of node D is missing", daemon.run("log", "verify", "--data", daemon.data, codes=(1,)).text)
    (daemon.data / "configuration.json").write_text(stored)
    matches("node D is missing", daemon.execute([daemon.daemon_program, "--data", daemon.data]).text)


def a_bank_with_external_accounts_joins(daemon):
    store = ServiceStore("D", daemon.directory / "accounts.sqlite", free_port())
    store.start()
    try:
        store.open_accounts()
        pay(daemon.client, "before")
        daemon.ctl("cluster", "apply", daemon.data, *DONAU, "--accounts", f"D=grpc://127.0.0.1:{store.port}", "--yes")
        daemon.restart()
        paid = pay(daemon.client, "after", "AD")
        eventually(lambda: equal(store.changes(), {account: minor for account, minor in paid.legs.items() if account[0] == "D"}))
        matches("cannot move", daemon.error("cluster", "apply", daemon.data, "--accounts", "A=grpc://127.0.0.1:1", "--yes"))
    finally:
        store.kill()


def a_start_with_a_new_bank_may_be_killed(daemon):
    """Each round kills the daemon at a later sync of its first start after the change."""
    require("strace")
    pay(daemon.client, "before")
    daemon.stop()
    daemon.ctl("cluster", "apply", daemon.data, *DONAU, "--yes")
    original = daemon.data
    for call, number in itertools.product(("fsync", "fdatasync"), range(1, 13)):
        daemon.data = shutil.copytree(original, daemon.directory / f"{call}-{number}", ignore=shutil.ignore_patterns("run"))
        daemon.launcher = "strace", "-f", "-o", "/dev/null", "-e", f"inject={call}:signal=KILL:when={number}", "timeout", "-sKILL", 3
        daemon.launch(name=daemon.data.name).wait()
        daemon.launcher = ()
        daemon.start()
        daemon.ctl("account", "open", "NEW", "--node", "D", "--holder", "New", "--currency", "EUR", "--balance", 0)
        daemon.ctl("submit", "--from", "A-000001", "--to", "NEW", "--amount", 5, "--wait", "applied")
        verdict = daemon.json("log", "verify")
        assert verdict["whole"] and "has lost records" not in daemon.process.output(), (call, number, verdict, daemon.process.output())
        daemon.stop()


def apply(cluster, *options):
    return cluster.run([cluster.programs / "indoubtctl", "--json", "cluster", "apply", cluster.folder, "--yes", *options])


def a_bank_joins_on_a_new_host(cluster, age_s=0):
    history = [pay(cluster.primary().client, f"before-{number}") for number in range(3)]
    time.sleep(age_s)
    change = *DONAU, "--host", f"h4={joined(*cluster.network.endpoint(3))}"
    before = files_of(cluster.folder)
    matches("add the bank D.*add the host h4.*run the node D on h4", apply(cluster, *change, "--dry-run").json["changes"])
    equal(files_of(cluster.folder), before)
    equal([apply(cluster, *change).json["applied"] for _ in range(2)], [True, False])
    cluster.adopt_the_file()

    # The hosts restart one by one. Those with different files work together, but the new bank waits for the last one.
    cluster.hosts["h4"].start()
    cluster.hosts["h3"].stop()
    cluster.hosts["h3"].start()
    history.append(pay(cluster.hosts["h1"].client, "between"))
    assert not read_log(cluster.hosts["h4"].data / "D.db")
    for name in "h1", "h2":
        cluster.hosts[name].kill()
        cluster.hosts[name].start()
    cluster.wait_until_healthy()
    assert "has lost records" not in cluster.hosts["h4"].daemon.output()
    history += [pay(cluster.standby().client, f"after-{number}", banks) for number, banks in enumerate(["DA", "BD", "CDA", "DD"])]
    equal(history[0].submit(cluster.primary().client).xid, history[0].answers[-2].xid)
    verify(cluster, history)
    assert cluster.retry("backup", "saved").json["whole"] and cluster.retry("cluster", "check").json["ok"]

    with edited_json(cluster.file) as description:
        description.update(participants=3, hosts=description["hosts"][:3])
        del description["banks"]
    matches("bank D .* cannot be removed", apply(cluster))
    host = cluster.hosts["h3"]
    host.stop()
    shutil.copy(cluster.file, host.file)
    assert host.launch().wait() != 0
    matches("node D is missing", host.daemon.output())


def a_bank_joins_an_old_cluster(cluster):
    """After a minute, an empty log beside the others counts as lost, unless its bank is new."""
    a_bank_joins_on_a_new_host(cluster, 61)


def a_host_moves_with_its_etcd_member(cluster):
    history, host = [pay(cluster.primary().client, "before")], cluster.hosts["h3"]
    with open(host.folder / "etcd.yaml", "a") as file:
        file.write("quota-backend-bytes: 4000000000\n")
    address, port = cluster.network.endpoint(3)
    changes = apply(cluster, "--host", f"h3={joined(address, port)}", "--host", f"h5={joined(*cluster.network.endpoint(4))}").json["changes"]
    matches(f"etcdctl member update ID --peer-urls=https://{joined(address, port + 3)}.*run a gateway on h5", changes)
    matches("quota-backend-bytes", (host.folder / "etcd.yaml").read_text())
    member = next(one["ID"] for one in host.etcdctl("member", "list").json["members"] if one["name"] == "h3")
    matches("exit_code=0", host.etcdctl("member", "update", f"{member:x}", f"--peer-urls=https://{joined(address, port + 3)}"))
    for one in cluster.hosts.values():
        one.stop()
    host.etcd.kill()
    cluster.adopt_the_file()
    cluster.hosts["h3"].start_etcd()
    for daemon in [one.launch() for one in cluster.hosts.values()]:
        daemon.wait_for_line("{")
    cluster.wait_until_healthy()
    verify(cluster, [*history, pay(cluster.hosts["h5"].client, "after")])
    assert cluster.retry("cluster", "check").json["ok"]


def an_etcd_member_is_replaced(cluster):
    host, other = cluster.hosts["h3"], cluster.hosts["h1"]
    with Workload([gateway.client for gateway in cluster.gateways], "member", clients=2) as workload:
        host.etcd.kill()
        shutil.rmtree(host.folder / "etcd")
        member = next(one["ID"] for one in other.etcdctl("member", "list").json["members"] if one["name"] == "h3")
        eventually(lambda: matches("exit_code=0", other.etcdctl("member", "remove", f"{member:x}")))
        eventually(lambda: matches("exit_code=0", other.etcdctl("member", "add", "h3", f"--peer-urls=https://{joined(host.address, host.port + 3)}")))
        (host.folder / "join.yaml").write_text((host.folder / "etcd.yaml").read_text().replace("state: new", "state: existing"))
        joining = cluster.spawn("etcd-joining", ["etcd", "--config-file", "h3/join.yaml"])
        assert cluster.retry("cluster", "check").json["ok"]
        joining.stop()
        host.start_etcd()
        assert cluster.retry("cluster", "check").json["ok"]
        other.etcd.kill()  # The new member is now part of the majority.
        workload.wait_for_progress(3)
    verify(cluster, workload.history)


def the_command_may_be_killed_at_every_step(cluster):
    require("strace")
    for host in cluster.hosts.values():
        host.stop()
        host.etcd.kill()
    original = shutil.copytree(cluster.folder, cluster.directory / "original", ignore=shutil.ignore_patterns("data", "etcd"))
    change = *DONAU, "--host", "h4=127.0.0.4", "--host", "h2=127.0.0.2"
    old, results = json.loads(cluster.file.read_text()), []
    for number in itertools.count(1):
        shutil.rmtree(cluster.folder)
        shutil.copytree(original, cluster.folder)
        killed = cluster.run(["strace", "-f", "-o", "/dev/null", "-e", f"inject=/^rename:signal=KILL:when={number}",
                              cluster.programs / "indoubtctl", "cluster", "apply", cluster.folder, "--yes", *change]).exit_code != 0
        between = [json.loads(path.read_text()) for path in cluster.folder.rglob("cluster.json")]
        equal(apply(cluster, *change).exit_code, 0)
        new = json.loads(cluster.file.read_text())
        assert new != old and all(one in (old, new) for one in between), number
        results.append({path: data for path, data in files_of(cluster.folder).items() if path.suffix in (".json", ".yaml")})
        for entry in new["hosts"]:
            names = cluster.run(["openssl", "x509", "-in", cluster.folder / entry["name"] / "host.pem", "-noout", "-ext", "subjectAltName"]).output
            matches(rf"IP Address:{entry['address']}\b", names)
        if not killed:
            break
    assert len(results) > 8 and all(one == results[-1] for one in results), len(results)


if __name__ == "__main__":
    daemon = lambda programs: Daemon(programs, *DAEMON_OPTIONS)
    run_parts(__doc__, daemon=(daemon, [a_bank_joins_one_process, a_bank_with_external_accounts_joins]),
              starts=(daemon, [a_start_with_a_new_bank_may_be_killed]),
              hosts=(running_cluster, [a_bank_joins_on_a_new_host]),
              slow=(running_cluster, [a_bank_joins_an_old_cluster, a_host_moves_with_its_etcd_member, an_etcd_member_is_replaced,
                                      the_command_may_be_killed_at_every_step]))
