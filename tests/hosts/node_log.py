# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a node's log straight from its SQLite file, without any code of the product.

The format of chunks is defined in backend/storage/tables/record_stream.h. Released versions wrote rows, and packed older rows into blocks,
which the logs of these tests are too short for.
"""
import io
import itertools
import sqlite3
from contextlib import closing

from support.api import events
from support.requirements import require_modules

require_modules("zstandard")
import zstandard


def read_varint(stream):
    byte = stream.read(1)[0]
    return byte if byte < 128 else byte & 127 | read_varint(stream) << 7


def unpack(chunks):
    for _, stream in itertools.groupby(chunks, key=lambda chunk: chunk[0]):
        plain = zstandard.ZstdDecompressor().decompressobj().decompress(b"".join(data for _, data in stream))
        content = io.BytesIO(plain)
        while content.tell() < len(plain):
            yield content.read(read_varint(content))


def read_log(path):
    """Returns the append events of a log, which may be in use."""
    with closing(sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True, timeout=60)) as database:
        database.execute("BEGIN")
        rows = database.execute("SELECT event FROM records ORDER BY lsn").fetchall()
        chunks = database.execute("SELECT stream_lsn, bytes FROM chunks ORDER BY last_lsn").fetchall()
    encoded = [event for event, in rows] + list(unpack(chunks))
    log = [events.Event.FromString(event) for event in encoded]
    assert [event.lsn for event in log] == list(range(1, len(log) + 1)), f"{path} has a gap"
    return log
