#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transfers money in two local payments through RabbitMQ, and refunds the first if the second is rejected.

It connects to $BROKER with the password in mq.password, and keeps its state in transfers.db. Run one instance at a time.
See "Take payments from a queue" in the manual.
"""
import argparse
import json
import os
import sqlite3
import sys
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit, unquote

import pika  # type: ignore[import]

COMMITTED, REFUSED = "indoubt.payment.committed.v1", "indoubt.request.refused.v1"
NEXT_STEP = {("debit", COMMITTED): "credit", ("debit", REFUSED): "rejected",
             ("credit", COMMITTED): "paid", ("credit", REFUSED): "refund",
             ("refund", COMMITTED): "refunded", ("refund", REFUSED): "stranded"}
UNFINISHED = "SELECT * FROM transfers WHERE step IN ('debit', 'credit', 'refund')"


def connect() -> Any:
    address = urlsplit(os.environ["BROKER"])
    parameters = pika.URLParameters(address._replace(netloc=address.netloc.rpartition("@")[2]).geturl())
    parameters.credentials = pika.PlainCredentials(unquote(address.username or ""), Path("mq.password").read_text().rstrip("\r\n"))
    return pika.BlockingConnection(parameters)


def declare_queues(channel: Any) -> None:
    channel.queue_declare("answers", durable=True)
    channel.queue_declare("dead-letters", durable=True)
    channel.queue_declare("requests", durable=True, arguments={"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dead-letters"})


def send(channel: Any, body: bytes, message_id: str) -> None:
    channel.basic_publish("", "requests", body, pika.BasicProperties(delivery_mode=2, message_id=message_id), mandatory=True)


def request_step(channel: Any, transfer: sqlite3.Row) -> None:
    """The key depends only on the transfer and its step, so sending a step twice pays it once."""
    key = f"{transfer['id']}/{transfer['step']}"
    debtor, creditor = {"debit": (transfer["payer"], "TRANSIT-A"), "credit": ("TRANSIT-B", transfer["payee"]),
                        "refund": ("TRANSIT-A", transfer["payer"])}[transfer["step"]]
    payment = {"idempotency_key": key, "type": "transfer", "debtor": {"account": debtor}, "creditor": {"account": creditor},
               "amount": {"minor": str(transfer["cents"]), "currency": "EUR"}}
    send(channel, json.dumps({"payment": payment}).encode(), key)


def record_answer(database: sqlite3.Connection, event: dict[str, Any]) -> bool:
    """Returns whether the event advanced a transfer. A duplicate does not, because its step is no longer the current one."""
    transfer_id, _, step = event.get("subject", "").rpartition("/")
    next_step = NEXT_STEP.get((step, event["type"]))
    if not next_step or not database.execute("UPDATE transfers SET step = ? WHERE id = ? AND step = ?", (next_step, transfer_id, step)).rowcount:
        return False
    print(event["subject"], "committed" if event["type"] == COMMITTED else f"rejected ({event['data']['reason_code']})", flush=True)
    return True


def finish_transfers(channel: Any, database: sqlite3.Connection) -> None:
    """A step is stored before it is sent, and an answer before it is acknowledged. After a crash, this continues where it stopped."""
    while unfinished := database.execute(UNFINISHED).fetchall():
        for transfer in unfinished:
            request_step(channel, transfer)
        for delivery, _, body in channel.consume("answers"):
            advanced = record_answer(database, json.loads(body))
            channel.basic_ack(delivery.delivery_tag)
            if advanced:
                break


def pay(channel: Any, transfer: tuple[str, str, str, int]) -> None:
    # An unreadable request gets no answer, so the payer could be debited and never refunded.
    transfer_id, payer, payee, _ = transfer
    if any(len(text.encode()) > 140 for text in (f"{transfer_id}/credit", payer, payee)):
        sys.exit("an id can have at most 133 bytes, and an account at most 140")
    database = sqlite3.connect("transfers.db", isolation_level=None)
    database.row_factory = sqlite3.Row
    database.execute("CREATE TABLE IF NOT EXISTS transfers(id TEXT PRIMARY KEY, payer TEXT, payee TEXT, cents INTEGER, step TEXT)")
    database.execute("INSERT OR IGNORE INTO transfers VALUES(?, ?, ?, ?, 'debit')", transfer)
    finish_transfers(channel, database)
    row = database.execute("SELECT step FROM transfers WHERE (id, payer, payee, cents) = (?, ?, ?, ?)", transfer).fetchone()
    if not row:
        sys.exit(f"{transfer[0]} is the id of a different transfer")
    print(f"{transfer[0]}: {row['step']}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("declare", help="create the queues")
    commands.add_parser("send", help="send a request from a file").add_argument("file", type=Path)
    transfer = commands.add_parser("pay", help="make a transfer from bank A to bank B, and finish any interrupted ones")
    for name in "id", "payer", "payee":
        transfer.add_argument(name)
    transfer.add_argument("cents", type=int)
    arguments = parser.parse_args()
    with connect() as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        if arguments.command == "declare":
            declare_queues(channel)
        elif arguments.command == "send":
            send(channel, arguments.file.read_bytes(), arguments.file.name)
        else:
            pay(channel, (arguments.id, arguments.payer, arguments.payee, arguments.cents))


if __name__ == "__main__":
    main()
