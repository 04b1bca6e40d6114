# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a cluster whose file has a host name or an IPv6 address for its hosts and etcd members."""
import socket
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.network import Loopback
from hosts.workload import DAEMON_OPTIONS, pay
from support.cases import argument_parser
from support.requirements import skip


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("address", choices=("localhost", "::1"))
    arguments = parser.parse_args()
    if arguments.address == "::1":
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            skip("this machine has no IPv6")
    with Cluster(arguments.bin, daemon_options=DAEMON_OPTIONS, network=Loopback(arguments.address)) as cluster:
        cluster.start()
        assert cluster.retry("cluster", "check").json["ok"]
        cluster.retry("submit", "--demo", "--key", "any-gateway")
        verify(cluster, [pay(gateway.client, gateway.name) for gateway in cluster.gateways])


if __name__ == "__main__":
    main()
