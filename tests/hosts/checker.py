# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the clients' history with the hosts' own logs, and those logs with every gateway.

The participants' logs are the reference. Each check yields pairs of a kind of violation and its details.
"""
from collections import Counter, defaultdict
from dataclasses import dataclass

from hosts.node_log import read_log
from hosts.workload import OUTCOMES, xid_text
from support.api import events, operator
from support.checks import eventually

SIGNS = {events.LEG_KIND_DEBIT: -1, events.LEG_KIND_OWN_OUT: -1, events.LEG_KIND_CHECK: 0}


class Books:
    """Replays the logs of all nodes."""

    def __init__(self, logs):
        self.opening = Counter()
        self.prepared = {}  # maps (XID, bank) to a payment
        self.outcomes = defaultdict(lambda: defaultdict(set))  # by XID and node
        self.begun_ns = {}
        for node, log in logs.items():
            for event in log:
                self._replay(node, event.record, event.at_ns)
        self.posted = defaultdict(lambda: defaultdict(Counter))  # by key, XID and account
        self.balances = Counter(self.opening)
        for (xid, bank), payment in self.prepared.items():
            if "commit" in self.outcomes[xid][bank]:
                for leg in payment.legs:
                    amount = SIGNS.get(leg.kind, 1) * leg.amount.minor
                    self.posted[payment.idempotency_key][xid][bank, leg.account] += amount
                    self.balances[bank, leg.account] += amount
        self.committed = {xid for xids in self.posted.values() for xid in xids}
        self.in_doubt = [(xid, bank) for xid, bank in self.prepared if not self.outcomes[xid][bank]]

    def _replay(self, node, record, at_ns):
        xid = xid_text(record.xid)
        self.begun_ns[xid] = min(at_ns, self.begun_ns.get(xid, at_ns))
        if record.kind == events.RECORD_KIND_ACCOUNT:
            self.opening.update({(node, line.account): line.posted_minor for line in record.accounts})
        elif record.kind == events.RECORD_KIND_PREPARED:
            self.prepared[xid, node] = record.payment
        elif record.kind == events.RECORD_KIND_DECISION:
            self.outcomes[xid][node].add(OUTCOMES[record.outcome])
            if record.HasField("payment") and not record.coordinator:  # A repair has restored a lost branch.
                self.prepared[xid, node] = record.payment
        elif record.kind == events.RECORD_KIND_REFUSED:
            self.outcomes[xid][node].add("abort")


@dataclass
class GatewayState:
    mirrors: dict
    accounts: list
    transactions: list

    @classmethod
    def read(cls, host, nodes):
        return cls({node: read_log(host.data / "gateway" / f"{node}.db") for node in nodes},
                   host.client.rows("ListAccounts", "accounts"), host.client.rows("ListTransactions", "transactions"))


def check_books(books):
    for xid, outcomes in books.outcomes.items():
        if len(set().union(*outcomes.values())) > 1:
            yield "disagreement", f"{xid}: {dict(outcomes)}"
    for key, xids in books.posted.items():
        if len(xids) > 1:
            yield "doubled", f"{key} was paid as {list(xids)}"
    for xid, bank in books.in_doubt:
        yield "in doubt", f"{xid} at {bank}"
    if books.balances.total() != books.opening.total():
        yield "sum", f"the accounts hold {books.balances.total()} instead of {books.opening.total()}"


def check_history(books, history):
    for transfer in history:
        posted = books.posted.get(transfer.key, {})
        for xid, legs in posted.items():
            if dict(legs) != transfer.legs:
                yield "wrong legs", f"{xid} posted {dict(legs)} for {transfer}"
        for answer in transfer.answers:
            if answer.outcome == "commit" and answer.xid not in posted:
                yield "lost", f"{transfer} was paid as {list(posted)}"
            # A client may act on an abort, so no attempt that began before its call may commit.
            if answer.outcome == "abort" and any(books.begun_ns[xid] < answer.called_ns for xid in posted):
                yield "contradicted abort", f"{transfer} was paid as {list(posted)}"
        aborts = [answer.xid for answer in transfer.answers if answer.outcome == "abort"]
        if books.committed.intersection(aborts) or (posted and len(aborts) == len(transfer.answers)):
            yield "false abort", f"{transfer} was paid as {list(posted)}"


def check_gateway(books, logs, name, state):
    for node, log in logs.items():
        if state.mirrors[node] != log:
            yield "mirror", f"{name} has {len(state.mirrors[node])} records of {node}, which differ from the {len(log)} of its log"
    shown = {(row.node, row.account): (row.posted_minor, row.held_minor) for row in state.accounts}
    for account in shown.keys() | books.balances.keys():
        if shown.get(account) != (books.balances[account], 0):
            yield "balance", f"{name} shows {shown.get(account)} as balance and hold of {account}, but the log has {books.balances[account]}"
    listed = defaultdict(list)
    for row in state.transactions:
        listed[xid_text(row.xid)].append(operator.PaymentState.Name(row.state))
    for xid in listed.keys() | {xid for xid, _ in books.prepared}:
        expected = "PAYMENT_STATE_COMMITTED" if xid in books.committed else "PAYMENT_STATE_ABORTED"
        if listed[xid] != [expected]:
            yield "list", f"{name} lists {xid} as {listed[xid]} instead of {expected}"


def violations(history, logs, gateways):
    """Returns the details of all violations by kind."""
    books = Books(logs)
    found = defaultdict(list)
    for check in check_books(books), check_history(books, history), *(check_gateway(books, logs, *entry) for entry in gateways.items()):
        for kind, detail in check:
            found[kind].append(detail)
    return found


def read_logs(cluster):
    return {node: read_log(host.data / f"{node}.db") for host in cluster.hosts.values() for node in host.nodes}


def verify(cluster, history=()):
    """Waits until an idle, healed cluster passes all checks. Logs only grow, so waiting cannot hide a wrong outcome."""
    def passed():
        logs = read_logs(cluster)
        gateways = {host.name: GatewayState.read(host, logs) for host in cluster.gateways}
        found = violations(history, logs, gateways)
        assert not found, "".join(f"\n{kind} (1 of {len(details)}): {detail}" for kind, details in found.items() for detail in details[:4])
        return logs, gateways
    return eventually(passed)
