# SPDX-License-Identifier: GPL-3.0-or-later
"""Subscriptions on real daemons. The reader is a gRPC client that shares no code with the product."""
import datetime
import http.client
import json
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import running_cluster
from hosts.workload import pay
from support.api import SERVICE, feed, grpc
from support.cases import run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.daemon import Daemon
from support.failures import UNAVAILABLE
from support.webhook import Webhook

COMMITTED = ("--type", "payment.committed")


def call(client, method, **fields):
    request = getattr(feed, f"{method}Request")(**fields).SerializeToString()
    client.channel.unary_unary(f"/{SERVICE.full_name}/{method}")(request, PATIENCE_S, client.metadata, wait_for_ready=True)


def status(function, *arguments, **fields):
    try:
        function(*arguments, **fields)
        return "OK"
    except grpc.RpcError as error:
        return error.code().name


class Reader:
    def __init__(self, client, name="books"):
        self.client, self.name, self.events = client, name, []
        method = client.channel.unary_stream(f"/{SERVICE.full_name}/ReadFeed", response_deserializer=feed.ReadFeedReply.FromString)
        self.stream = method(feed.ReadFeedRequest(subscription=name, follow=True).SerializeToString(), PATIENCE_S, client.metadata, wait_for_ready=True)
        self.read()

    def read(self):
        self.reply = next(self.stream)
        self.events += self.reply.events

    def until(self, key):
        """Returns the keys of all payments so far."""
        while key not in (keys := [json.loads(event.json).get("subject") for event in self.events]):
            self.read()
        return keys

    def acknowledge(self, **fields):
        call(self.client, "AckFeed", **{"subscription": self.name, "reader": self.reply.reader, "position": self.reply.position} | fields)


class MonitoredDaemon(Daemon):
    fixed_options = "--metrics", "127.0.0.1:0"

    def pay(self, key):
        self.ctl("submit", "--from", "DE37900000010000471108", "--to", "LU289990000000471200", "--amount", "1.00", "--key", key, "--wait", "applied")

    def subscription(self, name="books"):
        return {row["name"]: row for row in self.json("subscription", "list")["subscriptions"]}[name]

    def alerts(self):
        return {row["rule"]: row["id"] for row in self.json("alerts", codes=(0, 1))["alerts"] if row["rule"]}

    def metrics(self):
        connection = http.client.HTTPConnection(self.ready["metrics"].split("/")[2], timeout=PATIENCE_S)
        connection.request("GET", "/metrics", headers=dict(self.client.metadata))
        return connection.getresponse().read().decode()


def the_position_survives_a_crash_and_the_cluster_measures_the_lag(daemon):
    daemon.pay("earlier")
    daemon.ctl("subscription", "add", "books", *COMMITTED)
    daemon.ctl("subscription", "add", "rare", "--type", "log.lost", "--since", "start")
    daemon.pay("one")
    reader = Reader(daemon.client)
    equal(reader.until("one"), ["one"])
    before, row, after = time.time_ns(), daemon.subscription(), time.time_ns()
    assert before - 10**8 <= reader.events[0].time_ns + row["lag_ns"] <= after + 10**8 and row["records_behind"] > 0, row
    equal(row["state"], "connected")
    eventually(lambda: equal(daemon.subscription("rare")["lag_ns"], 0))
    reader.acknowledge()
    eventually(lambda: equal(daemon.subscription()["lag_ns"], 0))
    daemon.pay("two")
    reader.until("two")
    reader.acknowledge(position="", error="满" * 1000)
    daemon.restart()
    equal([daemon.subscription()[key] for key in ("state", "last_error")], ["failing", "满" * 166])
    eventually(lambda: matches(r'\nindoubt_subscription_lag_seconds{subscription="books"} [1-9]', daemon.metrics()))
    reader.client = daemon.client
    equal(status(reader.acknowledge), "UNAVAILABLE")
    reader = Reader(daemon.client)
    equal(reader.until("two"), ["two"])
    reader.acknowledge()
    reader.stream.cancel()
    eventually(lambda: equal(daemon.subscription()["state"], "disconnected"))


def a_change_ends_the_only_reader(daemon):
    daemon.ctl("subscription", "add", "books", *COMMITTED)
    daemon.pay("one")
    first = Reader(daemon.client)
    equal(status(Reader, daemon.client), "ALREADY_EXISTS")
    first.until("one")
    delayed, between = first.reply.position, datetime.datetime.now(datetime.timezone.utc).isoformat()
    daemon.pay("two")
    first.until("two")
    first.acknowledge()
    first.acknowledge(position=delayed)
    equal(status(first.acknowledge, position="A:1:999999"), "OUT_OF_RANGE")
    equal(status(first.acknowledge, position="now"), "INVALID_ARGUMENT")
    equal(status(first.acknowledge, reader=0), "INVALID_ARGUMENT")
    position = daemon.subscription()["position"]
    equal(position, first.reply.position)

    daemon.ctl("subscription", "rewind", "books", "--to", between, "--reason", "replay")
    equal([status(first.acknowledge), status(first.until, "never")], ["UNAVAILABLE"] * 2)
    second = Reader(daemon.client)
    equal(second.until("two"), ["two"])
    daemon.ctl("subscription", "pause", "books")
    equal([status(second.acknowledge), status(second.until, "never"), status(Reader, daemon.client)], ["FAILED_PRECONDITION"] * 3)
    daemon.ctl("subscription", "resume", "books")
    third = Reader(daemon.client)
    daemon.ctl("subscription", "remove", "books")
    equal(status(third.until, "never"), "NOT_FOUND")
    daemon.ctl("subscription", "add", "books", "--since", "start")
    equal(status(third.acknowledge), "UNAVAILABLE")
    for action in "add", "pause", "resume", "remove":
        eventually(lambda: matches(f'Mara.*{action} subscription "books"', daemon.ctl("audit")))
    matches(f'rewind subscription "books" from {position} to', daemon.json("audit"))


def full_data_requires_permission_and_is_audited(daemon):
    daemon.ctl("user", "add", "Ana", "--permissions", "act", "--token-file", "ana")
    daemon.ctl("user", "add", "Ben", "--permissions", "approve", "--token-file", "ben")
    daemon.ctl("subscription", "add", "books", "--full", *COMMITTED)
    daemon.ctl("subscription", "add", "masked", *COMMITTED)
    ana, ben = (daemon.connect(daemon.read_token(file)) for file in ("ana", "ben"))
    equal(status(call, ben, "ListSubscriptions"), "OK")
    equal([status(Reader, ben), status(call, ben, "AckFeed", subscription="books", error="x"),
           status(call, ben, "SetSubscription", action=feed.SUBSCRIPTION_ACTION_ADD, name="own", position="now", full=True)], ["PERMISSION_DENIED"] * 3)
    daemon.pay("one")
    for name in "books", "masked":
        reader = Reader(ana, name)
        reader.until("one")
        equal("DE37900000010000471108" in reader.events[0].json, name == "books")
    for entry in 'Mara.*add unmasked subscription "books"', 'Ana.*read unmasked subscription "books"':
        eventually(lambda: matches(entry, daemon.ctl("audit")))


def bad_input_changes_nothing(daemon):
    for name in "", "a b", "../a", "账", "a" * 41:
        matches("1 to 40 ASCII", daemon.error("subscription", "add", name))
    for option, value, cause in (("--since", "", "is not start"), ("--since", "soon", "is not start"), ("--since", "2199-01-01", "future"),
                                 ("--since", "A:1:999999", "position"), ("--type", "paid", "payment.committed")):
        matches(cause, daemon.error("subscription", "add", "books", option, value))
    matches("does not exist", daemon.error("subscription", "remove", "books"))
    matches("built-in", daemon.error("alert-rule", "add", "subscription/books", "--when", "count>1"))
    valid = {"action": feed.SUBSCRIPTION_ACTION_ADD, "name": "books", "position": "start", "actor": "Mara"}
    for fields in {"action": 257}, {"position": ""}, {"from_ns": 1}, {"actor": ""}, {"action": feed.SUBSCRIPTION_ACTION_REWIND, "full": True}:
        equal(status(call, daemon.client, "SetSubscription", **valid | fields), "INVALID_ARGUMENT")
    equal(daemon.json("subscription", "list"), {"subscriptions": []})
    for number in *range(32), 0:
        call(daemon.client, "SetSubscription", **valid | {"name": f"s{number}", "idempotency_key": f"k{number}"})
    matches("already exists", daemon.error("subscription", "add", "s0"))
    matches("limit of 32", daemon.error("subscription", "add", "books"))


def a_restored_copy_is_paused(daemon):
    daemon.ctl("subscription", "add", "books", *COMMITTED)
    daemon.pay("one")
    daemon.ctl("backup", "backup")
    matches("Subscriptions are paused", daemon.ctl("restore", "backup", "--data", "copy"))
    equal(daemon.subscription()["state"], "disconnected")
    daemon.restart("copy")
    equal([daemon.subscription()["state"], status(Reader, daemon.client)], ["paused", "FAILED_PRECONDITION"])
    daemon.ctl("subscription", "resume", "books")
    equal(Reader(daemon.client).until("one"), ["one"])
    (daemon.directory / "backup/subscriptions.json").write_text("{}")
    matches("subscriptions.json has changed", daemon.error("restore", "backup", "--data", "second"))


def an_unreadable_file_and_an_unknown_position_fire_alerts(daemon):
    daemon.ctl("subscription", "add", "books", "--since", "start")
    file = daemon.directory / "data/subscriptions.json"
    text = file.read_text()
    file.write_text(text[:40])
    daemon.restart()
    daemon.pay("one")
    eventually(lambda: equal(sorted(daemon.alerts()), ["recovery.cluster", "subscription/*"]))
    for content, cause in (b'"\xff', "invalid JSON"), (b'{"format": 4}', "newer version"), (b'{"format": 1, "subscriptions": []}', "cannot read"):
        file.write_bytes(content)
        matches(cause, daemon.error("subscription", "add", "other"))
        equal(file.read_bytes(), content)
    file.write_text(text.replace('"start"', '"A:1:999999"'))
    equal([daemon.subscription()[key] for key in ("state", "lag_ns")], ["blocked", None])
    eventually(lambda: equal(list(daemon.alerts()), ["subscription/books"]))
    matches('lag_seconds{subscription="books"} NaN', daemon.metrics())
    daemon.restart()
    daemon.ctl("subscription", "rewind", "books", "--to", "now")
    eventually(lambda: equal(daemon.alerts(), {}))


def lag_without_a_publisher_is_notified(daemon):
    webhook = Webhook()
    daemon.ctl("channel", "set", "--webhook", webhook.url)
    daemon.ctl("subscription", "add", "books")
    daemon.ctl("subscription", "add", "rare", "--type", "log.lost")
    daemon.pay("one")
    firing = eventually(daemon.alerts, 60 + PATIENCE_S)
    matches("subscription/books: the lag is .*no publisher.*indoubtctl subscription list", daemon.ctl("alerts", codes=(1,)))
    eventually((daemon.directory / "data/alerts.json").exists)
    daemon.restart()
    time.sleep(3)  # A wrongly resolved alert would appear in this time.
    eventually(lambda: equal(daemon.alerts(), firing))
    reader = Reader(daemon.client)
    eventually(lambda: reader.read() or reader.acknowledge() or not daemon.alerts())
    eventually(lambda: equal([(one["rule"], one["rings"]) for one in webhook.received], [("subscription/books", True), ("subscription/books", False)]))


def the_position_survives_a_failover_and_an_etcd_outage(cluster):
    def deliver(gateway, key):
        reader = eventually(lambda: Reader(gateway.client))
        try:
            keys = reader.until(key)
            eventually(lambda: reader.acknowledge() or True, retrying=UNAVAILABLE)
            return keys
        finally:
            reader.stream.cancel()

    eventually(lambda: matches('already exists|"position"', cluster.ctl("subscription", "add", "books", *COMMITTED).text), retrying=UNAVAILABLE)
    primary, standby = cluster.primary(), cluster.standby()
    pay(primary.client, "one")
    equal(deliver(standby, "one"), ["one"])
    pay(primary.client, "two")
    eventually(lambda: cluster.retry("subscription", "list").json["subscriptions"][0]["lag_ns"])
    primary.kill()
    equal(cluster.primary(), standby)
    eventually(lambda: cluster.retry("subscription", "list").json["subscriptions"][0]["unread_nodes"])
    primary.start()
    cluster.wait_until_healthy()
    equal(deliver(standby, "two"), ["two"])

    pay(standby.client, "three")
    for host in cluster.hosts.values():
        host.etcd.kill()
    eventually(lambda: equal(status(Reader, standby.client), "UNAVAILABLE"))
    for host in cluster.hosts.values():
        host.start_etcd()
    cluster.wait_until_healthy()
    equal(deliver(standby, "three"), ["three"])
    cluster.retry("backup", "backup")
    matches('"books"', (cluster.directory / "backup/subscriptions.json").read_text())


if __name__ == "__main__":
    run_parts(__doc__,
              daemon=(MonitoredDaemon, [the_position_survives_a_crash_and_the_cluster_measures_the_lag, a_change_ends_the_only_reader,
                                        full_data_requires_permission_and_is_audited, bad_input_changes_nothing, a_restored_copy_is_paused,
                                        an_unreadable_file_and_an_unknown_position_fire_alerts]),
              alert=(MonitoredDaemon, [lag_without_a_publisher_is_notified]),
              hosts=(running_cluster, [the_position_survives_a_failover_and_an_etcd_outage]))
