# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the files in resources/monitoring with promtool, and with a real Prometheus that scrapes one daemon or two gateways."""
import itertools
import json
import random
import re
import subprocess
import sys
from contextlib import contextmanager, nullcontext
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, OPENING_MINOR, Transfer, pay
from support.cases import ROOT, run_parts
from support.checks import equal, eventually
from support.daemon import Daemon
from support.failures import TRANSIENT
from support.prometheus import MANUAL, Prometheus, address_of, get
from support.requirements import require, require_modules

require("promtool", "prometheus")
require_modules("yaml")
import yaml

FOLDER = ROOT / "resources/monitoring"
RULES = [rule for group in yaml.safe_load((FOLDER / "indoubt-rules.yml").read_text())["groups"] for rule in group["rules"]]
DASHBOARD = json.loads((FOLDER / "indoubt-dashboard.json").read_text())
DATA_SOURCE = {"type": "prometheus", "uid": "${datasource}"}
ADD_USER = re.search("indoubtctl (user add prometheus .*)", MANUAL)[1].split()
OWN_RULE = "alert-rule", "add", "Any payment", "--when", "count>1", "--within", "10m", "--severity", "info"


def every_rule_has_a_firing_and_a_quiet_case(_):
    tests = FOLDER / "indoubt-rules.test.yml"
    subprocess.run(["promtool", "test", "rules", tests], check=True)
    found = {(case["alertname"], bool(case["exp_alerts"])) for test in yaml.safe_load(tests.read_text())["tests"] if test["input_series"]
             for case in test["alert_rule_test"]}
    equal(found ^ {(rule["alert"], fires) for rule in RULES for fires in (True, False)}, set())


def the_rules_use_only_documented_metrics(_):
    """promtool accepts a misspelt name if the test repeats it. metrics_test.py compares the manual with the daemon."""
    equal([name for rule in RULES for name in re.findall(r"indoubt_\w+", rule["expr"]) if f"`{name}`" not in MANUAL], [])


def the_dashboard_needs_no_editing(_):
    source, job = DASHBOARD["templating"]["list"]
    equal([source["name"], source["type"], source["query"], job["name"], job["datasource"]], ["datasource", "datasource", "prometheus", "job", DATA_SOURCE])
    assert DASHBOARD["id"] is None and 8 <= len(DASHBOARD["uid"]) <= 40
    panels, cells = DASHBOARD["panels"], []
    equal(len({panel["id"] for panel in panels}), len(panels))
    for panel in panels:
        equal(panel["datasource"], DATA_SOURCE)
        equal(len({target["refId"] for target in panel["targets"]}), len(panel["targets"]))
        for target in panel["targets"]:
            assert not re.search(r'indoubt_\w+\b(?!\{job="\$job")', target["expr"]), f"{target['expr']} mixes clusters"
        x, y, width, height = (panel["gridPos"][key] for key in "xywh")
        assert x + width <= 24, f"{panel['title']} is wider than the grid"
        cells += itertools.product(range(x, x + width), range(y, y + height))
    assert len(set(cells)) == len(cells), "panels overlap"


def check_dashboard(prometheus, client):
    """Every query must return a number, and some need recent payments and failures for that."""
    metric, label = re.fullmatch(r"label_values\((\w+), (\w+)\)", DASHBOARD["templating"]["list"][1]["query"]).groups()
    [job] = eventually(lambda: prometheus.call(f"label/{label}/values", {"match[]": metric}))
    keys = itertools.count()

    def has_data(expression):
        if set(prometheus.query(expression)) - {"NaN"}:
            return True
        pay(client, f"dashboard-{next(keys)}", "AB")
        refused = Transfer.between(f"dashboard-{next(keys)}", "AB", random.Random(0), 10 * OPENING_MINOR)
        raise AssertionError(f"{expression} has no data; the last answer was {refused.submit(client)}")

    for panel in DASHBOARD["panels"]:
        for target in panel["targets"]:
            expression = target["expr"].replace("$job", job).replace("$__rate_interval", "1m")
            eventually(lambda: has_data(expression), retrying=[TRANSIENT, "INSUFFICIENT_FUNDS"])


def alerts_of(prometheus):
    """The rules that are pending or firing, with what they name. The disk is that of the machine, so it may be low."""
    rows = [row["metric"] for row in prometheus.call("query", {"query": 'ALERTS{alertname!="IndoubtDiskLow"}'})["result"]]
    return {(row["alertname"], row.get("node") or row.get("rule"), row["severity"]) for row in rows}


def every_query_has_data_and_alerts_are_forwarded(daemon):
    daemon.ctl(*ADD_USER)
    daemon.ctl("subscription", "add", "books")
    daemon.ctl(*OWN_RULE)
    prometheus = Prometheus(daemon, address_of(daemon.ready))
    eventually(lambda: equal(prometheus.query("indoubt_alerts"), ["0"]))
    daemon.ctl("node", "crash", "C")
    check_dashboard(prometheus, daemon.client)
    eventually(lambda: alerts_of(prometheus) >= {("IndoubtNodeDown", "C", "critical"), ("IndoubtAlertFiring", "Any payment", "info")})


def a_damaged_rule_file_hides_no_built_in_alert(daemon):
    daemon.ctl(*OWN_RULE)
    daemon.stop()
    (daemon.data / "rules.json").write_text("{")
    daemon.start()
    daemon.ctl("node", "crash", "C")
    headers = {"Authorization": f"Bearer {daemon.owner_token}"}
    eventually(lambda: 'indoubt_alert_info{rule="node-down",severity="critical"} 1' in get(address_of(daemon.ready), "/metrics", headers)[1])


@contextmanager
def gateways_with_metrics(programs):
    with Cluster(programs, daemon_options=DAEMON_OPTIONS) as cluster:
        for host in cluster.hosts.values():
            host.start_etcd()
        daemons = {host: host.launch(*(["--metrics", "127.0.0.1:0"] if host.gateway else [])) for host in cluster.hosts.values()}
        ready = {host: json.loads(daemon.wait_for_line("{")) for host, daemon in daemons.items()}
        cluster.wait_until_healthy()
        yield cluster, {host: address_of(ready[host]) for host in cluster.gateways}


def a_standby_does_not_report_zero_alerts(fixture):
    cluster, addresses = fixture
    cluster.retry(*ADD_USER)
    cluster.retry("subscription", "add", "books")
    prometheus = Prometheus(cluster, *addresses.values())

    def at(gateway, metric, labels=""):
        return prometheus.query(f'{metric}{{instance="{addresses[gateway]}"{labels}}}')

    cluster.retry("node", "crash", "C")
    eventually(lambda: equal(at(cluster.primary(), "indoubt_alert", ',rule="node-down"'), ["1"]))
    eventually(lambda: equal(at(cluster.standby(), "indoubt_node_up", ',node="C"'), ["0"]))
    assert at(cluster.standby(), "indoubt_alerts") != ["0"], "the standby reports no alerts while C is down"
    eventually(lambda: prometheus.query("sum(indoubt_alerts) > 0"))
    check_dashboard(prometheus, cluster.primary().client)

    not_evaluated = "IndoubtAlertsNotEvaluated", None, "critical"
    eventually(lambda: ("IndoubtNodeDown", "C", "critical") in (alerts := alerts_of(prometheus)) and not_evaluated not in alerts)
    primary, standby = cluster.primary(), cluster.standby()
    for host in cluster.hosts.values():
        host.etcd.kill()  # Without etcd, the standby cannot take over.
    primary.kill()
    eventually(lambda: alerts_of(prometheus) >= {not_evaluated, ("IndoubtDaemonDown", None, "critical")})
    equal([at(standby, "up"), at(standby, "indoubt_alerts")], [["1"], []])
    for host in cluster.hosts.values():
        host.start_etcd()
    eventually(lambda: float(*at(standby, "indoubt_alerts") or [0]) > 0)
    eventually(lambda: not_evaluated not in alerts_of(prometheus))


if __name__ == "__main__":
    run_parts(__doc__,
              files=(nullcontext, [every_rule_has_a_firing_and_a_quiet_case, the_rules_use_only_documented_metrics, the_dashboard_needs_no_editing]),
              daemon=(lambda programs: Daemon(programs, "--metrics", "127.0.0.1:0", *DAEMON_OPTIONS),
                      [every_query_has_data_and_alerts_are_forwarded, a_damaged_rule_file_hides_no_built_in_alert]),
              hosts=(gateways_with_metrics, [a_standby_does_not_report_zero_alerts]))
