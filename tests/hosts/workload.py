# SPDX-License-Identifier: GPL-3.0-or-later
"""Seeded clients that make payments, retry them under the same key at any gateway, and record every answer."""
import itertools
import random
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from support.api import events, grpc, operator
from support.checks import eventually, matches
from support.failures import STORE_ERROR, TRANSIENT

BANKS = "ABC"
ACCOUNTS = 50
DAEMON_OPTIONS = ("--bench-accounts", ACCOUNTS)
OPENING_MINOR = 100_000_000
OUTCOMES = {events.OUTCOME_COMMIT: "commit", events.OUTCOME_ABORT: "abort", events.OUTCOME_NONE: "unknown"}


def xid_text(xid):
    return f"{xid.coordinator}.{xid.incarnation}.{xid.counter}" if xid.coordinator else ""


@dataclass
class Answer:
    outcome: str
    xid: str = ""
    detail: str = ""
    called_ns: int = 0


@dataclass
class Transfer:
    key: str
    legs: dict  # maps (bank, account) to a signed amount
    answers: list = field(default_factory=list)

    @classmethod
    def between(cls, key, banks, rng, share=None):
        """The first bank pays one share to each of the others."""
        share = share or rng.randint(1, 9999)
        amounts = [-share * (len(banks) - 1)] + [share] * (len(banks) - 1)
        numbers = rng.sample(range(1, ACCOUNTS + 1), len(banks))
        return cls(key, {(bank, f"{bank}-{number:06}"): amount for bank, number, amount in zip(banks, numbers, amounts)})

    def submit(self, client, timeout=30, wait=operator.WAIT_DECIDED):
        legs = [{"node": bank, "account": account, "kind": events.LEG_KIND_DEBIT if amount < 0 else events.LEG_KIND_CREDIT,
                 "amount": {"minor": abs(amount), "currency": "EUR"}} for (bank, account), amount in self.legs.items()]
        payment = {"idempotency_key": self.key, "refs": {"reference": self.key}, "amount": legs[0]["amount"], "legs": legs}
        called_ns = time.time_ns()
        try:
            reply = client.call("Submit", timeout, payment=payment, wait=wait)
            answer = Answer(OUTCOMES[reply.outcome], xid_text(reply.xid), reply.text, called_ns)
        except grpc.RpcError as error:
            answer = Answer("unknown", detail=f"{error.code().name}: {error.details()}", called_ns=called_ns)
        self.answers.append(answer)
        return answer

    def acknowledged(self):
        return any(answer.outcome == "commit" for answer in self.answers)


def open_accounts(client):
    """Opens the accounts of DAEMON_OPTIONS, which production refuses."""
    for bank in BANKS:
        lines = [{"account": f"{bank}-{number:06}", "holder": f"Load {number:06}", "currency": "EUR", "posted_minor": OPENING_MINOR,
                  "limit_minor": -1} for number in range(1, ACCOUNTS + 1)]
        eventually(lambda: client.call("OpenAccounts", node=bank, actor="test", lines=lines), retrying=TRANSIENT)


def pay(client, key, banks=BANKS):
    """Repeats one payment until it commits."""
    transfer = Transfer.between(key, banks, random.Random(key))
    eventually(lambda: matches("outcome='commit'", transfer.submit(client)), retrying=[TRANSIENT, STORE_ERROR])
    return transfer


class Workload:
    """Runs for the duration of a `with` block."""

    def __init__(self, gateways, seed, clients=8, pause_s=0.05):
        self.gateways, self.seed, self.clients, self.pause_s = gateways, seed, clients, pause_s
        self.history = []
        self.stopping = threading.Event()
        self.pool = ThreadPoolExecutor(2 * clients)

    def __enter__(self):
        self.runs = [self.pool.submit(self._run, number) for number in range(self.clients)]
        return self

    def __exit__(self, *_):
        self.stopping.set()
        for run in self.runs:
            run.result()
        self.pool.shutdown()

    def _run(self, number):
        for count in itertools.count():
            key = f"load-{self.seed}-{number}-{count}"
            rng = random.Random(key)
            if self.stopping.wait(rng.uniform(0, 2 * self.pause_s)):
                return
            unaffordable = 10 * OPENING_MINOR if rng.random() < 0.05 else None
            banks = rng.choice(BANKS) * 2 if rng.random() < 0.15 else rng.sample(BANKS, rng.randint(2, 3))
            transfer = Transfer.between(key, banks, rng, unaffordable)
            self.history.append(transfer)
            rival = self.pool.submit(transfer.submit, rng.choice(self.gateways), 3) if rng.random() < 0.1 else None
            self._submit_with_retries(transfer, rng)
            if rival:
                rival.result()
            if rng.random() < 0.1:
                self._submit_with_retries(rng.choice(self.history), rng)

    def _submit_with_retries(self, transfer, rng):
        """Some clients give up while the outcome is unknown, and some repeat a payment that has been answered."""
        while not self.stopping.is_set():
            answer = transfer.submit(rng.choice(self.gateways), rng.choice((0.3, 1, 1, 3, 15)))
            if rng.random() > {"unknown": 0.8, "abort": 0.3, "commit": 0.1}[answer.outcome]:
                return
            time.sleep(0.1)

    def wait_for_progress(self, payments=10):
        """Waits until that many new payments between all banks are acknowledged."""
        start = len(self.history)

        def progressed():
            count = sum(transfer.acknowledged() and len(transfer.legs) == len(BANKS) for transfer in self.history[start:])
            assert count >= payments, f"payments do not commit: {[transfer.answers[-1:] for transfer in self.history[-12:]]}"
            return True
        eventually(progressed)

    def summary(self):
        answers = Counter(answer.outcome for transfer in self.history for answer in transfer.answers)
        return f"{len(self.history)} payments, with these answers: {dict(answers)}"
