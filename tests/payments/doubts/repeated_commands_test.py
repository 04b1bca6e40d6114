# SPDX-License-Identifier: GPL-3.0-or-later
"""A command without --key that is repeated after an unknown outcome pays once."""
import os
import signal
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually, matches

SUBMIT = "submit", "--from", "PAYER", "--to", "PAYEE", "--amount", "5"
UETR = "eb6305c9-1f7f-49de-aed0-16487c27b42d"


def notes(bank):
    return list(bank.directory.glob("**/unfinished/*"))


def doubted_key(bank, *command):
    error = bank(*command, codes=(1,))["error"]
    equal(error["doubt"], "unfinished-request")
    return error["idempotency_key"]


def unseen(bank, *command):
    with open("/dev/full", "w") as full:
        child = bank.begin([bank.ctl_program, *command], stdout=full)
        matches("cannot write to stdout", child.communicate()[1].decode())


def interrupted(bank, fault):
    bank("fault", "add", fault)
    child = bank.begin([bank.ctl_program, *SUBMIT])
    eventually(lambda: any(node["state"] == "down" for node in bank("node", "list")["nodes"]))
    child.send_signal(signal.SIGINT)
    child.communicate()


def an_interrupted_payment_is_found_again(bank):
    interrupted(bank, "crash after force COMMIT at T")
    bank.restart()
    key = doubted_key(bank, *SUBMIT)
    assert not any(word in notes(bank)[0].read_text() for word in ("PAYER", "PAYEE"))
    bank(*SUBMIT[:-1], "7")
    equal(bank(*SUBMIT, "--key", key)["duplicate"], True)
    bank.expect_balances({"PAYEE": 1200})
    equal(notes(bank), [])


def a_failed_or_old_request_is_no_doubt(bank):
    too_much = *SUBMIT[:-1], "99999"
    unseen(bank, *too_much)
    eventually(lambda: equal(bank(*too_much, codes=(1,)).get("outcome"), "aborted"))
    unseen(bank, *SUBMIT)
    doubted_key(bank, *SUBMIT)
    os.utime(notes(bank)[0], (0, 0))
    bank(*SUBMIT)
    bank.expect_balances({"PAYEE": 1000})


def shown_outcomes_and_parallel_commands_leave_no_doubt(bank):
    children = [bank.begin([bank.ctl_program, *SUBMIT]) for _ in range(6)]
    equal([child.wait() for child in children], [0] * 6)
    bank(*SUBMIT, "--wait", "none")
    bank(*SUBMIT)
    bank.expect_balances({"PAYEE": 4000})
    equal(notes(bank), [])


def the_key_is_printed_if_it_cannot_be_noted(bank):
    (bank.directory / "state").write_text("not a folder")
    bank.environment |= {"XDG_STATE_HOME": str(bank.directory / "state"), "INDOUBT_CONNECT": bank.ready["address"], "INDOUBT_TOKEN_FILE": bank.ready["token_file"]}
    reply = bank.run("--json", *SUBMIT)
    matches(f"--key {reply.json['idempotency_key']}", reply.messages)


def refunds_and_deposits_are_noted_too(bank):
    bank.pay("sale", 50, "--wait", "applied")
    bank("settle", "agent", "C")
    for command in ("submit", "--type", "return", "--of", "sale", "--amount", "5"), ("settle", "fund", "A", "100"), ("settle", "guarantee", "100"):
        unseen(bank, *command)
        bank(*command, "--key", doubted_key(bank, *command))
    bank.expect_balances({"PAYEE": 4500})
    euro, = bank("settle", "positions")["currencies"]
    equal((euro["banks"][0]["money_minor"], euro["guarantee_minor"], notes(bank)), (10_000, 10_000, []))


def a_uetr_pays_once(bank):
    equal([bank(*SUBMIT, "--uetr", uetr)["duplicate"] for uetr in (UETR, UETR, UETR.upper())], [False, True, True])
    bank.restart()
    for options in ("--key", "another"), ("--reference", "other", "--fee", "1", "--fee-account", "PAYER"):
        bank.error(*SUBMIT, "--uetr", UETR, *options)
    (bank.directory / "list.csv").write_text(f"Account,Amount,Currency,UETR\nPAYEE,6.00,EUR,{UETR}\n")
    equal(bank("import", "list.csv", "--from", "PAYER", codes=(1,))["committed"], 0)
    bank.expect_balances({"PAYEE": 500})


if __name__ == "__main__":
    run(__doc__, [an_interrupted_payment_is_found_again, a_failed_or_old_request_is_no_doubt, shown_outcomes_and_parallel_commands_leave_no_doubt,
                  the_key_is_printed_if_it_cannot_be_noted, refunds_and_deposits_are_noted_too, a_uetr_pays_once])
