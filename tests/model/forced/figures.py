# SPDX-License-Identifier: GPL-3.0-or-later
"""How the metrics and the reports count the cases of a day: their figures, less the ordinary payments that the test made around the cases."""
from collections import Counter

from case import PATIENCE_S
from shared_cluster import RESERVE
from support.checks import attempts, eventually
from support.failures import TRANSIENT

OUTCOMES = "committed", "aborted"
MARKER = "refusals", "account frozen"


def ordinary_payments(cluster):
    others = f"at:{cluster.today}" + (f" -xid:{','.join(cluster.case_xids)}" if cluster.case_xids else "")
    return Counter({outcome: cluster.do("tx", "list", "--filter", f"{others} state:{outcome}", "--limit", 1)["matched"] for outcome in OUTCOMES})


def metrics(cluster):
    """The metrics lag, so this waits until they have counted a payment that is made for the purpose."""
    before = cluster.metrics()[MARKER]
    cluster.lasting_reply("submit", "--from", "FROZEN", "--to", RESERVE["B"], "--amount", 1)

    def with_marker():
        values = cluster.metrics()
        return values if values[MARKER] > before else None
    values = eventually(with_marker, PATIENCE_S)
    rejected = values["refusals", "turned away"]
    by_reason = sum(value for (name, _), value in values.items() if name == "refusals")
    return {("metrics", "committed"): values["payments", "committed"], ("metrics", "aborted"): values["payments", "refused"] - rejected,
            ("metrics by reason", "aborted"): by_reason - rejected, ("metrics", "dismissed"): values.get(("payments_dismissed", ""), 0)}


def reports(cluster):
    day, incident = cluster.do("report", "day"), cluster.do("report", "incident", "--since", "00:00")
    counts = Counter({(source, outcome): 0 for source in ("daily report", "incident report", "incident chart") for outcome in (*OUTCOMES, "dismissed")})
    for row in day["outcomes"] + day["settlement"]:
        counts["daily report", row["key"].rpartition("/")[2]] += row["payments"]
    for row in incident["totals"]:
        counts["incident report", row["outcome"]] += row["payments"]
    for series in incident["plots"][0]["series"] if incident["plots"] else ():
        counts["incident chart", series["name"]] += int(sum(series["values"]))
    return {(source, outcome): count for (source, outcome), count in counts.items()
            if outcome in OUTCOMES or (outcome == "dismissed" and source != "incident chart")}


def figures_of_cases(cluster, with_metrics):
    for _ in attempts(PATIENCE_S, retrying=[TRANSIENT, "account frozen"]):
        cluster.await_idle()
        before = ordinary_payments(cluster)
        counted = (metrics(cluster) if with_metrics else {}) | reports(cluster)
        ordinary = ordinary_payments(cluster)
        if ordinary - before == Counter(aborted=int(with_metrics)):  # Otherwise the schedule has made an attempt in between.
            return {f"{source}: {outcome}": count - ordinary[outcome] for (source, outcome), count in counted.items()}
    raise AssertionError("the cluster does not become idle")


def wrong_filters(cluster):
    """The rows of the daily report whose filters list another number of attempts."""
    day = cluster.do("report", "day")
    listed = ((row, cluster.do("tx", "list", "--filter", row["filter"], "--limit", 1)["matched"])
              for row in day["outcomes"] + day["failures"] + day["settlement"] + day["currencies"])
    return {row["filter"]: f"{row['payments']} reported, {count} listed" for row, count in listed if count != row["payments"]}
