# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes commands, rule files and payment files with random spellings, and compares their results with the model."""
from collections import Counter
from dataclasses import replace

from comparison import BANKS, SCHEDULE_STATES, expect
from controls.model import BLOCKED, BY_SCORE, ControlledLedger, StandingOrder, kind_of
from controls.rules import Named
from controls.spellings import BICS, EXTERNAL, Spelling, number_of, spellings, written_forms
from sequence import Sequence, decimal, options
from service import Failure
from support.failures import FEED_INTERRUPTED

STATES = SCHEDULE_STATES | {"held": "waiting", "expired": "expired"}
FATES = {"committed": "now", "scheduled": "ahead", "held": "review"}


def expected_result(verdict):
    return verdict.outcome if verdict.accepted else "not permitted" if verdict.outcome in (BLOCKED, BY_SCORE) else "aborted"


def actual_result(reply):
    """The result of `submit`, or of one row of an import."""
    if "error" in reply:
        # Admission rejects a debit of a loan if it already sees that the ledger would.
        return "aborted" if "only an overpayment" in reply["error"]["message"] else reply["error"]["message"]
    if reply.get("suspected") or reply["duplicate"]:
        return "suspected" if reply.get("suspected") else "duplicate"
    if reply["outcome"] in ("aborted", "rejected"):
        return "not permitted" if reply.get("refusal") == "not permitted" or reply.get("code") == "MS03" else "aborted"
    return "held" if reply["held"] else reply["outcome"].replace("parked", "scheduled")


class Commands(Sequence):
    def __init__(self, seed, make_service, patience_s, features):
        super().__init__(seed, make_service, patience_s)
        self.model = ControlledLedger(BANKS)
        self.features = features
        self.opening = Counter()
        self.ended = set()  # stored payments whose end has been compared

    # Spellings

    def pick_spelling(self, forms):
        kind = self.pick(dict.fromkeys(each.kind for each in forms))
        return self.pick(each for each in forms if each.kind == kind)

    def spell(self, name, by_node=False):
        forms = [each for each in spellings(self.model.accounts[name], self.model.accounts.values()) if by_node or not each.node]
        if "rare-spellings" not in self.features:
            number = number_of(name)
            forms = [each for each in forms if not each.bic or ("@" in name and each.kind == "short BIC" and each.number == number)]
        return self.pick_spelling(forms)

    def named(self, account, field="account"):
        with_bic = ("listed-external" if account.bank in EXTERNAL else "listed-bic") in self.features
        forms = [each for each in written_forms(account) if with_bic or not each.bic]
        forms += [Spelling("alias", alias) for alias in account.aliases if "listed-alias" in self.features]
        return Named(account.name, self.pick_spelling(forms), field)

    # Commands

    def add_account(self, account, exists=False):
        number, _, bic = account.name.partition("@")
        self.opening[account.name] = account.balance
        self.model.accounts[account.name] = account
        if account.bank in EXTERNAL:
            self.service.sql(account.bank, "INSERT INTO accounts VALUES (?, 'EUR', ?)", number, account.balance)
        elif not exists:
            self.do(*self.open_command(replace(account, name=number)).arguments, *options(bank=bic and bic + self.pick(("", "XXX")) or None))
        return account

    def do(self, *arguments):
        if (reply := self.run_command(*arguments)).exit_code != 0:
            raise Failure(f"the model expects exit code 0, the service gave {reply}")
        return reply.json

    def load(self, **changes):
        self.model.file = replace(self.model.file, **changes)
        self.write_file("rules.txt", self.model.file.lines())
        self.do("risk", "load", "--allow-weaker-rules", "rules.txt", "--reason", "test")
        self.wait_for_history()

    def wait_for_history(self):
        if any(rule.uses_history() for rule in self.model.file.rules):
            self.eventually(lambda: expect("what the risk history lacks", self.query("risk", "list")["incomplete"], None))

    def submit_command(self, request, kind="payment", of=None, reference=None):
        command = super().submit_command(request if request.key else replace(request, key=self.new_name("KEY")), kind, of, reference)
        for option, node_option in ("--from", "--from-node"), ("--to", "--to-node"), ("--fee-account", "--fee-node"):
            if option in command.arguments:
                position = command.arguments.index(option) + 1
                name = command.arguments[position]
                spelling = self.spell(name, by_node=request.type is None)
                command.arguments[position] = str(spelling)
                command.arguments += [node_option, spelling.node] if spelling.node else []
                command.cases += (f"paid by: {spelling.kind}",)
        if isinstance(request, StandingOrder):
            command.arguments += options(every=request.every, count=str(request.count))
        return command

    def check_submit_reply(self, command, reply):
        verdict, actual = command.verdict, actual_result(reply)
        if verdict.outcome == "scheduled" and command.request.day == self.model.today and actual == "committed":
            actual = "scheduled"  # The first payment of a standing order has started at once.
        if verdict.accepted or verdict.exit_code == 1:
            expect(f"result of {command.request.key}", actual, expected_result(verdict))
        if verdict.accepted and verdict.outcome != "duplicate":
            verdict.payment.xid, verdict.payment.reference = reply["xid"], command.reference
            self.submitted.append(command)

    def write_rows(self, rows, bic_column=0.5):
        """`rows` holds pairs of an id and a request, and `bic_column` is the share of BICs in that column. Returns the name of the file."""

        def columns(name):
            spelling = self.spell(name)
            return f"{spelling.number},{spelling.bic}" if self.chance(bic_column) else f"{spelling},"

        lines = [f"{id},{id},{columns(row.payer)},{columns(row.payee)},{decimal(row.amount)},EUR,{self.date(row) or ''}" for id, row in rows]
        header = "end_to_end_id,reference,debtor_account,debtor_bic,creditor_account,creditor_bic,amount,currency,execution_date"
        self.write_file(name := self.new_name("file") + ".csv", [header, *lines])
        return name

    def import_rows(self, rows, *options, **layout):
        """Returns the results, each with what the preview has predicted."""
        name = self.write_rows(rows, **layout)
        preview = self.do("import", name, "--dry-run", *options)["rows"] if "preview" in self.features else []
        reply = self.run_command("import", name, *options)
        if "results" not in reply.json:
            raise Failure(f"the import failed with {reply}")
        self.transcript += [f"    # {row['id']}: {row['reason']}" for row in reply.json["results"] if row["reason"]]
        for result, row in zip(reply.json["results"], preview):
            result["fate"] = row["fate"]
        return reply.json["results"]

    def compare_results(self, kind, requests, results, ordered=True):
        """Applies the requests one after another. Unless the results are in their order, the requests must be interchangeable."""
        verdicts = []
        for request in requests:
            verdicts.append(self.model.submit(request))
            verdicts[-1].apply()
            self.note(f"{kind}: {verdicts[-1].outcome}")
        if not ordered:
            verdicts, results = sorted(verdicts, key=expected_result), sorted(results, key=actual_result)
        expect(f"results ({kind})", list(map(actual_result, results)), list(map(expected_result, verdicts)))
        external = any(self.model.accounts[name].bank in EXTERNAL for each in requests for name in (each.payer, each.payee))
        for verdict, result in zip(verdicts, results):
            if verdict.accepted:
                verdict.payment.xid, verdict.payment.key = result["xid"], result.get("idempotency_key")
                if verdict.outcome != "committed" and not verdict.payment.key:
                    verdict.payment.key = self.eventually(lambda: self.key_of_row(result["id"]))
            if "fate" in result and (result["fate"] != "unknown" or not external):
                expect(f"preview of {result['id']}", result["fate"], FATES.get(verdict.outcome, "refused"))
        return verdicts

    def key_of_row(self, id):
        """An import does not print its keys. Rows with one id are stored in the order of the file."""
        known = {each.key for each in self.model.stored}
        rows = self.query("scheduled", "list", "--filter", f"state:waiting ref:{id}")["parked"]
        if not (rows := [row for row in rows if row["refs"]["reference"] == id and row["key"] not in known]):
            raise Failure(f"the row {id} is not stored under a key of its own")
        return min(rows, key=lambda row: row["parked_at"])["key"]

    # The state

    def account_rows(self):
        rows = super().account_rows()
        for bank in self.service.external:
            query = "SELECT name, balance, (SELECT -coalesce(sum(amount), 0) FROM holds WHERE account = name AND amount < 0) FROM accounts"
            for number, balance, held in self.service.sql(bank, query):
                rows.append(dict(account=f"{number}@{BICS[bank]}", node=bank, currency="EUR", state="open", posted_minor=balance, held_minor=held))
        return [row | {"account": self.model_name(row["node"], row.get("name", row["account"]))} for row in rows]

    def model_name(self, bank, shown):
        """Lists omit the BIC of the first account with a number at a participant."""
        fitting = (name for name, account in self.model.accounts.items() if account.bank == bank and shown in (name, number_of(name)))
        return next(fitting, shown)

    def run_due(self):
        for label in self.model.run_due():
            self.note(label)
        self.check_schedule()

    def check_schedule(self):
        def check():
            rows = {row["key"]: row for row in self.query("scheduled", "list", "--limit", "10000")["parked"]}
            for payment in payments:
                row = rows.pop(payment.key, {})
                actual = row.get("state"), row.get("due")
                expected = STATES[payment.state], self.service.date(self.model.stored[payment])
                if (payment.state, actual[0]) == ("expired", "refused") and self.model.uses_blocked_account(payment):
                    actual = "expired", actual[1]  # It is both too late and blocked, and either may be noticed first.
                expect(f"state and date of {payment.key} ({kind_of(payment)}, {payment.payer} to {payment.payee})", actual, expected)
                payment.xid = row["xid"] if payment.state == "committed" else None
            expect("other waiting payments", [key for key, row in rows.items() if row["state"] == "waiting"], [])

        payments = [each for each in self.model.stored if each not in self.ended]
        self.eventually(check)
        self.ended.update(each for each in payments if each.state not in ("held", "scheduled"))

    def check_reviews(self):
        expected = {each.key: self.model.scores[each] for each in self.model.in_state("held")}
        self.eventually(lambda: expect("scores", {row["key"]: row["score"] for row in self.query("review", "list", "--limit", "10000")["held"]}, expected))

    def check_loans(self):
        def check():
            rows = {row["name"]: row for row in self.query("loan", "list")["loans"]}
            for loan in self.model.loans:
                if loan.waiting() or loan.payments[0].state == "committed":
                    actual = tuple(map(rows.get(loan.name, {}).get, ("state", "outstanding_minor", "overpaid_minor", "arrears_minor")))
                    expect(f"loan {loan.name}", actual, self.model.loan_status(loan))

        if "loan-status" in self.features:
            self.eventually(check)
            self.seen.update(f"loan: {self.model.loan_status(loan)[0]}" for loan in self.model.loans)

    def check_at_end(self):
        """The bookings in the feed must add up to each balance, under one name for each account."""

        def check():
            events.update({event["id"]: event for event in self.service.publish("books")})
            booked = Counter()
            for leg in (leg for event in events.values() for leg in event["data"]["legs"]):
                booked[leg["node"], str(Spelling("feed", leg["account"], leg.get("bic")))] += int(leg["amount"]["minor"])
            actual = {(self.model_name(*account), minor) for account, minor in booked.items() if minor}
            expected = {(name, minor) for name, each in self.model.accounts.items() if (minor := each.balance - self.opening[name])}
            expect("bookings in the feed", sorted(actual - expected), sorted(expected - actual))

        events = {}
        self.do("subscription", "add", "books", "--since", "start", "--full", "--type", "branch.booked")
        self.eventually(check, retrying=FEED_INTERRUPTED)
        self.check_schedule()
        self.check_reviews()
        self.check_loans()
        expect("log verify", self.query("log", "verify")["whole"], True)
