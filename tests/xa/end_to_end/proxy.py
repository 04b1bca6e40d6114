# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP proxy in front of a private server. It calls a function just before or just after a chosen SQL statement."""
import contextlib
import socket
import threading
from dataclasses import dataclass
from typing import Callable

from xa.end_to_end.servers import Postgres


def postgres_messages(stream):
    """Yields the bytes that a client sends for one request, and the statement in them or None."""
    while len(head := stream.read(4)) == 4:  # requests for encryption, which the server declines, and then the startup message
        body = stream.read(int.from_bytes(head, "big") - 4)
        yield head + body, None
        if len(body) > 4:
            break
    request, statement = b"", None
    while len(head := stream.read(5)) == 5:
        body = stream.read(int.from_bytes(head[1:], "big") - 4)
        request += head + body
        if head[:1] in b"QP":
            statement = body.split(b"\0")[head[:1] == b"P"].decode(errors="replace")
        if head[:1] not in b"PBDE":  # the extended protocol sends these without waiting for an answer
            yield request, statement
            request, statement = b"", None


def mysql_messages(stream):
    while len(head := stream.read(4)) == 4:
        body = stream.read(int.from_bytes(head[:3], "little"))
        yield head + body, body[1:].decode(errors="replace") if head[3] == 0 and body[:1] == b"\x03" else None


@dataclass
class Breakpoint:
    reached: Callable[[list], bool]  # gets the statements so far, including the current one
    after: bool  # the server has answered, but the client has not heard of it
    action: Callable[[], bool]  # returns whether the connection goes on
    statement: str = ""  # at which it was reached


class Proxy:
    def __init__(self, server):
        self.server = server
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.lock = threading.Lock()
        self.statements, self.breakpoint = [], None
        threading.Thread(target=self._accept, daemon=True).start()

    def set(self, point):
        with self.lock:
            self.statements, self.breakpoint = [], point

    def _accept(self):
        while True:
            threading.Thread(target=self._serve, args=[self.listener.accept()[0]], daemon=True).start()

    def _reached(self, statement):
        with self.lock:
            self.statements.append(statement)
            if not self.breakpoint or not self.breakpoint.reached(self.statements):
                return None
            point, self.breakpoint = self.breakpoint, None
            point.statement = statement
            return point

    def _serve(self, client):
        messages = postgres_messages if isinstance(self.server, Postgres) else mysql_messages
        with client, contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.server.port)) as server:
            for end in client, server:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            at_answer = []
            answers = threading.Thread(target=self._answer, args=[server, client, at_answer], daemon=True)
            answers.start()
            with contextlib.suppress(OSError), client.makefile("rb") as stream:
                for request, statement in messages(stream):
                    point = self._reached(statement) if statement else None
                    if point and point.after:
                        at_answer.append(point)
                    elif point and not point.action():
                        break
                    server.sendall(request)
            with contextlib.suppress(OSError):
                server.shutdown(socket.SHUT_WR)
            answers.join()

    @staticmethod
    def _answer(server, client, at_answer):
        with contextlib.suppress(OSError):
            while (answer := server.recv(1 << 16)) and (not at_answer or at_answer.pop().action()):
                client.sendall(answer)
        with contextlib.suppress(OSError):
            client.shutdown(socket.SHUT_RDWR)
