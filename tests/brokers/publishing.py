# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon with payments and publishers, and the check of what a broker has received."""
import json
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor

from hosts.workload import DAEMON_OPTIONS, pay
from support.api import SERVICE, feed
from support.checks import PATIENCE_S, equal, eventually, matches
from support.daemon import Daemon

BATCH = 500
COMMITTED = "indoubt.payment.committed.v1"


def feed_replies(client, method, **fields):
    request = getattr(feed, f"{method}Request")(**fields).SerializeToString()
    call = client.channel.unary_stream(f"/{SERVICE.full_name}/{method}")(request, PATIENCE_S, client.metadata, wait_for_ready=True)
    return map(getattr(feed, f"{method}Reply").FromString, call)


def read_feed(client, position="start"):
    return [event.json.encode() for reply in feed_replies(client, "ReadFeed", position=position) for event in reply.events]


def subscription(client, name):
    return next(row for reply in feed_replies(client, "ListSubscriptions") for row in reply.subscriptions if row.name == name)


def wait_until_published(client, name):
    eventually(lambda: equal(len(read_feed(client, subscription(client, name).position)), 0))


def committed_keys(bodies):
    return sorted(event["subject"] for event in map(json.loads, set(bodies)) if event["type"] == COMMITTED)


def check_delivery(received, expected, duplicates_max=0, partitioned=False, by_account=False):
    """Each event arrives with the feed's bytes, and its first copy is in the order of its node's log."""
    equal((len(set(expected) - set(received)), len(set(received) - set(expected))), (0, 0))
    assert len(received) - len(expected) <= duplicates_max, f"{len(received) - len(expected)} duplicates"

    def sequences(bodies):
        found = defaultdict(list)
        for event in map(json.loads, dict.fromkeys(bodies)):
            accounts = {(leg.get("node"), leg.get("account")) for leg in event["data"].get("legs", [event["data"]])}
            for key in accounts if by_account else [partitioned and event["partitionkey"]]:
                found[event["position"].split(":")[0], key].append(event["id"])
        return found
    assert sequences(received) == sequences(expected), "the events are out of order"


class Source(Daemon):
    actor = "operator"

    def __init__(self, programs, options=DAEMON_OPTIONS):
        super().__init__(programs, *options)
        self.keys = []

    def in_background(self, program, *arguments, **options):
        return self.spawn(f"{program}-{len(self.processes)}", [self.programs / program, *arguments], **options)

    def run(self, *arguments, **options):
        reply = super().run(*arguments, **options)
        assert "s3cret" not in reply.text, "the password was printed"
        return reply

    def pay(self, count, prefix="payment"):
        """Returns when all three branches of each payment are in the feed."""
        keys = [f"{prefix}-{len(self.keys) + number}" for number in range(count)]
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda key: pay(self.client, key), keys))
        self.keys += keys
        eventually(lambda: equal(sum(b'"indoubt.branch.booked.v1"' in body for body in read_feed(self.client)), 3 * len(self.keys)))

    def publish(self, destination):
        return self.in_background("indoubtctl", "publish", destination.name, "--to", destination.address, *destination.server.options)

    def once(self, name, address, *options, **expectations):
        return self.run("publish", name, "--once", "--to", address, *options, **expectations)

    def wait_for_error(self, name, pattern):
        eventually(lambda: matches(pattern, subscription(self.client, name).last_error))

    def verify(self, destination, publisher=None, **tolerances):
        wait_until_published(self.client, destination.name)
        self.wait_for_error(destination.name, "^$")
        if publisher:
            equal(publisher.stop(), 0)
        received = destination.read()
        check_delivery(received, read_feed(self.client), partitioned=destination.partitioned, **tolerances)
        equal(committed_keys(received), sorted(self.keys))
