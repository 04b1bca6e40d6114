# SPDX-License-Identifier: GPL-3.0-or-later
"""Each feature either works with external accounts, or is rejected with the reason."""
import datetime
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from deployment import run_cases
from hosts.harness import edited_json
from support.checks import equal, eventually, matches
from support.clock import fake_clock
from support.failures import ROW_INTERRUPTED, STORE_ERROR, TRANSIENT, UNANSWERED, UNAVAILABLE

B, C, D = "B-000001@BLACLUL0", "C-000001@KSTLNLA0", "D-000001@FJRDNOO0"


def submit(site, key, *options):
    def accepted():
        return site.do("--json", "submit", "--key", key, "--reference", key, "--wait", "applied", *options)
    return eventually(accepted, retrying=[TRANSIENT, STORE_ERROR])


def changed(site, expected):
    eventually(lambda: equal({name: change for store in site.stores.values() for (_, name), change in store.changes().items()}, expected))


def fails(site, pattern, *arguments):
    reply = site.run(*arguments)
    assert reply.exit_code != 0 and "hunter2" not in str(reply), reply
    matches(pattern, reply)


def payments_and_types(site):
    submit(site, "by-node", "--from", "B-000001", "--from-node", "B", "--to", "C-000001", "--to-node", "C", "--amount", "1")
    submit(site, "by-bic", "--from", C, "--to", D, "--amount", "3")
    for _ in range(2):
        submit(site, "typed", "--type", "transfer", "--from", D, "--to", B, "--amount", "10")
    changed(site, {"B-000001": 900, "C-000001": -200, "D-000001": -700})
    submit(site, "returned", "--type", "return", "--of", "typed")
    changed(site, {"B-000001": -100, "C-000001": -200, "D-000001": 300})

    site.stores["B"].open_accounts("B/fees")
    site.stores["C"].open_accounts("C/fees")
    submit(site, "card", "--type", "card-authorise", "--from", "A-000001", "--to", B, "--amount", "100")
    submit(site, "captured", "--type", "card-capture", "--of", "card")
    submit(site, "refunded", "--type", "refund", "--of", "captured", "--amount", "40")
    changed(site, {"B-000001": 5800, "B/fees": 75, "C/fees": 5, "C-000001": -200, "D-000001": 300})
    fails(site, "internal account", "submit", "--from", "B/fees", "--from-node", "B", "--to", C, "--amount", "1")
    for typed in ([], ["--type", "transfer"]):
        fails(site, "B-000001@BLACLUL0 for B", "submit", *typed, "--from", "B-000001", "--to", C, "--amount", "1")
    site.verify()


def imports_and_scheduled_payments(site):
    later = (datetime.datetime.now(datetime.timezone.utc).date() + datetime.timedelta(days=3)).isoformat()
    site.stores["B"].open_accounts("A-000002", "LU289990000000471200")
    (site.directory / "pay.csv").write_text(
        "debtor_account,debtor_bic,creditor_account,creditor_bic,amount,currency,end_to_end_id,execution_date\n"
        "A-000001,,A-000002,BLACLUL0XXX,1.00,EUR,SAME-NUMBER,\n"
        "C-000001,KSTLNLA0,LU289990000000471200,BLACLUL0,2.00,EUR,IBAN,\n"
        f"{D},,NEW-1,HAFBDEH0,4.00,EUR,NEW-PAYEE,\n"
        f"C-000001,KSTLNLA0,D-000002,FJRDNOO0,8.00,EUR,LATER,{later}\n")
    matches("external, so the result cannot be predicted", site.run("import", "pay.csv", "--open-accounts", "0", "--dry-run"))
    expected = {"A-000002": 100, "LU289990000000471200": 200, "C-000001": -200, "D-000001": -400}
    for _ in range(2):
        eventually(lambda: site.do("--json", "import", "pay.csv", "--open-accounts", "0"), retrying=[UNAVAILABLE, ROW_INTERRUPTED])
        changed(site, expected)
    eventually(lambda: equal(site.client.balances()["A", "NEW-1"], 400))
    submit(site, "scheduled", "--from", B, "--to", "A-000001", "--amount", "16", "--execution-date", later)
    changed(site, expected)
    site.stop()
    site.environment |= fake_clock(3 * 86400)
    site.start()
    changed(site, expected | {"B-000001": -1600, "C-000001": -1000, "D-000002": 800})


def ledger_features_are_rejected(site):
    equal({node for node, _ in site.client.balances()}, {"A"})
    for command in (["account", "open", "new", "--node", "B"], ["account", "show", B], ["account", "history", "B-000001"],
                    ["account", "freeze", B, "--reason", "test"], ["account", "set", B, "--alias", "mail:a@example.com"],
                    ["account", "close", B, "--to", "A-000001", "--reason", "test"], ["settle", "agent", "A"],
                    ["account", "close", "A-000001", "--to", B, "--reason", "test"],
                    ["submit", "--type", "card-authorise", "--from", B, "--to", "A-000001", "--amount", "1"]):
        fails(site, "built-in ledger", *command)
    fails(site, "requires the demo accounts", "submit", "--demo")
    for protocol in ("2pc-pc", "3pc"):
        payment = ["submit", "--protocol", protocol, "--amount", "1", "--from", "A-000001", "--to"]
        fails(site, "cannot be used with the external accounts of B", *payment, B)
        site.do(*payment, "A-000002")
    site.do("traffic", "--rate", "20", "--seconds", "1")
    changed(site, {})


def benchmark_uses_existing_accounts(site):
    options = ["--participants", "2", "--accounts", "50", "--clients", "2", "--seconds", "1", "--warm-up", "0", "--dir", site.directory]
    disturbed = UNAVAILABLE, UNANSWERED, '"committed": 0,', '"equal": false'  # A resent message changes the counts.
    result = eventually(lambda: site.do("bench", "commit", "--json", *options, "--external", "B=" + site.stores["B"].address()), retrying=disturbed).json
    assert result["committed"] > 0 and result["sums_agree"] is None and site.stores["B"].changes(), result


def address_can_change(site):
    service = site.stores["D"]
    for options in (["--accounts", f"D=grpc://127.0.0.1:{service.port}"], []):
        site.kill()
        site.start(*options)
        service.proxy.set(None)
        site.pay()
        assert "Prepare" not in service.proxy.statements
    site.check()


def bad_options_are_rejected(site):
    def ends(daemon, pattern):
        equal(daemon.wait(), 2)
        assert matches(pattern, daemon.output()) and "hunter2" not in daemon.output(), daemon.output()
    site.stop()
    good, server = site.stores["D"].address(), f"127.0.0.1:{site.stores['B'].port}"
    secret = f"postgresql://bank:hunter2@{server}/postgres"
    ends(site.launch("--accounts", f"A={good}"), "created with the built-in ledger at A")
    ends(site.launch("--protocol", "2pc-pc"), "does not acknowledge commits")
    init = ["cluster", "init", "pay", "--host", "h1=127.0.0.1"]
    for pattern, options in (("not a participant", [f"T={good}"]), ("not a participant", [f"E={good}"]), ("must begin with", ["B="]),
                             ("twice", [f"B={good}", "--accounts", f"B={good}"]), ("cannot be used", [f"B={good}", "--protocol", "2pc-pc"]),
                             ("password", [f"B={secret}"]), ("password", [f"B=mysql://bank@{server}/bank?password=hunter2"]),
                             ("accounts of B", [f"B=grpc://bank:hunter2@{server}"]), ("must begin with", [f"B=x{secret}"]),
                             ("NODE=URI", [secret]), ("NODE=URI", [f"{secret}?a=b"]), ("must begin with", ["B=user=bank password=hunter2"]),
                             ("expected", ["B", secret]), ("acounts", [f"B={good}", f"--acounts=C={secret}"]),
                             ("longer than", [f"B={good}?ca={'x' * 2000}"])):
        ends(site.launch("--accounts", *options), pattern)
        fails(site, pattern, *init, "--accounts", *options)

    site.do(*init)
    file = site.directory / "pay/h1/cluster.json"
    for pattern, accounts in (("password", {"B": secret}), ("name of a participant", {secret: "B"}), ("object", [secret])):
        with edited_json(file) as document:
            document["accounts"] = accounts
        ends(site.spawn("host", [site.daemon_program, "--cluster", file]), pattern)
    site.start()
    site.pay()


if __name__ == "__main__":
    run_cases(__doc__, [payments_and_types, imports_and_scheduled_payments, ledger_features_are_rejected, benchmark_uses_existing_accounts,
                        address_can_change, bad_options_are_rejected])
