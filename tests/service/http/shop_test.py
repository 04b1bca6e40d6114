# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives the example shop, with its generated client, while its receiver and the publisher are killed at random."""
import random
import shutil
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import HttpDaemon
from support.cases import NEW_SEED, ROOT, argument_parser, report
from support.checks import equal, eventually, matches
from support.connect import post
from support.ports import free_port
from support.requirements import require, skip
from webhook_test import NEW_KEY, OLD_KEY, secret, secret_file, wait_for_error

OPENING = 10**7


class Shop(HttpDaemon):
    def __init__(self, programs, seed, by_daemon, as_application):
        super().__init__(programs, free_port())
        self.as_application, self.prefix = as_application, "app~shop/" if as_application else ""
        self.rng, self.by_daemon, self.port, self.expected, self.spent, self.kills = random.Random(seed), by_daemon, free_port(), {}, 0, 0

    def set_up(self):
        require("node", "npm", path=None)
        modules = self.programs.parent / "shop-example/node_modules"
        if not modules.exists():
            skip("not installed: the packages of the shop example; run packaging/test.sh --all")
        self.start()
        for name in "shop.js", "package.json":
            shutil.copy(ROOT / "resources/examples/shop" / name, self.directory)
        (self.directory / "node_modules").symlink_to(modules)
        (self.directory / "openapi.json").write_bytes(self.description())
        equal(self.execute(["npm", "run", "--no-update-notifier", "generate"]).exit_code, 0)
        self.environment["INDOUBT_URL"] = self.ready["http"]
        if self.as_application:
            self.ctl("user", "add", "Office", "--permissions", "accounts", "--token-file", "office.token")
        else:
            self.ctl("user", "add", "Shop", "--permissions", "submit,accounts", "--token-file", "shop.token")
        self.load_rules("rule large 60 amount>=100\n")
        for node, account, balance in ("A", "mara", OPENING), ("B", "shop", OPENING), ("A", "poor", 0):
            self.shop("open", node, account, account, balance)
        if self.as_application:
            self.ctl("application", "add", "shop", "--accounts", "shop", "--collect", "1000EUR", "--daily", "1000000EUR", "--token-file", "shop.token")
        self.target = f"http://127.0.0.1:{self.port}/", *secret_file(self)
        self.ctl("subscription", "add", "shop", "--since", "start", *(["--application", "shop"] if self.as_application else []),
                 *(["--webhook", *self.target] if self.by_daemon else []))
        (self.directory / "webhook.secret").write_text(secret(NEW_KEY))
        self.receiver = self.listen()
        self.publisher = None if self.by_daemon else self.publish()
        self.shop("pay", "first", "poor", 1)  # An application has no event without a payment.
        self.expected["first"] = "failed"
        wait_for_error(self, "No matching signature")
        (self.directory / "webhook.secret").write_text(secret(OLD_KEY))

    def shop(self, *arguments):
        reply = self.execute(["node", "shop.js", *map(str, arguments)])
        assert reply.exit_code == 0, reply
        return reply.output

    def listen(self):
        return self.spawn("receiver", ["node", "shop.js", "listen", str(self.port)])

    def publish(self):
        return self.spawn("publisher", [self.ctl_program, "publish", "shop", "--to", *self.target])

    def disturb(self):
        time.sleep(self.rng.uniform(0, 0.1))  # The events of the last step are on their way.
        victim = self.rng.choice(["receiver", "publisher", None, None])
        self.kills += victim is not None
        if victim == "receiver":
            self.receiver.kill()
            self.receiver = self.listen()
        elif victim and self.by_daemon:
            self.restart()
        elif victim:
            self.publisher.kill()
            self.publisher = self.publish()

    def step(self, state, command, key, *arguments):
        equal(self.shop(command, key, *arguments).split()[1], state)
        self.expected[key] = state
        if state == "failed" and self.by_daemon:  # An abort is not forced to disk, so killing the daemon now could lose its event.
            self.expect_orders()
        self.disturb()

    def order(self, kind, key):
        minor = self.rng.randint(1000, 9000)
        if kind == "failed":
            self.step("failed", "pay", key, "poor", minor)
        elif kind in ("release", "reject"):
            self.step("held", "pay", key, "mara", 10 * minor)
            self.ctl("review", kind, self.prefix + key, "--reason", "checked")
            self.expected[key] = "paid" if kind == "release" else "rejected"
            self.spent += 10 * minor if kind == "release" else 0
            self.disturb()
        elif kind == "card":
            self.step("authorised", "authorise", key, "mara", minor)
            self.step("paid", "capture", f"{key}-capture", key, minor - 100)
            self.step("paid", "refund", f"{key}-refund", f"{key}-capture", 300)
            self.expected |= {key: "captured", f"{key}-capture": "partly_refunded"}
            self.spent += minor - 400
        else:
            self.step("paid", "pay", key, "mara", minor)
            self.step("paid", "return", f"{key}-return", key, minor)
            self.step("refunded", "pay", key, "mara", minor)

    def expect_orders(self):
        eventually(lambda: equal(dict(map(str.split, self.shop("orders").strip().splitlines())), self.expected))

    def retry_after_a_rejection(self):
        """GetPayment's REJECTED is not final."""
        self.ctl("node", "stop", "T")
        matches("the result of late is unknown", self.execute(["node", "shop.js", "pay", "late", "mara", "700"]).text)
        token = f"Bearer {self.read_token('shop.token')}"
        eventually(lambda: equal(post(self.ready["http"], "GetPayment", {"idempotencyKey": "late"}, token)[1].get("status"), "PAYMENT_STATUS_REJECTED"))
        self.ctl("node", "restart", "T")
        self.step("paid", "pay", "late", "mara", 700)
        self.spent += 700

    def let_others_pay_failed_orders(self):
        """Another program uses the shop's keys, with another amount and with another payee. A user's keys need that user's token."""
        for key, payee, amount in ("order-7", "shop", "0.01"), ("order-8", "poor", "90.00"):
            self.step("failed", "pay", key, "poor", 9000)
            payment = "submit", "--from", "mara", "--to", payee, "--amount", amount, "--key", key, "--wait", "applied"
            if not self.as_application:
                matches("another user", self.error(*payment))
            self.ctl(*(() if self.as_application else ("--token-file", "shop.token")), *payment)
            self.expected[key] = "failed" if self.as_application else "foreign"
        self.step("paid", "pay", "last", "mara", 100)  # Its event follows theirs.
        self.expect_orders()


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    for by_daemon, as_application in (False, False), (True, True):
        report(f"seed {arguments.seed}, as {'an application' if as_application else 'a user'}, published by {'the daemon' if by_daemon else 'indoubtctl'}")
        with Shop(arguments.bin, arguments.seed, by_daemon, as_application) as shop:
            kinds = ["failed", "release", "reject", "card", "return"] * arguments.rounds
            for number, kind in enumerate(shop.rng.sample(kinds, len(kinds))):
                shop.order(kind, f"sale-{number}")
            shop.retry_after_a_rejection()
            shop.expect_orders()
            ledger = shop.json("payment", "list", "--limit", "10000")["payments"]
            equal({row["key"]: row["state"].replace("-", "_") for row in ledger}, {shop.prefix + key: state for key, state in shop.expected.items()})
            equal(shop.client.balances()["A", "mara"], OPENING - shop.spent)
            shop.let_others_pay_failed_orders()
            report(f"{len(ledger)} payments agree after {shop.kills} kills")


if __name__ == "__main__":
    main()
