# SPDX-License-Identifier: GPL-3.0-or-later
"""Students hold six connections each, and make a move every two seconds. The time of a move counts from when it was due."""
import random
import re
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from lessons.classroom.class_server import Classroom
from support.cases import argument_parser, report


def play(room, number, lesson, begin, moves):
    dice, connections = random.Random(number), [room.connect() for _ in range(6)]
    student = {"token": room.join(f"Student {number}"), "lesson": lesson}
    reply = room.post(**student, action="seek", value="500")  # The end of a lesson has the most moves to replay.
    for connection in connections:
        connection.request("GET", "/classroom.js")
        connection.getresponse().read()
    times, first = [], begin + 2 * dice.random()
    for move in range(moves):
        due = first + 2 * move
        time.sleep(max(0, due - time.monotonic()))
        offered = re.findall(r'data-do="move" data-value="(.*?)"', reply["html"])
        reply = room.post(connections[move % 6], **student, run=reply["run"], action=dice.choice(["move", "move", "step", "step", "undo"]), value=dice.choice(offered))
        times.append(1000 * (time.monotonic() - due))
        assert reply["trace_hash"] and not reply["notice"], reply["notice"]
    return times


def measure(options, title, lessons):
    with Classroom(options.bin) as room, ThreadPoolExecutor(options.students) as pool:
        room.start()
        lessons = lessons or [lesson["name"] for lesson in room.lesson("list")["lessons"]]
        for lesson in lessons:
            for page in range(len(room.lesson("run", lesson)["pages"])):
                room.direct("reveal", f"{page} {lesson}")
        begin = time.monotonic() + 2.5
        times = sum(pool.map(lambda number: play(room, number, lessons[number % len(lessons)], begin, options.moves), range(options.students)), [])
        memory = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{room.process.pid}/status").read_text())[1]
        report(f"{title}: {len(times)} moves, p50 {statistics.median(times):.0f} ms, p95 {statistics.quantiles(times, n=20)[-1]:.0f} ms, {int(memory) >> 10} MiB")


if __name__ == "__main__":
    parser = argument_parser(__doc__)
    parser.add_argument("--students", type=int, default=60)
    parser.add_argument("--moves", type=int, default=30)
    measure(parser.parse_args(), "All lessons", [])
    measure(parser.parse_args(), "The longest lesson", ["raft-figure-8"])
