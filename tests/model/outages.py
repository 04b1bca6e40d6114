# SPDX-License-Identifier: GPL-3.0-or-later
"""The sequence of steps on three hosts, each of which is dead in turn, together with its etcd member.

A command is left out only if it needs the dead host's bank. Every other one must get the answer of the model while the host stays dead.
"""
from comparison import BANKS, expect
from hosts.checker import read_log, read_logs
from hosts.harness import Cluster, edited_json
from ledger import CAPTURES, Request, Verdict
from sequence import Sequence
from service import Service
from support.checks import eventually
from support.failures import UNAVAILABLE


class ThreeHosts(Service):
    def __init__(self, programs, directory, protocol, log):
        super().__init__(programs, directory, log)
        self.cluster, self.dead = Cluster(programs, init_options=("--protocol", protocol, "--no-demo-accounts")), None
        self.cluster.environment["TZ"] = self.environment["TZ"]
        for file in self.cluster.folder.rglob("cluster.json"):
            with edited_json(file) as description:
                del description["time_zone"]
        for host in self.cluster.hosts.values():
            host.start_etcd()

    def alive(self):
        return [host for host in self.cluster.hosts.values() if host is not self.dead]

    def start(self):
        for daemon in [host.launch() for host in self.alive()]:
            daemon.wait_for_line("{")

    def stop(self, kill):
        for host in self.alive():
            host.kill() if kill else host.stop()

    def mirrors_are_current(self):
        logs = read_logs(self.cluster)
        return all(len(read_log(host.data / "gateway" / f"{bank}.db")) >= len(logs[bank]) for host in self.cluster.gateways for bank in BANKS)

    def kill_host(self, name):
        self.dead = self.cluster.hosts[name]
        self.dead.kill()
        self.dead.etcd.kill()

    def revive_host(self):
        host, self.dead = self.dead, None
        host.start_etcd()
        host.start()

    def close(self):
        logs = sorted(self.cluster.directory.glob("h?.log"))
        (self.directory / "daemon.log").write_text("".join(f"{log.stem}: {line}\n" for log in logs for line in log.read_text().splitlines()[-3:]))
        self.cluster.close()
        super().close()

    def _spawn(self, arguments):
        return self.begin(self.cluster.command(*arguments))


class OutageSequence(Sequence):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.dead_bank = None

    def weights(self):
        """A forced outcome needs a coordinator that blocks."""
        left_out = self.force_outcome, self.compensate, self.restart
        return {step: weight for step, weight in super().weights().items() if step not in left_out} | {self.schedule: 9, self.cancel: 6}

    def restart(self):
        pass

    def set_up(self):
        self.wait_for_nodes()
        super().set_up()

    def wait_for_nodes(self):
        """Waits until the primary knows which nodes run. A standby forwards the query for the payment types to it."""
        def check():
            expect("nodes that are up", {row["node"] for row in self.query("node", "list")["nodes"] if row["state"] == "up"},
                   {node for host in self.service.alive() for node in host.nodes})
            expect("an unknown type", self.service.query("submit", "--type", "none-such", "--key", "probe").exit_code, 2)
        self.service.cluster.primary()
        self.eventually(check, retrying=UNAVAILABLE)

    def before_step(self, steps):
        """Each host has a third of the steps, and is dead for the last three quarters of them."""
        third, step = divmod(self.steps_begun, steps // 3)
        if step == 0 and self.dead_bank:
            self.check_schedule()
            self.end_outage()
        if step == steps // 12 and third < 3:
            self.begin_outage(f"h{third + 1}")

    def begin_outage(self, name):
        self.schedule()
        payment = self.make_payment("transfer")
        # A gateway shows a dead bank as it last saw it, and the model knows only the current balances.
        eventually(self.service.mirrors_are_current)
        self.service.kill_host(name)
        self.transcript.append(f"{name} is dead")
        bank, = set(self.service.dead.nodes) & set(BANKS)
        self.wait_for_nodes()
        needs_it = self.draw_accepted(lambda: self.draw_request([None]), lambda payment: bank in self.model.banks_of(payment))
        expect("a payment at the dead bank was accepted", needs_it and self.service.run(*needs_it.arguments).exit_code == 0, False)
        self.dead_bank, self.banks = bank, [other for other in BANKS if other != bank]
        self.check_accounts()
        self.execute(self.submit_command(Request("return", amount=1, of=payment, key=self.new_key()), "follow-up", payment.xid))
        self.schedule()
        self.cancel()
        if name == "h1":  # It has owned the schedule so far.
            self.pass_days()
        self.note(f"outage: {name}")

    def end_outage(self):
        self.service.revive_host()
        self.dead_bank, self.banks = None, BANKS
        self.wait_for_nodes()
        self.check_accounts()

    def check_books(self):
        if self.dead_bank:
            refusal = self.service.run("books", "trial-balance", "--day", "today").json.get("error", {})
            expect("a trial balance without one bank", refusal.get("code"), "UNAVAILABLE")
            self.end_outage()
        super().check_books()

    def customers(self, *states):
        return [each for each in super().customers(*states) if each.bank != self.dead_bank]

    def name_of_payment(self, payment):
        """A reference is not unique, so the dead bank could have another payment with it."""
        return self.pick(name for name in (payment.xid, payment.key) if name) if self.dead_bank else super().name_of_payment(payment)

    def cancel_command(self, payment):
        """The dead host could have a payment whose key is this reference."""
        command = super().cancel_command(payment)
        if self.dead_bank:
            rows = self.query("scheduled", "list", "--limit", "10000")["parked"]
            named = (row for row in rows if row["refs"]["reference"] == payment.reference)
            command.arguments[2] = max(named, key=lambda row: row["parked_at"])["key"]
        return command

    def banks_named(self, names):
        return {account.bank for name in names if name and (account := self.model.lookup(name))}

    def banks_involved(self, command):
        banks, request = self.banks_named(command.arguments), command.request
        related = [command.verdict.payment]
        if request:
            related += [request.of, *(each for each in self.model.payments if request.key and each.key == request.key)]
            if request.type in CAPTURES and not command.verdict.accepted:
                banks.add("C")  # It receives the scheme's fee.
        return banks.union(*(self.model.banks_of(payment) for payment in related if payment))

    def execute(self, command):
        unknown_name = self.dead_bank and command.verdict.outcome == "partial name"  # Only all banks together know that it is unknown.
        if unknown_name or command.kind != "cancel" and self.dead_bank in self.banks_involved(command):
            return Verdict("needs the dead bank", accepted=False)
        if self.dead_bank:
            self.note(f"with a dead host: {command.kind}")
        return super().execute(command)

    def import_file(self, file, kind):
        """An import assigns an unknown account to a bank by a hash, which may choose the dead one. A mapping names a live bank instead."""
        accounts, options = self.accounts_in(file.rows), ()
        if self.dead_bank in self.banks_named(accounts):
            return
        if self.dead_bank and None in accounts:
            self.write_file("live.map", [f"default={self.banks[-1]}"])
            options = "--mapping", "live.map"
            self.note("with a dead host: import for an unknown account")
        super().import_file(file, kind, *options)

    def start_next_day(self):
        for payment in self.model.payments:
            if payment.state == "scheduled" and self.dead_bank in self.model.banks_of(payment):
                self.execute(self.cancel_command(payment))
        super().start_next_day()

    def run_due(self):
        self.wait_for_nodes()
        if self.dead_bank:
            self.note("with a dead host: a new day")
        super().run_due()
