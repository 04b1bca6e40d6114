#!/usr/bin/python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the examples in the manual of release 0.6.0, with that release's example files, against the current programs."""
import argparse
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from run_examples import ROOT, run_page_alone
from support.release import released_files


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/release", help="the build directory")
    parser.add_argument("--only", nargs="+", metavar="PAGE", help="the pages to run, such as write-a-client; the default is all")
    parser.add_argument("--without", nargs="+", metavar="PAGE", default=[], help="the pages to leave out")
    arguments = parser.parse_args()
    with released_files() as release:
        pages = {page.stem: page for page in sorted(release.glob("resources/docs/**/*.md")) if page.parent.name != "internals"}
        pages["README"] = release / "README.md"  # It replaces the table of contents, which has no examples.
        if unknown := {*(arguments.only or []), *arguments.without} - pages.keys():
            parser.error(f"the release has no page {', '.join(sorted(unknown))}")
        results = [run_page_alone(pages[name], arguments.build.resolve(), update=False, source=release)
                   for name in arguments.only or pages if name not in arguments.without]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
