# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts a host's disk back in time while the only gateway is away. The files keep their inodes, as in a snapshot of a virtual machine."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, pay
from support.cases import argument_parser
from support.checks import equal, eventually, matches


def image_of(host):
    return {path: path.read_bytes() for path in host.data.iterdir() if path.is_file()}


def put_back(host, image):
    for path in image_of(host).keys() - image.keys():
        path.unlink()
    for path, content in image.items():
        path.touch(0o600)
        path.write_bytes(content)


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, False, ("--gateways", 1), DAEMON_OPTIONS) as cluster:
        gateway, peer, host = cluster.hosts.values()
        cluster.start()
        host.stop()
        old = image_of(host)
        host.start()
        history = [pay(gateway.client, "after-image")]
        verify(cluster, history)
        gateway.stop()
        peer.stop()
        peer.start()
        eventually(lambda: matches("node B is up", peer.daemon.output()))  # It has therefore heard from h3.
        host.stop()
        peer.stop()
        current, mirrored = image_of(host), read_log(gateway.data / "gateway" / "C.db")

        put_back(host, old)
        before = read_log(host.data / "C.db")
        peer.start()
        host.start()
        eventually(lambda: matches("node C (stays down|is up)", host.daemon.output()))
        matches("node C stays down: .*had reported record", host.daemon.output())
        host.stop()
        equal(read_log(host.data / "C.db"), before)

        # If no running host knows better, the node starts, and the gateway stops it when it returns.
        peer.stop()
        (peer.data / "known-writes").unlink()
        put_back(host, old)
        peer.start()
        host.start()
        eventually(lambda: matches("node C is up", host.daemon.output()))
        gateway.start()
        eventually(lambda: matches("node C stays down: records are missing", host.daemon.output()))
        assert cluster.ctl("node", "start", "C").exit_code != 0
        equal(read_log(gateway.data / "gateway" / "C.db"), mirrored)

        host.stop()
        put_back(host, current)
        host.start_accepting_loss()
        verify(cluster, [*history, pay(gateway.client, "after-return")])


if __name__ == "__main__":
    main()
