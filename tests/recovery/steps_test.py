# SPDX-License-Identifier: GPL-3.0-or-later
"""The recoveries that need more than one damaged file: backups, volumes, and the loss of several logs."""
import shutil
import sqlite3
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from recovery.damage import copy_data, overwrite
from recovery.history import FIRST_START, WHY, Bank
from support.cases import argument_parser, run_each
from support.checks import PATIENCE_S, equal, eventually, matches
from support.failures import TRANSIENT


class Production(Bank):
    patience_s = PATIENCE_S

    def set_up(self):
        super().set_up()
        self.start(*FIRST_START)
        self.make_early_history()

    def refusal(self, *options):
        process = self.launch(*options)
        assert process.wait() != 0
        return process.output()


def an_older_log_that_lacks_only_a_freeze_is_noticed(bank):
    bank.stop()
    copy_data(bank.data, bank.directory / "older")
    bank.start()
    bank.ctl("account", "freeze", "frozen", *WHY)
    bank.stop()
    for file in (bank.directory / "older").glob("A.db*"):
        shutil.copy(file, bank.data)
    equal(bank.attempt("log", "verify", "--data", bank.data).exit_code, 1)
    bank.start()
    eventually(lambda: matches("frozen", bank.submit("late", "frozen", "shop", 1).json.get("refusal")), retrying=[TRANSIENT, "frozen"])
    equal(bank.open_items(), {})


def a_bank_waits_if_its_copies_are_lost_too(bank):
    bank.ctl("backup", "backup")
    bank.ctl("account", "freeze", "frozen", *WHY)
    bank.ctl("restore", "backup", "--data", "older")
    bank.stop()
    for node in "AT":  # Only T confirms the copies.
        (bank.data / f"{node}.db.lock").unlink()
        shutil.copy(bank.directory / f"older/{node}.db", bank.data)
    bank.start()
    eventually(lambda: "A" in bank.open_items())
    equal(bank.submit("waits", "frozen", "shop", 1).json["error"]["reason"], "RECOVERY_PENDING")
    bank.pay("elsewhere", "shop", "landlord", 1)
    bank.ctl("account", "freeze", "frozen", *WHY)
    bank.restart()
    assert "A" in bank.open_items()
    matches("not an open item", bank.error("recovery", "accept", "Z", *WHY))
    bank.ctl("recovery", "accept", "A", *WHY)
    bank.pay("waits", "rich", "shop", 1)
    equal(bank.probe("frozen", "shop", 1), "aborted")


def a_bank_and_a_coordinator_from_one_backup_are_both_repaired(bank):
    """Only the payee's bank knows of the last payment."""
    bank.ctl("backup", "backup")
    bank.ctl("restore", "backup", "--data", "older")
    bank.pay("later", "rich", "shop", 150)
    bank.book("rich", "shop", 150)
    bank.stop()
    for file in (bank.directory / "older").glob("[AT].db*"):
        shutil.copy(file, bank.data)
    bank.start()
    bank.check_balances()


def controls_survive_the_loss_of_two_logs(bank):
    bank.ctl("account", "freeze", "rich", *WHY)
    bank.pay("later", "shop", "landlord", 1)
    bank.stop()
    for node in "AT":
        (bank.data / f"{node}.db").unlink()
    bank.start("--accept-loss", "T", "--accept-loss", "A", *WHY)
    bank.pay("wages", "shop", "owner", 300)  # As a customer's account, A's clearing account would refuse this.
    bank.ctl("account", "open", "rich", "--balance", 9000)
    matches("frozen", bank.submit("frozen", "rich", "shop", 1).text)
    matches("clearing account is 0", bank.error("account", "open", "A/clearing", "--balance", 250))


def an_empty_mount_point_does_not_become_a_cluster(bank):
    bank.ctl("backup", "backup")
    bank.stop()
    shutil.rmtree(bank.data)
    (bank.data / "lost+found").mkdir(parents=True)
    for options in (), FIRST_START:
        message = bank.refusal(*options)
        matches("this machine has run the production cluster", message)
    equal([path.name for path in bank.data.iterdir()], ["lost+found"])
    bank.ctl("restore", "backup", "--data", bank.data)
    bank.start()
    bank.check_balances()
    bank.stop()
    shutil.rmtree(bank.data)
    for note in bank.directory.glob(".local/state/indoubt/clusters/*"):
        assert str(note) in message
        note.unlink()
    bank.start(*FIRST_START)


def deleting_the_file_restored_accepts_the_restore(bank):
    bank.ctl("backup", "backup")
    bank.ctl("restore", "backup", "--data", "copy")
    bank.set_day(1)
    bank.restart("copy")
    equal(bank.open_items()["restore"]["sums"], [{"amount_minor": 73200, "currency": "EUR"}])
    equal(bank.schedule("cancelled").json["outcome"], "parked")  # An automatic retry does not release it.
    bank.ctl("scheduled", "cancel", "cancelled", *WHY)
    bank.check_balances()
    (bank.data / "restored").unlink()
    bank.book(*bank.scheduled["rent"])
    bank.check_balances()
    eventually(lambda: matches("accept recovery: restore", bank.ctl("audit")))


def loans_and_standing_orders_survive_a_lost_lock_file(bank):
    equal(bank.submit("weekly", "rich", "owner", 10, "--every", "week", "--count", 2, "--execution-date", "2056-02-24").exit_code, 0)
    bank.ctl("loan", "open", "car", "--account", "landlord", "--amount", 200, "--rate", 0, "--months", 2)
    bank.balances["landlord"] += 200
    bank.check_balances()
    bank.ctl("scheduled", "cancel", "cancelled", *WHY)
    bank.stop()
    (bank.data / "T.db.lock").unlink()
    bank.set_day(31)
    bank.start()
    equal(bank.open_items()["schedule"]["sums"], [{"amount_minor": 14200, "currency": "EUR"}])
    bank.pay("new", "rich", "shop", 1)
    bank.book("rich", "shop", 1)
    bank.check_balances()
    bank.ctl("recovery", "accept", "schedule", *WHY)
    bank.book(*bank.scheduled["rent"])  # It has waited for a month, and has not expired.
    bank.book("rich", "owner", 20)
    bank.balances["landlord"] -= 100
    bank.check_balances()


def a_lost_opening_balance_is_not_called_balanced(bank):
    bank.ctl("backup", "backup")
    bank.ctl("account", "open", "unused", "--node", "A", "--balance", 777, "--max-balance", 800)
    bank.ctl("restore", "backup", "--data", "older")
    bank.stop()
    for file in (bank.directory / "older").glob("A.db*"):
        shutil.copy(file, bank.data)
    bank.start()
    bank.pay("after", "rich", "shop", 1)
    matches("1 opening balance lost: the total cannot be checked", bank.run("log", "verify", codes=(0, 1)).text)
    matches("opening balance of account unused was lost", bank.error("account", "close", "unused", *WHY))
    matches("opening balance of account unused was lost", bank.submit("too-much", "shop", "unused", 100).text)
    matches("give it with --balance", bank.error("account", "open", "unused"))
    bank.ctl("account", "open", "unused", "--balance", 777)
    matches("10,457.00 EUR.*: balanced", bank.ctl("log", "verify"))


def nothing_is_approved_without_the_users_file(bank):
    (bank.directory / "holding.risk").write_text("rule odd 60 amount:77\n")
    bank.ctl("risk", "load", "--allow-weaker-rules", "holding.risk", *WHY)
    bank.ctl("user", "add", "cy", "--permissions", "approve", "--token-file", "cy.token")
    assert bank.submit("held", "rich", "shop", 77).json["held"]
    bank.stop()
    users = (bank.data / "people.json").rename(bank.directory / "people.json")
    bank.start()
    release = "review", "release", "held", *WHY
    matches("people.json is missing", bank.error("--as", "another name", *release))
    users.chmod(0o644)
    users = users.rename(bank.data / "people.json")
    eventually(lambda: matches("mode 600", bank.open_items()["people.json"]["evidence"]))
    users.chmod(0o600)
    eventually(lambda: equal(bank.open_items(), {}))
    matches("ask cy", bank.error("--as", "another name", *release))
    bank.ctl("--token-file", "cy.token", *release)
    bank.book("rich", "shop", 77)
    bank.check_balances()


def a_log_with_a_damaged_page_of_keys_is_salvaged(bank):
    bank.stop()
    with closing(sqlite3.connect(bank.data / "A.db")) as log:
        page, size = log.execute("SELECT rootpage, page_size FROM sqlite_schema, pragma_page_size WHERE name = 'paid'").fetchone()
    overwrite(bank.data / "A.db", (page - 1) * size, bytes(size))
    bank.start()
    eventually(lambda: matches("malformed", bank.client.nodes()["A"].problem))
    bank.ctl("node", "restart", "A", "--accept-loss", *WHY)
    bank.pay("after", "rich", "shop", 128)
    bank.book("rich", "shop", 128)
    bank.check_balances()
    bank.ctl("log", "verify")


def every_zeroed_table_is_reported(bank):
    bank.stop()
    with closing(sqlite3.connect(bank.data / "B.db")) as log:
        roots = log.execute("SELECT name, rootpage, page_size FROM sqlite_schema, pragma_page_size").fetchall()
    intact = (bank.data / "B.db").read_bytes()
    for name, page, size in roots:
        overwrite(bank.data / "B.db", (page - 1) * size, bytes(size))
        assert "malformed" in bank.attempt("log", "verify", "--data", bank.data).text, name
        overwrite(bank.data / "B.db", 0, intact)
    bank.ctl("log", "verify", "--data", bank.data)


def a_backup_keeps_what_follows_a_bad_old_record(bank):
    bank.ctl("account", "open", "fund", "--node", "A", "--balance", 1_000_000)
    count = 0
    while not next(row for row in bank.json("log", "verify")["nodes"] if row["node"] == "A")["snapshot_lsn"]:
        with ThreadPoolExecutor(32) as pool:
            count += len(list(pool.map(lambda number: bank.pay(f"many-{number}", "fund", "owner", 1), range(count, count + 2000))))
    bank.book("fund", "owner", count)
    bank.pay("last", "rich", "shop", 128)
    bank.book("rich", "shop", 128)
    bank.stop()
    with closing(sqlite3.connect(bank.data / "A.db")) as log, log:
        equal(log.execute("UPDATE chunks SET checksum = checksum + 1 WHERE last_lsn = (SELECT min(last_lsn) FROM chunks WHERE last_lsn > 500)").rowcount, 1)
    bank.start()
    matches("its snapshot covers it", bank.run("backup", "backup", codes=(1,)).text)
    bank.ctl("restore", "backup", "--data", "copy", codes=(0, 1))
    bank.restart("copy")
    bank.accept_restore()
    for key, payment in ("one", ("rich", "shop", 1)), ("many-301", ("fund", "owner", 1)), ("last", ("rich", "shop", 128)):
        eventually(lambda: bank.submit(key, *payment).json.get("duplicate"), retrying=TRANSIENT)
    bank.check_balances()


def an_accepted_loss_is_not_reported_again(bank):
    for number in range(60):  # The banks then refer to records that the new log does not reach.
        bank.pay(f"many-{number}", "rich", "shop", 1)
    bank.stop()
    for file in bank.data.glob("T.db*"):
        file.unlink()
    bank.start()
    eventually(lambda: "schedule" in bank.open_items())
    bank.ctl("recovery", "accept", *WHY)
    bank.ctl("node", "restart", "T")
    bank.pay("after", "rich", "shop", 1)
    equal(bank.open_items(), {})
    bank.restart()
    bank.pay("later", "rich", "shop", 1)
    equal(bank.open_items(), {})
    bank.ctl("log", "verify")


def an_error_that_quotes_damaged_bytes_can_be_read(bank):
    bank.stop()
    with closing(sqlite3.connect(bank.data / "C.db")) as log:
        log.executescript("PRAGMA writable_schema = ON; INSERT INTO sqlite_master VALUES ('table', CAST(x'ff' AS TEXT), 'x', 0, 'damaged')")
    bank.start()
    matches("malformed database schema", bank.attempt("node", "restart", "C").text)
    assert bank.client.nodes()["C"].state != "up"


CASES = [an_accepted_loss_is_not_reported_again, an_error_that_quotes_damaged_bytes_can_be_read, every_zeroed_table_is_reported,
         an_older_log_that_lacks_only_a_freeze_is_noticed, a_bank_waits_if_its_copies_are_lost_too, an_empty_mount_point_does_not_become_a_cluster,
         deleting_the_file_restored_accepts_the_restore, loans_and_standing_orders_survive_a_lost_lock_file, a_lost_opening_balance_is_not_called_balanced,
         a_bank_and_a_coordinator_from_one_backup_are_both_repaired, controls_survive_the_loss_of_two_logs,
         nothing_is_approved_without_the_users_file, a_log_with_a_damaged_page_of_keys_is_salvaged, a_backup_keeps_what_follows_a_bad_old_record]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Production(arguments.bin))
