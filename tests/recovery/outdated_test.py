# SPDX-License-Identifier: GPL-3.0-or-later
"""Older files at a cluster's path, and copies of a stopped cluster. Renaming a directory stands for mounting a volume."""
import json
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches, wait_for
from support.daemon import Daemon
from support.failures import STALE_VIEW, TRANSIENT

WHY = "--reason", "the disk is gone"
OLDER = "has older files than the production cluster"


class Site(Daemon):
    starts_on_entry = False

    def create(self, environment="production"):
        self.start("--no-demo-accounts", "--environment", environment)
        for name, node in ("payer", "A"), ("neighbour", "A"), ("shop", "B"):
            self.ctl("account", "open", name, "--node", node, "--balance", 1000)

    def pay(self, key, amount=1, payee="shop"):
        submit = "submit", "--key", key, "--from", "payer", "--to", payee, "--amount", amount, "--wait", "applied"
        return eventually(lambda: self.json(*submit), retrying=[TRANSIENT, STALE_VIEW])["xid"]

    def expect_balance(self, euros):
        eventually(lambda: equal(self.client.balances()["A", "payer"], 100 * euros))

    def copy(self, source, target):
        subprocess.run(["cp", "-a", self.directory / source, self.directory / target], check=True)

    def move_to_another_disk(self):
        self.stop()
        self.copy("data", "disk")
        self.data.rename(self.directory / "below")
        (self.directory / "disk").rename(self.data)
        self.start()

    def unmount(self):
        self.data.rename(self.directory / "disk")
        (self.directory / "below").rename(self.data)

    def mount(self):
        self.data.rename(self.directory / "below")
        (self.directory / "disk").rename(self.data)

    def refusal(self, *options):
        before = {file: file.read_bytes() for file in self.data.glob("*.db*")}
        process = self.launch(*options)
        wait_for("the start or its refusal", lambda: '"address"' in process.output() or not process.running())
        assert not process.running(), "the cluster has started"
        assert {file: file.read_bytes() for file in self.data.glob("*.db*")} == before, "the refused start has changed a log"
        return process.output()

    def note(self):
        (file,) = self.directory.glob(".local/state/indoubt/clusters/*[0-9]")
        return file

    def events(self):
        name = f"reader-{len(self.processes)}"
        self.ctl("subscription", "add", name, "--since", "start")
        return [json.loads(line) for line in self.ctl("publish", name, "--to", "-", "--once").splitlines()]


def old_files_under_a_missing_mount_do_not_start(site):
    site.create()
    site.move_to_another_disk()
    site.kill()  # The start alone must have been noted.
    site.unmount()
    matches(OLDER, site.refusal())
    site.mount()
    site.start()
    lost = site.pay("acknowledged", 500)
    site.ctl("account", "freeze", "payer", *WHY)
    site.stop()
    site.unmount()
    matches(OLDER, site.refusal("--environment", "sandbox"))
    message = site.refusal("--accept-loss", "A", *WHY)

    site.start(*re.search(r"adding: ((--accept-loss \w+ )+)", message)[1].split(), *WHY)
    audit = site.ctl("audit")
    for node in "TABC":
        matches(f"start node {node} with lost records.*the disk is gone", audit)
    site.expect_balance(1000)
    assert site.pay("another") != lost
    site.restart()
    assert "has lost records" not in site.process.output()
    site.stop()
    site.mount()  # These files now lack the payment above.
    matches(OLDER, site.refusal())
    site.note().unlink()
    site.start()
    site.expect_balance(500)


def a_rollback_within_one_run_is_noticed_after_a_kill(site):
    """The files keep their inodes and incarnations, as with a snapshot of the volume."""
    site.create()
    site.kill()
    site.start()
    site.pay("early")
    site.process.child.send_signal(signal.SIGSTOP)
    image = {file: file.read_bytes() for file in site.data.glob("*.db*")}
    site.process.child.send_signal(signal.SIGCONT)
    site.pay("late", 100, "neighbour")
    written = site.client.nodes()["A"].synced_lsn
    eventually(lambda: int(re.search(r"log A \d+ (\d+)", site.note().read_text())[1]) >= written)
    site.kill()
    for file, content in image.items():
        file.write_bytes(content)
    site.start()  # B and C have written nothing since, so this is a loss of two logs.
    matches("node A has lost records: its log lacks record", site.process.output())
    eventually(lambda: "A" in [item["id"] for item in site.run("--json", "recovery", "show", codes=(0, 1)).json["items"]])


def the_logs_of_another_cluster_do_not_replace_the_note(site):
    site.create("sandbox")
    site.stop()
    site.data.rename(site.directory / "below")
    site.create()
    site.stop()
    site.unmount()
    matches(f"logs of another cluster.*delete {site.note()}", site.refusal())
    site.mount()
    site.start()


def a_backup_can_be_restored_into_the_same_path_again_and_again(site):
    site.create()
    site.ctl("backup", "backup")
    for key in "first", "second":
        site.pay(key, 500)
        site.kill()
        shutil.rmtree(site.data)
        site.ctl("restore", "backup", "--data", site.data)
        site.start()
        assert "has lost records" not in site.process.output()
        site.accept_restore()
        site.expect_balance(1000)
    site.move_to_another_disk()
    (site.data / "restored").unlink()
    site.stop()
    site.unmount()  # Its file `restored` does not make this a new restore.
    matches(OLDER, site.refusal())


def a_nodes_older_copy_is_repaired(site):
    site.create()
    site.stop()
    site.copy("data", "older")
    site.start()
    site.pay("later", 500)
    site.stop()
    for file in site.data.glob("A.db*"):
        file.unlink()
    for file in (site.directory / "older").glob("A.db*"):
        shutil.copy(file, site.data)
    site.start()
    site.expect_balance(500)
    site.pay("after", 100)
    site.restart()
    assert "has lost records" not in site.process.output()
    site.expect_balance(400)


def a_sandbox_can_be_deleted_and_created_again(site):
    for _ in range(2):
        site.create("sandbox")
        site.pay("first")
        site.stop()
        shutil.rmtree(site.data)


def copies_never_reuse_ids(site):
    site.create("sandbox")
    site.pay("shared")
    site.ctl("backup", "backup")
    site.ctl("restore", "backup", "--data", "restored")
    shared = {event["id"] for event in site.events()}
    site.stop()
    for source, target in ("data", "one"), ("data", "two"), ("data", "bare"), ("restored", "three"):
        site.copy(source, target)
    for file in (site.directory / "bare").glob("*.db.lock"):
        file.unlink()
    xids, ids = [], []
    for name in "data", "one", "two", "bare", "restored", "three":
        site.restart(name)
        xids.append(site.pay(f"only-in-{name}"))
        site.ctl("account", "freeze", "shop", *WHY)
        events = [event for event in site.events() if event["id"] not in shared]
        ids += [event["id"] for event in events]
        announced = {event["data"]["node"] for event in events if event["type"] == "indoubt.log.restored.v1"}
        equal(announced, set() if name == "data" else set("TABC"))
        site.expect_balance(998)
    equal(len(set(xids)), len(xids))
    equal(len(set(ids)), len(ids))

    site.restart("one")  # A copy skips only once, and a rename is no copy.
    incarnation = site.client.nodes()["T"].incarnation
    site.stop()
    site.data.rename(site.directory / "renamed")
    site.restart("renamed")
    equal(site.client.nodes()["T"].incarnation, incarnation + 1)


CASES = [old_files_under_a_missing_mount_do_not_start, a_rollback_within_one_run_is_noticed_after_a_kill,
         the_logs_of_another_cluster_do_not_replace_the_note, a_backup_can_be_restored_into_the_same_path_again_and_again,
         a_nodes_older_copy_is_repaired, a_sandbox_can_be_deleted_and_created_again, copies_never_reuse_ids]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Site(arguments.bin))
