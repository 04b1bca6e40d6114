# SPDX-License-Identifier: GPL-3.0-or-later
"""Every sentence of the guarantees on payments and operator actions is quoted by a test, after the word "Guarantee:", and the reverse."""
import re
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
PAGE = TESTS.parent / "resources/docs/concepts/overview.md"
SECTIONS = "Payments", "Payment files", "Operator actions"


def promised():
    for section in SECTIONS:
        text = PAGE.read_text().split(f"### {section}\n")[1].split("\n#")[0]
        text = re.sub(r"\[(.*?)\]\(.*?\)", r"\1", re.sub(r"^- (\*\*.*?\*\*)?", "", text, flags=re.MULTILINE))
        yield from re.split(r"(?<=\.) ", " ".join(text.split()))


def quoted():
    for file in [*TESTS.rglob("*_test.py"), *TESTS.rglob("*_test.cpp")]:
        for sentence in re.findall(r"Guarantee: ([A-Z`][^.]*\.)", file.read_text()):
            yield " ".join(sentence.replace("//", " ").split())


if __name__ == "__main__":
    sentences, quotations = set(promised()), set(quoted())
    assert sentences <= quotations, f"no test quotes these guarantees: {sorted(sentences - quotations)}"
    assert quotations <= sentences, f"these quotations are not on the page: {sorted(quotations - sentences)}"
    print(f"{len(sentences)} guarantees are quoted by tests.")
