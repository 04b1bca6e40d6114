# SPDX-License-Identifier: GPL-3.0-or-later
"""Causes each kind of trouble, and compares what the cluster reports with what its client has seen."""
import http.client
import http.server
import itertools
import os
import pty
import random
import shutil
import signal
import sqlite3
import ssl
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime, timezone
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from accounts.end_to_end.stores import ServiceStore
from hosts.checker import Books, read_logs
from hosts.guards_test import fake_time, replace_text
from hosts.harness import Cluster
from hosts.network import Namespaces
from hosts.workload import DAEMON_OPTIONS, Transfer, pay
from service.subscriptions.end_to_end_test import MonitoredDaemon
from support.cases import report, run_parts
from support.checks import equal, eventually, matches
from support.ports import free_port
from support.requirements import require, skip
from support.webhook import Webhook

OPTIONS = (*DAEMON_OPTIONS, "--prepare-timeout-ms", 4000)


class Site(MonitoredDaemon):
    fixed_options = *MonitoredDaemon.fixed_options, *OPTIONS

    def set_up(self):
        self.start()
        self.webhook = Webhook()
        self.ctl("channel", "set", "--webhook", self.webhook.url)

    def payer(self):
        return self.client

    def restart_all(self):
        self.restart()


class ShortTimeout(Site):
    """Payments abort before they count as stuck."""
    fixed_options = *MonitoredDaemon.fixed_options, *DAEMON_OPTIONS, "--prepare-timeout-ms", 1200


class LongTimeout(Site):
    fixed_options = *MonitoredDaemon.fixed_options, *DAEMON_OPTIONS, "--prepare-timeout-ms", 120_000


class Production(Site):
    fixed_options = *MonitoredDaemon.fixed_options, "--environment", "production"


class SmallDisk(Site):
    def set_up(self):
        if os.environ.get("INDOUBT_ISOLATED_PID") != str(os.getpid()):
            unshare = ["unshare", "--mount", *([] if os.geteuid() == 0 else ["--map-root-user"])]
            if subprocess.run([*unshare, "true"], check=False).returncode != 0:
                skip("this test needs mount namespaces")
            self.close()
            os.execvpe("unshare", [*unshare, sys.executable, "-B", *sys.argv], os.environ | {"INDOUBT_ISOLATED_PID": str(os.getpid())})
        self.disk = self.directory / "disk"
        self.disk.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=400m", "tmpfs", self.disk], check=True)
        self.data = self.disk / "data"
        super().set_up()

    def close(self):
        if os.path.ismount(self.directory / "disk"):
            subprocess.run(["umount", "--lazy", self.disk], check=True)
        super().close()


class ExternalBank(Site):
    def set_up(self):
        self.store = ServiceStore("B", self.directory / "accounts.sqlite", free_port())
        self.store.start()
        self.store.open_accounts()
        self.options = ("--accounts", f"B=grpc://127.0.0.1:{self.store.port}")
        super().set_up()

    def close(self):
        self.store.kill()
        super().close()


class Hosts(Cluster):
    def __init__(self, programs, **options):
        super().__init__(programs, daemon_options=DAEMON_OPTIONS, **options)

    def __enter__(self):
        super().__enter__()
        self.start()
        self.webhook = Webhook(self.network.address)
        self.retry("channel", "set", "--webhook", self.webhook.url)
        return self

    def json(self, *arguments, codes=(0,)):
        reply = self.ctl(*arguments)
        assert reply.exit_code in codes, reply
        return reply.json

    def payer(self):
        return next(host for host in [self.first_primary, *self.gateways] if host.running()).client

    def start(self):
        super().start()
        self.first_primary = self.primary()

    def restart_all(self):
        for host in self.hosts.values():
            host.stop()
            host.start()
        self.wait_until_healthy()


class AdjustableClock(Hosts):
    def start(self):
        require("faketime")
        super().start()
        self.offset = self.directory / "offset"
        self.offset.write_text("+0\n")
        self.hosts["h3"].stop()
        self.hosts["h3"].start(environment=fake_time(FAKETIME_TIMESTAMP_FILE=str(self.offset), FAKETIME_CACHE_DURATION="1"))
        self.wait_until_healthy()


@contextmanager
def payments(site, transfers, interval_s=0.1, share=None):
    """Submits a payment from A to B and C at each interval, without waiting for the previous one."""
    done, rng = threading.Event(), random.Random(len(transfers))

    def submit():
        with ThreadPoolExecutor(200) as pool:
            while not done.wait(interval_s):
                transfers.append(Transfer.between(f"p{len(transfers)}", "ABC", rng, share and share(rng)))
                pool.submit(transfers[-1].submit, site.payer(), 120)

    thread = threading.Thread(target=submit)
    thread.start()
    try:
        yield done.set
    finally:
        done.set()
        thread.join()


def figure(transfers):
    minor = sum(amount for one in transfers for amount in one.legs.values() if amount > 0)
    return {"payments": len(transfers), "amounts": {"EUR": str(Decimal(minor).scaleb(-2))} if transfers else {}}


def tally(transfers, outcome):
    return figure([one for one in transfers if one.answers and one.answers[-1].outcome == outcome])


def final_tally(site, transfers):
    """Returns the aborted and the rejected payments. If a call was interrupted, the nodes' logs say whether its payment had begun."""
    def is_interrupted(transfer):
        answer = transfer.answers[-1]
        return answer.outcome == "unknown" and isinstance(site, Hosts) and (answer.xid or "unknown" in answer.detail)

    answered, interrupted = [one for one in transfers if not is_interrupted(one)], list(filter(is_interrupted, transfers))
    aborted = [one for one in answered if one.answers[-1].outcome == "abort"]
    if interrupted:
        books = Books(read_logs(site))
        outcomes = {payment.idempotency_key: set().union(*books.outcomes[xid].values()) for xid, payment in books.prepared.items()}
        aborted += [one for one in interrupted if outcomes.get(one.key) == {"abort"}]
        report(f"{len(interrupted)} calls were interrupted")
    return [figure(aborted), tally(answered, "unknown")]


def fault(rule, *repair):
    @contextmanager
    def cause(site):
        site.json("fault", "add", rule)
        yield
        site.json("fault", "clear")
        if repair:
            site.json(*repair)
    return cause


@contextmanager
def a_silent_link_and_harmless_faults(site):
    """The list of faults names A and C, but only B fails to answer."""
    for rule in "cut A and C", "slow disk 1ms at C", "drop any from T to B always":
        site.json("fault", "add", rule)
    yield
    site.json("fault", "clear")


def node(action, name, repair):
    @contextmanager
    def cause(site):
        site.json("node", action, name)
        yield
        site.json("node", repair, name)
    return cause


@contextmanager
def a_filled_disk(site):
    paid = pay(site.client, "before")
    space, filler = os.statvfs(site.disk), site.disk / "filler"
    with open(filler, "wb") as file:
        os.posix_fallocate(file.fileno(), 0, space.f_bavail * space.f_frsize - 30_000_000)
    eventually(lambda: site.json("status", codes=(0, 1))["nodes"][0]["disk"]["free_bytes"] < 35_000_000)
    yield
    equal(paid.submit(site.client).outcome, "commit")
    equal({row["state"] for row in site.json("status", codes=(1,))["nodes"]}, {"up"})
    filler.unlink()


@contextmanager
def a_locked_history(site):
    database = sqlite3.connect(site.data / "payments.sqlite", timeout=60, isolation_level=None)
    database.execute("BEGIN IMMEDIATE")
    yield
    database.close()


def frozen(processes):
    @contextmanager
    def cause(cluster):
        chosen = processes(cluster)
        for process in chosen:
            os.kill(process.pid, signal.SIGSTOP)
        yield
        for process in chosen:
            os.kill(process.pid, signal.SIGCONT)
    return cause


@contextmanager
def a_killed_primary(cluster):
    shutil.copy(cluster.first_primary.data / "gateway/rules.json", cluster.standby().data / "gateway")  # No etcd shares it.
    cluster.first_primary.kill()
    yield
    cluster.first_primary.start()


@contextmanager
def dropped_packets(cluster):
    """The gateways still reach B's host, but the coordinator's packets to the nodes' ports there are lost."""
    far = next(host for host in cluster.hosts.values() if "B" in host.nodes)
    cluster.network.drop(next(host for host in cluster.hosts.values() if "T" in host.nodes), far, "7404-7430")
    yield
    cluster.network.heal()


@contextmanager
def a_short_certificate(cluster):
    cluster.json("cluster", "renew", cluster.folder, "--days", 10)
    yield
    cluster.json("cluster", "renew", cluster.folder, "--days", 100)


@contextmanager
def a_fast_clock(cluster):
    replace_text(cluster.offset, "+1.5\n")
    yield
    replace_text(cluster.offset, "+0\n")


@contextmanager
def a_killed_service(site):
    site.store.kill()
    yield
    site.store.start()


@dataclass
class Trouble:
    __name__ = property(lambda self: self.name)
    name: str
    cause: object
    alert: str
    text: str
    severity: str = "critical"
    harm: str = ""  # what the client must have seen; "none" is no incident
    interval_s: float = 0.1
    also: tuple = ()  # the rules of other alerts that are true as well

    def __call__(self, site):
        transfers = []
        with payments(site, transfers):
            eventually(lambda: len(transfers) >= 20)
        equal(site.json("status")["healthy"], True)
        healthy, begun = len(transfers), datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%f")
        with ExitStack() as load, self.cause(site):
            stop = load.enter_context(payments(site, transfers, self.interval_s))
            fired = eventually(lambda: site.webhook.of(self.alert) or self.fail(site))[0]
            eventually(lambda: self.harm == "none" or len(transfers) > healthy + 10)
            stop()
            matches(self.text, fired["detail"])
            equal(fired["severity"], self.severity)
            status = eventually(lambda: (one := site.json("status", codes=(1,))) and self.alert in str(one["alerts"]) and one)
            equal(next(row for row in status["alerts"] if row["name"] == self.alert)["severity"], self.severity)
            if self.harm == "delayed":
                stuck = lambda: site.json("status", codes=(1,))["incidents"][0]["impact"]["stuck"]
                eventually(lambda: equal(stuck(), figure([one for one in transfers[healthy:] if tally([one], "abort")["payments"] == 0])))
        resolved = site.webhook.expect(self.alert, "firing", "resolved")
        failing = ["failing-commits"] if self.harm not in ("", "none") else []  # It fires whatever else does.
        with payments(site, transfers) if failing else ExitStack():  # Without new payments, that alert would last for a minute.
            eventually(lambda: site.json("status", codes=(0, 1))["healthy"])
        equal({one["cause"] for one in site.webhook.received} - {self.alert.split(".")[0], *self.also, *failing}, set())
        eventually(lambda: equal(sum(row["actor"] == f"rule {self.alert}" for row in site.json("audit")["orders"]), 2))
        if self.harm == "none":
            return equal([row for row in site.json("report", "list")["incidents"] if row["from"] > begun], [])
        incident, = eventually(lambda: (rows := site.json("report", "list")["incidents"]) and rows[0]["until"] and rows)
        time.sleep(1)  # The period ends on a whole second.
        period = "--since", incident["report_since"], "--until", time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        impact = site.json("report", "incident", *period)["impact"]
        report(f"{fired['detail']}: {impact}")
        equal(impact["stuck"]["payments"], 0)
        if self.severity == "warning":
            matches(self.text, site.ctl("report", "incident", *period))
        assert not self.harm or impact[self.harm]["payments"] > 0, impact
        if site.__class__ is Hosts and self.harm == "rejected":
            for gateway in site.gateways:
                there = site.ctl("report", "incident", *period, via=gateway.name).json["impact"]
                equal([there["aborted"], there["rejected"]], [impact["aborted"], impact["rejected"]])
                equal(site.ctl("payment", "list", "--filter", "state:rejected", via=gateway.name).json["matched"], impact["rejected"]["payments"])
        equal([impact["aborted"], impact["rejected"]], final_tally(site, transfers))
        if self.harm == "rejected" and not isinstance(site, Hosts):
            equal(resolved["impact"]["rejected"], impact["rejected"])
            eventually(lambda: matches(rf"on [^:]*: in total .*{impact['rejected']['payments']} rejected \(", site.webhook.received[-1]["text"]))
            equal(impact["requests"]["failed"], sum(one.answers[-1].outcome != "commit" for one in transfers))
        site.restart_all()
        if site.__class__ is Hosts:
            site.first_primary = site.primary()
        after = eventually(lambda: site.json("report", "incident", *period))["impact"]
        for kind in ("aborted", "rejected") if site.__class__ is Hosts and self.harm == "rejected" else impact.keys() - {"requests"}:
            equal(after[kind], impact[kind])

    @staticmethod
    def fail(site):
        raise AssertionError(site.webhook.received)


def flap(site, name, until):
    """No outage is long enough for an alert of its own."""
    def once():
        site.json("node", "crash", name)
        time.sleep(2)
        site.json("node", "restart", name)
        time.sleep(2)
        return until()
    eventually(once)


def a_flapping_coordinator_notifies(site):
    transfers = []
    with payments(site, transfers):
        flap(site, "T", lambda: site.webhook.of("flapping.T") and site.webhook.of("failing-commits.cluster"))
        equal(len(site.json("status", codes=(1,))["incidents"]), 1)
    first = site.webhook.of("failing-commits.cluster")[0]
    assert first["impact"]["rejected"]["payments"] >= 10, first
    matches(r"on [^:]*: [^;]*; payments: [^;]*\d+ rejected \([\d,.]+ EUR\)[^;]*; \d+ of \d+ requests \(\d+ %\) failed", first["text"])
    # A call that a crash has interrupted was not rejected.
    rejected = [one for one in transfers if one.answers[-1].outcome == "unknown" and not one.answers[-1].xid and "is down" in one.answers[-1].detail]
    equal(site.webhook.expect("flapping.T", "firing", "resolved")["impact"]["rejected"], figure(rejected))
    incident, = site.json("report", "list")["incidents"]
    equal([incident["title"], incident["impact"]["rejected"]], ["T flapping", figure(rejected)])
    matches("affected by an incident +T flapping", site.ctl("payment", "show", rejected[0].key))


def one_alert_does_not_hide_the_failures_of_another_fault(site):
    site.json("node", "crash", "C")
    site.webhook.expect("node-down.C", "firing")
    done, rng = threading.Event(), random.Random(1)

    def pay_without_c():
        for number in itertools.count():
            if done.wait(0.1):
                return
            Transfer.between(f"ab{number}", "AB", rng).submit(site.client)

    with ThreadPoolExecutor(1) as pool:
        pool.submit(pay_without_c)
        try:
            flap(site, "T", lambda: site.webhook.of("failing-commits.cluster"))
        finally:
            done.set()


def stuck_counts(site):
    status = site.json("status", codes=(0, 1))
    metric = next(line for line in site.metrics().splitlines() if line.startswith("indoubt_payments_stuck "))
    return [sum(one["impact"]["stuck"]["payments"] for one in status["incidents"]),
            site.json("tx", "list", "--filter", "is:stuck")["matched"],
            site.json("payment", "list", "--filter", "state:stuck")["matched"], int(metric.split()[1])]


def payments_without_any_vote_are_stuck_everywhere(site):
    for bank in "AB":
        site.json("node", "pause", bank)
    with ThreadPoolExecutor(5) as pool:
        for number in range(5):
            pool.submit(Transfer.between(f"p{number}", "AB", random.Random(number)).submit, site.client, 120)
        try:
            eventually(lambda: equal(stuck_counts(site), [5, 5, 5, 5]))
            equal(site.webhook.expect("node-suspended.A", "firing")["impact"]["stuck"]["payments"], 5)
            for command in ("events",), ("events", "--csv"), ("events", "--since", "1"):  # That alert took ten seconds.
                assert "BEGIN" in site.ctl(*command, "--filter", "record:begin since:1h", codes=(0, 1))
                assert "BEGIN" not in site.ctl(*command, "--filter", "record:begin since:5s", codes=(0, 1))
        finally:
            for bank in "AB":
                site.json("node", "resume", bank)
    eventually(lambda: equal(stuck_counts(site), [0, 0, 0, 0]))


def a_stalled_daemon_is_never_healthy_and_loses_nothing(site):
    transfers = []
    with payments(site, transfers):
        eventually(lambda: len(transfers) >= 20)
        site.process.freeze()
        try:
            equal(site.json("status", codes=(2,)).get("healthy"), None)
        finally:
            site.process.thaw()
        resumed = len(transfers)
        eventually(lambda: len(transfers) >= resumed + 20)
    eventually(lambda: site.json("status", codes=(0, 1))["healthy"])
    equal(stuck_counts(site), [0, 0, 0, 0])
    equal(site.json("payment", "list", "--filter", "state:paid")["matched"], tally(transfers, "commit")["payments"])


def approvers_are_notified_of_a_request(site):
    for name in "Ana", "Ben":
        site.ctl("user", "add", name, "--permissions", "resolve,approve", "--token-file", site.directory / name)
    site.ctl("user", "approval-threshold", "100EUR")
    site.ctl("fault", "add", "crash before force COMMIT at T")
    site.ctl("submit", "--demo", "--reference", "BIG", codes=(1,))
    force = "tx", "resolve", "BIG", "--rollback", "--branch", "A", "--reason", "the customer is waiting"
    site.ctl("--token-file", site.directory / "Ana", *force, codes=(1,))
    matches("^Ana asks for approval to force ROLLBACK", site.webhook.expect("Approval requested", "firing")["detail"])
    site.ctl("--token-file", site.directory / "Ben", "tx", "approve", "BIG")
    site.webhook.expect("Approval requested", "firing", "resolved")


def a_restart_in_production_asks_only_at_a_terminal(site):
    def incarnation_after(answer, *options):
        controller, terminal = pty.openpty()
        os.write(controller, answer)
        subprocess.run([site.ctl_program, "node", "restart", "B", *options], stdin=terminal, stderr=terminal, env=site.environment,
                       stdout=subprocess.DEVNULL, check=False, timeout=120)
        os.close(controller)
        os.close(terminal)
        return next(node["incarnation"] for node in site.json("node", "list")["nodes"] if node["node"] == "B")

    equal([incarnation_after(b"n\n"), incarnation_after(b"y\n"), incarnation_after(b"", "--yes")], [1, 2, 3])
    matches("incarnation 4", site.ctl("node", "restart", "B"))


def a_trace_survives_a_kill(site):
    site.ctl("fault", "add", "drop COMMIT from T to B always")
    site.ctl("submit", "--demo", "--reference", "STUCK")
    count = lambda: len(site.json("tx", "timeline", "STUCK")["events"])
    site.webhook.expect("no-answer.B", "firing")
    before = count()
    journal = sqlite3.connect(f"file:{site.data}/journal.sqlite?mode=ro", uri=True)
    seen_ns = time.time_ns()
    eventually(lambda: journal.execute("SELECT count(*) FROM trace WHERE hlc > ?", (seen_ns,)).fetchone()[0])
    journal.close()
    site.restart()
    assert count() > before > 40, (count(), before)


def a_timeline_keeps_its_crash(site):
    site.ctl("fault", "add", "crash after force COMMIT at T")
    site.ctl("submit", "--demo", "--reference", "CRASHED", codes=(1,))
    site.webhook.expect("node-down.T", "firing")
    site.ctl("node", "restart", "T")
    eventually(lambda: matches("committed", site.ctl("tx", "show", "CRASHED")))
    site.stop()
    site.start()
    matches(r"(?s)\[ COMMIT.*CRASH", site.ctl("tx", "timeline", "CRASHED"))


def a_retried_payment_counts_once(site):
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    site.ctl("fault", "add", "cut T and B")
    transfer = Transfer.between("retried", "AB", random.Random(1))
    equal([transfer.submit(site.client).outcome for _ in range(2)], ["abort", "abort"])
    eventually(lambda: matches("were retried", site.ctl("report", "incident", "--since", since)))
    equal(site.json("report", "incident", "--since", since)["impact"]["aborted"], figure([transfer]))


def damage_is_listed_as_soon_as_it_alerts(site):
    site.ctl("fault", "add", "crash after force COMMIT at T")
    site.ctl("submit", "--demo", "--reference", "WRONG", codes=(1,))
    site.ctl("tx", "resolve", "WRONG", "--rollback", "--branch", "A", "--reason", "practice")
    site.webhook.expect("damage.A", "firing")
    for name in "is:damaged", "is:uncorrected":
        matches("WRONG", site.ctl("tx", "list", "--filter", name))


def monitoring_follows_the_conventions(site):
    class Refusing(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response_only(400)
            self.end_headers()
            self.wfile.write(f"no such team at {self.path}".encode())

    assert all(f'indoubt_refusals_total{{reason="{reason}"}} 0' in site.metrics() for reason in ("timeout", "turned away", "other"))
    server = http.server.HTTPServer(("127.0.0.1", 0), Refusing)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    refusing = f"http://127.0.0.1:{server.server_port}"
    site.ctl("channel", "set", "--webhook", refusing + "/hook/s3cret-token")
    matches(r"400: no such team at /hook/\*\*\*$", site.error("channel", "test", "webhook"))
    site.ctl("node", "crash", "C")
    eventually(lambda: matches("no such team", [row["text"] for row in site.json("alerts", codes=(0, 1))["alerts"] if row["name"] == "notifications.cluster"]))

    managers = Webhook(), Webhook()
    site.ctl("channel", "set", "--webhook", f"{managers[0].url},{refusing},{managers[1].url}", "--webhook-format", "alertmanager")
    for manager in managers:
        eventually(lambda: any(alert["labels"]["alertname"] == "node-down.C" for alert in manager.received))
    eventually(lambda: "notifications.cluster" not in site.alerts())
    matches(f"{server.server_port}.*no such team", site.json("alert-rule", "list")["trouble"])

    require("openssl")
    site.stop()
    identity = site.directory / "metrics.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=metrics", "-addext", "subjectAltName=IP:127.0.0.2",
                    "-keyout", identity, "-out", identity], check=True, capture_output=True)
    site.fixed_options = ()
    for options, cause in [((), "needs --metrics-tls"), (("--metrics-tls", "missing.pem"), "cannot read a private key")]:
        matches(cause, site.execute([site.daemon_program, "--data", site.data, "--metrics", "0.0.0.0:0", *options]).messages)
    site.start("--metrics", "127.0.0.2:0", "--metrics-tls", identity)
    matches("^https://", site.ready["metrics"])

    def get(path, **headers):
        connection = http.client.HTTPSConnection(site.ready["metrics"].split("/")[2], context=ssl.create_default_context(cafile=identity))
        connection.request("GET", path, headers=headers)
        reply = connection.getresponse()
        return reply.status, reply.read().decode()

    equal([get("/healthz"), get("/metrics")[0]], [(200, "ok\n"), 401])
    matches("indoubt_node_up", get("/metrics", **dict(site.client.metadata))[1])


def ten_healthy_minutes_notify_nobody(site):
    transfers = []
    with payments(site, transfers, 0.005, lambda rng: rng.choice([1, 2] * 5 + [10**9])):  # Some lack the funds, but fewer than the threshold.
        for _ in itertools.repeat(None, 60):
            time.sleep(10)
            equal(site.webhook.received, [])
    counts = [tally(transfers, outcome)["payments"] for outcome in ("commit", "abort", "unknown")]
    report(f"committed, aborted and unknown: {counts}")
    assert counts[0] > counts[1] > 1000 and counts[2] == 0
    equal(site.json("report", "list")["incidents"], [])


ETCD = lambda count: frozen(lambda cluster: [host.etcd for host in list(cluster.hosts.values())[-count:]])

if __name__ == "__main__":
    run_parts(__doc__,
              daemon=(Site, [Trouble("cut_link", fault("cut T and B"), "cut-link.T.B", "T and B is cut", harm="aborted"),
                             Trouble("coordinator_down", node("crash", "T", "restart"), "node-down.T", "new payments are rejected", harm="rejected"),
                             Trouble("slow_votes", fault("delay 1500ms YES from B to T always"), "no-answer.B", "Banque du Lac is slow", "warning"),
                             a_trace_survives_a_kill, a_timeline_keeps_its_crash, damage_is_listed_as_soon_as_it_alerts, monitoring_follows_the_conventions]),
              slow=(Site, [Trouble("slow_disk", fault("slow disk 500ms at C"), "no-answer.C", "Kestrel Pay has a slow disk", "warning"),
                           Trouble("slow_coordinator", fault("slow disk 500ms at T"), "no-answer.T", "Coordinator T has a slow disk", "warning"),
                           Trouble("full_disk", fault("full disk at B", "node", "restart", "B"), "node-down.B", "is down.*disk", harm="aborted"),
                           Trouble("suspended", node("pause", "B", "resume"), "node-suspended.B", "is suspended", harm="aborted"),
                           Trouble("lost_decisions", fault("drop COMMIT from T to B always"), "no-answer.B", "has not reached Banque du Lac", harm="delayed"),
                           Trouble("silent_link", a_silent_link_and_harmless_faults, "no-answer.B", "Banque du Lac", harm="aborted"),
                           Trouble("history_lag", a_locked_history, "history-lag.cluster", "history is .* behind", "warning", "none", also=("history-unwritable",)),
                           a_retried_payment_counts_once]),
              overlaps=(Site, [a_flapping_coordinator_notifies, one_alert_does_not_hide_the_failures_of_another_fault,
                               a_stalled_daemon_is_never_healthy_and_loses_nothing, approvers_are_notified_of_a_request]),
              stuck=(LongTimeout, [payments_without_any_vote_are_stuck_everywhere]),
              production=(Production, [a_restart_in_production_asks_only_at_a_terminal]),
              disk=(SmallDisk, [Trouble("disk_reserve", a_filled_disk, "disk-full.cluster", "less than its reserve", harm="rejected", also=("disk-space",))]),
              timeouts=(ShortTimeout, [Trouble("failing_commits", fault("drop PREPARE from T to C always"), "failing-commits.cluster", "timed out waiting for Kestrel Pay", harm="aborted")]),
              accounts=(ExternalBank, [Trouble("external_accounts", a_killed_service, "external-accounts.B", "accounts", harm="aborted")]),
              clock=(AdjustableClock, [Trouble("wrong_clock", a_fast_clock, "clock.h3", r"clock that differs .* by 1\d{3} ms", "warning", "none")]),
              hosts=(Hosts, [Trouble("etcd_down", ETCD(3), "etcd.cluster", "no host can use etcd", harm="rejected", also=("etcd", "no-answer", "node-down")),
                             Trouble("etcd_member", ETCD(1), "etcd-member.cluster", "an etcd member is unhealthy", "warning", "none", 3600),
                             Trouble("certificate", a_short_certificate, "certificate.h2", "expires within", "warning", "none")]),
              primary=(lambda programs: Hosts(programs, etcd=False, init_options=("--gateways", 2)),
                       [Trouble("no_primary", a_killed_primary, "no-primary.cluster", "is unreachable, so all payments are rejected", harm="rejected", also=("node-unreachable", "node-down"))]),
              links=(lambda programs: Hosts(programs, etcd=False, network=Namespaces()),
                     [Trouble("lost_packets", dropped_packets, "link.T.B", "T has no link to B", harm="aborted", also=("no-answer",))]),
              quiet=(Site, [ten_healthy_minutes_notify_nobody]))
