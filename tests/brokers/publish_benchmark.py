# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the lag of a publisher to Redis under load, its recovery after an outage, and the rates of the other destinations."""
import json
import re
import subprocess
import sys
import time
from datetime import datetime
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from destinations import Queue, Stream, Topic
from kafka_mock import Kafka
from publishing import COMMITTED, Source, subscription, wait_until_published
from servers import RabbitMq, Redis
from support.cases import argument_parser, report
from support.checks import equal, eventually

ACCOUNTS = 1000
EVENTS_PER_PAYMENT = 4  # bench_load pays across three banks.


def memory_mb(process):
    return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{process.pid}/status").read_text())[1]) // 1024


def report_memory(samples):
    for name, values in zip(["publisher", "daemon"], zip(*samples)):
        report(f"  {name} memory by quarter: {[values[(len(values) - 1) * quarter // 4] for quarter in range(5)]} MB, at most {max(values)} MB")


def steady_load(source, redis, publisher, rate, seconds):
    """The ID of a stream entry is the time at which Redis added it."""
    traffic, samples, lags = source.in_background("indoubtctl", "traffic", "--rate", rate, "--seconds", seconds), [], []
    while traffic.running():
        samples.append((memory_mb(publisher), memory_mb(source.process)))
        lags.append(subscription(source.client, "redis").lag_ns / 1e6)
        time.sleep(0.5)
    equal(traffic.wait(), 0)
    wait_until_published(source.client, "redis")
    delays, committed = [], 0
    for entry, fields in redis.client.xrange("redis"):
        event = json.loads(fields[b"event"])
        delays.append(int(entry.split(b"-")[0]) - 1000 * datetime.fromisoformat(event["time"]).timestamp())
        committed += event["type"] == COMMITTED
    delays.sort()
    report(f"Redis under load: {committed / seconds:,.0f} committed payments/s, {len(delays) / seconds:,.0f} events/s")
    report(f"  from log to stream: p50 {delays[len(delays) // 2]:.0f} ms, p99 {delays[len(delays) * 99 // 100]:.0f} ms, "
           f"at most {delays[-1]:.0f} ms; the cluster reported a lag of at most {max(lags):.0f} ms")
    report_memory(samples)


def make_backlog(load, events):
    """Each run has a warm-up that is not counted, so the backlog is somewhat larger."""
    seconds = 0.5
    while events > 0:
        print(seconds, file=load.child.stdin, flush=True)
        rate = EVENTS_PER_PAYMENT * float(load.child.stdout.readline().split()[0])
        events -= rate * seconds
        seconds = min(20, max(0.5, events / max(rate, 1)))


def catch_up(source, redis, publisher):
    redis.start()
    eventually(lambda: redis.client.exists("redis"))
    first_ms, samples = int(redis.client.xrange("redis", count=1)[0][0].split(b"-")[0]), []
    while subscription(source.client, "redis").records_behind:
        samples.append((memory_mb(publisher), memory_mb(source.process)))
        redis.client.xtrim("redis", 1000)
        time.sleep(0.5)
    wait_until_published(source.client, "redis")
    info = redis.client.xinfo_stream("redis")
    report_rate("Redis after an outage", info["entries-added"], (int(info["last-generated-id"].split(b"-")[0]) - first_ms) / 1000)
    report_memory(samples)


def report_rate(title, count, seconds):
    report(f"{title}: {count:,} events in {seconds:.1f} s, {count / seconds:,.0f} events/s")


def measure_rate(source, title, destination, seconds):
    """Publishes the backlog until it ends or the time is up."""
    started = time.monotonic()
    publisher = source.in_background("indoubtctl", "publish", destination.name, "--once", "--json", "--to", destination.address, *destination.server.options)
    try:
        publisher.child.wait(seconds)
    except subprocess.TimeoutExpired:
        publisher.stop()
    report_rate(title, json.loads(publisher.output())["published"], time.monotonic() - started)


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--rate", type=int, default=1000, help="payments per second")
    parser.add_argument("--seconds", type=float, default=30, help="the duration of the steady load")
    parser.add_argument("--events", type=int, default=1_000_000, help="the size of the backlog")
    arguments = parser.parse_args()
    with Source(arguments.bin, ["--bench-accounts", ACCOUNTS]) as source:
        directory = source.directory
        with Redis(directory / "redis") as redis:
            for name in "redis", "few-accounts":
                source.run("subscription", "add", name, "--since", "now")
            publisher = source.publish(Stream(redis, "redis"))
            eventually(lambda: len(redis.client.client_list()) > 1)
            steady_load(source, redis, publisher, arguments.rate, arguments.seconds)
            redis.client.delete("redis")
            redis.kill()
            for name in "rabbitmq", "kafka":
                source.run("subscription", "add", name, "--since", "now")
            make_backlog(source.in_background("bench_load", 256, ACCOUNTS, source.ready["address"], source.ready["token_file"], "",
                                      stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True), arguments.events)
            catch_up(source, redis, publisher)
            publisher.stop()
        with RabbitMq(directory / "rabbitmq") as rabbitmq:
            measure_rate(source, "RabbitMQ, durable classic queue", Queue(rabbitmq, "rabbitmq"), arguments.seconds / 3)
            measure_rate(source, "RabbitMQ, only the demo accounts", Queue(rabbitmq, "few-accounts"), arguments.seconds / 3)
        with Kafka(directory / "kafka") as kafka:
            measure_rate(source, "Kafka mock, which has no disk", Topic(kafka, "kafka"), arguments.seconds / 3)


if __name__ == "__main__":
    main()
