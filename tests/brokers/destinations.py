# SPDX-License-Identifier: GPL-3.0-or-later
"""A new stream, queue or topic, and an independent client that reads it. read() returns all event bodies so far."""
import json
from contextlib import contextmanager

from kafka_mock import PARTITIONS, KafkaProxy
from proxy import Proxy
from support.checks import PATIENCE_S, equal
from support.requirements import require_modules

require_modules("confluent_kafka")
import confluent_kafka

CONTENT_TYPE = "application/cloudevents+json"


class Destination:
    partitioned = False

    def __init__(self, server, name):
        self.server, self.name, self.address, self.bodies = server, name, server.address(name), []

    def make_proxy(self):
        return Proxy(self.server.port)

    def insert_proxy(self):
        proxy = self.make_proxy()
        self.address = self.address.replace(f":{self.server.port}", f":{proxy.port}")
        return proxy


class Stream(Destination):
    def read(self):
        entries = [fields for _, fields in self.server.client.xrange(self.name)]
        for fields in entries:
            event = json.loads(fields[b"event"])
            equal((fields[b"id"].decode(), fields[b"type"].decode()), (event["id"], event["type"]))
        return [fields[b"event"] for fields in entries]


class Queue(Destination):
    def __init__(self, server, name, arguments=None, binding="#"):
        super().__init__(server, name)
        self.address = server.address(f"exchange={name}")
        server.declare_queue(name, arguments)
        with self.channel() as channel:
            channel.exchange_declare(name, "topic", durable=True)
            channel.queue_bind(name, name, binding)

    @contextmanager
    def channel(self):
        with self.server.connect() as connection:
            yield connection.channel()

    def read(self):
        with self.channel() as channel:
            for method, properties, body in iter(lambda: channel.basic_get(self.name, auto_ack=True), (None, None, None)):
                event = json.loads(body)
                equal((properties.message_id, properties.content_type, properties.delivery_mode), (event["id"], CONTENT_TYPE, 2))
                equal(method.routing_key, event["type"] if method.exchange else self.name)
                self.bodies.append(body)
        return self.bodies


class Topic(Destination):
    partitioned = True

    def __init__(self, server, name):
        super().__init__(server, name)
        server.mock("topic_create", name.encode(), PARTITIONS, 1)

    def make_proxy(self):
        return KafkaProxy(self.server)

    def read(self):
        consumer = confluent_kafka.Consumer({"bootstrap.servers": f"127.0.0.1:{self.server.port}", "group.id": self.name,
                                             "enable.auto.commit": False, "enable.partition.eof": True, "fetch.wait.max.ms": 10})
        consumer.assign([confluent_kafka.TopicPartition(self.name, number, 0) for number in range(PARTITIONS)])
        bodies, partitions, ended = [], {}, set()
        while len(ended) < PARTITIONS:
            message = consumer.poll(PATIENCE_S)
            if message.error():
                equal(message.error().code(), confluent_kafka.KafkaError._PARTITION_EOF)
                ended.add(message.partition())
                continue
            equal(message.key().decode(), json.loads(message.value())["partitionkey"])
            equal(message.headers(), [("content-type", CONTENT_TYPE.encode())])
            equal(message.partition(), partitions.setdefault(message.key(), message.partition()))
            bodies.append(message.value())
        consumer.close()
        return bodies
