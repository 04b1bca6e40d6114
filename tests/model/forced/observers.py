# SPDX-License-Identifier: GPL-3.0-or-later
"""The readers of a payment's result that change nothing. An observation has no dates, XIDs or names, so that it can equal its twin's."""
import json
import re

from shared_cluster import DAILY_LIMITS, RESERVE

RESULTS = "undecided", "paid", "unpaid", "pending", "dismissed"
SETTLEMENT_ACCOUNT = re.compile(r"[ABC]/(clearing|due-|for-|at-|guarantee|owes-fund)")


def only(row, *keys):
    return {key: row.get(key) for key in keys}


def anonymous(observation, entry):
    return json.loads(json.dumps(observation).replace(entry.key, "CASE"))


def result(cluster, xid, expected):
    """Every value must be `expected`."""
    others = ",".join(other for other in RESULTS if other != expected)
    rows = cluster.ctl("tx", "list", "--filter", f"xid:{xid} result:{expected} -result:{others}").json.get("transactions")
    return {"tx show": cluster.do("tx", "show", xid).get("result"), "tx list": rows[0].get("result") if rows else None}


def chain(cluster, payment):
    shown, story = cluster.do("tx", "show", payment), cluster.do("payment", "show", payment)
    return shown, story, {"next_types": shown["next_types"], "left_minor": shown["left_minor"] if shown["next_types"] else None,
                          **only(story, "captured_minor", "refunded_minor")}


def statuses_and_follow_ups(cluster, entry, xid):
    shown, story, own = chain(cluster, xid)
    listed = cluster.ctl("payment", "list", "--filter", f"xid:{story['xid']} result:paid").json.get("payments")
    observed = {"statuses": {"iso_status": shown["iso_status"].split()[0], "state": story["state"]}, "follow-ups": own,
                "payment list": listed and len(listed)}
    if not entry.is_settlement:
        observed["customer message"] = "was successful" in story["customer"]
    if entry.original:
        _, story, of_original = chain(cluster, entry.original)
        observed |= {"remainder": of_original.pop("left_minor"), "original": of_original | only(story, "state")}
    return observed


def limits(cluster, entry):
    """Previews small payments from and to the case's customers, and returns the daily limits by which the risk rules reject them."""
    if not entry.parties():
        return []
    rows = {}
    for account in entry.parties():
        for number, limit in enumerate(DAILY_LIMITS):
            rows[f"{account}-sent-{limit}"] = f"{account},SHOP,0.{1 + number:02}"
            rows[f"{account}-received-{limit}"] = f"{RESERVE['B']},{account},0.{11 + number:02}"
    (cluster.directory / "limits.csv").write_text("debtor_account,creditor_account,amount,currency,end_to_end_id\n"
                                                  + "".join(f"{row},EUR,{name}\n" for name, row in rows.items()))
    return sorted(row["id"] for row in cluster.do("import", "limits.csv", "--dry-run")["rows"] if "permit" in row["reason"])


def loan(cluster, name):
    shown, quote = cluster.ctl("loan", "show", name).json, cluster.ctl("loan", "payoff", name, "--dry-run").json
    figures = "state", "outstanding_minor", "arrears_minor", "overdue_instalments"
    listed = [only(row, *figures) for row in cluster.do("loan", "list")["loans"] if row["name"] == name]
    return {"show": only(shown, *figures), "list": listed, "instalments": [row["state"] for row in shown.get("instalments", [])],
            "quote": quote["error"]["reason"] or quote["error"]["code"] if "error" in quote else
            only(quote, "principal_minor", "due_interest_minor", "accrued_interest_minor", "total_minor")}


def arrears_alert(cluster):
    return next((alert["text"] for alert in cluster.alerts() if "overdue since" in alert["text"]), "")


def of_payment(cluster, entry, xid):
    """What later cases cannot change."""
    observed = statuses_and_follow_ups(cluster, entry, xid) | {"balances": cluster.balances(entry.key), "limits": limits(cluster, entry)}
    observed |= {"loans": loan(cluster, entry.loan)} if entry.loan else {}
    return anonymous(observed | {"securities": entry.securities()}, entry)


def of_banks(cluster, opening):
    """The positions, and the changes of the internal accounts. A clearing account is provisional during a case, unlike the position."""
    changes = {account: change for account, minor in cluster.internal_balances().items() if (change := minor - opening.get(account, 0))}
    positions = {f"{bank['bank']} {name} {currency}": bank[f"{name}_minor"] for currency, row in cluster.positions().items() for bank in row["banks"]
                 for name in ("owes", "due") if bank[f"{name}_minor"]}
    settled = {account: change for account, change in changes.items() if SETTLEMENT_ACCOUNT.match(account) and "/clearing" not in account}
    return {"clearing": positions | settled,
            "internal accounts": {account: change for account, change in changes.items() if not SETTLEMENT_ACCOUNT.match(account)}}
