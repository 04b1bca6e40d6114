# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules, history and labels on three hosts: a standby forwards the calls, and has all three after a failover."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS
from support.cases import argument_parser
from support.checks import equal, eventually

RULES = "rule known 1 payee.paid-before>0\nrule new 2 payee.paid-before:0\nrule mule 4 payee.latest-frauds:1\n"


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, daemon_options=DAEMON_OPTIONS) as cluster:
        def ctl(*arguments):
            return cluster.retry(*arguments, via=standby.name).json

        def score(key):
            eventually(lambda: equal(ctl("risk", "list")["incomplete"], None))
            xid = ctl("submit", "--from", "A-000001", "--to", "B-000001", "--amount", "1", "--key", key, "--wait", "applied")["xid"]
            return ctl("tx", "show", xid)["assessment"]["score"]

        cluster.start()
        primary, standby = cluster.primary(), cluster.standby()
        (cluster.directory / "rules").write_text(RULES)
        ctl("risk", "load", "--allow-weaker-rules", "rules", "--reason", "a test")
        equal(score("one"), 2)
        ctl("tx", "mark", "one", "fraud")
        equal(score("two"), 5)
        eventually(lambda: equal([row["score"] for row in ctl("risk", "try")["scores"]], [2, 5]))
        primary.kill()
        equal(cluster.primary(), standby)
        eventually(lambda: "unreachable" in ctl("risk", "list")["incomplete"])
        bank = next(row["node"] for row in ctl("node", "list")["nodes"] if row["node"] in "ABC" and row["state"] == "up")
        xid = ctl("submit", "--from", f"{bank}-000002", "--to", f"{bank}-000003", "--amount", "1", "--key", "during")["xid"]
        assessment = ctl("tx", "show", xid)["assessment"]
        equal((assessment["score"], assessment["unknown"]), (2, []))
        primary.start()
        cluster.wait_until_healthy()
        equal(score("three"), 5)
        ctl("backup", "saved")
        equal((cluster.directory / "saved/risk.txt").read_text(), RULES)

        (cluster.directory / "rules").write_text("rule all 50 amount>0\n")
        ctl("risk", "load", "--allow-weaker-rules", "rules", "--reason", "a test")
        assert ctl("submit", "--from", "A-000001", "--to", "B-000001", "--amount", "1", "--key", "mistake")["held"]
        ctl("--as", "reviewer", "review", "reject", "mistake", "--reason", "not ordered")
        ctl("tx", "mark", "mistake", "good")
        eventually(lambda: equal(ctl("risk", "try")["all"]["good"], 1))


if __name__ == "__main__":
    main()
