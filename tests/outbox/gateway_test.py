# SPDX-License-Identifier: GPL-3.0-or-later
"""One consumer reads through changing gateways while payments are made and the primary's host is killed."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from consumer import Consumer, feed_replies
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, Workload
from support.api import grpc
from support.cases import argument_parser
from support.checks import equal, eventually


def follow(consumer, gateway, done):
    def attempt():
        try:
            for reply in feed_replies(gateway().client, "ReadFeed", position=consumer.position, follow=True):
                consumer.take(reply)
                if done():
                    return True
        except grpc.RpcError as error:
            if error.code() in (grpc.StatusCode.OUT_OF_RANGE, grpc.StatusCode.DATA_LOSS):
                raise RuntimeError("a gateway rejected a valid position") from error
        return False
    eventually(attempt)


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin, daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.start()
        cluster.retry("subscription", "add", "books", "--since", "start", "--full")
        consumer = Consumer()
        with Workload([host.client for host in cluster.gateways], seed=1, clients=4) as load:
            follow(consumer, cluster.standby, lambda: len(consumer.subjects()) > 30)
            victim = cluster.primary()
            victim.kill()
            follow(consumer, cluster.primary, lambda: consumer.unread)
            victim.start()
            count = len(consumer.subjects())
            follow(consumer, cluster.standby, lambda: not consumer.unread and len(consumer.subjects()) > count + 30)

        def complete():
            client = cluster.standby().client
            books = Consumer().read(client, subscription="books")
            equal(books.balances(), client.balances())
            equal({transfer.key for transfer in load.history if transfer.acknowledged()} - set(books.subjects()), set())
            return equal(sorted(event["id"] for event in consumer.read(client).events), sorted({event["id"] for event in books.events}))
        eventually(complete)


if __name__ == "__main__":
    main()
