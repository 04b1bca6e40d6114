# SPDX-License-Identifier: GPL-3.0-or-later
"""The user pages stay within their limits (resources/docs/internals/documentation.md), and some page shows every screenshot."""
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/docs"
COMMAND_REFERENCE = MANUAL / "reference/indoubtctl.md"
CHANGELOG = MANUAL / "operating/changelog.md"
MAX_PAGES, MAX_WORDS = 60, 70_000


def words(page):
    return len(page.read_bytes().split())


def unused_screenshots():
    pages = [ROOT / "README.md", *MANUAL.rglob("*.md")]
    shown = {(page.parent / link).resolve() for page in pages for link in re.findall(r"!\[[^]]*\]\(([^)]+)\)", page.read_text())}
    return sorted(picture.name for picture in (ROOT / "resources/screenshots").iterdir() if picture not in shown)


if __name__ == "__main__":
    user_pages = [page for page in MANUAL.rglob("*.md") if MANUAL / "internals" not in page.parents]
    total = sum(words(page) for page in user_pages if page not in (COMMAND_REFERENCE, CHANGELOG))
    print(f"{len(user_pages)} pages and {total:,} words, without the command reference and the changelog.")
    assert len(user_pages) <= MAX_PAGES, f"the limit is {MAX_PAGES} pages"
    assert total <= MAX_WORDS, f"the limit is {MAX_WORDS:,} words"
    assert not unused_screenshots(), f"no page shows these screenshots: {unused_screenshots()}"
