# SPDX-License-Identifier: GPL-3.0-or-later
"""One case of each kind of finding. Following the commands of `indoubtctl doctor` must satisfy the oracle of every_file_test.py."""
import json
import re
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from recovery.damage import copy_data, overwrite
from recovery.doctor import Operator
from recovery.doctor_hosts_test import KINDS as KINDS_ON_HOSTS
from recovery.every_file_test import DoctorCase, make_copies
from recovery.history import WHY, Bank
from support.cases import ROOT, argument_parser, report
from support.checks import PATIENCE_S, equal, eventually, matches

SMALL_DISK = r"""
#include <dlfcn.h>
#include <sys/statvfs.h>
#include <unistd.h>
extern "C" int statvfs(const char* path, struct statvfs* space) noexcept {
    const int result = reinterpret_cast<int (*)(const char*, struct statvfs*)>(dlsym(RTLD_NEXT, "statvfs"))(path, space);
    if (result == 0 && access(FLAG, F_OK) == 0) space->f_bavail = 1;
    return result;
}
extern "C" int statvfs64(const char* path, struct statvfs64* space) noexcept { return statvfs(path, reinterpret_cast<struct statvfs*>(space)); }
"""
CASES = {}


def finds(*kinds):
    """Registers a case, which damages a running cluster."""
    return lambda case: CASES.setdefault(case, kinds) and case


def found(bank, *options):
    return [(finding["kind"], finding["subject"]) for finding in bank.examine(*options)]


def expect_refusal_with_the_same_findings(bank):
    printed = bank.run("doctor", bank.data, codes=(1,)).output
    process = bank.launch()
    equal(process.wait(), 2)
    *findings, reason = process.output().splitlines()
    matches("^indoubtd: ", reason)
    assert printed.rpartition("\n\n")[0] in "\n".join(findings), f"doctor has printed {printed}, and the start {findings}"


@finds()
def a_healthy_cluster_has_no_findings(bank):
    equal(found(bank, "--all-records"), [])
    matches("Nothing is wrong with the running cluster", bank.ctl("doctor"))
    bank.kill()  # The write-ahead logs are then tried on copies.
    equal(found(bank, "--all-records"), [])
    bank.start()
    bank.stop()
    matches("Nothing is wrong with the stopped cluster", bank.ctl("doctor", bank.data))
    bank.ctl("restore", bank.copies / "backup", "--data", "copy")
    bank.ctl("doctor", "copy")
    matches("is a backup.*\n.*\n.*indoubtctl restore", bank.run("doctor", bank.copies / "backup", codes=(1,)).output)
    matches("contains no logs", bank.run("doctor", "elsewhere", codes=(2,)).messages)
    assert not (bank.directory / "elsewhere").exists()


@finds("directory", "review")
def a_lost_directory_is_restored(bank):
    bank.step, bank.took_step = "restore", True
    bank.find_copies()
    bank.data.mkdir(0o700)
    expect_refusal_with_the_same_findings(bank)


@finds("directory")
def old_files_under_a_missing_mount_are_noticed(bank):
    bank.stop()
    volume = bank.data.rename(bank.directory / "volume")
    copy_data(bank.copies / "older", bank.data)
    expect_refusal_with_the_same_findings(bank)
    matches("applications stopped until you have repeated any lost freezes", bank.examine()[0]["remedies"][-1]["advice"])
    bank.by_hand["mount"] = lambda: (shutil.rmtree(bank.data), volume.rename(bank.data))


@finds("directory", "review")
def old_files_are_replaced_by_a_backup(bank):
    bank.step, bank.took_step = "restore", True
    bank.find_copies()
    copy_data(bank.copies / "older", bank.data)
    equal([remedy["action"] for remedy in bank.examine()[0]["remedies"]], ["mount", "restore", "accept"])
    bank.by_hand["restore"] = lambda: equal(bank.data.with_name(f"{bank.data.name}.set-aside").joinpath("A.db").exists(), True)


@finds("permission")
def a_setting_that_others_can_read(bank):
    bank.stop()
    (bank.data / "people.json").chmod(0o644)
    equal(found(bank), [("permission", "people.json")])
    expect_refusal_with_the_same_findings(bank)


@finds("disk")
def a_full_disk(bank):
    bank.stop()
    flag, library = bank.directory / "full", bank.directory / "full.so"
    subprocess.run(["c++", "-xc++", "-shared", "-fPIC", f'-DFLAG="{flag}"', "-o", library, "-"], input=SMALL_DISK, text=True, check=True)
    flag.touch()
    bank.environment["LD_PRELOAD"] += f" {library}"
    equal(found(bank), [("disk", "cluster")])
    bank.start()
    equal(found(bank), [("disk", "cluster")])
    bank.by_hand["free-space"] = lambda: flag.unlink(missing_ok=True)
    bank.follow_doctor()
    bank.stop()


@finds("clock")
def a_wrong_clock_is_corrected_before_the_start(bank):
    bank.stop()
    bank.set_day(400)
    equal(found(bank), [("clock", "clock")])
    bank.by_hand["set-clock"] = lambda: bank.set_day(1)
    bank.follow_doctor()
    bank.stop()


@finds("setting-damaged", "setting")
def a_damaged_file_of_users(bank):
    bank.stop()
    overwrite(bank.data / "people.json", 0, b"\xff")
    expect_refusal_with_the_same_findings(bank)


@finds("setting")
def missing_risk_rules_also_fail_log_verify(bank):
    (bank.data / "risk.txt").unlink()
    for step in bank.stop, lambda: None:
        equal(found(bank), [("setting", "risk.txt")])
        matches("risk.txt is missing", bank.run("log", "verify", "--data", bank.data, codes=(1,)).output)
        step()


@finds("setting")
def a_file_that_is_put_back_is_a_finding_until_it_is_loaded(bank):
    bank.stop()
    copy = (bank.data / "risk.txt").rename(bank.directory / "risk.txt")
    bank.start()
    equal(found(bank), [("setting", "risk.txt")])
    copy.rename(bank.data / "risk.txt")
    eventually(lambda: equal(found(bank), []))
    equal(bank.open_items(), {})
    bank.stop()


@finds("configuration", "setting")
def a_configuration_that_contradicts_the_logs(bank):
    bank.stop()
    file = bank.data / "configuration.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"environment": "sandbox"}))
    expect_refusal_with_the_same_findings(bank)


@finds("unreachable")
def a_daemon_without_its_token(bank):
    (bank.data / "token").unlink()
    bank.follow_doctor()
    bank.stop()


@finds("log-removed", "log-lost", "opening-balance")
def a_log_that_is_deleted_while_its_node_runs(bank):
    (bank.data / "A.db").unlink()
    bank.follow_doctor()
    bank.stop()


@finds("log-removed", "log-lost")
def a_write_ahead_log_that_is_emptied_while_its_node_runs(bank):
    (bank.data / "B.db-wal").write_bytes(b"")
    equal(found(bank), [("log-removed", "B")])
    bank.follow_doctor()
    bank.stop()


@finds("log-newer")
def a_log_that_looks_newer(bank):
    bank.stop()
    with closing(sqlite3.connect(bank.data / "A.db")) as log:
        log.execute("PRAGMA user_version = 99")
    expect_refusal_with_the_same_findings(bank)


@finds("log-foreign")
def the_log_of_another_node(bank):
    bank.stop()
    for ending in "", ".lock":
        shutil.copy(bank.data / f"A.db{ending}", bank.data / f"B.db{ending}")


@finds("log-lost", "accepted-loss")
def the_alert_for_a_lost_log_advises_doctor(bank):
    bank.stop()
    (bank.data / "B.db").unlink()
    bank.start()
    alert = eventually(lambda: [row for row in bank.json("alerts", codes=(0, 1))["alerts"] if row["node"] == "B"])[0]
    equal([action["action"] for action in alert["next_step"]["actions"]], ["run-doctor"])
    matches("indoubtctl doctor", bank.run("alerts", codes=(0, 1)).output)
    equal(found(bank), [("log-lost", "B")])
    bank.stop()


@finds("log-outdated", "review")
def a_coordinator_without_its_lock_file(bank):
    bank.stop()
    (bank.data / "T.db.lock").unlink()
    equal(found(bank), [("log-outdated", "T")])


@finds("node-down", "repair")
def a_repair_that_waits_for_a_stopped_node(bank):
    for node in "TA":
        bank.ctl("node", "stop", node)
    (bank.data / "A.db").unlink()
    bank.ctl("node", "restart", "A", "--accept-loss", *WHY)
    equal(found(bank)[:2], [("node-down", "T"), ("repair", "A")])
    bank.follow_doctor()
    bank.stop()


@finds("records")
def a_damaged_page_that_a_start_does_not_read(bank):
    bank.stop()
    with closing(sqlite3.connect(bank.data / "A.db")) as log:
        page, size = log.execute("SELECT rootpage, page_size FROM sqlite_schema, pragma_page_size WHERE name = 'paid'").fetchone()
    overwrite(bank.data / "A.db", (page - 1) * size, bytes(size))
    equal(found(bank), [])
    equal(found(bank, "--all-records")[0], ("records", "A"))


@finds("node-down")
def the_commands_reach_the_examined_cluster(bank):
    bank.ctl("node", "stop", "B")
    other = bank.launch(data=bank.directory / "other", name="other")
    other.wait_for_line()
    matches("several clusters", bank.run("doctor", codes=(2,)).messages)
    bank.follow_doctor()
    other.stop()
    bank.stop()


def check_released_directories(programs):
    """In one of them, an earlier version has accepted the loss of B's log, and the opening balances are still missing."""
    for name, kinds in ("three-managers", []), ("waiting", [("review", "B")]):
        with Operator(programs) as bank:
            bank.execute(["tar", "-xzf", ROOT / f"tests/formats/4/{name}.tar.gz", "--no-same-owner"])
            bank.data = bank.directory / name
            equal(found(bank), kinds)
            bank.start()
            eventually(lambda: (("opening-balance", "B") in found(bank)) == bool(kinds))


def main():
    parser = argument_parser(__doc__, CASES)
    parser.set_defaults(seed=1, patience=PATIENCE_S)
    options = parser.parse_args()
    with Bank(options.bin) as original:
        listed = re.search(r"kinds of findings are: ([^.]*)", original.ctl("doctor", "--help"))[1]
        equal({kind for kinds in CASES.values() for kind in kinds} | KINDS_ON_HOSTS, set(re.split(r",\s+", listed)))
        check_released_directories(options.bin)
        make_copies(original)
        for case in options.only or CASES:
            report(case.__name__)
            with DoctorCase(options, original.directory, ":::") as bank:
                bank.reach_late_history()
                case(bank)
                bank.recover_and_check()
                assert bank.kinds >= set(CASES[case]) and bool(bank.kinds) == bool(CASES[case]), bank.kinds
                equal(found(bank), [])
    report("All cases have passed.")


if __name__ == "__main__":
    main()
