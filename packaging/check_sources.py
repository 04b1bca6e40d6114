#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the source files that a build cannot make.

  check_sources.py format             clang-format accepts the files that are newer than the first release
  check_sources.py tidy BUILD         clang-tidy accepts those of them that differ from packaging/tidy_baseline.txt
  check_sources.py baseline BUILD     the same, and records the accepted files in that baseline
  check_sources.py types              mypy accepts the Python scripts outside tests/
  check_sources.py alone BUILD [N]    the N files that changed last include all that they use, which a unity build does not show

BUILD is a directory in which the tests were built. The exit code is 77 if this is not a Git checkout or the tool is not installed.
"""
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

from lib.test_unit import unit_text

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
BASELINE = Path(ROOT, "packaging", "tidy_baseline.txt")
# Older versions also run every check on the Qt, gRPC and standard headers, which takes several times as long.
CLANG_TIDY = "clang-tidy-22"
SKIPPED = 77

Job = TypeVar("Job")


def git(*arguments: str) -> list[str]:
    try:
        answer = subprocess.run(["git", "-C", ROOT, *arguments], capture_output=True, text=True)
    except FileNotFoundError:
        answer = None
    if answer is None or answer.returncode != 0:
        print("skipped: this is no checkout with the project's history")
        sys.exit(SKIPPED)
    return answer.stdout.splitlines()


def sources(paths: Iterable[str]) -> list[str]:
    """Each C++ file once, in the order given, if it is still there."""
    known = dict.fromkeys(path for path in paths if path.endswith((".cpp", ".h")))
    return [path for path in known if os.path.exists(os.path.join(ROOT, path))]


def newer_files() -> list[str]:
    """The files of the first release keep their format and get no lint pass, wherever they have moved."""
    with open(os.path.join(ROOT, "packaging", "first_release_files.txt"), encoding="utf-8") as file:
        older = set(file.read().splitlines())
    return [path for path in sources(git("ls-files", "--cached", "--others", "--exclude-standard")) if path not in older]


def tried_by_its_source(path: str, others: list[str]) -> bool:
    """A header that its own .cpp includes first is compiled there with nothing before it."""
    own = path[:-2] + ".cpp"
    if not path.endswith(".h") or own not in others:
        return False
    with open(os.path.join(ROOT, own), encoding="utf-8") as file:
        first = re.search(r'^#include [<"]([^>"]+)', file.read(), re.MULTILINE)
    return first is not None and path.endswith("/" + first[1])


def changed_last(count: int) -> list[str]:
    changed = [line[3:] for line in git("status", "--porcelain")]
    return sources(changed + git("log", "--max-count=300", "--format=", "--name-only"))[:count]


class Commands:
    """How the build compiles a file, without the precompiled header."""

    def __init__(self, build: str) -> None:
        self.by_file: dict[str, dict[str, str]] = {}
        with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
            for entry in json.load(file):
                path = entry["file"]
                members = [path]
                if "/Unity/" in path:
                    with open(path, encoding="utf-8") as unit:
                        members = re.findall(r'#include "(/[^"]+)"', unit.read())
                for member in members:
                    self.by_file.setdefault(os.path.relpath(member, ROOT), entry)

    def find(self, path: str) -> dict[str, str] | None:
        """The entry of the file, or of the neighbour with the most include paths: a header has none of its own."""
        folder = os.path.dirname(path)
        entry = self.by_file.get(path) or self.by_file.get(path[:-2] + ".cpp")
        while entry is None and folder:
            neighbours = [other for file, other in sorted(self.by_file.items()) if file.startswith(folder + "/")]
            if neighbours:
                entry = max(neighbours, key=lambda other: len(re.findall(r" -(?:I|isystem)", other["command"])))
            folder = os.path.dirname(folder)
        return entry

    def flags(self, path: str) -> tuple[list[str], str]:
        entry = self.find(path)
        if entry is None:
            return [], ROOT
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
        return [*kept, f"-I{ROOT}/backend"], entry["directory"]  # A test helper may use more than the file beside it.


def in_parallel(check: Callable[[Job], str], jobs: list[Job]) -> int:
    failed = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for findings in filter(None, pool.map(check, jobs)):
            print(findings, flush=True)
            failed += 1
    print(f"{len(jobs)} checked, {failed} with findings")
    return 1 if failed else 0


def run(words: list[str], directory: str = ROOT) -> tuple[int, str]:
    answer = subprocess.run(words, cwd=directory, capture_output=True, text=True)
    return answer.returncode, answer.stdout + answer.stderr


def check_format() -> int:
    files = newer_files()
    code, output = run(["clang-format", "--dry-run", "--Werror", *files])
    print(output)
    print(f"{len(files)} files; to format one: clang-format -i FILE")
    return 1 if code else 0


def check_alone(build: str, count: str = "25") -> int:
    commands = Commands(build)
    cache = ["env", "CCACHE_SLOPPINESS=include_file_mtime,include_file_ctime", "ccache"] if shutil.which("ccache") else []

    def check(path: str) -> str:
        flags, directory = commands.flags(path)
        if not flags:  # not part of this build
            return ""
        unit = Path(build, "alone", path + ".cpp").resolve()
        unit.parent.mkdir(parents=True, exist_ok=True)
        unit.write_text(f'#include "{os.path.join(ROOT, path)}"\n', encoding="utf-8")
        code, output = run([*cache, *flags, "-fsyntax-only", "-c", str(unit)], directory)
        errors = [line for line in output.splitlines() if "error:" in line]
        return "\n".join([f"{path} does not compile on its own:", *errors[:5]]) if code else ""

    files = changed_last(int(count))
    return in_parallel(check, [path for path in files if not tried_by_its_source(path, files)])


def baseline_line(path: str) -> str:
    return f"{hashlib.sha256(Path(ROOT, path).read_bytes()).hexdigest()[:12]} {path}"


def check_tidy(build: str, record: bool = False) -> int:
    """Checks the files of one unity unit together, because parsing the headers that they share is most of the work."""
    commands = Commands(build)
    files = newer_files()
    accepted = set(BASELINE.read_text(encoding="utf-8").splitlines()) if BASELINE.exists() else set()
    lines = {path: baseline_line(path) for path in [".clang-tidy", *files]}
    if lines[".clang-tidy"] not in accepted:
        accepted = {lines[".clang-tidy"]}
    units: dict[str, list[str]] = {}
    for path in files:
        if lines[path] not in accepted and (entry := commands.find(path)):
            is_program = path.startswith("tests/fuzz/")  # Each of these defines the fuzzer's entry point.
            units.setdefault(path if is_program else entry["file"], []).append(path)
    folder = Path(build, "tidy").resolve()
    folder.mkdir(exist_ok=True)

    def check(paths: list[str]) -> str:
        flags, directory = commands.flags(paths[0])
        flags = [flag for flag in flags[1:] if not flag.startswith(("@", "--param", "-W", "-fuse-ld"))]  # These are specific to GCC.
        unit = folder / (re.sub(r"\W", "_", paths[0]) + ".cpp")
        members = [f"{ROOT}/{path}" for path in paths]
        has_tests = any(path.endswith("_test.cpp") for path in paths)
        text = unit_text(members) if has_tests else "".join(f'#include "{path}"\n' for path in members)
        unit.write_text(f"// NOLINTBEGIN\n{text}// NOLINTEND\n", encoding="utf-8")  # This exempts only the generated lines.
        code, output = run([CLANG_TIDY, "--quiet", "--warnings-as-errors=*", f"--config-file={ROOT}/.clang-tidy",
                            f"--header-filter=/({'|'.join(map(re.escape, paths))})$", str(unit), "--", *flags, "-w"], directory)
        rejected = {path for path in paths if re.search(rf"/{re.escape(path)}:\d+:\d+: error", output)}
        if not code or (rejected and "clang-diagnostic-error" not in output):
            accepted.update(lines[path] for path in paths if path not in rejected)
        return (output or f"{CLANG_TIDY} failed on {unit}") if code else ""

    result = in_parallel(check, list(units.values()))
    if record:
        BASELINE.write_text("".join(f"{line}\n" for line in lines.values() if line in accepted), encoding="utf-8")
    return result


def check_types() -> int:
    scripts = [path for path in git("ls-files", "*.py") if not path.startswith("tests/")]
    return subprocess.call(["mypy", "--strict", "--cache-dir", os.devnull, *scripts], cwd=ROOT)


def main() -> int:
    checks: dict[str, tuple[str, Callable[..., int]]] = {
        "format": ("clang-format", check_format),
        "tidy": (CLANG_TIDY, check_tidy),
        "baseline": (CLANG_TIDY, lambda build: check_tidy(build, record=True)),
        "types": ("mypy", check_types),
        "alone": ("git", check_alone),
    }
    if len(sys.argv) < 2 or sys.argv[1] not in checks:
        print(__doc__)
        return 2
    tool, check = checks[sys.argv[1]]
    if not shutil.which(tool):
        print(f"skipped: {tool} is not installed")
        return SKIPPED
    return check(*sys.argv[2:])


if __name__ == "__main__":
    sys.exit(main())
