# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs `indoubtctl consume` against a real RabbitMQ. Each request must get one answer, and every balance must match the sender's model."""
import json
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from consuming import PREFETCH, Sender, request
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS
from proxy import Proxy
from publishing import Source
from servers import RabbitMq
from support.cases import argument_parser, report
from support.checks import equal, eventually, matches
from support.failures import TRANSIENT, UNAVAILABLE

HEARTBEAT_S = 5
READY = "indoubtctl: waiting"


def consume(source, sender, address=None, options=None):
    consumer = source.in_background("indoubtctl", "consume", "--from", address or sender.address, *(options or sender.server.options))
    consumer.wait_for_line(READY)
    return consumer


def stop_in_mid_batch(source, sender):
    """Holds back the acknowledgements, so that some requests are answered although the broker will deliver them again."""
    proxy = Proxy(sender.server.port)
    consumer = consume(source, sender, sender.address.replace(f":{sender.server.port}", f":{proxy.port}"))
    proxy.hold_after(0)
    sender.send_mixed(2 * PREFETCH)
    eventually(lambda: proxy.holding and sender.received(source.client))
    return consumer, proxy


def trace_context_comes_from_a_header(source, server, name):
    sender, (header, own) = Sender(server, name, source.client), (f"00-{digit * 32}-{digit * 16}-01" for digit in "ab")
    cases = [(header, "", header), (header.encode(), "", header), (header, own, own), ("x" * 100_000, "", None), (b"\xff", "", None), (7, "", None)]
    for value, field, _ in cases:
        sender.send([sender.expect("paid", traceparent=field)], {"traceparent": value})
    sender.verify(source.client, consume(source, sender))
    equal([source.json("payment", "show", key)["traceparent"] for key in sender.answers], [case[2] for case in cases])


def bad_options(source, server, name):
    for address, message in [("-", "RabbitMQ queue"), (server.address("exchange=x"), "RabbitMQ queue"),
                             (server.address(f"queue={name}"), "no queue")]:
        matches(message, source.run("consume", "--from", address, *server.options, codes=(2,)).messages)


def a_stream_is_refused_and_a_classic_queue_is_not(source, server, name):
    sender = Sender(server, name, source.client)
    with sender.channel() as channel:
        for kind in "stream", "classic":
            channel.queue_declare(f"{name}-{kind}", durable=True, arguments={"x-queue-type": kind})
        channel.basic_publish("", f"{name}-stream", json.dumps(request("from-a-stream")))
        channel.basic_publish("", f"{name}-classic", json.dumps(sender.expect("paid")))
    matches("is a stream", source.run("consume", "--from", server.address(f"queue={name}-stream"), *server.options, codes=(2,)).messages)
    sender.verify(source.client, consume(source, sender, server.address(f"queue={name}-classic")))


def revoked_token(source, server, name):
    sender = Sender(server, name, source.client)
    source.run("user", "add", "intake", "--permissions", "submit", "--token-file", "intake.token")
    revoked = consume(source, sender, options=[*server.options, "--token-file", "intake.token"])
    source.run("user", "remove", "intake")
    sender.send_mixed(10)
    eventually(lambda: not revoked.running())
    matches("token is not valid", revoked.output())
    sender.verify(source.client, consume(source, sender))


def answers_and_dead_letters(source, server, name):
    sender = Sender(server, name, source.client)
    consumer = consume(source, sender, server.address(f"queue={name}", tls=True), server.tls_options)
    paid, rejected = sender.expect("paid"), sender.expect("AC01", creditor="B-MISSING")
    sender.expect("paid", queued={"rejection": "a sender cannot set this"})
    sender.expect("paid")["protocol"] = {"name": "3pc"}
    sender.expect("paid")["expires_at"] = "9999-12-31T23:59:59+01:00"
    sender.expect("AB06")["expires_at"] = "1970-01-01T00:00:00Z"
    sender.expect("MS03", execution_date="2200-01-01")["expires_at"] = "2100-01-01T00:00:00Z"
    sender.expect("MS03")["protocol"] = {"name": "4pc"}
    sender.expect("MS03", creditor="Z-1", with_legs=True)
    for fields in {"minor": -2**63}, {"type": "gift"}, {"type": "", "amount": None}, {"execution_date": "soon"}, {"creditor": "A-000001"}:
        sender.expect("MS03", **fields)
    check = {"node": "A", "kind": "LEG_KIND_CHECK", "account": "A-000001", "amount": paid["payment"]["amount"]}
    for fields in {"type": "refund", "follows": f"{name}/0"}, {"refs": {"file": "a.csv"}}, {"expires_at_ns": 1}, {"legs": [check]}:
        sender.expect("AG01", **fields)
    sender.send(sender.sent * 2)
    sender.wait_for_answers(source.client)

    key = f"{name}/unreadable"
    unreadable = [b"", b"pay me", b"\xff\xfe{}", b"[]", b"[" * 30_000, json.dumps(request(key)).encode() + b" " * 1_000_000, request(""),
                  request("k" * 141), request(key, minor=1.5), request(key, minor=2**63), request(key, ammount=1),
                  request(key) | {"expires_at": "tomorrow"},
                  *(request(f"{name}/from-2030-01-01/no-2", **fields) for fields in ({}, {"refs": {"file": "a.csv"}})),
                  request(key, amount={"minor": 1, "currency": "ＥＵＲ"}), request(key, legs=[{"node": "ÄÄÄÄÄ"}]),
                  *(json.dumps(request(key)).replace('"100"', minor).encode() for minor in ("10.00", '1, "minor": 2', "'1'")),
                  *(request(used["payment"]["idempotency_key"], minor=101) for used in (paid, rejected))]
    sender.send([*unreadable, json.dumps(sender.expect("paid"), indent=1).encode("utf-8-sig")])
    sender.verify(source.client, consumer, len(unreadable))
    matches(f"stored: {len(sender.sent)}, duplicates: {len(sender.sent) - 1}, dead letters: {len(unreadable)}", consumer.output())
    eventually(lambda: matches("message-5.*larger than", source.run("audit", "--json").output))
    matches("not an ISO 4217 currency code", consumer.output())
    recorded = [json.loads(line) for line in (source.directory / ".local/state/indoubt/dead-letters.jsonl").read_text().splitlines()]
    equal(len(recorded), len(unreadable))
    equal([record.get("body", record.get("body_base64")) for record in recorded[:3]], ["", "pay me", "//57fQ=="])
    source.run("scheduled", "list")
    assert "Scheduled payments failed" not in source.run("alerts", codes=(0, 1)).output


def final_rejections(source, server, name):
    source.run("account", "open", "A-EMPTY", "--node", "A")
    sender = Sender(server, name, source.client)
    consumer = consume(source, sender)
    sender.send([sender.expect("AM04", debtor="A-EMPTY"), sender.expect("AC01", creditor="B-LATE"),
                 sender.expect("DS02", execution_date="2200-01-01")])
    eventually(lambda: source.json("scheduled", "cancel", f"{name}/2", "--reason", "ordered by mistake"), retrying=[UNAVAILABLE, "no scheduled payment"])
    sender.wait_for_answers(source.client)
    source.run("account", "open", "B-LATE", "--node", "B")
    sender.send([sender.expect("paid", creditor="A-EMPTY")])
    sender.wait_for_answers(source.client)
    source.kill()
    source.start()
    sender.send(sender.sent)
    again = ["submit", "--type", "transfer", "--from", "A-EMPTY", "--to", "B-000001", "--amount", "1.00", "--key", f"{name}/0"]
    eventually(lambda: matches("use a new key", source.run("--json", *again, codes=(1,)).output), retrying=TRANSIENT)
    sender.verify(source.client, consumer)


def killed_consumer(source, server, name):
    sender = Sender(server, name, source.client)
    consumer, proxy = stop_in_mid_batch(source, sender)
    consumer.kill()
    proxy.release(drop=True)
    consumer = consume(source, sender)
    sender.verify(source.client, consumer)
    matches("duplicates: [1-9]", consumer.output())


def killed_broker(source, server, name):
    sender = Sender(server, name, source.client)
    consumer, proxy = stop_in_mid_batch(source, sender)
    server.kill()
    proxy.release(drop=True)
    server.start()
    sender.verify(source.client, consumer)
    matches("duplicates: [1-9]", consumer.output())


def killed_daemon(source, server, name):
    """At the kill, some requests are acknowledged but wait for bank C, and others are in an unanswered call."""
    sender = Sender(server, name, source.client)
    consumer = consume(source, sender)
    source.run("node", "crash", "C")
    sender.send_mixed(2 * PREFETCH)
    eventually(lambda: equal(sender.ready(), 0))
    source.process.freeze()
    sender.send_mixed(2 * PREFETCH)
    source.kill()
    source.start()
    sender.verify(source.client, consumer)


def killed_under_load(source, server, name):
    sender = Sender(server, name, source.client)
    for _ in range(4):
        sender.send_mixed(500)
        consumers = [source.in_background("indoubtctl", "consume", "--from", sender.address, *server.options) for _ in range(2)]
        while sender.ready() > 250:
            assert all(consumer.running() for consumer in consumers)
        for process in source.process, *consumers:
            process.kill()
        source.start()
    sender.verify(source.client, consume(source, sender))


def long_outage(source, server, name):
    """With a delivery limit of 0, a missed heartbeat or a requeued message would make dead letters."""
    sender = Sender(server, name, source.client, delivery_limit=0)
    consumer = consume(source, sender)
    source.process.freeze()
    sender.send_mixed(2 * PREFETCH)
    time.sleep(4 * HEARTBEAT_S)
    source.kill()
    eventually(lambda: matches("retrying", consumer.output()))
    equal(sender.ready(), PREFETCH)
    source.start()
    sender.verify(source.client, consumer)


def restored_backup(source, server, name):
    """The backup has paid, rejected and waiting requests. The sender repeats all but the waiting ones."""
    sender = Sender(server, name, source.client)
    consumer = consume(source, sender)
    sender.send_mixed(30)
    sender.wait_for_answers(source.client)
    source.run("node", "stop", "C")
    waiting = sender.expect("paid", creditor="C-000001", with_legs=True)
    sender.send([waiting])
    eventually(lambda: matches(f"{name}/30", source.run("scheduled", "list", "--json").output))
    source.run("backup", source.directory / "backup")
    source.run("node", "start", "C")
    sender.send_mixed(30)
    sender.verify(source.client, consumer)
    source.kill()
    source.data = source.directory / "restored"
    source.run("restore", source.directory / "backup", "--data", source.data)
    source.start()
    source.run("recovery", "accept", "restore", "--reason", "nothing was cancelled")
    sender.send([body for body in sender.sent if body is not waiting])
    consumer = consume(source, sender)
    sender.verify(source.client, consumer)
    matches("stored: 30, duplicates: 30", consumer.output())


def replicated_protocols(source, server, name):
    for protocol in "raft-2pc", "paxos-commit":
        with Source(source.programs, (*DAEMON_OPTIONS, "--protocol", protocol, "--faults", 1)) as other:
            for case in final_rejections, killed_daemon, killed_under_load:
                case(other, server, f"{name}-{protocol}-{case.__name__}")


def killed_gateway(source, server, name):
    with Cluster(source.programs, daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.start()
        primary, client = cluster.primary(), cluster.standby().client
        sender = Sender(server, name, client)
        sender.send_mixed(600)
        consumer = cluster.spawn("consumer", cluster.command("consume", "--from", sender.address, *server.options))
        while sender.ready() > 400:
            assert consumer.running()
        primary.kill()
        cluster.primary()
        primary.start()
        cluster.wait_until_healthy()
        sender.send(sender.sent)
        sender.verify(client, consumer)


QUICK = [bad_options, trace_context_comes_from_a_header,
         a_stream_is_refused_and_a_classic_queue_is_not, revoked_token, answers_and_dead_letters, final_rejections, killed_consumer, killed_daemon]
SLOW = [killed_broker, long_outage, restored_backup, killed_under_load, replicated_protocols, killed_gateway]


def main():
    parser = argument_parser(__doc__, QUICK + SLOW)
    parser.add_argument("--slow", action="store_true", help="run the slow cases instead of the quick ones")
    arguments = parser.parse_args()
    with Source(arguments.bin) as source, RabbitMq(source.directory / "broker", HEARTBEAT_S) as server:
        for case in arguments.only or (SLOW if arguments.slow else QUICK):
            case(source, server, case.__name__)
            report(f"passed: {case.__name__}")


if __name__ == "__main__":
    main()
