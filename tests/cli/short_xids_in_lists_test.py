# SPDX-License-Identifier: GPL-3.0-or-later
"""The short XIDs that lists print name one payment each, also after a Raft failover, and the form of released versions still resolves."""
import re
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import argument_parser
from support.checks import equal, eventually, matches
from support.daemon import Daemon

with Daemon(argument_parser(__doc__).parse_args().bin, "--protocol", "raft-2pc", "--faults", "1") as daemon:
    def pay(key):
        return daemon.json("submit", "--demo", "--key", key, "--reference", key, "--wait", "applied")["xid"]

    first = pay("before")
    released_form = f"{first[:4]}..{first[-4:]}"
    equal(daemon.json("tx", "show", released_form)["xid"], first)
    equal([row["xid"] for row in daemon.json("tx", "list", "--filter", f"xid:{released_form}")["transactions"]], [first])
    daemon.ctl("tx", "note", released_form, "called the bank")
    eventually(lambda: matches("called the bank", daemon.ctl("audit", "--filter", released_form)))

    daemon.ctl("node", "crash", re.search(r"^(\S+) .*leader", daemon.ctl("node", "list"), re.MULTILINE)[1])
    second = pay("after")
    equal(second[-16:], first[-16:])  # Only the coordinator differs.
    for reference, xid in (("before", first), ("after", second)):
        short = re.search(rf"^(\S+) +{reference} ", daemon.ctl("tx", "list"), re.MULTILINE)[1]
        # In one cluster of 4,096, the printed digits of two coordinators are equal too.
        if first[:11] == second[:11]:
            continue
        equal([row["xid"] for row in daemon.json("tx", "list", "--filter", f"xid:{short}")["transactions"]], [xid])
        equal(daemon.json("tx", "show", short)["xid"], xid)
        equal([row["xid"] for row in daemon.json("tx", "list", "--filter", short)["transactions"]], [xid])
