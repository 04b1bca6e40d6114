# SPDX-License-Identifier: GPL-3.0-or-later
"""Plants awkward text and another customer's secrets, runs every command, and reads every export and report."""
import csv
import io
import re
import stat
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import ROOT, run_parts
from support.checks import equal, eventually, matches
from support.daemon import Daemon

# Each has the word "planted". FORGED follows a line break, so it must never begin a line of a table.
AWKWARD = ["planted rent #2", "planted's \"$(echo x)\" `echo y` $HOME; *", "planted\nFORGED \x1b[2J\u202e \\n", "--planted", "=planted(1)"]
CONVERTED = ["0001234567", "-1 EUR", "12E3"]
PAYER, PAYEE, FOREIGN = "0001234567", "shop", "4000123456789010123"
SECRETS = "Ida Berg", "7,654.32", "7654.32"
EXPORTS = [("payment", "list"), ("tx", "list"), ("account", "list"), ("events",), ("audit",)]
# These would run for a long time. Each gets the text in a place where it ends the command, or a limit. The drill takes no text.
SHORTENED = {"database drill": ["--help"], "cluster demo": ["--dir=/dev/null/{}"], "traffic": ["--count=1", "--as={}"], "bench commit": ["--protocol={}"],
             "bench log": ["--events={}"], "explore": ["--protocol={}"], "cost": ["--protocol={}"]}


def plant(daemon):
    """Returns the keys. Each text has a payment that is paid, one that has failed, and one that is scheduled."""
    daemon.ctl("account", "open", PAYER, "--node", "A", "--balance", "900", f"--holder={AWKWARD[2]}")
    daemon.ctl("account", "open", PAYEE, "--node", "B", f"--holder={AWKWARD[1]}")
    daemon.ctl("account", "open", FOREIGN, "--node", "B", "--balance", "7654.32", "--holder", "Ida Berg")
    keys = []
    for text in AWKWARD + CONVERTED:
        for ending, *options in ("", "--amount=1", "--execution-date=2099-01-01"), ("1", "--amount=2", "--wait=applied"), ("2", "--amount=5000"):
            keys.append(text + ending)
            reply = daemon.run("submit", "--from", PAYER, "--to", PAYEE, f"--key={keys[-1]}", f"--reference={text}", *options, codes=(0, 1))
            check_output(reply, keys)
    return keys


def words_of(command):
    """Bash itself splits it. Without a PATH, a substitution could only run a built-in command."""
    printed = subprocess.run(["/bin/bash", "-c", "printf '%s\\0' " + command], env={"PATH": ""}, capture_output=True, check=True)
    return printed.stdout.decode().split("\0")[1:-1]


def printed_commands(text):
    """A command ends with its line, or with the backquote that matches the one before it."""
    for line in text.splitlines():
        if found := re.search(r"`(indoubtctl .*)`|(?:: |^ +)(indoubtctl (?!has )[a-z].*)", line):
            yield found[1] or found[2]


def check_output(reply, texts):
    if reply.output.startswith("<?xml"):  # A document has its own quoting.
        ElementTree.fromstring(reply.output)
        return []
    assert not re.search("[\x1b\u202e]", reply.output + reply.messages) and not re.search("^FORGED", reply.output, re.M), reply
    commands = [words_of(command) for command in printed_commands(reply.output + reply.messages) if "planted" in command]
    for words in commands:
        planted = [Path(word).name for word in words if "planted" in word]
        assert planted and set(planted) <= set(texts), (words, reply)
    return commands


def commands_of(daemon, path=()):
    """Yields each command with the names of its arguments and of its required options."""
    text = daemon.ctl("help", *path)
    usage = re.search(r"^Usage: .*\[OPTIONS\](.*)", text, re.M)[1]
    if " SUBCOMMAND" not in usage:
        yield path, re.findall(r"[a-z-]+", usage.replace("(1x)", "")), re.findall(r"^  (--[a-z-]+).*REQUIRED", text, re.M)
    for section in re.findall(r"^(?:Subcommands|Commands .*):\n((?:  .*\n)*)", text, re.M):
        for name in re.findall(r"^  ([a-z-]+)", section, re.M):
            yield from commands_of(daemon, (*path, name))


def every_command_keeps_text_as_text(daemon):
    keys = plant(daemon)
    commands = list(commands_of(daemon))
    assert len(commands) > 150, len(commands)
    # Those that only read come first, and those that stop nodes last.
    commands.sort(key=lambda command: (command[0][0] == "node", not re.search("list|show|history|report|advise|timeline", " ".join(command[0]))))
    printed = []
    for path, arguments, options in commands:
        short = SHORTENED.get(" ".join(path), [])
        for text in keys[:15] if "payment" in arguments and path[-1] in ("show", "advise", "payment") else AWKWARD[1:3] if arguments or options or short else [""]:
            known = {"directory": AWKWARD[1], "account": PAYER, "--account": PAYER, "node": "B", "--output": "out.csv", "--since": "2020-01-01T00:00Z"}
            words = [f"{name}={known.get(name, text)}" for name in options] + ["--"] * bool(arguments) + [known.get(name, text) for name in arguments]
            printed += check_output(daemon.run(*path, *(word.replace("{}", text) for word in short), *words, codes=(0, 1, 2, 3)), keys)
    assert {word for words in printed for word in words} >= set(AWKWARD), printed


def a_printed_command_acts_on_its_own_payment(daemon):
    keys = plant(daemon)
    for key in AWKWARD:
        (cancel,) = check_output(daemon.run("payment", "show", "--", key), keys)
        daemon.ctl(*cancel)
        equal(daemon.json("payment", "show", "--", key)["state"], "cancelled")
    equal(len(daemon.ctl("payment", "list").splitlines()), 1 + len(keys))


def an_offered_option_names_its_column(daemon):
    column = "planted $(echo x) it's"
    (daemon.directory / "accounts.csv").write_text(f"account,holder,bank,currency,{column}\none,Ann,HAFBDEH0,EUR,no\n")
    (option,) = re.findall("specify (--ignore .*)", daemon.run("account", "import", "accounts.csv", "--strict", codes=(2,)).messages)
    equal(words_of("indoubtctl " + option), ["--ignore", column])


def rows_of(text):
    rows = list(csv.reader(io.StringIO(text.removeprefix("\ufeff"), newline="")))
    equal({len(row) for row in rows}, {len(rows[0])})
    return rows


def every_list_writes_a_file(daemon):
    plant(daemon)
    file, written = daemon.directory / "out.csv", {}
    for path, *_ in commands_of(daemon):
        if path[-1] == "list" and path[0] not in ("risk", "type"):  # These two print a file for `load`.
            file.unlink(missing_ok=True)
            if daemon.run(*path, "--output", file, "--raw", codes=(0, 2)).exit_code == 0 and file.stat().st_size:
                written[path[0]] = rows_of(file.read_bytes().decode())
            assert file.exists() or path[0] in ("branches", "database"), path  # No server is attached.
    equal(len(written["node"]), 1 + len(daemon.json("node", "list")["nodes"]))
    scheduled = {cell for row in written["scheduled"] for cell in row}
    assert "'=planted(1)" in scheduled and "=planted(1)" not in scheduled and "2099-01-01" in scheduled, scheduled


def files_are_protected_and_private(daemon):
    keys = plant(daemon)
    file = daemon.directory / "out.csv"
    for command in *EXPORTS, ("account", "statement", PAYER), ("books", "journal"), ("books", "trial-balance"), ("report", "day"):
        cells = {}
        for options in (), ("--raw",):
            file.unlink(missing_ok=True)
            daemon.ctl(*command, "--output", file, *options)
            equal(stat.S_IMODE(file.stat().st_mode), 0o600)
            equal(file.read_bytes().startswith(b"\xef\xbb\xbf"), not options)
            cells[options] = {cell for row in rows_of(file.read_bytes().decode()) for cell in row}
            assert not cells[options] & {"-1 EUR", "=planted(1)"}, command
        assert not cells[()] & set(CONVERTED), command
        equal("0001234567" in cells["--raw",], '="0001234567"' in cells[()])
    header, *rows = rows_of(daemon.ctl("payment", "list", "--csv"))
    equal(sorted(row[header.index("idempotency_key")].removeprefix("'") for row in rows), sorted(keys))


def an_export_says_that_a_committed_payment_was_closed_as_unpaid(daemon):
    daemon.ctl("fault", "add", "crash after force COMMIT at T")
    daemon.run("submit", "--demo", "--key", "closed", "--wait", "none")
    eventually(lambda: equal(daemon.client.nodes()["T"].state, "down"))
    for branch in "ABC":
        daemon.ctl("tx", "resolve", "closed", "--rollback", "--branch", branch, "--reason", "test")
    daemon.ctl("node", "restart", "T")
    eventually(lambda: daemon.json("tx", "show", "closed")["damage"])
    daemon.ctl("tx", "close", "closed", "--as", "unpaid", "--reason", "test")
    eventually(lambda: equal([(row[3], row[-1]) for row in rows_of(daemon.ctl("tx", "list", "--csv"))], [("state", "result"), ("committed", "unpaid")]))


def an_incomplete_export_fails(daemon):
    daemon.ctl("account", "list", "--csv")
    daemon.ctl("node", "crash", "B")
    matches("No current data from .*B", daemon.run("account", "list", "--output", "accounts.csv", codes=(1,)).messages)
    assert len(rows_of((daemon.directory / "accounts.csv").read_text())) > 1
    daemon.run("payment", "list", "--filter", "colour:", "--output", "none.csv", codes=(2,))
    assert not (daemon.directory / "none.csv").exists()


def outsiders_learn_nothing_about_another_customer(daemon):
    plant(daemon)
    daemon.ctl("account", "set", FOREIGN, "--max-balance", "7700", "--reason", "test")
    (daemon.directory / "wages.csv").write_text("debtor_account,creditor_account,creditor_name,amount,currency,end_to_end_id\n"
                                                f"{PAYER},{FOREIGN},,100.00,EUR,W-1\n{PAYER},{FOREIGN},{AWKWARD[0]},1.00,EUR,W-2\n"
                                                f"{PAYER},{PAYEE},Ida Berg,1.00,EUR,W-3\n")
    matches("7,?654.32", daemon.run("import", "wages.csv", "--output", "status.xml", codes=(1,)).output)
    status = (daemon.directory / "status.xml").read_text()
    matches("AM21", status)
    equal([secret for secret in (*SECRETS, FOREIGN) if secret in status], [])
    daemon.ctl("account", "freeze", FOREIGN, "--reason", "test")
    daemon.run("submit", "--from", PAYER, "--to", FOREIGN, "--amount", "1", "--key", "frozen", "--reference", "to DE89 3704 0044 0532 0130 00", codes=(1,))
    daemon.ctl("tx", "note", "frozen", "DE89370400440532013000 has called")
    daemon.ctl("account", "open", "55501234", "--node", "A")
    daemon.run("submit", "--from", "55501234", "--to", PAYEE, "--amount", "1", "--key", "short", codes=(1,))
    for report in ("payment", "W-1"), ("payment", "frozen"), ("payment", "short"), ("incident", "--since", "2020-01-01T00:00Z"), ("shift",), ("day",):
        for form in (), ("--html",):
            text = daemon.ctl("report", *report, *form)
            equal([number for number in (FOREIGN, "55501234", "DE89370400440532013000", "0044 0532") if number in text], [])


def only_one_type_builds_commands(_):
    literal = re.compile(r"""//[^\n]*|'(?:\\.|[^'\\\n])'|R"(\w*)\(.*?\)\1"|(?P<text>"(?:\\.|[^"\\\n])*"(?:\s*"(?:\\.|[^"\\\n])*")*)""", re.S)
    command = r"\b(indoubtctl|indoubtd|etcdctl) ((?![.;,:] |\\n)[^`(])*"
    found = []
    for path in (path for folder in ("app", "backend") for path in (ROOT / folder).rglob("*.cpp") if path.name != "examples.cpp"):
        source = path.read_text()
        for one in (one for one in literal.finditer(source) if one["text"]):
            text = re.sub(r'(?<!\\)"\s*"', "", one["text"][1:-1])
            has_gap = re.search(command + r"(\{\d?\}|%\d)", text) or (re.search(command + "(?<=[ :=])$", text) and re.match(r"\s*\+", source[one.end():one.end() + 200]))
            if has_gap and not re.search(r"(ShellCommand( \w+)?|command_text)\(\s*$", source[max(0, one.start() - 200):one.start()]):
                found.append(f"{path.relative_to(ROOT)}: {text}")
    equal(found, [])


if __name__ == "__main__":
    run_parts(__doc__, commands=(Daemon, [every_command_keeps_text_as_text]), daemon=(Daemon, [
        only_one_type_builds_commands, a_printed_command_acts_on_its_own_payment, every_list_writes_a_file, files_are_protected_and_private, an_incomplete_export_fails,
        an_offered_option_names_its_column, an_export_says_that_a_committed_payment_was_closed_as_unpaid,
        outsiders_learn_nothing_about_another_customer]))
