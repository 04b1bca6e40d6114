# SPDX-License-Identifier: GPL-3.0-or-later
"""Operates a cluster with etcd-2pc and two gateways from the command line."""
import itertools
import re
import shutil
import ssl
import sys
import time
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, read_logs, verify
from hosts.harness import run_cases
from hosts.nginx import load_balancer
from hosts.workload import ACCOUNTS, DAEMON_OPTIONS, Workload, pay
from support.api import SERVICE, operator
from support.checks import PATIENCE_S, equal, eventually, matches
from support.failures import ROW_INTERRUPTED, STALE_VIEW, TRANSIENT, UNAVAILABLE, UNKNOWN_TOKEN
from support.requirements import require

STREAM_RESET = r"\bINTERNAL\b"  # nginx ends a call in this way when it loses the gateway.
TIMED_OUT_FIRST = "there is nothing to abort|has already decided ABORT|has no open transaction"  # the answers to `tx abort` after the prepare timeout


def write_payroll(cluster, name, rows):
    path = cluster.directory / f"{name}.csv"
    lines = [f"{name}-{row},A-{row % ACCOUNTS + 1:06},B-{row // ACCOUNTS % ACCOUNTS + 1:06},{rows + row}.00,EUR\n" for row in range(rows)]
    path.write_text("end_to_end_id,debtor_account,creditor_account,amount,currency\n" + "".join(lines))
    return path


def paid_rows(cluster, name):
    books = Books(read_logs(cluster))
    ids = [payment.refs.end_to_end_id for (xid, bank), payment in books.prepared.items() if bank == "A" and xid in books.committed]
    return sorted(int(text.removeprefix(f"{name}-")) for text in ids if text.startswith(f"{name}-"))


def a_user_works_from_another_machine(cluster):
    laptop = cluster.directory / "laptop"
    laptop.mkdir()
    for name in "cluster.json", "ca.pem":
        shutil.copy(cluster.folder / name, laptop)
    names = (f"Ana-{attempt}" for attempt in itertools.count())

    def add_user(name):
        return cluster.ctl("user", "add", name, "--permissions", "act", "--token-file", laptop / name).exit_code == 0 and name

    user = eventually(lambda: add_user(next(names)), retrying=UNAVAILABLE)
    connection = {"file": laptop / "cluster.json", "token": laptop / user, "via": cluster.standby().name}
    ana, ana_once = partial(cluster.retry, **connection), partial(cluster.ctl, **connection)

    def traced_payment(key):
        """A host that was unreachable may deliver only its records, so a payment may have to be repeated to see its messages."""
        xid = ana("submit", "--from", "A-000001", "--to", "C-000001", "--amount", "1.00", "--reference", key, "--key", key, "--wait", "applied").json["xid"]
        equal(ana("tx", "show", xid).json["votes"], {"A": "YES", "C": "YES"})
        steps = {(event["node"], event["kind"]) for event in ana("tx", "timeline", xid).json["events"]}
        assert steps >= set(itertools.product("AC", ("receive", "vote", "append", "send"))), steps
        return xid

    xid = eventually(lambda: traced_payment(f"INV-{next(names)}"))
    eventually(lambda: matches(xid, ana("tx", "list", "--filter", "INV- state:committed")))
    ana("tx", "note", xid, "the customer called", "--key", "note-1")
    eventually(lambda: equal({(row["actor"], row["reason"]) for row in ana("audit").json["orders"] if row["action"] == "note"},
                             {(user, "the customer called")}))
    eventually(lambda: matches("the customer called", ana("report", "payment", xid)))
    eventually(lambda: matches(user, ana("report", "shift")))
    eventually(lambda: matches(xid, ana("account", "history", "C-000001")))
    eventually(lambda: matches("PERMISSION_DENIED", ana_once("user", "remove", user)), retrying=[UNAVAILABLE, UNKNOWN_TOKEN])

    def abort_held_payment(key):
        held = ana_once("submit", "--demo", "--key", key, "--wait", "none").json.get("xid")
        assert held, "the payment did not begin"
        eventually(lambda: equal(ana("tx", "show", held).json["votes"], dict.fromkeys("ABC", "YES")), patience_s=5)
        matches("exit_code=0", ana_once("tx", "abort", held, "--reason", "the vote is late"))
        return held

    for coordinator in "T", "T2", "T3":
        ana("fault", "add", f"hold YES from C to {coordinator} always")
    held = eventually(lambda: abort_held_payment(next(names)), retrying=[TRANSIENT, STALE_VIEW, TIMED_OUT_FIRST])
    eventually(lambda: any(fault["hits"] for fault in ana("fault", "list").json["faults"]))
    ana("fault", "clear")
    eventually(lambda: equal(ana("tx", "show", held).json["state"], "aborted"))

    payroll = write_payroll(cluster, "wages", 20)
    ana("import", payroll, retrying=ROW_INTERRUPTED)
    equal(ana("import", payroll, retrying=ROW_INTERRUPTED).json["duplicates"], 20)
    eventually(lambda: equal(paid_rows(cluster, "wages"), list(range(20))))

    def scheduled():
        return sorted((row["key"], row["state"]) for row in ana("scheduled", "list").json["parked"] if row["state"] == "waiting")

    keys = [f"rent-{number}" for number in range(4)]  # They are spread over the coordinators.
    for key in keys + keys[:1]:
        ana("submit", "--demo", "--key", key, "--execution-date", "2099-01-01")
    eventually(lambda: equal(scheduled(), [(key, "waiting") for key in keys]))
    for key in keys:
        ana("scheduled", "cancel", key, "--reason", "moved out")
        eventually(lambda: (key, "waiting") not in scheduled())
    assert cluster.retry("log", "verify").json["whole"]
    verify(cluster)


def certificates_are_renewed_under_load(cluster):
    with Workload([host.client for host in cluster.gateways], "renew", clients=2) as workload:
        workload.wait_for_progress(3)
        before = {host: host.certificate.read_text() for host in cluster.gateways}
        equal(cluster.ctl("cluster", "renew", cluster.folder, "--days", 1000).exit_code, 0)
        for host in cluster.gateways:
            assert host.certificate.read_text() != before[host]
            eventually(lambda: ssl.get_server_certificate((host.address, host.port)) in host.certificate.read_text())
        in_900_days_ns = time.time_ns() + 900 * 86400 * 10**9
        eventually(lambda: all(host.certificate_expires_ns > in_900_days_ns for host in cluster.primary().client.hosts().values()))
        workload.wait_for_progress(3)
    assert cluster.retry("cluster", "check").json["ok"]
    verify(cluster, workload.history)


def stream_payments(client, requests):
    call = client.channel.stream_stream(f"/{SERVICE.full_name}/Pay", operator.PayRequest.SerializeToString, operator.PayReply.FromString)
    return [result for reply in call(requests, metadata=client.metadata, timeout=PATIENCE_S) for result in reply.results]


def nginx_balances_and_fails_over(cluster):
    with load_balancer(cluster) as address:
        client, answering = cluster.client(address), set()

        def all_gateways_answered():
            answering.update(name for name, host in client.hosts().items() if host.serving)
            return equal(answering, {"h1", "h2"})

        eventually(all_gateways_answered)
        # By default, nginx would end this stream after 1 MB. The payments are invalid, and each gets an error.
        large = [operator.PayRequest(items=[{"id": number, "payment": {"remark": "x" * 100_000}}]) for number in range(1, 21)]
        eventually(lambda: equal(len(stream_payments(client, iter(large))), len(large)), retrying=[UNAVAILABLE, STREAM_RESET])

        victim = cluster.primary()
        eventually(lambda: cluster.ctl("node", "kill-host", victim.nodes[0], via=address) and not victim.running(), retrying=[UNAVAILABLE, STREAM_RESET])
        equal(victim.daemon.wait(), -9)
        transfer = pay(client, "after-failover", [bank for bank in "ABC" if bank not in victim.nodes])
        for via in address, None:
            eventually(lambda: matches(transfer.key, cluster.retry("tx", "list", via=via)))
        victim.start()
    verify(cluster, [transfer])


def nginx_keeps_a_silent_stream(cluster):
    def requests():
        yield operator.PayRequest(items=[{"id": 1}])
        time.sleep(65)
        yield operator.PayRequest(items=[{"id": 2}])

    with load_balancer(cluster) as address:
        eventually(lambda: equal(len(stream_payments(cluster.client(address), requests())), 2), retrying=[UNAVAILABLE, STREAM_RESET])


def the_primary_is_killed_during_an_import(cluster):
    rows, victim = 600, cluster.primary()
    payroll = write_payroll(cluster, "salaries", rows)
    importer = cluster.spawn("import", cluster.command("import", payroll, "--in-flight", 4, as_json=False))
    eventually(lambda: paid_rows(cluster, "salaries"))
    victim.kill()
    assert len(paid_rows(cluster, "salaries")) < rows, "the import ended before the kill"
    cluster.primary()
    victim.start()
    importer.wait()
    cluster.retry("import", payroll, retrying=ROW_INTERRUPTED)
    verify(cluster)
    equal(paid_rows(cluster, "salaries"), list(range(rows)))


def a_gateway_restarts_on_long_logs(cluster):
    """With so little memory, the gateway starts from snapshots of its mirrors instead of replaying them."""
    host = cluster.standby()
    host.stop()
    host.start("--memory", 100)
    cluster.wait_until_healthy()
    for part in range(3):
        cluster.retry("import", write_payroll(cluster, f"long{part}", 2000 + 100 * part), "--allow-duplicates", "--in-flight", 256,
                      retrying=ROW_INTERRUPTED)
    with Workload([gateway.client for gateway in cluster.gateways], "long", clients=4) as workload:
        workload.wait_for_progress()
        host.kill()
        host.start("--memory", 100)
        workload.wait_for_progress()
    logs, _ = verify(cluster, workload.history)
    assert len(logs["A"]) > 10_000


def a_host_continues_with_an_empty_disk(cluster):
    """This case runs first, because no other log would hold a payment within C that T3 has coordinated."""
    host = cluster.hosts["h3"]
    history = [pay(cluster.primary().client, f"disk-{number}", banks) for number, banks in enumerate(["AC", "CB", "CAB"] * 5)]
    before = Books(verify(cluster, history)[0])
    # The accounts of the first start are copied in the background, and no payment names this one.
    dinars = "NL52KSTL0000471400"
    eventually(lambda: any(line.account == dinars for node, log in verify(cluster, history)[0].items() if node not in host.nodes
                           for event in log for line in event.record.accounts))
    host.kill()
    shutil.rmtree(host.data)
    cluster.discard_mirrors(host.nodes)
    host.start_accepting_loss()
    cluster.wait_until_healthy()

    # The other logs hold C's payments, but not its opening balances.
    used = {account for xids in before.posted.values() for legs in xids.values() for account in legs if account[0] == "C"}
    eventually(lambda: used | {("C", dinars)} <= cluster.primary().client.balances().keys())
    for (bank, account), minor in before.opening.items():
        if bank == "C":
            digits = 3 if account == dinars else 2  # That demo account returns with its currency, KWD.
            cluster.retry("account", "open", account, "--node", bank, "--balance", f"{minor // 10**digits}.{minor % 10**digits:0{digits}}")
    eventually(lambda: all(equal(gateway.client.balances(), dict(before.balances)) for gateway in cluster.gateways))
    verify(cluster, history + [pay(cluster.primary().client, f"new-disk-{number}") for number in range(6)])
    assert cluster.retry("log", "verify").json["whole"]


def a_lost_disk_is_replaced_from_the_mirrors(cluster):
    host, client = cluster.hosts["h3"], cluster.standby().client
    # The other coordinators then adopt T's decisions, and log them without the legs.
    cluster.retry("fault", "add", "drop COMMIT from T to C always")
    history = [pay(client, f"within-C-{number}", "CC") for number in range(9)]
    eventually(lambda: not Books(read_logs(cluster)).in_doubt)
    cluster.retry("fault", "clear")
    opening = Books(verify(cluster, history)[0]).opening
    host.kill()
    shutil.rmtree(host.data)
    host.start_accepting_loss()
    named = {node: eventually(lambda: re.search(rf"node {node} stays down: .*mirror on gateway (\w+)", host.daemon.output()))[1] for node in host.nodes}
    host.stop()
    for node, name in named.items():
        gateway = cluster.hosts[name]
        gateway.stop()
        for path in host.data.glob(f"{node}.db*"):
            path.unlink()
        for path in gateway.mirror_files([node]):
            shutil.copy(path, host.data)
        gateway.start()
    earlier = {gateway: len(gateway.daemon.output()) for gateway in cluster.gateways}
    host.start_accepting_loss()
    cluster.wait_until_healthy()
    logs, _ = verify(cluster, [*history, pay(client, "after-mirrors")])
    equal(Books(logs).opening, opening)
    summaries = eventually(lambda: re.findall("node C has read .*", "".join(one.daemon.output()[start:] for one, start in earlier.items())))
    assert "unknown" not in str(summaries), summaries


def a_gateway_warns_of_its_settings_only_if_they_stay_unavailable(cluster):
    first, *others = cluster.hosts.values()
    for host in first, *others:
        host.stop()
    first.start()
    eventually(lambda: matches("cannot update its users", first.daemon.output()))
    assert "cannot update" not in first.daemon.output().partition("{")[0], "it warned before it was ready"
    for host in others:
        host.start()


def replace_etcd(cluster, snapshot=None):
    for host in cluster.hosts.values():
        host.etcd.kill()
    for host in cluster.hosts.values():
        shutil.rmtree(host.folder / "etcd")
        if snapshot:
            settings = re.findall(r"^(initial-(?:cluster|cluster-token|advertise-peer-urls)): (.*)", (host.folder / "etcd.yaml").read_text(), re.M)
            matches("exit_code=0", host.etcdctl("snapshot", "restore", snapshot, "--name", host.name, "--data-dir", host.folder / "etcd",
                                                *(f"--{name}={value}" for name, value in settings)))
        host.start_etcd()


def a_restored_etcd_snapshot_is_rejected(cluster):
    member, snapshot = cluster.hosts["h1"], cluster.directory / "snapshot.db"

    def stored(prefix):
        reply = member.etcdctl("get", "--prefix", f"/indoubt/{cluster.identity}/{prefix}")
        matches("exit_code=0", reply)
        return [entry["mod_revision"] for entry in reply.json.get("kvs", [])]

    eventually(lambda: member.etcdctl("snapshot", "save", snapshot).exit_code == 0)
    revision = member.etcdctl("snapshot", "status", snapshot).json["revision"]
    history = [pay(member.client, "after-snapshot")]
    eventually(lambda: min(stored("marks/")) > revision + 10)
    before = Books(verify(cluster, history)[0])

    replace_etcd(cluster, snapshot)
    eventually(lambda: all(matches("restored", host.etcd_problem) for host in member.client.hosts().values()))
    eventually(lambda: matches("exit_code=1.*restored", cluster.ctl("cluster", "check")))
    eventually(lambda: matches("exit_code=[12].*restored", cluster.ctl("submit", "--demo", "--key", "on-restored-etcd")), retrying=TRANSIENT)
    assert max(eventually(lambda: stored("incarnations/"))) <= revision, "a host has written to the restored etcd"
    assert eventually(lambda: stored("epoch")), "a host has changed the restored etcd"

    # A host that has no record of its own writes learns of the restore from the others.
    host = cluster.hosts["h3"]
    host.stop()
    for name in "etcd.position", "known-writes":
        (host.data / name).unlink()
    host.start()
    eventually(lambda: matches("etcd was restored", host.daemon.output()))
    assert max(eventually(lambda: stored(""))) <= revision and eventually(lambda: stored("epoch"))
    equal(Books(read_logs(cluster)).balances, before.balances)

    replace_etcd(cluster)
    history.append(pay(member.client, "on-empty-etcd"))
    verify(cluster, history)


if __name__ == "__main__":
    require("nginx", "openssl")
    run_cases(__doc__, [a_user_works_from_another_machine, certificates_are_renewed_under_load, nginx_balances_and_fails_over],
              [a_host_continues_with_an_empty_disk, a_lost_disk_is_replaced_from_the_mirrors, the_primary_is_killed_during_an_import,
               a_restored_etcd_snapshot_is_rejected, nginx_keeps_a_silent_stream, a_gateway_restarts_on_long_logs,
               a_gateway_warns_of_its_settings_only_if_they_stay_unavailable],
              daemon_options=(*DAEMON_OPTIONS, "--trace", "all"))
