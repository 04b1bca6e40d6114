# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses the cluster while one of its hosts is dead, cut off or out of date."""
import itertools
import sys
import xml.etree.ElementTree as ElementTree
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from decimal import Decimal
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.network import Namespaces
from hosts.operations_test import replace_etcd
from hosts.workload import DAEMON_OPTIONS, OPENING_MINOR, pay
from support.api import grpc
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.failures import STALE_VIEW, TRANSIENT, UNAVAILABLE
from support.ports import free_port
from support.requirements import require


@contextmanager
def running(programs, *init_options, **options):
    with Cluster(programs, init_options=init_options, daemon_options=DAEMON_OPTIONS, **options) as cluster:
        cluster.start()
        yield cluster


class Teller:
    """Makes payments with keys, so that it can repeat them, and counts what its customers should have."""

    def __init__(self, cluster):
        self.cluster, self.changes = cluster, Counter()

    def submit(self, key, *arguments):
        return self.cluster.retry("submit", "--key", key, "--wait", "applied", *arguments).json

    def move(self, payer, payee, euros):
        self.changes.update({payer: -100 * euros})
        self.changes.update({payee: 100 * euros})

    def transfer(self, key, payer, payee, euros):
        self.move(payer, payee, euros)
        return self.submit(key, "--from", payer, "--to", payee, "--amount", euros)

    def authorise(self, key, payer, payee, euros, *options):
        self.submit(key, "--type", "card-authorise", "--from", payer, "--to", payee, "--amount", euros, *options)

    def follow(self, kind, original, *options, number=1):
        return self.submit(f"{original}/after/{number}", "--type", kind, "--of", original, *options)

    def check(self):
        found = {account: minor - OPENING_MINOR for (_, account), minor in self.cluster.primary().client.balances().items()}
        return equal({account: found[account] for account in self.changes}, dict(self.changes))


def requests_need_only_their_banks(cluster, victim):
    """A capture of 1 EUR costs the payee one cent. It is too small for the scheme's fee, which the bank C would receive."""
    dead, = (node for node in victim.nodes if node in "ABC")
    first, second = (bank for bank in "ABC" if bank != dead)
    payer, payee, closing, teller = f"{first}-000001", f"{second}-000001", f"{second}-000002", Teller(cluster)
    for key in "to-return", "to-return-too":
        teller.transfer(key, payer, payee, 7)
    teller.transfer("with-dead", payer, f"{dead}-000001", 5)
    for key in "to-capture", "to-refund":
        teller.authorise(key, payer, payee, 1)
    teller.authorise("to-release", payer, f"{dead}-000001", 20)
    teller.follow("card-capture", "to-refund")
    teller.changes[payee] -= 2  # the fees of both captures
    teller.authorise("to-expire", payer, payee, 30, "--expires", "15s")
    victim.kill()
    eventually(lambda: not cluster.primary().client.hosts()[victim.name].reachable)

    teller.follow("return", "to-return", "--code", "AC04")
    teller.move(payee, payer, 7)
    teller.follow("card-capture", "to-capture")
    teller.move(payer, payee, 1)
    teller.follow("card-release", "to-release")
    teller.follow("refund", "to-refund/after/1")
    matches("no amount remains", cluster.ctl("submit", "--type", "refund", "--of", "to-refund/after/1", "--amount", 1))
    matches("exit_code=1.*unreachable", cluster.ctl("submit", "--type", "return", "--of", "with-dead", "--code", "AC04"))
    teller.submit("own", "--type", "return", "--of", "to-return-too", "--code", "AC04")
    teller.move(payee, payer, 7)
    teller.transfer("during", payer, payee, 3)
    teller.submit("own-return", "--type", "return", "--of", "during", "--code", "AC04")
    teller.move(payee, payer, 3)

    cluster.retry("account", "close", closing, "--to", payee, "--reason", "moved away")
    teller.move(closing, payee, OPENING_MINOR // 100)
    eventually(teller.check)  # The authorisation has expired.
    cluster.retry("account", "statement", payer, "--day", "today", "--output", "statement.xml")
    balances = {one.findtext(".//{*}Cd"): one.findtext("{*}Amt") for one in ElementTree.parse(cluster.directory / "statement.xml").iterfind(".//{*}Bal")}
    assert Decimal(OPENING_MINOR + teller.changes[payer]).scaleb(-2) in map(Decimal, balances.values()), balances

    victim.start()
    cluster.wait_until_healthy()
    eventually(teller.check)


def risk_rules_stay_in_force(cluster):
    teller, victim = Teller(cluster), cluster.primary()
    dead, = (node for node in victim.nodes if node in "ABC")
    first, second = (bank for bank in "ABC" if bank != dead)
    known = f"{second}-000010"
    for payer in f"{first}-000010", f"{dead}-000010":
        teller.transfer(f"known-{payer}", payer, known, 1)
    (cluster.directory / "rules").write_text("rule new 50 payee.paid-before:0 amount<100\nrule large 100 payee.paid-before:0 amount>=100\n"
                                             "rule busy 50 payer.attempts-1h>100\n")
    cluster.retry("risk", "load", "rules", "--reason", "a test")
    victim.kill()
    eventually(lambda: matches("unreachable", cluster.retry("risk", "list").json["incomplete"]))
    attempts = itertools.count()

    def submit(payer, payee, euros):
        key = f"risk-{next(attempts)}"

        def answered():
            reply = cluster.ctl("submit", "--key", key, "--reference", key, "--from", payer, "--to", payee, "--amount", euros, "--wait", "applied")
            assert reply.json.get("held") or reply.exit_code == 0, reply
            return key, bool(reply.json.get("held"))
        return eventually(answered, retrying=[TRANSIENT, STALE_VIEW])

    held = lambda: {row["key"] for row in cluster.retry("review", "list").json["held"]}
    equal(submit(f"{first}-000010", known, 2)[1], False)
    teller.move(f"{first}-000010", known, 2)
    new, was_held = submit(f"{first}-000010", f"{second}-000011", 2)
    assert was_held
    usual, hidden_new, hidden_large = (submit(f"{dead}-000010", *rest)[0] for rest in [(known, 500), (f"{second}-000011", 2), (f"{second}-000012", 500)])
    eventually(lambda: equal(held(), {new, usual, hidden_new, hidden_large}))
    alerts = lambda: [row["name"] for row in cluster.ctl("alerts").json["alerts"]]
    eventually(lambda: "risk-history.cluster" in alerts())

    victim.start()
    teller.move(f"{dead}-000010", known, 500)
    eventually(lambda: teller.check() and equal(held(), {new, hidden_new}))
    eventually(lambda: "risk-history.cluster" not in alerts())
    eventually(lambda: matches(f"{hidden_new} again.*score 50: new", cluster.retry("audit").json))
    matches("cancelled", cluster.retry("payment", "show", hidden_large))
    equal(cluster.retry("risk", "try").json["all"]["good"], 0)


def an_interrupted_follow_up_is_not_overtaken(cluster):
    """No bank hears of the follow-up, so only its coordinator knows that it may still commit."""
    teller, victim = Teller(cluster), cluster.hosts["h3"]

    def interrupted(key):
        cluster.retry("fault", "clear")
        cluster.activate("T3")
        teller.transfer(key, "A-000001", "B-000001", 10)
        cluster.retry("fault", "add", "drop PREPARE from T3 always")
        cluster.retry("submit", "--type", "return", "--of", key, "--code", "AC04", "--amount", 4, "--key", f"own-{key}", "--wait", "none")
        begun, = eventually(lambda: cluster.primary().client.rows("ListTransactions", "transactions", filter=f"ref:own-{key}"))
        return begun.xid.coordinator == "T3" and key

    keys = (f"original-{number}" for number in itertools.count())
    key = eventually(lambda: interrupted(next(keys)))
    victim.kill()
    eventually(lambda: not cluster.primary().client.hosts()["h3"].reachable)
    following = "submit", "--type", "return", "--of", key, "--code", "AC04", "--amount", 1
    matches("exit_code=1.*unreachable", cluster.ctl(*following))
    victim.start()
    cluster.retry(*following, "--pay-again", retrying="was submitted concurrently")


def the_primarys_host_is_dead(cluster):
    requests_need_only_their_banks(cluster, cluster.primary())


def the_standbys_host_is_dead(cluster):
    requests_need_only_their_banks(cluster, cluster.standby())


def the_third_host_is_dead(cluster):
    requests_need_only_their_banks(cluster, cluster.hosts["h3"])


def remove_a_user_without_the_standby(cluster):
    """Then stops the primary and empties etcd. Returns the two gateways, and a function that pays as that user."""
    primary, standby = cluster.primary(), cluster.standby()
    cluster.retry("user", "add", "Ana", "--permissions", "act", "--token-file", "ana.token")
    eventually(lambda: "Ana" in (standby.data / "gateway/people.json").read_text() if (standby.data / "gateway/people.json").exists() else False)
    standby.stop()
    cluster.retry("user", "remove", "Ana")
    third = cluster.hosts["h3"].data / "known-writes"
    version = int((primary.data / "gateway/settings-version").read_text())
    varint = bytes(version >> shift & 127 | (128 if version >> shift + 7 else 0) for shift in range(0, version.bit_length(), 7))
    eventually(lambda: varint in third.read_bytes())
    primary.stop()
    replace_etcd(cluster)
    bank = next(node for node in standby.nodes if node in "ABC")
    payment = "submit", "--from", f"{bank}-000001", "--to", "C-000001", "--amount", 1, "--pay-again"
    return primary, standby, partial(cluster.ctl, *payment, token=cluster.directory / "ana.token")


def a_removed_user_stays_removed(cluster):
    primary, standby, pay_as_ana = remove_a_user_without_the_standby(cluster)
    standby.start()
    eventually(lambda: matches("lacks the latest change", (reply := pay_as_ana())) and reply.exit_code != 0, retrying=UNAVAILABLE)
    eventually(lambda: matches("no-primary.cluster", cluster.ctl("alerts")))
    primary.start()
    cluster.wait_until_healthy()
    for gateway in cluster.gateways:
        eventually(lambda: matches("UNAUTHENTICATED", pay_as_ana(via=gateway.name)), retrying=UNAVAILABLE)
        # The list of the former primary follows a moment after the hand-over.
        eventually(lambda: "Ana" not in str(cluster.retry("user", "list", via=gateway.name).json["people"]))
    equal(cluster.retry("tx", "list").json["transactions"], [])


def a_takeover_gives_up_the_lost_change(cluster):
    _, standby, pay_as_ana = remove_a_user_without_the_standby(cluster)
    standby.start("--take-over")
    eventually(lambda: matches("people.json is not the version that was saved last", pay_as_ana()), retrying=UNAVAILABLE)
    cluster.retry("recovery", "accept", "people.json", "--reason", "Ana may stay")
    eventually(lambda: matches("exit_code=0", pay_as_ana()), retrying=[TRANSIENT, STALE_VIEW])
    standby.stop()
    standby.start()
    eventually(lambda: matches("exit_code=0", pay_as_ana()), retrying=[TRANSIENT, STALE_VIEW])


def a_primary_that_reaches_only_etcd_is_replaced(cluster):
    isolated, standby = cluster.primary(), cluster.standby()
    for other in set(cluster.hosts.values()) - {isolated}:
        for ports in "7401", "7404-7430":
            cluster.network.drop(isolated, other, ports)
            cluster.network.drop(other, isolated, ports)
    banks = [bank for bank in "ABC" if bank not in isolated.nodes]
    history = [pay(standby.client, f"isolated-{number}", banks) for number in range(6)]
    assert standby.client.hosts()[standby.name].primary
    cluster.network.heal()
    cluster.wait_until_healthy()
    equal(cluster.primary(), standby)
    verify(cluster, history)


def a_restarted_gateway_does_not_reopen_a_payment_of_a_deposed_leader(cluster):
    def leader():
        return eventually(lambda: next((name for name, node in cluster.primary().client.nodes().items() if node.leads_term), None))

    history = [pay(cluster.primary().client, "before")]
    cluster.retry("fault", "add", "drop PREPARE always")
    deposed = leader()
    cluster.retry("submit", "--from", "A-000001", "--to", "B-000001", "--amount", 1, "--key", "abandoned", "--wait", "none")
    cluster.retry("node", "stop", deposed)
    cluster.retry("fault", "clear")
    history.append(pay(cluster.primary().client, "after"))
    # This gateway sees neither the start of the deposed leader nor an election.
    gateway = next(host for host in cluster.gateways if deposed not in host.nodes)
    while (current := leader()) in gateway.nodes:
        cluster.retry("node", "restart", current)
    cluster.retry("node", "start", deposed)
    history.append(pay(cluster.primary().client, "later"))
    verify(cluster, history)
    gateway.kill()
    gateway.start()
    cluster.wait_until_healthy()
    verify(cluster, history)


@contextmanager
def etcd_behind_refusing_members(programs):
    """The first two endpoints answer as a learner of etcd 3.6 does, and as a member that lags in applying its log."""
    require("etcd")

    class Refusing(grpc.GenericRpcHandler):
        def __init__(self, code, text):
            self.calls, self.status = 0, (code, text)
            self.server = grpc.server(ThreadPoolExecutor(4), [self])
            self.address = f"127.0.0.1:{self.server.add_insecure_port('127.0.0.1:0')}"
            self.server.start()

        def service(self, _):
            self.calls += 1
            return grpc.unary_unary_rpc_method_handler(lambda _, context: context.abort(*self.status))

    members = (Refusing(grpc.StatusCode.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
               Refusing(grpc.StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests"))
    real, peer = (f"127.0.0.1:{free_port()}" for _ in range(2))
    endpoints = ",".join([*(member.address for member in members), real])
    with Cluster(programs, etcd=False, init_options=("--etcd-endpoint", endpoints), daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.spawn("etcd", ["etcd", f"--listen-client-urls=http://{real}", f"--advertise-client-urls=http://{real}", f"--listen-peer-urls=http://{peer}"])
        cluster.start()
        yield cluster, members


def the_client_tries_the_next_member(fixture):
    cluster, members = fixture
    verify(cluster, [pay(cluster.primary().client, "paid")])
    assert all(member.calls > 0 for member in members)
    matches("not supported for learner", cluster.ctl("cluster", "check"))


if __name__ == "__main__":
    DEAD_HOSTS = [the_primarys_host_is_dead, the_standbys_host_is_dead, the_third_host_is_dead, risk_rules_stay_in_force]
    run_parts(__doc__, **{"etcd-2pc": (running, [*DEAD_HOSTS, an_interrupted_follow_up_is_not_overtaken]),
                           "raft-2pc": (lambda programs: running(programs, "--protocol", "raft-2pc"),
                                        [*DEAD_HOSTS, a_restarted_gateway_does_not_reopen_a_payment_of_a_deposed_leader])},
              settings=(running, [a_removed_user_stays_removed, a_takeover_gives_up_the_lost_change]),
              isolation=(lambda programs: running(programs, network=Namespaces()), [a_primary_that_reaches_only_etcd_is_replaced]),
              etcd=(etcd_behind_refusing_members, [the_client_tries_the_next_member]))
