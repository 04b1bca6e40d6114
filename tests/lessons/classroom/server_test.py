# SPDX-License-Identifier: GPL-3.0-or-later
"""The classroom's process, and the marking of a folder."""
import csv
import re
import signal
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from lessons.classroom.class_server import Classroom
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.requirements import require


def status(room, method, path, body=None, kind="application/json"):
    connection = room.connect()
    connection.request(method, path, body, {"Content-Type": kind})
    return connection.getresponse().status


def it_listens_on_loopback_and_opens_nothing_for_a_student(room):
    (room.directory / "private.lesson.textproto").write_text("title: 'Private'")
    room.start("block-2pc", listen=(), wrapper=("strace", "-f", "--seccomp-bpf", "-o", "calls", "-e", "trace=%file,connect,bind,accept,accept4"))
    token = room.join("Ana")
    for lesson in "private.lesson.textproto", "private", "fencing", "blank/2pc/99/0/0":
        matches("no such lesson", room.post(token=token, lesson=lesson)["notice"])
    assert "Forced writes" in room.post(token=token, lesson="block-2pc", action="compare", value="raft-2pc")["html"]
    equal(status(room, "GET", "/private.lesson.textproto"), 404)
    room.stop()
    calls = (room.directory / "calls").read_text()
    equal(set(re.findall(r'bind\(.*inet_addr\("(.*?)"', calls)), {"127.0.0.1"})
    equal(re.findall(r"connect\((?!.*/nscd/).*", calls), [])  # The C library looks up the user's name.
    serving = re.split(r"accept4?\(", calls, maxsplit=1)[1]
    equal([path for path in re.findall(r'"(.+?)"', serving) if not path.startswith(("/proc/", "/sys/", str(room.results_file.parent)))], [])


def the_results_outlast_the_terminal_and_the_process(room):
    students = lambda: [row["student"] for row in csv.DictReader(room.results_file.open(encoding="utf-8-sig"))]
    room.start("commit")
    room.join("Ana")
    room.stop(signal.SIGHUP)
    equal((students(), room.results_file.parent.stat().st_mode & 0o777), (["Ana"], 0o700))
    room.start("commit", "--results", "mine.csv")
    room.join("Ben")
    eventually(room.results_file.exists)
    room.stop(signal.SIGKILL)
    equal((room.results_file.name, students()), ("mine.csv", ["Ben"]))
    matches("already exists", room.lesson("serve", "--results", "mine.csv", code=2)["error"]["message"])
    matches("cannot write", room.lesson("serve", "--results", "missing/results.csv", code=2)["error"]["message"])


def bad_requests_are_refused(room):
    room.start("commit")
    for body in b"", b"[]", b'{"token": 1}', b"[" * 100_000, b'{"name": "\xff"}':
        equal(status(room, "POST", "/play", body), 400)
    equal(status(room, "POST", "/play", b"{}", "text/plain"), 400)
    equal([status(room, "POST", "/play", b"{}".ljust((128 << 10) + more)) for more in (0, 1)], [200, 413])
    assert room.post(token=room.join("Ana"), lesson="commit", action="scroll", value="x", width=1e300, height=-1)["html"]
    matches("in use", room.lesson("serve", "commit", "--listen", room.url[7:-1], code=1)["error"]["message"])
    matches("two lessons", room.lesson("serve", "commit", "commit", code=2)["error"]["message"])


def every_file_of_a_folder_is_marked(room):
    votes = "".join(f"moves {{ deliver {{ message: 'PREPARE' from: 'T' to: '{bank}' }} }} moves {{ vote {{ node: '{bank}' }} }} moves {{ sync: '{bank}' }}\n" for bank in "AB")
    solution = "solution { challenge: 'block-2pc' %s moves { crash { node: 'T' } } }"
    lesson = Path(__file__).parents[3] / "resources/lessons/01-commit.lesson.textproto"
    files = {"=ana/block-2pc.solution (1).textproto": (solution % votes).encode(), "李.txt": (solution % votes).encode("utf-16"),
             "ben.solution.textproto": (solution % "").encode(), "cleo.pdf": b"%PDF\xff\x00", "dan.textproto": lesson.read_bytes(), ".DS_Store": b""}
    for name, content in files.items():
        (room.directory / "class" / name).parent.mkdir(parents=True, exist_ok=True)
        (room.directory / "class" / name).write_bytes(content)
    for options in (), ("--challenge", "block-2pc"):
        marks = room.lesson("run", "class", "--output", "class/marks.csv", *options, code=1)
        equal({mark["file"]: mark["solved"] for mark in marks["files"]}, dict(zip(files, [True, True, False, False, False])))
    rows = list(csv.DictReader((room.directory / "class/marks.csv").open(encoding="utf-8-sig")))
    equal((rows[0]["file"][:5], rows[0]["result"], len(rows)), ("'=ana", "solved", 5))
    matches("too early", rows[1]["reason"])
    equal(room.lesson("run", "class/=ana")["solved"], 1)
    (room.directory / "class/easy.lesson.textproto").write_text(lesson.read_text() + "challenge { expect { reference: 'BIKE' outcome: 'committed' } }")
    (room.directory / "class/eve.solution.textproto").write_text("solution { challenge: 'easy' }")
    equal([room.lesson("run", "class", *options, code=1)["solved"] for options in ((), ("--challenge", "class/easy.lesson.textproto"))], [2, 1])


CASES = [it_listens_on_loopback_and_opens_nothing_for_a_student, the_results_outlast_the_terminal_and_the_process, bad_requests_are_refused, every_file_of_a_folder_is_marked]

if __name__ == "__main__":
    require("strace")
    arguments = argument_parser(__doc__, CASES).parse_args()
    run_each(arguments.only or CASES, lambda: Classroom(arguments.bin))
