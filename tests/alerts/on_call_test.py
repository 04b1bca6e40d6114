# SPDX-License-Identifier: GPL-3.0-or-later
"""Built-in alerts, silences and acknowledgements on real daemons, as a webhook receiver and the audit log see them."""
import json
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import running_cluster
from service.subscriptions.end_to_end_test import MonitoredDaemon
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.failures import DECISION_PENDING, NODE_RESTARTING, UNAVAILABLE
from support.webhook import Webhook


class NotifyingDaemon(MonitoredDaemon):
    fixed_options = *MonitoredDaemon.fixed_options, "--prepare-timeout-ms", 60_000

    def set_up(self):
        self.start()
        self.webhook = Webhook()
        self.ctl("channel", "set", "--webhook", self.webhook.url)


def alert(daemon, name):
    return eventually(lambda: [row for row in daemon.json("alerts", codes=(0, 1))["alerts"] if row["name"] == name])[0]


def expect_metric(daemon, rule, firing):
    lines = daemon.metrics().splitlines()
    rules = [line for line in lines if line.startswith("indoubt_alert{")]
    equal(rules.count(f'indoubt_alert{{rule="{rule}"}} 1'), int(firing))
    assert f"indoubt_alerts {len(rules)}" in lines, lines


def silence(daemon, name, duration="1h"):
    return daemon.json("silence", "add", name, "--for", duration, "--reason", "planned work")


def wait_for_saved(daemon, text):
    file = daemon.directory / "data/alerts.json"
    eventually(lambda: file.exists() and text in file.read_text())


def force(daemon, reference, outcome):
    daemon.ctl("fault", "add", "crash after force COMMIT at T")
    daemon.ctl("submit", "--demo", "--reference", reference, codes=(1,))
    daemon.ctl("tx", "resolve", reference, outcome, "--branch", "A", "--reason", "practice")


def damage_is_notified_while_the_coordinator_is_down(daemon):
    force(daemon, "WRONG", "--rollback")
    eventually(lambda: matches("contradicts the decision +1 +120.00 EUR", daemon.ctl("alerts", codes=(1,))))
    fired = daemon.webhook.expect("damage.A", "firing")
    equal([fired["severity"], fired["cause"], fired["node"]], ["critical", "damage", "A"])
    expect_metric(daemon, "damage", True)
    matches("WRONG", daemon.ctl("tx", "list", "--filter", fired["filter"]))
    daemon.ctl("--as", "Ana", "alerts", "--acknowledge", "damage.A", "--reason", "calling the bank")
    wait_for_saved(daemon, "damage.A")
    daemon.restart()
    equal(alert(daemon, "damage.A")["acknowledgement"]["actor"], "Ana")
    eventually(lambda: matches('Ana .*acknowledge alert "damage.A".*calling the bank', daemon.ctl("audit")))
    eventually(lambda: daemon.json("tx", "compensate", "WRONG", "--reason", "T had committed"), retrying=[UNAVAILABLE, DECISION_PENDING])
    equal(daemon.webhook.expect("damage.A", "firing", "resolved")["since_ns"], fired["since_ns"])
    expect_metric(daemon, "damage", False)


def a_silence_survives_a_crash_and_its_end_notifies(daemon):
    added = silence(daemon, "node-down.A")
    equal([added["actor"], added["reason"], added["until"] - added["since"]], ["Mara", "planned work", 3600 * 10**9])
    daemon.restart()
    for node in "ABC":
        daemon.ctl("node", "crash", node)
    daemon.webhook.expect("node-down.C", "firing")  # A failed first, so its notification would have come before this one.
    equal([daemon.webhook.of("node-down.A"), alert(daemon, "node-down.A")["silence"]], [[], added])
    expect_metric(daemon, "node-down", True)
    shortened = silence(daemon, "node-down.A", "1s")
    assert daemon.webhook.expect("node-down.A", "firing")["received_ns"] >= shortened["until"]
    equal(daemon.json("silence", "list")["silences"], [])
    eventually(lambda: matches('Mara .*silence alert "node-down.A" for 1 h.*planned work', daemon.ctl("audit")))

    daemon.ctl("alerts", "--acknowledge", alert(daemon, "node-down.B")["id"])
    equal(alert(daemon, "node-down.B")["acknowledgement"]["actor"], "Mara")
    daemon.ctl("node", "restart", "B")
    daemon.ctl("node", "crash", "B")
    equal(alert(daemon, "node-down.B")["acknowledgement"], None)


def bad_input_changes_nothing(daemon):
    before = (daemon.directory / "data/rules.json").read_text()
    for name, duration, reason, cause in (("node-dwon", "1h", "x", "does not exist"), ("node-down.Z", "1h", "x", "no node Z"),
                                          ("x" * 5000, "1h", "x", "alert: "), ("*", "31d", "x", "30 days"), ("*", "0s", "x", "1 second"),
                                          ("*", "soon", "x", "not a duration"), ("*", "1h", " ", "requires a reason")):
        matches(cause, daemon.error("silence", "add", name, "--for", duration, "--reason", reason))
    matches("no silence", daemon.error("silence", "remove", "damage"))
    matches("not firing", daemon.error("alerts", "--acknowledge", "node-down.A"))
    matches("unknown severity", daemon.error("alert-rule", "add", "x", "--when", "count>1", "--severity", "high"))
    matches("built-in", daemon.error("alert-rule", "add", "damage.A", "--when", "count>1"))
    matches("built in", daemon.error("alert-rule", "remove", "node-down"))
    equal((daemon.directory / "data/rules.json").read_text(), before)


def a_file_of_the_previous_release_gets_the_built_in_rules(daemon):
    rule = {"name": "Any", "filter": "", "when": "count>0", "within_s": 3600, "ring": ["webhook"]}
    (daemon.directory / "data/rules.json").write_text(json.dumps({"format": 1, "rules": [rule], "webhook": daemon.webhook.url, "mail": []}))
    daemon.restart()
    daemon.pay("one")
    equal(daemon.webhook.expect("Any", "firing")["severity"], "warning")
    force(daemon, "RIGHT", "--commit")
    for node in "ABC":
        daemon.ctl("node", "crash", node)
    for node in "TABC":
        daemon.webhook.expect(f"node-down.{node}", "firing")
        wait_for_saved(daemon, f"node-down.{node}")
    daemon.restart()
    for node in "TABC":
        daemon.webhook.expect(f"node-down.{node}", "firing", "resolved")
    equal(daemon.webhook.of("damage.A"), [])


def a_rule_is_silenced_after_its_notification(daemon):
    for name in "Muted", "Paged":
        daemon.ctl("alert-rule", "add", name, "--when", "count>0", "--within", "1h", "--notify", "webhook", "--severity", "info")
    silence(daemon, "Muted")
    daemon.pay("one")
    daemon.webhook.expect("Paged", "firing")
    equal(alert(daemon, "Paged")["severity"], "info")
    daemon.ctl("alert-rule", "remove", "Muted")
    silence(daemon, "*")
    wait_for_saved(daemon, "silenced")
    until = silence(daemon, "*", "10s")["until"]
    daemon.kill()
    eventually(lambda: time.time_ns() > until)
    daemon.start()
    daemon.webhook.expect("Paged", "firing", "firing")
    silence(daemon, "*")
    daemon.ctl("alert-rule", "remove", "Paged")
    equal([daemon.webhook.expect("Paged", "firing", "firing", "resolved")["severity"], daemon.webhook.of("Muted")], ["info", []])

    silences = daemon.json("silence", "list")["silences"]
    daemon.ctl("backup", "backup")
    daemon.ctl("restore", "backup", "--data", "copy")
    daemon.restart("copy")
    equal(daemon.json("silence", "list")["silences"], silences)


def a_rule_is_changed_during_its_silence(daemon):
    rule = "alert-rule", "add", "Any", "--when", "count>0", "--within", "1h"
    daemon.ctl(*rule)
    silence(daemon, "Any")
    daemon.pay("one")
    alert(daemon, "Any")
    daemon.ctl(*rule, "--notify", "webhook", "--severity", "critical")
    daemon.ctl("silence", "remove", "Any")
    equal(daemon.webhook.expect("Any", "firing")["severity"], "critical")


def a_lost_host_is_unreachable_and_the_state_survives_a_failover(cluster):
    webhook = Webhook()
    primary, standby = cluster.primary(), cluster.standby()
    node = next(host for host in cluster.hosts.values() if not host.gateway).nodes[0]
    down, lost = f"node-down.{node}", f"node-unreachable.{primary.nodes[0]}"
    cluster.retry("channel", "set", "--webhook", webhook.url)
    cluster.retry("silence", "add", down, "--for", "1h", "--reason", "planned work", via=standby.name)
    cluster.retry("node", "crash", node, retrying=NODE_RESTARTING)
    cluster.retry("alerts", "--acknowledge", down, via=standby.name)
    primary.kill()
    eventually(lambda: webhook.of(lost))
    equal([one for one in webhook.received if one["cause"] == "node-down"], [])
    eventually(lambda: [row for row in cluster.ctl("alerts").json.get("alerts", []) if row["name"] == down and row.get("acknowledgement")])
    eventually(lambda: matches("removed|no silence", cluster.ctl("silence", "remove", down).text), retrying=UNAVAILABLE)
    eventually(lambda: webhook.of(down))
    primary.start()
    eventually(lambda: equal(webhook.of(lost)[-1]["status"], "resolved"))


if __name__ == "__main__":
    run_parts(__doc__,
              daemon=(NotifyingDaemon, [damage_is_notified_while_the_coordinator_is_down, a_silence_survives_a_crash_and_its_end_notifies,
                                        bad_input_changes_nothing]),
              restarts=(NotifyingDaemon, [a_file_of_the_previous_release_gets_the_built_in_rules, a_rule_is_silenced_after_its_notification,
                                          a_rule_is_changed_during_its_silence]),
              hosts=(running_cluster, [a_lost_host_is_unreachable_and_the_state_survives_a_failover]))
