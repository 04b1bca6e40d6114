# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves every host of a production cluster to another disk, and starts all of them without it. No host then knows better than another."""
import re
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.workload import open_accounts, pay
from support.cases import argument_parser
from support.checks import eventually, matches


def exchange(cluster, away, back):
    for host in cluster.hosts.values():
        host.stop()
    for host in cluster.hosts.values():
        if back == "copy":
            shutil.copytree(host.data, host.folder / back, ignore=shutil.ignore_patterns("*.sock"))
        host.data.rename(host.folder / away)
        (host.folder / back).rename(host.data)
    for daemon in [host.launch() for host in cluster.hosts.values()]:
        daemon.wait_for_line("{")


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, False, ("--environment", "production")) as cluster:
        cluster.start()
        open_accounts(cluster.primary().client)
        exchange(cluster, away="below", back="copy")
        cluster.wait_until_healthy()
        history = [pay(cluster.primary().client, "on-the-new-disks")]
        exchange(cluster, away="disk", back="below")
        for host in cluster.hosts.values():
            for node in host.nodes:
                result = eventually(lambda: re.search(f"node {node} (is up|stays down).*\n", host.daemon.output()))[0]
                matches("stays down: its log lacks record", result)
        exchange(cluster, away="below", back="disk")
        cluster.wait_until_healthy()
        verify(cluster, [*history, pay(cluster.primary().client, "after-mounting")])


if __name__ == "__main__":
    main()
