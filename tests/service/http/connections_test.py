# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP server's connections: how many, for how long, and what a slow or waiting client costs the others."""
import http.client
import json
import os
import resource
import socket
import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import PAYEE, HttpDaemon, response_on, transfer
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH
from support.requirements import skip

CONNECTIONS_MAX = 2048
FEES = "NL36KSTL0000471300"  # at C


class ManyConnections(HttpDaemon):
    launcher = "prlimit", "--nofile=1024:"  # the usual soft limit

    def request(self, method, body="{}", headers=""):
        return (f"POST {PATH}{method} HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer {self.owner_token}\r\nContent-Type: application/json\r\n{headers}"
                f"Content-Length: {len(body)}\r\n\r\n{body}").encode()

    def threads(self):
        return len(os.listdir(f"/proc/{self.process.pid}/task"))


def next_response(connection, method="POST"):
    response = http.client.HTTPResponse(connection, method=method)
    response.begin()
    return response, response.read()


def waiting_calls_cost_no_thread_and_lock_nobody_out(daemon):
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if hard < 2 * CONNECTIONS_MAX:
        skip(f"a process may have only {hard} descriptors")
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    daemon.ctl("fault", "add", *"drop ACK from A to T always".split())
    threads, cent = daemon.threads(), {"minor": 1, "currency": "EUR"}
    with ExitStack() as held:
        waiting = [held.enter_context(daemon.open_socket(daemon.request("Submit", transfer(f"{number}", amount=cent), "Connect-Timeout-Ms: 3600000\r\n")))
                   for number in range(CONNECTIONS_MAX - 1)]
        eventually(lambda: equal(daemon.paid(), len(waiting)))
        assert daemon.threads() < threads + 30
        last = held.enter_context(daemon.open_socket(daemon.request("Submit", transfer("healthy", PAYEE, FEES, amount=cent))))
        equal(json.loads(next_response(last)[1])["status"], "PAYMENT_STATUS_PAID")
        matches(f"limit of {CONNECTIONS_MAX}", daemon.post("GetClock")[1]["message"])
        daemon.ctl("fault", "clear")
        equal({json.loads(next_response(connection)[1])["status"] for connection in waiting}, {"PAYMENT_STATUS_PAID"})


def a_call_ends_at_its_timeout_or_with_the_daemon(daemon):
    daemon.ctl("fault", "add", *"drop ACK from A to T always".split())
    with daemon.open_socket() as connection:
        for key, timeout_ms, paid in ("never", 0, 0), ("late", 300, 1250):
            connection.sendall(daemon.request("Submit", transfer(key), f"Connect-Timeout-Ms: {timeout_ms}\r\n"))
            response, body = next_response(connection)
            equal((response.status, json.loads(body)["code"]), (504, "deadline_exceeded"))
            eventually(lambda: equal(daemon.paid(), paid))
        equal(daemon.json("status", codes=(0, 1))["requests"]["failed"], 1)
        connection.sendall(daemon.request("Submit", transfer("stopped")))
        eventually(lambda: equal(daemon.paid(), 2500))
        equal(daemon.stop(), 0)
        response, body = next_response(connection)
        equal(response.status, 503)
        matches("unknown whether", json.loads(body)["message"])


def a_connection_stays_open_exactly_if_the_response_says_so(daemon):
    for method in "GET", "HEAD", "OPTIONS", "POST", "PUT", "DELETE":
        for path in "/openapi.json", PATH + "GetClock", "/none?x=1":
            for version, rest, stays in [("1.1", "\r\n", True), ("1.1", "Content-Type: multipart/form-data\r\nContent-Length: 2\r\n\r\n{}", True),
                                         ("1.1", "Connection: close\r\n\r\n", False), ("1.0", "\r\n", False), ("1.0", "Connection: keep-alive\r\n\r\n", True)]:
                with daemon.open_socket(f"{method} {path} HTTP/{version}\r\nHost: test\r\n{rest}".encode()) as connection:
                    equal(next_response(connection, method)[0].getheader("Connection"), "keep-alive" if stays else "close")
                    if stays:
                        connection.sendall(daemon.request("GetClock"))
                    equal(connection.recv(12), b"HTTP/1.1 200" if stays else b"")


def requests_may_arrive_in_any_pieces(daemon):
    body = transfer("pieces")
    chunked = daemon.request("Submit", "").replace(b"Content-Length: 0", b"Transfer-Encoding: chunked") + f"5;x=y\r\n{body[:5]}\r\n{len(body) - 5:x}\r\n{body[5:]}\r\n0\r\nX: y\r\n\r\n".encode()
    sent = daemon.request("Submit", body) + b"\r\n" + chunked + daemon.request("Sumbit") + daemon.request("GetClock", headers="Connection: close\r\n")
    for size in 1, 7, 300, len(sent):
        with daemon.open_socket() as connection:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for start in range(0, len(sent), size):
                connection.sendall(sent[start:start + size])
            equal([part[:3] for part in connection.makefile("rb").read().split(b"HTTP/1.1 ")[1:]], [b"200", b"200", b"404", b"200"])
    equal(daemon.curl("Submit", body, "--http2")[1]["duplicate"], True)  # Java's client asks for that upgrade too.
    empty = daemon.request("GetClock", "", "Connection: close\r\n").replace(b"Content-Length: 0", b"Transfer-Encoding: chunked")
    with daemon.open_socket(empty + b"0\r\n") as connection:
        connection.shutdown(socket.SHUT_WR)
        equal(connection.recv(1), b"")
    equal(response_on(daemon.open_socket(b"hello\r\n\r\n")), (400, "invalid_argument"))
    equal(daemon.paid(), 1250)


def large_bodies_are_limited_together(daemon):
    head = daemon.request("GetClock", "").replace(b"Content-Length: 0", b"Expect: 100-continue\r\nContent-Length: 4000000") + b"{"

    def refuses_only_large_ones():
        with ExitStack() as held:
            statuses = [held.enter_context(daemon.open_socket(head)).recv(12)[9:] for _ in range(70)]
            filler = held.enter_context(daemon.open_socket(head.replace(b"4000000", b"400000")))
            equal((statuses, filler.recv(12)[9:], daemon.post("GetClock")[0]), ([b"100"] * 67 + [b"503"] * 3, b"100", 200))
            return equal(response_on(daemon.open_socket(b"GET /openapi.json HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n")), (503, "unavailable"))
    eventually(refuses_only_large_ones)
    eventually(lambda: equal(daemon.curl("GetClock", "{}" + " " * 4_000_000)[0], 200))


def the_limits_hold_with_and_without_tls(daemon):
    certificate, identity = daemon.make_certificate()
    secure = ManyConnections(daemon.programs)
    secure.options += "--http-tls", identity
    client = ssl.create_default_context(cafile=certificate)
    head = f"POST {PATH}GetInfo HTTP/1.1\r\nHost: test\r\nContent-Type: application/json\r\n".encode()

    def connect(server, sent):
        connection = client.wrap_socket(server.open_socket(), server_hostname="127.0.0.1") if server is secure else server.open_socket()
        connection.sendall(sent)
        return connection

    def closes(connection):
        with connection:
            return equal(connection.recv(1), b"")

    def idle_connection_closes(server):
        connection = connect(server, server.request("GetClock"))
        equal(next_response(connection)[0].status, 200)
        closes(connection)

    def slow_reader_is_dropped(server):
        with connect(server, b"GET /openapi.json HTTP/1.1\r\nHost: test\r\n\r\n" * 400) as connection:
            equal(next_response(connect(server, server.request("Submit", transfer("meanwhile"))))[0].status, 200)
            with suppress(ConnectionError, ssl.SSLError):  # It reads nothing, and learns of the end when it writes.
                eventually(lambda: not connection.send(b"\r\n"))

    def is_refused(server, sent, status):
        equal(response_on(connect(server, sent))[0], status)

    with secure, ThreadPoolExecutor(20) as pool:
        checks = [pool.submit(closes, secure.open_socket(b"\x16\x03\x01"))]  # a handshake that stalls
        for server in daemon, secure:
            checks += [pool.submit(idle_connection_closes, server), pool.submit(slow_reader_is_dropped, server), pool.submit(closes, connect(server, b""))]
            for sent, status in [(head, 408), (head + b"Content-Length: 4194305\r\n\r\n", 413), (head + b"X: y\r\n" * 3000, 431),
                                 (head + b"Transfer-Encoding: chunked\r\n\r\n0\r\n" + b"X: y\r\n" * 6000, 431)]:
                checks.append(pool.submit(is_refused, server, sent, status))
        for check in checks:
            check.result()


if __name__ == "__main__":
    run_parts(__doc__, daemon=(ManyConnections, [
        waiting_calls_cost_no_thread_and_lock_nobody_out, a_call_ends_at_its_timeout_or_with_the_daemon,
        a_connection_stays_open_exactly_if_the_response_says_so, requests_may_arrive_in_any_pieces, large_bodies_are_limited_together,
        the_limits_hold_with_and_without_tls]))
