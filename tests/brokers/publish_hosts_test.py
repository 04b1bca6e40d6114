# SPDX-License-Identifier: GPL-3.0-or-later
"""Publishes from a cluster on three hosts, and kills the primary gateway in the middle of a batch."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from destinations import Stream
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, pay
from publishing import BATCH, check_delivery, committed_keys, read_feed, wait_until_published
from servers import Redis
from support.cases import argument_parser
from support.checks import equal, eventually


def main():
    programs = argument_parser(__doc__).parse_args().bin
    with Cluster(programs, daemon_options=DAEMON_OPTIONS) as cluster, Redis(cluster.directory / "redis") as server:
        cluster.start()
        cluster.retry("subscription", "add", "books", "--since", "start")
        stream, primary, client = Stream(server, "books"), cluster.primary(), cluster.standby().client
        proxy = stream.insert_proxy()
        publisher = cluster.spawn("publisher", cluster.command("publish", "books", "--to", stream.address, *server.options))
        wait_until_published(client, "books")
        proxy.hold_after(10_000)
        keys = [pay(client, f"before-{number}").key for number in range(20)]
        eventually(lambda: proxy.holding)
        primary.kill()
        proxy.release()
        cluster.primary()
        wait_until_published(client, "books")
        primary.start()
        cluster.wait_until_healthy()
        keys += [pay(client, f"after-{number}").key for number in range(20)]
        eventually(lambda: check_delivery(stream.read(), read_feed(client), BATCH) or equal(committed_keys(stream.read()), sorted(keys)))
        equal(publisher.stop(), 0)


if __name__ == "__main__":
    main()
