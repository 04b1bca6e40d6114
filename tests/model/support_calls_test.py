# SPDX-License-Identifier: GPL-3.0-or-later
"""Invented support calls: each gives a misheard name, a rough amount or a day, and must find its payment with one search."""
import shlex
import sys
import unicodedata
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from compatibility.cluster import Cluster
from history_oracle_test import expect
from support.cases import argument_parser
from support.checks import eventually
from support.clock import fake_clock, seconds_until

PAYMENTS = {"a": ("José Müller", "1250.50"), "b": ("Sean O'Brien", "40.00"), "c": ("王小明", "88.00"), "d": ("Luc Dubois", "19.99"),
            "e": ("Anke Schmidt-Meyer", "310.00"), "f": ("Eva Dubois", "640.00"), "g": ("Li Wu", "7.00"),
            "h": ("Katharina Schmidt", "910.00"), "i": ("Mohammed Al-Rashid", "61.50"), "j": ("Siobhán Gallagher", "184.50"),
            "k": ("Oksana Shevchenko", "689.00"), "l": ("Xavier Etxeberria", "159.90"), "m": ("Joost van den Berg", "465.00")}
CALLS = {"Mueller": "a", "OBrien": "b", "Müller, José": "a", "Dubais": "df", "Dubios 20": "d", "1250": "a", "88元": "c", "王晓明 90 今天": "c",
         "Dubois today": "df", "Dubois this week": "df", "Maier about 300 euros on Monday": "e", "Shmitt 310": "e", "Dubois 2055-03-01 600": "f",
         "Catherine Schmitt 900 today": "h", "Muhammad Rashid 60 today": "i", "Tchevchenko 700 today": "k", "Shavchinka": "k",
         "Shivon Gallagher 180 today": "j", "Shivon Gallagher": "", "Eva Shevchenko 670": "fk", "Galliver": "j",
         "Shavier Echeverria": "l", "Eskeverria": "l", "Vandenberg": "m", "Dupont 460 today": "m", "Dupont 460": "",
         "Mueller state:paid": "a", "Mueller state:failed": "", "Dubois yesterday": "", "Dubois 5000": "", "Dupont": "", "Xu": "", '"Mueller"': ""}


def compare_searches(cluster):
    for search, keys in CALLS.items():
        answer = cluster.do(f"payment list --filter {shlex.quote(search)}")
        expect(search, (answer["matched"], "".join(sorted(row["key"][-1] for row in answer["near"]))), (0, keys))
    closest = cluster.do("payment list --filter 'Eva Shevchenko 645'")["near"]
    expect("the closest near match", closest[0]["key"], "k-f")
    assert 'Ignored: "Dupont"' in cluster.execute([cluster.ctl_program, "payment", "list", "--filter", "Dupont 460 today"]).output
    expect("near matches beside an exact one", cluster.do("payment list --filter Muller")["near"], [])
    assert "There may be more" in cluster.execute([cluster.ctl_program, "payment", "list", "--limit", "1", "--filter", "Dubais"]).output
    return True


def advice_invites_no_second_payment(cluster):
    def pay(key, options, exit_code=0):
        cluster.do(f"submit --key {key} --wait applied {options}", exit_code)
        return cluster.do(f"payment show {key}")["advice"]

    pay("back-1", "--type return --of k-a --amount 10")
    cluster.do("account freeze SHOP --reason test")
    assert "Other refunds have paid back 10.00 EUR" in pay("back-2", "--type return --of k-a --amount 10", 1)
    expect("refunds", [row["key"] for row in cluster.do("payment list --filter 'Mueller refund'")["near"]], ["back-2", "back-1"])
    cluster.do("account unfreeze SHOP --reason test")
    card = "--type card-authorise --from ACCB --amount 5 --to"
    expect("two merchants", (pay("card-1", f"{card} SHOP"), pay("card-2", f"{card} ACCD")), ("", ""))
    assert "also authorised for this merchant under the key card-1." in pay("card-3", f"{card} SHOP")
    cluster.stop()
    cluster.daemon_environment = fake_clock(seconds_until("2055-04-01T12:00+00:00"))
    cluster.start()
    rent = "--from ACCF --to SHOP --amount 640.00 --reference r-f"
    expect("the next month's rent", pay("april", rent), "The payer has paid the same amount to this payee under the key k-f.")
    pay("may", f"{rent} --execution-date 2055-05-01")
    assert "already made another payment" in cluster.do("payment show may")["customer"]
    expect("the day of its execution", [row["key"] for row in cluster.do("payment list --filter 'Duboys 600 saturday'")["near"]], ["may"])
    expect("a note by a shared reference", cluster.run("tx note r-f called").json["error"]["code"], "FAILED_PRECONDITION")


def main():
    with Cluster(argument_parser(__doc__).parse_args().bin) as cluster:
        cluster.daemon_environment = fake_clock(seconds_until("2055-03-01T12:00+00:00"))  # a Monday
        cluster.start("--no-demo-accounts")
        cluster.do("account open SHOP --node B --holder Shop --balance 0")
        for key, (name, amount) in PAYMENTS.items():
            cluster.do(f"account open ACC{key.upper()} --node A --holder {shlex.quote(name)} --balance 9000")
            cluster.do(f"submit --from ACC{key.upper()} --to SHOP --amount {amount} --key k-{key} --reference r-{key} --wait applied")
        eventually(lambda: compare_searches(cluster), patience_s=20)
        for command in ("tx note Mueller called", "tx claim Mueller", "tx note --filter near:Mueller called --yes",
                        "submit --type return --of Mueller --amount 1", "payment show Mueller"):
            assert cluster.run(command).json["error"]["code"] in ("NOT_FOUND", "INVALID_ARGUMENT"), command
        lines = cluster.execute([cluster.ctl_program, "payment", "list"]).output.splitlines()[1:]
        columns = {sum(2 if unicodedata.east_asian_width(c) == "W" else 1 for c in line[:line.index("Shop")]) for line in lines}
        expect("the rows, and the columns at which the payee begins", (len(lines), len(columns)), (len(PAYMENTS), 1))
        advice_invites_no_second_payment(cluster)


if __name__ == "__main__":
    main()
