# SPDX-License-Identifier: GPL-3.0-or-later
"""Reviews, series and block lists on three hosts, through a standby gateway and after the primary was killed."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from bank import RULES
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS
from support.cases import argument_parser
from support.checks import equal, eventually


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, daemon_options=DAEMON_OPTIONS) as cluster:
        def ctl(*arguments):
            return cluster.retry(*arguments, via=cluster.standby().name).json

        def waiting():
            return sorted((row["series"]["key"], row["series"]["number"]) for row in ctl("scheduled", "list", "--filter", "state:waiting")["parked"]
                          if "series" in row)

        cluster.start()
        ctl("account", "open", "PAYER", "--node", "A", "--holder", "Payer")
        ctl("account", "open", "PAYEE", "--node", "B", "--holder", "Payee")
        (cluster.directory / "rules").write_text(RULES)
        ctl("risk", "load", "--allow-weaker-rules", "rules", "--reason", "test")
        ctl("loan", "open", "CAR", "--account", "PAYER", "--amount", "5000", "--rate", "5", "--months", "12")
        keys = [f"rent-{number}" for number in range(6)]  # They are spread over the coordinators.
        for key in keys:
            assert ctl("submit", "--from", "PAYER", "--to", "PAYEE", "--amount", "100", "--key", key, "--every", "month")["held"]
        ctl("account", "open", "MULE", "--node", "B")
        for key in keys:
            assert ctl("submit", "--from", "PAYER", "--to", "MULE", "--amount", "100", "--key", f"mule-{key}")["held"]
        (cluster.directory / "rules").write_text(RULES + "block mules MULE\n")
        ctl("risk", "load", "--allow-weaker-rules", "rules", "--reason", "test")
        primary = cluster.primary()
        primary.kill()
        cluster.primary()
        primary.start()
        cluster.wait_until_healthy()
        for key in keys:
            ctl("review", "release", key, "--reason", "checked", "--as", "reviewer")
        eventually(lambda: equal(waiting(), [("loan/CAR", 1)] + [(key, 2) for key in keys]))
        for key in keys:
            ctl("scheduled", "cancel", key, "--reason", "moved out")
        eventually(lambda: equal(waiting(), [("loan/CAR", 1)]))
        eventually(lambda: equal([row["posted_minor"] for row in ctl("account", "list", "--filter", "PAYEE")["accounts"]], [60000]))
        eventually(lambda: equal(sum(row["payments"] for day in ("yesterday", "today") for row in ctl("report", "day", "--day", day)["risk"]
                                     if row["key"] == "released"), len(keys)))
        for key in keys:
            cluster.ctl("review", "release", f"mule-{key}", "--reason", "checked", "--as", "reviewer")
        eventually(lambda: equal(len(ctl("scheduled", "list", "--filter", "state:rejected")["parked"]), len(keys)))
        equal([row["posted_minor"] for row in ctl("account", "list", "--filter", "MULE")["accounts"]], [0])
        equal(ctl("loan", "show", "CAR")["state"], "active")
        assert ctl("log", "verify")["whole"]


if __name__ == "__main__":
    main()
