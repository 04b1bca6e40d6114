#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the command reference in resources/docs/reference from the programs' --help output."""
import argparse
import difflib
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
REFERENCE = ROOT / "resources/docs/reference"
PLACEHOLDER_HOME = "/HOME"


def help_of(program: Path, command: list[str]) -> str:
    """Returns the help without anything that depends on the user or the machine."""
    environment = {"PATH": os.defpath, "HOME": PLACEHOLDER_HOME, "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"}
    text = subprocess.run([program, *command, "--help"], env=environment, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout
    text = text.replace(PLACEHOLDER_HOME + "/", "~/").replace(str(program), program.name)
    return "\n".join(line.rstrip() for line in text.splitlines()).strip()


def subcommands(text: str) -> list[str]:
    section = "".join(re.findall(r"^(?:Subcommands|Commands .*):\n((?:  .*\n?)+)", text, re.MULTILINE))
    return re.findall(r"^  ([a-z-]+)", section, re.MULTILINE)


def command_sections(program: Path, command: list[str], footer: str) -> Iterator[str]:
    text = help_of(program, command)
    # The footer and --help are the same for every command, so only the program's own help shows them.
    own = re.sub(r"^  -h,--help .*\n?", "", text.removesuffix(footer), flags=re.MULTILINE).replace("Options:\n\n", "")
    yield f"{'#' * (len(command) + 1)} {' '.join(command)}\n\n```text\n{own.strip()}\n```"
    for name in subcommands(text):
        yield from command_sections(program, [*command, name], footer)


def page_of(program: Path) -> str:
    text = help_of(program, [])
    commands = subcommands(text)
    parts = [
        f"# {program.name}",
        "<!-- Do not edit. Regenerate with: packaging/command_reference.py -->",
        f"This page is generated from `{program.name} --help`. See also [command-line conventions](command-line.md).",
    ]
    if commands:
        parts.append("Commands: " + ", ".join(f"[{name}](#{name})" for name in sorted(commands)))
    parts.append(f"```text\n{text}\n```")
    footer = "Environment:" + text.partition("\nEnvironment:")[2]
    for name in commands:
        parts.extend(command_sections(program, [name], footer))
    return "\n\n".join(parts) + "\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, default=ROOT / "build/release/bin", help="the directory with the built programs")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a page is out of date")
    arguments = parser.parse_args()
    directory = arguments.bin.resolve()
    names = ["indoubtctl", "indoubtd"]
    if (directory / "indoubt").exists():  # the console is optional
        names.append("indoubt")
    stale = False
    for name in names:
        path, page = REFERENCE / f"{name}.md", page_of(directory / name)
        if not arguments.check:
            path.write_text(page, encoding="utf-8")
        elif (stored := path.read_text(encoding="utf-8")) != page:
            sys.stdout.writelines(difflib.unified_diff(stored.splitlines(True), page.splitlines(True), path.name, "--help"))
            stale = True
    if stale:
        print("The command reference is out of date. Run packaging/command_reference.py.")
    return int(stale)


if __name__ == "__main__":
    sys.exit(main())
