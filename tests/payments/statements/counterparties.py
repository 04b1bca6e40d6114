# SPDX-License-Identifier: GPL-3.0-or-later
"""Statements as banks write them, without XIDs. The expected results follow from who was really paid. INDOUBT_SEED selects another payroll."""
import os
import random

from bank import ACCOUNT, OPENING, day, document, line, statement, total
from support.cases import report
from support.checks import equal, matches


def iban(number):
    domestic = f"50010517{5_400_000 + number:010}"
    return f"DE{98 - int(domestic + '131400') % 97:02}{domestic}"


def person(number, name):
    return {"name": name, "account": iban(number)}


ANNA, BEN, VELO = person(1, "Anna Müller"), person(2, "Ben Müller"), person(3, "Velo Atelier Luxembourg GmbH")
STRANGER, OWNER = person(99, "Quill Trading"), ("Hafen Shop", ACCOUNT)
LONG = "Maintenance contract, invoice 2031004711 for the north wing"

# The posting, and what a bank may write for it. Postings go to VELO unless they say otherwise.
SAME = [({"reference": "INV-1"}, written) for written in (
    {"reference": "inv 1"}, {"reference": "Thanks for INV-1, see you"}, {"reference": "KREF+77SVWZ+INV-1ABWA+Shop"}, {"end_to_end_id": "INV-1"},
    {"text": "Transfer 8837261, order INV-1", "parts": []}, {"remark": "/TRTP/SEPA/REMI/INV-1/EREF/NOTPROVIDED"}, {"text": "转账INV-1货款"},
    {"reference": "Spare parts", "invoice": "INV-1"}, {"reference": "Spare parts", "structured": "RF712348231", "invoice": "INV-1"},
    VELO | {"name": "VELO ATELIER LUXEM"}, {"account": "0005400003"},
    VELO | {"account": "****0003"}, VELO | {"account": "NOTPROVIDED"}, VELO | {"reference": "NOTPROVIDED"},
    VELO | {"reference": "SEPA-Überweisung"}, VELO | {"end_to_end_id": "BANK-771", "text": "Order 99812", "owner": OWNER},
    {"name": "NOTPROVIDED", "reference": "INV-1"}, {"text": f"/IBAN/{VELO['account']}/"}, {"account": "+4940123"},
    VELO | {"returned": "AC04", "role": "Dbtr", "owner": OWNER, "reference": "Account closed"}, VELO | {"returned": "AC04", "owner": OWNER},
    VELO | {"reversal": "true", "role": "Dbtr"})] + [
    (ANNA, {"name": name}) for name in ("MUELLER, ANNA", "Frau Anna Muller")] + [
    ({"reference": "RF71 2348 231"}, {"reference": "Spare parts", "structured": "RF712348231"}),
    ({"reference": "RF712348231, Spare parts"}, {"reference": "Spare parts", "structured": "RF712348231"}),
    ({"reference": "+++090/9337/55493+++"}, {"structured": "090933755493"}), ({"reference": "Rückzahlung März"}, VELO | {"reference": "RUECKZAHLUNG MAERZ"}),
    ({"reference": LONG}, {"reference": LONG[:35]}), ({"reference": LONG}, {"reference": f"{LONG[:35]}\n{LONG[35:]}"}),
    ({"end_to_end_id": "PAY-4711"}, {"text": "EREF+PAY-4711"}), ({"end_to_end_id": "E1"}, VELO | {"end_to_end_id": "B7", "bank_reference": "B7"}),
    ({"account": "880042"}, {"account": "00880042", "bic": "KSTLNLA0XXX"})]
PROBABLE = [({"reference": "INV-1"}, written) for written in ({}, {"text": "SEPA transfer 8837261", "parts": []}, {"reference": "INV-1", "name": "自行车行"})] + [
    ({"reference": "Account fees"}, {"code": "CHRG"}), ({"reference": "Petty cash"}, {"text": "ATM 12"}), ({"reference": "12"}, {"text": "Order of 12 March"})]
DIFFERENT = [({"reference": "INV-1"}, written) for written in (
    {"reference": "INV-1042"}, VELO | {"reference": "INV-1042"}, {"reference": "INV-1/2"}, {"reference": "XINV-1"}, {"reference": "INV-1A"},
    {"text": "Transfer, order INV-1042", "parts": []}, VELO | {"structured": "RF712348231"}, {"text": "Cash withdrawal", "parts": []}, {"code": "CWDL"},
    {"remark": "Kontoführung"}, VELO | {"text": "/REMI/Rent/"},
    STRANGER, STRANGER | {"reference": "INV-1"}, {"name": STRANGER["name"], "reference": "INV-1"},
    VELO | {"account": STRANGER["account"], "reference": "INV-1"}, {"text": f"/IBAN/{STRANGER['account']}/REMI/INV-1"},
    STRANGER | {"returned": "AC04", "role": "Dbtr", "owner": OWNER})] + [
    (ANNA, {"name": name}) for name in ("Ben Müller", "B. Müller", "Anna Müllerova")] + [
    ({"reference": "INV-1042"}, {"reference": "INV-1"}), ({"reference": "INV-1-12"}, {"reference": "INV-11-2"}), ({"reference": LONG}, {"reference": LONG[:33]}),
    ({"reference": "Rent March"}, VELO | {"reference": "Rent April"}), ({"name": "Employee 1"}, {"name": "Employee 12"}),
    ({"reference": "RF712348231, Rent"}, {"reference": "Rent", "structured": "RF18539007547034"}),
    ({"reference": "账" * 46, "reference_rest": "账账账账甲"}, {"reference": "账" * 50 + "乙"}), ({"end_to_end_id": "E2"}, STRANGER | {"end_to_end_id": "E2"}),
    ({"end_to_end_id": "INV-1", "reference": "INV-1"}, {"end_to_end_id": "INV-1", "reference": "INV-1042"}),
    ({"account": "880042"}, {"account": "1880042"}), ({"account": "880042"}, {"account": "880042", "bic": "COBADEFF"})]

# Counterparties that are only in a text.
INVOICE, REFUND = {"reference": "INV-1"}, f"Refund for {STRANGER['account']}"
GROUPED = " ".join(STRANGER["account"][at:at + 4] for at in range(0, 22, 4))
SAME += [(INVOICE, {"text": text}) for text in (
    "/NAME/Velo Atelier Luxembourg/REMI/INV-1/", "/ORDP//NAME/Hafen Shop/BENM//NAME/Velo Atelier Luxembourg//REMI/INV-1", "/ORDP//NAME/Hafen Shop/REMI/INV-1")] + [
    (INVOICE, {"reference": f"INV-1 from {ACCOUNT}"}), (INVOICE, {"reference": f"IBAN {VELO['account']} INV-1"}),
    ({"reference": REFUND}, {"reference": REFUND}), ({"name": "Nord A/S Cykler"}, {"text": "/NAME/Nord A/S Cykler/EREF/7"})]
PROBABLE += [(INVOICE, {"reference": f"Quill Trading IBAN {number} INV-1"}) for number in (STRANGER["account"], GROUPED.lower())] + [
    (INVOICE, {"text": f"{STRANGER['account']} {BEN['account']} INV-1"}), ({"reference": REFUND}, {"text": REFUND})]
DIFFERENT += [(INVOICE, written) for written in (
    {"text": "/NAME/Quill Trading/REMI/INV-1"}, {"reference": "/NAME/Quill Trading/REMI/INV-1"}, {"text": f"To {GROUPED} INV-1"},
    {"remark": "/ORDP//NAME/Hafen Shop/BENM//NAME/Quill Trading/REMI/INV-1"})]

# Cash and charges.
METRO = INVOICE | {"name": "Metro Cash & Carry"}
WITHDRAWALS = [({"reference": "1042"}, {"text": "Cash withdrawal ATM 1042"}), ({"name": "Anna Berg"}, {"text": "Cash withdrawal card holder Anna Berg"})]
SAME += [({"end_to_end_id": "W-1"}, {"end_to_end_id": "W-1", "code": "CWDL"}), (METRO, {"text": "Transfer Metro Cash & Carry"}),
         (INVOICE, VELO | {"text": "Transfer, no fee"})]
PROBABLE += [*WITHDRAWALS, (METRO, {"text": "Card METRO CASH 0231"}), ({"reference": "Till float"}, {"reference": "Till float", "code": "CWDL"}),
             ({"reference": "Account maintenance"}, {"text": "Account maintenance", "code": "CHRG"}), (INVOICE, VELO | {"code": "INTR"})]
DIFFERENT += [(posting, written | {"code": "CWDL"}) for posting, written in (*WITHDRAWALS, (METRO, {"text": "ATM withdrawal"}), (INVOICE, INVOICE))] + [
    (METRO, {"text": "Cash withdrawal"}), (INVOICE, {"text": "Handling of INV-1", "code": "CHRG"})]

# Similar names and references.
SAME += [({"name": "Berg GmbH"}, {"name": "BERG"}), ({"name": "Berg GmbH"}, {"text": "Transfer to Berg GmbH"}),
         ({"reference": "INV-1-A"}, {"reference": "INV 1 A"}), ({"reference": "090933755493"}, {"reference": "+++090/9337/55493+++"})]
PROBABLE += [({"name": posted}, {"name": stated}) for posted, stated in (
    ("Anna Berg", "Berg GmbH"), ("Berg GmbH", "Anna Berg"), ("Schneider, Christiane", "Schneider, Christian"), (VELO["name"], "VELO ATELIER LUXEM"))] + [
    ({"name": "Berg GmbH"}, {"text": "Transfer to Anna Berg"}), (INVOICE, {"name": "VELO ATELIER LUXEM", "day": day(2)})]
PROBABLE += [({"reference": posted}, VELO | {field: stated}) for field in ("reference", "text") for posted, stated in (
    ("INV-11", "INV-1 1 pallet"), ("INV-11", "INV-1 1"), ("INV-1/12", "INV112"), ("INV-1", "CN-INV-1"), ("INV-1", "INV-1/R2"))]
DIFFERENT += [({"reference": posted}, VELO | {field: stated}) for field in ("reference", "text") for posted, stated in (
    ("INV-112", "INV-1/12"), ("INV-1", "INV-1-A"))] + [({"reference": "INV-1-A"}, INVOICE)]

# Nothing but an identifier, an account or a whole name makes a match certain.
SAME += [({"name": "张三"}, {"name": "张三"}), ({"reference": "Rent"}, VELO | {"reference": "Rent, thanks"})]
PROBABLE += [({"reference": posted}, {"reference": stated}) for posted, stated in (
    ("Rent", "Sixt Rent a Car 4471"), ("4471", "Sixt Rent a Car 4471"), ("Rent 2056", "Rent 2056"))] + [
    ({"name": posted}, {"name": stated}) for posted, stated in (("张三", "张三丰"), ("王小明", "王明小"), ("Mr Jo Berg", "Mrs Jo Berg"))] + [
    ({"name": "张三"}, {"text": "转账 张三丰"}), ({"reference": "一月工资"}, VELO | {"reference": "十一月工资"}),
    ({"reference": "Invoice 1042"}, VELO | {"reference": "Inv. 1042"}), (INVOICE, {"name": "Velo Atelier"}), (INVOICE, VELO | {"name": "VA Cycles"})] + [
    (INVOICE, {"name": "Paywell", "ultimate": VELO["name"]}), ({"reference": "Rent 2056-03"}, {"reference": "Sixt Rent 2056-03"})] + [
    (ANNA, {"name": name}) for name in ("Frau A. Muller", "Anna Maria Müller", "Anna und Ben Müller")]
PROBABLE += [(INVOICE, {"name": VELO["name"], "code": "RRTN", "owner": (OWNER[0], "")}), ({"reference": "ATM fee"}, {"text": "ATM fee", "code": "CHRG"})]

# Invoice fraud: the name and the reference agree, but the account cannot be tied to ours.
DOMESTIC = INVOICE | {"account": "880042"}
SAME += [(DOMESTIC, VELO | INVOICE | {"account": "NL91KSTL0000880042"})]
OTHER_ACCOUNT = [(DOMESTIC | ids, VELO | INVOICE | ids | {"account": STRANGER["account"]})
                 for ids in ({}, {"end_to_end_id": "E9"}, {"uetr": "7c9e6679-7425-40de-944b-e07fc1f90ae7"})] + [
    (DOMESTIC, VELO | INVOICE | written) for written in ({"account": "DE02500105170000880042"}, {"account": "DE02500105170077880042"},
                                                       {"account": "DE02500105170000880042", "bic": "COBADEFF"})] + [
    (INVOICE, VELO | INVOICE | {"account": account}) for account in ("5400099", "DE12 **** 0099")] + [
    (INVOICE | {"end_to_end_id": "E8"}, {"end_to_end_id": "E8", "name": VELO["name"], "reference": f"INV-1 IBAN {STRANGER['account']}"})]
PROBABLE += OTHER_ACCOUNT


def open_payees(daemon):
    for one in ANNA, BEN:
        daemon.open(one["account"], "B")
    daemon.open(VELO["account"], "B", "--alias", "phone:+4940123")


def parties(differences):
    return sorted((row["kind"].removeprefix("only-in-"), row["counterparty"] or "") for row in differences)


def each_way_of_writing_an_entry_gets_its_verdict(daemon):
    open_payees(daemon)
    daemon.open("880042", "B", "--bank", "KSTLNLA0")
    wrong = []
    for verdict, cases in ("same", SAME), ("probable", PROBABLE), ("different", DIFFERENT):
        # The amounts keep the cases of a table apart.
        daemon.open(verdict, "A")
        ledger, bank = ([line(-index, **(VELO | case[0] if side == 0 else case[1])) for index, case in enumerate(cases, 1)] for side in (0, 1))
        daemon.post(ledger, verdict)
        result = daemon.reconcile(document(statement(bank)), "--bank-account", ACCOUNT, account=verdict, code=int(verdict != "same"))
        found = {row["statement"]["minor"]: "probable" for row in result["probable_matches"]}
        found |= {row["statement_minor"]: "different" for row in result["differences"] if row["kind"] != "other-account"}
        wrong += [(case, found.get(-index)) for index, case in enumerate(cases, 1) if found.get(-index, "same") != verdict]
        if verdict == "probable":
            matches(rf"(?s){len(cases)} of {len(cases)} entries match \(\d+ probable\).*SEPA transfer 8837261 +INV-1, DE",
                    daemon.ctl("reconcile", "bank.xml", "--account", verdict, "--bank-account", ACCOUNT, codes=(1,)))
            opened = {row["statement_minor"] for row in result["differences"]}
            assert opened >= {-index for index, case in enumerate(cases, 1) if case in OTHER_ACCOUNT}, opened
    equal(wrong, [])


def equal_payments_are_told_apart(daemon):
    open_payees(daemon)
    anna, ben, stranger = (line(-2500, reference="Salary", **one) for one in (ANNA, BEN, STRANGER))
    daemon.post([row | {"payment_information_id": "RUN-3"} for row in (anna, ben)])
    twice, unpaid = [("ledger", BEN["name"]), ("statement", ANNA["name"])], [("ledger", ANNA["name"]), ("ledger", BEN["name"])]
    text = line(-2500, text="Salary MUELLER ANNA", parts=[])
    for rows, expected, probable in (
            ([anna, anna], twice, 0), ([line(-5000, batch="RUN-3", parts=[anna, anna])], twice, 0), ([text, text], [twice[0], ("statement", text["text"])], 0),
            ([line(-5000, batch="RUN-3", name="Collective order")], [], 0), ([line(-5000, text="2 payments", parts=[])], [], 1),
            ([line(-5000, batch="RUN-3", **ANNA)], [*unpaid, twice[1]], 0), ([line(-5000, code="CWDL")], [*unpaid, ("statement", "")], 0),
            ([line(-5000, code="CHRG")], [*unpaid, ("statement", "")], 0),
            ([anna, line(-2500, batch="RUN-3", parts=[line(-1250, **ANNA)] * 2)], [*twice, twice[1]], 0),
            *(([line(-2500, reference="Salary"), line(-2500, account=one["account"])], [], 1) for one in (ANNA, BEN)),
            ([anna, ben, stranger, stranger | {"minor": 2500, "reversal": "true", "role": "Cdtr"}], [], 0),
            ([anna, ben, ben | {"minor": 2500, "returned": "AC04", "role": "Cdtr", "owner": OWNER}], [("statement", BEN["name"])], 0)):
        result = daemon.reconcile(document(statement(rows)), "--dry-run", code=int(bool(expected)))
        equal((rows, parties(result["differences"]), result["probable"]), (rows, expected, probable))
    # The bank books them on the next day, so the service matches the stored differences.
    daemon.post([line(-70, reference="RF712348231", **VELO), line(-80, reference="PO-5518", **VELO)])
    equal(daemon.reconcile(document(statement([])))["opened"], 4)
    late = [anna, anna, line(-70, reference="Spare parts", structured="RF712348231"), line(-80, text="Online order, " * 12 + "PO-5518")]
    equal(parties(daemon.reconcile(document(statement(late, day(1))))["differences"]), twice)
    matches(f"Salary +{BEN['account']} Ben", daemon.ctl("difference", "list"))
    daemon.restart_on(0)
    daemon.reconcile(document(statement([ben, anna | {"minor": 2500, "reversal": "true"}], day(2), OPENING + total(late))), code=0)


def an_entry_for_one_posting_does_not_pass_for_a_similar_one(daemon):
    open_payees(daemon)
    daemon.post([line(-1, name="Maximiliane Berg"), line(-1, name="Maximiliane Bergmann"), line(-2, reference="Rent March", **VELO), line(-2, reference="Parts", **VELO)])
    found = daemon.reconcile(document(statement([line(-1, name="MAXIMILIANE BERG"), line(-2, text="Transfer, rent March", **VELO)] * 2)))["differences"]
    equal(sorted(row["reference"] or row["counterparty"] for row in found if row["ledger_minor"]), ["Maximiliane Bergmann", "Parts"])


def an_entry_that_fits_several_counterparties_is_probable(daemon):
    open_payees(daemon)
    uetr = "7c9e6679-7425-40de-944b-e07fc1f90ae7"
    daemon.post([line(-1, reference="Salary March", uetr=uetr, **ANNA), line(-1, reference="Salary March", **BEN),
                 line(-2, name="Anna Berg"), line(-2, name="Anton Berg"), *[line(-3, reference="Rent", **VELO)] * 2])
    salary, others = line(-1, text="SEPA A. MUELLER Salary March", parts=[]), [line(-2, name="A. Berg"), line(-3, reference="Rent")] * 2
    for first, probable in (salary, [-3, -3, -2, -2, -1, -1]), (line(-1, uetr=uetr), [-3, -3, -2, -2, -1]):
        result = daemon.reconcile(document(statement([first, salary, *others])), "--dry-run", code=0)
        equal(sorted(row["statement"]["minor"] for row in result["probable_matches"]), probable)
    # If the bank books them a day later, only the rent is offset.
    daemon.reconcile(document(statement([])))
    found = daemon.reconcile(document(statement([salary, salary, *others], day(1))))["differences"]
    equal(sorted(row["ledger_minor"] for row in found if row["ledger_minor"]), [-2, -2, -1, -1])


def a_changed_account_is_named_and_offsets_nothing(daemon):
    daemon.open("880042", "B", "--bank", "KSTLNLA0")
    daemon.post([line(-500, "E9", **VELO | DOMESTIC), line(700, **VELO | DOMESTIC), *[line(-1, payment_information_id="RUN", **VELO | DOMESTIC)] * 2])
    changed = VELO | INVOICE | {"account": STRANGER["account"]}
    rows = [line(-500, "E9", **changed), line(700, **changed), line(-2, batch="RUN", **changed)]
    result = daemon.reconcile(document(statement(rows)), "--dry-run", code=1)
    equal([(row["statement"]["minor"], row["other_account"]) for row in result["probable_matches"]], [(-500, True), (-2, True)])
    matches(f"The bank paid {STRANGER['account']}", daemon.ctl("reconcile", "bank.xml", "--account", ACCOUNT, "--dry-run", codes=(1,)))
    daemon.reconcile(document(statement([])))
    found = daemon.reconcile(document(statement(rows, day(1))))["differences"]
    equal(sorted(row["ledger_minor"] for row in found if row["ledger_minor"]), [-500, -1, -1])


def a_confirmed_account_is_remembered(daemon):
    daemon.open("880042", "B", "--bank", "KSTLNLA0")
    changed = VELO | INVOICE | {"account": STRANGER["account"]}
    daemon.post([line(-500, "E9", **VELO | DOMESTIC)])
    difference, = daemon.reconcile(document(statement([line(-500, "E9", **changed)])), code=1)["differences"]
    daemon.ctl("difference", "resolve", difference["id"], "--reason", "confirmed by phone")
    daemon.restart()
    daemon.post([line(-600, "E10", **VELO | DOMESTIC)])
    rows = [line(-500, "E9", **changed), line(-600, "E10", **changed)]
    equal([row["other_account"] for row in daemon.reconcile(document(statement(rows)), code=0)["probable_matches"]], [False, False])


def the_counterparty_may_have_the_same_account_name(daemon):
    for node in "AB":
        daemon.client.call("OpenAccounts", node=node, lines=[{"account": "880042", "currency": "EUR", "posted_minor": OPENING, "limit_minor": OPENING}])
    rows = [line(100, name="Anna Berg"), line(-200, name="Omar Wang")]
    daemon.post(rows, "880042", "880042")
    strangers = [row | {"name": STRANGER["name"]} for row in rows]
    for bank, expected in (rows, []), (strangers, [("ledger", "Anna Berg"), ("ledger", "Omar Wang"), *[("statement", STRANGER["name"])] * 2]):
        result = daemon.reconcile(document(statement(bank, account="880042")), "--node", "A", "--dry-run", account="880042", code=int(bool(expected)))
        equal((parties(result["differences"]), result["probable"]), (expected, 0))


def another_counterparty_is_probable_on_a_mirror_account(daemon):
    open_payees(daemon)
    for kind, sign in ("mirror", -1), ("outside", -1), ("own", 1):
        account = f"A/our-{kind}"
        daemon.open(account, "A", "--kind", kind)
        ledger = [line(1, f"E-{kind}", **VELO), *(line(number, reference=f"INV-{number}", **VELO) for number in (2, 3, 4))]
        daemon.post(ledger, account)
        by_id, by_reference, wrong, late = (row | STRANGER | {"minor": sign * row["minor"]} for row in ledger)
        rows = [by_id, by_reference, wrong | {"reference": "INV-9"}]
        first, second = (daemon.reconcile(document(one), "--bank-account", ACCOUNT, account=account)
                         for one in (statement(rows, opening=sign * OPENING), statement([late], day(1), sign * OPENING + total(rows))))
        unpaid = sorted(row["ledger_minor"] for row in second["differences"] if row["ledger_minor"])
        equal((kind, first["matched"], [row["statement"]["minor"] for row in first["probable_matches"]], unpaid),
              (kind, 0, [], [1, 2, 3, 4]) if kind == "own" else (kind, 2, [2], [3]))


def differences_keep_their_ids(daemon):
    open_payees(daemon)
    anna, ben = (line(-2500, reference="Salary", **one) for one in (ANNA, BEN))
    rows = [anna, ben, line(-70, "B7", "Spare parts", structured="RF712348231", bank_reference="B7"), line(-80, text="Order PO-5518", parts=[])]
    found = daemon.reconcile(document(statement(rows)))["differences"]
    equal(sorted(row["id"] for row in found), ["1b8fb991ff2736", "a4f76a0b9052fd", "d1dffd098a532e", "e174366b900dc8"])  # from release 8fe5d3c8
    daemon.ctl("difference", "resolve", found[1]["id"], "--reason", "booked elsewhere")
    equal(daemon.reconcile(document(statement(rows[::-1])))["differences"], [found[0], *found[2:]])
    daemon.post([anna])
    for order in rows[::-1], rows:
        equal(daemon.reconcile(document(statement(order)))["differences"], found[2:])


def as_a_bank_writes(rng, row):
    name, reference = row["name"].upper().replace("Ö", rng.choice(("O", "OE"))), row["reference"]
    who = rng.choice([{"name": name[:18], "account": row["account"]}, {"account": row["account"][12:], "name": name}, {"name": name[:18], "cut": len(name) > 18},
                      {"name": ", ".join(name.split()[::-1])}, {"remark": f"Transfer to {name}"}])
    what = rng.choice([{"reference": reference.upper()}, {"reference": f"SVWZ+{reference} thank you"}, {"reference": "See advice", "invoice": reference},
                       {"reference": f"{reference[:2]}\n{reference[2:]}"}, {"remark": f"{who.get('remark', '')} /REMI/{reference}/"}])
    return line(row["minor"], rng.choice(("", f"{rng.getrandbits(48)}")), day=day(rng.randrange(3)), owner=OWNER) | who | what


def planted_faults_are_found_in_any_order(daemon):
    """All amounts are equal, and both a person and a reference have more payments than the matching first compares with one entry."""
    seed = int(os.environ.get("INDOUBT_SEED", "60"))
    report(f"INDOUBT_SEED={seed}")
    rng = random.Random(seed)
    names = [f"{first} {last}" for first in ("Anna", "Annabel", "Jörg", "Li", "Maximiliane", "Omar")
             for last in ("Berg", "Bergmann", "Schönenberger", "Okafor", "Wang", "Papadopoulos")]
    people = [person(index, name) for index, name in enumerate(names)]
    for one in people:
        daemon.open(one["account"], "B")
    ledger = [line(-2500, reference=reference, **one) for one in people for reference in ("Salary March", *(f"INV-{n}" for n in range(1, 40)))]
    rng.shuffle(ledger)
    daemon.post(ledger)
    for faults in 0, 10, 200:
        rng.shuffle(ledger)
        unpaid, paid = ledger[:faults], ledger[faults:]
        extra = [rng.choice([as_a_bank_writes(rng, rng.choice(paid)), row | STRANGER, line(row["minor"], code="CWDL"),
                             as_a_bank_writes(rng, row | {"reference": f"INV-{rng.randrange(1, 40)}042"})]) for row in unpaid]
        bank = [as_a_bank_writes(rng, row) for row in paid] + extra
        for _ in range(2):
            rng.shuffle(bank)
            rows = [line(total(bank[:50]), parts=bank[:50]), *bank[50:]]
            result = daemon.reconcile(document(statement(rows)), "--dry-run", code=int(faults > 0))
            missing = {(row["counterparty"], row["reference"]) for row in result["differences"] if row["kind"] == "only-in-ledger"}
            equal(missing ^ {(row["name"], row["reference"]) for row in unpaid}, set())
            equal((result["matched"], len(result["differences"])), (len(paid), 2 * faults))
            # Only a cut name without an account is probable. Of two entries for one posting, either may match.
            cut = sum(row.get("cut", 0) for row in bank)
            assert cut - faults <= result["probable"] <= cut, (result["probable"], cut)


CASES = [a_changed_account_is_named_and_offsets_nothing, a_confirmed_account_is_remembered,
         each_way_of_writing_an_entry_gets_its_verdict, equal_payments_are_told_apart, an_entry_for_one_posting_does_not_pass_for_a_similar_one,
         an_entry_that_fits_several_counterparties_is_probable, the_counterparty_may_have_the_same_account_name,
         another_counterparty_is_probable_on_a_mirror_account, differences_keep_their_ids, planted_faults_are_found_in_any_order]
