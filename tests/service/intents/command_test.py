# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `tx resolve --all-branches` against a real daemon. The balances are the oracle."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from compatibility.cluster import MARA, VELO, Cluster
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches

ROLL_BACK, COMMIT = (f"tx resolve INV-1 {outcome} --all-branches --reason 'the customer waits'" for outcome in ("--rollback", "--commit"))


def stuck(cluster, fault, options=""):
    """Returns a function that gives the change of the payer's and the payee's balance, and what is on hold at the payer."""
    def balances():
        payer, payee = (cluster.do(f"account history {account}") for account in (MARA, VELO))
        return payer["posted_minor"], payee["posted_minor"], payer["held_minor"]

    cluster.start(options)
    before = balances()
    cluster.do(f"fault add {fault}")
    cluster.run("submit --demo --reference INV-1 --wait none")
    cluster.wait_for_branches("INV-1", "prepared", "prepared", "prepared")
    if fault.startswith("crash"):
        cluster.wait_for_node("T", "down")
    return lambda: tuple(now - then for now, then in zip(balances(), before))


def results(reply):
    return " ".join(f"{branch['node']}:{branch['result']}" for branch in reply["branches"])


def forced_branches(cluster):
    return sorted(row["node"] for row in cluster.audit() if row["action"] in ("force ROLLBACK", "force COMMIT"))


def a_rollback_is_forced_everywhere_and_the_customer_waits_for_the_decision(cluster):
    change = stuck(cluster, "crash before force COMMIT at T")
    preview = cluster.do("tx resolve INV-1 --rollback --all-branches --dry-run")
    equal((preview["forces"], results(preview), change()), (True, "A:pending B:pending C:pending", (0, 0, 12_000)))
    matches("reason", cluster.do("tx resolve INV-1 --rollback --all-branches", 2)["error"]["message"])
    for _ in range(2):
        reply = cluster.do(ROLL_BACK + " --key once")
        equal((reply["resolved"], results(reply), change()), (True, "A:forced B:forced C:forced", (0, 0, 0)))
    equal(forced_branches(cluster), ["A", "B", "C"])
    shown = cluster.do("payment show INV-1")
    equal(shown["state"], "forced")
    matches("do not pay again", shown["customer"])
    cluster.do("node restart T")
    eventually(lambda: matches("may pay again", cluster.do("payment show INV-1")["customer"]))
    equal(cluster.do("payment show INV-1")["state"], "failed")


def the_safe_way_forces_nothing(cluster):
    change = stuck(cluster, "hold YES from C to T")
    reply = cluster.do(ROLL_BACK + " --key once")
    equal(cluster.do(ROLL_BACK + " --key once"), reply)
    equal((reply["forces"], results(reply), change(), forced_branches(cluster)), (False, "A:done B:done C:done", (0, 0, 0), []))


def a_known_decision_is_delivered_and_never_contradicted(cluster):
    change = stuck(cluster, "crash after force COMMIT at T")
    matches("known to be COMMIT", cluster.run(ROLL_BACK).json["error"]["message"])
    equal(change(), (0, 0, 12_000))
    equal((cluster.do(COMMIT)["forces"], change(), forced_branches(cluster)), (False, (-12_000, 11_940, 0), []))


def an_opposite_branch_is_a_refusal(cluster):
    change = stuck(cluster, "crash before force COMMIT at T")
    cluster.do("tx resolve INV-1 --commit --branch B --reason 'the payee insists'")
    matches("B already has the outcome COMMIT", cluster.run(ROLL_BACK).json["error"]["message"])
    equal(change(), (0, 11_940, 12_000))


def an_unreachable_bank_is_named_and_follows_when_it_is_back(cluster):
    change = stuck(cluster, "crash before force COMMIT at T")
    cluster.do("node crash A")
    equal(results(cluster.do("tx resolve INV-1 --rollback --all-branches --dry-run")), "A:unreachable B:pending C:pending")
    equal(results(cluster.do(ROLL_BACK, 1)), "A:unreachable B:forced C:forced")
    matches("remaining banks follow", cluster.do("payment show INV-1")["advice"])
    matches("remaining banks follow", cluster.execute([cluster.ctl_program, "tx", "advise", "INV-1"]).output)
    cluster.do("node restart A")
    eventually(lambda: equal((change(), forced_branches(cluster)), ((0, 0, 0), ["A", "B", "C"])))


def one_approval_is_enough(cluster):
    change = stuck(cluster, "crash before force COMMIT at T")
    cluster.do("user approval-threshold 100EUR --reason policy")
    equal(cluster.do("tx resolve INV-1 --rollback --all-branches --dry-run")["needs_approval"], True)
    cluster.do(f"--as ana {ROLL_BACK}", 1)
    assert cluster.run("--as ana tx approve INV-1").exit_code != 0
    equal(change(), (0, 0, 12_000))
    cluster.do("--as ben tx approve INV-1")
    equal((change(), forced_branches(cluster)), ((0, 0, 0), ["A", "B", "C"]))


CASES = [a_rollback_is_forced_everywhere_and_the_customer_waits_for_the_decision, the_safe_way_forces_nothing,
         a_known_decision_is_delivered_and_never_contradicted, an_opposite_branch_is_a_refusal,
         an_unreachable_bank_is_named_and_follows_when_it_is_back, one_approval_is_enough]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Cluster(arguments.bin))
