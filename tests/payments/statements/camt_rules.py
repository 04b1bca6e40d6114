# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of camt.053 for the elements that Indoubt writes. If INDOUBT_ISO20022_SCHEMAS names a folder, xmllint checks the file too."""
import os
import re
import subprocess
from xml.etree import ElementTree

CHILDREN = {
    "Document": "BkToCstmrStmt", "BkToCstmrStmt": "GrpHdr Stmt+", "GrpHdr": "MsgId CreDtTm", "FrToDt": "FrDtTm ToDtTm",
    "Stmt": "Id ElctrncSeqNb? CreDtTm FrToDt? Acct Bal+ TxsSummry? Ntry* AddtlStmtInf?", "Acct": "Id Ccy? Ownr? Svcr?", "Id": "IBAN|Othr",
    "Othr": "Id", "Ownr": "Nm", "Pty": "Nm", "Svcr": "FinInstnId", "Bal": "Tp Amt CdtDbtInd Dt", "Tp": "CdOrPrtry", "CdOrPrtry": "Cd", "Dt": "Dt",
    "TxsSummry": "TtlNtries", "TtlNtries": "NbOfNtries", "Ntry": "Amt CdtDbtInd Sts BookgDt? ValDt? AcctSvcrRef? BkTxCd NtryDtls*",
    "BookgDt": "Dt", "ValDt": "Dt", "BkTxCd": "Domn", "Domn": "Cd Fmly", "Fmly": "Cd SubFmlyCd", "NtryDtls": "TxDtls*", "RmtInf": "Ustrd*",
    "RltdPties": "Dbtr? DbtrAcct? Cdtr? CdtrAcct?", "DbtrAcct": "Id", "CdtrAcct": "Id", "Dbtr": "Nm", "Cdtr": "Nm", "FinInstnId": "BICFI|Othr",
    "Refs": "PmtInfId? EndToEndId?", "TxDtls": "Refs? Amt CdtDbtInd RltdPties? RmtInf? AddtlTxInf?"}
VERSIONS = {"02": {"FinInstnId": "BIC|Othr", "TxDtls": "Refs? RltdPties? RmtInf? AddtlTxInf?"}, "04": {},
            "08": {"Sts": "Cd", "Dbtr": "Pty", "Cdtr": "Pty", "Refs": "PmtInfId? EndToEndId? UETR?"}}
TEXTS = {name: pattern for names, pattern in {
    "MsgId AcctSvcrRef PmtInfId EndToEndId": ".{1,35}", "Id": ".{1,34}", "Nm Ustrd": ".{1,140}", "AddtlTxInf AddtlStmtInf": ".{1,500}",
    "CreDtTm FrDtTm ToDtTm": r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ?", "Dt": r"\d{4}-\d\d-\d\d", "ElctrncSeqNb NbOfNtries": r"\d{1,15}",
    "IBAN": r"[A-Z]{2}\d\d\w{1,30}", "BIC BICFI": r"[A-Z]{6}[A-Z2-9][A-NP-Z\d]([A-Z\d]{3})?", "Ccy": "[A-Z]{3}", "Cd SubFmlyCd Sts": "[A-Z]{4}",
    "Amt": r"\d+(\.\d{1,5})?", "CdtDbtInd": "CRDT|DBIT", "UETR": r"[a-f\d]{8}-[a-f\d]{4}-4[a-f\d]{3}-[89ab][a-f\d]{3}-[a-f\d]{12}",
}.items() for name in names.split()}


def validated(text, version):
    """Returns the Stmt element, without namespaces."""
    if schemas := os.environ.get("INDOUBT_ISO20022_SCHEMAS"):
        subprocess.run(["xmllint", "--noout", "--schema", f"{schemas}/camt.053.001.{version}.xsd", "-"], input=text.encode(), check=True)
    root, children = ElementTree.fromstring(text), CHILDREN | VERSIONS[version]
    for node in root.iter():
        space, node.tag = node.tag.split("}")
        assert space == f"{{urn:iso:std:iso:20022:tech:xsd:camt.053.001.{version}", space
    for node in root.iter():
        if len(node) or node.tag in VERSIONS[version]:
            found = "".join(f"{child.tag}," for child in node)
            assert re.fullmatch(re.sub(r"\w+", r"(\g<0>,)", children[node.tag]).replace(" ", ""), found), (node.tag, found)
        else:
            assert re.fullmatch(TEXTS[node.tag], node.text), (node.tag, node.text)
    return root.find("BkToCstmrStmt/Stmt")
