# SPDX-License-Identifier: GPL-3.0-or-later
"""Acceptance is deliberate: an operator learns what an acceptance lifts, and nothing that is accepted or wrong stays unnoticed."""
import shutil
import sqlite3
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from uuid import uuid4

sys.path.append(str(Path(__file__).resolve().parents[1]))
from recovery.damage import overwrite
from recovery.history import FIRST_START, WHY, Bank, read
from support.cases import argument_parser, run_each
from support.checks import PATIENCE_S, equal, eventually, matches
from support.failures import TRANSIENT

LEFT_IN = "--accept-loss", "A", *WHY


class SmallBank(Bank):
    patience_s = PATIENCE_S

    def set_up(self):
        super().set_up()
        self.start(*FIRST_START)
        self.open("payer", 500)
        self.open("shop", 1000, node="B")

    def open(self, account, balance, *options, node="A"):
        self.ctl("account", "open", account, "--node", node, "--balance", balance, *options)

    def firing(self):
        return {alert["name"]: alert for alert in self.attempt("alerts").json["alerts"] if not alert["over"]}

    def await_evaluation(self):
        """Returns the alerts once the daemon has judged its health, which shows in an alert that comes later than the others."""
        self.ctl("node", "stop", "C")
        eventually(lambda: "rule node-down.C" in {row["actor"] for row in self.json("audit")["orders"]})
        return self.firing().keys() - {"node-down.C"}

    def lose_log(self):
        self.ctl("node", "stop", "A")
        (self.data / "A.db").unlink()
        self.ctl("node", "restart", "A", "--accept-loss", *WHY)
        eventually(lambda: any(row.unopened for row in self.client.rows("ListAccounts", "accounts")))

    def restore(self, account, balance, *options, code=0):
        return self.run("--json", "account", "open", account, "--balance", balance, *options, codes=(code,))

    def verify(self, exit_code):
        return self.run("log", "verify", codes=(exit_code,)).output


def fill_log_until_snapshot(bank):
    """Returns whether the log of A has one."""
    with ThreadPoolExecutor(32) as pool:
        list(pool.map(lambda _: bank.send(uuid4().hex, "rich", "other", 1), range(500)))
    return next(node for node in bank.attempt("log", "verify").json["nodes"] if node["node"] == "A")["snapshot_lsn"] > 0


def outdate_the_users_file(bank):
    for name in "ann", "ben", "cy":
        bank.ctl("user", "add", name, "--token-file", f"{name}.token")
    older = (bank.data / "people.json").read_bytes()
    bank.ctl("user", "remove", "BEN")
    bank.ctl("user", "rotate-token", "cy", "--token-file", "cy-new.token")
    for name in "dee", "eve":
        bank.ctl("user", "add", name, "--token-file", f"{name}.token")
    bank.ctl("user", "remove", "eve")
    bank.stop()
    (bank.data / "people.json").write_bytes(older)
    bank.start()
    return [{"name": "ann", "standing": "unchanged"}, {"name": "ben", "standing": "removed"}, {"name": "cy", "standing": "replaced"}]


def accepting_the_users_file_names_the_removed_user(bank):
    users = outdate_the_users_file(bank)
    eventually(lambda: equal(bank.open_items()["people.json"].get("users"), users))
    consequence = "the tokens of ann, ben, cy work again; the audit log shows the removal of ben,.* revoked token for cy,.* the file lacks dee,"
    matches("If you accept it: " + consequence, bank.run("recovery", "show", codes=(1,)).output)
    assert not read(bank.connect(bank.read_token("ben.token")), "GetInfo", "nodes", only="UNAUTHENTICATED")
    matches("Accepted: people.json\npeople.json: " + consequence, bank.ctl("recovery", "accept", *WHY))
    assert bank.connect(bank.read_token("ben.token")).call("GetInfo").nodes


def applications_and_users_that_were_added_again_are_named(bank):
    def change(kind, name):
        grant = {"name": name, "role": "ROLE_PAY", "accounts": [{"account": "payer"}]}
        bank.client.call("ChangeApplication", change=kind, application=grant, adopt=kind == "CHANGE_ADD", actor="Mara")
    for name in "gone", "renewed":
        change("CHANGE_ADD", name)
    bank.ctl("user", "add", "ben", "--token-file", "ben.token")
    older = (bank.data / "people.json").read_bytes()
    for kind, name in ("CHANGE_REMOVE", "gone"), ("CHANGE_REMOVE", "renewed"), ("CHANGE_ADD", "renewed"):
        change(kind, name)
    bank.ctl("user", "remove", "ben")
    bank.ctl("user", "add", "ben", "--token-file", "ben-new.token")
    bank.stop()
    (bank.data / "people.json").write_bytes(older)
    bank.start()
    equal({user["name"]: user["standing"] for user in bank.open_items()["people.json"]["users"]},
          {"ben": "replaced", "gone": "removed", "renewed": "replaced"})


def limits_and_permissions_that_come_back_are_named(bank):
    for name in "shop", "same":
        bank.ctl("application", "add", name, "--pay", "--accounts", "payer", "--daily", "90000.00EUR", "--token-file", f"{name}.token")
    bank.ctl("user", "add", "ben", "--permissions", "act,approve", "--token-file", "ben.token")
    older = (bank.data / "people.json").read_bytes()
    bank.ctl("application", "set", "shop", "--daily", "10.00EUR")
    bank.ctl("user", "set", "ben", "--permissions", "approve")
    bank.ctl("user", "approval-threshold", "50.00EUR")
    bank.stop()
    (bank.data / "people.json").write_bytes(older)
    bank.start()
    eventually(lambda: equal({user["name"]: user["standing"] for user in bank.open_items()["people.json"]["users"]},
                             {"ben": "changed", "same": "unchanged", "shop": "changed"}))
    matches('threshold is none instead of 50.00 EUR.*shop has "pays, 90,000.00 EUR a day, payer" instead of "pays, 10.00 EUR a day, payer"', bank.run("recovery", "show", codes=(1,)).output)


def a_node_with_a_truncated_write_ahead_log_acknowledges_nothing(bank):
    bank.pay("before", "payer", "shop", 1)
    for key, node, size in ("emptied", "A", 0), ("shortened", "T", 5000):
        os.truncate(bank.data / f"{node}.db-wal", size)
        assert bank.submit(key, "payer", "shop", 1).exit_code != 0
        eventually(lambda: matches(f"{node}.db was truncated while the node was running", bank.run("--json", "node", "list", codes=(0, 1)).output))


def the_json_lists_each_lifted_item(bank):
    bank.ctl("risk", "load", "--allow-weaker-rules", "early.risk", *WHY)
    equal(bank.submit("rent", "payer", "shop", 32, "--execution-date", "2056-03-01").exit_code, 0)
    users = outdate_the_users_file(bank)
    bank.stop()
    for file in "risk.txt", "T.db.lock":
        (bank.data / file).unlink()
    bank.start()
    eventually(lambda: equal(bank.open_items().keys(), {"schedule", "people.json", "risk.txt"}))
    eventually(lambda: equal(bank.open_items()["people.json"].get("users"), users))
    reply = bank.json("recovery", "accept", "schedule", "people.json", *WHY)
    equal((reply["accepted"], [item["id"] for item in reply["items"]]), (["schedule", "people.json"], ["risk.txt"]))
    schedule, people = reply["lifted"]
    matches("including any whose cancellation was lost", schedule["consequence"])
    equal((schedule["sums"], people["users"]), ([{"amount_minor": 3200, "currency": "EUR"}], users))
    matches("risk.txt: payments continue without the risk rules", bank.ctl("recovery", "accept", *WHY))


def an_option_that_is_left_in_warns_at_every_start(bank):
    assert "--accept-loss" not in bank.process.output()
    for _ in range(2):
        bank.stop()
        (bank.directory / "daemon.log").unlink()
        bank.start(*LEFT_IN)
        equal(bank.process.output().count("warning --accept-loss A is set"), 1)
        matches("accepted-loss option: the daemon is running with --accept-loss", bank.run("doctor", codes=(1,)).output)
    equal(bank.await_evaluation(), set())


def a_loss_that_the_option_accepts_alerts_until_it_is_acknowledged(bank):
    bank.pay("one", "payer", "shop", 159)
    for _ in range(2):  # The first acknowledgement does not cover the second loss.
        bank.stop()
        (bank.data / "A.db").unlink()
        bank.start(*LEFT_IN)
        equal(eventually(lambda: bank.firing().get("accepted-loss.A"))["severity"], "critical")
        bank.restart()
        eventually(lambda: matches("alerts --acknowledge accepted-loss.A", bank.run("alerts", codes=(0, 1)).output))
        equal(bank.open_items(), {})
        matches("applications stopped until you have repeated any lost freezes", bank.run("doctor", codes=(1,)).output)
        matches("reason: required", bank.error("alerts", "--acknowledge", "accepted-loss.A"))
        bank.ctl("alerts", "--acknowledge", "accepted-loss.A", *WHY)
        eventually(lambda: equal(bank.firing(), {}))
    equal([row["action"] for row in bank.json("audit")["orders"]].count('acknowledge alert "accepted-loss.A"'), 2)
    bank.stop()
    bank.start(*LEFT_IN)
    equal(bank.await_evaluation(), set())


def old_records_that_the_option_skips_alert_too(bank):
    """The snapshot covers them, so the node itself lacks nothing. Only the index of its payments does."""
    bank.open("other", 0)
    bank.open("rich", 1000000)
    bank.stop()
    bank.start("--memory", 200)  # for an early snapshot
    eventually(lambda: fill_log_until_snapshot(bank), 10 * PATIENCE_S)
    bank.stop()
    with closing(sqlite3.connect(f"file:{bank.data / 'A.db'}?immutable=1", uri=True)) as log:
        leaves = "SELECT pageno, pgsize FROM dbstat WHERE name = 'chunks' AND pagetype = 'leaf' ORDER BY path"
        pages = log.execute(leaves).fetchall()
    page, size = pages[len(pages) // 4]
    overwrite(bank.data / "A.db", page * size - 20, b"damage")  # The page ends with the bytes of its first row.
    for index in bank.data.glob("A.db-index*"):
        index.unlink()
    bank.start(*LEFT_IN)
    eventually(lambda: "accepted-loss.A" in bank.firing())
    assert not (bank.data / "A.db.damaged").exists()
    bank.restart()
    eventually(lambda: "accepted-loss.A" in bank.firing())
    equal(bank.open_items(), {})
    bank.ctl("alerts", "--acknowledge", "accepted-loss.A", *WHY)
    eventually(lambda: "accepted-loss.A" not in bank.firing())


def a_right_recovery_by_hand_raises_nothing(bank):
    """Released scripts rely on this. The amount is just enough for the payments, and just too little for the rejected one."""
    bank.open("overdrawn", 10, "--overdraft", 90)
    bank.pay("credit", "overdrawn", "shop", 100)
    equal(bank.send("rejected", "payer", "shop", 501), "aborted")
    bank.pay("in", "shop", "payer", 100)
    bank.pay("out", "payer", "shop", 600)
    bank.lose_log()
    eventually(lambda: equal(bank.send("no-balance-yet", "payer", "shop", 1), "aborted"), retrying=TRANSIENT)
    for account, balance in ("payer", 500), ("overdrawn", 10):
        assert "contradicts" not in bank.restore(account, balance).messages
    matches("1,510.00 EUR in the built-in ledger: balanced", bank.verify(0))
    bank.ctl("recovery", "show")
    equal(bank.await_evaluation(), set())


def an_opening_balance_that_would_have_been_overdrawn_is_reported(bank):
    bank.pay("out", "payer", "shop", 400)
    bank.pay("back", "shop", "payer", 400)  # The last balance looks possible.
    bank.lose_log()
    entered = bank.restore("payer", 50, code=1)
    why = "opening balance of 50.00 EUR contradicts the surviving records of account payer: .* overdrawn it to -350.00 EUR"
    matches(why, entered.messages)
    equal(entered.json["contradicted"], True)
    bank.restart()
    equal(bank.open_items()["openings-A"]["kind"], "openings")
    eventually(lambda: "recovery.cluster" in bank.firing())
    verdict = bank.verify(1)
    matches(why, verdict)
    assert "balanced" not in verdict.lower(), verdict
    equal([(one["contradicted_openings"], one["agrees"]) for one in bank.attempt("log", "verify").json["sums"]], [(1, False)])
    matches("openings-A: the balances stay as they are", bank.ctl("recovery", "accept", "openings-A", *WHY))
    matches("1 contradicted opening balance accepted: balanced", bank.verify(0))
    equal(bank.open_items(), {})


def an_opening_balance_that_is_too_high_is_reported(bank):
    bank.open("capped", 100, "--max-balance", 300)
    bank.open("closed", 20)
    equal(bank.send("rejected", "payer", "shop", 600), "aborted")
    bank.pay("in", "shop", "capped", 150)
    bank.pay("last", "closed", "shop", 20)
    bank.ctl("account", "close", "closed", *WHY)
    bank.lose_log()
    eventually(lambda: equal(bank.json("audit")["complete_until"]["reason"], None))  # The history has been rebuilt.
    matches("600.00 EUR was rejected for insufficient funds when it would have had 5,000.00 EUR", bank.restore("payer", 5000, code=1).messages)
    matches("600.00 EUR was rejected.*recovery accept openings-A", bank.verify(1))
    bank.ctl("recovery", "accept", *WHY)
    matches("it would hold 350.00 EUR, which is above its maximum balance", bank.restore("capped", 200, code=1).messages)
    matches("it would have been closed with 180.00 EUR", bank.restore("closed", 200, code=1).messages)
    matches("other accounts are contradicted too", bank.open_items()["openings-A"]["evidence"])
    matches("2 opening balances contradicted", bank.verify(1))


def a_contradiction_that_was_not_noticed_at_entry_fails_the_verification(bank):
    """The bank ignores the overdraft limit that is entered, because another log has a copy of the account's settings."""
    bank.pay("out", "payer", "shop", 400)
    bank.lose_log()
    equal(bank.restore("payer", 50, "--overdraft", 350).json["contradicted"], False)
    matches("overdrawn it to -350.00 EUR.*recovery accept openings-A", bank.verify(1))
    bank.ctl("recovery", "accept", "openings-A", *WHY)
    bank.verify(0)


def history_files_that_cannot_be_opened_alert_until_they_can(bank):
    files = "payments.sqlite", "history.sqlite"
    bank.stop()
    for file in files:
        for part in bank.data.glob(f"{file}*"):
            part.unlink()
        (bank.data / file / "obstacle").mkdir(parents=True)  # Permissions would not stop root.
    bank.start()
    bank.pay("one", "payer", "shop", 1)
    eventually(lambda: equal(bank.firing().keys(), {f"history-unwritable.{file}" for file in files}))
    for file in files:
        shutil.rmtree(bank.data / file)
    eventually(lambda: equal(bank.firing(), {}))
    assert all((bank.data / file).is_file() for file in files)


def a_journal_that_cannot_be_written_alerts_until_it_can(bank):
    with closing(sqlite3.connect(bank.data / "journal.sqlite", timeout=60, isolation_level=None)) as journal:
        journal.execute("CREATE TRIGGER broken BEFORE INSERT ON event BEGIN SELECT RAISE(ABORT, 'broken'); END")
        bank.ctl("node", "restart", "C")
        matches("cannot be written", eventually(lambda: bank.firing().get("history-unwritable.journal.sqlite"))["text"])
        journal.execute("DROP TRIGGER broken")
    eventually(lambda: equal(bank.firing(), {}))


CASES = [accepting_the_users_file_names_the_removed_user, the_json_lists_each_lifted_item, an_option_that_is_left_in_warns_at_every_start,
         applications_and_users_that_were_added_again_are_named,
         old_records_that_the_option_skips_alert_too,
         a_loss_that_the_option_accepts_alerts_until_it_is_acknowledged, a_right_recovery_by_hand_raises_nothing,
         an_opening_balance_that_would_have_been_overdrawn_is_reported, an_opening_balance_that_is_too_high_is_reported,
         a_contradiction_that_was_not_noticed_at_entry_fails_the_verification,
         limits_and_permissions_that_come_back_are_named, a_node_with_a_truncated_write_ahead_log_acknowledges_nothing,
         history_files_that_cannot_be_opened_alert_until_they_can, a_journal_that_cannot_be_written_alerts_until_it_can]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: SmallBank(arguments.bin))
