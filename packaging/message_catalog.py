#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates resources/i18n/messages_*.ts from the msg("...") and translatable("...") calls in the sources.

A new pattern is added as unfinished. One that the sources no longer contain is marked as vanished: stored events may still refer to it, so
the console keeps using its translation until the entry is deleted.
"""
import argparse
import ast
import re
import sys
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

LITERAL = r'"(?:[^"\\\n]|\\.)*"'
CALL = re.compile(rf"//[^\n]*|'(?:[^'\\\n]|\\.)'|{LITERAL}|\b(?:msg|translatable)\(\s*((?:{LITERAL}\s*)+)")
PLACEHOLDER = re.compile(r"%[1-9]")


def patterns_in(code: str) -> list[str]:
    return [ast.literal_eval(f"({call[1]})") for call in CALL.finditer(code) if call[1]]


def source_patterns(root: Path) -> list[str]:
    """Returns each pattern once, in the order of the sources, which keeps related messages together for the translator."""
    files = sorted(path for top in ("backend", "app") for path in (root / top).rglob("*") if path.suffix in (".h", ".cpp"))
    return list(dict.fromkeys(pattern for path in files for pattern in patterns_in(path.read_text(encoding="utf-8"))))


def message_id(pattern: str) -> int:
    """The same as base::message_id."""
    value = 2166136261
    for byte in pattern.encode():
        value = (value ^ byte) * 16777619 & 0xFFFFFFFF
    return value


def read_catalog(path: Path) -> dict[str, str]:
    return {entry.findtext("source", ""): entry.findtext("translation", "") for entry in ElementTree.parse(path).iter("message")}


def catalog_text(language: str, patterns: list[str], translations: dict[str, str]) -> str:
    current = set(patterns)
    lines = ['<?xml version="1.0" encoding="utf-8"?>', "<!DOCTYPE TS>", f'<TS version="2.1" language="{language}" sourcelanguage="en">',
             "<context>", "    <name>backend</name>"]
    for pattern in patterns + [old for old, translation in translations.items() if translation and old not in current]:
        translation = translations.get(pattern, "")
        state = ' type="unfinished"' if not translation else "" if pattern in current else ' type="vanished"'
        lines += ["    <message>", f"        <source>{escape(pattern)}</source>",
                  f"        <translation{state}>{escape(translation)}</translation>", "    </message>"]
    return "\n".join([*lines, "</context>", "</TS>", ""])


def problems(patterns: list[str], translations: dict[str, str]) -> list[str]:
    found = []
    owners = {0: "a fault rule"}
    for pattern in dict.fromkeys([*patterns, *translations]):
        owner = owners.setdefault(message_id(pattern), pattern)
        if owner != pattern:
            found.append(f'"{pattern}" has the same id as "{owner}"; reword it')
    for pattern in patterns:
        if not translations.get(pattern):
            found.append(f'translate "{pattern}"')
        elif set(PLACEHOLDER.findall(pattern)) != set(PLACEHOLDER.findall(translations[pattern])):
            found.append(f'the translation of "{pattern}" has other placeholders')
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="change nothing, and fail if a catalog is outdated or incomplete")
    parser.add_argument("--root", type=Path, default=Path(__file__).resolve().parent.parent)
    options = parser.parse_args()
    patterns = source_patterns(options.root)
    failed = False
    for path in sorted((options.root / "resources" / "i18n").glob("messages_*.ts")):
        translations = read_catalog(path)
        text = catalog_text(path.stem.removeprefix("messages_"), patterns, translations)
        found = problems(patterns, translations)
        if not options.check:
            path.write_text(text, encoding="utf-8")
        elif text != path.read_text(encoding="utf-8"):
            found.append("it does not match the sources; run packaging/message_catalog.py")
        for problem in found:
            print(f"{path.name}: {problem}")
        failed = failed or bool(found)
    return 1 if options.check and failed else 0


if __name__ == "__main__":
    sys.exit(main())
