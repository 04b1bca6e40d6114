# SPDX-License-Identifier: GPL-3.0-or-later
"""A reader keeps books from the default feed, by the rules of the manual, while outcomes are forced, logs are lost and backups are restored."""
import hashlib
import json
import random
import shutil
import sys
from collections import Counter
from itertools import count
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from consumer import VALIDATOR, Consumer
from hosts.harness import running_cluster
from hosts.workload import pay
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.daemon import Daemon
from support.failures import DECISION_PENDING, FEED_INTERRUPTED, STALE_VIEW, TRANSIENT, UNAVAILABLE

ACCOUNTS = {"al": "A", "bo": "A", "cy": "B", "di": "B", "ed": "C"}  # The feed masks each of them as "..".
OPENING = "500.00"


def place(event):
    node, incarnation, lsn, _ = event["position"].split(":")
    return node, int(incarnation), int(lsn)


class Bookkeeper:
    def __init__(self, received, heeds_announcements=True):
        announcements = sorted((event for event in received if "kept" in event["data"] and heeds_announcements), key=lambda event: event["time"])
        self.latest = {event["data"]["node"]: event for event in announcements}
        self.takeover = next((event for event in reversed(announcements) if "nodes" in event["data"]), None)
        self.events = {event["id"]: event for event in sorted(received, key=place) if self.is_valid(event)}

    def is_valid(self, event):
        node, incarnation, lsn = place(event)
        if self.takeover and node not in self.takeover["data"]["nodes"] and event["time"] < self.takeover["time"]:
            return False
        if not (latest := self.latest.get(node)):
            return True
        kept = any(part["first_incarnation"] <= incarnation <= part["last_incarnation"] and lsn <= part["last_lsn"] for part in latest["data"]["kept"])
        return kept or (incarnation >= place(latest)[1] and event["time"] >= latest["time"])

    def balances(self):
        openings, booked = Counter(), Counter()
        for event in self.events.values():
            if "opening_balance" in (data := event["data"]):
                openings[data["account_id"]] = int(data["opening_balance"]["minor"])
            for leg in data["legs"] if event["type"] == "indoubt.branch.booked.v1" else ():
                booked[leg["account_id"]] += int(leg["amount"]["minor"])
        return {account: total for account in {*openings, *booked} if (total := openings[account] + booked[account])}


def account_ids(client, subscription):
    """Only the comparison with the ledger knows which account an id stands for."""
    changes = [event["data"] for event in Consumer().read(client, subscription=subscription).distinct("account.changed")]
    return {(data["node"], data["account"]): data["account_id"] for data in changes}


class Bank(Daemon):
    def set_up(self):
        super().set_up()
        self.numbers = count()
        self.received = []
        for account, node in ACCOUNTS.items():
            self.ctl("account", "open", account, "--node", node, "--holder", account, "--balance", OPENING)
        self.ctl("subscription", "add", "books", "--since", "start")
        self.ctl("subscription", "add", "names", "--since", "start", "--full")
        self.ids = account_ids(self.client, "names")

    def pay(self, payer="al", payee="cy", codes=(0,)):
        number = next(self.numbers)
        self.json("submit", "--from", payer, "--to", payee, "--amount", f"1.{number:02}", "--key", f"key-{number}", "--wait", "applied", codes=codes)
        return f"key-{number}"

    def force(self, outcome, decided, compensate=False):
        """Forces A while the coordinator is down, before or after it has decided to commit."""
        self.ctl("fault", "add", "crash", "after" if decided else "before", *"force COMMIT at T".split())
        key = self.pay(codes=(1,))
        eventually(lambda: self.json("tx", "resolve", key, f"--{outcome}", "--branch", "A", "--reason", "The customer called"), retrying=UNAVAILABLE)
        self.ctl("node", "restart", "T")
        if compensate:
            eventually(lambda: self.json("tx", "compensate", key, "--reason", "It contradicts the decision"), retrying=[UNAVAILABLE, DECISION_PENDING])
        eventually(lambda: equal(self.json("tx", "list", "--filter", "state:in-doubt,blocked")["transactions"], []))

    def lose_log(self, node, replacement=None):
        self.ctl("node", "stop", node)
        for suffix in "", "-wal", "-shm":
            (self.data / f"{node}.db{suffix}").unlink(missing_ok=True)
        for file in replacement.glob(f"{node}.db*") if replacement else ():
            shutil.copy(file, self.data)
        self.ctl("node", "restart", node, "--accept-loss", "--reason", "The disk failed")
        payer = next(account for account in ACCOUNTS if ACCOUNTS[account] != node)
        if not replacement:
            for account in (account for account in ACCOUNTS if ACCOUNTS[account] == node):
                eventually(lambda: self.json("account", "open", account, "--node", node, "--holder", account, "--balance", OPENING), retrying=UNAVAILABLE)
        eventually(lambda: self.pay(payer, next(account for account in ACCOUNTS if ACCOUNTS[account] == node)), retrying=[TRANSIENT, STALE_VIEW])

    def back_up(self):
        name = f"backup-{next(self.numbers)}"
        self.ctl("backup", name)
        return name

    def restored(self, backup):
        name = f"copy-{next(self.numbers)}"
        self.ctl("restore", backup, "--data", name)
        return name

    def restore(self, backup):
        self.restart(self.restored(backup))
        self.ctl("subscription", "resume", "books")

    def check(self):
        def agrees():
            row = next(row for row in self.json("subscription", "list")["subscriptions"] if row["name"] == "books")
            if row["state"] == "blocked":
                self.json("subscription", "rewind", "books", "--to", row["last_error"].split()[-1])
            for line in self.ctl("publish", "books", "--to", "-", "--once").splitlines():
                VALIDATOR.validate(event := json.loads(line))
                self.received.append(event)
            random.Random(len(self.received)).shuffle(self.received)  # The rules must not depend on the order of arrival.
            self.books, self.naive = Bookkeeper(self.received), Bookkeeper(self.received, heeds_announcements=False)
            return equal(self.books.balances(), {self.ids[account]: minor for account, minor in self.client.balances().items() if minor})
        eventually(agrees, retrying=[UNAVAILABLE, FEED_INTERRUPTED, "last common position"])


def account_ids_are_distinct_and_reveal_nothing(bank):
    equal(len(set(bank.ids.values())), len(bank.client.balances()))
    secret = (bank.data / "feed.key").read_text().strip()
    equal(bank.ids["A", "al"], hashlib.sha256(f"{secret}A/al".encode()).hexdigest()[:32])
    bank.check()
    assert sum(event["data"].get("account") == ".." for event in bank.books.events.values()) >= len(ACCOUNTS)
    with Daemon(bank.programs) as other:
        other.ctl("subscription", "add", "names", "--since", "start", "--full")
        equal(set(account_ids(other.client, "names").values()) & set(bank.ids.values()), set())
    (bank.data / "feed.key").write_text("cut off")
    matches("feed.key", bank.run("publish", "books", "--to", "-", "--once", codes=(1, 2)).messages)


def forced_branches_are_booked_once_after_a_repair(bank):
    bank.force("commit", decided=True)
    bank.force("rollback", decided=True, compensate=True)
    bank.force("commit", decided=False)  # The repair does not repeat this booking, because the payment has aborted.
    bank.check()
    equal(bank.naive.balances(), bank.books.balances())
    bank.lose_log("A")
    bank.check()
    equal(bank.naive.balances()[bank.ids["A", "al"]] - bank.books.balances()[bank.ids["A", "al"]], -(100 + 101 + 102))


def a_restore_voids_later_events(bank):
    bank.pay()
    bank.ctl("fault", "add", *"crash after force COMMIT at T".split())
    bank.pay(codes=(1,))  # Both the original and the copy book it, under the same id.
    backup = bank.back_up()
    bank.ctl("node", "restart", "T")
    for _ in range(3):  # The copies have random incarnations, so a later one can have a lower number.
        eventually(bank.pay, retrying=TRANSIENT)
        bank.ctl("account", "set", "bo", "--overdraft", "1.00", "--reason", "The customer asked")
        bank.check()
        bank.restore(backup)
        bank.check()
        assert bank.naive.balances() != bank.books.balances()
    equal(Counter(event["type"] for event in bank.books.events.values())["indoubt.payment.committed.v1"], 2)
    bank.ctl("subscription", "rewind", "books", "--to", "start")
    bank.check()


def a_copy_that_ran_beside_the_original_takes_over(bank):
    copy = bank.restored(bank.back_up())
    beside = bank.launch("--hidden", data=bank.directory / copy, name="copy")
    beside.wait_for_line("{")
    bank.pay()
    bank.lose_log("A")  # This announcement is later than those of the copy's first start.
    bank.check()
    beside.stop()
    bank.restart(copy)
    bank.ctl("subscription", "resume", "books")
    eventually(bank.pay, retrying=TRANSIENT)
    bank.check()


def add_a_bank(bank):
    bank.ctl("cluster", "apply", bank.data, "--bank", "D=DONAATW1:Donau Credit", "--yes")
    bank.restart()
    bank.ctl("account", "open", "fay", "--node", "D", "--holder", "fay", "--balance", OPENING)
    bank.ids |= account_ids(bank.client, "names")


def a_bank_that_was_added_after_the_backup_is_void(bank):
    backup = bank.back_up()
    add_a_bank(bank)
    bank.pay("fay", "cy")
    bank.check()
    bank.restore(backup)
    bank.check()


def a_subscription_that_is_added_again_learns_of_the_takeover(bank):
    bank.ctl("subscription", "remove", "books")
    copy = bank.restored(bank.back_up())
    bank.ctl("subscription", "add", "books", "--since", "start")
    add_a_bank(bank)
    bank.check()
    bank.restart(copy)
    bank.ctl("subscription", "add", "books", "--since", "start")
    bank.check()


def backups_can_be_restored_in_any_order(bank):
    """Each copy is backed up too, so the later backups belong to different histories."""
    backups = []
    for earlier in None, None, 0, 1, 2, 0, 3, 4:
        if earlier is not None:
            bank.restore(backups[earlier])
        eventually(bank.pay, retrying=TRANSIENT)
        bank.check()
        backups.append(bank.back_up())
        bank.pay()
        bank.check()


def random_history(bank):
    dice, backups = random.Random(70), [bank.back_up()]
    steps = [lambda: bank.force("commit", decided=True), lambda: bank.force("commit", decided=False, compensate=True),
             lambda: backups.append(bank.back_up()), lambda: bank.restore(backups[-1]), lambda: bank.lose_log("A"),
             lambda: bank.lose_log("A", bank.directory / bank.restored(backups[-1])), bank.restart]
    for step in dice.sample(2 * steps, 2 * len(steps)):
        eventually(lambda: bank.pay(*dice.sample(list(ACCOUNTS), 2)), retrying=TRANSIENT)
        if dice.random() < 0.7:
            bank.check()
        step()
    bank.check()


def gateways_and_backups_share_the_ids(cluster):
    eventually(lambda: matches('already exists|"position"', cluster.ctl("subscription", "add", "names", "--since", "start", "--full").text),
               retrying=UNAVAILABLE)
    first = cluster.primary()
    pay(first.client, "one")
    ids = eventually(lambda: account_ids(first.client, "names"))
    cluster.retry("backup", "backup")
    key = (cluster.directory / "backup/feed.key").read_text()
    other = cluster.standby()
    other.kill()
    (other.data / "gateway/feed.key").unlink()  # It starts with a new key, and must replace that.
    other.start()
    cluster.wait_until_healthy()
    first.kill()
    equal(cluster.primary(), other)
    eventually(lambda: equal(account_ids(other.client, "names"), ids))
    equal((other.data / "gateway/feed.key").read_text(), key)


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [gateways_and_backups_share_the_ids]),
              daemon=(Bank, [account_ids_are_distinct_and_reveal_nothing, forced_branches_are_booked_once_after_a_repair, a_restore_voids_later_events,
                             a_copy_that_ran_beside_the_original_takes_over, a_bank_that_was_added_after_the_backup_is_void,
                             a_subscription_that_is_added_again_learns_of_the_takeover, backups_can_be_restored_in_any_order, random_history]))
