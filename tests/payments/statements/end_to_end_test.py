# SPDX-License-Identifier: GPL-3.0-or-later
"""Statements and reconciliation on real daemons. The expected differences are those that the tests have planted."""
import csv
import io
import random
import re
import sys
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, nullcontext
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
import counterparties
from bank import ACCOUNT, OPENING, Ledger, amount, day, document, entry, line, statement, total
from camt_rules import VERSIONS, validated
from hosts.harness import Cluster
from hosts.workload import DAEMON_OPTIONS, pay
from support.api import SERVICE, grpc, statements
from support.cases import report, run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.clock import early_zone
from support.failures import TRANSIENT, UNAVAILABLE

UETR = "7a562c67-ca16-48ba-b074-65581be6f011"


def brief(differences):
    return sorted((row["kind"], row["statement_minor"], row["ledger_minor"]) for row in differences)


def amounts(root, tag, digits=2):
    return [Decimal(node.findtext("Amt")).scaleb(digits) * (-1 if node.findtext("CdtDbtInd") == "DBIT" else 1) for node in root.findall(tag)]


def exports_are_valid_and_each_day_continues_the_last(daemon):
    days = [[line(-1200, "E" * 90, "账单 <&> " * 12, uetr=UETR, payment_information_id="P" * 50), line(5, reference='=1+1,"x"\x01', uetr="none")],
            [], [line(1 + i, f"E{i}") for i in range(2100)], [line(-7)]]
    for number, rows in enumerate(days):
        if rows:
            daemon.restart_on(number)
            daemon.post(rows)
    balance, numbers = OPENING, []
    for number, rows in enumerate(days):
        export = ("account", "statement", ACCOUNT, "--day", day(number))
        for version in VERSIONS if number < 2 else ["08"]:
            text = daemon.ctl(*export, "--format", f"camt.053.001.{version}")
            root = validated(text, version)
            equal(amounts(root, "Bal"), [balance, balance + total(rows)])
            equal(sorted(amounts(root, "Ntry")), sorted(row["minor"] for row in rows))
            equal("PROVISIONAL" in text, number == 3)
            equal(daemon.reconcile(text, code=0)["matched"], len(rows))
        numbers.append(int(root.findtext("ElctrncSeqNb")))
        daemon.ctl(*export, "--output", "day.CSV")
        table = list(csv.DictReader(io.StringIO((daemon.directory / "day.CSV").read_text())))
        equal(len(table), len(rows))
        for row in table:
            balance += Decimal(row["amount"]) * 100
            equal((Decimal(row["balance"]) * 100, row["counterparty"], row["reference"][:1] == "="), (balance, "Müller & <Söhne>", False))
    equal(numbers, list(range(numbers[0], numbers[0] + 4)))
    equal(daemon.json("account", "statement", ACCOUNT, "--day", "yesterday")["day"], day(2))
    for written, cause in ((day(4), "future"), (day(-1), "not opened until"), ("2031-02-30", "a date such as")):
        matches(cause, daemon.error("account", "statement", ACCOUNT, "--day", written))
    for currency, digits in (("JPY", 0), ("KWD", 3)):
        account = f"{currency}-" + "long-" * 9
        daemon.open(account, "A", "--currency", currency)
        daemon.open(currency, "B", "--currency", currency)
        daemon.post([line(-1230)], account, currency, currency)
        text = daemon.ctl("account", "statement", account)
        equal(amounts(validated(text, "08"), "Ntry", digits), [-1230])
        equal(daemon.reconcile(text, account=account, code=0)["matched"], 1)
    daemon.ctl("node", "stop", "A")
    matches("node A", daemon.error("account", "statement", ACCOUNT))


def planted(rng, index):
    """Returns the ledger's rows, the bank's rows and the differences of one random case. No two cases share an amount."""
    minor, name, uetr = rng.choice((-1, 1)) * (10_001 + 10 * index), f"E-{index}", str(uuid.UUID(int=rng.getrandbits(128), version=4))
    row, other, bare = line(minor, name, f"Rückzahlung {index}."), line(minor, name + "x"), line(minor)
    extra, lost = ("only-in-statement", minor, 0), ("only-in-ledger", 0, minor)
    return rng.choice([
        ([row], [row], []), ([row, row], [row, row], []), ([row], [bare], []),
        ([row | {"uetr": uetr}], [other | {"uetr": uetr.upper()}], []),
        ([row], [line(minor, reference=f"RUCKZAH LUNG {index}.")], []),
        ([row], [line(minor, reference=f"SVWZ+{row['reference']} thanks")], []),
        ([row, other], [line(2 * minor, parts=[row, other])], []),
        ([line(2 * minor)], [line(2 * minor, parts=[row, other])], []),
        ([one | {"payment_information_id": name} for one in (row, other)], [line(2 * minor, batch=name, parts=[])], []),
        ([row], [], [lost]), ([], [row], [extra]), ([], [row, row], [extra, extra]), ([row], [row, row], [extra]), ([row, row], [row], [lost]),
        ([row], [other], [extra, lost]), ([row], [line(minor, reference=f"Rent {index}")], [extra, lost]), ([row, other], [bare], [extra, lost, lost]),
        ([row], [row | {"minor": minor + 2}], [("different-amount", minor + 2, minor)]),
        ([row], [row | {"minor": -minor}], [("different-amount", -minor, minor)])])


def planted_differences_stay_until_they_are_resolved(daemon):
    rng = random.Random(47)
    ledger, bank, expected = (sum(lists, []) for lists in zip(*(planted(rng, index) for index in range(450))))
    daemon.post(ledger)
    equal(brief(daemon.reconcile(document(statement(bank)), "--dry-run")["differences"]), sorted(expected))
    equal(daemon.differences(), [])
    found = daemon.reconcile(document(statement(bank)))["differences"]
    equal(brief(found), sorted(expected))
    first, second = found[0]["id"], found[1]["id"]
    daemon.ctl("user", "add", "Ben", "--permissions", "approve", "--token-file", "ben")
    matches("permission", daemon.error("--token-file", "ben", "difference", "resolve", first, "--reason", "x"))
    matches("permission", daemon.error("--token-file", "ben", "reconcile", "bank.xml", "--account", ACCOUNT))
    matches("reason", daemon.error("difference", "resolve", first, "--reason", " "))
    matches("not found", daemon.error("difference", "resolve", first, "zz", "--reason", "x"))
    daemon.ctl("difference", "resolve", first.upper(), "--reason", "the bank confirmed it")
    daemon.restart_on(0)
    matches("already closed by Mara", daemon.error("difference", "resolve", first, second, "--reason", "x"))
    rng.shuffle(bank)
    equal(daemon.reconcile(document(statement(bank)))["differences"], found[1:])
    equal(daemon.differences("--account", "OTHER"), [])
    matches(f"(?s)resolve difference {first}.*the bank confirmed it", daemon.ctl("--json", "audit", "--filter", ACCOUNT))
    daemon.ctl("log", "verify")
    daemon.ctl("backup", "backup")
    daemon.ctl("restore", "backup", "--data", "copy")
    daemon.restart_on(0, "copy")
    equal(eventually(daemon.differences), found[1:])
    equal([daemon.differences("--all")[0][key] for key in ("state", "closed_by", "reason")], ["resolved", "Mara", "the bank confirmed it"])


def later_statements_close_only_what_they_explain(daemon):
    late, fee = line(-500, "LATE"), line(-30, reference="Fee")
    daemon.post([late])
    files = [document(statement([fee])), document(statement([late], day(1), OPENING - 30))]
    equal(daemon.reconcile(files[0])["opened"], 2)
    for text in (files[1], *files, document(statement([]))):
        equal(brief(daemon.reconcile(text)["differences"]), [("only-in-statement", -30, 0)])
    equal(daemon.reconcile(document(statement([late], day(2), OPENING - 530)))["opened"], 1)  # the bank has booked it twice
    result = daemon.reconcile(document(statement([], day(4), OPENING - 1000)))
    equal((result["gap_after"], brief(result["differences"][-1:])), (day(2), [("opening-balance", OPENING - 1000, OPENING - 1030)]))
    equal(daemon.reconcile(document(statement([], day(5), OPENING - 1000)))["opened"], 0)
    daemon.post([fee])
    equal(daemon.reconcile(files[0])["closed"], 1)
    equal(sorted(row["state"] for row in daemon.differences("--all")), ["matched", "offset", "offset", "open", "open"])
    many = [line(i + 1, f"N{i}") for i in range(5001)]
    matches("5,001 differences", daemon.reconcile(document(statement(many, day(6), OPENING - 1000)), code=2)["error"]["message"])
    equal(len(daemon.differences()), 2)
    many = [line(i + 1, f"{i:070}", "账" * 140) for i in range(5000)]
    found = daemon.reconcile(document(statement(many, account="OTHER", date=day(6), opening=OPENING + 530)), account="OTHER")["differences"]
    equal(len({row["id"] for row in found}), 5000)
    daemon.ctl("difference", "resolve", *(row["id"] for row in found), "--reason", "the wrong file")
    equal(len(daemon.differences()), 2)


def a_branch_forced_against_the_decision_shows_up(daemon):
    def reconcile(code):
        return daemon.reconcile(daemon.ctl("account", "statement", "C/for-A"), account="A/at-C", code=code)

    def damage(crash, forced):
        daemon.ctl("fault", "add", "crash", crash, "force", "COMMIT", "at", "T")
        eventually(lambda: daemon.json("settle", "fund", "A", "70.00", "--key", crash, codes=(1, 2)) and daemon.client.nodes()["T"].state != "up",
                   retrying=[TRANSIENT, '"outcome": null'])
        xid = eventually(lambda: daemon.json("tx", "list", "--filter", "is:stuck age>2s")["transactions"])[0]["xid"]
        daemon.ctl("tx", "resolve", xid, forced, "--branch", "A", "--reason", "test")
        daemon.ctl("node", "restart", "T")
        eventually(lambda: matches(xid, daemon.ctl("--json", "tx", "list", "--filter", "is:damaged")))
        eventually(lambda: equal(daemon.json("account", "show", "C/outside")["held_minor"], 0))
        return xid

    daemon.ctl("settle", "agent", "C")
    eventually(lambda: daemon.json("settle", "fund", "A", "500.00", "--key", "first"), retrying=TRANSIENT)
    equal([reconcile(0)[key] for key in ("matched", "signs_reversed")], [1, True])
    for crash, forced, expected, compensated_on in (("after", "--rollback", ("only-in-statement", -7000, 0), 0),
                                                    ("before", "--commit", ("only-in-ledger", 0, -7000), 9)):
        xid = damage(crash, forced)
        equal(brief(reconcile(1)["differences"]), [expected])
        daemon.restart_on(compensated_on)
        equal([row["xid"] for row in daemon.differences()], [xid])
        daemon.ctl("tx", "compensate", xid, "--reason", "found by reconciliation")
        equal(reconcile(0)["closed"], 1)


def variants_read_the_same_or_name_the_cause(daemon):
    rows = [line(-1250, "E1", "Müller 1"), line(300, reference="RF18539007547034"), line(-90, parts=[line(-40, "E2"), line(-50, "E3")])]
    clean, date = document(statement(rows)), f"<Dt>{day(0)}</Dt>"

    def read(content):
        return daemon.reconcile(content, "--dry-run") | {"unbooked": 0}

    expected = read(clean)
    equal([row["statement_minor"] for row in expected["differences"]], [-1250, 300, -40, -50])
    for variant in (
            clean.encode("utf-16"), clean.replace("\n", "\r\n").encode("utf-8-sig"), ('<?xml version="1.0" encoding="ISO-8859-1"?>' + clean).encode("latin-1"),
            re.sub("<(/?)", r"<\1n:", clean).replace("xmlns", "xmlns:n"), re.sub(' xmlns="[^"]*"', "", clean), f"<Envelope><AppHdr/><Body>{clean}</Body></Envelope>",
            clean.replace(">", ">\n  "), clean.replace("001.08", "001.02").replace("<Cd>BOOK</Cd>", "BOOK"), clean.replace("</Amt>", "000</Amt>"),
            clean.replace(">12.50", ">-12.5"), clean.replace("BookgDt", "ValDt"), clean.replace(date, f"<DtTm>{day(0)}T23:30:00.000-05:00</DtTm>"),
            clean.replace(date, f"<Dt>{day(0)}+01:00</Dt>"), clean.replace("OPBD", "PRCD").replace(date, f"<Dt>{day(-1)}</Dt>", 1),
            clean.replace(date, f"<Dt>{day(-1)}</Dt>", 1), clean.replace("<Acct>", f"<FrToDt><FrDtTm>{day(-1)}T23:00:00Z</FrDtTm></FrToDt><Acct>"),
            clean.replace(f"<IBAN>{ACCOUNT}</IBAN>", "<Othr><Id>de89 3704 0044 0532 0130 00</Id></Othr>"), clean.replace("<Sts>", "<RvslInd>true</RvslInd><Sts>"),
            re.sub(r"<Ustrd>(RF\d+)</Ustrd>", r"<Strd><CdtrRefInf><Ref>\1</Ref></CdtrRefInf></Strd>", clean), clean.replace("Müller 1", "Müller</Ustrd><Ustrd>1"),
            re.sub("</Refs>(<Amt.*?</Amt>).*?</CdtDbtInd>", r"</Refs><AmtDtls><TxAmt>\1</TxAmt></AmtDtls>", clean),
            clean.replace("<Acct>", f"<FrToDt><FrDtTm>{day(0)}T00:00:00</FrDtTm></FrToDt><Acct>").replace(f"<BookgDt>{date}", f"<BookgDt><Dt>{day(-1)}</Dt>", 1),
            clean.replace("</Stmt>", entry(line(9), day(1)).replace("BOOK", "PDNG") + "</Stmt>"),
            document(statement([line(1)], account="OTHER"), statement([line(1)]).replace("EUR", "USD"), statement(rows)),
            document(statement(rows[:1]).replace("CLBD", "ITBD"), statement(rows[1:], opening=OPENING - 1250).replace("OPBD", "ITBD"))):
        assert variant != clean and read(variant) == expected, variant
    equal(daemon.reconcile(clean.replace(ACCOUNT, "0532013000"), "--dry-run", "--bank-account", "0532013000"), expected)
    for content, cause in (
            ("", "empty"), (b"PK\x03\x04<", "unpack"), (":20:STARTUMS\n:25:1", "MT940"), (clean[:-90], "line .*malformed XML"), ("<!DOCTYPE a>" + clean, "DOCTYPE"),
            (clean.replace("BkToCstmrStmt", "BkToCstmrAcctRpt"), "camt.052"), (clean.replace("BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn"), "camt.054"),
            ("<html/>", "<html>"), (clean.replace(ACCOUNT, "123"), "only for 123.*--bank-account"), (clean.replace("EUR", "USD"), r"\(USD\)"),
            (clean.replace('EUR">12.5', 'USD">12.5'), "line 6: .*in USD"), (clean.replace("12.50", "12,50"), "line 6: .*12,50"), (clean.replace("12.50", "12.505"), "line 6: .*decimal"),
            (clean.replace("12.50", "12.51"), "add up to 999989.59 EUR.* 999989.60 EUR"), (clean.replace("DBIT", "D"), "CRDT or DBIT"),
            (clean.replace(amount(300), ""), "line 7: .*no amount"), (clean.replace("OPBD", "OPAV"), "no opening balance"), (clean.replace("CLBD", "CLAV"), "no closing balance"),
            (clean.replace(date, "<Dt>10.03.2031</Dt>"), "10.03.2031"), (clean.replace("BOOK", "DONE"), "status"), (document(statement(rows), statement(rows)), "appears twice"),
            (document(statement(rows), statement(rows, day(1))), "missing or repeated"), (document(), "message .* is empty"), ("<Document/>", "message .* is empty"),
            (clean.replace("</GrpHdr>", "<MsgPgntn><PgNb>1</PgNb><LastPgInd>false</LastPgInd></MsgPgntn></GrpHdr>"), "page 2 .*all pages")):
        matches(cause, daemon.reconcile(content, code=2)["error"]["message"])
    equal(daemon.differences("--all"), [])


def days_and_pages_are_joined_from_several_files(daemon):
    def read(texts, code=1):
        names = [f"{index}.xml" for index in range(len(texts))]
        for name, text in zip(names, texts):
            (daemon.directory / name).write_text(text)
        result = daemon.json("reconcile", "--account", ACCOUNT, *names, "--dry-run", codes=(code,))
        return result["error"]["message"] if code == 2 else [row["statement_minor"] for row in result["differences"]]

    def paged(parts, tag, before):
        return [document(part).replace(before, f"<{tag}><PgNb>{number:03}</PgNb><LastPgInd>{str(number == len(parts)).lower()}</LastPgInd></{tag}>{before}")
                for number, part in enumerate(parts, 1)]

    # The balances cannot show that the second part is missing or repeated.
    groups = [([line(5, "A")], OPENING), ([line(7, "B"), line(-7, "C")], OPENING + 5), ([line(9, "D")], OPENING + 5)]
    parts, other = [statement(rows, opening=opening) for rows, opening in groups], statement([line(1)], account="OTHER")
    days = [document(statement(rows, day(number), opening)) for number, (rows, opening) in enumerate(groups)]
    numbered = [document(part.replace("<Acct>", f"<ElctrncSeqNb>{number}</ElctrncSeqNb><Acct>")) for number, part in enumerate(parts, 9)]
    pages = [paged(parts, "StmtPgntn", "<Acct>"), paged([other, *parts, other], "MsgPgntn", "</GrpHdr>")]
    for texts in (days, numbered, *pages):
        equal([read(texts), read([document(other), *reversed(texts)])], [[5, 7, -7, 9]] * 2)
        matches("appears twice", read([*texts, texts[len(texts) // 2]], 2))
    for texts in pages:
        for index in range(len(texts)):
            matches(f"page {index + 1} .*missing", read(texts[:index] + texts[index + 1:], 2))
    matches("^1.xml: line 7: CdtDbtInd", read([days[0], days[1].replace("DBIT", "D")], 2))


def statements_add_up_while_payments_run(daemon):
    rows = [line(1 + i % 50, f"E{i}") for i in range(2500)]
    get = daemon.client.channel.unary_unary(f"/{SERVICE.full_name}/GetStatement", statements.GetStatementRequest.SerializeToString, statements.GetStatementReply.FromString)

    def read_until(load):
        request = statements.GetStatementRequest(account=ACCOUNT, first_day=day(0), last_day=day(0))
        while not load.done():
            try:
                page = get(request, PATIENCE_S, daemon.client.metadata)
                request.page_token = page.next_page_token
                assert page.next_page_token or page.opening_minor == OPENING, page.opening_minor
            except grpc.RpcError as error:
                assert error.code() == grpc.StatusCode.UNAVAILABLE, error.details()
        load.result()

    with ThreadPoolExecutor() as pool:
        posting = pool.submit(lambda: [daemon.post(rows[start:start + 25]) for start in range(0, len(rows), 25)])
        list(pool.map(read_until, [posting] * 2))
    eventually(lambda: equal(daemon.json("account", "statement", ACCOUNT)["entries"], len(rows)))
    equal(brief(daemon.reconcile(document(statement(rows[1:])))["differences"]), [("only-in-ledger", 0, 1)])
    daemon.restart_on(0)
    equal(len(eventually(daemon.differences)), 1)


def reported_differences(report):
    return report["differences_complete"], {row["key"]: (row["payments"], row["amounts"]["EUR"]) for row in report["differences"]}


def the_daily_report_has_the_open_differences_by_age(daemon):
    def expect(rows):
        eventually(lambda: equal(reported_differences(daemon.json("report", "day")), (True, rows)))

    expect({})
    daemon.post([line(1000, "E1"), line(-30, "E2")])
    found = daemon.reconcile(document(statement([line(900, "E1"), line(500, "E3")])))["differences"]
    expect({"under-1d": (3, "6.30")})
    matches("differences,under-1d,EUR,3,6.30,", daemon.ctl("report", "day", "--csv"))
    daemon.ctl("difference", "resolve", next(one["id"] for one in found if one["end_to_end_id"] == "E3"), "--reason", "booked")
    for number, key in (2, "1d-7d"), (8, "over-7d"):
        daemon.restart_on(number)
        expect({key: (2, "1.30")})


def differences_survive_a_failover(cluster):
    primary, standby = cluster.primary(), cluster.standby()
    (_, account), minor = next(iter(pay(primary.client, "one").legs.items()))
    eventually(lambda: equal(cluster.retry("account", "statement", account, via=standby.name).json["closing_minor"], OPENING + minor))
    rows = [line(minor, reference="one")] + [line(i + 1, f"{i:070}", "账" * 140) for i in range(600)]
    (cluster.directory / "bank.xml").write_text(document(statement(rows, cluster.retry("account", "statement", account).json["day"], account=account)))
    found = eventually(lambda: cluster.ctl("reconcile", "bank.xml", "--account", account, via=standby.name).json.get("differences"), retrying=UNAVAILABLE)
    equal(len(found), 600)
    primary.kill()
    equal(cluster.primary(), standby)
    eventually(lambda: equal(cluster.retry("difference", "list").json, {"complete": False, "differences": found}))
    eventually(lambda: equal(reported_differences(cluster.retry("report", "day").json), (False, {"under-1d": (600, "1803.00")})))
    eventually(lambda: matches('"resolved"|already closed', cluster.ctl("difference", "resolve", found[0]["id"], "--reason", "checked").text),
               retrying=UNAVAILABLE)
    primary.start()
    cluster.wait_until_healthy()
    eventually(lambda: equal(cluster.retry("difference", "list", via=primary.name).json, {"complete": True, "differences": found[1:]}))


def statements_add_up_under_every_protocol(programs):
    for protocol in "2pc-pa", "2pc-pc", "3pc", "paxos-commit --faults 1", "raft-2pc --faults 1":
        report(protocol)
        with Ledger(programs, "--protocol", *protocol.split()) as daemon:
            statements_add_up_while_payments_run(daemon)


@contextmanager
def cluster_far_from_midnight(programs):
    with Cluster(programs, daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.environment["TZ"] = early_zone()
        cluster.start()
        yield cluster


if __name__ == "__main__":
    run_parts(__doc__,
              files=(Ledger, [exports_are_valid_and_each_day_continues_the_last, variants_read_the_same_or_name_the_cause,
                              days_and_pages_are_joined_from_several_files]),
              differences=(Ledger, [planted_differences_stay_until_they_are_resolved, later_statements_close_only_what_they_explain,
                                    the_daily_report_has_the_open_differences_by_age]),
              counterparties=(Ledger, counterparties.CASES), forced=(Ledger, [a_branch_forced_against_the_decision_shows_up]),
              protocols=(nullcontext, [statements_add_up_under_every_protocol]), hosts=(cluster_far_from_midnight, [differences_survive_a_failover]))
