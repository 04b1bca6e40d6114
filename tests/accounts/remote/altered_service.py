# SPDX-License-Identifier: GPL-3.0-or-later
"""The Python example with one alteration: altered_service.py CLASS OPTIONS. `breaks` is the rule that the check must name."""
import logging
import sys
import threading
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from services import example

COMMITTED, ABORTED = ({"outcome": f"BRANCH_OUTCOME_{name}"} for name in ("COMMITTED", "ABORTED"))


class Altered(example.Accounts):
    breaks = None
    loses_money = False  # The check cannot restore the balances then, and must say so.
    at_start = ""

    def __init__(self, file):
        super().__init__(file)
        self.db.executescript(self.at_start)

    def state(self, request):
        return self.db.execute("SELECT max(state) FROM branches WHERE id = ?", (request.branch_id,)).fetchone()[0]

    def set_state(self, request, state):
        self.db.execute("REPLACE INTO branches (id, state) VALUES (?, ?)", (request.branch_id, state))


class Barrier(Altered):
    late_vote = {"vote": "VOTE_NO", "reason": "REASON_DECLINED"}

    def abort(self, request):
        self.set_state(request, self.state(request) or "aborted")
        return super().abort(request)

    def prepare(self, request):
        return self.late_vote if self.state(request) else super().prepare(request)


class Minimal(Altered):
    def recover(self, request):
        self.db.execute("DELETE FROM legs WHERE branch IN (SELECT id FROM branches WHERE state = 'aborted')")
        self.db.execute("DELETE FROM branches WHERE state = 'aborted'")
        return {"prepared": super().recover(request)["prepared"]}


class Unlimited(Altered):
    def check(self, leg):
        return None


class Hangs(Altered):
    def recover(self, request):
        threading.Event().wait()


class EmptyVote(Altered):
    breaks = "valid-replies"

    def prepare(self, request):
        super().prepare(request)
        return {}


class ListsOnlyExpected(Altered):
    breaks = "recover-lists"

    def recover(self, request):
        return {"prepared": set(super().recover(request)["prepared"]) & set(request.expected)}


class SecondAbortFails(Altered):
    breaks = "repeated-abort"

    def abort(self, request):
        assert self.state(request) != "aborted"
        return super().abort(request)


class CommitsUnknown(Altered):
    breaks = "unknown-branch"

    def commit(self, request):
        return super().commit(request) if self.state(request) else COMMITTED


class HidesLatePrepare(Barrier):
    breaks = "late-prepare"
    late_vote = {"vote": "VOTE_YES"}


class KeepsAbortedHolds(Altered):
    breaks, loses_money = "abort-releases", True
    at_start = "DROP VIEW holds; CREATE VIEW holds AS SELECT legs.* FROM branches JOIN legs ON branch = id WHERE state != 'committed'"


class KeepsFirstLeg(Altered):
    breaks = "no-leaves-nothing"

    def check(self, leg):
        if not (refusal := super().check(leg)):
            self.db.commit()
        return refusal


class HoldsNothing(Altered):
    breaks = "yes-holds-funds"

    def check(self, leg):
        covered = self.db.execute("SELECT 1 FROM accounts WHERE name = ? AND balance >= ?", (leg.account, -leg.amount_minor)).fetchone()
        return None if covered else super().check(leg)


class BooksNothing(Altered):
    breaks = "commit-books"

    def commit(self, request):
        return self.end(request.branch_id, "committed")


class BooksOnlyDebits(Altered):
    breaks, loses_money = "commit-books", True

    def commit(self, request):
        self.db.execute("DELETE FROM legs WHERE amount > 0")
        return super().commit(request)


class BooksTwice(Altered):
    breaks = "repeated-commit"

    def commit(self, request):
        if self.state(request) == "committed":
            self.set_state(request, "prepared")
        return super().commit(request)


class EchoesAbort(Altered):
    breaks = "true-outcome"

    def abort(self, request):
        super().abort(request)
        return ABORTED


class RecoversWrongOutcome(Altered):
    breaks = "true-outcome"

    def recover(self, request):
        reply = super().recover(request)
        return {**reply, "ended": [ended | ABORTED for ended in reply["ended"]]}


class ForgetsPrepared(Altered):
    breaks = "durable-prepare"
    at_start = "DELETE FROM branches WHERE state = 'prepared'"


class ForgetsHolds(Altered):
    breaks = "durable-prepare"
    at_start = "DELETE FROM legs"


class ForgetsCommitted(Altered):
    breaks = "durable-commit"
    at_start = "DELETE FROM branches WHERE state = 'committed'"


FAULTY = [service for service in list(globals().values()) if getattr(service, "breaks", None)]

if __name__ == "__main__":
    logging.disable()
    example.Accounts = globals()[sys.argv.pop(1)]
    example.main()
