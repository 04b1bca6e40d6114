# SPDX-License-Identifier: GPL-3.0-or-later
"""Production invents no money: nothing opens a funded account there unless an operator asks for it."""
import json
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import run_parts
from support.checks import equal, eventually, matches, wait_for
from support.daemon import Daemon

PRODUCTION = "--environment", "production"
WHY = "--reason", "test"


class Site(Daemon):
    starts_on_entry = False

    def start_with_demo_accounts(self, participants):
        self.data.mkdir(0o700)
        (self.data / "configuration.json").write_text(json.dumps({"name": "Pay", "environment": "production", "protocol": "2pc-pa", "faults": 0,
                                                                  "participants": participants, "time_zone": "UTC", "demo_accounts": True}))
        self.start()

    def accounts(self):
        return dict(self.client.balances())

    def refuses(self, pattern, *options):
        process = self.launch(*options)
        wait_for("the daemon's refusal or its start", lambda: not process.running() or '"address"' in process.output())
        matches(pattern, process.output())
        equal(process.wait(), 2)

    def doctor_warnings(self, *options):
        reply = self.json("doctor", self.data, *options)
        equal(reply["findings"], [])
        return [warning["subject"] for warning in reply["warnings"]]


def traffic_is_refused(site):
    site.start(*PRODUCTION, "--no-demo-accounts")
    site.ctl("user", "add", "ana", "--permissions", "act", "--token-file", "ana.token")
    for user in (), ("--token-file", "ana.token"):
        matches("does not run in production", site.run(*user, "traffic", "--count", 5, codes=(1, 2)).messages)
        equal(site.accounts(), {})
    site.ctl("account", "open", "alice", "--node", "A", "--balance", 100)
    eventually(lambda: equal(site.accounts(), {("A", "alice"): 10000}))


def load_accounts_are_refused(site):
    site.refuses("cannot be used in production", *PRODUCTION, "--bench-accounts", 1)
    site.start(*PRODUCTION)
    site.stop()
    site.refuses("cannot be used in production", "--bench-accounts", 1)


def demo_accounts_need_their_option(site):
    site.start(*PRODUCTION)
    equal(site.accounts(), {})
    site.stop()
    site.refuses("cannot be combined", "--demo-accounts", "--no-demo-accounts")
    for name, options in ("asked", (*PRODUCTION, "--demo-accounts")), ("test", ("--environment", "test")):
        site.data = site.directory / name
        site.start(*options)
        site.restart()
        site.ctl("submit", "--demo", "--wait", "applied")
        site.stop()


def a_cluster_file_has_them_only_with_their_option(site):
    for name, options, expected in [("plain", (), False), ("asked", ("--demo-accounts",), True), ("declined", ("--no-demo-accounts",), False)]:
        site.ctl("cluster", "init", name, "--host", "h1=127.0.0.1", *options)
        equal(json.loads((site.directory / name / "cluster.json").read_text()).get("demo_accounts"), expected)
    site.refuses("cannot be combined with --cluster", "--cluster", site.directory / "plain/h1/cluster.json", "--demo-accounts")


def an_existing_directory_keeps_them_and_gets_no_more(site):
    """Version 0.6.0 opened them by default, and stored no key for that."""
    site.start_with_demo_accounts(participants=3)
    before = site.accounts()
    site.stop()
    file = site.data / "configuration.json"
    file.write_text(json.dumps({key: value for key, value in json.loads(file.read_text()).items() if key != "demo_accounts"}))
    site.ctl("cluster", "apply", site.data, "--bank", "D=DONAATW1:Donau Credit", "--yes")
    site.start()
    assert before and "D" in site.client.nodes()
    equal(site.accounts(), before)


def doctor_mentions_them_and_succeeds(site):
    site.start_with_demo_accounts(participants=1)
    equal(site.doctor_warnings(), ["demo-accounts"])
    matches("Warning: .*has demo accounts", site.ctl("doctor"))
    assert site.json("doctor", "--all-records")["all_records"]
    site.stop()
    equal(site.doctor_warnings(), ["demo-accounts"])
    site.start()
    (_, demo), balance = site.accounts().popitem()
    site.ctl("account", "open", "other", "--node", "A")
    site.ctl("submit", "--from", demo, "--to", "other", "--amount", f"{balance / 100:.2f}", "--wait", "applied")
    site.ctl("account", "close", demo, *WHY)
    equal(site.doctor_warnings(), [])
    site.stop()
    equal(site.doctor_warnings(), [])


if __name__ == "__main__":
    run_parts(__doc__, daemon=(Site, [traffic_is_refused, load_accounts_are_refused, demo_accounts_need_their_option,
                                      a_cluster_file_has_them_only_with_their_option, an_existing_directory_keeps_them_and_gets_no_more,
                                      doctor_mentions_them_and_succeeds]))
