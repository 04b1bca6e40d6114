# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens accounts from CSV files."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import run_parts
from support.checks import equal, matches
from support.daemon import Daemon

HEADER = "account,holder,bank,currency,balance\n"


def command(daemon, content):
    (daemon.directory / "list.csv").write_bytes(content if isinstance(content, bytes) else content.encode())
    return "account", "import", "list.csv", "--yes"


def counts(reply):
    return reply["opened"], reply["existing"]


def a_list_opens_its_accounts_once(daemon):
    saved = "Holder;Account;Currency;Bank;Balance;\r\nJörg Müller;de89 3704 0044 0532 0130 00;eur;Hafenbank;1.250,50;\r\nYuki;007;JPY;BLACLUL0;900;\r\n;;;;;\r\n"
    arguments = command(daemon, saved.encode("utf-16"))
    matches("New accounts: 2.*1,250.50 EUR, 900 JPY", daemon.ctl(*arguments[:-1], codes=(2,)))
    equal(daemon.client.balances(), {})
    equal(counts(daemon.json(*arguments)), (2, 0))
    again = HEADER + "DE89370400440532013000,Jörg Müller,A,EUR,1250.50\nOLE-1,Ole,c,EUR,\n"
    equal(counts(daemon.json(*command(daemon, again.encode("utf-16")))), (1, 1))
    equal(daemon.client.balances(), {("A", "DE89370400440532013000"): 125050, ("B", "007"): 900, ("C", "OLE-1"): 0})


def one_unclear_row_opens_nothing(daemon):
    daemon.run("account", "open", "OLD-1", "--node", "A", "--holder", "Old")
    good = HEADER + "IDA-1,Ida,A,EUR,5\n"
    for content, cause in [
            (good + "X-1,Xu,B,EUR,1.250", "line 3.*1.250"), (good + "X-1,Xu,B,EUR,1,250.00", "line 3: has 6 fields"),
            (good + "X-1,Xu,B,EUR,-5", "line 3"), (good + "X-1,Xu,B,,5", "line 3"), (good + "X-1,,B,EUR,5", "holder"),
            (good + "X-1,Xu,T,EUR,5", "exactly one bank"), (good + "IDA-1,Xu,B,EUR,5", "listed twice"),
            (good + "OLD-1,Old,B,EUR,5", "already exists"), (good + "OLD-1,Xu,A,EUR,5", "already exists"),
            (good + "DE88370400440532013000,Xu,B,EUR,5", "check digits"), (good + "6.22202E+18,Xu,B,EUR,5", "cannot open"),
            ("account,holder,bank,currency,status\nIDA-1,Ida,A,EUR,frozen", "frozen"), ("Balances in cents\n" + good, "line 1: the title"),
            (good + "B/fees,Xu,B,EUR,5", "internal"), (HEADER, "no rows"), (HEADER + "".join(f"N-{n},N,A,EUR,1\n" for n in range(5001)), "at most 5,?000")]:
        matches(cause, daemon.error(*command(daemon, content)))
    equal(daemon.client.balances(), {("A", "OLD-1"): 0})
    daemon.run("node", "crash", "B")
    matches("B is not up", daemon.error(*command(daemon, good)))


if __name__ == "__main__":
    run_parts(__doc__, daemon=(lambda programs: Daemon(programs, "--no-demo-accounts"), [a_list_opens_its_accounts_once, one_unclear_row_opens_nothing]))
