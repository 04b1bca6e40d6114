# SPDX-License-Identifier: GPL-3.0-or-later
"""`indoubtctl doctor` on three hosts: a stopped host, an outdated disk that only the other hosts know of, and a lost log."""
import shlex
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import running_cluster
from hosts.workload import pay
from recovery.doctor import ALERT_NOT_DUE, filled, fingerprint, shell
from support.cases import argument_parser, report
from support.checks import equal, eventually, wait_for
from support.failures import TRANSIENT

KINDS = {"host"}


def examine(cluster, host=None):
    """Without a host, it asks the cluster from an operator's machine."""
    before = host and not host.running() and fingerprint(host.data)
    reply = cluster.run([cluster.programs / "indoubtctl", "--json", "--token-file", cluster.token_file, "doctor", host.data]) if host else cluster.ctl("doctor")
    assert "findings" in reply.json, reply
    if before:
        equal(fingerprint(host.data), before)
    equal(reply.exit_code, 1 if reply.json["findings"] else 0)
    return reply.json


def kinds(cluster, host=None):
    return {(finding["kind"], finding["subject"]) for finding in examine(cluster, host)["findings"]}


def follow(cluster, host, finding, **values):
    for command in finding["remedies"][-1]["commands"]:
        command = filled(command, values | {"TEXT": "as doctor says"})
        if command.startswith("indoubtd "):
            wait_for("the daemon's end", lambda: not host.running())
            host.daemon = cluster.spawn(host.name, [cluster.programs / "indoubtd", "--json", *shlex.split(command)[1:]])
            host.daemon.wait_for_line("{")
        else:
            eventually(lambda: equal(cluster.run(shell(command, cluster.programs)).exit_code, 0), retrying=[TRANSIENT, ALERT_NOT_DUE])


def recover_from_mirrors(cluster, host):
    gateway, mirror = next(other for other in cluster.gateways if other is not host), cluster.directory / "mirror"
    gateway.stop()
    shutil.rmtree(mirror, ignore_errors=True)
    shutil.copytree(gateway.data / "gateway", mirror, ignore=shutil.ignore_patterns("*.sock"))
    gateway.start()

    def lost_log():
        return next((finding for finding in examine(cluster, host)["findings"] if finding["kind"] == "log-lost"), None)
    follow(cluster, host, eventually(lost_log), MIRROR=mirror)
    cluster.wait_until_healthy()

    def nothing_remains():
        findings = examine(cluster, host)["findings"]
        if findings and findings[0]["kind"] in ("repair", "review", "accepted-loss"):
            follow(cluster, host, findings[0])
        return equal(findings, [])
    eventually(nothing_remains, retrying=TRANSIENT)


def main():
    with running_cluster(argument_parser(__doc__).parse_args().bin) as cluster:
        host, history = cluster.hosts["h3"], [pay(cluster.primary().client, "first")]
        report("a healthy host")
        eventually(lambda: equal((kinds(cluster), kinds(cluster, host)), (set(), set())))
        host.stop()
        equal(kinds(cluster, host), set())
        eventually(lambda: {kind for kind, _ in kinds(cluster)} >= KINDS)
        older = shutil.copytree(host.data, cluster.directory / "older", ignore=shutil.ignore_patterns("*.sock"))
        host.start()
        cluster.wait_until_healthy()

        report("an outdated disk at a stopped host")
        history.append(pay(cluster.primary().client, "second", "AC"))
        host.stop()
        shutil.rmtree(host.data)
        shutil.copytree(older, host.data)
        eventually(lambda: ("log-lost", "C") in kinds(cluster, host))
        recover_from_mirrors(cluster, host)

        report("a lost log at a running host")
        host.stop()
        (host.data / "C.db").unlink()
        host.start()
        eventually(lambda: ("log-lost", "C") in kinds(cluster))
        recover_from_mirrors(cluster, host)
        verify(cluster, [*history, pay(cluster.primary().client, "last", "AC")])

        report("no other host answers")
        for each in cluster.hosts.values():
            each.stop()
        equal(examine(cluster, host)["unreached_hosts"], ["h1", "h2"])
    report("All cases have passed.")


if __name__ == "__main__":
    main()
