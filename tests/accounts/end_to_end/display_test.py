# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line names what a database or service reports, and advises only what works with external accounts."""
import sys
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from deployment import run_cases
from support.api import grpc
from support.checks import equal, eventually, matches
from support.failures import STORE_ERROR, TRANSIENT


def shows(site, pattern, *arguments):
    eventually(lambda: matches(pattern, site.run(*arguments).output))


def decided_but_not_delivered(site):
    key = site.hold("crash after force COMMIT at T").key
    eventually(lambda: equal(site.client.nodes()["T"].state, "down"))
    return key


def balances_and_locks(site):
    site.pay()
    shows(site, "(?s)covers only the built-in ledger.*accounts of B are kept at postgresql://", "account", "list")
    listed = site.do("account", "list", "--json").json
    equal(([row["node"] for row in listed["external"]], {row["known"] for row in listed["sums"]}), (["B", "C", "D"], {False}))

    def names_the_lock():
        transfer = site.transfer("AB")
        transfer.submit(site)
        matches("B .* NO .*lock", site.do("tx", "show", transfer.key).output)
        return matches("session [0-9]+ of user bank", site.do("tx", "timeline", transfer.key, "--json").output)

    with closing(site.stores["B"].connect(autocommit=False)) as session:
        site.stores["B"].sql("SELECT 1 FROM indoubt_accounts FOR UPDATE", client=session)
        eventually(names_the_lock, retrying=[TRANSIENT, STORE_ERROR])


def outage(site):
    key = decided_but_not_delivered(site)
    site.stores["B"].kill()
    site.do("node", "restart", "T")
    shows(site, "B cannot use its external accounts", "node", "list")
    shows(site, "external accounts of Banque du Lac are unavailable.* 1 .*B retries automatically", "alerts")
    shows(site, "accounts of B have not confirmed COMMIT", "tx", "list", "--filter", "cause:external-accounts.B")
    eventually(lambda: equal(site.do("tx", "advise", key, "--json").json["next"], None))
    shows(site, "retries automatically", "tx", "advise", key)
    site.stores["B"].start()
    site.check()
    eventually(lambda: site.do("alerts"))
    site.stop()
    site.start()
    shows(site, "external accounts of Banque du Lac are unavailable", "report", "shift")


def service_error_stays_text(site):
    key = decided_but_not_delivered(site)
    replies = site.stores["D"].proxy.replies
    replies["Commit"] = lambda _, context: context.abort(grpc.StatusCode.INTERNAL, "<b>disk</b> %1 {} full")
    site.do("node", "restart", "T")
    shows(site, "do not confirm outcomes: .*<b>disk</b> %1 {} full", "alerts")
    shows(site, "&lt;b&gt;disk", "report", "payment", key, "--html")
    replies.clear()
    site.check()


def ended_by_hand(site):
    key = decided_but_not_delivered(site)
    site.stores["B"].sql(*(f"ROLLBACK PREPARED '{branch}'" for branch in site.stores["B"].prepared()))
    site.do("node", "restart", "T")
    for command in (["tx", "show"], ["tx", "advise"], ["tx", "compensate"], ["report", "payment"]):
        shows(site, "external accounts of B are corrected by hand", *command, key)
        shows(site, "tx compensate" if command[1] == "compensate" else "tx close", *command, key)
    site.do("tx", "forget", key, "--branch", "B", "--reason", "corrected")
    site.stop()
    site.start()
    shows(site, "ended outside Indoubt", "tx", "list", "--filter", key)
    shows(site, "rolled back outside Indoubt", "report", "payment", key)
    for command in (["tx", "timeline", key], ["audit"], ["report", "shift"]):
        site.do(*command)


if __name__ == "__main__":
    run_cases(__doc__, [balances_and_locks, outage, service_error_stays_text, ended_by_hand])
