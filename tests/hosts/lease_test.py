# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills a coordinator's host while its branches are prepared. Only the expiry of its lease can end the payment in time."""
import random
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, read_logs, verify
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, Transfer, pay
from support.api import operator
from support.cases import argument_parser, report
from support.checks import equal, eventually
from support.failures import TRANSIENT

PREPARE_TIMEOUT_MS = 600_000  # The test does not wait this long.


def main():
    programs = argument_parser(__doc__).parse_args().bin
    with Cluster(programs, True, ("--prepare-timeout-ms", PREPARE_TIMEOUT_MS, "--gateways", 1), DAEMON_OPTIONS) as cluster:
        cluster.start()
        client, victim, history = cluster.primary().client, cluster.hosts["h3"], []
        cluster.activate("T3")
        cluster.retry("fault", "add", "hold YES from A to T3 always")

        def in_doubt():
            return [(xid, bank) for xid, bank in Books(read_logs(cluster)).in_doubt if xid.startswith("T3.")]

        def submit_another():
            history.append(Transfer.between(f"orphan-{len(history)}", "AB", random.Random(len(history))))
            history[-1].submit(client, wait=operator.WAIT_NONE)

        eventually(lambda: {bank for _, bank in in_doubt()} == {"A", "B"} or submit_another(), retrying=TRANSIENT)
        victim.kill()
        killed = time.monotonic()
        eventually(lambda: equal(in_doubt(), []))
        report(f"The branches ended {time.monotonic() - killed:.1f} s after the kill.")
        history += [pay(client, f"without-h3-{number}", "AB") for number in range(6)]
        victim.start()
        cluster.wait_until_healthy()
        verify(cluster, history)


if __name__ == "__main__":
    main()
