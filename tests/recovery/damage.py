# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of a data directory, and what can happen to them."""
import re
import shutil

KINDS = {
    "log": r"[A-Z]\w*\.db(-wal|-shm|\.lock)?",
    "derived": r"([A-Z]\w*\.db-index|history\.sqlite|payments\.sqlite)(-wal|-shm)?",
    "journal": r"journal\.sqlite(-wal|-shm)?",
    "setting": r"configuration\.json|people\.json|rules\.json|subscriptions\.json|risk\.txt|types\.txt|feed\.key",
    "runtime": r"cluster\.lock|token|run/operator\.sock",
    "left by a recovery": r"restored|set-aside/.*|.*\.~\d+~|.*\.(damaged|rehearsed).*",
}
PAGE = 4096


def kind_of(name):
    kind = next((kind for kind, pattern in KINDS.items() if re.fullmatch(pattern, name)), None)
    assert kind, f"this test does not know the file {name}; add it to KINDS, and check what its loss permits"
    return kind


def files_in(data):
    return {name: kind_of(name) for path in sorted(data.rglob("*")) if not path.is_dir() for name in [str(path.relative_to(data))]}


def copy_data(source, target):
    shutil.copytree(source, target, ignore=shutil.ignore_patterns("*.sock"))


def overwrite(file, offset, content):
    with file.open("r+b") as opened:
        opened.seek(offset)
        opened.write(content)


def flip_bit(file, dice, _):
    """Most of a small database is unused, so this chooses among the bytes that are not zero."""
    content = file.read_bytes()
    offset = dice.choice([offset for offset in dice.choices(range(len(content)), k=500) if content[offset]] or [0])
    overwrite(file, offset, bytes([content[offset] ^ 1 << dice.randrange(8)]))


def zero_page(file, dice, _):
    offset = dice.randrange(0, size := file.stat().st_size, PAGE)
    overwrite(file, offset, bytes(min(PAGE, size - offset)))


def replace_from(copy):
    def replace(file, _, copies):
        source = copies / copy / file.name
        shutil.copyfile(source, file) if source.exists() else file.unlink()
    return replace


DAMAGES = {"deleted": lambda file, *_: file.unlink(), "emptied": lambda file, *_: file.write_bytes(b""),
           "truncated": lambda file, *_: file.write_bytes(file.read_bytes()[:file.stat().st_size // 2]),
           "flipped": flip_bit, "zeroed": zero_page, "older": replace_from("older"), "rehearsed": replace_from("rehearsed")}


def apply(damage, file, dice, copies):
    """Returns whether it is possible for this file."""
    if not file.exists() or (damage != "deleted" and (not file.is_file() or file.stat().st_size == 0)):
        return False
    DAMAGES[damage](file, dice, copies)
    return True
