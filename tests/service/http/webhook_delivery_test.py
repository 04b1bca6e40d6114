# SPDX-License-Identifier: GPL-3.0-or-later
"""Webhooks that are stuck, parallel, for an application, or received by the CloudEvents SDK."""
import json
import random
import sys
import threading
import time
from collections import Counter, defaultdict
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from brokers.publishing import check_delivery, committed_keys, read_feed, subscription, wait_until_published
from http_test import PAYEE, PAYER, HttpDaemon, transfer
from support.cases import NEW_SEED, report, run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.connect import post
from support.requirements import require, skip
from webhook_test import Receiver, add, pay, secret_file

CLOUDEVENTS = "application/cloudevents+json"


class Recorder(Receiver):
    """`status` gives the answer to each event. `log` has ("sent", id) and ("confirmed", id) in the order of their times."""

    def __init__(self, status=lambda event: 204):
        self.status, self.log, self.content_types, self.lock, self.open, self.most_open = status, [], set(), threading.Lock(), 0, 0
        super().__init__()

    def respond(self, body, headers):
        event = json.loads(body)
        with self.lock:
            self.log.append(("sent", event["id"]))
            self.content_types.add(headers["Content-Type"])
            self.open += 1
            self.most_open = max(self.most_open, self.open)
        status = self.status(event)
        with self.lock:
            self.open -= 1
            if status == 204:
                self.log.append(("confirmed", event["id"]))
        return status, {}


def events(daemon):
    return [json.loads(body) for body in read_feed(daemon.client)]


def listed(daemon, name="shop"):
    return next(row for row in daemon.json("subscription", "list")["subscriptions"] if row["name"] == name)


def blocking(daemon):
    return listed(daemon)["blocking_event"] or defaultdict(int)


def follow_up(key, follows):
    return {"payment": {"idempotencyKey": key, "type": "return", "follows": follows, "reasonCode": "MD06", "amount": {"minor": 100, "currency": "EUR"}},
            "wait": "WAIT_APPLIED"}


def one_event_of_a_record_is_named_and_skipped(daemon):
    pay(daemon, "a", "b", "c")
    feed = events(daemon)
    poison = next(event for event in feed if event.get("subject") == "b" and event["id"].endswith("/committed"))
    assert sum(event["position"] == poison["position"] for event in feed) == 2
    receiver = Recorder(lambda event: 410 if event["id"] == poison["id"] else 204)
    add(daemon, receiver)
    eventually(lambda: blocking(daemon)["attempts"] >= 3)
    equal([listed(daemon)["state"], *map(blocking(daemon).get, ("id", "subject", "http_status"))], ["failing", poison["id"], "b", 410])
    matches(f"event {poison['id']} of payment b .HTTP status 410 at attempt .*\n.*subscription skip shop {poison['id']}", daemon.ctl("subscription", "list"))
    equal((receiver.content_types, receiver.most_open), ({"application/json"}, 1))

    daemon.kill()
    stored = json.loads((daemon.data / "subscriptions.json").read_text())["subscriptions"]["shop"]["blocking_event"]["attempts"]
    receiver.status = lambda event: 500 if event["id"] == poison["id"] else 204
    daemon.start()
    eventually(lambda: equal(blocking(daemon)["http_status"], 500))
    assert stored < blocking(daemon)["attempts"] <= receiver.log.count(("sent", poison["id"]))

    command = "subscription", "skip", "shop", poison["id"]
    daemon.ctl("user", "add", "reader", "--permissions", "publish", "--token-file", "reader")
    matches("act", daemon.error(*command, "--reason", "no", "--token-file", "reader"))
    matches("reason", daemon.run(*command, codes=(2,)).text)
    matches("reason", daemon.error(*command, "--reason", " "))
    matches("not among", daemon.error(*command[:3], poison["id"].replace("committed", "aborted"), "--reason", "mistyped"))
    daemon.ctl("subscription", "pause", "shop")
    daemon.ctl(*command, "--reason", "entered by hand")
    daemon.restart()
    daemon.ctl("subscription", "resume", "shop")
    wait_until_published(daemon.client, "shop")
    equal({json.loads(body)["id"] for body in receiver.accepted}, {event["id"] for event in feed} - {poison["id"]})
    equal(listed(daemon)["blocking_event"], None)
    eventually(lambda: matches(f'skip event {poison["id"]} of subscription .*shop', daemon.json("audit")))
    matches("entered by hand", daemon.json("audit"))

    daemon.ctl("subscription", "rewind", "shop", "--to", "start")
    eventually(lambda: equal(blocking(daemon)["id"], poison["id"]))
    matches("^Stopped sending event .* may have received it before", daemon.ctl(*command, "--reason", "while it is being retried"))
    wait_until_published(daemon.client, "shop")


def a_separate_publisher_reports_and_skips_too(daemon):
    daemon.ctl("subscription", "add", "shop", "--type", "payment.committed")
    pay(daemon, "a", "b", "c")
    receiver = Recorder(lambda event: 422 if event["subject"] == "b" else 204)
    publish = "publish", "shop", "--once", "--to", receiver.url, *secret_file(daemon), "--parallel", "4", "--content-type", CLOUDEVENTS
    for attempts in 1, 2:
        daemon.run(*publish, codes=(1,))
        equal([*map(blocking(daemon).get, ("subject", "http_status", "attempts"))], ["b", 422, attempts])
    daemon.ctl("subscription", "skip", "shop", blocking(daemon)["id"], "--reason", "obsolete")
    daemon.run(*publish)
    equal((committed_keys(receiver.accepted), receiver.content_types), (["a", "c"], {CLOUDEVENTS}))
    matches("only to a webhook", daemon.run("publish", "shop", "--to", "-", "--parallel", "2", codes=(2,)).text)


def make_chains(daemon, count):
    """The key of a follow-up begins with that of its payment and a dot."""
    for number in range(count):
        pay(daemon, f"p{number}")
        for part in range(2):
            daemon.ok("Submit", **follow_up(f"p{number}.{part}", f"p{number}"))
        if number == count // 2:
            daemon.ctl("account", "open", "late", "--node", "A")


def check_order(log, feed):
    """An event is sent only after those that it depends on were confirmed, and repetitions leave each chain in order too."""
    chains = [event.get("subject", "").split(".")[0] for event in feed]
    first = {entry: at for at, entry in reversed(list(enumerate(log)))}
    last = {entry: at for at, entry in enumerate(log)}
    for later, event in enumerate(feed):
        for earlier in range(later):
            if chains[earlier] == chains[later] or "" in (chains[earlier], chains[later]):
                assert first["confirmed", feed[earlier]["id"]] < first["sent", event["id"]], (feed[earlier], event)
                assert last["sent", feed[earlier]["id"]] < last["sent", event["id"]], (feed[earlier], event)


def requests_overlap_and_failures_repeat_nothing_else(daemon):
    make_chains(daemon, 20)
    together, met, failed = threading.Barrier(6), threading.Event(), Counter()

    def status(event):
        if "subject" in event and not met.is_set():
            together.wait(PATIENCE_S)
            met.set()
        if event.get("subject") in ("p3.0", "p7", "p15.1") and failed[event["id"]] < 1:
            failed[event["id"]] += 1
            time.sleep(0.05)  # Later events overtake it.
            return 503
        return 204

    receiver = Recorder(status)
    for option in ("--parallel", "0"), ("--parallel", "65"), ("--content-type", "text/plain"):
        add(daemon, receiver, *option, codes=(2,))
    add(daemon, receiver, "--parallel", "6")
    wait_until_published(daemon.client, "shop")
    equal((sorted(receiver.accepted), receiver.most_open, len(failed)), (sorted(read_feed(daemon.client)), 6, 9))
    check_order(receiver.log, events(daemon))

    replace = "subscription", "set", "shop", "--webhook", receiver.url, *secret_file(daemon)
    equal(daemon.json(*replace)["subscription"]["parallel"], 6)
    equal(daemon.json(*replace, "--parallel", "1")["subscription"]["parallel"], 1)


def chains_stay_in_order_through_failures_and_crashes(daemon):
    report(f"seed {NEW_SEED}")
    rng, crash_due, crashed, crash_at = random.Random(NEW_SEED), threading.Semaphore(0), threading.Semaphore(0), [60, 220, 400]
    make_chains(daemon, 40)

    def status(event):
        with receiver.lock:
            crashes = crash_at and len(receiver.accepted) >= crash_at[0] and crash_at.pop(0)
        if crashes:
            crash_due.release()
            crashed.acquire(timeout=PATIENCE_S)
            return 500
        time.sleep(rng.uniform(0, 0.01))
        return 500 if rng.random() < 0.02 else 204

    receiver = Recorder(status)
    add(daemon, receiver, "--parallel", "8")
    for _ in range(3):
        assert crash_due.acquire(timeout=PATIENCE_S)
        daemon.kill()
        crashed.release()
        daemon.start()
    wait_until_published(daemon.client, "shop")
    equal(set(receiver.accepted), set(read_feed(daemon.client)))
    check_order(receiver.log, events(daemon))


class Application:
    def __init__(self, daemon, name, **fields):
        self.daemon, self.name, limit = daemon, name, {"minor": 10**9, "currency": "EUR"}
        grant = {"name": name, "role": "ROLE_COLLECT", "accounts": [{"account": PAYEE}], "limit": limit, "daily": limit, "rate": 100000}
        self.token = daemon.ok("ChangeApplication", change="CHANGE_ADD", application=grant, actor="test", **fields)["token"]

    def call(self, method, fields):
        status, reply = post(self.daemon.ready["http"], method, fields, f"Bearer {self.token}")
        assert status == 200, reply
        return reply

    def pay(self, key, **changes):
        return self.call("Submit", json.loads(transfer(key, **changes)))


def an_application_receives_only_its_own(daemon):
    shop, other, receiver = Application(daemon, "shop"), Application(daemon, "shop2"), Recorder()
    for options, problem in (("nobody",), "does not exist"), (("shop", "--full"), "full data"), (("shop", "--type", "branch.booked"), "no events of type"), (("",), "required"):
        matches(problem, add(daemon, receiver, "--application", *options, codes=(1, 2)).text)
    daemon.ctl("subscription", "add", "idle", "--since", "start", "--application", "shop")
    other.pay("order-7", metadata={"note": "planted"})
    daemon.ok("Submit", **json.loads(transfer("order-7", metadata={"note": "planted"})))
    equal(listed(daemon, "idle")["lag_ns"], 0)

    shop.pay("order-7", metadata={"cart": "42"})
    shop.pay("too-much", amount={"minor": 10**8, "currency": "EUR"})
    shop.call("Submit", follow_up("back", "order-7"))
    by_operator = follow_up("app~shop/order-7/after/1", "app~shop/order-7")
    by_operator["payment"]["metadata"] = {"note": "planted"}
    daemon.ok("Submit", **by_operator)
    assert listed(daemon, "idle")["lag_ns"] > 0
    add(daemon, receiver, "--application", "shop")
    equal([*map(listed(daemon).get, ("application", "parallel"))], ["shop", 8])
    eventually(lambda: equal(listed(daemon)["lag_ns"], 0))
    seen = {event["subject"]: (event["type"].split(".")[2], event["data"].get("follows"), event["data"].get("metadata"))
            for event in map(json.loads, receiver.accepted)}
    equal(seen, {"order-7": ("committed", None, {"cart": "42"}), "too-much": ("aborted", None, None),
                 "back": ("committed", "order-7", {"cart": "42"}), "order-7/after/1": ("committed", "order-7", None)})
    equal([word for word in ("planted", "app~", "account_id", PAYER[:4], f' {PAYER[-4:]}"') if word.encode() in b"".join(receiver.accepted)], [])
    check_delivery(daemon.ctl("publish", "idle", "--once", "--to", "-").encode().splitlines(), sorted(receiver.accepted, key=lambda body: json.loads(body)["time"]))


def status_410_blocks_until_it_is_resumed(daemon):
    shop, receiver = Application(daemon, "shop"), Recorder(lambda event: 410)
    add(daemon, receiver, "--application", "shop")
    shop.pay("order-7")
    eventually(lambda: equal(listed(daemon)["state"], "blocked"))
    named = f"{blocking(daemon)['id']} of payment app~shop/order-7 .HTTP status 410 at attempt 1"
    eventually(lambda: matches(f"subscription/shop: .*{named}", daemon.ctl("alerts", codes=(0, 1))))
    receiver.status = lambda event: 204
    daemon.restart()
    control = Recorder()
    daemon.ctl("subscription", "add", "control", "--application", "shop", "--webhook", control.url, *secret_file(daemon))
    shop.pay("order-8")
    eventually(lambda: equal(committed_keys(control.accepted), ["order-8"]))
    equal((listed(daemon)["state"], len(receiver.log)), ("blocked", 1))
    daemon.ctl("subscription", "resume", "shop")
    eventually(lambda: equal(committed_keys(receiver.accepted), ["order-7", "order-8"]))
    eventually(lambda: "subscription/" not in daemon.ctl("alerts", codes=(0, 1)))


def a_removed_application_blocks_its_subscription(daemon):
    shop, receiver, control = Application(daemon, "shop"), Recorder(), Recorder()
    add(daemon, receiver, "--application", "shop")
    shop.pay("first-owner")
    eventually(lambda: equal(listed(daemon)["lag_ns"], 0))
    daemon.ok("ChangeApplication", change="CHANGE_REMOVE", application={"name": "shop"}, actor="test")
    eventually(lambda: matches("subscription/shop: application shop was removed", daemon.ctl("alerts", codes=(0, 1))))
    matches("does not exist", daemon.error("subscription", "resume", "shop"))
    shop = Application(daemon, "shop", adopt=True)
    daemon.ctl("subscription", "add", "control", "--application", "shop", "--webhook", control.url, *secret_file(daemon))
    shop.pay("second-owner")
    eventually(lambda: equal(committed_keys(control.accepted), ["second-owner"]))
    equal((listed(daemon)["state"], committed_keys(receiver.accepted)), ("blocked", ["first-owner"]))
    daemon.ctl("subscription", "resume", "shop")
    eventually(lambda: equal(committed_keys(receiver.accepted), ["first-owner", "second-owner"]))


def the_sdk_recognises_the_content_type(daemon):
    require("node", path=None)
    modules = daemon.programs.parent / "connect-client/node_modules"
    if not (modules / "cloudevents").exists():
        skip("not installed: the CloudEvents SDK; run packaging/test.sh --all")
    output = daemon.directory / "sdk.out"
    receiver = daemon.spawn("sdk", ["node", Path(__file__).with_name("cloudevents_receiver.js")], {"NODE_PATH": str(modules)}, stdout_log=output)
    target = "--webhook", f"http://127.0.0.1:{int(receiver.wait_for_line())}/", *secret_file(daemon)
    pay(daemon, "bestellung-ü")
    daemon.ctl("subscription", "add", "shop", "--since", "start", *target)
    eventually(lambda: equal(subscription(daemon.client, "shop").blocking_event.http_status, 415))
    daemon.ctl("subscription", "set", "shop", *target, "--content-type", CLOUDEVENTS)
    daemon.restart()
    pay(daemon, "after-a-restart")
    wait_until_published(daemon.client, "shop")
    seen = {event["id"]: event for event in map(json.loads, output.read_text().splitlines()[1:]) if event}
    fields = "id", "type", "subject", "partitionkey", "data"
    equal(seen, {event["id"]: {name: event[name] for name in fields if name in event} for event in events(daemon)})


if __name__ == "__main__":
    run_parts(__doc__, skipping=(HttpDaemon, [one_event_of_a_record_is_named_and_skipped, a_separate_publisher_reports_and_skips_too]),
              parallel=(HttpDaemon, [requests_overlap_and_failures_repeat_nothing_else, chains_stay_in_order_through_failures_and_crashes]),
              applications=(HttpDaemon, [an_application_receives_only_its_own, status_410_blocks_until_it_is_resumed,
                                         a_removed_application_blocks_its_subscription]),
              cloudevents=(HttpDaemon, [the_sdk_recognises_the_content_type]))
