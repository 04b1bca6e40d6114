# SPDX-License-Identifier: GPL-3.0-or-later
"""Built-in alerts, silences and acknowledgements on real daemons, as a webhook receiver and the audit log see them."""
import http.server
import json
import sys
import tempfile
import threading
import time
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("hosts", "service/subscriptions")]
from end_to_end_test import Daemon
from harness import Cluster, argument_parser, report
from process import equal, eventually, matches
from workload import DAEMON_OPTIONS


class Receiver:
    def __init__(self):
        self.received = received = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                received.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))) | {"received_ns": time.time_ns()})
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{server.server_port}/"

    def of(self, rule):
        return [one for one in self.received if one["rule"] == rule]

    def expect(self, rule, *statuses):
        """Waits until these are all the notifications of the rule, and returns the last."""
        eventually(lambda: equal(tuple(one["status"] for one in self.of(rule)), statuses))
        return self.of(rule)[-1]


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


def damage_is_notified_while_the_coordinator_is_down(daemon, receiver):
    force(daemon, "WRONG", "--rollback")
    eventually(lambda: matches("contradicts the decision +1 +120.00 EUR", daemon.ctl("alerts", codes=(1,))))
    fired = receiver.expect("damage.A", "firing")
    equal([fired["severity"], fired["cause"], fired["node"]], ["critical", "damage", "A"])
    expect_metric(daemon, "damage", True)
    matches("WRONG", daemon.ctl("tx", "list", "--filter", fired["filter"]))
    daemon.ctl("--as", "Ana", "alerts", "--acknowledge", "damage.A", "--reason", "calling the bank")
    wait_for_saved(daemon, "damage.A")
    daemon.restart()
    equal(alert(daemon, "damage.A")["acknowledgement"]["actor"], "Ana")
    eventually(lambda: matches('Ana .*acknowledge alert "damage.A".*calling the bank', daemon.ctl("audit")))
    eventually(lambda: daemon.ctl("tx", "compensate", "WRONG", "--reason", "T had committed"))
    equal(receiver.expect("damage.A", "firing", "resolved")["since_ns"], fired["since_ns"])
    expect_metric(daemon, "damage", False)


def a_silence_survives_a_crash_and_its_end_notifies(daemon, receiver):
    added = silence(daemon, "node-down.A")
    equal([added["actor"], added["reason"], added["until"] - added["since"]], ["Mara", "planned work", 3600 * 10**9])
    daemon.restart()
    for node in "ABC":
        daemon.ctl("node", "crash", node)
    receiver.expect("node-down.C", "firing")  # A failed first, so its notification would have come before this one.
    equal([receiver.of("node-down.A"), alert(daemon, "node-down.A")["silence"]], [[], added])
    expect_metric(daemon, "node-down", True)
    shortened = silence(daemon, "node-down.A", "1s")
    assert receiver.expect("node-down.A", "firing")["received_ns"] >= shortened["until"]
    equal(daemon.json("silence", "list")["silences"], [])
    eventually(lambda: matches('Mara .*silence alert "node-down.A" for 1 h.*planned work', daemon.ctl("audit")))

    daemon.ctl("alerts", "--acknowledge", alert(daemon, "node-down.B")["id"])
    equal(alert(daemon, "node-down.B")["acknowledgement"]["actor"], "Mara")
    daemon.ctl("node", "restart", "B")
    daemon.ctl("node", "crash", "B")
    equal(alert(daemon, "node-down.B")["acknowledgement"], None)


def bad_input_changes_nothing(daemon, _):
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


def a_file_of_the_previous_release_gets_the_built_in_rules(daemon, receiver):
    rule = {"name": "Any", "filter": "", "when": "count>0", "within_s": 3600, "ring": ["webhook"]}
    (daemon.directory / "data/rules.json").write_text(json.dumps({"format": 1, "rules": [rule], "webhook": receiver.url, "mail": []}))
    daemon.restart()
    daemon.pay("one")
    equal(receiver.expect("Any", "firing")["severity"], "warning")
    force(daemon, "RIGHT", "--commit")
    for node in "ABC":
        daemon.ctl("node", "crash", node)
    for node in "TABC":
        receiver.expect(f"node-down.{node}", "firing")
        wait_for_saved(daemon, f"node-down.{node}")
    daemon.restart()
    for node in "TABC":
        receiver.expect(f"node-down.{node}", "firing", "resolved")
    equal(receiver.of("damage.A"), [])


def a_rule_is_silenced_after_its_notification(daemon, receiver):
    for name in "Muted", "Paged":
        daemon.ctl("alert-rule", "add", name, "--when", "count>0", "--within", "1h", "--notify", "webhook", "--severity", "info")
    silence(daemon, "Muted")
    daemon.pay("one")
    receiver.expect("Paged", "firing")
    equal(alert(daemon, "Paged")["severity"], "info")
    daemon.ctl("alert-rule", "remove", "Muted")
    silence(daemon, "*")
    wait_for_saved(daemon, "silenced")
    until = silence(daemon, "*", "10s")["until"]
    daemon.process.kill()
    eventually(lambda: time.time_ns() > until)
    daemon.start()
    receiver.expect("Paged", "firing", "firing")
    silence(daemon, "*")
    daemon.ctl("alert-rule", "remove", "Paged")
    equal([receiver.expect("Paged", "firing", "firing", "resolved")["severity"], receiver.of("Muted")], ["info", []])

    silences = daemon.json("silence", "list")["silences"]
    daemon.ctl("backup", "backup")
    daemon.ctl("restore", "backup", "--data", "copy")
    daemon.restart("copy")
    equal(daemon.json("silence", "list")["silences"], silences)


def a_rule_is_changed_during_its_silence(daemon, receiver):
    rule = "alert-rule", "add", "Any", "--when", "count>0", "--within", "1h"
    daemon.ctl(*rule)
    silence(daemon, "Any")
    daemon.pay("one")
    alert(daemon, "Any")
    daemon.ctl(*rule, "--notify", "webhook", "--severity", "critical")
    daemon.ctl("silence", "remove", "Any")
    equal(receiver.expect("Any", "firing")["severity"], "critical")


def a_lost_host_is_unreachable_and_the_state_survives_a_failover(cluster, receiver):
    primary, standby = cluster.primary(), cluster.standby()
    node = next(host for host in cluster.hosts.values() if not host.gateway).nodes[0]
    down, lost = f"node-down.{node}", f"node-unreachable.{primary.nodes[0]}"
    cluster.retry("channel", "set", "--webhook", receiver.url)
    cluster.retry("silence", "add", down, "--for", "1h", "--reason", "planned work", via=standby.name)
    cluster.retry("node", "crash", node)
    cluster.retry("alerts", "--acknowledge", down, via=standby.name)
    primary.kill()
    eventually(lambda: receiver.of(lost))
    equal([one for one in receiver.received if one["cause"] == "node-down"], [])
    eventually(lambda: [row for row in cluster.ctl("alerts").json.get("alerts", []) if row["name"] == down and row.get("acknowledgement")])
    eventually(lambda: matches("removed|no silence", cluster.ctl("silence", "remove", down).text))
    eventually(lambda: receiver.of(down))
    primary.start()
    eventually(lambda: equal(receiver.of(lost)[-1]["status"], "resolved"))


def main():
    cases = {"daemon": [damage_is_notified_while_the_coordinator_is_down, a_silence_survives_a_crash_and_its_end_notifies, bad_input_changes_nothing],
             "restarts": [a_file_of_the_previous_release_gets_the_built_in_rules, a_rule_is_silenced_after_its_notification,
                          a_rule_is_changed_during_its_silence],
             "hosts": [a_lost_host_is_unreachable_and_the_state_survives_a_failover]}
    parser = argument_parser(__doc__)
    parser.add_argument("part", choices=cases)
    arguments = parser.parse_args()
    for case in cases[arguments.part]:
        report(case.__name__)
        receiver = Receiver()
        if arguments.part == "hosts":
            with Cluster(arguments.bin, daemon_options=DAEMON_OPTIONS) as cluster:
                cluster.start()
                case(cluster, receiver)
            continue
        with tempfile.TemporaryDirectory(prefix="indoubt-") as directory:
            daemon = Daemon(arguments.bin, Path(directory), "--prepare-timeout-ms", 60_000)
            try:
                daemon.ctl("channel", "set", "--webhook", receiver.url)
                case(daemon, receiver)
            finally:
                daemon.process.kill()
    report("All cases have passed.")


if __name__ == "__main__":
    main()
