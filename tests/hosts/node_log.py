# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a node's log straight from its SQLite file, without any code of the product.

The format of packed blocks is defined in backend/storage/tables/record_block.cpp and record_columns.cpp.
"""
import io
import sqlite3
from contextlib import closing

from support.api import events
from support.requirements import require_modules

require_modules("zstandard")
import zstandard

# The numbers of the fields that a block splits into columns of their own fields.
LEG = {4: {}}
PAYMENT = {2: {}, 3: {}, 4: {}, 5: {}, 6: LEG, 10: LEG}
RECORD = {4: {}, 6: {}, 7: {}, 8: PAYMENT, 17: {}, 20: {}, 23: {6: {}, 7: {2: {}, 5: {}}}}
EVENT = {9: {}, 11: {}, 13: RECORD}
VARINT, FIXED_64, BYTES = 0, 1, 2


def read_varint(stream):
    byte = stream.read(1)[0]
    return byte if byte < 128 else byte & 127 | read_varint(stream) << 7


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


class Column:
    """Holds the values of one field. The column of a message holds the tags of its fields."""

    def __init__(self, unused_streams):
        self.unused_streams, self.stream = unused_streams, next(unused_streams)
        self.fields, self.previous = {}, 0

    def number(self):
        step = read_varint(self.stream)
        self.previous = (self.previous + (step >> 1 ^ -(step & 1))) % 2**64
        return self.previous

    def message(self, nested):
        encoded = bytearray()
        while tag := read_varint(self.stream):
            if tag not in self.fields:
                self.fields[tag] = Column(self.unused_streams)
            field, number, wire_type = self.fields[tag], tag >> 3, tag & 7
            encoded += varint(tag)
            if wire_type == BYTES:
                value = field.message(nested[number]) if number in nested else field.stream.read(read_varint(field.stream))
                encoded += varint(len(value)) + value
            elif wire_type == VARINT:
                encoded += varint(field.number())
            else:
                encoded += field.number().to_bytes(8 if wire_type == FIXED_64 else 4, "little")
        return bytes(encoded)


def unpack(block):
    assert block[0] == 1, "the block has an unknown format"
    content = io.BytesIO(zstandard.ZstdDecompressor().decompress(block[1:]))
    count = read_varint(content)
    sizes = [read_varint(content) for _ in range(read_varint(content))]
    rows, _xids, unsplit, *streams = [io.BytesIO(content.read(size)) for size in sizes]
    column = Column(iter(streams))
    for _ in range(count):
        _lsn, _kind, _checksum, is_unsplit = (read_varint(rows) for _ in range(4))
        yield unsplit.read(read_varint(unsplit)) if is_unsplit else column.message(EVENT)


def read_log(path):
    """Returns the append events of a log, which may be in use."""
    with closing(sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True, timeout=60)) as database:
        database.execute("BEGIN")
        blocks = database.execute("SELECT bytes FROM blocks ORDER BY last_lsn").fetchall()
        newest = database.execute("SELECT event FROM records ORDER BY lsn").fetchall()
    encoded = [event for block, in blocks for event in unpack(block)] + [event for event, in newest]
    log = [events.Event.FromString(event) for event in encoded]
    assert [event.lsn for event in log] == list(range(1, len(log) + 1)), f"{path} has a gap"
    return log
