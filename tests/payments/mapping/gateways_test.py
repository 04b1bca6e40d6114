# SPDX-License-Identifier: GPL-3.0-or-later
"""A file that was paid with another column mapping is recognised through a standby gateway, also after a failover."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS
from support.cases import argument_parser
from support.checks import equal, eventually
from support.failures import ROW_INTERRUPTED


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, daemon_options=DAEMON_OPTIONS) as cluster:
        def ctl(*arguments):
            return cluster.retry(*arguments, via=cluster.standby().name, retrying=ROW_INTERRUPTED).json

        def fates(*options):
            return [row["fate"] for row in ctl(*command, "--dry-run", *options).get("rows", [])]

        cluster.start()
        ctl("account", "open", "PAYER", "--node", "A", "--holder", "Payer", "--balance", "5000")
        ctl("account", "open", "PAYEE", "--node", "B", "--holder", "Payee")
        (cluster.directory / "list.csv").write_text("PAYER,PAYEE,1250,EUR\n")
        command = ("import", "list.csv", "--header-line", "0", "--map", "1=debtor_account,2=creditor_account,3=amount,4=currency")
        equal(ctl(*command, "--minor-units")["accepted"], 1)
        primary = cluster.primary()
        primary.kill()
        cluster.primary()
        primary.start()
        cluster.wait_until_healthy()
        eventually(lambda: equal(fates("--minor-units"), ["paid_before"]))
        eventually(lambda: equal(fates(), ["suspected"]))


if __name__ == "__main__":
    main()
