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
from support.checks import equal, eventually
from support.ports import free_port
from support.requirements import require, skip
from webhook_test import NEW_KEY, OLD_KEY, secret, secret_file, wait_for_error

OPENING = 10**7


class Shop(HttpDaemon):
    def __init__(self, programs, seed, by_daemon):
        super().__init__(programs, free_port())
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
        self.ctl("user", "add", "Shop", "--permissions", "submit,accounts", "--token-file", "shop.token")
        self.load_rules("rule large 60 amount>=100\n")
        for node, account, balance in ("A", "mara", OPENING), ("B", "shop", OPENING), ("A", "poor", 0):
            self.shop("open", node, account, account, balance)
        self.target = f"http://127.0.0.1:{self.port}/", *secret_file(self)
        self.ctl("subscription", "add", "shop", "--since", "start", *(["--webhook", *self.target] if self.by_daemon else []))
        (self.directory / "webhook.secret").write_text(secret(NEW_KEY))
        self.receiver = self.listen()
        self.publisher = None if self.by_daemon else self.publish()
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
        self.disturb()

    def order(self, kind, key):
        minor = self.rng.randint(1000, 9000)
        if kind == "failed":
            self.step("failed", "pay", key, "poor", minor)
        elif kind in ("release", "reject"):
            self.step("held", "pay", key, "mara", 10 * minor)
            self.ctl("review", kind, key, "--reason", "checked")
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


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    for by_daemon in False, True:
        report(f"seed {arguments.seed}, published by {'the daemon' if by_daemon else 'indoubtctl'}")
        with Shop(arguments.bin, arguments.seed, by_daemon) as shop:
            kinds = ["failed", "release", "reject", "card", "return"] * arguments.rounds
            for number, kind in enumerate(shop.rng.sample(kinds, len(kinds))):
                shop.order(kind, f"order-{number}")
            eventually(lambda: equal(dict(map(str.split, shop.shop("orders").strip().splitlines())), shop.expected))
            ledger = shop.json("payment", "list", "--limit", "10000")["payments"]
            equal({row["key"]: row["state"].replace("-", "_") for row in ledger}, shop.expected)
            equal(shop.client.balances()["A", "mara"], OPENING - shop.spent)
            report(f"{len(ledger)} payments agree after {shop.kills} kills")


if __name__ == "__main__":
    main()
