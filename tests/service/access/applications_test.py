# SPDX-License-Identifier: GPL-3.0-or-later
"""The grants, keys, daily totals and call limits of applications."""
import http.client
import json
import sys
import time
from base64 import b64encode
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from urllib.parse import urlsplit

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import running_cluster
from payments.series.bank import Bank
from support.api import Client, events, grpc
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH, post
from support.failures import TRANSIENT, UNKNOWN_TOKEN

TODAY, TOMORROW, NEXT_WEEK, NEXT_YEAR = "2056-01-31", "2056-02-01", "2056-02-08", "2057-01-31"
OVER_TOTAL, OUTSIDE = "DAILY_TOTAL_EXCEEDED", "OUTSIDE_GRANT"


def euros(amount):
    return {"minor": amount * 100, "currency": "EUR"}


def transfer(key, amount, payer="ANNA", payee="SHOP", **fields):
    return {"idempotency_key": key, "debtor": {"account": payer}, "creditor": {"account": payee}, "amount": euros(amount)} | fields


def collector(limit=100, daily=100, accounts=("SHOP",), **fields):
    return {"name": "shop", "role": "ROLE_COLLECT", "accounts": [{"account": one} for one in accounts], "limit": euros(limit),
            "daily": euros(daily), "rate": 100_000} | fields


PAYER = {"name": "payouts", "role": "ROLE_PAY", "accounts": [{"account": "SHOP"}], "rate": 100_000}


class Caller:
    """The owner's token is read at each call, because it changes with a restart."""

    def __init__(self, bank, token=None):
        self.bank, self.token = bank, token

    def __call__(self, method, **fields):
        """Returns the reply. An error has the key `error`, with its reason code."""
        status, reply = post(self.bank.ready["http"], method, fields, f"Bearer {self.token or self.bank.owner_token}")
        if status != 200:
            details = reply["details"][0]["debug"]
            reply["error"] = details.get("metadata", {}).get("cause", details["reason"])
        return reply

    def submit(self, payment):
        """Returns the reason code of an error, or else the status, such as "PAID"."""
        reply = self("Submit", payment=payment, wait="WAIT_APPLIED")
        return reply.get("error") or reply.get("status", "").removeprefix("PAYMENT_STATUS_")

    def pay(self, *arguments, **fields):
        return self.submit(transfer(*arguments, **fields))

    def follow(self, key, kind, original, amount=None):
        return self.submit({"idempotency_key": key, "type": kind, "follows": original} | ({"amount": euros(amount)} if amount else {}))


class Market(Bank):
    def change(self, change, application, **fields):
        return Caller(self)("ChangeApplication", change=f"CHANGE_{change}", application=application, actor="ana", **fields)

    def add(self, application, **fields):
        reply = self.change("ADD", application, **fields)
        assert "token" in reply, reply
        return Caller(self, reply["token"])

    def set(self, application):
        assert "error" not in (reply := self.change("SET", application)), reply

    def review(self, decision, key):
        self("--as", "ben", "review", decision, key, "--reason", "test")


@contextmanager
def market(programs):
    with Market(programs, "--http", "127.0.0.1:0", "--memory-payments", 8, "--prepare-timeout-ms", 60_000) as bank:
        bank.restart(TODAY)
        for account, node, balance in ("ANNA", "A", 10_000), ("POOR", "A", 7), ("SHOP", "B", 1000), ("RIVAL", "C", 1000):
            bank.open(account, node, balance)
        yield bank


def concurrent_payments_and_retries_fill_the_daily_total_exactly(bank):
    shop = bank.add(collector(limit=10))
    equal(shop.pay("large", 11), "PAYMENT_LIMIT_EXCEEDED")
    equal([shop.pay(f"poor-{number}", 10, payer="POOR") for number in range(12)], ["FAILED"] * 12)
    keys = [f"order-{number // 2}" for number in range(48)]
    with ThreadPoolExecutor(12) as pool:
        list(pool.map(lambda key: shop.pay(key, 10), keys))
    for _ in range(2):
        equal(Counter(shop.pay(key, 10) for key in sorted(set(keys))), {"PAID": 10, OVER_TOTAL: 14})
        bank.expect_balances({"SHOP": 110_000})
        bank.restart()
    paid = [key for key in sorted(set(keys)) if shop.pay(key, 10) == "PAID"]
    equal(shop.follow("back", "return", paid[0]), "PAID")
    equal(shop.pay("after-the-return", 1), OVER_TOTAL)

    bank.restart(TOMORROW)
    equal([shop.pay(key, 10) for key in paid[1:]], ["PAID"] * 9)
    equal([shop.pay(f"new-{number}", 10) for number in range(11)], ["PAID"] * 10 + [OVER_TOTAL])
    bank.expect_balances({"SHOP": 119_000})


def held_and_undecided_payments_count_until_they_are_unpaid(bank):
    bank.load_rules("rule large 60 amount>=60\n")
    shop = bank.add(collector())
    equal(shop.pay("held", 60), "HELD")
    for _ in range(2):
        equal([shop.pay("more", 50), shop.pay("held", 60), shop.follow("back", "return", "held")], [OVER_TOTAL, "HELD", "HELD_FOR_REVIEW"])
        bank.restart(TOMORROW)
    equal(shop.pay("more", 50), OVER_TOTAL)
    bank.review("reject", "app~shop/held")
    equal(shop.pay("more", 50), "PAID")

    bank("fault", "add", "crash after force COMMIT at T")
    shop.pay("interrupted", 50)
    bank("node", "restart", "T")
    bank.expect_balances({"SHOP": 110_000})
    equal(shop.pay("one-too-many", 1), OVER_TOTAL)


def capturing_a_held_authorisation_says_so(bank):
    bank.load_rules("rule large 60 amount>=60\n")
    owner, capture = Caller(bank), {"idempotency_key": "capture", "type": "card-capture", "follows": "card"}
    equal(owner.pay("card", 60, type="card-authorise"), "HELD")
    reply = owner("Submit", payment=capture)
    matches("held for review", reply["message"])
    equal(reply["error"], "HELD_FOR_REVIEW")
    bank.review("release", "card")
    bank.expect_balances({"A/reserved": 6000})
    eventually(lambda: equal(owner.submit(capture), "PAID"), retrying="FAILED_PRECONDITION")


def a_retry_is_answered_after_the_grant_has_shrunk(bank):
    shop = bank.add(collector())
    equal([shop.pay("paid", 50), shop.pay("failed", 50, payer="POOR")], ["PAID", "FAILED"])
    for grant, refusal in (collector(limit=1), "PAYMENT_LIMIT_EXCEEDED"), (collector(daily=1), OVER_TOTAL), (collector(accounts=["RIVAL"]), OUTSIDE):
        bank.set(grant)
        equal([shop.pay("paid", 50), shop.pay("paid", 49), shop.pay("failed", 50)], ["PAID", "KEY_REUSED", refusal])
    bank.expect_balances({"SHOP": 105_000})


def every_debit_obeys_the_role(bank):
    shop, payouts = bank.add(collector(daily=1000)), bank.add(PAYER)
    bank.add(collector(name="rival", accounts=["RIVAL"]))
    for payer, payee in ("SHOP", "ANNA"), ("RIVAL", "SHOP"), ("ANNA", "POOR"), ("ANNA", "NOBODY"):
        equal(shop.pay("wrong", 1, payer, payee), OUTSIDE)
    equal([payouts.pay("wrong", 1), payouts.pay("wrong", 1, "NOBODY"), shop.pay("wrong", 1, type="deposit")], [OUTSIDE] * 3)
    equal([shop.pay("order", 30), payouts.pay("order", 20, "SHOP", "ANNA"), shop.follow("back", "return", "order", 5)], ["PAID"] * 3)
    equal(payouts.follow("undo", "return", "order"), OUTSIDE)

    (bank.directory / "types").write_text("transfer debit payee amount; credit payer amount\n")
    bank("type", "load", "types", "--reason", "test")
    equal([shop.pay("reversed", 1), payouts.pay("reversed", 1, "SHOP", "ANNA")], [OUTSIDE] * 2)
    equal(shop.pay("order", 30), "PARTLY_REFUNDED")
    bank.expect_balances({"SHOP": 100_500, "ANNA": 999_500, "RIVAL": 100_000})


def replies_and_errors_reveal_nothing_about_the_customer(bank):
    shop = bank.add(collector())
    equal(Caller(bank).pay("foreign", 1), "PAID")
    refused = shop("Submit", payment=transfer("poor", 50, "POOR"), wait="WAIT_APPLIED")
    equal((refused["refusal"], refused["text"]), ("REFUSAL_INSUFFICIENT_FUNDS", "insufficient funds"))
    equal(shop.pay("order", 9, metadata={"cart": "17"}), "PAID")
    equal(Caller(bank).submit({"idempotency_key": "app~shop/order/after/1", "type": "return", "follows": "app~shop/order", "amount": euros(1),
                               "refs": {"reference": "SECRET"}, "metadata": {"case": "SECRET"}}), "PAID")
    story = shop("GetPayment", idempotency_key="order")
    equal({name: story["payment"]["payment"].get(name) for name in ("idempotencyKey", "metadata", "debtor")},
          {"idempotencyKey": "order", "metadata": {"cart": "17"}, "debtor": None})
    equal((story["payment"]["payment"]["creditor"]["account"], story["status"]), ("SHOP", "PAYMENT_STATUS_PARTLY_REFUNDED"))
    assert story["hasEveryPayment"]
    equal([(row["payment"]["idempotencyKey"], row["payment"]["follows"]) for row in story["followUps"]], [("order/after/1", "order")])
    equal(shop("GetPayment", idempotency_key="foreign"), shop("GetPayment", idempotency_key="missing"))
    foreign, missing = (shop("Submit", payment={"idempotency_key": "back", "type": "return", "follows": key}) for key in ("foreign", "missing"))
    equal(foreign, missing)
    equal([missing["message"], shop("GetPayment", idempotency_key="missing")["message"]], ["no payment of this application has this key"] * 2)
    equal(shop("Submit", payment=transfer("unknown", 1, "NOBODY"))["message"], "an account of the payment does not exist")
    equal([row["account"] for row in shop("ListAccounts")["accounts"]], ["SHOP"])
    feed = eventually(lambda: len(found := shop("ListEvents")["events"]) == 3 and found)
    equal(sorted(event["subject"] for event in feed), ["order", "order/after/1", "poor"])
    everything = json.dumps([refused, story, shop("GetPayment", idempotency_key="poor"), feed])
    for secret in "SECRET", "Anna", "Poor", "7.00", "app~", "foreign":
        assert secret not in everything, f"{secret} is in {everything}"
    for method, fields in ("GetPayment", {"text": "foreign"}), ("ListAccounts", {"filter": "ANNA"}), ("GetInfo", {}), \
            ("Submit", {"payment": transfer("dated", 1, execution_date=TOMORROW)}):
        equal(shop(method, **fields)["error"], "PERMISSION_DENIED")
    eventually(lambda: matches(r"shop .*GetInfo", bank.ctl("audit")))


def an_authorisation_expires_by_default_and_can_be_captured(bank):
    shop = bank.add(collector())
    for key in "captured", "forgotten", "forgotten":
        equal(shop.pay(key, 40, type="card-authorise"), "AUTHORISED")
    expiry = int(shop("GetPayment", idempotency_key="forgotten")["payment"]["payment"]["expiresAtNs"])
    equal(time.strftime("%F", time.gmtime(expiry / 1e9)), "2056-02-07")
    equal(shop.pay("long", 1, type="card-authorise", expires_at_ns=expiry + 24 * 86_400 * 10**9), "INVALID_ARGUMENT")
    equal(shop.pay("third", 40, type="card-authorise"), OVER_TOTAL)
    equal([shop.follow("capture", "card-capture", "captured"), shop.follow("refund", "refund", "capture", 10)], ["PAID"] * 2)
    equal(shop.follow("undo", "return", "refund"), OUTSIDE)
    equal([shop.pay("forgotten/after/1", 1), Caller(bank).pay("app~shop/forgotten/after/1", 1)], ["INVALID_ARGUMENT", "KEY_RESERVED"])
    bank.restart(NEXT_WEEK)
    bank.expect_balances({"A/reserved": 0, "ANNA": 997_000})
    eventually(lambda: equal(shop("GetPayment", idempotency_key="forgotten")["status"], "PAYMENT_STATUS_RELEASED"))


def expiries_follow_the_machines_clock_when_the_logs_are_ahead(bank):
    shop = bank.add(collector())
    bank.restart(NEXT_YEAR)
    equal(Caller(bank).pay("moves-the-logs", 1), "PAID")
    bank.restart(TODAY)
    equal(shop.pay("card", 40, type="card-authorise"), "AUTHORISED")
    expiry = int(shop("GetPayment", idempotency_key="card")["payment"]["payment"]["expiresAtNs"])
    equal(time.strftime("%F", time.gmtime(expiry / 1e9)), "2056-02-07")
    equal(shop.pay("long", 1, type="card-authorise", expires_at_ns=expiry + 24 * 86_400 * 10**9), "INVALID_ARGUMENT")
    bank.restart(TOMORROW)
    equal([shop.pay("card", 40, type="card-authorise"), shop.pay("card", 40, type="card-authorise", expires_at_ns=expiry + 3600 * 10**9)],
          ["AUTHORISED", "KEY_REUSED"])
    bank.expect_balances({"A/reserved": 4000})


def a_wrong_clock_neither_renews_nor_stops_the_daily_total(bank):
    def start_once_on(date):
        bank.restart(date)
        bank.open(f"OPENED-{date}", "A", 0)

    bank.load_rules("rule large 60 amount>=60\n")
    shop = bank.add(collector())
    equal(shop.pay("before", 50), "PAID")
    start_once_on(NEXT_YEAR)
    bank.restart(TODAY)
    equal([shop.pay("too-much", 51), shop.pay("after", 50), shop.pay("more", 1)], [OVER_TOTAL, "PAID", OVER_TOTAL])

    bank.restart(TOMORROW)  # The logs are still in the next year.
    equal([shop.pay("after", 50), shop.pay("second-day", 40), shop.pay("held", 60), shop.pay("more", 1)], ["PAID", "PAID", "HELD", OVER_TOTAL])
    for date in TOMORROW, "2055-06-01", TOMORROW:
        bank.restart(date)
        equal((date, shop.pay("more", 1)), (date, OVER_TOTAL))

    bank.restart("2056-02-02")  # The release precedes the first call of that day.
    bank.review("release", "app~shop/held")
    bank.expect_balances({"SHOP": 120_000})
    equal([shop.pay("too-much", 41), shop.pay("third-day", 40), shop.pay("more", 1)], [OVER_TOTAL, "PAID", OVER_TOTAL])
    (bank.data / "day-starts.txt").write_text("damaged")
    bank.restart()
    equal(shop.pay("more", 1), OVER_TOTAL)
    bank.expect_balances({"SHOP": 124_000})


def a_removal_lists_what_is_left_scheduled_or_held(bank):
    def removed(*command):
        left = bank(*command)["left"]
        return sorted(row["key"] for row in left["payments"]), left["continues"]

    bank.load_rules("rule large 60 amount>=60\n")
    shop, payouts = bank.add(collector()), bank.add(PAYER)
    equal([shop.pay("paid", 1), shop.pay("held", 60), payouts.pay("wage", 70, "SHOP", "ANNA")], ["PAID", "HELD", "HELD"])
    for name in "Cleo", "Dan", "Eva":
        bank("user", "add", name, "--permissions", "submit,administer", "--token-file", f"{name}.token")
    cleo, dan = (Caller(bank, bank.read_token(f"{name}.token")) for name in ("Cleo", "Dan"))
    equal([cleo.pay("later", 1, execution_date=NEXT_WEEK), cleo.pay("large", 80), cleo.pay("cancelled", 1, execution_date=NEXT_WEEK)],
          ["SCHEDULED", "HELD", "SCHEDULED"])
    equal(dan.pay("rent", 2, execution_date=TOMORROW, recurrence={"every": "PERIOD_MONTH"}, refs={"reference": "rent"}), "SCHEDULED")
    bank("scheduled", "cancel", "cancelled", "--reason", "test")

    equal(removed("application", "remove", "shop"), (["app~shop/held"], False))
    matches(r"(?s)Removed payouts.*end unpaid.*70\.00.*held", bank.ctl("application", "remove", "payouts"))
    equal(removed("--token-file", "Cleo.token", "user", "remove", "cleo"), (["large", "later"], True))
    matches(r"(?s)Removed Dan.*standing orders continue.*2\.00.*rent.*every month", bank.ctl("user", "remove", "Dan"))
    equal(bank.ctl("user", "remove", "Eva"), "Removed Eva and revoked their token.\n")


def nobody_else_can_use_the_prefix(bank):
    owner, shop = Caller(bank), bank.add(collector())
    equal([shop.pay("order", 9), owner.pay("order", 1), owner.pay("app~shopping/order", 1)], ["PAID"] * 3)
    equal([owner.pay(key, 1) for key in ("app~shop/order", "app~shop/new", "app~shop")], ["KEY_RESERVED"] * 3)
    equal([owner.follow("mine", "return", "app~shop/order"), owner.follow("app~shop/mine", "return", "order")], ["KEY_RESERVED"] * 2)
    queued = [transfer("app~shop/valid", 1), transfer("app~shop/invalid", 1, "NOBODY"), transfer("app~shop/expiring", 1, expires_at_ns=1),
              {"idempotency_key": "app~shop/order/after/1", "type": "return", "follows": "app~shop/order"}]
    messages = [{"body": b64encode(json.dumps({"payment": payment}).encode()).decode()} for payment in queued]
    equal([result["disposition"] for result in owner("Enqueue", messages=messages)["results"]], ["DISPOSITION_DEAD_LETTER"] * 4)
    equal([shop.pay(key, 2) for key in ("valid", "invalid", "expiring")], ["PAID"] * 3)
    equal([shop.pay(key, 1) for key in ("", "k" * 65, "k" * 64)], ["INVALID_ARGUMENT", "INVALID_ARGUMENT", "PAID"])


def a_recreated_application_must_adopt_its_keys(bank):
    owner, long_key = Caller(bank), "app~shop/" + "k" * 125
    equal(owner.pay("app~later/x", 1, execution_date=NEXT_WEEK), "SCHEDULED")
    equal(bank.change("ADD", collector(name="later"))["error"], "ADOPTION_REQUIRED")
    shop = bank.add(collector())
    equal(shop.pay("order", 60), "PAID")
    bank.change("REMOVE", {"name": "shop"})
    equal([shop.pay("order", 60), owner.pay(long_key, 1)], ["UNAUTHENTICATED", "PAID"])
    equal([owner.pay(f"filler-{number}", 1, payee="RIVAL") for number in range(20)], ["PAID"] * 20)
    bank.restart()
    equal(bank.change("ADD", collector())["error"], "ADOPTION_REQUIRED")
    shop = bank.add(collector(), adopt=True)
    equal([shop.pay("order", 60), shop.pay("second", 60)], ["PAID", OVER_TOTAL])
    matches(r"^app~shop/[0-9a-f]{32}/after/1$", bank("tx", "show", long_key)["next_key"])
    rotated = Caller(bank, bank.change("TOKEN", {"name": "shop"})["token"])
    equal([shop.pay("order", 60), rotated.pay("order", 60)], ["UNAUTHENTICATED", "PAID"])
    bank.expect_balances({"SHOP": 106_100})
    eventually(lambda: matches("add application shop and adopt its keys: collect.*remove application shop", bank("audit")))


def invalid_grants_are_refused(bank):
    bank("user", "add", "Shop", "--token-file", "user.token")
    bank.open("DOLLARS", "A", 0, "USD")
    equal(Caller(bank).pay("opens-the-reserve", 1, type="card-authorise"), "AUTHORISED")
    valid = collector(name="store")
    for changed in ({"name": "Store"}, {"name": "a/b"}, {"name": "s" * 21}, {"role": "ROLE_UNSPECIFIED"}, {"accounts": []}, {"daily": None},
                    {"limit": euros(-1)}, {"daily": {"minor": 1, "currency": "USD"}}, {"accounts": [{"account": "A/reserved"}]},
                    {"accounts": [{"account": "DOLLARS"}]}, {"accounts": [{"account": "SHOP"}] * 65}, {"rate": 100_001}):
        equal((changed, bank.change("ADD", valid | changed).get("error")), (changed, "INVALID_ARGUMENT"))
    equal([bank.change("ADD", one)["error"] for one in (collector(), valid | {"accounts": [{"account": "NOBODY"}]})], ["ALREADY_EXISTS", "NOT_FOUND"])
    equal(bank.change("ADD", valid | {"rate": 0})["application"]["accounts"], [{"node": "B", "account": "SHOP"}])
    equal([(one["name"], one["rate"]) for one in Caller(bank)("ListApplications")["applications"]], [("store", 100)])
    matches("name of an application", bank.error("user", "add", "STORE", "--token-file", "other.token"))


def an_invited_user_cannot_take_an_applications_token(bank):
    shop = bank.add(collector())
    bank("user", "add", "ben", "--token-file", "ben.token")
    secret = Caller(bank)("InviteUser", name="ben", actor="ana")["secret"]
    equal([shop("GetInfo")["error"], Caller(bank)("AcceptInvitation", secret=secret, token=shop.token).get("error"), shop("GetInfo").get("error")],
          ["PERMISSION_DENIED", "INVALID_ARGUMENT", "PERMISSION_DENIED"])


def one_application_cannot_starve_the_others(bank):
    slow, other = bank.add(collector(rate=1)), bank.add(PAYER)
    with closing(http.client.HTTPConnection(urlsplit(bank.ready["http"]).netloc, timeout=90)) as connection:
        def refused():
            connection.request("POST", PATH + "ListAccounts", "{}", {"Authorization": f"Bearer {slow.token}", "Content-Type": "application/json"})
            response = connection.getresponse()
            return (response.status, response.getheader("Connection"), b"RATE_LIMITED" in response.read()) == (429, "close", True)
        eventually(refused)
    assert "accounts" in other("ListAccounts")
    eventually(lambda: "accounts" in slow("ListAccounts"))

    bank.set(collector())
    position = slow("ListEvents")["position"]
    with ThreadPoolExecutor(20) as pool:
        polls = [pool.submit(slow, "ListEvents", position=position, wait_ms=30_000) for _ in range(3)]
        eventually(lambda: equal([poll.result()["error"] for poll in polls if poll.done()], ["RATE_LIMITED"]))
        bank("fault", "add", "hold YES from A to T always")
        payments = [pool.submit(slow.pay, f"order-{number}", 1) for number in range(16)]
        eventually(lambda: equal([payment.result() for payment in payments if payment.done()], ["RATE_LIMITED"] * 2))
        assert "accounts" in other("ListAccounts")
        bank("fault", "clear")
    assert "accounts" in slow("ListAccounts")


class HostedShop:
    """A collector on several hosts, with a daily total of 100."""

    def __init__(self, primary, bank):
        self.account = f"{bank}-000001"
        request = {"change": "CHANGE_ADD", "application": collector(accounts=[self.account]), "actor": "ana", "idempotency_key": "add"}
        self.token = eventually(lambda: primary.client.call("ChangeApplication", **request).token, retrying=TRANSIENT)

    def pay(self, gateway, key, amount, bank, **fields):
        try:
            payment = transfer(key, amount, f"{bank}-000001", self.account, **fields)
            reply = Client(gateway.client.channel, self.token).call("Submit", payment=payment, wait="WAIT_APPLIED")
            return "paid" if reply.outcome == events.OUTCOME_COMMIT else reply.text
        except grpc.RpcError as error:
            return error.details()

    def expect(self, answer, *arguments, **fields):
        eventually(lambda: matches(answer, self.pay(*arguments, **fields)), retrying=[TRANSIENT, UNKNOWN_TOKEN, answer])


def the_daily_total_holds_across_a_takeover(cluster):
    primary, standby = cluster.primary(), cluster.standby()
    payer, payee = (bank for bank in "ABC" if bank not in primary.nodes)
    shop = HostedShop(primary, payee)
    shop.expect("^paid$", standby, "first", 60, payer)
    shop.expect("daily total", standby, "second", 60, payer)
    primary.kill()
    successor = cluster.primary()
    shop.expect("daily total", successor, "second", 60, payer)
    shop.expect("^paid$", successor, "first", 60, payer)
    shop.expect("^paid$", successor, "rest", 40, payer)
    shop.expect("daily total", successor, "more", 1, payer)


def an_authorisation_that_only_a_dead_host_knows_still_counts(cluster):
    primary, standby = cluster.primary(), cluster.standby()
    third, = (host for host in cluster.hosts.values() if host not in (primary, standby))
    hidden, payer, payee = (next(bank for bank in "ABC" if bank in host.nodes) for host in (primary, standby, third))
    shop = HostedShop(primary, payee)
    cluster.activate(next(node for node in primary.nodes if node.startswith("T")))
    standby.stop()  # Its mirrors therefore lack the authorisation.
    shop.expect("^paid$", primary, "card", 60, hidden, type="card-authorise")
    primary.kill()
    standby.start()
    shop.expect("^paid$", standby, "small", 30, payer)
    matches("cannot answer now", shop.pay(standby, "large", 60, payer))
    primary.start()
    shop.expect("daily total", standby, "large", 60, payer)
    shop.expect("^paid$", standby, "rest", 10, payer, type="card-authorise")
    shop.expect("daily total", standby, "more", 1, payer)


if __name__ == "__main__":
    on_hosts = [the_daily_total_holds_across_a_takeover, an_authorisation_that_only_a_dead_host_knows_still_counts]
    run_parts(__doc__, hosts=(running_cluster, on_hosts), daemon=(market, [
        concurrent_payments_and_retries_fill_the_daily_total_exactly, held_and_undecided_payments_count_until_they_are_unpaid,
        capturing_a_held_authorisation_says_so, a_retry_is_answered_after_the_grant_has_shrunk, every_debit_obeys_the_role,
        replies_and_errors_reveal_nothing_about_the_customer, an_authorisation_expires_by_default_and_can_be_captured,
        expiries_follow_the_machines_clock_when_the_logs_are_ahead, a_wrong_clock_neither_renews_nor_stops_the_daily_total,
        a_removal_lists_what_is_left_scheduled_or_held, nobody_else_can_use_the_prefix,
        a_recreated_application_must_adopt_its_keys, invalid_grants_are_refused,
        an_invited_user_cannot_take_an_applications_token,
        one_application_cannot_starve_the_others]))
