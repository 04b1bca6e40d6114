#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists what the backend says, for translation: resources/i18n/said_*.ts.

  said_texts.py [--root DIR]            adds what is new, as unfinished, and marks as vanished what nobody says any more
  said_texts.py --check [--root DIR]    changes nothing; fails if there is something to add, to mark or to translate

The sentences stand in the sources of backend/ where they are made: "no vote from " + node + " within " + time is "no vote from %1 within %2".
Two comments there tell what the code does not:

  // untranslated: WHY    the console does not show it: the block, where this stands behind an opening bracket, else the next statement
  // translated: WHY      behind an opening bracket: each text of the block is listed by itself. Elsewhere a single word is taken for a name,
                          and words that a listed sentence holds for a part of it
"""
import itertools
import os
import re
import sys
import xml.etree.ElementTree as ElementTree
from xml.sax.saxutils import escape

TOKEN = re.compile(r"""//[^\n]*|R"\(.*?\)"|"((?:[^"\\\n]|\\.)*)"|'(?:[^'\\\n]|\\.)+'|[A-Za-z_]\w*|\d[\w.]*|\+=|->|::|<<|>>|<=|>=|==|!=|&&|\|\||\S""")
BETWEEN_TEXTS = {",", ";", "=", "+=", "<<", "==", "!=", "&&", "||", "?", ":", "return", "<", ">", "case", "-"}
FOR_DEVELOPERS = {"INDOUBT_CHECK", "static_assert", "Finding"}  # the last: names of invariants
COMPARED = {"starts_with", "ends_with", "find", "rfind", "contains"}
BEFORE_A_PATH = {"error", "fail"}  # storage says "cannot read PATH" by error("cannot read")
UNTRANSLATED, TRANSLATED = object(), object()  # the comments, among the pieces of the code
GAP = re.compile(r"%L?\d")


class Text(str):
    """What stands in quotes."""


class Group(list):
    """What stands between two brackets."""

    def __init__(self, bracket=""):
        super().__init__()
        self.bracket = bracket
        self.quotes = False  # something in it is in quotes


def spoken(quoted):
    """As it is printed."""
    quoted = re.sub(r"\\u([0-9a-fA-F]{4})", lambda letter: chr(int(letter[1], 16)), quoted)
    return quoted.replace('\\"', '"').replace("\\\\", "\\")


def parse(code):
    """The code as a tree of brackets, and what its comments say."""
    code = "\n".join("" if line.lstrip().startswith("#") else line for line in code.split("\n"))
    open_groups = [Group()]
    for match in TOKEN.finditer(code):
        token = match[0]
        if token.startswith("//"):
            comment = token[2:].strip()
            if comment.startswith("untranslated:"):
                open_groups[-1].append(UNTRANSLATED)
            if comment.startswith("translated:"):
                open_groups[-1].append(TRANSLATED)
        elif token.startswith('"'):
            open_groups[-1].append(Text(spoken(match[1])))
            open_groups[-1].quotes = True
        elif token in "([{":
            open_groups.append(Group(token))
        elif token in ")]}" and len(open_groups) > 1:
            group = open_groups.pop()
            open_groups[-1].append(group)
            open_groups[-1].quotes |= group.quotes
        else:
            open_groups[-1].append(token)
    return open_groups[0]


def is_code(piece, word):
    return isinstance(piece, str) and not isinstance(piece, Text) and piece == word


def split(pieces, at):
    parts = [[]]
    for piece in pieces:
        if isinstance(piece, str) and not isinstance(piece, Text) and piece in at:
            parts.append([])
        else:
            parts[-1].append(piece)
    return parts


def choices(part):
    """What one part of a sum can be; % is what varies."""
    if all(isinstance(piece, Text) for piece in part):
        return ["".join(part)]
    made_string = len(part) == 4 and is_code(part[0], "std") and is_code(part[2], "string")  # std::string("...")
    last = part[-1]
    if (len(part) != 1 and not made_string) or not isinstance(last, Group) or last.bracket != "(":
        return ["%"]
    either = split(last, {"?", ":"})
    return sums(last) if len(either) == 1 else [text for one in either[1:] for text in sums(one)]


def sums(pieces):
    texts = [""]
    for part in split(pieces, {"+"}):
        more = choices(part)
        if len(texts) * len(more) > 24:
            more = ["%"]
        texts = [text + one for text in texts for one in more]
    return texts


def is_sentence(text):
    """Words that somebody reads: not a piece of a sentence, a name or a word of a language."""
    if not text or text != text.strip() or text[0] in ",;:(." or text.endswith(":") or "\\n" in text:
        return False
    if re.search(r"""::|%[^%\s.,:;)"']|\b(SELECT|CREATE TABLE|INSERT|UPDATE|DELETE FROM|PRAGMA|ALTER TABLE) """, text):
        return False
    words = re.search(r"[a-z].*[a-z] .*[a-z]|[a-z] .*[a-z].*[a-z]", text)
    return bool(words and re.search(r"\b[a-z]", text) and len(re.findall("[a-z]", text)) >= 6)


def translated(pieces):
    """Without what a comment leaves out."""
    if pieces and pieces[0] is UNTRANSLATED:
        return []
    kept, skips = [], False
    for piece in pieces:
        skips = piece is UNTRANSLATED or (skips and not is_code(piece, ";"))
        compared = isinstance(piece, Text) and kept and kept[-1] in ("==", "!=")
        if not skips and not compared and piece is not TRANSLATED:
            kept.append(piece)
    return kept


def is_word(text):
    """Also a single one. What is all in capitals is a name in every language."""
    return text == text.strip() and not text.endswith(":") and bool(re.search("[A-Za-z][a-z]", text))


def collect(pieces, found, each=False):
    """`found`: text -> whether it is listed even where a longer one holds it."""
    if not pieces.quotes:
        return
    each = each or TRANSLATED in pieces[:1]
    pieces = translated(pieces)
    for part in split(pieces, BETWEEN_TEXTS):
        for text in sums(part) if any(isinstance(piece, Text) or (isinstance(piece, Group) and piece.quotes) for piece in part) else ():
            text = re.sub("%+", "%", text)
            if is_sentence(text) or (each and is_word(text)):
                found[text] = each or found.get(text, False)
    skip_to, before = None, ""
    for piece in pieces:
        if skip_to:
            if is_code(piece, ";") or (skip_to == "{" and isinstance(piece, Group) and piece.bracket == "{"):
                skip_to = None
        elif isinstance(piece, Group):
            if before in BEFORE_A_PATH and len(piece) == 1 and isinstance(piece[0], Text):
                found[piece[0] + " %"] = True
            elif before not in COMPARED:
                collect(piece, found, each)
        elif not isinstance(piece, Text) and piece in FOR_DEVELOPERS:
            skip_to = ";"
        elif is_code(piece, "describe"):
            skip_to = "{"
        before = "" if isinstance(piece, (Text, Group)) else piece


def sentences_of(code):
    """Each once, with % for what varies."""
    found = {}
    collect(parse(code), found)
    return found


def numbered(sentence):
    """With %1, %2; %L2 where it stands in quotes, for a person chose it."""
    parts = sentence.split("%")
    text = parts[0]
    for number, (before, after) in enumerate(itertools.pairwise(parts), 1):
        text += f'%{"L" if before.endswith(chr(34)) and after.startswith(chr(34)) else ""}{number}{after}'
    return text


def pattern_of(sentence, flags=re.DOTALL):
    return re.compile("^" + "(.+)".join(map(re.escape, sentence.split("%"))) + "$", flags)


class Known:
    """The sentences that are listed, and whether another is known through them: "A is down: " and a sentence."""

    def __init__(self, listed):
        self.sentences = dict.fromkeys(GAP.sub("%", text) for text in listed)
        self.all = "\n".join(self.sentences) + "\n"
        self.patterns = [(text.partition("%")[0], text.rpartition("%")[2], pattern_of(text))
                         for text in self.sentences if "%" in text and len(text.replace("%", "")) >= 8]

    def has(self, made, depth=0):
        if made in self.all or not re.search("[a-z]{3,}", made) or re.search(r"^(`|indoubtctl |--|[^ ]*[.:][^ ]*$)", made):
            return True
        if depth == 0 and "%" in made and len(made.replace("%", "")) >= 8 and pattern_of(made, re.MULTILINE).search(self.all):
            return True  # what varies here is a part of the sentence there
        field = re.match(r"(line [1%]|[a-z_.%\[\]]+(, [a-z_]+)*): ", made)
        if field and self.has(made[field.end():], depth + 1):
            return True
        return depth < 4 and any(
            (match := pattern.match(made)) and all(self.has(gap, depth + 1) for gap in match.groups())
            for first, last, pattern in self.patterns if made.startswith(first) and made.endswith(last))


class Quoted:
    """All that stands in quotes, to tell whether somebody still says a sentence: its parts may come from several places."""

    def __init__(self, codes):
        self.by_first, texts = {}, []
        for code in codes:
            lines = [line for line in code.split("\n") if not line.lstrip().startswith(("#", "//"))]
            for run in re.finditer(r'(?:"(?:[^"\\\n]|\\.)*"\s*)+', "\n".join(lines)):
                if text := spoken("".join(re.findall(r'"((?:[^"\\\n]|\\.)*)"', run[0]))):
                    texts.append(text)
                    self.by_first.setdefault(text[0], set()).add(text)
        self.all = "\n" + "\n".join(texts) + "\n"
        self.known = {}  # what goes_on has found: a sentence of many short parts can be taken apart in very many ways

    def make(self, text):
        return text in self.all or any(text[:at] + "\n" in self.all and self.goes_on(text[at:]) for at in range(1, len(text)))

    def goes_on(self, rest):
        if rest not in self.known:
            self.known[rest] = "\n" + rest in self.all or any(
                len(one) < len(rest) and rest.startswith(one) and self.goes_on(rest[len(one):]) for one in self.by_first.get(rest[0], ()))
        return self.known[rest]


class Entry:
    def __init__(self, source, translation="", state="unfinished"):
        self.source, self.translation, self.state = source, translation, state
        self.places = []

    def lines(self):
        yield "    <message>"
        for place in self.places:
            yield f'        <location filename="../../{place}"/>'
        yield f"        <source>{quoted_xml(self.source)}</source>"
        yield f'        <translation{f" type={chr(34)}{self.state}{chr(34)}" if self.state else ""}>{quoted_xml(self.translation)}</translation>'
        yield "    </message>"


def quoted_xml(text):
    return escape(text, {'"': "&quot;", "'": "&apos;"})


class List:
    """A file of translations: contexts with their entries."""

    def __init__(self, path):
        root = ElementTree.parse(path).getroot()
        self.language = root.get("language")
        self.contexts = {}
        for context in root.iter("context"):
            entries = self.contexts.setdefault(context.findtext("name"), [])
            for message in context.iter("message"):
                translation = message.find("translation")
                entries.append(Entry(message.findtext("source"), translation.text or "", translation.get("type", "")))

    def entries(self):
        return itertools.chain.from_iterable(self.contexts.values())

    def bring_up_to_date(self, made, whole, quoted):
        """`made`: sentence -> the files that make it."""
        known = Known(entry.source for entry in self.entries())
        self.add([(numbered(sentence), places) for sentence, places in made.items() if sentence in whole and sentence not in known.sentences])
        known = Known(entry.source for entry in self.entries())
        self.add([(numbered(sentence), places) for sentence, places in made.items() if not known.has(sentence)])
        for entry in self.entries():
            sentence = GAP.sub("%", entry.source)
            entry.places = made.get(re.sub("%+", "%", sentence), [])
            said = entry.places or all(quoted.make(piece) for piece in sentence.split("%") if piece)
            if not said:
                entry.state = "vanished"
            elif entry.state == "vanished":  # somebody says it again
                entry.state = "" if entry.translation else "unfinished"

    def add(self, sentences):
        for text, places in sentences:
            self.contexts.setdefault(places[0].split("/")[1], []).append(Entry(text))

    def text(self):
        lines = ['<?xml version="1.0" encoding="utf-8"?>', "<!DOCTYPE TS>", f'<TS version="2.1" language="{self.language}" sourcelanguage="en">']
        for name, entries in self.contexts.items():
            lines += ["<context>", f"    <name>{name}</name>", *itertools.chain.from_iterable(entry.lines() for entry in entries), "</context>"]
        return "\n".join([*lines, "</TS>", ""])


def read_sources(root):
    codes = {}
    for top in ("backend", "app"):
        for folder, _, names in os.walk(os.path.join(root, top)):
            for name in names:
                if name.endswith((".h", ".cpp")):
                    path = os.path.join(folder, name)
                    with open(path, encoding="utf-8") as file:
                        codes[os.path.relpath(path, root).replace(os.sep, "/")] = file.read()
    return dict(sorted(codes.items()))


def main(arguments):
    check = "--check" in arguments
    root = arguments[arguments.index("--root") + 1] if "--root" in arguments else os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    codes, made, whole = read_sources(root), {}, set()
    for path, code in codes.items():
        if path.startswith("backend/"):
            for sentence, each in sentences_of(code).items():
                made.setdefault(sentence, []).append(path)
                if each:
                    whole.add(sentence)
    quoted = Quoted(codes.values())
    folder, wrong = os.path.join(root, "resources", "i18n"), 0
    for name in sorted(os.listdir(folder)):
        if not re.fullmatch(r"said_\w+\.ts", name):
            continue
        path = os.path.join(folder, name)
        texts = List(path)
        before = {id(entry): entry.state for entry in texts.entries()}
        texts.bring_up_to_date(made, whole, quoted)
        for entry in texts.entries():
            if entry.state == "unfinished" or (entry.state == "vanished" and before.get(id(entry)) != "vanished"):
                print(f'{name}: {"nobody says" if entry.state == "vanished" else "translate"} "{entry.source}"')
        with open(path, encoding="utf-8") as file:
            same = file.read() == texts.text()
        wrong += not same or any(entry.state == "unfinished" for entry in texts.entries())
        if check and not same:
            print(f"{name} is not what the sources say: run packaging/said_texts.py, and translate what it adds")
        if not check and not same:
            with open(path, "w", encoding="utf-8") as file:
                file.write(texts.text())
    return 1 if check and wrong else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
