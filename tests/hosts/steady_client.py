# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that starts ten plain transfers a second over HTTP as the owner, and five as an application, and repeats none.

The alerts that fired are read from the logs.
"""
import itertools
import random
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from hosts.node_log import read_log
from hosts.workload import ACCOUNTS, Answer, Transfer, xid_text
from support.api import events
from support.cases import report
from support.connect import post

APPLICATION_PREFIX = "app~steady/"
# The arguments of indoubtctl that add the application. It pays from bank A.
ADD_APPLICATION = ("application", "add", "steady", "--pay", "--daily", "90000000.00EUR",
                   "--accounts", ",".join(f"A-{number + 1:06}" for number in range(ACCOUNTS)))


class SteadyClient:
    """Runs for the duration of a `with` block. `url` and `banks` may be changed meanwhile. `suffixes` has the @BIC of external banks.

    The application submits the transfers whose keys have its prefix.
    """

    def __init__(self, url, token, application_token, name, banks="ABC", suffixes=None):
        self.application_token = application_token
        self.url, self.token, self.name, self.banks, self.suffixes = url, token, name, banks, suffixes or {}
        self.history, self.longest_s, self.calls, self.long_pauses = [], 0, [], []
        self.stopping, self.pool = threading.Event(), ThreadPoolExecutor(300)

    def __enter__(self):
        self.starter = self.pool.submit(self._run)
        return self

    def __exit__(self, *_):
        self.stopping.set()
        self.starter.result()
        self.pool.shutdown()
        for call in self.calls:
            call.result()

    def _run(self):
        for count in itertools.count():
            if self.stopping.wait(0.1):
                return
            rng = random.Random(key := f"{self.name}-{count}")
            self._start(Transfer.between(key, rng.sample(self.banks, 2), rng))
            if count % 2 == 0:  # At this rate, a busy machine can stall for three seconds before the application has 16 calls in progress.
                self._start(Transfer.between(APPLICATION_PREFIX + key, "A" + rng.choice(self.banks.replace("A", "")), rng))

    def _start(self, transfer):
        self.history.append(transfer)
        self.calls.append(self.pool.submit(self.submit, transfer))

    def submit(self, transfer, wait="WAIT_DECIDED"):
        key = transfer.key.removeprefix(APPLICATION_PREFIX)
        token = self.token if key == transfer.key else self.application_token
        (payer, _), (payee, minor) = (({"account": account + self.suffixes.get(bank, "")}, minor) for (bank, account), minor in transfer.legs.items())
        payment = {"idempotencyKey": key, "debtor": payer, "creditor": payee, "amount": {"minor": minor, "currency": "EUR"}}
        began, called_ns = time.monotonic(), time.time_ns()
        try:
            status, reply = post(self.url, "Submit", {"payment": payment, "wait": wait}, f"Bearer {token}")
        except OSError as error:
            status, reply = 0, repr(error)
        outcome = {"OUTCOME_COMMIT": "commit", "OUTCOME_ABORT": "abort"}.get(reply.get("outcome"), "unknown") if status == 200 else "unknown"
        xid = xid_text(events.Xid(**{name: value if name == "coordinator" else int(value) for name, value in reply["xid"].items()})) if outcome == "commit" else ""
        transfer.answers.append(Answer(outcome, xid, f"{status} {reply}", called_ns))
        self.longest_s = max(self.longest_s, time.monotonic() - began)
        return transfer.answers[-1]

    def waiting(self, prefix):
        """The number of unanswered calls whose keys have the prefix."""
        return sum(one.key.startswith(prefix) and not one.answers for one in list(self.history))

    def switch_to(self, url):
        """Returns when the calls to the previous address have been answered."""
        self.url = url
        for call in list(self.calls):
            call.result()

    @contextmanager
    def pause(self, name):
        """Payments may fail only during a pause of eight seconds or more, as on an overloaded machine."""
        began_ns = time.time_ns()
        yield
        seconds = (time.time_ns() - began_ns) / 1e9
        report(f"{name} paused for {seconds:.1f} s")
        if seconds >= 8:
            self.long_pauses.append(range(began_ns, time.time_ns()))

    def failures(self, without=None):
        return [(transfer.key, transfer.answers) for transfer in self.history
                if not transfer.acknowledged() and all(bank != without for bank, _ in transfer.legs)
                and not any(transfer.answers[0].called_ns in pause for pause in self.long_pauses)]


def fired_alerts(folders):
    """The names of the alerts that the logs in these data directories have."""
    notes = (str(event.record.order) for folder in folders for path in folder.glob("*.db") if re.fullmatch(r"[A-Z]\d?", path.stem) for event in read_log(path))
    return {name for note in notes for name in re.findall(r'rule: "([^"]+)"', note)}
