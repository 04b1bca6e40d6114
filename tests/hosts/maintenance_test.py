# SPDX-License-Identifier: GPL-3.0-or-later
"""Planned changes while a client pays over HTTP without retries: drains, a database switchover, restarts, and new banks and hosts.

The steady client pays as the owner and as an application at once. A case with a `prefix` runs once for each of them.
"""
import json
import random
import shutil
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from functools import wraps
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from accounts.administration.banks import start_server
from hosts.checker import Books, check_history, verify
from hosts.harness import Cluster, joined
from hosts.node_log import read_log
from hosts.steady_client import ADD_APPLICATION, APPLICATION_PREFIX, SteadyClient, fired_alerts
from hosts.workload import DAEMON_OPTIONS, Transfer, Workload, pay
from support.api import events, operator
from support.cases import report, run_parts
from support.checks import equal, eventually, matches
from support.connect import post
from support.daemon import Daemon
from support.failures import UNKNOWN_TOKEN

DONAU, ELBE = ("--bank", "D=DONAATW1:Donau Credit"), ("--bank", "E=ELBEDEH1:Elbe Bank")


def transfer(key, banks):
    return Transfer.between(key, banks, random.Random(key))


def booked_once(history, logs):
    equal(list(check_history(Books(logs), history)), [])


def critical_alerts(rules, folders):
    critical = {rule["name"] for rule in rules["built_in"] if rule["severity"] == "critical"}
    assert "node-down" in critical
    return {name for name in fired_alerts(folders) if name.split(".")[0] in critical}


# One process


def client_of(daemon, name, rate=100):
    daemon.ctl(*ADD_APPLICATION, "--rate", rate, "--token-file", "steady.token")
    return SteadyClient(daemon.ready["http"], daemon.owner_token, daemon.read_token("steady.token"), name)


def as_application(case):
    run = wraps(case)(lambda daemon: case(daemon, APPLICATION_PREFIX))
    run.__name__ += "_for_an_application"
    return run


def submit_within_limits(client, one):
    """Repeats a call that the application's limits have rejected."""
    for _ in range(100):
        if not (answer := client.submit(one)).detail.startswith("429"):
            break
        time.sleep(0.1)
    return answer


def logs_of(daemon):
    return {path.stem: read_log(path) for path in daemon.data.glob("*.db")}


def a_drain_holds_payments_and_ends_no_branch(daemon, prefix=""):
    client, paid = client_of(daemon, "drain"), pay(daemon.client, "before", "AB")
    matches("only a bank can be drained", daemon.error("node", "drain", "T"))
    daemon.ctl("fault", "add", "hold COMMIT from T to B always")
    stuck = pay(daemon.client, "stuck", "CB")
    with ThreadPoolExecutor(3) as callers:
        draining = callers.submit(daemon.error, "node", "drain", "B")
        eventually(lambda: daemon.client.nodes()["B"].drain_since_ns)
        late, repeated = callers.submit(client.submit, transfer(prefix + "late", "AB")), callers.submit(paid.submit, daemon.client)
        equal(client.submit(transfer(prefix + "others", "AC")).outcome, "commit")
        matches(r"1 open: \w+.*keeps draining", draining.result())
        matches("^503 .*BANK_UNAVAILABLE", late.result().detail)
        equal((repeated.result().outcome, repeated.result().xid), ("commit", paid.answers[0].xid))
    equal(daemon.client.nodes()["B"].in_doubt, 1)
    eventually(lambda: matches("drain-overdue.B", daemon.ctl("alerts", "--json", codes=(1,))))
    daemon.ctl("fault", "clear")
    daemon.ctl("node", "drain", "B")
    equal(daemon.client.nodes()["B"].in_doubt, 0)

    held = transfer("held", "AB")  # It outlives its caller.
    equal(held.submit(daemon.client, timeout=0.5).outcome, "unknown")
    assert "held" not in Books(logs_of(daemon)).posted
    daemon.ctl("node", "resume", "B")
    eventually(lambda: "held" in Books(logs_of(daemon)).posted)
    booked_once([paid, stuck, held], logs_of(daemon))
    assert prefix + "late" not in Books(logs_of(daemon)).posted
    for action in "drain", "resume":
        matches(f"{action} node B", daemon.ctl("audit"))


def a_drain_under_load_fails_no_payment(daemon):
    with client_of(daemon, "load") as client, client.pause("the drain"):
        client.banks = "AB"
        daemon.ctl("node", "drain", "B")
        eventually(lambda: client.waiting(APPLICATION_PREFIX) > 17 or any(answers for _, answers in client.failures()))
        equal(client.submit(transfer(APPLICATION_PREFIX + "others", "AC")).outcome, "commit")
        daemon.ctl("node", "resume", "B")
    equal(client.failures(), [])
    eventually(lambda: booked_once(client.history, logs_of(daemon)) or True)


def a_drain_survives_restarts(daemon):
    drain = lambda: (daemon.client.nodes()["B"].drain, daemon.client.nodes()["B"].drain_since_ns)
    running = drain()
    daemon.ctl("node", "drain", "B")
    drained = drain()
    for end in daemon.stop, daemon.kill:
        end()
        daemon.start()
        equal(drain(), drained)
    held = transfer("held", "AB")
    equal(held.submit(daemon.client, timeout=0.5).outcome, "unknown")
    pay(daemon.client, "others", "AC")
    assert "held" not in Books(logs_of(daemon)).posted
    daemon.ctl("node", "resume", "B")
    eventually(lambda: "held" in Books(logs_of(daemon)).posted)
    daemon.restart()
    equal(drain(), running)


def repeat_paid_calls_in_a_restart(daemon, before_restart=lambda: None):
    """Returns the answers to four calls of an application that may make one a second. They are committed before the restart."""
    client, paid = client_of(daemon, "repeated", rate=1), [transfer(f"{APPLICATION_PREFIX}paid-{number}", "AB") for number in range(4)]
    daemon.ctl("fault", "add", "hold COMMIT from T to B always")
    with ThreadPoolExecutor(len(paid)) as callers:
        calls = []
        for one in paid:
            time.sleep(1.1)
            calls.append(callers.submit(client.submit, one, "WAIT_APPLIED"))
            eventually(lambda: one.key in Books(logs_of(daemon)).posted)
        before_restart()
        matches("has restarted", daemon.ctl("cluster", "apply", daemon.data, *DONAU, "--live", "--yes"))
    eventually(lambda: booked_once(paid, logs_of(daemon)) or True)
    return [call.result() for call in calls]


def repeated_calls_of_an_application_get_their_results(daemon):
    equal([answer.detail for answer in repeat_paid_calls_in_a_restart(daemon) if answer.outcome != "commit"], [])


def the_rejection_of_a_repeated_call_is_inconclusive(daemon):
    revoke = lambda: daemon.ctl("application", "rotate-token", "steady", "--token-file", "next.token")
    for answer in repeat_paid_calls_in_a_restart(daemon, revoke):
        matches("^503 .*unknown whether it took effect", answer.detail)


def the_rows_of_a_file_keep_their_order(daemon):
    """Only the first row needs the drained bank. The third needs its money."""
    daemon.ctl("account", "open", "NEW", "--node", "A", "--holder", "New", "--currency", "EUR", "--balance", 0)
    rows = ["from,to,amount,currency,reference", "B-000001,NEW,5.00,EUR,first", "A-000002,C-000001,1.00,EUR,second", "NEW,C-000001,5.00,EUR,third"]
    (daemon.directory / "rows.csv").write_text("\n".join(rows) + "\n")
    daemon.ctl("node", "drain", "B")
    with ThreadPoolExecutor(1) as importer:
        imported = importer.submit(daemon.ctl, "import", "rows.csv")
        time.sleep(3)
        equal(list(Books(logs_of(daemon)).posted), [])
        daemon.ctl("node", "resume", "B")
        imported.result()
    eventually(lambda: equal(len(Books(logs_of(daemon)).posted), 3))


def follow_ups_of_other_banks_pass_held_ones(daemon):
    client = client_of(daemon, "refunds")
    for key, banks in [("other", "AC"), *((f"held-{number}", "AB") for number in range(4))]:
        equal(client.submit(transfer(key, banks)).outcome, "commit")
    refund = lambda key: daemon.client.call("Submit", payment={"idempotency_key": f"back-{key}", "type": "return", "follows": key}, wait=operator.WAIT_DECIDED).outcome
    daemon.ctl("node", "drain", "B")
    with ThreadPoolExecutor(4) as callers:
        held = [callers.submit(refund, f"held-{number}") for number in range(4)]
        time.sleep(0.5)
        equal(refund("other"), events.OUTCOME_COMMIT)
        daemon.ctl("node", "resume", "B")  # Behind the held ones, the refund would have outlasted the first of them.
        equal([call.result() for call in held], [events.OUTCOME_COMMIT] * 4)


def a_stored_payment_waits_for_the_resume(daemon):
    daemon.ctl("node", "drain", "B")
    request = {"idempotency_key": "queued", "debtor": {"account": "A-000001"}, "creditor": {"account": "B-000001"}, "amount": {"minor": 5, "currency": "EUR"}}
    daemon.client.call("Enqueue", messages=[{"body": json.dumps({"payment": request}).encode()}])
    pay(daemon.client, "others", "AC")
    time.sleep(4)  # Its own timer would now try it again only after four more seconds.
    assert "queued" not in Books(logs_of(daemon)).posted
    daemon.ctl("node", "resume", "B")
    eventually(lambda: "queued" in Books(logs_of(daemon)).posted)
    equal(len(daemon.json("tx", "list", "--filter", "node:B")["transactions"]), 1)


def few_calls_wait_for_one_bank(daemon, prefix=""):
    client, paid = client_of(daemon, "flood", rate=100_000), pay(daemon.client, "before", "AB")
    for action, waiting in ("stop", 16), ("drain", 256):
        daemon.ctl("node", action, "B")
        with ThreadPoolExecutor(300) as callers:
            calls = [callers.submit(submit_within_limits, client, transfer(f"{prefix}{action}-{number}", "AB")) for number in range(300)]
            eventually(lambda: sum(call.done() for call in calls) >= 300 - waiting)
            equal(client.submit(transfer(f"{prefix}others-{action}", "AC")).outcome, "commit")
            waiting_key = next(f"{prefix}{action}-{number}" for number, call in enumerate(calls) if not call.done())
            assert "BANK_UNAVAILABLE" not in client.submit(transfer(waiting_key, "AB")).detail  # Its first call may still be paid.
            equal(paid.submit(daemon.client).xid, paid.answers[0].xid)  # A retry is never rejected.
            daemon.ctl("node", "start" if action == "stop" else "resume", "B")
            rejected = [call.result() for call in calls if "BANK_UNAVAILABLE" in call.result().detail]
        equal(len(rejected), 300 - waiting)


def a_bank_joins_and_nodes_restart_under_load(daemon):
    with client_of(daemon, "load") as client:
        time.sleep(1)
        matches("has restarted", daemon.ctl("cluster", "apply", daemon.data, *DONAU, "--live", "--yes"))
        client.banks = "ABCD"
        for node in "BT":
            daemon.ctl("node", "restart", node)
        time.sleep(1)
    equal(client.failures(), [])
    assert any(bank == "D" for one in client.history for bank, _ in one.legs)
    eventually(lambda: booked_once(client.history, logs_of(daemon)) or True)
    matches("apply the changed configuration", daemon.ctl("audit"))


def a_stop_leaves_no_branch_prepared(daemon):
    daemon.ctl("fault", "add", "delay 300ms COMMIT from T to B")
    paid = pay(daemon.client, "last", "AB")
    equal(daemon.stop(), 0)
    equal(Books(logs_of(daemon)).in_doubt, [])
    booked_once([paid], logs_of(daemon))


# Several hosts


@contextmanager
def http_cluster(programs, *options, etcd=True):
    with Cluster(programs, etcd, options, DAEMON_OPTIONS) as cluster:
        cluster.serves_http = True
        cluster.start()
        yield cluster


def client_at(cluster, host, name, **options):
    file = cluster.directory / "steady.token"
    if not file.exists():
        cluster.retry(*ADD_APPLICATION, "--token-file", file)
        if not cluster.has_etcd:  # The operator must copy the settings.
            primary, standby = cluster.primary(), cluster.standby()
            standby.stop()
            shutil.copy(primary.data / "gateway/people.json", standby.data / "gateway")
            standby.start()
            cluster.wait_until_healthy()
    tokens = [path.read_text().strip() for path in (cluster.token_file, file)]
    for gateway in cluster.gateways:  # A standby learns of a new token a little later.
        eventually(lambda: post(gateway.http_url, "ListAccounts", {}, f"Bearer {tokens[1]}")[0] == 200, retrying=UNKNOWN_TOKEN)
    return SteadyClient(host.http_url, *tokens, name, **options)


def assert_nothing_failed(cluster, client):
    report(f"{len(client.history)} payments; the longest took {client.longest_s:.1f} s")
    equal(client.failures(), [])
    if not client.long_pauses:
        equal(critical_alerts(cluster.retry("alert-rule", "list").json, [host.data for host in cluster.hosts.values()]), set())


def restart_each_host(cluster, client, stopped=lambda host: None):
    for host in cluster.hosts.values():
        client.switch_to(next(other for other in cluster.gateways if other is not host).http_url)
        report(f"restarting {host.name}")
        with client.pause(host.name):
            host.stop()
            stopped(host)
            time.sleep(1)
            host.start()
            cluster.wait_until_healthy()
        time.sleep(1)


@contextmanager
def cluster_with_postgres(programs):
    with ExitStack() as stack:
        primary = start_server(stack, "postgresql")
        standby = primary.standby(stack)
        primary.name = standby.name = "B"
        address = primary.uri().replace(f":{primary.port}/", f":{primary.port},127.0.0.1:{standby.port}/")
        cluster = stack.enter_context(http_cluster(programs, f"--accounts=B={address}", "--environment", "test"))
        cluster.retry("participant", "compare", "B", retrying="unknown")
        primary.open_accounts()
        yield cluster, primary, standby


def a_switchover_and_restarts_fail_no_payment(site):
    cluster, primary, standby = site
    suffixes = {"B": "@" + cluster.primary().client.nodes()["B"].bic}
    with client_at(cluster, cluster.standby(), "planned", suffixes=suffixes) as client:
        time.sleep(2)
        with client.pause("the switchover"):
            equal(cluster.ctl("node", "drain", "B").exit_code, 0)
            equal(primary.prepared(), [])
            eventually(lambda: standby.has_replayed(primary), 60)
            primary.kill()
            time.sleep(3)
            standby.stop_replicating()
            equal(cluster.ctl("node", "resume", "B").exit_code, 0)
        time.sleep(2)
        restart_each_host(cluster, client, lambda host: "B" in host.nodes and equal(standby.prepared(), []))
    assert_nothing_failed(cluster, client)
    assert "drain.B" in fired_alerts(host.data for host in cluster.hosts.values())

    dead = next(host for host in cluster.hosts.values() if "C" in host.nodes)
    assert not dead.gateway
    equal(cluster.ctl("node", "stop", "T3").exit_code, 0)  # Only the bank is to fail, and not a coordinator with open payments.
    with client_at(cluster, cluster.primary(), "outage", suffixes=suffixes) as during:
        time.sleep(1)
        dead.kill()
        time.sleep(30)
        dead.start()
    equal(during.failures(without="C"), [])
    assert any("BANK_UNAVAILABLE" in answers[0].detail for _, answers in during.failures())
    expected = Counter()
    for one in client.history + during.history:
        expected.update({account: minor for account, minor in one.legs.items() if account[0] == "B" and one.acknowledged()})
    eventually(lambda: equal(standby.changes(), {account: minor for account, minor in expected.items() if minor}))


def restarts_fail_no_payment(cluster):
    with client_at(cluster, cluster.standby(), "planned") as client:
        time.sleep(1)
        restart_each_host(cluster, client)
    assert_nothing_failed(cluster, client)
    verify(cluster, client.history)

    host = next(host for host in cluster.hosts.values() if "B" in host.nodes)
    cluster.retry("node", "drain", "B")
    since_ns = eventually(lambda: cluster.primary().client.nodes()["B"].drain_since_ns)
    host.stop()
    host.start()
    eventually(lambda: equal([(row.state, row.drain_since_ns) for row in [cluster.primary().client.nodes()["B"]]], [("up", since_ns)]))
    cluster.retry("node", "resume", "B")
    pay(cluster.primary().client, "resumed", "AB")


def a_bank_in_postgres_moves_with_its_volume(site):
    """The standby mounts the volume elsewhere, and with the group permissions that Kubernetes adds."""
    cluster, store, _ = site
    host = next(host for host in cluster.hosts.values() if "B" in host.nodes)
    paid = [pay(cluster.primary().client, "before", "AB")]
    cluster.retry("user", "add", "sam", "--permissions", "look", "--token-file", host.folder / "sam.token")
    eventually((host.data / "gateway/people.json").exists)
    host.daemon.freeze()
    owner = host.daemon
    equal(host.launch().wait(), 2)
    owner.kill()
    host.folder = host.folder.rename(cluster.directory / "mounted")
    host.file, host.data = host.folder / "cluster.json", host.folder / "data"
    cluster.run(["chmod", "-R", "g+rwX", host.folder])
    as_sam = [cluster.programs / "indoubtctl", "--cluster", host.file, "--token-file", host.folder / "sam.token", "node", "list"]
    matches("readable or writable by other users", cluster.run(as_sam))
    equal(cluster.run(["chmod", "-R", "go-rwx", host.folder]).exit_code, 0)
    began = time.monotonic()
    host.start(environment={"XDG_STATE_HOME": str(cluster.directory / "standby")})
    paid.append(pay(cluster.primary().client, "after", "AB"))
    report(f"B committed {time.monotonic() - began:.1f} s after the start")
    expected = Counter()
    for one in paid:
        expected.update({account: minor for account, minor in one.legs.items() if account[0] == "B"})
    eventually(lambda: equal(store.changes(), dict(expected)))


def apply(cluster, *options):
    return cluster.run([cluster.programs / "indoubtctl", "--token-file", cluster.token_file, "cluster", "apply", cluster.folder, "--yes", *options])


def apply_live(cluster, *change):
    """The folders of the running hosts keep their old file, as on other machines. Only etcd brings them the new one."""
    old = {host.file: host.file.read_text() for host in cluster.hosts.values()}
    equal(apply(cluster, *change).exit_code, 0)
    text = cluster.file.read_text()
    for file, content in old.items():
        file.write_text(content)
    via = cluster.primary()
    cluster.adopt_the_file()
    for host in cluster.hosts.values():
        if not host.running():
            host.start()
    via.client.call("ApplyCluster", cluster_file=text, actor="ana")


def has_restarted(host):
    return "restarting with the new cluster file" in host.daemon.output()


def banks_and_a_host_join_under_load(cluster):
    first = cluster.hosts["h1"]
    matches("only append banks and hosts", apply(cluster, "--bank", "A=HAFBDEH9:Renamed", "--live"))
    with client_at(cluster, first, "growth") as client:
        time.sleep(1)
        equal(apply(cluster, *DONAU).exit_code, 0)
        checked = cluster.ctl("cluster", "check")
        assert checked.exit_code == 1 and matches("D is in this cluster file, but", checked.text)
        reply = apply(cluster, *DONAU, "--live")
        assert reply.exit_code == 0, reply
        cluster.adopt_the_file()
        pay_when_ready(cluster, "D")
        client.banks = "ABCD"
        cluster.wait_until_healthy()
        apply_live(cluster, *ELBE, "--host", f"h4={joined(*cluster.network.endpoint(3))}", "--host", f"h5={joined(*cluster.network.endpoint(4))}")
        pay_when_ready(cluster, "E")
        client.banks = "ABCDE"
        time.sleep(2)
    assert_nothing_failed(cluster, client)
    cluster.wait_until_healthy()
    verify(cluster, client.history)
    assert all(host.file.read_text() == cluster.file.read_text() for host in cluster.hosts.values())


def pay_when_ready(cluster, bank):
    """No host may run the old file when the bank writes its first record."""
    host = next(host for host in cluster.hosts.values() if bank in host.nodes)
    eventually(lambda: (host.data / f"{bank}.db").exists() and read_log(host.data / f"{bank}.db"))
    for other in cluster.hosts.values():
        for node in other.nodes:
            shapes = [event.record.shape for event in read_log(other.data / f"{node}.db") if event.record.HasField("shape")]
            assert node == bank or bank in {member.node for member in shapes[-1].members}, f"{bank} has started before {node} knew it"
    eventually(lambda: all(gateway.client.nodes()[bank].state == "up" for gateway in cluster.gateways))
    eventually(lambda: matches(f"{bank}-000001", cluster.primary().client.balances()))


def a_bank_joins_although_hosts_are_killed(cluster):
    """One host is killed before its turn, and the others at some point of their restart."""
    with Workload([gateway.client for gateway in cluster.gateways], "kills", clients=3) as workload:
        cluster.retry("submit", "--demo", "--key", "rent", "--execution-date", "2099-01-01")
        apply_live(cluster, *DONAU)
        eventually(lambda: all(host.file.read_text() == cluster.file.read_text() for host in cluster.hosts.values()))
        cluster.hosts["h2"].kill()
        cluster.hosts["h2"].start()
        for host in cluster.hosts["h3"], cluster.hosts["h1"]:
            eventually(lambda: has_restarted(host))
            time.sleep(random.Random(host.name).uniform(0, 1.5))
            report(f"killing {host.name}")
            host.kill()
            if host.name == "h3":
                # If h3 had finished its restart, h1 takes its turn, and the new bank waits instead.
                eventually(lambda: matches("waits until (h3 runs|the gateways have reached all hosts)", cluster.ctl("cluster", "check")))
                eventually(lambda: matches("bank D is being added", transfer("early", "AD").submit(cluster.primary().client)))
            host.start()
        pay_when_ready(cluster, "D")
        workload.wait_for_progress()
    cluster.wait_until_healthy()
    verify(cluster, [*workload.history, pay(cluster.primary().client, "after", "DA")])
    assert not any("has lost records" in host.daemon.output() for host in cluster.hosts.values())
    matches('"rent".*waiting|waiting.*"rent"', cluster.retry("scheduled", "list"))


def a_change_survives_an_emptied_etcd(cluster):
    """The load begins afterwards, because a payment that only the lost etcd could decide would stay in doubt."""
    late = cluster.hosts["h3"]
    cluster.retry("node", "drain", late.nodes[-1])  # No host restarts meanwhile.
    apply_live(cluster, *DONAU)
    eventually(lambda: all(host.file.read_text() == cluster.file.read_text() for host in cluster.hosts.values()))
    for host in cluster.hosts.values():
        host.etcd.kill()
        shutil.rmtree(host.folder / "etcd")
    for host in cluster.hosts.values():
        host.start_etcd()
    eventually(lambda: all("etcd was emptied" in host.daemon.output() for host in cluster.hosts.values()))
    assert not any(map(has_restarted, cluster.hosts.values()))
    with Workload([gateway.client for gateway in cluster.gateways], "emptied", clients=2) as workload:
        cluster.retry("node", "resume", late.nodes[-1])
        pay_when_ready(cluster, "D")
        workload.wait_for_progress()
    cluster.wait_until_healthy()
    verify(cluster, [*workload.history, pay(cluster.primary().client, "after", "DA")])


if __name__ == "__main__":
    daemon = lambda *options: lambda programs: Daemon(programs, *DAEMON_OPTIONS, "--http", "127.0.0.1:0", *options)
    run_parts(__doc__,
              drain=(daemon(), [a_drain_holds_payments_and_ends_no_branch, the_rows_of_a_file_keep_their_order, follow_ups_of_other_banks_pass_held_ones,
                                a_stored_payment_waits_for_the_resume, few_calls_wait_for_one_bank,
                                a_stop_leaves_no_branch_prepared, a_drain_survives_restarts]),
              application=(daemon(), [a_drain_under_load_fails_no_payment, as_application(a_drain_holds_payments_and_ends_no_branch),
                                      as_application(few_calls_wait_for_one_bank), repeated_calls_of_an_application_get_their_results,
                                      the_rejection_of_a_repeated_call_is_inconclusive]),
              daemon=(daemon("--environment", "test"), [a_bank_joins_and_nodes_restart_under_load]),
              switchover=(cluster_with_postgres, [a_switchover_and_restarts_fail_no_payment]),
              volume=(cluster_with_postgres, [a_bank_in_postgres_moves_with_its_volume]),
              raft=(lambda programs: http_cluster(programs, "--protocol", "raft-2pc"), [restarts_fail_no_payment]),
              single=(lambda programs: http_cluster(programs, "--protocol", "2pc-pa", "--gateways", 2, etcd=False), [restarts_fail_no_payment]),
              growth=(http_cluster, [banks_and_a_host_join_under_load]),
              kills=(http_cluster, [a_bank_joins_although_hosts_are_killed, a_change_survives_an_emptied_etcd]))
