# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that each check can fail, by corrupting the evidence of a run that has passed."""
from copy import deepcopy
from dataclasses import replace

from hosts.checker import violations
from hosts.workload import Answer, xid_text
from support.api import events


def check_the_checker(history, logs, gateways):
    paid = next(transfer for transfer in history if transfer.acknowledged() and len(transfer.legs) == 3)
    xid = next(answer.xid for answer in paid.answers if answer.outcome == "commit")
    erased = {node: [event for event in log if xid_text(event.record.xid) != xid] for node, log in logs.items()}
    prepared, decision = [event for event in logs["A"] if xid_text(event.record.xid) == xid][:2]
    abort, repeated = deepcopy(decision), deepcopy([prepared, decision])
    abort.record.outcome = events.OUTCOME_ABORT
    for event in repeated:
        event.record.xid.incarnation += 1000
    state = next(iter(gateways.values()))
    accounts = deepcopy(state.accounts)
    accounts[0].posted_minor += 1

    def expect(*kinds, transfer=paid, changed_logs=logs, **changed_state):
        found = violations([transfer], logs | changed_logs, {"gateway": replace(state, **changed_state)} if changed_state else {})
        assert found.keys() >= set(kinds), f"the checker reports {list(found)} instead of {kinds}"

    expect("lost", changed_logs=erased)
    expect("in doubt", changed_logs={"A": [*erased["A"], prepared]})
    expect("disagreement", "sum", "wrong legs", changed_logs={"A": [*erased["A"], prepared, abort]})
    expect("doubled", changed_logs={"A": logs["A"] + repeated})
    expect("false abort", transfer=replace(paid, answers=[Answer("abort", xid)]))
    expect("contradicted abort", transfer=replace(paid, answers=[Answer("unknown"), Answer("abort", called_ns=decision.at_ns)]))
    expect("mirror", "balance", "list", mirrors=erased, accounts=accounts,
           transactions=[row for row in state.transactions if xid_text(row.xid) != xid])
