# SPDX-License-Identifier: GPL-3.0-or-later
"""The networks that test hosts run on: a reserved range of loopback ports, or one network namespace per host."""
import itertools
import os
import subprocess
import sys
from pathlib import Path

from support.checks import eventually
from support.ports import Ports
from support.process import PATH, Process
from support.requirements import require, skip


class Loopback(Ports):
    def __init__(self, address="127.0.0.1"):
        super().__init__()
        self.address = address

    def endpoint(self, index):
        return self.address, self.first_port + 20 * index

    def launcher(self, index):
        return []


def isolate():
    """Restarts this script in a new network namespace, or skips the test if that is not permitted."""
    if os.environ.get("INDOUBT_ISOLATED_PID") == str(os.getpid()):
        return
    require("unshare", "nsenter", "nft", "ip")
    unshare = ["unshare", "--net", *([] if os.geteuid() == 0 else ["--map-root-user"])]
    if subprocess.run([*unshare, "nft", "add", "table", "inet", "probe"], env={"PATH": PATH}, check=False).returncode != 0:
        skip("this test needs network namespaces and nftables")
    os.execvpe("unshare", [*unshare, sys.executable, "-B", *sys.argv], os.environ | {"INDOUBT_ISOLATED_PID": str(os.getpid())})


class Namespaces:
    """Joins three namespaces with a bridge in the test's own. They have no names, so they disappear with their processes."""
    address = "192.0.2.100"  # of the test itself

    def __init__(self):
        isolate()
        self._ip([], "link set lo up", "link add name hosts type bridge", f"address add {self.address}/24 dev hosts", "link set hosts up")
        self.machines, self.holders = itertools.count(), [None] * 3
        for index in range(3):
            self._connect_machine(index)

    def _connect_machine(self, index):
        number = next(self.machines)
        holder = self.holders[index] = Process(["unshare", "--net", "--uts", "sleep", "infinity"], os.devnull)
        holder.port = f"port{number}"
        eventually(lambda: Path(f"/proc/{holder.pid}/ns/net").readlink() != Path("/proc/self/ns/net").readlink())
        self._ip([], f"link add name {holder.port} type veth peer name eth0 netns {holder.pid}", f"link set {holder.port} master hosts up")
        self._ip(self.launcher(index), "link set lo up", f"address add {self.endpoint(index)[0]}/24 dev eth0", "link set eth0 up")
        self._nft(index, "table inet faults { chain input { type filter hook input priority 0; }; }")
        subprocess.run([*self.launcher(index), "hostname", f"machine{number}"], env={"PATH": PATH}, check=True)
        return f"machine{number}"

    def disconnect(self, index):
        self._ip([], f"link delete {self.holders[index].port}")

    def move_to_new_machine(self, index):
        """Gives a disconnected host's address to a new machine, and returns the name of that."""
        self.holders[index].kill()
        name = self._connect_machine(index)
        for launcher, device in ([], "hosts"), *((self.launcher(other), "eth0") for other in range(3)):
            self._ip(launcher, f"neigh flush dev {device}")  # A cluster manager announces the move by ARP.
        return name

    @staticmethod
    def _ip(launcher, *commands):
        subprocess.run([*launcher, "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, env={"PATH": PATH}, check=True)

    def _nft(self, index, command):
        subprocess.run([*self.launcher(index), "nft", command], env={"PATH": PATH}, check=True)

    def endpoint(self, index):
        return f"192.0.2.{index + 1}", 7400

    def launcher(self, index):
        return ["nsenter", *(f"--{kind}=/proc/{self.holders[index].pid}/ns/{kind}" for kind in ("net", "uts"))]

    def drop(self, sender, receiver, ports="1-65535"):
        """Silently drops the packets from one host to some ports of another."""
        self._nft(receiver.index, f"add rule inet faults input ip saddr {sender.address} tcp dport {ports} drop")

    def heal(self):
        for index in range(len(self.holders)):
            self._nft(index, "flush chain inet faults input")

    def close(self):
        for holder in self.holders:
            holder.kill()
