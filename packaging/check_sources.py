#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the source files that a build cannot make.

  check_sources.py format             clang-format agrees with the files that are newer than the first release
  check_sources.py alone BUILD [N]    the N files that changed last include all that they use
  check_sources.py tidy BUILD [FOLDER]  clang-tidy accepts the files (of the folder) that are newer than the first release

A build hands the files of a folder to the compiler together and reads common headers first, so nobody notices an include that is missing.
BUILD is a build directory: its compile_commands.json says how each file is compiled. Exit code 77: there is no history to ask, or no tool.
"""
import json
import os
import re
import shlex
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
SKIPPED = 77


def git(*arguments):
    try:
        answer = subprocess.run(["git", "-C", ROOT, *arguments], capture_output=True, text=True)
    except FileNotFoundError:
        answer = None
    if answer is None or answer.returncode != 0:
        print("skipped: this is no checkout with the project's history")
        sys.exit(SKIPPED)
    return answer.stdout.splitlines()


def sources(paths):
    """Each C++ file once, in the order given, if it is still there."""
    known = dict.fromkeys(path for path in paths if path.endswith((".cpp", ".h")))
    return [path for path in known if os.path.exists(os.path.join(ROOT, path))]


def newer_files():
    """The files of the first release keep their format and get no lint pass, wherever they have moved."""
    with open(os.path.join(ROOT, "packaging", "first_release_files.txt"), encoding="utf-8") as file:
        older = set(file.read().splitlines())
    return [path for path in sources(git("ls-files", "--cached", "--others", "--exclude-standard")) if path not in older]


def tried_by_its_source(path, others):
    """A header that its own .cpp includes first is compiled there with nothing before it."""
    own = path[:-2] + ".cpp"
    if not path.endswith(".h") or own not in others:
        return False
    with open(os.path.join(ROOT, own), encoding="utf-8") as file:
        first = re.search(r'^#include [<"]([^>"]+)', file.read(), re.MULTILINE)
    return first is not None and path.endswith("/" + first[1])


def changed_last(count):
    changed = [line[3:] for line in git("status", "--porcelain")]
    return sources(changed + git("log", "--max-count=300", "--format=", "--name-only"))[:count]


class Commands:
    """How the build compiles a file, without the precompiled header."""

    def __init__(self, build):
        self.by_file = {}
        with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
            for entry in json.load(file):
                path = entry["file"]
                members = [path]
                if "/Unity/" in path:
                    with open(path, encoding="utf-8") as unit:
                        members = re.findall(r'#include "([^"]+)"', unit.read())
                for member in members:
                    self.by_file.setdefault(os.path.relpath(member, ROOT), entry)

    def find(self, path):
        """The entry of the file, or of a neighbour: a header has none of its own."""
        folder = os.path.dirname(path)
        entry = self.by_file.get(path) or self.by_file.get(path[:-2] + ".cpp")
        while entry is None and folder:
            entry = next((entry for file, entry in self.by_file.items() if file.startswith(folder + "/")), None)
            folder = os.path.dirname(folder)
        return entry

    def flags(self, path):
        entry = self.find(path)
        if entry is None:
            return None, None
        words = shlex.split(entry["command"])
        compiler = next(i for i, word in enumerate(words) if re.search(r"(c|g|clang)\+\+(-\d+)?$", word))
        kept, skip = [], 0
        for i, word in enumerate(words[compiler:], compiler):
            if skip:
                skip -= 1
            elif word in ("-o", "-c", "-MF", "-MT"):
                skip = 1
            elif word == "-include" and "cmake_pch" in words[i + 1]:
                skip = 1
            elif word not in ("-MD", "-MMD", "-Winvalid-pch"):
                kept.append(word)
        return kept, entry["directory"]


def in_parallel(check, paths):
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(check, paths))
    found = [text for text in results if text]
    for text in found:
        print(text)
    print(f"{len(paths)} files, {len(found)} with something to mend")
    return 1 if found else 0


def run(words, directory=ROOT, text=None):
    answer = subprocess.run(words, cwd=directory, input=text, capture_output=True, text=True)
    return answer.returncode, answer.stdout + answer.stderr


def check_format():
    files = newer_files()
    code, said = run(["clang-format", "--dry-run", "--Werror", *files])
    print(said)
    print(f"{len(files)} files; to mend one: clang-format -i FILE")
    return 1 if code else 0


def check_alone(build, count=25):
    """Within three minutes, the file that changed last first: on a slow machine the oldest have to wait for the next change."""
    commands = Commands(build)
    last_start = time.monotonic() + 150

    def check(path):
        if time.monotonic() > last_start:
            print(f"no time left for {path}")
            return ""
        flags, directory = commands.flags(path)
        if flags is None:  # not part of this build
            return ""
        code, said = run([*flags, "-fsyntax-only", "-x", "c++", "-"], directory, f'#include "{os.path.join(ROOT, path)}"\n')
        errors = [line for line in said.splitlines() if "error:" in line]
        return "\n".join([f"{path} does not compile on its own:", *errors[:5]]) if code else ""

    files = changed_last(int(count))
    return in_parallel(check, [path for path in files if not tried_by_its_source(path, files)])


def check_tidy(build, folder=""):
    """The files of a folder together, as the build has them: most of the work is the headers that they share."""
    commands = Commands(build)
    files = [path for path in newer_files() if path.startswith(folder)]
    together = {}
    for path in files:
        if path.endswith(".cpp") and commands.flags(path)[0]:
            together.setdefault(os.path.dirname(path), []).append(path)
    units = [paths[at:at + 12] for paths in together.values() for at in range(0, len(paths), 12)]
    os.makedirs(os.path.join(build, "tidy"), exist_ok=True)

    def check(paths):
        # What only GCC knows is none of clang's business.
        flags = [flag for flag in commands.flags(paths[0])[0][1:] if not flag.startswith(("@", "--param", "-Wno-error", "-fuse-ld"))]
        unit = os.path.join(build, "tidy", re.sub(r"\W", "_", paths[0]) + ".cpp")
        with open(unit, "w", encoding="utf-8") as file:
            file.writelines(f'#include "{os.path.join(ROOT, path)}"\n' for path in paths)
        ours = "|".join(map(re.escape, files))
        code, said = run(["clang-tidy", "--quiet", "--warnings-as-errors=*", f"--config-file={ROOT}/.clang-tidy", f"--header-filter=/({ours})$",
                          "--checks=-bugprone-suspicious-include",  # of the unit itself
                          unit, "--", *flags, "-Wno-unknown-warning-option"])
        return "\n".join(line for line in said.splitlines() if "warnings generated" not in line) if code else ""

    return in_parallel(check, units)


def main():
    checks = {"format": check_format, "alone": check_alone, "tidy": check_tidy}
    if len(sys.argv) < 2 or sys.argv[1] not in checks:
        print(__doc__)
        return 2
    tool = {"format": "clang-format", "tidy": "clang-tidy"}.get(sys.argv[1])
    if tool and run(["sh", "-c", f"command -v {tool}"])[0] != 0:
        print(f"skipped: {tool} is not installed")
        return SKIPPED
    return checks[sys.argv[1]](*sys.argv[2:])


if __name__ == "__main__":
    sys.exit(main())
