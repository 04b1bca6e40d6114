# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster remembers what it is, and indoubtctl finds it through saved connections."""
import datetime
import json
import sys
from pathlib import Path
from zoneinfo import ZoneInfo

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.daemon import Daemon

EAST, WEST = "Pacific/Kiritimati", "Pacific/Pago_Pago"  # They are 25 hours apart, so their dates always differ.
BANKS = ("--bank", "A=rheidek1:Rheinbank", "--bank", "D=ELBEDEH1XXX:Elbe: Kasse #1")


class Site(Daemon):
    starts_on_entry = False

    def refuses(self, pattern, *options):
        reply = self.execute([self.daemon_program, "--data", self.data, *options])
        equal(reply.exit_code, 2)
        matches(pattern, reply.messages)

    def described(self):
        info = self.client.call("GetInfo")
        banks = [(member.node, member.bic, member.title) for member in info.shape.members if member.node in "AD"]
        return info.shape.name, info.shape.environment, info.time_zone, info.shape.protocol.name, info.prepare_timeout_ms, banks


def today(zone):
    return str(datetime.datetime.now(ZoneInfo(zone)).date())


def a_restart_and_a_restore_need_no_options(site):
    expected = ("Rhein", "production", EAST, "2pc-pc", 4000, [("A", "RHEIDEK1XXX", "Rheinbank"), ("D", "ELBEDEH1XXX", "Elbe: Kasse #1")])
    site.start("--name", "Rhein", "--environment", "production", "--demo-accounts", "--time-zone", EAST, "--protocol", "2pc-pc", "--prepare-timeout-ms", "4000", *BANKS)
    equal(site.described(), expected)
    matches("has demo accounts", (site.directory / "daemon.log").read_text())
    site.restart()
    equal(site.described(), expected)
    site.ctl("backup", "saved")
    site.ctl("restore", "saved", "--data", "copy")
    site.restart("copy")
    site.accept_restore()
    equal(site.described(), expected)
    site.stop()
    site.refuses("belongs to the environment 'production'", "--environment", "sandbox", "--name", "Refused")
    site.start("--bank", "A=MAINDEF1:Mainbank")
    site.restart()
    equal(site.described(), (*expected[:5], [("A", "MAINDEF1XXX", "Mainbank"), expected[5][1]]))
    matches("Mainbank", site.ctl("node", "list"))
    site.ctl("submit", "--demo")


def the_logs_stand_in_for_a_missing_configuration(site):
    site.start("--name", "Rhein", "--environment", "production", "--no-demo-accounts", *BANKS)
    assert "demo accounts" not in (site.directory / "daemon.log").read_text()
    before = site.described()
    site.stop()
    file = site.data / "configuration.json"
    file.write_text(file.read_text().replace('"name"', '"nmae"', 1))
    site.refuses("did you mean 'name'")
    file.unlink()
    site.start()
    equal(site.described(), before)


def wrong_settings_are_named(site):
    for pattern, *options in [("not a BIC", "--bank", "B=12:Bank"), ("NODE=BIC:NAME", "--bank", "Bank"), ("given twice", *BANKS, *BANKS),
                              ("same BIC", "--bank", "B=HAFBDEH0:Bank"), ("no such participant", "--participants", "2", *BANKS),
                              ("no such participant", "--bank", "T=RHEIDEK1:Bank"), ("'Mars/Olympus' is unknown", "--time-zone", "Mars/Olympus"),
                              ("is unknown", "--time-zone", "/etc/localtime"), ("empty", "--name", "")]:
        site.refuses(pattern, *options)
    assert not (site.data / "configuration.json").exists()


def options_come_from_a_file(site):
    (site.directory / "etc").mkdir()
    file = site.directory / "etc/indoubtd.conf"
    for pattern, text in [("line 2: unknown option; did you mean name", "# a comment\nnmae = x"), ("name is given twice", "name = a\nname = b"),
                          ("needs a value", "name"), ("only on the command line", "attach-accounts"), ("true or false", "hidden = yes")]:
        file.write_text(text)
        site.refuses(pattern, "--config", file)
    site.refuses("missing.conf", "--config", "missing.conf")
    file.write_bytes("\ufeffdata = books\r\n name=\"Bank #1\" \r\nprotocol = 2pc\r\ntime_zone = UTC\r\nno-demo-accounts\r\nhidden = false\r\n"
                     "bank = A=RHEIDEK1:Rhein Bank\r\n\r\n--bank = D=MAINDEF1:Main\r\n".encode())
    site.data = None
    site.start("--config", file, "--protocol", "2pc-pc", "--bank", "D=ELBEDEH1:Elbe")
    equal(site.described(), ("Bank #1", "sandbox", "UTC", "2pc-pc", 10000, [("A", "RHEIDEK1XXX", "Rhein Bank"), ("D", "ELBEDEH1XXX", "Elbe")]))
    equal(site.json("account", "list")["accounts"], [])
    assert (site.directory / "etc/books/T.db").exists()


def business_dates_follow_the_cluster(site):
    """The daemon's host and the client are both in the other zone."""
    for number, (own, other) in enumerate([(WEST, EAST), (EAST, WEST)]):
        site.data, site.environment["TZ"] = site.directory / str(number), own
        site.start()
        site.environment["TZ"] = other
        site.restart()
        while True:  # Repeats if midnight has passed meanwhile.
            day = today(own)
            paid = site.json("submit", "--demo", "--execution-date", day, codes=(0, 2))
            past = site.json("submit", "--demo", "--execution-date", datetime.date.fromisoformat(day) - datetime.timedelta(1), codes=(0, 2))
            statement = site.json("account", "statement", "DE37900000010000471108")
            if day == today(own):
                break
        equal((paid["outcome"], statement["day"]), ("committed", day))
        matches("in the past", past)
        tomorrow = datetime.date.fromisoformat(day) + datetime.timedelta(2)
        (site.directory / "pay.csv").write_text("debtor_account,creditor_account,amount,currency,execution_date\n"
                                                f"DE37900000010000471108,LU289990000000471200,1.00,EUR,{tomorrow}\n")
        site.ctl("import", "pay.csv")
        end = datetime.datetime.combine(tomorrow, datetime.time(23, 59, 59), ZoneInfo(own))
        equal([row.payment.due_at_ns for row in site.client.call("ListParked").payments], [int(end.timestamp()) * 10**9])
        site.stop()


def hosts_share_the_model(site):
    site.ctl("cluster", "init", "pay", "--host", "h1=127.0.0.1", "--time-zone", EAST, "--no-demo-accounts", *BANKS)
    site.start("--name", "pay", "--environment", "production", "--time-zone", EAST, "--no-demo-accounts", *BANKS)
    several, one = (json.loads(file.read_text()) for file in (site.directory / "pay/cluster.json", site.data / "configuration.json"))
    equal({key: value for key, value in several.items() if key not in ("identity", "owner_token_hash", "hosts")}, one)
    site.stop()
    for marker in ("host", "gateway/cluster.lock"):  # Released versions wrote only the second.
        site.data = site.directory / marker.replace("/", "-")
        (site.data / marker).parent.mkdir(parents=True)
        (site.data / marker).touch()
        site.refuses("belongs to one host")


def contexts_choose_among_clusters(site):
    def name(*options):
        return site.ctl(*options, "node", "list").split()[0]

    site.start("--name", "First")
    first = site.ready
    site.ctl("user", "add", "Ben", "--permissions", "look", "--token-file", "ben.token")
    site.data = site.directory / "second"
    site.start("--name", "Second")
    site.ctl("context", "add", "ben", "--connect", first["address"], "--token-file", "ben.token")
    site.ctl("context", "add", "second", "--data", "second")
    matches("already named", site.error("context", "add", "ben", "--data", "second"))
    matches("either", site.error("context", "add", "nothing"))
    matches("no context is named", site.error("context", "use", "third"))
    site.ctl("context", "use", "second")
    equal([name(), name("--context", "ben"), name("--connect", first["address"])], ["Second", "First", "First"])
    matches("You are Ben", site.ctl("--context", "ben", "user", "list"))
    matches("excludes|cannot be", site.error("--context", "ben", "--cluster", "cluster.json", "node", "list"))
    site.environment["INDOUBT_CLUSTER"] = "other.json"
    equal(name("--context", "ben"), "First")
    matches("other.json", site.error("node", "list"))
    matches("INDOUBT_CLUSTER is set", site.execute([site.ctl_program, "context", "use", "second"]).messages)
    del site.environment["INDOUBT_CLUSTER"]
    site.ctl("backup", "saved")
    matches("name Second", (site.directory / "saved/backup").read_text())
    file = site.directory / ".config/indoubt/contexts.json"
    assert file.stat().st_mode & 0o077 == 0 and site.read_token("ben.token") not in file.read_text()
    site.stop()
    matches("second is not running", site.error("submit", "--demo"))  # It does not fall back to the cluster that still runs.
    site.ctl("context", "remove", "second")
    listed = site.json("context", "list")
    equal((listed["current"], [one["token_file"] for one in listed["contexts"]]), (None, [str(site.directory / "ben.token")]))
    equal(eventually(name), "First")
    adding = [site.begin([site.ctl_program, "context", "add", f"c{number}", "--data", "."]) for number in range(12)]
    equal([process.wait() for process in adding], [0] * 12)
    equal(len(site.json("context", "list")["contexts"]), 13)
    file.write_text("{")
    matches("cannot be read", site.error("submit", "--demo"))


def the_help_is_grouped(site):
    overview = site.ctl("help")
    equal(overview, site.ctl("--help"))
    teaching = overview.partition("Commands to teach and test:")[2].partition("\n\n")[0]
    assert all(f"  {name} " in teaching for name in ("lesson", "fault", "commit-probability")) and "Subcommands" not in overview
    equal(site.ctl("help", "tx", "resolve"), site.ctl("tx", "resolve", "--help"))
    equal(site.ctl("version"), site.ctl("--version"))
    matches("no command", site.error("help", "tx", "nothing"))


CASES = [a_restart_and_a_restore_need_no_options, the_logs_stand_in_for_a_missing_configuration, wrong_settings_are_named, options_come_from_a_file,
         business_dates_follow_the_cluster, hosts_share_the_model, contexts_choose_among_clusters, the_help_is_grouped]

if __name__ == "__main__":
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Site(arguments.bin))
