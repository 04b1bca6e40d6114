# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `indoubtctl cluster init`, `check`, `renew` and `demo` against real hosts and a real etcd."""
import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import Cluster
from support.cases import argument_parser, report
from support.checks import eventually
from support.requirements import require


def check(cluster, file):
    """Returns the exit code of `cluster check`, and "STATUS: DETAIL" by subject and check."""
    reply = cluster.run([cluster.programs / "indoubtctl", "--cluster", file, "--json", "cluster", "check"])
    assert reply.json["ok"] == (reply.exit_code == 0), reply
    return reply.exit_code, {(row["subject"], row["check"]): f"{row['status']}: {row['detail']}" for row in reply.json["checks"]}


def expect(cluster, file, exit_code, expected):
    def matches():
        code, found = check(cluster, file)
        assert code == exit_code and all(part in found.get(key, "") for key, part in expected.items()), found
        return True
    eventually(matches)


def check_works_without_a_gateway(cluster):
    cluster.hosts["h3"].start()
    cluster.hosts["h2"].certificate.unlink()
    expect(cluster, cluster.file, 1, {("h1", "host"): "failed: cannot connect", ("h2", "files"): "is missing", ("h3", "host"): "ok:",
                                      ("h3", "certificate"): "ok:", ("h3", "clock"): "unknown:",
                                      (cluster.hosts["h1"].etcd_address, "etcd"): "failed:"})


def init_accepts_an_existing_etcd(cluster):
    member = cluster.hosts["h1"]
    member.start_etcd()
    cluster.hosts["h2"].start_etcd()
    made = cluster.run([cluster.programs / "indoubtctl", "--json", "cluster", "init", "second", "--identity", "00000000000000ab",
                        "--host", "solo=" + cluster.hosts["h3"].gateway_address, "--etcd-endpoint", member.etcd_address,
                        "--etcd-ca", member.folder / "ca.pem", "--etcd-cert", member.certificate, "--etcd-key", member.certificate]).json
    assert (made["identity"], made["protocol"], made["hosts"][0]["nodes"]) == ("00000000000000ab", "etcd-2pc", ["T", "A", "B", "C"]), made
    folder = Path(made["hosts"][0]["directory"])
    assert sorted(os.listdir(folder)) == ["ca.pem", "cluster.json", "etcd-ca.pem", "etcd-client.pem", "host.pem"]
    cluster.spawn("solo", [cluster.programs / "indoubtd", "--cluster", folder / "cluster.json"])
    expect(cluster, made["cluster_file"], 0, {("solo", "etcd"): "ok:", (member.etcd_address, "etcd"): "ok: version"})


def demo_names_a_missing_etcd(cluster):
    reply = cluster.run(["env", f"PATH={cluster.directory}", cluster.programs / "indoubtctl", "cluster", "demo"])
    assert reply.exit_code == 2 and "apt install etcd-server" in reply.messages, reply


def processes_in(folder):
    def inside(link):
        try:
            return str(link.readlink()).startswith(str(folder))
        except OSError:
            return False
    return [pid for pid in os.listdir("/proc") if pid.isdigit() and inside(Path("/proc", pid, "cwd"))]


def demo_survives_a_renewal_and_a_killed_host(cluster):
    program, port = cluster.programs / "indoubtctl", cluster.network.first_port
    demo = cluster.spawn("demo", [program, "--json", "cluster", "demo", "--port", port, "--restart-seconds", 1], {"TMPDIR": str(cluster.directory)})
    ready = json.loads(demo.wait_for_line("{"))
    file = Path(ready["cluster_file"])
    assert len(processes_in(file.parent)) == 6

    shutil.copy(file.parent / "h1/host.pem", cluster.directory / "old.pem")
    assert cluster.run([program, "cluster", "renew", file.parent, "--days", 10]).exit_code == 0
    renewed = cluster.run(["openssl", "x509", "-in", file.parent / "h1/host.pem"]).output
    assert renewed not in (cluster.directory / "old.pem").read_text()
    for offset in range(6):  # the gateway, the host service, both ports of etcd, and two nodes
        command = ["openssl", "s_client", "-nocommands", "-connect", f"127.0.0.1:{port + offset}", "-cert", "old.pem"]
        eventually(lambda: renewed.encode() in subprocess.run(command, cwd=cluster.directory, input=b"", capture_output=True, check=False).stdout)

    os.kill(ready["hosts"][2]["pid"], signal.SIGKILL)
    demo.wait_for_line("h3 has stopped")
    demo.wait_for_line("Restarted h3")
    expect(cluster, file, 0, {("h1", "certificate"): "warning: h1 has a certificate that expires within 10 days", ("h3", "nodes"): "ok:", ("h3", "links"): "ok:"})

    assert demo.stop() == 0
    assert not processes_in(file.parent) and not file.parent.exists()


def main():
    require("openssl")
    programs = argument_parser(__doc__).parse_args().bin
    for test in (demo_names_a_missing_etcd, check_works_without_a_gateway, init_accepts_an_existing_etcd, demo_survives_a_renewal_and_a_killed_host):
        report(test.__name__)
        with Cluster(programs) as cluster:
            test(cluster)


if __name__ == "__main__":
    main()
