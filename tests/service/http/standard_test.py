# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP server follows RFC 9110 and RFC 9112, and converts no body for a caller that it does not know."""
import json
import re
import socket
import ssl
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from email.utils import parsedate_to_datetime
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from connections_test import ManyConnections, next_response
from http_test import PAYER, curl, response_on, transfer
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH
from support.requirements import require


def a_wrong_token_costs_no_conversion(daemon):
    def peak_mib():
        return int(re.search(r"VmHWM:\s+(\d+)", Path(f"/proc/{daemon.process.pid}/status").read_text())[1]) // 1024

    before, lines = peak_mib(), '{"lines":[' + "{}," * 1_390_000 + "{}]}"
    with ThreadPoolExecutor(8) as pool:
        equal(set(pool.map(lambda _: curl(daemon.ready["http"], "wrong", "OpenAccounts", lines)[0], range(8))), {401})
    assert peak_mib() - before < 128, (before, peak_mib())
    equal(curl(daemon.ready["http"], "wrong", "Submit", "[")[0], 401)
    equal(curl(daemon.ready["http"], "wrong", "AcceptInvitation", "[" * 10_000)[0], 401)


def a_request_has_one_host(daemon):
    good = daemon.request("Submit", transfer("k"), "Connection: close\r\n")
    for hosts in b"", b"Host: test\r\nhost: test\r\n", b"Host: one two\r\n":
        equal(response_on(daemon.open_socket(good.replace(b"Host: test\r\n", hosts))), (400, "invalid_argument"))
    for origin in b"http://", b"http://mara@test":
        equal(response_on(daemon.open_socket(good.replace(b"POST ", b"POST " + origin))), (400, "invalid_argument"))
    equal(daemon.paid(), 0)
    for target in "http://test" + PATH + "GetClock", "HTTPS://[::1]:80" + PATH + "GetClock?from=/":
        with daemon.open_socket(daemon.request("GetClock").replace(f"{PATH}GetClock".encode(), target.encode())) as connection:
            response = next_response(connection)[0]
            equal(response.status, 200)
            matches(r"^\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d GMT$", response.getheader("Date"))
            assert abs(parsedate_to_datetime(response.getheader("Date")).timestamp() - time.time()) < 600


def version_1_0_gets_nothing_of_1_1(daemon):
    def old(headers, body):
        return daemon.request("GetClock", body, headers).replace(b"HTTP/1.1\r\nHost: test", b"HTTP/1.0")

    chunked = old("Connection: keep-alive\r\n", "").replace(b"Content-Length: 0", b"Transfer-Encoding: chunked") + b"2\r\n{}\r\n0\r\n\r\n"
    with daemon.open_socket(chunked + daemon.request("GetClock")) as connection:
        equal(re.findall(rb"HTTP/1.1 \d+|Connection: [\w-]+", connection.makefile("rb").read()), [b"HTTP/1.1 200", b"Connection: close"])
    with daemon.open_socket(old("Expect: 100-continue\r\n", "{}")[:-2]) as connection:
        equal(daemon.post("GetClock")[0], 200)  # The server has read the headers by now.
        connection.sendall(b"{}")
        equal(connection.recv(12), b"HTTP/1.1 200")


def tls_ends_with_close_notify(daemon):
    certificate, identity = daemon.make_certificate()
    daemon.stop()
    daemon.start("--http-tls", identity)
    client = ssl.create_default_context(cafile=certificate)
    client.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF

    def all_received(sent, then=lambda: None):
        with client.wrap_socket(daemon.open_socket(), server_hostname="127.0.0.1", suppress_ragged_eofs=False) as connection:
            connection.sendall(sent)
            first = connection.recv(12)
            then()
            return first + connection.makefile("rb").read()

    json.loads(all_received(b"GET /openapi.json HTTP/1.0\r\n\r\n").partition(b"\r\n\r\n")[2])
    matches("^HTTP/1.1 413", all_received(daemon.request("GetClock", "").replace(b"Length: 0", b"Length: 9000000") + b" " * 60_000).decode())
    matches("^HTTP/1.1 200", all_received(daemon.request("GetClock"), daemon.stop).decode())


def a_refused_caller_learns_when_to_retry(daemon):
    daemon.ctl("application", "add", "shop", "--pay", "--accounts", PAYER, "--token-file", "shop.token")
    request = daemon.request("GetPayment").replace(daemon.owner_token.encode(), (daemon.directory / "shop.token").read_bytes().strip())

    def is_limited():
        with daemon.open_socket() as connection:
            for _ in range(5000):
                connection.sendall(request)
                if (response := next_response(connection)[0]).status == 429:
                    return equal(response.getheader("Retry-After"), "1")
    eventually(is_limited)


def an_unknown_wait_pays_nothing(daemon):
    status, error = daemon.curl("Submit", transfer("k").replace('"WAIT_APPLIED"', "7"))
    equal((status, error["message"], daemon.paid()), (400, "wait: 7 is not a known value", 0))


def an_http_2_client_pays_through_haproxy(daemon):
    require("haproxy", path="/usr/sbin")
    certificate, identity = daemon.make_certificate()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        (daemon.directory / "haproxy.cfg").write_text(f"""
            listen api
              mode http
              timeout client 30s
              timeout connect 30s
              timeout server 30s
              bind fd@{listener.fileno()} ssl crt {identity} alpn h2
              http-request replace-uri (.*)/api(/.*) \\1\\2
              server daemon {daemon.ready["http"].removeprefix("http://")}\n""")
        with subprocess.Popen(["/usr/sbin/haproxy", "-f", daemon.directory / "haproxy.cfg"], pass_fds=[listener.fileno()]) as proxy:
            try:
                url = f"https://127.0.0.1:{listener.getsockname()[1]}/api"
                status, reply = curl(url, daemon.owner_token, "Submit", transfer("k"), "--http2", "--cacert", certificate)
            finally:
                proxy.terminate()
    equal((status, reply["status"]), (200, "PAYMENT_STATUS_PAID"))


if __name__ == "__main__":
    run_parts(__doc__, proxy=(ManyConnections, [an_http_2_client_pays_through_haproxy]), daemon=(ManyConnections, [
        a_wrong_token_costs_no_conversion, a_request_has_one_host, version_1_0_gets_nothing_of_1_1, tls_ends_with_close_notify,
        a_refused_caller_learns_when_to_retry, an_unknown_wait_pays_nothing]))
