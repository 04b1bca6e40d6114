# SPDX-License-Identifier: GPL-3.0-or-later
"""Outages and configuration mistakes in a cluster without etcd. Each must get a clear message and leave the logs intact."""
import re
import shutil
import sqlite3
import sys
import time
from contextlib import closing, contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, read_logs, verify
from hosts.harness import Cluster, edited_json, run_cases
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, Workload, pay
from support.checks import equal, eventually, matches
from support.failures import UNAVAILABLE
from support.requirements import require


@contextmanager
def restored_afterwards(path):
    content = path.read_bytes()
    yield
    path.touch(0o600)
    path.write_bytes(content)


@contextmanager
def stopped_and_unchanged(host):
    """Stops a host, checks that the block changes none of its logs, and starts it again."""
    def logs():
        return {path.name: log for path in host.data.glob("*.db") if (log := read_log(path))}

    host.stop()
    before = logs()
    yield
    assert logs() == before, f"the logs of {host.name} have changed"
    host.start()


def expect_failed_start(host, message):
    daemon = host.launch()
    assert daemon.wait() in (1, 2), daemon.output()
    matches(message, daemon.output())


def fake_time(**settings):
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    return {"LD_PRELOAD": str(library), "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0", **settings}


def replace_text(path, text):
    """A process that reads the file at the same time never finds it empty."""
    draft = path.with_suffix(".new")
    draft.write_text(text)
    draft.replace(path)


def certificate_issued_at(cluster, host, offset):
    """Returns a certificate that is valid for one day from that offset to the current time."""
    issued = cluster.run(["faketime", "-f", offset, "openssl", "req", "-x509", "-key", host.certificate, "-days", 1, "-subj", f"/CN={host.name}",
                          "-addext", f"subjectAltName=DNS:{cluster.certificate_name(host.name)}", "-addext", "basicConstraints=CA:FALSE",
                          "-CA", cluster.folder / "ca.pem", "-CAkey", cluster.folder / "ca.key"])
    assert issued.exit_code == 0, issued
    return cluster.run(["openssl", "pkey", "-in", host.certificate]).output + issued.output


def node_status(cluster, name):
    return next(node for node in cluster.retry("node", "list").json["nodes"] if node["node"] == name)


def start_result(host, node):
    """Waits until the host has started or refused the node, and returns what it has logged about that."""
    return eventually(lambda: re.search(f"node {node} (is up|stays down).*\n", host.daemon.output()))[0]


def lose_disk(host):
    host.kill()
    shutil.rmtree(host.data)
    host.data.mkdir(0o700)


def copy_mirrors(gateway, host, nodes):
    """Replaces the files of the nodes. Both hosts must be stopped."""
    for path in [path for node in nodes for path in host.data.glob(f"{node}.db*")]:
        path.unlink()
    for path in gateway.mirror_files(nodes):
        shutil.copy(path, host.data)


def pay_while_h2_is_away(cluster, key):
    """Stops h2 and leaves h1 with the longer mirror of C. Both have the same mirror of T3."""
    ahead = cluster.hosts["h1"]
    history = [pay(ahead.client, f"{key}-in-both-mirrors", "CC")]
    verify(cluster, history)
    cluster.hosts["h2"].stop()
    history.append(pay(ahead.client, f"{key}-in-one-mirror", "CC"))
    eventually(lambda: Books({"C": read_log(ahead.data / "gateway" / "C.db")}).posted.get(history[-1].key))
    return history


def bad_certificates_are_rejected(cluster):
    host = cluster.hosts["h3"]
    with Cluster(cluster.programs, etcd=False) as other, stopped_and_unchanged(host), restored_afterwards(host.certificate):
        host.certificate.write_text(certificate_issued_at(cluster, host, "-2d"))
        expect_failed_start(host, "expired")
        host.certificate.unlink()
        expect_failed_start(host, "certificate .* is missing")
        shutil.copy(other.hosts["h3"].certificate, host.certificate)
        expect_failed_start(host, "CA|another cluster")

        # A host of another cluster answers at this host's address.
        with edited_json(other.hosts["h3"].file) as description:
            description["hosts"][2]["port"] = host.port
        other.hosts["h3"].start()
        eventually(lambda: matches("certificate", cluster.primary().client.hosts()["h3"].problem))
        other.hosts["h3"].stop()
        eventually(lambda: matches("exit_code=[12].*certificate", other.ctl("node", "list", via=cluster.hosts["h1"].gateway_address)))


def a_host_cannot_run_the_node_of_another(cluster):
    host = cluster.hosts["h3"]
    with stopped_and_unchanged(host), restored_afterwards(host.file):
        with edited_json(host.file) as description:
            description["hosts"][1]["nodes"], description["hosts"][2]["nodes"] = host.nodes, cluster.hosts["h2"].nodes
        daemon = host.launch()
        eventually(lambda: matches("cluster file", cluster.primary().client.hosts()["h3"].problem if daemon.running() else daemon.output()))
        transfer = pay(cluster.primary().client, "beside-wrong-host", "AB")
        daemon.stop()
    verify(cluster, [transfer])


def a_host_with_a_wrong_clock_starts_no_node(cluster):
    host = cluster.hosts["h3"]
    with stopped_and_unchanged(host):
        host.start(environment=fake_time(FAKETIME="+8"))
        eventually(lambda: matches(r"clock.*\d s", cluster.primary().client.hosts()["h3"].problem))
        eventually(lambda: matches(r"clock.*\d s", host.daemon.output()))
        assert node_status(cluster, "C")["state"] != "up"
        assert cluster.primary().client.call("GetClock").now_hlc < time.time_ns() + 2 * 10**9
        host.kill()


def a_clock_that_jumps_pauses_the_nodes(cluster):
    host, offset = cluster.hosts["h3"], cluster.directory / "offset"
    offset.write_text("+0\n")
    host.stop()
    host.start(environment=fake_time(FAKETIME_TIMESTAMP_FILE=str(offset), FAKETIME_CACHE_DURATION="1"))
    with Workload([cluster.primary().client], "clock", clients=2) as workload:
        workload.wait_for_progress(3)
        replace_text(offset, "+20\n")
        eventually(lambda: matches(r"clock.*\d s", cluster.primary().client.hosts()["h3"].problem))
        eventually(lambda: node_status(cluster, "C")["state"] != "up")
        newest_ns = max(log[-1].hlc for log in read_logs(cluster).values())
        assert newest_ns < time.time_ns() + 2 * 10**9, "the wrong time has entered a log"
        replace_text(offset, "+0\n")
        workload.wait_for_progress(3)
    host.kill()
    host.start()
    verify(cluster, workload.history)


def an_empty_or_outdated_data_directory_keeps_the_node_down(cluster):
    host, old, current = cluster.hosts["h3"], cluster.directory / "old", cluster.directory / "current"
    with stopped_and_unchanged(host):
        shutil.copytree(host.data, old)
    cluster.wait_until_healthy()  # Every node has now written a record that the copy lacks.
    history = [pay(cluster.primary().client, "after-copy")]
    verify(cluster, history)
    with stopped_and_unchanged(host):
        host.data.rename(current)
        for replacement in None, old:
            eventually(lambda: not any(gateway.client.hosts()["h3"].reachable for gateway in cluster.gateways))
            before = read_log(replacement.rename(host.data) / "C.db") if replacement else []
            host.start()
            eventually(lambda: matches("'state': 'down'.*'problem': .*record", node_status(cluster, "C")))
            assert cluster.ctl("node", "start", "C").exit_code != 0
            host.stop()
            assert not (host.data / "C.db").exists() or read_log(host.data / "C.db") == before
            shutil.rmtree(host.data)
        current.rename(host.data)
    history.append(pay(cluster.primary().client, "after-return"))
    verify(cluster, history)


def an_accepted_loss_is_repaired_from_the_other_logs(cluster):
    host, old = cluster.hosts["h3"], cluster.directory / "before-loss"
    with stopped_and_unchanged(host):
        shutil.copytree(host.data, old)
    cluster.wait_until_healthy()  # Every node has now written a record that the copy lacks.
    history = [pay(cluster.primary().client, "lost-at-C")]
    verify(cluster, history)
    expected = cluster.primary().client.balances()
    host.stop()
    shutil.rmtree(host.data)
    old.rename(host.data)
    host.start_accepting_loss()
    eventually(lambda: matches("loss was not accepted", node_status(cluster, "C")))
    host.stop()
    cluster.discard_mirrors(host.nodes)
    host.start_accepting_loss()
    cluster.wait_until_healthy()
    eventually(lambda: all(equal(gateway.client.balances(), expected) for gateway in cluster.gateways))
    verify(cluster, [*history, pay(cluster.primary().client, "after-loss")])


def a_loss_is_accepted_only_with_the_longest_mirror(cluster):
    behind, ahead, host = (cluster.hosts[name] for name in ("h2", "h1", "h3"))
    history = pay_while_h2_is_away(cluster, "longest")
    opening = Books(read_logs(cluster)).opening
    lose_disk(host)
    copy_mirrors(behind, host, host.nodes)
    behind.start()
    copied = read_log(host.data / "T3.db")
    host.start_accepting_loss()
    matches("stays down: the loss was not accepted.* gateway h1 ", start_result(host, "C"))
    # If T3 ran now, its log and its mirrors would grow while the operator is still choosing among them.
    matches("stays down: the loss was not accepted.* node C ", start_result(host, "T3"))
    host.stop()
    equal(read_log(host.data / "T3.db"), copied)

    lose_disk(host)
    host.start_accepting_loss()
    matches("stays down: the loss was not accepted.* gateway h1 ", start_result(host, "C"))
    matches("stays down: the loss was not accepted.* gateway h[12] ", start_result(host, "T3"))

    lose_disk(host)
    ahead.stop()
    copy_mirrors(ahead, host, host.nodes)
    ahead.start()
    host.start_accepting_loss()
    cluster.wait_until_healthy()
    logs, _ = verify(cluster, [*history, pay(ahead.client, "after-longest-mirror")])
    equal(Books(logs).opening, opening)


def each_node_is_recovered_from_its_own_longest_mirror(cluster):
    first, second, host = (cluster.hosts[name] for name in ("h1", "h2", "h3"))
    history = pay_while_h2_is_away(cluster, "crossed")
    opening = Books(read_logs(cluster)).opening
    lose_disk(host)
    first.stop()
    for path in first.mirror_files(["T3"]):  # This leaves h2 with the longer mirror of T3.
        path.unlink()
    copy_mirrors(first, host, host.nodes)
    first.start()
    second.start()
    host.start_accepting_loss()
    matches("stays down: the loss was not accepted.* gateway h2 ", start_result(host, "T3"))
    matches("stays down: the loss was not accepted.* node T3 ", start_result(host, "C"))
    host.stop()
    second.stop()

    # The refused start has opened C's copy. That must not turn it into an ordinary log, which could start without h2.
    host.start()
    eventually(lambda: matches("new, copied or incomplete", first.client.nodes()["C"].problem))
    host.stop()

    copy_mirrors(second, host, ["T3"])
    second.start()
    host.start_accepting_loss()
    cluster.wait_until_healthy()
    for node in host.nodes:
        matches(f"node {node} has lost records", host.daemon.output())
    logs, _ = verify(cluster, [*history, pay(first.client, "after-crossed-mirrors")])
    equal(Books(logs).opening, opening)


def an_unreadable_log_affects_only_its_node(cluster):
    """An old record is damaged. The node keeps running, but a new mirror cannot be filled."""
    host, gateway = cluster.hosts["h1"], cluster.hosts["h2"]

    def flip_checksum():
        with closing(sqlite3.connect(host.data / "A.db")) as database, database:
            flip = "UPDATE chunks SET checksum = checksum + 1 - 2 * (checksum & 1) WHERE 3 BETWEEN last_lsn - count + 1 AND last_lsn"
            equal(database.execute(flip).rowcount, 1)

    gateway.stop()
    for path in gateway.mirror_files("A"):
        path.unlink()
    flip_checksum()
    gateway.start()
    eventually(lambda: equal({name: gateway.client.nodes()[name].state for name in "TA"}, {"T": "up", "A": "unreachable"}))
    eventually(lambda: matches("exit_code=1.*A is unreachable: its log cannot be copied", cluster.ctl("cluster", "check", via="h2")))
    transfer = pay(gateway.client, "beside-unreadable", "BC")
    eventually(lambda: equal(cluster.retry("tx", "show", transfer.key, via="h2").json["state"], "committed"))
    gateway.stop()
    flip_checksum()
    gateway.start()
    verify(cluster, [transfer])


def the_demo_payment_stays_the_same_when_a_bank_opens_its_fee_account(cluster):
    first = cluster.retry("submit", "--demo", "--key", "demo").json["xid"]
    hold = cluster.retry("submit", "--type", "card-authorise", "--from", "A-000001", "--to", "B-000001", "--amount", "100.00", "--key", "card")
    cluster.retry("submit", "--type", "card-capture", "--of", hold.json["xid"], "--key", "capture")
    eventually(lambda: ("C", "C/fees") in cluster.primary().client.balances())
    equal(cluster.retry("submit", "--demo", "--key", "demo").json["xid"], first)


def an_unreachable_host_is_not_taken_for_down(cluster):
    """The standby has seen all votes but no decision. T may have decided since, so no outcome is safe."""
    first, standby = cluster.hosts["h1"], cluster.hosts["h2"]
    with restored_afterwards(first.file):
        with edited_json(first.file) as description:
            description["prepare_timeout_ms"] = 3_600_000  # T must not abort the payment before its host is frozen.
        first.stop()
        first.start()
    cluster.wait_until_healthy()
    cluster.retry("fault", "add", "hold YES from C to T always")
    xid = cluster.retry("submit", "--demo", "--key", "undecided", "--wait", "none").json["xid"]
    eventually(lambda: equal(cluster.ctl("tx", "show", xid, via="h2").json.get("votes"), dict.fromkeys("ABC", "YES")))
    first.daemon.freeze()
    eventually(lambda: equal(standby.client.nodes()["T"].state, "unreachable"))
    matches("^(in-doubt|blocked)$", cluster.retry("tx", "show", xid, via="h2").json["state"])
    matches(r"h1 is unreachable.*\(since .*\d\d:\d\d", cluster.retry("node", "list", via="h2", as_json=False).text)
    advice = cluster.retry("tx", "advise", xid, via="h2")
    assert not advice.json["verdict"].startswith("safe"), advice
    matches("unreachable", advice)
    first.daemon.thaw()
    cluster.wait_until_healthy()
    cluster.retry("fault", "clear")
    first.stop()
    first.start()  # This restores the usual timeout.
    verify(cluster)


def a_standby_takes_over_on_request(cluster):
    old, new = cluster.primary(), cluster.standby()
    history = [pay(new.client, "before-take-over")]
    old.kill()
    eventually(lambda: matches("exit_code=[12].*primary", cluster.ctl("node", "restart", "C", via=new.name)), retrying=UNAVAILABLE)
    old.start()
    history.append(pay(new.client, "forwarded-again"))
    old.kill()
    new.stop()
    new.start("--take-over")
    equal(cluster.primary().name, new.name)
    cluster.retry("node", "restart", "C")
    old.start()
    equal(cluster.primary().name, new.name)
    history += [pay(old.client, "before-take-over"), pay(old.client, "after-take-over")]
    new.stop()
    new.start()
    equal(cluster.primary().name, new.name)
    verify(cluster, history)


def a_certificate_expires_while_its_host_runs(cluster):
    host = cluster.hosts["h3"]
    with restored_afterwards(host.certificate):
        host.stop()
        host.certificate.write_text(certificate_issued_at(cluster, host, f"-{86400 - 30}"))
        host.start()
        eventually(lambda: matches("expired", cluster.primary().client.hosts()["h3"].problem))
        eventually(lambda: matches("expired", host.daemon.output()))
        eventually(lambda: matches(r"node T: .*node C .*expired", cluster.hosts["h1"].daemon.output()))  # Each link checks for itself.
        assert cluster.ctl("submit", "--demo").exit_code != 0
    verify(cluster, [pay(cluster.primary().client, "after-expiry")])


def a_node_moves_to_another_host(cluster):
    source, target = cluster.hosts["h3"], cluster.hosts["h2"]
    history = [pay(target.client, "before-move")]
    for host in cluster.hosts.values():
        host.stop()
    for path in list(source.data.glob("C.db*")):
        shutil.copy(path, target.data)
        path.unlink()
    source.nodes.remove("C")
    target.nodes.append("C")
    for path in cluster.file, *(host.file for host in cluster.hosts.values()):
        with edited_json(path) as description:
            for entry in description["hosts"]:
                entry["nodes"] = cluster.hosts[entry["name"]].nodes
    cluster.start()
    equal(node_status(cluster, "C")["host"], target.name)
    verify(cluster, [*history, pay(target.client, "after-move")])


if __name__ == "__main__":
    require("faketime", "openssl")
    run_cases(__doc__,
              [an_unreachable_host_is_not_taken_for_down, bad_certificates_are_rejected, a_host_cannot_run_the_node_of_another,
               a_host_with_a_wrong_clock_starts_no_node, an_empty_or_outdated_data_directory_keeps_the_node_down,
               a_loss_is_accepted_only_with_the_longest_mirror, each_node_is_recovered_from_its_own_longest_mirror,
               the_demo_payment_stays_the_same_when_a_bank_opens_its_fee_account],
              [an_unreadable_log_affects_only_its_node, a_clock_that_jumps_pauses_the_nodes, a_certificate_expires_while_its_host_runs,
               a_standby_takes_over_on_request, an_accepted_loss_is_repaired_from_the_other_logs, a_node_moves_to_another_host],
              etcd=False, init_options=("--gateways", 2), daemon_options=DAEMON_OPTIONS)
