# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon whose disk hangs, whose descriptors run out, or whose standard error is not read."""
import fcntl
import os
import select
import socket
import subprocess
import sys
import urllib.error
import urllib.request
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import running_cluster
from hosts.workload import pay
from support.cases import run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.daemon import Daemon
from support.failures import TRANSIENT
from support.webhook import Webhook

HANGING_SYNC = """
#include <sys/syscall.h>
#include <unistd.h>
static int sync_later(long call, int file) {
    while (access(FLAG, F_OK) == 0) usleep(20000);
    return syscall(call, file);
}
extern "C" int fsync(int file) { return sync_later(SYS_fsync, file); }
extern "C" int fdatasync(int file) { return sync_later(SYS_fdatasync, file); }
"""


def hanging_disk(directory):
    """Returns a file, and the environment of a program whose syncs hang while that file exists."""
    flag, library = directory / "hang", directory / "hang.so"
    subprocess.run(["c++", "-xc++", "-shared", "-fPIC", f'-DFLAG="{flag}"', "-o", library, "-"], input=HANGING_SYNC, text=True, check=True)
    return flag, {"LD_PRELOAD": str(library)}


class Monitored(Daemon):
    fixed_options, starts_on_entry = ("--metrics", "127.0.0.1:0"), False

    def metrics_port(self):
        return int(self.ready["metrics"].rpartition(":")[2].partition("/")[0])

    def health(self):
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.1:{self.metrics_port()}/healthz", None, PATIENCE_S) as reply:
                return reply.status, reply.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()


def a_hanging_disk_is_reported(daemon):
    flag, daemon.daemon_environment = hanging_disk(daemon.directory)
    daemon.start()
    webhook = Webhook()
    daemon.ctl("channel", "set", "--webhook", webhook.url)
    flag.touch()
    with daemon.begin([daemon.ctl_program, "submit", "--demo", "--key", "slow"]):
        eventually(lambda: matches("503.*the disk has not completed a write", daemon.health()))
        eventually(lambda: matches("the disk has not completed a write", daemon.run("alerts", codes=(0, 1)).text))
        webhook.expect("disk-stall.cluster", "firing")
        flag.unlink()
    webhook.expect("disk-stall.cluster", "firing", "resolved")
    eventually(lambda: equal(daemon.health(), (200, "ok\n")))
    eventually(lambda: daemon.json("submit", "--demo", "--key", "later"), retrying=TRANSIENT)


def clients_connect_again_after_the_descriptors_ran_out(daemon):
    daemon.launcher = "prlimit", "--nofile=256:256"
    daemon.start()
    with ExitStack() as connections:
        for _ in range(1000):
            connection = connections.enter_context(socket.socket(socket.AF_UNIX))
            connection.setblocking(False)
            connection.connect_ex(str(daemon.data / "run/operator.sock"))
        equal(daemon.health()[0], 200)
    eventually(lambda: daemon.json("submit", "--demo", "--key", "later"), retrying=TRANSIENT)


def a_full_pipe_does_not_stop_the_daemon(daemon):
    reader, writer = os.pipe()
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 4096)))
    daemon.spawn("daemon", [daemon.daemon_program, "--data", daemon.data, "--json"], stderr=writer).wait_for_line("{")
    daemon.ctl("node", "restart", "A")
    eventually(lambda: daemon.json("submit", "--demo", "--key", "later"), retrying=TRANSIENT)
    os.read(reader, 4096)
    daemon.ctl("node", "restart", "A")
    assert select.select([reader], [], [], PATIENCE_S)[0]
    matches("lines dropped because standard error was full", os.read(reader, 4096))


def slow_requests_do_not_block_the_health_check(daemon):
    daemon.start()

    def answers_before_them():
        with ExitStack() as stack:
            slow = [stack.enter_context(socket.create_connection(("127.0.0.1", daemon.metrics_port()))) for _ in range(8)]
            for connection in slow:
                connection.sendall(b"GET /healthz HTTP/1.1\r\nHost: ")
            return equal(daemon.health()[0], 200) and not select.select(slow, [], [], 0)[0]
    eventually(answers_before_them)


def a_host_with_a_hanging_disk_steps_aside(cluster):
    flag, environment = hanging_disk(cluster.directory)
    sick = next(host for host in cluster.hosts.values() if "T" in host.nodes)
    healthy = next(host for host in cluster.gateways if host is not sick)
    banks = "".join(bank for bank in "ABC" if bank not in sick.nodes)
    sick.stop()
    sick.start(environment=environment)
    cluster.wait_until_healthy()
    cluster.activate("T")
    flag.touch()
    with cluster.begin(cluster.command("submit", "--from", f"{banks[0]}-000001", "--to", f"{banks[1]}-000001", "--amount", 1)) as first:
        eventually(lambda: matches("the disk has not completed a write", cluster.ctl("cluster", "check", via=healthy.name).text))
        assert sick.daemon.wait() != 0
        first.kill()
    matches("this host exits, so that the others take over", sick.daemon.output())
    pay(healthy.client, "meanwhile", banks)
    flag.unlink()
    sick.start()
    cluster.wait_until_healthy()
    cluster.retry("log", "verify")


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [a_host_with_a_hanging_disk_steps_aside]),
              daemon=(Monitored, [a_hanging_disk_is_reported, clients_connect_again_after_the_descriptors_ran_out, a_full_pipe_does_not_stop_the_daemon,
                                  slow_requests_do_not_block_the_health_check]))
