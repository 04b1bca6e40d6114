# SPDX-License-Identifier: GPL-3.0-or-later
"""A sender of payment requests, which predicts each answer and every balance."""
import json
import random
from collections import defaultdict
from contextlib import contextmanager

from hosts.workload import ACCOUNTS, OPENING_MINOR
from publishing import COMMITTED, read_feed
from servers import pika
from support.checks import equal, eventually

PREFETCH = 64
REFUSED = "indoubt.request.refused.v1"


def request(key, debtor="A-000001", creditor="B-000001", minor=100, with_legs=False, **fields):
    amount = {"minor": str(minor), "currency": "EUR"}
    legs = [{"node": account[0], "kind": kind, "account": account, "amount": amount}
            for kind, account in [("LEG_KIND_DEBIT", debtor), ("LEG_KIND_CREDIT", creditor)]]
    payment = {"idempotency_key": key, "amount": amount, "debtor": {"account": debtor}, "creditor": {"account": creditor}}
    return {"payment": payment | ({"legs": legs} if with_legs else {"type": "transfer"}) | fields}


class Sender:
    """Owns a quorum queue and its dead letters. All keys begin with the queue's name."""

    def __init__(self, server, name, client, delivery_limit=100):
        self.server, self.name, self.dead = server, name, f"{name}-dead"
        self.address = server.address(f"queue={name}")
        self.balances, self.answers, self.sent = client.balances(), {}, []
        server.declare_queue(self.dead)
        server.declare_queue(name, {"x-queue-type": "quorum", "x-delivery-limit": delivery_limit,
                                    "x-dead-letter-exchange": "", "x-dead-letter-routing-key": self.dead})

    @contextmanager
    def channel(self):
        with self.server.connect() as connection:
            channel = connection.channel()
            channel.confirm_delivery()
            yield channel

    def send(self, bodies, headers=None):
        with self.channel() as channel:
            for number, body in enumerate(bodies):
                channel.basic_publish("", self.name, body if isinstance(body, bytes) else json.dumps(body),
                                      pika.BasicProperties(delivery_mode=2, message_id=f"message-{number}", headers=headers), mandatory=True)

    def expect(self, answer, debtor="A-000001", creditor="B-000001", minor=100, **fields):
        """Returns a new request, whose answer must be "paid" or the given reason code."""
        key = f"{self.name}/{len(self.answers)}"
        self.answers[key] = [answer]
        if answer == "paid":
            self.balances[debtor[0], debtor] -= minor
            self.balances[creditor[0], creditor] += minor
        self.sent.append(request(key, debtor, creditor, minor, **fields))
        return self.sent[-1]

    def send_mixed(self, count):
        rng = random.Random(len(self.sent))
        for _ in range(count):
            debtor, creditor = (f"{bank}-{rng.randint(1, ACCOUNTS):06}" for bank in rng.sample("ABC", 2))
            answer = rng.choices(["paid", "AM04", "AC01"], [8, 1, 1])[0]
            self.expect(answer, debtor, "B-MISSING" if answer == "AC01" else creditor,
                        10 * OPENING_MINOR if answer == "AM04" else rng.randint(1, 9999), with_legs=rng.random() < 0.5)
        self.send(self.sent[-count:])

    def ready(self, queue=None):
        with self.channel() as channel:
            return channel.queue_declare(queue or self.name, passive=True).method.message_count

    def received(self, client):
        answers = defaultdict(list)
        for event in {event["id"]: event for event in map(json.loads, read_feed(client))}.values():
            if event["type"] in (COMMITTED, REFUSED) and event["subject"].startswith(f"{self.name}/"):
                answers[event["subject"]].append("paid" if event["type"] == COMMITTED else event["data"]["reason_code"])
        return dict(answers)

    def wait_for_answers(self, client):
        eventually(lambda: equal(differences(self.received(client), self.answers), {}))
        eventually(lambda: equal(differences({key: minor for key, minor in client.balances().items() if key in self.balances},
                                             self.balances), {}))

    def verify(self, client, consumer, dead_letters=0):
        """Waits until the broker has no unacknowledged message, and stops the consumer."""
        self.wait_for_answers(client)
        count = f'{{ok, Q}} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"{self.name}">>)), ' \
                "{ok, {_, N}, _} = ra:leader_query(amqqueue:get_pid(Q), fun rabbit_fifo:query_messages_total/1), N."
        eventually(lambda: equal(self.server.control("eval", count).strip(), "0"))  # list_queues reports counts that are seconds old.
        equal(consumer.stop(), 0)
        self.wait_for_answers(client)
        eventually(lambda: equal(self.ready(self.dead), dead_letters))


def differences(actual, expected):
    return {key: (actual.get(key), expected.get(key)) for key in actual.keys() | expected.keys() if actual.get(key) != expected.get(key)}
