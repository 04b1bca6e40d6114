# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon with payments and publishers, and the check of what a broker has received."""
import json
import subprocess
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import servers  # This makes the modules of tests/hosts available.
from api import SERVICE, Client, grpc
from indoubt.v1 import feed_pb2 as feed
from process import PATH, PATIENCE_S, Process, equal, eventually, matches
from workload import DAEMON_OPTIONS, pay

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


class Source:
    def __init__(self, stack, programs, directory, options=DAEMON_OPTIONS):
        self.stack, self.programs, self.directory, self.options = stack, programs, directory, options
        self.environment = {"PATH": PATH, "HOME": str(directory), "XDG_RUNTIME_DIR": str(directory), "LC_ALL": "C.UTF-8"}
        self.data, self.keys, self.processes = directory / "data", [], []
        stack.push(self._show_logs)
        self.start()

    def _show_logs(self, failure, *_):
        for process in self.processes[-3:] if failure else []:
            print(f"--- {process.log.name}\n{process.output()[-2000:]}", flush=True)

    def spawn(self, program, *arguments, **options):
        process = Process([self.programs / program, *arguments], self.directory / f"{program}-{len(self.processes)}.log",
                          env=self.environment, **options)
        self.processes.append(process)
        self.stack.callback(process.kill)
        return process

    def start(self):
        self.daemon = self.spawn("indoubtd", "--json", "--data", self.data, *self.options)
        self.ready = json.loads(self.daemon.wait_for_line("{"))
        channel = grpc.insecure_channel(self.ready["address"], [("grpc.use_local_subchannel_pool", 1)])
        self.client = Client(channel, Path(self.ready["token_file"]).read_text().strip())

    def ctl(self, *arguments, exit_code=0, stdout=subprocess.PIPE):
        done = subprocess.run([self.programs / "indoubtctl", *arguments], env=self.environment, stdin=subprocess.DEVNULL, stdout=stdout,
                              stderr=subprocess.PIPE, text=True, timeout=PATIENCE_S, check=False)
        assert done.returncode == exit_code, f"{arguments} ended with {done.returncode}: {done.stderr}"
        assert "s3cret" not in f"{done.stdout}{done.stderr}", "the password was printed"
        return done

    def pay(self, count, prefix="payment"):
        """Returns when all three branches of each payment are in the feed."""
        keys = [f"{prefix}-{len(self.keys) + number}" for number in range(count)]
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda key: pay(self.client, key), keys))
        self.keys += keys
        eventually(lambda: equal(sum(b'"indoubt.branch.booked.v1"' in body for body in read_feed(self.client)), 3 * len(self.keys)))

    def publish(self, destination):
        return self.spawn("indoubtctl", "publish", destination.name, "--to", destination.address, *destination.server.options)

    def once(self, name, address, *options, **expectations):
        return self.ctl("publish", name, "--once", "--to", address, *options, **expectations)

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
