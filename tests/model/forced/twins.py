# SPDX-License-Identifier: GPL-3.0-or-later
"""Says which twin a forced case must match, at which stage and in which observer."""
import observers

STAGES = "ended", "settled", "repeated", "finished"
# These describe the payment itself, and so do not depend on how far an interrupted command got.
OF_THE_PAYMENT = "statuses", "follow-ups", "payment list", "customer message", "figures", "follow-up"
COUNTED_UNLESS_UNPAID = "limits", "remainder"


def twin_for(entry, result):
    """`result` is one of keys.py. With a spent key, the schedule does not retry."""
    return "commit" if result == "paid" else "final abort" if result == "unpaid" and entry.is_stored else "abort"


def twins_needed(row, result):
    if result == "dismissed":
        return {"commit", twin_for(row.entry, "unpaid")}
    return {twin_for(row.entry, result)} | ({"commit"} if row.is_damaged() else set())


def compare_open_case(case, commit):
    seen = case.seen["pending"]
    for name in COUNTED_UNLESS_UNPAID:
        if name in seen and not case.entry.continues:
            case.expect("pending", name, seen[name], commit["ended"][name])
    if not case.entry.is_settlement:
        case.expect("pending", "clearing", seen["clearing"], commit["before"]["clearing"])


def compare_closed_case(case, twin):
    entry, result = case.entry, case.model.result()
    is_spent = result == "unpaid" and not entry.renews_key
    for stage in (stage for stage in STAGES if stage in case.seen):
        expected = dict(twin[stage])
        if stage == "repeated" and is_spent:  # The twin has paid now, but the case must stay as it was.
            expected = twin["ended"] | twin["settled"] | {"keys": case.seen[stage]["keys"]}
            case.check_answer(stage, case.seen[stage]["keys"], entry.when_spent)
        elif stage == "repeated" and result == "unpaid":  # The new key makes another payment, whereas the twin's is a second attempt.
            expected |= {name: value for name, value in twin["ended"].items() if name in OF_THE_PAYMENT}
            expected.pop("customer message", None)  # It may mention the other payment.
        if is_spent and entry.is_overdue and "statuses" in expected:  # Only the twin's instalment is still scheduled.
            expected["statuses"] = expected["statuses"] | {"state": "failed"}
        for name, actual in case.seen[stage].items():
            is_final = stage in ("repeated", "finished") or name in OF_THE_PAYMENT or (stage, name) == ("settled", "clearing")
            if name in expected and (is_final or not entry.continues):
                case.expect(stage, name, actual, expected[name])


def compare_dismissed_case(case, commit, corrected):
    entry, (ended, settled, repeated) = case.entry, (case.seen[stage] for stage in STAGES[:3])
    for name in COUNTED_UNLESS_UNPAID:
        if name in ended and not entry.continues:
            case.expect("ended", name, ended[name], commit["ended"][name])
    case.expect("ended", "figures", ended["figures"], {f"{source}: dismissed": 1 for source in ("metrics", "daily report", "incident report")})
    case.expect("ended", "follow-ups", (ended["follow-ups"]["next_types"], settled["follow-up"]), ([], "rejected"))
    for name in "settlement", "clearing":
        case.expect("settled", name, settled[name], corrected["settled"][name])
    if not entry.renews_key:
        case.check_answer("repeated", repeated["keys"], entry.when_spent)
    moved = observers.anonymous(entry.moved_after_dismissal(), entry)
    case.expect("repeated", "balances", {account: repeated["balances"][account] for account in repeated["balances"].keys() - moved},
                {account: ended["balances"][account] for account in ended["balances"].keys() - moved})
    if not moved:
        case.expect("repeated", "clearing", repeated["clearing"], settled["clearing"])


def compare(case, twins):
    """`twins` has the observations of the entry's twins, by ending."""
    if "pending" in case.seen:
        compare_open_case(case, twins["commit"])
    if case.result() == "dismissed":
        compare_dismissed_case(case, twins["commit"], twins[twin_for(case.entry, case.row.corrected_as)])
    else:
        compare_closed_case(case, twins[twin_for(case.entry, case.model.result())])
