# SPDX-License-Identifier: GPL-3.0-or-later
"""Leading zeros do not make a number octal, in any option that the help of either program lists."""
import re
import subprocess
import sys
from pathlib import Path


def run(*command):
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def octal_options(command, seen):
    """Values are converted before --help is handled, so no command runs."""
    text = run(*command, "--help").stdout
    for option, kind in re.findall(r"^  (?:-\w,)?(--[\w-]+)\S* ([A-Z]+)", text, re.MULTILINE):
        if kind != "TEXT" and (option, kind) not in seen:
            seen.add((option, kind))
            if run(*command, option, "08", "--help").returncode != 0 and run(*command, option, "8", "--help").returncode == 0:
                yield " ".join([*command[1:], option, kind])
    for name in re.findall(r"^  ([a-z][\w-]*)  ", re.split(r"^(?:Subcommands|Commands .*):$", text + "\nSubcommands:", maxsplit=1, flags=re.MULTILINE)[1], re.MULTILINE):
        yield from octal_options([*command, name], seen)


def main():
    ctl, daemon = (str(Path(sys.argv[1]) / name) for name in ("indoubtctl", "indoubtd"))
    seen = set()
    wrong = [*octal_options([daemon], seen), *octal_options([ctl], seen)]
    assert {("--memory", "MB"), ("--review", "POINTS")} <= seen, seen
    assert not wrong, wrong
    ten = run(ctl, "cost", "--participants", "10").stdout
    for written in "010", "+0010", " 010", "0xA":
        assert ten and run(ctl, "cost", "--participants", written).stdout == ten, written


if __name__ == "__main__":
    main()
