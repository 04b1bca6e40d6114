# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a translation unit that compiles several test files together. Usage: test_unit.py UNIT FILE...

Each test file gets a namespace of its own, so that its helpers and using-directives cannot collide with those of another file. Its headers
are included beforehand, outside that namespace. A file that needs the global namespace is included as it is, after the others.
"""
import re
import sys
from pathlib import Path

HEADER = re.compile(r'^#include [<"][^>"]+(?<!\.moc)(?<!\.cpp)[>"]', re.MULTILINE)
NEEDS_GLOBAL_NAMESPACE = re.compile(r'^(namespace (indoubt|std|QTest)\b|extern "C"|Q_DECLARE_METATYPE)', re.MULTILINE)
# What the output of moc includes. Qt 6.4 does not have this header.
MOC_HEADERS = "#if __has_include(<QtCore/qtmochelpers.h>)\n#include <QtCore/qtmochelpers.h>\n#endif"


def unit_text(files: list[str]) -> str:
    texts = {file: Path(file).read_text(encoding="utf-8") for file in files}
    isolated = [file for file in files if file.endswith("_test.cpp") and not NEEDS_GLOBAL_NAMESPACE.search(texts[file])]
    lines = ['#include "support/test_main.h"', MOC_HEADERS]
    lines += dict.fromkeys(header for file in files for header in HEADER.findall(texts[file]))
    for file in isolated:
        lines += [f"namespace in_{Path(file).parent.name}_{Path(file).stem} {{", f'#include "{file}"  // NOLINT', "}"]
    lines += [f'#include "{file}"  // NOLINT' for file in files if file not in isolated]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    unit, text = Path(sys.argv[1]), unit_text(sys.argv[2:])
    if not unit.exists() or unit.read_text(encoding="utf-8") != text:
        unit.parent.mkdir(exist_ok=True)
        unit.write_text(text, encoding="utf-8")
