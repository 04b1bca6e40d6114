# SPDX-License-Identifier: GPL-3.0-or-later
"""Until its restore is accepted, a restored production copy pays nothing, is not chosen automatically, and says that it is a copy."""
import json
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.workload import open_accounts, pay
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.clock import fake_clock, seconds_until
from support.daemon import Daemon
from support.failures import STALE_VIEW, TRANSIENT

WHY = "--reason", "test"
WAGE = "submit", "--key", "wage", "--from", "employer", "--to", "worker", "--amount", 2400, "--wait", "applied"


class Site(Daemon):
    starts_on_entry = False

    def create(self, environment="production"):
        self.set_date("2056-01-10")
        self.start("--no-demo-accounts", "--environment", environment, "--time-zone", "UTC")
        self.ctl("account", "open", "employer", "--node", "A", "--balance", 9000)
        self.ctl("account", "open", "worker", "--node", "B")

    def set_date(self, date):
        self.environment |= fake_clock(seconds_until(f"{date}T06:00+00:00"))

    def restore(self):
        self.ctl("backup", "backup")
        self.ctl("restore", "backup", "--data", "copy")
        self.stop()
        self.data = self.directory / "copy"

    def named(self, *arguments, codes=(0, 1)):
        return self.json("--connect", self.ready["address"], *arguments, codes=codes)

    def items(self):
        return [item["id"] for item in self.named("recovery", "show")["items"] if item["id"] != "correction:unknown"]

    def expect_refusal(self, *arguments):
        error = self.named(*arguments).get("error", {})
        equal((error.get("code"), error.get("reason")), ("UNAVAILABLE", "RECOVERY_PENDING"))

    def expect_balance(self, account, euros):
        eventually(lambda: equal({name: minor for (_, name), minor in self.client.balances().items()}[account], 100 * euros))

    def pay_wage(self):
        equal(eventually(lambda: self.json(*WAGE), retrying=[TRANSIENT, STALE_VIEW])["outcome"], "committed")


def a_copy_pays_nothing_until_it_is_accepted(site):
    site.create()
    site.restore()
    for _ in range(2):
        site.restart()
        site.expect_refusal(*WAGE)
        site.expect_refusal(*WAGE, "--execution-date", "2056-02-01")
        equal(site.items(), ["restore"])
    site.accept_restore()
    site.pay_wage()
    site.restart()
    equal(site.items(), [])
    site.pay_wage()
    site.expect_balance("worker", 2400)


def a_script_does_not_reach_a_rehearsal_while_the_original_restarts(site):
    site.create()
    site.restore()
    site.start()
    for command in WAGE, ("account", "list"), ("backup", "second"), ("doctor",):
        matches("restored copy", site.run(*command, codes=(2,)).messages)
    remedy, = site.json("doctor", site.data, codes=(1,))["findings"][0]["remedies"]
    matches("^indoubtctl --connect .* recovery accept restore", remedy["commands"][-1])
    site.expect_balance("worker", 0)


def a_copy_says_that_it_is_one(site):
    site.create()
    site.restore()
    site.start()
    status = lambda: site.run("--connect", site.ready["address"], "status", codes=(0, 1)).output
    matches(r"\(production, restored copy\)", status())
    eventually(lambda: matches("pays nothing", status()))
    matches("pays nothing", site.process.output())
    (site.data / "restored").unlink()  # This accepts the restore too.
    eventually(lambda: site.run("account", "list", codes=(0, 2)).exit_code == 0)
    equal(site.json("status", codes=(0, 1))["restored"], False)
    site.pay_wage()


def a_queued_request_is_not_stored_as_rejected(site):
    def enqueue():
        payment = {"idempotency_key": "queued", "debtor": {"account": "employer"}, "creditor": {"account": "worker"},
                   "amount": {"minor": 700, "currency": "EUR"}}
        return site.client.call("Enqueue", messages=[{"body": json.dumps({"payment": payment}).encode()}]).results[0]

    site.create()
    site.restore()
    site.start()
    matches("restored copy", enqueue())
    site.accept_restore()
    enqueue()
    site.expect_balance("worker", 7)


def due_payments_expiries_and_settlement_wait(site):
    site.create()
    site.ctl("settle", "agent", "C")
    site.ctl("settle", "fund", "A", 1000)
    site.ctl("submit", "--key", "early", "--from", "employer", "--to", "worker", "--amount", 1, "--wait", "applied")
    site.ctl("submit", "--key", "rent", "--from", "employer", "--to", "worker", "--amount", 20, "--execution-date", "2056-01-11")
    site.ctl("submit", "--key", "card", "--from", "employer", "--to", "worker", "--amount", 300, "--type", "card-authorise",
             "--expires", "1h", "--wait", "applied")
    site.restore()
    site.set_date("2056-01-11")
    site.start()
    before = site.client.balances()
    matches("restored copy", site.named("settle", "close"))
    eventually(lambda: "recovery" in site.run("--connect", site.ready["address"], "alerts", codes=(0, 1)).output)
    equal(site.client.balances(), before)
    site.accept_restore()
    site.expect_balance("worker", 21)
    site.expect_balance("employer", 9000 - 21)


def a_forgotten_file_of_an_earlier_version_stops_nothing(site):
    site.create()
    site.ctl("submit", "--key", "rent", "--from", "employer", "--to", "worker", "--amount", 20, "--execution-date", "2056-02-01")
    site.restore()
    file = site.data / "restored"
    file.write_text("".join(file.read_text().splitlines(keepends=True)[:2]))
    for _ in range(2):
        site.restart()
        site.pay_wage()
        equal(site.items(), ["restore"])  # It holds only the scheduled payment.


def a_copy_outside_production_pays_at_once(site):
    site.create("test")
    site.restore()
    site.start()
    site.pay_wage()
    equal(site.items(), [])


def no_gateway_of_a_copy_pays(cluster):
    submit = "submit", "--key", "wage", "--from", "A-000001", "--to", "B-000001", "--amount", 2400
    saved = cluster.directory / "saved"
    cluster.start()
    open_accounts(cluster.primary().client)
    history = [pay(cluster.primary().client, "before")]
    cluster.retry("backup", saved)
    for host in cluster.hosts.values():
        host.kill()
        shutil.rmtree(host.data)
        cluster.retry("restore", saved, "--data", host.data, file=host.file)
    cluster.start()
    equal(cluster.ctl(*submit).json.get("error", {}).get("reason"), "RECOVERY_PENDING")
    assert cluster.ctl("status").json["restored"]
    cluster.retry("recovery", "accept", "restore", *WHY)
    verify(cluster, [*history, pay(cluster.primary().client, "after")])


if __name__ == "__main__":
    run_parts(__doc__, hosts=(lambda programs: Cluster(programs, False, ("--environment", "production")), [no_gateway_of_a_copy_pays]), daemon=(Site, [
        a_copy_pays_nothing_until_it_is_accepted, a_script_does_not_reach_a_rehearsal_while_the_original_restarts, a_copy_says_that_it_is_one,
        a_queued_request_is_not_stored_as_rejected, due_payments_expiries_and_settlement_wait,
        a_forgotten_file_of_an_earlier_version_stops_nothing, a_copy_outside_production_pays_at_once]))
