# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes an overlay for /usr that hides the programs and Python modules which only the longer test modes install.
Usage: hide_packages.py DIRECTORY SHORT_PACKAGES LONG_PACKAGES

Each list is one argument, with spaces between the names. tests/support/run_short.sh mounts the overlay.
"""
import os
import re
import stat
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

PROGRAM_OR_MODULE = re.compile(r"/usr/((lib/.*/)?s?bin|lib/python3/dist-packages)/")
FIELDS = "${db:Status-Status}\t${Package}\t${Essential} ${Priority}\t${Provides}\t${Pre-Depends},${Depends}\t${db-fsys:Files}\f"


def names_in(text: str) -> list[str]:
    return re.findall(r"(?:^|[,|])\s*([a-z0-9+.-]+)", text)


class Installed:
    def __init__(self) -> None:
        self.base: list[str] = []  # on every Debian system
        self.providers: dict[str, str] = {}
        self.dependencies: dict[str, list[str]] = {}
        self.files: dict[str, set[str]] = {}
        for entry in subprocess.check_output(["dpkg-query", "-W", "-f", FIELDS], text=True, errors="replace").split("\f")[:-1]:
            status, name, priority, provides, depends, files = entry.split("\t", 5)
            if status != "installed":
                continue
            if {"yes", "required"} & set(priority.split()):
                self.base.append(name)
            self.providers = dict.fromkeys(names_in(provides), name) | self.providers | {name: name}
            self.dependencies[name] = depends.split(",")
            paths = (re.sub(r"^/(s?bin|lib)/", r"/usr/\1/", line.strip()) for line in files.splitlines())
            self.files.setdefault(name, set()).update(filter(PROGRAM_OR_MODULE.match, paths))

    def with_dependencies(self, wanted: Iterable[str]) -> set[str]:
        """Of several alternatives, the first installed one counts."""
        found: set[str] = set()
        pending = list(wanted)
        while pending:
            name = next((self.providers[one] for one in names_in(pending.pop()) if one in self.providers), None)
            if name and name not in found:
                found.add(name)
                pending += self.dependencies[name]
        return found

    def files_of(self, names: Iterable[str]) -> set[Path]:
        return {Path(file) for name in names for file in self.files[name]}


def main(directory: str, short: str, long: str) -> None:
    installed = Installed()
    only_long = installed.with_dependencies(long.split()) - installed.with_dependencies(short.split() + installed.base)
    hidden = installed.files_of(only_long) - installed.files_of(installed.files.keys() - only_long)
    os.umask(0o022)  # The overlay's directories lend their permissions to those of /usr.
    Path(directory).mkdir()
    for path in hidden:
        if path.parent not in hidden:
            whiteout = directory / path.relative_to("/usr")
            whiteout.parent.mkdir(parents=True, exist_ok=True)
            os.mknod(whiteout, stat.S_IFCHR, os.makedev(0, 0))


if __name__ == "__main__":
    main(*sys.argv[1:])
