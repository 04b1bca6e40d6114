# SPDX-License-Identifier: GPL-3.0-or-later
"""Cancels payments in every state, disturbs the cluster, and repeats each request. The model is one word for each key: paid or not.

1. After "cancelled", the key moves no money.
2. "Cancelling" ends as cancelled or paid, and "too late" means paid.
3. Retries, lists, the feed and the balances agree.
4. Other keys and other payments of a standing order are not affected.
5. No single user departs from a decision above the threshold.

Guarantee: A cancelled payment is never paid by a retry, an import or the schedule.
"""
import json
import random
import sys
import time
from collections import Counter
from contextlib import contextmanager
from operator import itemgetter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from case import PATIENCE_S, Service
from entries import SERVICE, queue_messages
from hosts.harness import Cluster
from payments.series.bank import Bank
from support.cases import NEW_SEED, argument_parser, report
from support.checks import equal, eventually
from support.failures import FEED_INTERRUPTED, NODE_RESTARTING, STALE_VIEW, TRANSIENT, UNKNOWN_TOKEN
from support.process import reply_of

TODAY, DUE, AFTER_SECOND = "2056-03-01", "2056-03-10", "2056-03-18"
OPENING, OTHER_AMOUNT, HELD_AMOUNT, MEMORY_PAYMENTS = 1000, 1, 500, 40
REASON = "--reason", "fraud"
ANY = "cancelled", "cancelling", "too-late"


class Site(Service):
    """The cluster under test. Only a single daemon has a calendar, and only several hosts have a second gateway."""

    def __init__(self, sandbox, command, client, protocol):
        super().__init__(sandbox, command, client)
        self.sandbox, self.on_hosts = sandbox, isinstance(sandbox, Cluster)
        self.blocks = protocol.startswith("2pc")  # Other protocols finish a payment without its coordinator.

    def insist(self, *arguments, retrying=()):
        return eventually(lambda: self.do(*arguments), PATIENCE_S, retrying=[TRANSIENT, STALE_VIEW, retrying])

    def as_user(self, name, *arguments):
        token = self.directory / f"{name}.token"
        if self.on_hosts:
            return self.sandbox.ctl(*arguments, token=token)
        return self.ctl("--token-file", token, *arguments)

    def await_idle(self):
        def may_commit():  # If a coordinator's log is lost, an attempt that every bank has refused stays open.
            return [row for row in self.do("tx", "list", "--filter", "is:open")["transactions"] if set(row["votes"].values()) != {"NO"}]
        eventually(lambda: equal(may_commit(), []), PATIENCE_S)
        eventually(lambda: self.do("tx", "list", "--limit", 1)["complete"], PATIENCE_S)

    def repair(self):
        def all_up():
            stopped = {name: node.state for name, node in self.client().nodes().items() if node.state != "up"}
            for name, state in stopped.items():
                self.ctl("node", "resume" if state == "suspended" else "start", name)
            return equal(stopped, {})
        self.insist("fault", "clear")
        eventually(all_up, PATIENCE_S, retrying=[TRANSIENT, NODE_RESTARTING, "already up"])  # A restarted host starts its nodes itself.

    def kill(self):
        if not self.on_hosts:
            return self.sandbox.restart()
        primary = self.sandbox.primary()
        primary.kill()
        self.sandbox.primary()
        primary.start()
        self.repair()  # A case may have crashed a bank on another host.
        self.sandbox.wait_until_healthy()

    def evict(self):
        name = f"filler-{time.time_ns()}"
        rows = "".join(f"RESERVE,SHOP,0.01,EUR,{name}-{number}\n" for number in range(2 * MEMORY_PAYMENTS))
        (self.directory / "filler.csv").write_text("debtor_account,creditor_account,amount,currency,end_to_end_id\n" + rows)
        self.do("import", "filler.csv", "--allow-duplicates")

    def remove(self, pattern, *options):
        self.sandbox.stop()
        for file in self.sandbox.data.glob(pattern):
            if not file.name.endswith("lock"):
                file.unlink()
        self.sandbox.start(*options)

    def rebuild_history(self):
        self.remove("payments.sqlite*")

    def disturbances(self):
        return [self.kill] if self.on_hosts else [self.kill, self.evict, self.rebuild_history]


class Payment:
    """Each method in STATES brings it into one state, and returns the answers that a cancellation may then give."""

    def __init__(self, site, key):
        self.site, self.key, self.payer, self.payee = site, key, f"{key}-FROM", f"{key}-TO"
        self.amount, self.options, self.extent, self.client, self.delay = 20, (), (), None, None
        self.paid, self.later_payments = None, 0
        for account, node, balance in (self.payer, "A", OPENING), (self.payee, "B", 0):
            site.insist("account", "open", account, "--node", node, "--balance", balance)

    def request(self, key=None, amount=None):
        return "submit", "--from", self.payer, "--to", self.payee, "--key", key or self.key, "--reference", key or self.key, \
            "--amount", amount or self.amount, *(() if key else self.options)

    def shown(self):
        return eventually(lambda: self.site.do("payment", "show", self.key), PATIENCE_S)

    def await_prepared(self):
        def prepared():
            (row,) = self.site.do("tx", "list", "--filter", f"is:open ref={self.key}")["transactions"] or [None]
            return row and [branch["state"] for branch in self.site.do("tx", "show", row["xid"])["branches"]] == ["prepared"] * 2
        eventually(prepared, PATIENCE_S)

    def store(self, *options):
        self.options = options
        eventually(lambda: self.site.ctl(*self.request()) and self.site.do("payment", "show", self.key), PATIENCE_S,
                   retrying=[TRANSIENT, "held"])
        return ("cancelled",)

    def scheduled(self):
        return self.store("--execution-date", DUE if not self.site.on_hosts else time.strftime("%F", time.gmtime(time.time() + 9**6)))

    def occurrence(self):
        self.extent, self.later_payments = ("--occurrence",), 1
        return self.store("--execution-date", DUE, "--every", "week", "--count", 2)

    def series(self):
        self.extent = ("--series",)
        return self.store("--execution-date", DUE, "--every", "week", "--count", 2)

    def held(self):
        self.amount = HELD_AMOUNT
        return self.store()

    def queued(self):
        self.site.insist("node", "crash", "B")
        payment = {"idempotencyKey": self.key, "refs": {"reference": self.key}, "debtor": {"account": self.payer},
                   "creditor": {"account": self.payee}, "amount": {"minor": self.amount * 100, "currency": "EUR"}}
        request = queue_messages.EnqueueRequest(messages=[{"body": json.dumps({"payment": payment}).encode()}]).SerializeToString()

        def stored():
            client = self.site.client()
            reply = client.channel.unary_unary(f"/{SERVICE.full_name}/Enqueue")(request, 30, client.metadata, wait_for_ready=True)
            return queue_messages.EnqueueReply.FromString(reply).results[0].disposition == queue_messages.DISPOSITION_ACKNOWLEDGE
        eventually(stored, PATIENCE_S)
        self.shown()
        return "cancelled", "cancelling"

    def failed(self):
        self.site.insist("account", "freeze", self.payee, *REASON)
        eventually(lambda: "account frozen" in self.site.ctl(*self.request(), "--wait", "applied").text, retrying=[TRANSIENT, "frozen"])
        self.site.insist("account", "unfreeze", self.payee, *REASON)
        self.site.await_idle()
        return ("cancelled",)

    def admitted(self):
        """It has passed admission, and reaches the banks only after the cancellation. They do not learn that it was aborted."""
        self.site.insist("fault", "add", "drop ABORT always")
        self.delay = self.site.insist("fault", "add", "hold PREPARE always")["id"]
        self.client = self.site.begin(*self.request())
        self.shown()
        return ("cancelled",) if self.site.blocks else ("cancelled", "cancelling")

    def check_late_votes(self):
        """The answer "cancelled" rests on this: a bank never votes YES after it has logged the cancellation."""
        def votes():
            (row,) = self.site.do("tx", "list", "--filter", f"ref={self.key}")["transactions"]
            return {branch["vote"] for branch in self.site.do("tx", "show", row["xid"])["branches"]} & {"YES", "NO"}
        self.site.insist("fault", "clear", self.delay)
        equal(eventually(votes, PATIENCE_S), {"NO"})

    def made(self):
        self.site.insist(*self.request(), "--wait", "applied")
        return ("too-late",)

    def voting(self):
        self.site.insist("fault", "add", "hold YES from A always" if self.site.blocks else "hold PREPARE to A always")
        self.client = self.site.begin(*self.request())
        self.await_prepared() if self.site.blocks else self.shown()
        return ("cancelled",) if self.site.blocks else ("cancelled", "cancelling")

    def stuck(self, when="before"):
        self.site.insist("fault", "add", f"crash {when} force COMMIT at T" if self.site.blocks else "drop YES from A always")
        self.client = self.site.begin(*self.request())
        self.await_prepared() if self.site.blocks else self.shown()
        if self.site.blocks:
            eventually(lambda: self.site.client().nodes()["T"].state == "down", PATIENCE_S)
        return ("cancelling",) if self.site.blocks else ANY

    def stuck_after_commit(self):
        self.stuck("after")
        return ("cancelling", "too-late") if self.site.blocks else ANY

    def stuck_standing_order(self):
        self.options, self.extent, self.later_payments = ("--every", "week", "--count", 2), ("--occurrence",), 1
        return self.stuck()

    STATES = (scheduled, occurrence, series, held, queued, failed, admitted, made, voting, stuck, stuck_after_commit, stuck_standing_order)
    NEED_CALENDAR = occurrence, series, stuck_standing_order
    AT_REST = scheduled, occurrence, series, held, failed, made

    def cancel(self):
        def answered():
            reply = self.site.ctl("payment", "cancel", self.key, *self.extent, *REASON)
            (result,) = reply.json.get("results") or [None]
            assert result, reply
            equal(reply.exit_code, 0 if result["result"] == "cancelled" else 1)
            return result
        result = eventually(answered, PATIENCE_S, retrying=[TRANSIENT, "was not found, but"])
        # The message is read a moment after the answer, so a cancellation may have finished since.
        says = "cancelled" if "was cancelled" in result["customer"] else "cancelling" if "cannot yet confirm" in result["customer"] else "too-late"
        assert says == result["result"] or (result["result"] == "cancelling" and self.shown()["state"] in ("paid", "cancelled")), result
        return result["result"]

    def force_with_four_eyes(self):
        def forced():
            return [branch["node"] for branch in self.site.do("tx", "show", xid)["branches"] if branch["heuristic"] != "none"]
        xid = self.site.do("tx", "list", "--filter", f"is:open ref={self.key}")["transactions"][0]["xid"]
        reply = self.site.as_user("sam", "payment", "cancel", self.key, *self.extent, *REASON, "--force")
        assert "awaits four-eyes approval" in reply.text, reply
        equal((self.site.as_user("sam", "tx", "approve", xid).exit_code, forced()), (1, []))
        equal(self.site.as_user("ben", "tx", "approve", xid).exit_code, 0)
        eventually(lambda: equal(sorted(forced()), ["A", "B"]), PATIENCE_S)

    def settle(self, answer):
        def final():
            state = self.shown()["state"]
            return state in ("paid", "cancelled") and state
        self.paid = eventually(final, PATIENCE_S) == "paid"
        assert self.paid == (answer == "too-late") or answer == "cancelling", (answer, self.paid)

    def retry(self):
        attempts = len(self.site.do("tx", "list", "--filter", f"ref={self.key}")["transactions"])

        def answered():
            reply = self.site.ctl(*self.request())
            assert "PAYMENT_CANCELLED" in reply.text or reply.exit_code == 0, reply
            return reply
        reply = eventually(answered, PATIENCE_S, retrying=TRANSIENT)
        equal((reply.exit_code == 0, reply.json.get("duplicate", False)), (self.paid, self.paid))
        assert len(self.site.do("tx", "list", "--filter", f"ref={self.key}")["transactions"]) <= attempts, "admission has let it through"

    def check_books(self, later=False):
        received = (self.amount * (self.paid + self.later_payments * later) + OTHER_AMOUNT) * 100
        eventually(lambda: equal(self.site.client().balances().get(("B", self.payee)), received), PATIENCE_S)

    def check_state(self):
        eventually(lambda: equal(itemgetter("key", "state")(self.shown()), (self.key, "paid" if self.paid else "cancelled")), PATIENCE_S)


def run_case(site, key, state, rng, seen):
    payment = Payment(site, key)
    allowed = state(payment)
    if state in Payment.AT_REST and site.blocks and rng.random() < 0.5:
        site.insist("node", "crash", "T")
        seen["coordinator down"] += 1
    answer = payment.cancel()
    assert answer in allowed, (answer, allowed)
    if site.blocks and state in (Payment.stuck, Payment.stuck_standing_order) and rng.random() < 0.5:
        payment.force_with_four_eyes()
        seen["forced"] += 1
    if state is Payment.admitted and site.blocks:
        payment.check_late_votes()
    if rng.random() < 0.5:  # The crash comes before the cluster could finish the cancellation.
        site.kill()
    site.repair()
    if payment.client:
        reply_of(payment.client, "", PATIENCE_S)
    site.await_idle()
    payment.settle(answer)
    site.insist(*payment.request(f"{key}-other", OTHER_AMOUNT), "--wait", "applied")
    payment.retry()
    payment.check_books()
    payment.check_state()
    seen[answer] += 1
    return payment


def check_lists_and_feed(site, payments):
    listed = {row["key"] for row in site.do("payment", "list", "--filter", "state:cancelled")["payments"]}
    equal({one.key for one in payments if one.key in listed}, {one.key for one in payments if not one.paid})
    site.insist("subscription", "add", "books", "--since", "start")
    paid = set()

    def agrees():
        for line in site.ctl("publish", "books", "--to", "-", "--once").output.splitlines():
            if "payment.committed" in line:
                paid.add(json.loads(line)["subject"])
        return equal({one.key for one in payments if one.key in paid}, {one.key for one in payments if one.paid}) and paid
    eventually(agrees, PATIENCE_S, retrying=FEED_INTERRUPTED)


def check_all(site, payments, later=False, lost=False):
    site.await_idle()
    for payment in payments:
        if later and "--execution-date" in payment.options:  # That date is now in the past.
            payment.options = payment.options[2:]
        payment.retry()
        payment.check_books(later)
        if not lost:  # Only the coordinator's log has a payment that never started.
            payment.check_state()


def lose_log(site, node, payments):
    site.remove(f"{node}.db*", "--accept-loss", node, "--reason", "the disk has failed")
    for account in ["RESERVE", *(one.payer for one in payments)] if node == "A" else ():
        site.insist("account", "open", account, "--node", "A", "--balance", OPENING, retrying="restoring")
    site.ctl("recovery", "accept", "--reason", "checked")
    check_all(site, [one for one in payments if not one.paid], later=True, lost=node == "T")


@contextmanager
def running_site(arguments):
    timeouts = "--prepare-timeout-ms", 60000
    if arguments.hosts:
        with Cluster(arguments.bin, init_options=("--protocol", arguments.protocol, *timeouts)) as cluster:
            cluster.start()
            yield Site(cluster, cluster.command, lambda: cluster.primary().client, arguments.protocol)
        return
    replicas = ("--faults", 1) if arguments.protocol.startswith(("paxos", "raft")) else ()
    with Bank(arguments.bin, "--protocol", arguments.protocol, *replicas, *timeouts, "--memory-payments", MEMORY_PAYMENTS) as daemon:
        daemon.restart(TODAY)
        yield Site(daemon, lambda *words: [daemon.ctl_program, "--json", *words], lambda: daemon.client, arguments.protocol)
        assert daemon("log", "verify")["whole"]


def set_up(site):
    (site.directory / "rules").write_text(f"rule large 60 amount>={HELD_AMOUNT}\n")
    site.insist("risk", "load", "--allow-weaker-rules", site.directory / "rules", "--reason", "test")
    for account, node in ("RESERVE", "A"), ("SHOP", "B"):
        site.insist("account", "open", account, "--node", node, "--balance", OPENING)
    for name, permissions in ("sam", "resolve,approve"), ("ben", "approve"):
        site.insist("user", "add", name, "--permissions", permissions, "--token-file", site.directory / f"{name}.token")
    site.insist("user", "approval-threshold", "5EUR")
    eventually(lambda: site.as_user("ben", "user", "list").exit_code == 0, retrying=UNKNOWN_TOKEN)


def main():
    by_name = {state.__name__: state for state in Payment.STATES}
    parser = argument_parser(__doc__)
    parser.add_argument("--protocol", default="2pc-pa")
    parser.add_argument("--hosts", action="store_true", help="run on three hosts with etcd")
    parser.add_argument("--states", nargs="+", choices=by_name, default=list(by_name))
    parser.add_argument("--rounds", type=int, default=1, help="how often each state occurs")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    arguments = parser.parse_args()
    report(f"To repeat these cases, pass --seed {arguments.seed}.")
    rng = random.Random(f"{arguments.seed} {arguments.protocol}")
    states = [by_name[name] for name in arguments.states if not (arguments.hosts and by_name[name] in Payment.NEED_CALENDAR)] * arguments.rounds
    rng.shuffle(states)
    with running_site(arguments) as site:
        set_up(site)
        payments, seen = [], Counter()
        for number, state in enumerate(states):
            report(f"K{number:03}: {state.__name__}")
            payments.append(run_case(site, f"K{number:03}", state, rng, seen))
        for disturbance in site.disturbances():
            report(disturbance.__name__)
            disturbance()
            check_all(site, payments)
        check_lists_and_feed(site, payments)
        if not arguments.hosts:
            report("The payments become due.")
            site.sandbox.restart(AFTER_SECOND)
            check_all(site, payments, later=True)
            lose_log(site, rng.choice("AT"), payments)
        report(f"{len(payments)} cases have passed: {dict(seen)}")


if __name__ == "__main__":
    main()
