# SPDX-License-Identifier: GPL-3.0-or-later
"""ReadFeed on a real daemon: every event type, masking, following, restores, damage and limits."""
import json
import sqlite3
import sys
from contextlib import closing
from datetime import date, timedelta
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from brokers.publishing import Source
from consumer import TYPES, VALIDATOR, Consumer, feed_replies
from support.cases import argument_parser, report
from support.checks import equal, eventually
from support.failures import DECISION_PENDING, TRANSIENT, UNAVAILABLE

PAYER = "DE37900000010000471108"


def pay(source, key, **expected):
    source.json("submit", "--demo", "--key", key, "--reference", f"Invoice {key}", "--wait", "applied", **expected)


def cancel_scheduled(source):
    eventually(lambda: source.json("submit", "--demo", "--key", "rent", "--execution-date", str(date.today() + timedelta(days=5))), retrying=TRANSIENT)
    eventually(lambda: source.json("scheduled", "cancel", "rent", "--reason", "Mara paid in cash"), retrying=UNAVAILABLE)


def every_type(source):
    def read_full():
        consumer = Consumer().read(source.client, subscription="books")
        equal(consumer.balances(), source.client.balances())
        return consumer

    source.run("subscription", "add", "books", "--since", "start", "--full")
    source.run("account", "open", "12345678", "--node", "B", "--holder", 'Noor "李" \\', "--max-balance", "1000.00")
    source.run("account", "set", PAYER, "--overdraft", "500.00", "--daily-limit", "2000.00", "--reason", "Mara asked")
    pay(source, "paid")
    source.run("submit", "--from", "12345678", "--to", PAYER, "--amount", "5.00", "--key", "unfunded", codes=(1,))
    cancel_scheduled(source)
    source.run("fault", "add", *"crash after force COMMIT at T".split())
    pay(source, "damaged", codes=(1,))
    eventually(lambda: source.json("tx", "resolve", "damaged", "--rollback", "--branch", "A", "--reason", "Mara called"), retrying=UNAVAILABLE)
    equal(eventually(read_full).subjects(), ["paid"])
    source.run("node", "restart", "T")
    eventually(lambda: equal(read_full().subjects(), ["damaged", "paid"]))
    eventually(lambda: source.json("tx", "close", "damaged", "--as", "paid", "--reason", "T had committed"), retrying=[UNAVAILABLE, DECISION_PENDING])
    full, masked = eventually(read_full), Consumer().read(source.client)

    equal({event["type"] for event in masked.events}, TYPES - {"indoubt.log.lost.v1", "indoubt.log.restored.v1"})
    equal(masked.distinct("payment.aborted")[0]["data"]["reason_code"], "AM04")
    equal([(event["subject"], event["data"]["state"]) for event in masked.distinct("request.refused")], [("rent", "withdrawn")])
    assert 'Noor "李" \\' in [event["data"].get("holder") for event in full.events]
    for secret in PAYER, "12345678", "Mara", "Noor", "Velo", "Invoice":
        assert secret in json.dumps(full.events) and secret not in json.dumps(masked.events), secret
    for event in masked.events:
        assert not VALIDATOR.is_valid(event | {"data": {}})
    equal(Consumer().read(source.client, types=["payment.committed"]).events, masked.distinct("payment.committed"))


def following(source):
    pay(source, "before")
    consumer, stream = Consumer(), feed_replies(source.client, "ReadFeed", position="now", follow=True)
    consumer.take(next(stream))
    for key in "first", "second":
        eventually(lambda: pay(source, key) is None, retrying=TRANSIENT)
        source.run("node", "stop", "A")
        assert key in Consumer().read(source.client).subjects()
        while key not in consumer.subjects():
            consumer.take(next(stream))
        source.run("node", "restart", "A")
    equal(source.stop(), 0)
    source.start()
    pay(source, "third")
    equal(consumer.read(source.client).subjects(), ["first", "second", "third"])
    equal(len(consumer.events), len({event["id"] for event in consumer.events}))


def restored_backup(source):
    pay(source, "saved")
    source.run("backup", source.directory / "backup")
    pay(source, "lost")
    consumer = Consumer().read(source.client)
    source.run("restore", source.directory / "backup", "--data", source.directory / "copy")
    source.stop()
    source.data = source.directory / "copy"
    source.start()
    for key in "new-1", "new-2":
        consumer.fails(source.client, "OUT_OF_RANGE", "restored")
        pay(source, key)
    common = consumer.fails(source.client, "OUT_OF_RANGE", "last common position").split()[-1]
    equal(Consumer(common).read(source.client).subjects(), ["new-1", "new-2"])


def damaged_and_repaired_log(source):
    for key in "abc":
        pay(source, key)
    before = Consumer().read(source.client)
    lsn = int(before.distinct("payment.committed")[1]["position"].split(":")[2])
    source.run("node", "stop", "A")
    with closing(sqlite3.connect(source.data / "A.db")) as database, database:
        damage = "UPDATE chunks SET bytes = zeroblob(length(bytes)) WHERE ? BETWEEN last_lsn - count + 1 AND last_lsn"
        equal(database.execute(damage, [lsn]).rowcount, 1)
    source.run("node", "restart", "A", codes=(2,))
    consumer = Consumer()
    for _ in range(2):
        consumer.fails(source.client, "DATA_LOSS", f"after record {lsn - 1} of node A", follow=True)
        equal((consumer.subjects(), consumer.unread), (["a"], ["A"]))
        assert "c" in consumer.subjects("branch.booked")

    for file in source.data.glob("A.db*"):
        if file.name in ("A.db", "A.db-wal", "A.db-shm"):
            file.unlink()
    source.run("node", "restart", "A", "--accept-loss", "--reason", "the disk failed")
    consumer.position = consumer.fails(source.client, "OUT_OF_RANGE", "lost records").split()[-1]
    eventually(lambda: equal(consumer.read(source.client).subjects(), ["a", "b", "c"]))
    equal(len(consumer.distinct("log.lost")), 1)
    equal(consumer.balances(), before.balances())


def bad_requests(source):
    Consumer("A:12").fails(source.client, "INVALID_ARGUMENT", "NODE:INCARNATION:LSN")
    Consumer("A" * 100_000).fails(source.client, "INVALID_ARGUMENT", "at most")
    Consumer("Z:1:1").fails(source.client, "OUT_OF_RANGE", "node Z")
    Consumer("A:1:99999").fails(source.client, "OUT_OF_RANGE", "A:1:99999")
    Consumer().fails(source.client, "INVALID_ARGUMENT", "the types are payment.committed", types=["paid"])
    Consumer("now").fails(source.client, "INVALID_ARGUMENT", "its own position", subscription="books")
    source.run("subscription", "add", "books", "--since", "start")
    streams = [feed_replies(source.client, "ReadFeed", follow=True) for _ in range(64)]
    assert all(next(stream).events for stream in streams)
    Consumer().fails(source.client, "RESOURCE_EXHAUSTED", "64 readers")
    assert Consumer().read(source.client, subscription="books").events
    streams.clear()
    eventually(lambda: Consumer().read(source.client))


def replicas_share_an_id(source):
    cancel_scheduled(source)
    consumer = Consumer()
    eventually(lambda: equal(len(consumer.read(source.client, types=["request.refused"]).events), 3))
    equal(consumer.subjects("request.refused"), ["rent"])


def many_accounts(source):
    equal(len(Consumer().read(source.client).distinct("account.changed")), len(source.client.balances()))


def main():
    programs = argument_parser(__doc__).parse_args().bin
    for case, *options in ([every_type], [following], [restored_backup], [damaged_and_repaired_log], [bad_requests],
                           [replicas_share_an_id, "--protocol", "raft-2pc", "--faults", 1], [many_accounts, "--bench-accounts", 510]):
        report(case.__name__)
        with Source(programs, options) as source:
            case(source)


if __name__ == "__main__":
    main()
