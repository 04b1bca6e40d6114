# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs `indoubtctl publish` against one kind of broker. Each case has a new subscription with a backlog of more than two batches."""
import json
import os
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import kafka_mock
from destinations import Queue, Stream, Topic
from kafka_mock import Kafka, KafkaProxy
from proxy import Proxy
from publishing import BATCH, Source, check_delivery, committed_keys, pay, read_feed, subscription, wait_until_published
from servers import PASSWORD, USER, WRITER, RabbitMq, Redis, make_certificate, redis
from support.api import SERVICE, queue_messages
from support.cases import argument_parser, report
from support.checks import equal, eventually, matches

DESTINATIONS = {Redis: Stream, RabbitMq: Queue, Kafka: Topic}
HEARTBEAT_S = 10
HANDSHAKE_BYTES_MAX = 1000


def held_in_mid_batch(source, server, name):
    destination = DESTINATIONS[type(server)](server, name)
    proxy, events = destination.insert_proxy(), read_feed(source.client)
    proxy.hold_after(sum(map(len, events[:BATCH * 7 // 4])))
    publisher = source.publish(destination)
    eventually(lambda: proxy.holding)
    assert 0 < len(read_feed(source.client, subscription(source.client, name).position)) < len(events)
    return destination, proxy, publisher


def wrong_password(source):
    (source.directory / "wrong").write_text("s3cret but wrong")
    return "--password-file", source.directory / "wrong"


def killed_publisher(source, server, name):
    destination, proxy, publisher = held_in_mid_batch(source, server, name)
    standby = source.publish(destination)
    eventually(lambda: matches("reader.*retrying", standby.output()))
    publisher.kill()
    proxy.release(drop=True)
    source.verify(destination, standby, duplicates_max=BATCH)


def killed_broker(source, server, name):
    destination, proxy, publisher = held_in_mid_batch(source, server, name)
    server.kill()
    proxy.release(drop=True)
    source.wait_for_error(name, str(proxy.port))
    source.pay(5)
    server.start()
    source.verify(destination, publisher, duplicates_max=BATCH)


def killed_daemon(source, server, name):
    destination, proxy, publisher = held_in_mid_batch(source, server, name)
    source.kill()
    proxy.release()
    source.start()
    source.pay(5)
    source.verify(destination, publisher, duplicates_max=BATCH)


def broker_down_at_start(source, server, name):
    destination = DESTINATIONS[type(server)](server, name)
    server.kill()
    matches("Connection refused", source.once(name, destination.address, *server.options, codes=(1,)).messages)
    publisher = source.publish(destination)
    eventually(lambda: matches("retrying", publisher.output()))
    server.start()
    source.verify(destination, publisher)


def stopped_in_mid_batch(source, server, name):
    """The proxy never answers, so the publisher has to give up by itself."""
    destination, proxy, publisher = held_in_mid_batch(source, server, name)
    publisher.stop()
    proxy.release(drop=True)
    source.verify(destination, source.publish(destination), duplicates_max=BATCH)


def restored_backup(source, server, name):
    """The original and the copy both restart after the backup, and then log different payments."""
    destination = DESTINATIONS[type(server)](server, name)
    publisher = source.publish(destination)
    wait_until_published(source.client, name)
    source.run("backup", source.directory / "backup")
    saved_keys = list(source.keys)
    source.stop()
    source.start()
    source.pay(5, "lost")
    source.verify(destination, publisher)
    original = read_feed(source.client)

    source.stop()
    source.data, source.keys = source.directory / "restored", saved_keys
    source.run("restore", source.directory / "backup", "--data", source.data)
    source.start()
    source.pay(8, "restored")
    publisher = source.publish(destination)
    eventually(lambda: matches("paused", publisher.output()))
    equal(len(destination.read()), len(original))
    source.run("subscription", "resume", name)
    wait_until_published(source.client, name)
    equal(publisher.stop(), 0)
    expected = list(dict.fromkeys(original + read_feed(source.client)))
    check_delivery(destination.read(), expected, partitioned=destination.partitioned)
    equal(len({(event["source"], event["id"]) for event in map(json.loads, expected)}), len(expected))


def rewound_and_removed(source, server, name):
    stream = Stream(server, name)
    publisher = source.publish(stream)
    source.verify(stream)
    server.client.delete(name)
    source.run("subscription", "rewind", name, "--to", "start")
    source.verify(stream)
    source.run("subscription", "remove", name)
    equal(publisher.wait(), 2)


def slow_broker(source, server, name):
    """The small batches that arrive while the broker is busy are sent together."""
    stream = Stream(server, name)
    proxy = stream.insert_proxy()
    publisher = source.publish(stream)
    wait_until_published(source.client, name)
    proxy.hold_after(0)
    server.client.config_resetstat()
    for _ in range(12):
        source.pay(1)
        time.sleep(0.2)
    proxy.release()
    source.verify(stream, publisher, duplicates_max=BATCH)
    transactions = server.client.info("commandstats")["cmdstat_exec"]["calls"]
    assert transactions < 9, f"{transactions} transactions"


def redis_full(source, server, name):
    stream = Stream(server, name)
    server.client.config_set("maxmemory", server.client.info()["used_memory"] + sum(map(len, read_feed(source.client))) // 2)
    publisher = source.publish(stream)
    source.wait_for_error(name, "OOM")
    eventually(lambda: server.client.xlen(name))
    source.pay(5)
    server.client.config_set("maxmemory", 0)
    source.verify(stream, publisher)


def a_failed_reader_of_a_pipe_loses_nothing(source, _, name):
    source.once(name, "-")
    source.pay(1, "piped")
    reader = f"{source.ctl_program} publish {name} --to - --once | /usr/bin/python3 -c 'import select; select.select([0], [], [])'"
    matches("exited before it had read", source.execute(["sh", "-c", reader]).messages)
    matches("piped", source.once(name, "-").output)


def redis_credentials(source, server, name):
    stream = Stream(server, name)
    matches("NOAUTH", source.run("publish", name, "--to", stream.address, codes=(2,)).messages)
    matches("WRONGPASS", source.run("publish", name, "--to", stream.address, *wrong_password(source), codes=(2,)).messages)
    source.wait_for_error(name, "WRONGPASS")
    server.client.execute_command("ACL", "SETUSER", "a@b", "on", f">{PASSWORD}", f"~{name}", "+xadd", "+multi", "+exec", "+ping", "+select")
    (source.directory / "notepad").write_text(PASSWORD + "\r\n  \r\n", encoding="utf-8-sig")
    address, options = stream.address.replace("//", "//a%40b@") + "?db=3", ("--password-file", source.directory / "notepad", "--json")
    matches("unknown whether Redis keeps", source.once(name, address, *options, codes=(1, 2)).messages)
    address = address.replace("127.0.0.1", "0.0.0.0") + "&durable=no"  # It reaches this machine, but is no loopback address.
    matches("password would cross the network", source.once(name, address, *options, codes=(2,)).messages)
    done = source.once(name, address + "&cleartext=yes", *options)
    count = len(read_feed(source.client))
    equal(json.loads(done.output), {"subscription": name, "published": count})
    equal(redis.Redis("127.0.0.1", server.port, 3, PASSWORD).xlen(name), count)


def redis_without_auth(source, _, name):
    """Redis quotes the arguments of an unknown command. Source.run() fails if the password is printed."""
    with Redis(source.directory / name, "--rename-command", "AUTH", "", password="") as server:
        matches("unknown command", source.once(name, server.address(name), *server.options, codes=(1,)).messages)
    matches("unknown command", source.run("subscription", "list", "--json").output)


def redis_settings(source, server, name):
    stream = Stream(server, name)
    server.client.set(name, "not a stream")
    matches("WRONGTYPE", source.once(name, stream.address, *server.options, codes=(1,)).messages)
    server.client.delete(name)
    server.client.config_set("appendfsync", "everysec")
    matches("appendfsync is 'everysec'", source.once(name, stream.address, *server.options, codes=(1, 2)).messages)
    equal(server.client.exists(name), 0)
    equal(source.once(name, stream.address + "?durable=no", *server.options).messages, "")
    server.client.config_set("appendfsync", "always")
    source.verify(stream)


def redis_failover(source, server, name):
    """The replica is cut off while events arrive, and then takes over. No event may count as published before it has them."""
    stream, proxy = Stream(server, name), Proxy(server.port)
    with Redis(source.directory / "replica", "--replicaof", "127.0.0.1", str(proxy.port), "--masterauth", PASSWORD) as replica:
        server.client.config_set("repl-diskless-sync-delay", 0)
        eventually(lambda: equal(replica.client.info()["master_link_status"], "up"))
        source.run("subscription", "add", f"{name}-unsafe", "--since", "now")
        matches("add replicas=1", source.once(f"{name}-unsafe", server.address("unsafe"), *server.options).messages)
        stream.address += "?replicas=1"
        publisher = source.publish(stream)
        wait_until_published(source.client, name)
        replica.process.freeze()
        source.pay(5)
        source.wait_for_error(name, "only 0 of 1 replicas")
        server.client.config_resetstat()
        eventually(lambda: server.client.info("commandstats").get("cmdstat_wait", {"calls": 0})["calls"] >= 2)
        replica.process.thaw()
        source.verify(stream)
        proxy.hold_after(0)
        source.pay(5)
        source.wait_for_error(name, "only 0 of 1 replicas")
        publisher.kill()
        replica.client.execute_command("REPLICAOF", "NO", "ONE")
        promoted = Stream(replica, name)
        source.verify(promoted, source.publish(promoted), duplicates_max=BATCH)


def control_characters_in_a_key(source, _, name):
    pay(source.client, "a\nb\x7f\x85 é%")
    source.keys.append("a%0Ab%7F%C2%85 é%")
    eventually(lambda: equal(committed_keys(read_feed(source.client)), sorted(source.keys)))


def a_publisher_cannot_pay(source, server, name):
    source.run("user", "add", "Publisher", "--permissions", "publish", "--token-file", token := source.directory / "publisher.token")
    stream = Stream(server, name)
    source.once(name, stream.address, *server.options, "--token-file", token)
    source.verify(stream)
    for command in ("submit", "--type", "deposit", "--to", "A-000001", "--amount", "1000000.00"), ("subscription", "rewind", name, "--to", "now"):
        matches("permission denied", source.run("--token-file", token, *command, codes=(1, 2)).messages)


def frozen_publisher(source, server, name):
    stream = Stream(server, name)
    frozen = source.publish(stream)
    wait_until_published(source.client, name)
    standby = source.publish(stream)
    eventually(lambda: matches("already has a reader", standby.output()))
    time.sleep(35)
    assert "resumed" not in standby.output(), "the standby replaced a healthy publisher"
    frozen.freeze()
    source.pay(5)
    source.verify(stream, standby, duplicates_max=BATCH)


def json_lines(source, _, name):
    reading, writing = os.pipe()
    os.close(reading)
    matches("Broken pipe", source.run("publish", name, "--to", "-", stdout=writing, codes=(1,)).messages)
    with open("/dev/full", "w") as full:
        matches("No space left", source.once(name, "-", stdout=full, codes=(1,)).messages)
    path = source.directory / "events.jsonl"
    path.write_text('{"half a line')
    for _ in range(2):
        source.pay(1)
        with path.open("a") as file:
            equal(source.once(name, "-", "--json", stdout=file).messages, "")
    lines = path.read_bytes().splitlines()[1:]
    check_delivery(lines, read_feed(source.client))
    equal(committed_keys(lines), sorted(source.keys))
    for damaged in lines[1:], lines + lines[:1], lines[::-1]:
        try:
            check_delivery(damaged, lines)
        except AssertionError:
            continue
        raise AssertionError("the check accepts a lost, repeated or reordered event")


def bad_input(source, server, name):
    host, file = f"127.0.0.1:{server.port}", server.password_file
    for pattern, *arguments in [
            ("starts with kafka://", host), ("no host", "redis:///s"), ("TLS is not supported", f"rediss://{host}/s"),
            ("--password-file", f"amqp://app:s3cret/?@x@{host}?queue=q"), ("--password-file", f"redis://:s3cret@{host}/s"),
            ("unknown parameter 'password'", f"redis://{host}/s?password=s3cret"), ("repeats", f"redis://{host}/s?db=1&db=2"),
            ("db=NUMBER", f"redis://{host}/0"), ("database number", f"redis://{host}/s?db=-1"), ("port", f"redis://{host}0/s"),
            ("hexadecimal", f"redis://{host}/s%4"), ("control characters", f"redis://{host}/s%00"), ("249", f"redis://{host}/{'s' * 250}"),
            ("4096", f"redis://{host}/{'s' * 5000}"), ("replicas", f"redis://{host}/s?replicas=x"), ("only one host", f"redis://{host},{host}/s"), ("TOPIC", f"kafka://{host}/a/b"),
            ("SASL mechanism", f"kafka://app@{host}/t?sasl=x"), ("exchange=NAME", f"amqp://{host}"), ("needs a password", f"kafka://app@{host}/t"),
            ("needs a user name", f"kafka://{host}/t", "--password-file", file), ("only to amqps", f"amqp://{host}?queue=q", "--ca-file", file),
            ("together", f"amqps://{host}?queue=q", "--cert-file", file), ("PEM", f"amqps://{host}?queue=q", "--ca-file", file),
            ("ssl.ca.location", f"kafkas://{host}/t", "--ca-file", file), ("one line", f"redis://{host}/s", "--password-file", "/dev/null"),
            ("/dev/zero", f"redis://{host}/s", "--password-file", "/dev/zero")]:
        matches(pattern, source.run("publish", name, "--to", *arguments, codes=(2,)).messages)
    for unknown in "unknown", "":
        matches("subscription", source.run("publish", unknown, "--to", "-", codes=(2,)).messages)


def check_tls(source, server, name, address, password_error):
    stranger, _ = make_certificate(source.directory, "stranger")
    other_name = address.replace("127.0.0.1", "localhost")
    for pattern, *arguments in [("certificate", address), ("certificate", address, "--ca-file", stranger),
                                ("certificate", other_name, "--ca-file", server.ca), (password_error, address, "--ca-file", server.ca)]:
        matches(pattern, source.run("publish", name, "--to", *arguments, *wrong_password(source), *server.client_options, codes=(2,)).messages)
    source.once(name, address, *server.tls_options)


def rabbitmq_tls(source, server, name):
    queue, address = Queue(server, name, {"x-queue-type": "quorum"}), server.address(f"queue={name}", tls=True)
    matches("client certificate", source.once(name, address, *server.options, "--ca-file", server.ca, codes=(1,)).messages)
    check_tls(source, server, name, address, "ACCESS_REFUSED")
    source.verify(queue)


def rabbitmq_several_hosts(source, server, name):
    queue = Queue(server, name)
    unused = f"127.0.0.1:{server.port + 5}"
    queue.address = queue.address.replace("@", f"@{unused},")
    source.verify(queue, source.publish(queue))
    matches(f"{unused}.*; .*ACCESS_REFUSED", source.run("publish", name, "--to", queue.address, *wrong_password(source), codes=(2,)).messages)


def rabbitmq_only_write_permission(source, server, name):
    """RabbitMQ 4.2.6 and 4.3.0 require `configure` for a passive declaration. The proxy clears that flag, so this version refuses it too."""
    queue, refused = Queue(server, name), []

    def make_active(data):
        refused.extend([True] * data.count(b"\x05topic\x01"))
        return data.replace(b"\x05topic\x01", b"\x05topic\x00")

    queue.insert_proxy().admit = make_active
    source.once(name, queue.address.replace(f"//{USER}@", f"//{WRITER}@"), *server.options)
    equal(refused, [True])
    source.verify(queue)


def rabbitmq_unroutable(source, server, name):
    matches("no exchange", source.run("publish", name, "--to", server.address("exchange=none"), *server.options, codes=(2,)).messages)
    queue = Queue(server, name, binding="nothing")
    publisher = source.publish(queue)
    source.wait_for_error(name, "no queue for the routing key indoubt")
    with queue.channel() as channel:
        channel.queue_bind(name, name, "#")
    source.verify(queue, publisher)


def rabbitmq_partly_bound(source, server, name):
    """The queue accepts bookings, but not yet the opening of their accounts. The proxy delays the broker's first answer."""
    queue = Queue(server, name, binding="indoubt.branch.#")
    proxy = queue.insert_proxy()
    proxy.hold_after(HANDSHAKE_BYTES_MAX)
    publisher = source.publish(queue)
    eventually(lambda: proxy.holding or subscription(source.client, name).last_error)
    time.sleep(0.3)
    proxy.release()
    source.wait_for_error(name, "no queue for the routing key indoubt.account")
    equal(len(queue.read()), 0)
    with queue.channel() as channel:
        channel.queue_bind(name, name, "#")
    source.verify(queue, publisher)


def rabbitmq_full(source, server, name):
    """The queue holds less than a batch. While it is being read, it can reject one event and accept the next."""
    queue = Queue(server, name, {"x-max-length": 200, "x-overflow": "reject-publish"})
    publisher = source.publish(queue)
    source.wait_for_error(name, "a queue is full")
    count = len(read_feed(source.client))
    eventually(lambda: equal(len(set(queue.read())), count))
    source.verify(queue, publisher, duplicates_max=count, by_account=True)


def rabbitmq_memory_alarm(source, server, name):
    queue = Queue(server, name)
    server.control("set_vm_memory_high_watermark", "0")
    publisher = source.publish(queue)
    source.wait_for_error(name, "blocks publishers: low on memory")
    source.pay(5)
    server.control("set_vm_memory_high_watermark", "0.4")
    source.verify(queue, publisher)


def rabbitmq_idle(source, server, name):
    queue = Queue(server, name)
    publisher = source.publish(queue)
    wait_until_published(source.client, name)
    time.sleep(4 * HEARTBEAT_S)  # The broker closes a silent connection after three intervals.
    source.pay(1)
    source.verify(queue, publisher)
    assert "failed" not in publisher.output(), publisher.output()


def kafka_tls(source, server, name):
    topic, proxy = Topic(server, name), KafkaProxy(server, secure=True)
    check_tls(source, server, name, f"kafkas://{USER}@127.0.0.1:{proxy.port}/{name}", "Invalid username or password")
    source.verify(topic)


def kafka_broken_handshakes(source, server, name):
    topic, proxy = Topic(server, name), KafkaProxy(server, secure=True)
    address = f"kafkas://{USER}@127.0.0.1:{proxy.port}/{name}"
    for proxy.hang_up in "tls", "sasl":
        publisher = source.in_background("indoubtctl", "publish", name, "--to", address, *server.tls_options)
        eventually(lambda: matches("retrying", publisher.output()))
        publisher.stop()
    proxy.hang_up = None
    source.once(name, address, *server.tls_options)
    source.verify(topic)


def kafka_missing_topic(source, server, name):
    topic, proxy = Topic(server, name), KafkaProxy(server)
    address = f"kafka://127.0.0.1:{proxy.port}/{name}"
    server.mock("topic_set_error", name.encode(), kafka_mock.UNKNOWN_TOPIC)
    matches(f"Create the topic {name}", source.once(name, address, codes=(1,)).messages)
    server.mock("topic_set_error", name.encode(), 0)
    source.once(name, address)
    source.verify(topic)
    equal(proxy.may_create, {False})


def kafka_scram(source, server, name):
    """The proxy fails the authentication, as Kafka 4 does because of the nonce."""
    proxy = KafkaProxy(server, secure=True)
    address = f"kafkas://{USER}@127.0.0.1:{proxy.port}/{name}?sasl=scram-sha-256"
    messages = source.run("publish", name, "--to", address, *server.tls_options, codes=(2,)).messages
    matches("Invalid username or password", messages)
    equal("librdkafka 2.6.1 or later" in messages, server.library.rd_kafka_version() < 0x02060100)


def kafka_follow_ups(source, server, name):
    """Each chain has three levels, and the payer of its refund is the payee of its authorisation."""
    source.run("subscription", "remove", name)
    source.run("subscription", "add", name, "--partition-by-payment")
    for chain in range(8):
        source.run("submit", "--type", "card-authorise", "--from", "A-000001", "--to", "B-000001", "--amount", "1.00", "--key", f"{chain}:card")
        for kind, original in ("card-capture", "card"), ("refund", "card-capture"):
            source.run("submit", "--type", kind, "--of", f"{chain}:{original}", "--key", f"{chain}:{kind}", "--wait", "applied")
    refused = {"payment": {"idempotencyKey": "0:queued", "type": "card-capture", "follows": "0:card"}}  # A follow-up cannot be queued.
    request = queue_messages.EnqueueRequest(messages=[{"body": json.dumps(refused).encode()}]).SerializeToString()
    source.client.channel.unary_unary(f"/{SERVICE.full_name}/Enqueue")(request, 30, source.client.metadata)
    eventually(lambda: matches("request.refused", str(read_feed(source.client)[-5:])))
    topic = Topic(server, name)
    source.once(name, topic.address)
    events = [event for event in map(json.loads, topic.read()) if "subject" in event]
    equal(len({event["subject"] for event in events}), 3 * 8 + 1)
    equal(len({(event["subject"][0], event["partitionkey"]) for event in events}), 8)
    equal(len({event["partitionkey"] for event in events}), 8)


def kafka_rejection(source, server, name):
    topic = Topic(server, name)
    server.mock("topic_set_error", name.encode(), kafka_mock.TOPIC_AUTHORIZATION_FAILED)
    matches("authorization failed", source.run("publish", name, "--to", topic.address, codes=(2,)).messages)
    server.mock("topic_set_error", name.encode(), 0)
    server.fail_requests([kafka_mock.MESSAGE_TOO_LARGE])
    publisher = source.publish(topic)
    source.verify(topic, publisher, duplicates_max=BATCH)
    matches("too large", publisher.output())


def kafka_full(source, server, name):
    topic = Topic(server, name)
    server.fail_requests([kafka_mock.STORAGE_ERROR] * 100_000)
    publisher = source.publish(topic)
    source.wait_for_error(name, "not confirmed")
    server.mock("clear_request_errors", kafka_mock.PRODUCE)
    source.verify(topic, publisher)


# For each broker: its server, the quick cases and the slow ones.
SUITES = {
    "redis": (Redis, [json_lines, a_failed_reader_of_a_pipe_loses_nothing, control_characters_in_a_key, a_publisher_cannot_pay, bad_input, redis_credentials, redis_without_auth, redis_settings, redis_full, redis_failover,
                      killed_publisher, killed_broker, killed_daemon, restored_backup],
              [rewound_and_removed, broker_down_at_start, stopped_in_mid_batch, slow_broker, frozen_publisher]),
    "rabbitmq": (lambda directory: RabbitMq(directory, HEARTBEAT_S), [rabbitmq_tls, rabbitmq_several_hosts, rabbitmq_only_write_permission,
                                                                      rabbitmq_unroutable, rabbitmq_partly_bound, rabbitmq_full],
                 [killed_publisher, killed_broker, killed_daemon, stopped_in_mid_batch, rabbitmq_memory_alarm, rabbitmq_idle, restored_backup]),
    "kafka": (Kafka, [kafka_rejection, kafka_missing_topic, kafka_broken_handshakes, kafka_scram, killed_publisher, killed_broker, kafka_follow_ups],
              [kafka_tls, kafka_full, broker_down_at_start, killed_daemon, stopped_in_mid_batch, restored_backup])}


def main():
    parser = argument_parser(__doc__, [case for _, quick, slow in SUITES.values() for case in quick + slow])
    parser.add_argument("broker", choices=SUITES)
    parser.add_argument("--slow", action="store_true", help="run the slow cases instead of the quick ones")
    arguments = parser.parse_args()
    make_server, quick, slow = SUITES[arguments.broker]
    with Source(arguments.bin) as source, make_server(source.directory / "broker") as server:
        source.pay(260)
        for case in arguments.only or (slow if arguments.slow else quick):
            name = case.__name__.replace("_", "-")
            source.run("subscription", "add", name, "--since", "start")
            case(source, server, name)
            report(f"passed: {case.__name__}")


if __name__ == "__main__":
    main()
