# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what clients were answered, what the nodes have logged and what the external accounts contain."""
from collections import Counter

from hosts.checker import Books, check_books
from support.api import events


def violations(logs, stores, transfers):
    """Yields (kind, detail). `transfers` must be all payments that were submitted."""
    books = Books(logs)
    yield from check_books(books)
    for node, log in logs.items():
        if any(event.record.kind == events.RECORD_KIND_HEURISTIC for event in log):
            yield "heuristic", node
    expected = Counter()
    for transfer in transfers:
        paid = books.posted.get(transfer.key, {})
        if paid:
            expected.update(transfer.legs)
        if (transfer.acknowledged() and not paid) or any(answer.outcome == "abort" and answer.xid in paid for answer in transfer.answers):
            yield "wrong answer", transfer
    actual = Counter({account: books.balances[account] - opening for account, opening in books.opening.items()})
    for store in stores.values():
        if left := store.prepared():
            yield "left prepared", f"{store.name}: {left}"
        actual.update(store.changes())
    for account in expected.keys() | actual.keys():
        if actual[account] != expected[account]:
            yield "balance", f"{account} has changed by {actual[account]} instead of {expected[account]}"
