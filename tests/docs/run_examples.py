#!/usr/bin/python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the examples of manual pages and compares their output with the page.

resources/docs/internals/documentation.md describes the notation.
"""
import argparse
import errno
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PATIENCE_S = 60

# These keep running, so they are started in the background. The value starts the line that says that they are ready.
SERVERS = {"indoubtd": ("ready", "{"), "indoubtctl database drill": ("Two temporary servers are running",),
           "/usr/bin/python3 ~/bank/python/service.py": ("listening on",),
           "python3 resources/examples/accounts/python/service.py": ("listening on",),
           "indoubtctl cluster demo": ("The demo cluster is ready",), "redis-server": ("Ready to accept connections",)}
REDIS_LOG_PREFIX = re.compile(r"^\d+:M .*? \* ", re.MULTILINE)

# A cluster reaches some states a moment after a command returns. These commands change nothing, so they are repeated until they match.
READ_ONLY = re.compile(r"^node shop.js orders|^indoubtctl (alerts|audit|events|report|\S+ (list|show|advise|timeline|history|positions|verify|try))\b")

# What differs from one run to the next.
VOLATILE = [
    (r"\d{4}-\d\d-\d\d(T[\d:.]+Z?)?", "DATE"),
    (r"\d\d:\d\d(:\d\d(\.\d+)?)?( ?[+-]\d\d:\d\d| UTC)?", "TIME"),
    (r"\b[\d.,]+ ?(ns|µs|us|ms|s|min|h)\b( \d+ s\b)?", "DURATION"),
    (r"\b[0-9a-f]{4,}\.\.[0-9a-f]{4,}\b|\b[0-9a-f]{10,}\b", "ID"),
    (r"\brecord \d+", "record N"),
    (r"\b\d+(?= records of \d+ nodes| +- +intact)", "N"),  # Some safeguards are logged in the background.
    (r"\s+", " "),
]


@dataclass
class Step:
    command: str
    line: int  # the index of the line after the command, where its output starts
    output: list[str] | None = None  # None: the page does not show it
    files: dict[str, str] = field(default_factory=dict)  # to write first

    def exit_codes(self) -> set[int]:
        stated = re.search(r"# exit code (\d)(?: or (\d))?$", self.command)
        return {int(code) for code in stated.groups() if code} if stated else {0}


def steps_of(lines: list[str]) -> list[Step]:
    steps: list[Step] = []
    files: dict[str, str] = {}
    fence = None
    continued = False
    for index, line in enumerate(lines):
        if line.startswith("```"):
            fence = line[3:] if fence is None else None
        elif fence is None:
            continue
        elif name := re.search(r'title="(.+)"', fence):
            files[name[1]] = files.get(name[1], "") + line + "\n"
        elif continued:
            steps[-1].command += "\n" + line
            steps[-1].line = index + 1
            continued = line.endswith("\\")
        elif (fence == "sh" and line) or (fence == "console" and line.startswith("$ ")):
            steps.append(Step(line.removeprefix("$ "), index + 1, [] if fence == "console" else None, files))
            files = {}
            continued = line.endswith("\\")
        elif fence == "console":
            steps[-1].output.append(line)
    return steps


def normalised(line: str) -> str:
    for pattern, replacement in VOLATILE:
        line = re.sub(pattern, replacement, line)
    return line.strip()


def excerpt(shown: list[str], actual: list[str]) -> list[str] | None:
    """Returns the actual output shortened in the same way as the page's, or None if the two do not match.

    A line "..." stands for any number of lines, and "..." at the end of a line for the rest of that line.
    """
    if not shown:
        return None if actual else []
    if shown[0] == "...":
        rests = (excerpt(shown[1:], actual[skipped:]) for skipped in range(len(actual) + 1))
        return next((["...", *rest] for rest in rests if rest is not None), None)
    if not actual:
        return None
    line = actual[0]
    if shown[0].endswith(" ...") and (start := re.match(rf"(\s*\S+(?!\S)){{{len(shown[0].split()) - 1}}}", line)):
        line = start[0] + " ..."
    rest = excerpt(shown[1:], actual[1:]) if normalised(line) == normalised(shown[0]) else None
    return None if rest is None else [line, *rest]


class Terminal:
    """A shell in a checkout and a home directory of its own, where the examples can leave files."""

    def __init__(self, home: Path, build: Path, source: Path):
        self.home, self.checkout = home, home / "indoubt"
        self.servers: list[subprocess.Popen] = []
        (self.checkout / "build").mkdir(parents=True)
        (self.checkout / "build/release").symlink_to(build)
        for entry in source.iterdir():
            if entry.name != "build":
                (self.checkout / entry.name).symlink_to(entry)
        # In this time zone it is early afternoon, so 09:15 is in the past and the date does not change during the run.
        zone = f"<page>{time.gmtime().tm_hour - 15}"
        node = Path(shutil.which("node") or "/usr/bin/node").parent
        self.environment = {"PATH": f"{build}/bin:{node}:/usr/bin:/bin", "HOME": str(home), "XDG_RUNTIME_DIR": str(home), "USER": "ana"}
        self.environment |= {"LC_ALL": "C.UTF-8", "TZ": zone}

    def close(self) -> None:
        for server in self.servers:
            server.send_signal(signal.SIGTERM)
        for server in self.servers:
            server.wait()

    def start_rabbitmq(self, stack: ExitStack) -> None:
        sys.path.append(str(ROOT / "tests/brokers"))
        from servers import RabbitMq  # Other pages do not need its libraries.
        server = stack.enter_context(RabbitMq(self.home / "rabbitmq"))
        self.environment["BROKER"] = server.address("").rstrip("?")
        (self.checkout / "mq.password").write_text(server.password_file.read_text())

    def run(self, command: str) -> tuple[int, list[str]]:
        # The scripts would rebuild the tree under test, and installing needs root.
        command = re.sub(r"^(packaging/\w+\.sh).*", r"\1 --help", command).replace("sudo apt install", "apt-get --simulate install")
        if command == "npm install":
            command = "ln -s ~/indoubt/build/release/shop-example/node_modules"
        if command.startswith("cd ~/") and len(command.split()) == 2:
            self.checkout = self.home / command.removeprefix("cd ~/")
        ready = next((ready for start, ready in SERVERS.items() if command.startswith(start)), None)
        with tempfile.NamedTemporaryFile(dir=self.home) as output:
            if not ready and command.endswith(" &"):
                self.servers.append(self.start("exec " + command.removesuffix(" &"), output))
                return 0, []
            if command.startswith("export "):
                name = command.split()[1].partition("=")[0]
                self.start(f'{command}\nprintf %s "${name}"', output).wait()
                self.environment[name] = Path(output.name).read_text()
                return 0, []
            process = self.start(("exec " if ready else "") + command, output)
            code = self.wait_until_ready(process, command, Path(output.name), ready) if ready else process.wait()
            text = Path(output.name).read_text(encoding="utf-8")
        return code, [line.rstrip() for line in text.replace(str(self.home), "~").rstrip().splitlines()
                      if "time zone has no name" not in line]  # The zone of these runs is a bare offset.

    def start(self, command: str, output) -> subprocess.Popen:
        return subprocess.Popen(["bash", "-o", "pipefail", "-c", command], cwd=self.checkout, env=self.environment,
                                stdin=subprocess.DEVNULL, stdout=output, stderr=output)

    def wait_until_ready(self, process: subprocess.Popen, command: str, output: Path, ready: tuple[str, ...]) -> int:
        self.servers.append(process)
        if redirected := re.search(r"> (\S+)", command):
            output = self.checkout / shlex.split(redirected[1])[0]
        deadline = time.monotonic() + 3 * PATIENCE_S
        while not (output.exists() and any(line.startswith(ready) for line in REDIS_LOG_PREFIX.sub("", output.read_text()).splitlines())):
            if process.poll() is not None or time.monotonic() > deadline:
                return -1
            time.sleep(0.05)
        return 0


def run_step(terminal: Terminal, step: Step, patience_s: float) -> tuple[int, list[str], bool]:
    for name, text in step.files.items():
        (terminal.checkout / name).write_text(text, encoding="utf-8")
    deadline = time.monotonic() + patience_s
    while True:
        code, actual = terminal.run(step.command)
        same = step.output is None or excerpt(step.output, actual) is not None
        if (same and code in step.exit_codes()) or not READ_ONLY.match(step.command) or time.monotonic() > deadline:
            return code, actual, same
        time.sleep(0.3)


def run_page(page: Path, build: Path, update: bool, source: Path) -> bool:
    lines = page.read_text(encoding="utf-8").splitlines()
    steps = steps_of(lines)
    changes = []
    passed = True
    with tempfile.TemporaryDirectory() as home, ExitStack() as stack:
        os.chmod(home, 0o711)  # under root, the practice databases run as another user
        terminal = Terminal(Path(home), build, source)
        try:
            if steps and not any(step.command.startswith(tuple(SERVERS.keys() - {"redis-server"})) for step in steps):
                terminal.run("indoubtd")
            if any("$BROKER" in step.command for step in steps):
                terminal.start_rabbitmq(stack)
            for step in steps:
                code, actual, same = run_step(terminal, step, 3 if update else PATIENCE_S)
                if update and step.output is not None:
                    changes.append((step, excerpt(step.output, actual) if same else actual))
                if code not in step.exit_codes() or not (same or update):
                    print(f"{page}:{step.line}: $ {step.command}", *actual, f"exit code {code}", sep="\n")
                    if not (same or update):
                        print("The page shows:", *step.output, "To accept the new output, run this script with --update.", sep="\n")
                    passed = False
                    if not update:
                        break
        finally:
            terminal.close()
    for step, actual in reversed(changes):
        lines[step.line : step.line + len(step.output)] = actual
    if changes:
        page.write_text("\n".join(lines) + "\n", encoding="utf-8")
    print(f"{page}: {len(steps)} commands, {'passed' if passed else 'FAILED'}")
    return passed


def run_page_alone(page: Path, build: Path, update: bool, source: Path = ROOT) -> bool:
    """Examples name fixed ports, so this waits while another checkout runs the same page."""
    with socket.socket(socket.AF_UNIX) as lock:
        while True:
            try:
                lock.bind(f"\0indoubt-test-page-{page.name}")
                break
            except OSError as error:
                if error.errno != errno.EADDRINUSE:
                    raise
                time.sleep(0.2)
        return run_page(page, build, update, source)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", type=Path, nargs="+")
    parser.add_argument("--build", type=Path, default=ROOT / "build/release", help="the build directory")
    parser.add_argument("--update", action="store_true", help="replace the outputs on the page with those of this run")
    arguments = parser.parse_args()
    results = [run_page_alone(page, arguments.build.resolve(), arguments.update) for page in arguments.pages]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
