# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the share of failed requests in `status`, the metrics, incidents and notifications with the client's own tally."""
import json
import random
import re
import socket
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from urllib.parse import urlsplit

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, Transfer, pay
from service.subscriptions.end_to_end_test import MonitoredDaemon
from support.api import SERVICE, operator
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH, post
from support.failures import TRANSIENT
from support.webhook import Webhook

FAILING, FUNDS = "failing-commits.cluster", "insufficient-funds.cluster"
MERCHANT, TOO_MUCH = "B-000001", 10**10


def payment(key, payee="B-000002", minor=100, payer="A-000001"):
    return {"idempotency_key": key, "debtor": {"account": payer}, "creditor": {"account": payee}, "amount": {"minor": minor, "currency": "EUR"}}


class Shop(MonitoredDaemon):
    """Pays over HTTP, and counts the answers under the names that the API gives them."""
    fixed_options = *MonitoredDaemon.fixed_options, *DAEMON_OPTIONS, "--http", "127.0.0.1:0", "--prepare-timeout-ms", 3000
    launcher = "prlimit", "--nofile=640:640"  # This allows 128 HTTP connections.

    def set_up(self):
        self.start()
        self.webhook, self.tally = Webhook(), Counter()
        self.ctl("channel", "set", "--webhook", self.webhook.url)

    def submit(self, name, count=1, token=None, **fields):
        for number in range(count):
            status, reply = post(self.ready["http"], "Submit", {"payment": payment(f"{name}-{number}", **fields), "wait": "WAIT_DECIDED"},
                                 f"Bearer {token or self.owner_token}")
            code = reply["code"] if status != 200 else reply.get("refusal", "ok" if reply.get("outcome") == "OUTCOME_COMMIT" else "outcome-unknown")
            self.tally[code.removeprefix("REFUSAL_").lower().replace("_", "-")] += 1

    def failures(self):
        return {code: count for code, count in self.tally.items() if code != "ok"}

    def status(self):
        return self.json("status", codes=(0, 1))

    def reasons(self):
        return {reason["code"]: reason for reason in self.status()["requests"]["reasons"]}

    def listed(self, reason):
        return sorted(row["key"] for row in self.json("payment", "list", "--filter", reason["filter"])["payments"])

    def compare(self):
        """The metrics have no window, so they are compared first."""
        metrics = self.metrics()
        counted = {code: int(count) for code, count in re.findall(r'indoubt_request_failures_total{reason="(.*)"} ([1-9]\d*)', metrics)}
        equal(counted, self.failures())
        matches(rf'total{{outcome="succeeded"}} {self.tally["ok"]}\nindoubt_requests_total{{outcome="failed"}} {sum(counted.values())}\n', metrics)
        requests = self.status()["requests"]
        equal({reason["code"]: reason["requests"] for reason in requests["reasons"]}, counted)
        return equal([requests["answered"], requests["failed"]], [self.tally.total(), sum(counted.values())])


def keys(name, count):
    return sorted(f"{name}-{number}" for number in range(count))


def a_frozen_merchant_notifies_until_payments_succeed_again(shop):
    shop.submit("good", 5)
    shop.submit("poor", 2, minor=TOO_MUCH)
    shop.ctl("account", "freeze", MERCHANT, "--reason", "test")
    shop.submit("frozen", 25, payee=MERCHANT)
    equal(shop.failures(), {"account-frozen": 25, "insufficient-funds": 2})
    shop.compare()
    equal(shop.status()["requests"]["failed_amounts"], [{"amount_minor": 2 * TOO_MUCH + 2500, "currency": "EUR"}])
    for code, name in ("account-frozen", "frozen"), ("insufficient-funds", "poor"):
        eventually(lambda: equal(shop.listed(shop.reasons()[code]), keys(name, shop.tally[code])))
    fired = shop.webhook.expect(FAILING, "firing")
    equal(fired["severity"], "critical")
    equal(fired["detail"], "27 of 32 requests (84 %) failed within a minute: 25 declined (account frozen), 2 had insufficient funds")
    eventually(lambda: matches(r"^.*\n\nPayment API: 27 of 32 requests \(84 %\) failed.*\n  25 declined \(account frozen\)(?s:.*)27 of 32 requests failed",
                               shop.ctl("status", codes=(1,))))
    shop.ctl("account", "unfreeze", MERCHANT, "--reason", "test")
    shop.submit("again", 20, payee=MERCHANT)
    eventually(lambda: shop.submit(f"more-{shop.tally.total()}") or len(shop.webhook.of(FAILING)) == 2)
    ended = shop.webhook.expect(FAILING, "firing", "resolved")
    matches(r"^\[RESOLVED\].*below the threshold again", ended["text"])
    equal([ended["traffic_stopped"], ended["impact"]["requests"]["failed"]], [False, 27])
    eventually(lambda: shop.status()["healthy"])
    equal([one["impact"]["requests"]["failed"] for one in shop.json("report", "list")["incidents"]], [27])
    equal(shop.webhook.of(FUNDS), [])


def a_dead_coordinator_counts_each_answer_and_refused_connections_apart(shop):
    shop.ctl("fault", "add", "crash after force COMMIT at T")
    shop.submit("interrupted")
    for _ in range(2):  # A retry is a request of its own, but not a new payment.
        shop.submit("rejected", 12)
    equal(shop.failures(), {"outcome-unknown": 1, "unavailable": 24})
    address = urlsplit(shop.ready["http"])
    with ExitStack() as held:
        replies = Counter()
        for _ in range(131):
            connection = held.enter_context(socket.create_connection((address.hostname, address.port)))
            connection.sendall(f"POST {PATH}GetClock HTTP/1.1\r\nHost: test\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n".encode())
            replies[connection.recv(12)] += 1
    refused = replies[b"HTTP/1.1 503"]
    assert refused > 0, replies
    shop.compare()
    equal(shop.status()["requests"]["connections_refused"], refused)
    matches(f"indoubt_http_connections_refused_total {refused}\n", shop.metrics())
    eventually(lambda: equal(shop.listed(shop.reasons()["unavailable"]), keys("rejected", 12)))
    eventually(lambda: equal(shop.listed(shop.reasons()["outcome-unknown"]), keys("interrupted", 1)))
    matches("24 rejected because the cluster was unavailable", shop.webhook.expect(FAILING, "firing")["detail"])
    shop.webhook.expect("node-down.T", "firing")
    impact = shop.status()["incidents"][0]["impact"]
    equal([impact["requests"][name] for name in ("answered", "failed", "connections_refused")], [25, 25, refused])
    equal(impact["rejected"]["payments"], 12)


def a_timeout_names_its_bank_and_an_open_request_is_not_counted(shop):
    with ThreadPoolExecutor(1) as pool:
        shop.ctl("fault", "add", "drop ACK from A to T always")
        waiting = pool.submit(Transfer.between("open", "AB", random.Random(1)).submit, shop.client, 170, operator.WAIT_APPLIED)
        eventually(lambda: shop.json("tx", "list")["transactions"])
        shop.compare()
        shop.ctl("fault", "clear")
        equal(waiting.result().outcome, "commit")
    shop.tally["ok"] += 1
    for bank in "BC":
        shop.ctl("fault", "add", f"drop PREPARE from T to {bank} always")
        shop.submit(bank, payee=f"{bank}-000003")
    timeouts = {reason["node"]: reason for reason in shop.status()["requests"]["reasons"]}
    equal(timeouts["B"]["text"], "timed out waiting for Banque du Lac")
    for bank in "BC":
        eventually(lambda: equal(shop.listed(timeouts[bank]), keys(bank, 1)))
    matches("DEADLINE_EXCEEDED", Transfer.between("impatient", "AB", random.Random(2)).submit(shop.client, 1.5).detail)
    eventually(lambda: equal(shop.listed(shop.reasons().get("deadline-exceeded") or {"filter": "ref:none"}), ["impatient"]))
    eventually(lambda: shop.json("tx", "list", "--filter", "refusal:timeout")["matched"] == 3)
    requests = shop.status()["requests"]
    equal([requests["answered"], requests["failed"]], [4, 3])


def every_entrance_is_counted_once(shop):
    shop.ctl("user", "add", "viewer", "--permissions", "look", "--token-file", shop.directory / "viewer")
    shop.submit("unauthenticated", token="0" * 64)
    equal(shop.tally.pop("unauthenticated"), 1)
    shop.submit("denied", token=shop.read_token("viewer"))
    shop.submit("invalid", minor=-1)
    shop.submit("unknown", payee="NOBODY")
    for _ in range(2):
        shop.submit("repeated")
    equal(shop.tally, {"permission-denied": 1, "invalid-argument": 1, "not-found": 1, "ok": 2})
    shop.compare()
    equal(shop.reasons()["invalid-argument"]["filter"], None)

    mixed = lambda name: [payment(f"{name}-good"), payment(f"{name}-poor", minor=TOO_MUCH), payment(f"{name}-invalid", minor=-1)]
    expected = Counter({"ok": 1, "insufficient-funds": 1, "invalid-argument": 1})
    stream = shop.client.channel.stream_stream(f"/{SERVICE.full_name}/Pay", operator.PayRequest.SerializeToString, operator.PayReply.FromString)
    for wait in "WAIT_APPLIED", "WAIT_DECIDED", "WAIT_NONE":
        items = [{"id": number, "wait": wait, "payment": one} for number, one in enumerate(mixed(wait))]
        list(stream(iter([operator.PayRequest(items=items)]), 60, shop.client.metadata))
        shop.tally += expected
        eventually(shop.compare)
    list(stream(iter([operator.PayRequest(compare=items, compare_ends=True)]), 60, shop.client.metadata))  # A preview pays nothing.
    shop.client.call("Submit", payment=payment("unwatched", minor=TOO_MUCH), wait="WAIT_NONE")
    shop.tally["insufficient-funds"] += 1
    messages = [{"body": json.dumps({"payment": one}).encode()} for one in mixed("queued")]
    for _ in range(2):  # The second call is a redelivery.
        shop.client.call("Enqueue", messages=messages)
    shop.client.call("Enqueue", messages=[{"body": b"no JSON"}])
    shop.tally += expected + Counter({"invalid-argument": 1})
    eventually(shop.compare)


def a_lack_of_funds_only_warns_and_the_threshold_is_kept(shop):
    shop.submit("good", 15)
    shop.submit("poor", 10, minor=TOO_MUCH)
    shop.compare()
    equal(shop.webhook.expect(FUNDS, "firing")["severity"], "warning")
    eventually(lambda: equal([(row["name"], row["severity"]) for row in shop.json("alerts")["alerts"]], [(FUNDS, "warning")]))
    status = shop.json("status")
    equal([status["healthy"], status["requests"]["level"], status["incidents"], shop.webhook.of(FAILING)], [True, "warning", [], []])

    for wrong in "0", "101", "ten", "1.5":
        matches("from 1 to 100", shop.error("alert-rule", "threshold", wrong))
    equal(shop.json("alert-rule", "threshold"), {"threshold_percent": 20})
    shop.ctl("alert-rule", "threshold", "41%", "--reason", "many cards are empty")
    equal(shop.json("status")["requests"]["level"], "normal")
    shop.webhook.expect(FUNDS, "firing", "resolved")
    matches("threshold for failed requests to 41 %", shop.json("audit"))
    shop.restart()
    equal(shop.json("alert-rule", "threshold"), {"threshold_percent": 41})


def alerts_say_that_traffic_has_stopped(shop):
    shop.ctl("alert-rule", "add", "Refusals", "--when", "refused>20%", "--within", "10s", "--notify", "webhook")
    shop.ctl("account", "freeze", MERCHANT, "--reason", "test")
    eventually(lambda: shop.submit(f"frozen-{shop.tally.total()}", 20, payee=MERCHANT) or shop.webhook.of("Refusals"), retrying="ACCOUNT_FROZEN")
    for rule in FAILING, "Refusals":
        ended = shop.webhook.expect(rule, "firing", "resolved")
        matches(r"^\[NO TRAFFIC\].*traffic has stopped", ended["text"])
        assert ended["traffic_stopped"] and "resolved" not in ended["text"].lower(), ended
    equal(shop.status()["requests"]["answered"], 0)
    matches("traffic has stopped", shop.json("audit"))


def an_alert_about_a_silent_bank_says_that_traffic_has_stopped(shop):
    shop.ctl("fault", "add", "drop any from T to B always")
    with ThreadPoolExecutor(25) as pool:
        while not shop.webhook.of("no-answer.B"):
            list(pool.map(lambda number: shop.submit(f"{shop.tally.total()}-{number}", payer=f"A-{number:06}"), range(1, 26)))
    ended = eventually(lambda: [one for one in shop.webhook.of("no-answer.B") if one["status"] == "resolved"])[0]
    matches(r"^\[NO TRAFFIC\].*traffic has stopped", ended["text"])


@contextmanager
def two_gateways(programs):
    with Cluster(programs, daemon_options=DAEMON_OPTIONS, init_options=("--gateways", 2)) as cluster:
        cluster.start()
        yield cluster


def a_new_primary_has_counted_the_requests_that_failed_in_the_failover(cluster):
    primary, standby, answers = cluster.primary(), cluster.standby(), []
    cluster.retry("fault", "add", "drop ACK from B to T always", via=standby.name)  # So the standby has begun to forward.
    with ThreadPoolExecutor(1) as pool:
        forwarded = pool.submit(Transfer.between("held", "AB", random.Random(1)).submit, standby.client, 120, operator.WAIT_APPLIED)
        eventually(lambda: cluster.ctl("tx", "list").json["transactions"])
        primary.kill()
    answers.append(forwarded.result())

    def submit():
        answers.append(Transfer.between(f"p{len(answers)}", "AB", random.Random(1)).submit(standby.client))
        return "requests" in (status := cluster.ctl("status", via=standby.name).json) and status["requests"]

    requests = eventually(submit, retrying=TRANSIENT)
    unanswered = [answer.detail for answer in answers if "primary gateway" in answer.detail or "it is unknown whether" in answer.detail]
    assert answers[0].outcome == "commit" or "it is unknown whether" in answers[0].detail, answers  # The standby may have repeated it.
    assert len(unanswered) <= requests["failed"] <= requests["answered"] <= len(answers), (requests, answers)


def a_forwarded_request_counts_once_at_every_gateway(cluster):
    pay(cluster.primary().client, "first")
    counts = lambda gateway: [cluster.retry("status", via=gateway.name, retrying=TRANSIENT).json["requests"][name] for name in ("answered", "failed")]
    answered, failed = counts(cluster.primary())
    answers = [Transfer.between(f"{gateway.name}-{share}", "AB", random.Random(share), share).submit(gateway.client)
               for gateway in cluster.gateways for share in (1, TOO_MUCH)]
    for gateway in cluster.gateways:
        equal(counts(gateway), [answered + len(answers), failed + sum(answer.outcome != "commit" for answer in answers)])


if __name__ == "__main__":
    run_parts(__doc__,
              daemon=(Shop, [a_frozen_merchant_notifies_until_payments_succeed_again, a_dead_coordinator_counts_each_answer_and_refused_connections_apart,
                             a_timeout_names_its_bank_and_an_open_request_is_not_counted, every_entrance_is_counted_once,
                             a_lack_of_funds_only_warns_and_the_threshold_is_kept]),
              idle=(Shop, [alerts_say_that_traffic_has_stopped, an_alert_about_a_silent_bank_says_that_traffic_has_stopped]),
              hosts=(two_gateways, [a_forwarded_request_counts_once_at_every_gateway, a_new_primary_has_counted_the_requests_that_failed_in_the_failover]))
