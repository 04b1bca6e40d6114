# SPDX-License-Identifier: GPL-3.0-or-later
"""Every output option writes where its path points. Only temporary pipes and links are used: a faulty program would replace a device."""
import os
import resource
import signal
import stat
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from payments.series.bank import run
from support.checks import PATIENCE_S, equal, matches

IMPORT = ("import", "list.csv", "--from", "PAYER")
STATEMENT = ("account", "statement", "PAYER", "--output")
TOKEN = ("user", "rotate-token", "Ida", "--reason", "test", "--token-file")


class Output:
    def __init__(self, bank, command, content, extension, code=0):
        self.bank, self.command, self.content, self.extension, self.code = bank, command, content, extension, code
        self.folder = Path(tempfile.mkdtemp(dir=bank.directory))

    def write(self, name, code=None, **options):
        return self.bank.run(*self.command, self.folder / name, codes=(self.code if code is None else code,), umask=0o022, **options).messages

    def expect(self, name, mode):
        matches(self.content, (self.folder / name).read_text())
        equal((self.folder / name).lstat().st_mode, stat.S_IFREG | mode)


def a_pipe_stays(output):
    pipe = output.folder / "pipe.xlsx"
    os.mkfifo(pipe)
    with (output.folder / "received").open("w") as received, subprocess.Popen(["cat", pipe], stdout=received) as reader:
        try:
            matches(f"warning: {output.command[-1]} writes .* ends in .xlsx", output.write(pipe.name))
            assert pipe.is_fifo()
            reader.wait(PATIENCE_S)
        finally:
            reader.kill()
    matches(output.content, (output.folder / "received").read_text())


def links_and_permissions_stay(output):
    link, target = output.folder / ("link" + output.extension), output.folder / "inner" / "target"
    target.parent.mkdir()
    link.symlink_to("inner/next")
    target.with_name("next").symlink_to("target")
    assert "warning" not in output.write(link.name)
    output.expect(target, 0o644 if output.command[0] in ("lesson", "simulate", "explore") or "--save-map" in output.command else 0o600)
    if output.command == TOKEN:
        matches("already exists", output.write(link.name, code=1))
        output.bank("--token-file", target, "account", "list")
        return
    target.write_text("")
    target.chmod(0o660)
    if os.geteuid() == 0:
        os.chown(target, 1234, 5678)
    before = target.stat()
    with target.open() as reader:
        output.write(link.name)
        equal(reader.read(), "")  # A reader of the old file never sees a part of the new one.
    output.expect(target, 0o660)
    equal((target.stat().st_uid, target.stat().st_gid), (before.st_uid, before.st_gid))
    assert link.is_symlink()
    equal(sorted(os.listdir(target.parent)), ["next", "target"])


def a_failure_keeps_the_old_file(output):
    def limit_file_size():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (200, 200))
    kept = {"old": "old", "old.part": "another file"}
    for name, text in kept.items():
        (output.folder / name).write_text(text)
    matches("File too large", output.write("old", code=2, preexec_fn=limit_file_size))
    equal({path.name: path.read_text() for path in output.folder.iterdir()}, kept)


def inherited_descriptors(output):
    with (output.folder / "log").open("a") as log:
        print("earlier", file=log, flush=True)
        (output.folder / "appended").symlink_to(f"/proc/self/fd/{log.fileno()}")
        output.write("appended", pass_fds=[log.fileno()])
    assert (output.folder / "log").read_text().startswith("earlier\n<?xml")
    os.mkfifo(output.folder / "pipe")
    reader = os.open(output.folder / "pipe", os.O_RDONLY | os.O_NONBLOCK)
    with (output.folder / "pipe").open("w") as pipe:
        os.close(reader)
        (output.folder / "broken").symlink_to(f"/proc/self/fd/{pipe.fileno()}")
        matches("Broken pipe", output.write("broken", code=2, pass_fds=[pipe.fileno()]))


def all_options(bank):
    (bank.directory / "list.csv").write_text("Account,Amount\nPAYEE,5.00 EUR\n")
    report, statement = Output(bank, (*IMPORT, "--output"), "pain.002", ".xml"), Output(bank, STATEMENT, "camt.053", ".XML")
    for name, target in [("loop", "loop"), ("lost", "missing/file"), ("folder", "."), ("input", "../list.csv")]:
        (report.folder / name).symlink_to(target)
        matches("--output", report.write(name, code=2))
    equal(bank(*IMPORT)["duplicates"], 0)
    a_failure_keeps_the_old_file(statement)
    inherited_descriptors(statement)
    matches("writes XML to .*x.pdf", statement.write("x.pdf"))
    matches("writes CSV to .*x.xml", Output(bank, (*STATEMENT[:3], "--format", "csv", "--output"), "", "").write("x.xml"))
    bank("user", "add", "Ida", "--reason", "test", "--token-file", "first.token")
    for output in [report, statement, Output(bank, (*IMPORT, "--dry-run", "--save-map"), "units", ".map"),
                   Output(bank, ("report", "day", "--output"), "EUR", ".csv"), Output(bank, ("report", "shift", "--output"), "Shift", ".html"),
                   Output(bank, ("lesson", "export", bank("lesson", "list")["lessons"][0]["name"], "--output"), "</html>", ".htm"),
                   Output(bank, ("simulate", "--seed", "17", "--output"), "(?i)prepare", ".json"),
                   Output(bank, ("explore", "--mutant", "x-premature-end", "--output"), "protocol", ".textproto", code=1),
                   Output(bank, TOKEN, "^[0-9a-f]{64}\n$", "")]:
        print(*output.command, flush=True)
        a_pipe_stays(output)
        links_and_permissions_stay(output)


if __name__ == "__main__":
    run(__doc__, [all_options])
