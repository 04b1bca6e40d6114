# SPDX-License-Identifier: GPL-3.0-or-later
"""Forces and closes many payments with --filter. The oracles are a twin cluster that acts on single payments, and a sum of the amounts."""
import os
import pty
import sys
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import Bank
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.process import reply_of

MINOR_UNITS = {"EUR": 100, "JPY": 1, "KWD": 1000}
OPENING_BALANCE = 10000
EVERY = "--filter", "is:open or is:heuristic"
REASON = "--reason", "T is lost"


class Cluster(Bank):
    def __init__(self, programs):
        super().__init__(programs, "--prepare-timeout-ms", "600000")
        self.amounts = {}

    def set_up(self):
        self.start()
        for currency in MINOR_UNITS:
            self.open(f"PAYER-{currency}", "A", OPENING_BALANCE, currency)
            self.open(f"PAYEE-{currency}", "B", 0, currency)

    def submit(self, payments, wait):
        for key, (amount, currency) in payments.items():
            self.pay(key, amount, "--currency", currency, "--wait", wait, payer=f"PAYER-{currency}", payee=f"PAYEE-{currency}", codes=(0, 1))
        self.amounts |= payments

    def crash_coordinator(self, undecided, committed=None):
        """Leaves both banks in doubt about all these payments. T has logged COMMIT for some, and will abort the others."""
        for bank in "AB":
            self("fault", "add", f"drop COMMIT from T to {bank} always")
        self.submit(committed or {}, "decided")
        self("fault", "add", "drop YES from B to T always")
        self.submit(undecided, "none")
        eventually(lambda: equal([list(row["votes"].values()) for row in self.rows().values()], [["YES", "YES"]] * len(self.amounts)))
        self("node", "crash", "T")
        self("fault", "clear")

    def await_decisions(self):
        eventually(lambda: equal(self("tx", "list", "--filter", "is:open")["transactions"], []))

    def rows(self):
        return {row["refs"]["reference"]: row for row in self("tx", "list")["transactions"] if row["refs"]["reference"] in self.amounts}

    def forced_banks(self):
        forced = {key: self("tx", "show", key)["branches"] for key, row in self.rows().items() if row["heuristic"] != "none"}
        return {key: [branch["node"] for branch in branches if branch["heuristic"] != "none"] for key, branches in forced.items()}

    def books(self):
        return {row["account"]: (row["posted_minor"], row["held_minor"]) for row in self("account", "list")["accounts"]}

    def expect_paid(self, keys):
        expected = {}
        for currency, unit in MINOR_UNITS.items():
            paid = sum(self.amounts[key][0] for key in keys if self.amounts[key][1] == currency)
            expected |= {f"PAYER-{currency}": ((OPENING_BALANCE - paid) * unit, 0), f"PAYEE-{currency}": (paid * unit, 0)}
        eventually(lambda: equal({account: row for account, row in self.books().items() if account in expected}, expected))

    def kill_halfway(self, *arguments, meanwhile=()):
        """Kills indoubtctl after its first completed payment. A slow disk keeps the others from finishing first."""
        self("fault", "add", "slow disk 150ms at B")
        with self.begin([self.ctl_program, *arguments]) as command:
            assert any(b"done: forced" in line or b"done: closed" in line for line in command.stdout)
            other = self.begin([self.ctl_program, *meanwhile]) if meanwhile else None
            command.kill()
        if other:
            equal(reply_of(other).exit_code, 0)
        self("fault", "clear")


def by_reference(rows, field):
    return {row["reference"]: row[field] for row in rows}


def a_killed_run_ends_with_the_books_of_single_actions(bank):
    undecided = {f"P{number:02}": (number + 1, list(MINOR_UNITS)[number % 3]) for number in range(18)}
    committed = {"DECIDED": (500, "EUR")}
    commit = "tx", "resolve", *EVERY, "--commit", *REASON, "--yes", "--key", "run"
    bank.crash_coordinator(undecided, committed)
    bank.kill_halfway(*commit, meanwhile=("node", "restart", "T"))
    bank.await_decisions()
    forced = bank.forced_banks()
    assert 0 < len(forced) < len(undecided), forced
    books = bank.books()
    bank(*commit, codes=(0, 1))
    equal((bank.forced_banks(), bank.books()), (forced, books))

    # Some of the complete ones are kept. All others, including any that the decision overtook at one bank, are reversed.
    kept = [key for key in forced if len(forced[key]) == 2][:1]
    bank("tx", "close", "--filter", " or ".join(kept), "--as", "paid", *REASON, "--yes")
    close = "tx", "close", "--filter", "is:uncompared,uncorrected", "--as", "unpaid", *REASON, "--yes"
    bank.kill_halfway(*close)
    eventually(lambda: bank(*close) and equal(bank("tx", "list", "--filter", "is:uncompared,uncorrected")["transactions"], []))
    bank.expect_paid([*kept, *committed])

    with Cluster(bank.programs) as twin:
        twin.crash_coordinator(undecided, committed)
        twin("tx", "resolve", "DECIDED", "--commit", "--all-branches", *REASON)
        for key in forced:
            twin("tx", "resolve", key, "--commit", *(["--all-branches"] if len(forced[key]) == 2 else ["--branch", *forced[key]]), *REASON)
        twin("node", "restart", "T")
        twin.await_decisions()
        equal(twin.books(), books)
        for key in forced:
            twin("tx", "close", key, "--as", "paid" if key in kept else "unpaid", *REASON)
        equal(twin.books(), bank.books())
        equal(*({key: (row["result"], row["state"]) for key, row in cluster.rows().items()} for cluster in (twin, bank)))


def a_payment_that_finished_otherwise_fails_the_run(bank):
    bank.crash_coordinator({"ORDER-1": (10, "EUR")}, {"ORDER-2": (20, "EUR")})
    bank("node", "restart", "T")
    bank.await_decisions()
    rollback = "--rollback", *REASON, "--yes"
    preview = bank("tx", "resolve", "--filter", "ORDER-", *rollback, codes=(1,))["preview"]
    equal((preview["over_before"], preview["over_with_another_result"]), (2, 1))
    equal(bank("tx", "resolve", "--filter", "ORDER-1", *rollback)["preview"]["over_with_another_result"], 0)
    bank("tx", "close", "--filter", "ORDER-1", "--as", "paid", *REASON, "--yes", codes=(1,))
    bank.expect_paid(["ORDER-2"])


def a_repeated_run_finishes_the_rest(bank):
    bank.crash_coordinator({f"P{number:02}": (number + 1, "EUR") for number in range(18)})
    commit = "tx", "resolve", *EVERY, "--commit", *REASON, "--yes"
    bank.kill_halfway(*commit)
    plans = Counter(row["plan"] for row in bank(*commit)["preview"]["payments"])
    assert set(plans) == {"forced", "finished"}, plans
    equal(bank(*commit)["ordered"], False)
    bank.expect_paid(bank.amounts)


def the_preview_groups_payments_and_approval_applies_to_each(bank):
    undecided = {"SMALL": (10, "EUR"), "LARGE": (900, "EUR"), "YEN": (7, "JPY"), "DINAR": (3, "KWD"), "CLAIMED": (20, "EUR")}
    bank.crash_coordinator(undecided, {"DECIDED": (500, "EUR")})
    bank("--as", "ben", "tx", "claim", "CLAIMED")
    bank("user", "approval-threshold", "100EUR")
    rollback = "tx", "resolve", *EVERY, "--rollback"
    books = bank.books()
    preview = bank(*rollback, "--dry-run", codes=(1,))["preview"]
    equal(by_reference(preview["payments"], "plan"), dict.fromkeys(undecided, "forced") | {"CLAIMED": "skipped", "DECIDED": "skipped"})
    equal({row["currency"]: row["amount_minor"] for row in preview["worst_case"]}, {"EUR": 91000, "JPY": 7, "KWD": 3000})
    equal([row["reference"] for row in preview["payments"] if row["needs_approval"]], ["LARGE"])
    matches("--reason is required", bank.error(*rollback, "--yes"))
    matches("not both", bank.error(*rollback, "SMALL", *REASON, "--yes"))
    bank.run(*rollback, "--branch", "A", *REASON, "--yes", codes=(2,))
    matches("Add --yes", bank.run(*rollback, *REASON, codes=(2,)).messages)
    bank("node", "crash", "B")
    equal(set(by_reference(bank(*rollback, *REASON, "--yes", codes=(1,))["preview"]["payments"], "plan").values()), {"skipped"})
    bank("node", "restart", "B")
    eventually(lambda: equal(bank.books(), books))

    results = by_reference(bank(*rollback, *REASON, "--yes", codes=(1,))["results"], "result")
    equal(results, dict.fromkeys(undecided, "done") | {"LARGE": "awaiting approval", "CLAIMED": "skipped", "DECIDED": "skipped"})
    equal(bank(*rollback, *REASON, "--yes", codes=(1,))["ordered"], False)
    equal(set(bank.forced_banks()), {"SMALL", "YEN", "DINAR"})
    bank("--as", "ben", "tx", "approve", "LARGE")
    bank("node", "restart", "T")
    bank.await_decisions()
    eventually(lambda: equal(bank("tx", "list", "--filter", "is:uncompared,uncorrected")["transactions"], []))  # They close by themselves.
    bank.expect_paid(["DECIDED"])


def each_payment_is_checked_again_after_the_preview(bank):
    bank.crash_coordinator({"FIRST": (1, "EUR"), "CLAIMED": (2, "EUR"), "TAKEN": (4, "EUR"), "UNLISTED": (8, "EUR")})
    bank("--as", "ben", "tx", "claim", "UNLISTED")

    def answer(typed, meanwhile=lambda: None):
        ours, theirs = pty.openpty()
        command = bank.begin([bank.ctl_program, "tx", "resolve", *EVERY, "--commit", *REASON], stdin=theirs, stderr=theirs)
        os.close(theirs)
        with open(ours, "r+b", buffering=0) as terminal:
            prompt = b""
            while b"Type 3 to confirm" not in prompt:
                prompt += terminal.read(4096)
            meanwhile()
            terminal.write(typed)
            output, _ = command.communicate()
        equal(command.returncode, 1)
        return output.decode()

    def change_three():
        bank("--as", "ben", "tx", "claim", "CLAIMED")
        bank("--as", "ben", "tx", "release", "UNLISTED")
        bank("tx", "resolve", "TAKEN", "--rollback", "--all-branches", *REASON)

    matches("Worst case, if every unknown decision is ABORT: heuristic damage of 7.00 EUR", answer(b"y\n"))
    equal(bank.forced_banks(), {})
    matches("4 payments selected: 1 done, 2 state changed, 1 skipped", answer(b"3\n", change_three))
    equal(bank.books()["PAYEE-EUR"], (100, 0))


def the_evidence_stays_true_after_closing(bank):
    bank.crash_coordinator({"KEPT": (1, "EUR"), "FORGOTTEN": (2, "EUR")})
    bank("tx", "resolve", *EVERY, "--commit", *REASON, "--yes")
    bank("node", "restart", "T")
    bank.await_decisions()
    eventually(lambda: matches("To close the case", bank.ctl("tx", "advise", "KEPT")))
    bank("tx", "close", "KEPT", "--as", "paid", *REASON)
    matches("(?s)decides ABORT.*closed as paid by ana", bank.ctl("tx", "timeline", "KEPT", codes=(0, 1)))
    forget = "tx", "forget", "FORGOTTEN", "--branch", "A"
    matches("by 2.00 EUR.*makes compensation impossible.*--as unpaid", bank(*forget, "--dry-run")["warning"])
    matches("no preview", bank.error("tx", "forget", "FORGOTTEN", "--branch", "C", "--dry-run"))
    matches("makes compensation impossible", eventually(lambda: bank.run(*forget, codes=(2,))).messages)
    matches("makes compensation impossible", bank.run(*forget, *REASON).messages)


if __name__ == "__main__":
    CASES = [a_killed_run_ends_with_the_books_of_single_actions, a_repeated_run_finishes_the_rest, a_payment_that_finished_otherwise_fails_the_run,
             the_preview_groups_payments_and_approval_applies_to_each,
             each_payment_is_checked_again_after_the_preview, the_evidence_stays_true_after_closing]
    ARGUMENTS = argument_parser(__doc__, CASES).parse_args()
    run_each(ARGUMENTS.only or CASES, lambda: Cluster(ARGUMENTS.bin))
