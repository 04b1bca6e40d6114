# SPDX-License-Identifier: GPL-3.0-or-later
"""A bank that writes camt.053, and a daemon whose date the tests control. They share no code with the product."""
import datetime
import time
from xml.sax.saxutils import escape

from support.api import SERVICE, events, grpc, operator
from support.checks import PATIENCE_S, equal, matches
from support.clock import early_zone, fake_clock, seconds_until
from support.daemon import Daemon
from support.failures import INTERRUPTED

ACCOUNT = "DE89370400440532013000"
OPENING = 100_000_000


def day(number):
    return str(datetime.date(2031, 3, 10) + datetime.timedelta(number))


def amount(minor):
    return f'<Amt Ccy="EUR">{abs(minor) // 100}.{abs(minor) % 100:02}</Amt><CdtDbtInd>{"DBIT" if minor < 0 else "CRDT"}</CdtDbtInd>'


def line(minor, end_to_end_id="", reference="", **more):
    return {"minor": minor, "end_to_end_id": end_to_end_id, "reference": reference} | more


def element(path, text):
    tags = path.split("/")
    return "".join(f"<{tag}>" for tag in tags) + escape(text) + "".join(f"</{tag}>" for tag in reversed(tags)) if text else ""


def party(role, name, account):
    return element(f"{role}/Pty/Nm", name) + element(f"{role}Acct/Id/{'IBAN' if account and len(account) == 22 else 'Othr/Id'}", account)


def details(row):
    """`role` is that of the counterparty. With `owner`, the bank names its own customer too."""
    role = row.get("role", "Cdtr" if row["minor"] < 0 else "Dbtr")
    parties = "".join(party(one, row.get("name"), row.get("account")) + element(f"Ultmt{one}/Pty/Nm", row.get("ultimate")) if one == role
                      else party(one, *row.get("owner", ("", ""))) for one in ("Dbtr", "Cdtr"))
    return (f"<TxDtls><Refs>{element('AcctSvcrRef', row.get('bank_reference'))}<EndToEndId>{row['end_to_end_id'] or 'NOTPROVIDED'}</EndToEndId>"
            f"{element('UETR', row.get('uetr'))}</Refs>{amount(row['minor'])}{parties and f'<RltdPties>{parties}</RltdPties>'}"
            f"{element(f'RltdAgts/{role}Agt/FinInstnId/BICFI', row.get('bic'))}<RmtInf>"
            + "".join(element("Ustrd", text) for text in row["reference"].split("\n")) +
            f"{element('Strd/CdtrRefInf/Ref', row.get('structured'))}{element('Strd/RfrdDocInf/Nb', row.get('invoice'))}</RmtInf>"
            f"{element('RtrInf/Rsn/Cd', row.get('returned'))}{element('AddtlTxInf', row.get('remark'))}</TxDtls>")


def entry(row, date):
    code = f"<Domn><Cd>PMNT</Cd><Fmly><Cd>CNTR</Cd><SubFmlyCd>{row['code']}</SubFmlyCd></Fmly></Domn>" if "code" in row else ""
    return (f"<Ntry>{amount(row['minor'])}{element('RvslInd', row.get('reversal'))}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{row.get('day', date)}</Dt></BookgDt>"
            f"<BkTxCd>{code}</BkTxCd><NtryDtls>{element('Btch/PmtInfId', row.get('batch'))}{''.join(map(details, row.get('parts', [row])))}</NtryDtls>"
            f"{element('AddtlNtryInf', row.get('text'))}</Ntry>\n")


def total(rows):
    return sum(row["minor"] for row in rows)


def statement(rows, date=day(0), opening=OPENING, account=ACCOUNT):
    balances = "".join(f"<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp>{amount(minor)}<Dt><Dt>{date}</Dt></Dt></Bal>\n"
                       for code, minor in (("OPBD", opening), ("CLBD", opening + total(rows))))
    return f"<Stmt><Id>S-{date}</Id><Acct><Id><IBAN>{account}</IBAN></Id></Acct>\n{balances}{''.join(entry(row, date) for row in rows)}</Stmt>\n"


def document(*statements):
    return ('<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>\n'
            f"<GrpHdr><MsgId>M</MsgId><CreDtTm>{day(0)}T23:00:00</CreDtTm></GrpHdr>\n{''.join(statements)}</BkToCstmrStmt></Document>\n")


class Ledger(Daemon):
    """With `dated`, it runs at 09:00 in a zone where that is still the previous day in UTC."""

    def __init__(self, programs, *options, dated=True):
        super().__init__(programs, *options)
        self.dated, self.sent, self.offsets = dated, 0, {}
        if not dated:
            self.environment["TZ"] = early_zone()

    def set_up(self):
        self.restart_on(0)
        self.open(ACCOUNT, "A")
        self.open("OTHER", "B")

    def restart_on(self, number, data=None):
        """Kills the daemon, and starts it on that day."""
        if self.dated:
            offset_s = self.offsets.setdefault(number, seconds_until(f"{day(number)}T09:00+13:00"))
            self.daemon_environment = fake_clock(offset_s) | {"TZ": "XXX-13"}
        self.restart(data)

    def open(self, account, node, *options):
        self.ctl("account", "open", account, "--node", node, "--balance", "1000000", *options)

    def payment(self, row, account, other, currency):
        self.sent += 1
        other = row.get("account", other)
        money = {"minor": abs(row["minor"]), "currency": currency}
        kinds = (events.LEG_KIND_DEBIT, events.LEG_KIND_CREDIT)[::1 if row["minor"] < 0 else -1]
        return {"idempotency_key": f"k{self.sent}", "amount": money, "creditor" if row["minor"] < 0 else "debtor": {"name": row.get("name", "Müller & <Söhne>"), "account": other},
                "legs": [{"node": node, "account": name, "kind": kind, "amount": money} for node, name, kind in zip("AB", (account, other), kinds)],
                "refs": {key: value for key, value in row.items() if key not in ("minor", "name", "account")}}

    def post(self, rows, account=ACCOUNT, other="OTHER", currency="EUR"):
        """Commits one payment for each row, and repeats those that time out."""
        waiting = {index: self.payment(row, account, other, currency) for index, row in enumerate(rows, 1)}
        pay = self.client.channel.stream_stream(f"/{SERVICE.full_name}/Pay", operator.PayRequest.SerializeToString, operator.PayReply.FromString)
        deadline = time.monotonic() + PATIENCE_S
        while waiting:
            items = [{"id": index, "payment": waiting[index], "wait": operator.WAIT_APPLIED} for index, _ in zip(waiting, range(500))]
            replies = pay(iter([operator.PayRequest(items=items)]), PATIENCE_S, self.client.metadata, wait_for_ready=True)
            for result in (result for reply in replies for result in reply.results):
                assert result.code in (0, grpc.StatusCode.UNAVAILABLE.value[0]) and time.monotonic() < deadline, result
                if result.reply.outcome == events.OUTCOME_ABORT:
                    matches(INTERRUPTED, f"{events.Refusal.Name(result.reply.refusal)}: {result.reply.text}")
                if result.reply.outcome == events.OUTCOME_COMMIT and waiting.pop(result.id, None):
                    deadline = time.monotonic() + PATIENCE_S

    def reconcile(self, content, *options, account=ACCOUNT, code=1):
        (self.directory / "bank.xml").write_bytes(content if isinstance(content, bytes) else content.encode())
        result = self.json("reconcile", "bank.xml", "--account", account, *options, codes=(code,))
        assert ("error" in result) == (code == 2), result
        return result

    def differences(self, *options):
        listed = self.json("difference", "list", *options)
        equal(listed["complete"], True)
        return listed["differences"]
