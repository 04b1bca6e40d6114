# SPDX-License-Identifier: GPL-3.0-or-later
"""Submit presumes that a key is new. A retry must still get its first answer, whatever has changed since."""
import json
import random
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import PAYER, HttpDaemon, transfer
from support.cases import run_parts
from support.checks import equal, eventually


def load_fee(daemon, fee, bank="payer.bank"):
    (daemon.directory / "types.txt").write_text(f"wages debit payer amount; fee {bank}/fees {fee}EUR; credit payee rest\n"
                                                "gift debit payer amount; credit payee amount\n")
    daemon.ctl("type", "load", "types.txt", "--reason", "test")


def submit(daemon, key, **changes):
    status, reply = daemon.post("Submit", **json.loads(transfer(key, **changes)))
    if status != 200:
        return reply["details"][0]["debug"].get("metadata", {}).get("cause", reply["code"])
    return reply["outcome"], reply.get("id"), reply.get("duplicate", False)


def a_retry_gets_its_first_answer_after_any_change(daemon):
    daemon.ctl("account", "open", "shop", "--node", "C")
    load_fee(daemon, "0.25")
    requests = {"opens-fees": {"type": "wages"}, "fee": {"type": "wages"}, "plain": {}, "shop": {"payee": "shop"}}
    first = {key: submit(daemon, key, **fields) for key, fields in requests.items()}
    equal({(outcome, duplicate) for outcome, _, duplicate in first.values()}, {("OUTCOME_COMMIT", False)})

    changes = [lambda: None,
               lambda: load_fee(daemon, "0.50"),
               lambda: load_fee(daemon, "99.00"),  # The fee exceeds the amount, so the type cannot be expanded.
               lambda: load_fee(daemon, "0.25", "payee.bank"),  # That account is not open yet.
               lambda: daemon.ok("OpenAccounts", node="B", lines=[{"account": "shop", "currency": "EUR"}]),  # The name becomes ambiguous.
               lambda: daemon.ctl("account", "freeze", PAYER, "--reason", "test"),
               daemon.restart]
    opening = daemon.opening_balance
    for change in changes:
        change()
        for key, fields in requests.items():
            answer = eventually(lambda: (found := submit(daemon, key, **fields)) != "unavailable" and found)
            equal(answer, (*first[key][:2], True))
        equal(submit(daemon, "plain", type="gift"), "KEY_REUSED")  # The legs are the same, so the coordinator cannot tell.
        equal(submit(daemon, "plain", amount={"minor": 1, "currency": "EUR"}), "KEY_REUSED")
    equal(opening - daemon.client.balances()["A", PAYER], len(requests) * 1250)


def concurrent_retries_pay_once_while_the_fee_changes(daemon):
    load_fee(daemon, "0.01")
    keys = [f"key-{number}" for number in range(150) for _ in range(4)]
    keys.sort(key=lambda key, chance=random.Random(1): int(key[4:]) + 20 * chance.random())
    with ThreadPoolExecutor(16) as pool:
        calls = [pool.submit(submit, daemon, key, type="wages", amount={"minor": 100, "currency": "EUR"}) for key in keys]
        fee = 1
        while not calls[-1].done():
            fee = fee % 9 + 1
            load_fee(daemon, f"0.0{fee}")
    answers = [call.result() for call in calls]
    equal([answer for answer in answers if answer[0] != "OUTCOME_COMMIT"], [])
    equal(len({(key, answer[1]) for key, answer in zip(keys, answers)}), 150)
    equal(Counter(key for key, answer in zip(keys, answers) if not answer[2]), Counter(set(keys)))
    eventually(lambda: equal(daemon.paid(), 150 * 100))


if __name__ == "__main__":
    run_parts(__doc__, daemon=(HttpDaemon, [a_retry_gets_its_first_answer_after_any_change, concurrent_retries_pay_once_while_the_fee_changes]))
