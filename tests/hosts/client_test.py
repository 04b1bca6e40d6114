# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clients against two gateways, and freezes the one that they use."""
import re
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import run_cases
from hosts.operations_test import paid_rows
from hosts.workload import DAEMON_OPTIONS
from support.cases import ROOT
from support.checks import equal, eventually, matches
from support.failures import ROW_INTERRUPTED, UNANSWERED, UNAVAILABLE
from support.requirements import require


def the_example_of_the_manual_connects(cluster):
    page = (ROOT / "resources/docs/guides/write-a-client.md").read_text()
    example = re.search(r'title="client/gateways.py"\n(.*?)```', page, re.S)[1]
    subprocess.run(["protoc", "-I", ROOT / "proto", "--python_out=.", "--grpc_python_out=.", "--plugin=protoc-gen-grpc_python=/usr/bin/grpc_python_plugin",
                    *ROOT.glob("proto/indoubt/v1/*.proto")], cwd=cluster.directory, check=True)
    use = """
from indoubt.v1.operator_pb2 import GetInfoRequest
service, token = connect()
print(sorted({host.name for _ in range(50) for host in service.GetInfo(GetInfoRequest(), metadata=token).hosts if host.serving}))"""
    eventually(lambda: equal(cluster.run(["/usr/bin/python3", "-c", example + use]).output, "['h1', 'h2']\n"))


def clients_spread_over_the_gateways(cluster):
    def serving():
        return [host["name"] for host in cluster.retry("node", "list").json["hosts"] if host["serving"]]

    for gateway in cluster.gateways:
        eventually(lambda: equal(serving(), [gateway.name]))


def an_import_leaves_a_frozen_gateway(cluster):
    rows, primary, standby = 200, cluster.hosts["h1"], cluster.hosts["h2"]
    payroll = cluster.directory / "equal.csv"  # A gateway that has not seen the whole file takes these rows for duplicates.
    payroll.write_text("end_to_end_id,debtor_account,creditor_account,amount,currency\n" +
                       "".join(f"equal-{row},A-000001,C-000001,1.00,EUR\n" for row in range(rows)))
    cluster.retry("fault", "add", "delay 1000ms YES from C to T always")  # The import must not end before the freeze.
    both = f"{standby.gateway_address},{primary.gateway_address}"
    importer = cluster.spawn("import", cluster.command("import", payroll, "--in-flight", 2, via=both))
    eventually(lambda: paid_rows(cluster, "equal"))
    standby.daemon.freeze()
    eventually(lambda: matches(r"h2 is unreachable, so the state of B and T2 is unknown.*since ", cluster.ctl("node", "list", via=both, as_json=False)))
    paid_before = len(paid_rows(cluster, "equal"))
    eventually(lambda: len(paid_rows(cluster, "equal")) > paid_before + 2)
    standby.daemon.thaw()
    cluster.wait_until_healthy()
    cluster.retry("fault", "clear")
    importer.wait()
    matches('"suspected": 0', importer.output())
    cluster.retry("import", payroll, retrying=ROW_INTERRUPTED)
    verify(cluster)
    equal(paid_rows(cluster, "equal"), list(range(rows)))


def load_generators_use_the_running_cluster(cluster):
    def measure():
        result = cluster.ctl("bench", "commit", "--seconds", 0.3, "--warm-up", 0, "--accounts", 200, "--clients", 2)
        assert result.json.get("committed") and result.json["sums_agree"], result
        return True

    eventually(measure, retrying=[UNAVAILABLE, UNANSWERED, '"committed": 0,'])
    eventually(lambda: matches("A-000200", cluster.retry("account", "history", "A-000200")))
    matches("--protocol cannot be used with --cluster", cluster.ctl("bench", "commit", "--protocol", "2pc-pc"))
    eventually(lambda: cluster.retry("traffic", "--rate", 20, "--seconds", 1, retrying=UNANSWERED).json["committed"])


if __name__ == "__main__":
    require("grpc_python_plugin")
    run_cases(__doc__, [the_example_of_the_manual_connects, clients_spread_over_the_gateways, an_import_leaves_a_frozen_gateway,
                        load_generators_use_the_running_cluster], [], etcd=False, init_options=("--gateways", 2), daemon_options=DAEMON_OPTIONS)
