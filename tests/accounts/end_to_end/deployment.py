# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon whose participants are the built-in ledger (A), PostgreSQL (B), MariaDB (C) and the Python example (D)."""
import random
from contextlib import ExitStack

from accounts.end_to_end.stores import accounts_options, start_stores
from atomicity import violations
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, Transfer
from support.api import operator
from support.cases import argument_parser, report
from support.checks import equal, eventually, matches
from support.failures import STORE_ERROR, TRANSIENT
from xa.end_to_end.programs import Indoubt


def fill(stores):
    """Replaces all accounts, once the adapters have created their tables."""
    def filled(store):
        try:
            store.sql(f"DELETE FROM {store.table}")
        except Exception as error:  # Each driver has its own class.
            raise AssertionError(error) from error
        store.open_accounts()
        return True
    for store in stores.values():
        eventually(lambda: filled(store))


class Deployment(Indoubt):
    def __init__(self, stack, programs, stores, *options, prepare_timeout_ms=600_000):
        """By default, a payment waits for a vote that the test holds back."""
        super().__init__(stack, programs, "--hidden", "--prepare-timeout-ms", prepare_timeout_ms)
        self.stores, self.data = stores, self.directory / "data"
        self.transfers, self.random, self.protocol = [], random.Random(1), None
        self.acceptors = {"A", "B"} if {"paxos-commit", "--colocated"} <= set(options) else set()
        # Later starts have no options, so they depend on the stored addresses.
        self.start(*accounts_options(stores), *DAEMON_OPTIONS, *options)
        fill(stores)

    def call(self, name, timeout, **fields):
        """Lets Transfer.submit() use the chosen protocol."""
        return self.client.call(name, timeout, protocol=self.protocol and {"name": self.protocol}, **fields)

    def transfer(self, banks="ABCD", share=None):
        self.transfers.append(Transfer.between(f"payment-{self.random.getrandbits(48):012x}", banks, self.random, share))
        return self.transfers[-1]

    def pay(self, banks="ABCD"):
        """Repeats a payment until it is booked. A call to a store can time out on a busy machine."""
        transfer = self.transfer(banks)
        eventually(lambda: matches("outcome='commit'", transfer.submit(self, wait=operator.WAIT_APPLIED)), retrying=[TRANSIENT, STORE_ERROR])
        return transfer

    def hold(self, rule):
        """Returns a payment across all banks that the fault rule has stopped, with its external branches prepared."""
        def stopped():
            self.do("fault", "clear")
            eventually(self.idle)
            self.do("fault", "add", rule)
            transfer = self.transfer()
            transfer.submit(self, wait=operator.WAIT_NONE)
            eventually(lambda: self.payment(transfer).refusal or self.voted(transfer))
            return self.voted(transfer) and transfer
        self.pay()
        return eventually(stopped, retrying=[TRANSIENT, STORE_ERROR])

    def voted(self, transfer):
        return sum(branch.prepared_lsn > 0 for branch in self.payment(transfer).branches if branch.node in self.stores) == len(self.stores)

    def payment(self, transfer):
        return eventually(lambda: self.client.call("ListTransactions", filter=transfer.key).transactions)[0]

    def idle(self):
        """A Paxos acceptor keeps its last instances until a later payment carries the coordinator's low-water mark."""
        return all(node.state == "up" and node.in_doubt == 0 and (node.instances == 0 or name in self.acceptors)
                   for name, node in self.client.nodes().items())

    def violations(self):
        return list(violations({path.stem: read_log(path) for path in self.data.glob("*.db")}, self.stores, self.transfers))

    def check(self):
        eventually(lambda: equal(self.violations(), []) and self.idle())

    def verify(self):
        """Returns the sums in EUR of `log verify`, which must know how much has moved to the stores."""
        sums = next(row for row in self.do("log", "verify", "--json").json["sums"] if row["currency"] == "EUR")
        equal((sums["agrees"], sums["external_minor"]), (True, sum(sum(store.changes().values()) for store in self.stores.values())))
        return sums


def run_cases(description, cases):
    """Gives each case a new cluster on the same stores. A case must leave nothing prepared."""
    arguments = argument_parser(description, cases).parse_args()
    with ExitStack() as servers:
        stores = start_stores(servers)
        for case in arguments.only or cases:
            report(case.__name__)
            with ExitStack() as stack:
                site = Deployment(stack, arguments.bin, stores)
                case(site)
                eventually(lambda: all(equal(store.prepared(), []) for store in stores.values()))
                for file in [*site.directory.glob("daemon.*"), *site.data.glob("*.db")]:
                    assert not any(stores[node].password.encode() in file.read_bytes() for node in "BC"), f"{file} contains a password"
        report("All cases have passed.")
