# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the delay of a following reader, and the speed and memory of reading a million events from the start."""
import os
import re
import statistics
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from brokers.publishing import Source, feed_replies
from hosts.workload import pay
from support.cases import argument_parser


def processor_seconds(process):
    return sum(map(int, Path(f"/proc/{process.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def memory_mb(process):
    return int(re.search(r"RssAnon:\s+(\d+)", Path(f"/proc/{process.pid}/status").read_text())[1]) // 1024


def measure_delay(source):
    stream, delays = feed_replies(source.client, "ReadFeed", follow=True, types=["payment.committed"]), []
    for number in range(50):
        time.sleep(0.1 + number / 1000)
        pay(source.client, f"key-{number}")
        event = next(event for reply in stream for event in reply.events)
        delays.append((time.time_ns() - event.time_ns) / 1e6)
    print(f"from record to reader: median {statistics.median(delays):.0f} ms, maximum {max(delays):.0f} ms", flush=True)


def measure_catch_up(source):
    source.stop()
    source.data, source.options = source.directory / "history", ()
    subprocess.run([source.programs / "history_generator", source.data, "235000"], check=True, stdout=subprocess.DEVNULL)
    source.start()
    used = -1
    while processor_seconds(source.process) - used > 0.1:  # The daemon indexes the new logs first.
        used = processor_seconds(source.process)
        time.sleep(5)
    count, memory, began = 0, [memory_mb(source.process)], time.monotonic()
    for reply in feed_replies(source.client, "ReadFeed"):
        count += len(reply.events)
        memory.append(memory_mb(source.process))
    print(f"{count:,} events in {time.monotonic() - began:.1f} s; the daemon used {processor_seconds(source.process) - used:.1f} s of "
          f"processor time, and {memory[0]} MB before, {max(memory)} MB at most and {memory[-1]} MB at the end")


if __name__ == "__main__":
    with Source(argument_parser(__doc__).parse_args().bin) as running:
        measure_delay(running)
        measure_catch_up(running)
