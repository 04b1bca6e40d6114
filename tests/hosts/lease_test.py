# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed coordinator is fenced, and a working one is not. The vote timeout is so long that only a host's report can cause a fence."""
import random
import sys
import time
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, read_logs, verify
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, Transfer, pay
from support.api import operator
from support.cases import argument_parser, report, run_each
from support.checks import equal, eventually
from support.failures import TRANSIENT

PREPARE_TIMEOUT_MS = 600_000  # The test does not wait this long.


def leave_in_doubt(cluster):
    """Returns the payments of T3 for which A and B wait until the fault is cleared."""
    client, history = cluster.primary().client, []
    cluster.activate("T3")
    cluster.retry("fault", "add", "hold YES from A to T3 always")

    def submit_another():
        history.append(Transfer.between(f"orphan-{len(history)}", "AB", random.Random(len(history))))
        history[-1].submit(client, wait=operator.WAIT_NONE)

    eventually(lambda: {bank for _, bank in in_doubt(cluster)} == {"A", "B"} or submit_another(), retrying=TRANSIENT)
    return history


def in_doubt(cluster):
    return [(xid, bank) for xid, bank in Books(read_logs(cluster)).in_doubt if xid.startswith("T3.")]


def an_expired_lease_ends_the_payments_of_a_killed_host(cluster):
    history, victim = leave_in_doubt(cluster), cluster.hosts["h3"]
    victim.kill()
    killed = time.monotonic()
    eventually(lambda: equal(in_doubt(cluster), []))
    report(f"The branches ended {time.monotonic() - killed:.1f} s after the kill.")
    history += [pay(cluster.primary().client, f"without-h3-{number}", "AB") for number in range(6)]
    victim.start()
    cluster.wait_until_healthy()
    verify(cluster, history)


def a_host_that_is_about_to_take_its_lease_is_not_fenced(cluster):
    """A host that starts can begin payments before the others have seen its lease. Deleting its key recreates that moment."""
    leave_in_doubt(cluster)
    waiting, host, key = set(in_doubt(cluster)), cluster.hosts["h3"], f"/indoubt/{cluster.identity}/hosts/h3"
    time.sleep(5)  # For this long after its own start, a host does not miss a lease that it has seen.
    for _ in range(4):
        eventually(lambda: host.etcdctl("get", key).json.get("count"))
        assert host.etcdctl("del", key).json["deleted"]
        time.sleep(3.3)  # The host registers again, and the others see that. Each round meets their timers at another phase.
        equal(waiting - set(in_doubt(cluster)), set())


@contextmanager
def patient_cluster(programs):
    with Cluster(programs, True, ("--prepare-timeout-ms", PREPARE_TIMEOUT_MS, "--gateways", 1), DAEMON_OPTIONS) as cluster:
        cluster.start()
        yield cluster


if __name__ == "__main__":
    cases = [an_expired_lease_ends_the_payments_of_a_killed_host, a_host_that_is_about_to_take_its_lease_is_not_fenced]
    arguments = argument_parser(__doc__, cases).parse_args()
    run_each(arguments.only or cases, lambda: patient_cluster(arguments.bin))
