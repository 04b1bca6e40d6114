# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the API over HTTP with curl, the official Connect client and raw sockets."""
import json
import os
import socket
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import ProxyHandler, build_opener

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import running_cluster
from support.cases import ROOT, run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH, decoded, post
from support.daemon import Daemon
from support.failures import STALE_VIEW, TRANSIENT
from support.requirements import require, skip

PAYER, PAYEE = "DE37900000010000471108", "LU289990000000471200"
CONNECTIONS_MAX = 128


def transfer(key, payer=PAYER, payee=PAYEE, **changes):
    payment = {"idempotencyKey": key, "debtor": {"account": payer}, "creditor": {"account": payee}, "amount": {"minor": 1250, "currency": "EUR"}}
    return json.dumps({"payment": payment | changes, "wait": "WAIT_APPLIED"})


def curl(url, token, method, body, *options, content_type="application/json"):
    require("curl")
    command = ["curl", "-sS", "--noproxy", "*", "-w", "%{http_code}", "-H", f"Authorization: Bearer {token}", "-H", f"Content-Type: {content_type}",
               "--data-binary", "@-", *options, url + PATH + method]
    output = subprocess.run(command, input=body.encode(), capture_output=True, check=True).stdout.decode()
    return decoded(method, int(output[-3:]), output[:-3])


class HttpDaemon(Daemon):
    launcher = "prlimit", "--nofile=640:640"  # This allows CONNECTIONS_MAX.

    def __init__(self, programs, port=0):
        super().__init__(programs, "--http", f"127.0.0.1:{port}")

    def post(self, method, **fields):
        return post(self.ready["http"], method, fields, f"Bearer {self.owner_token}")

    def ok(self, method, **fields):
        status, reply = self.post(method, **fields)
        assert status == 200, reply
        return reply

    def description(self):
        return build_opener(ProxyHandler({})).open(self.ready["http"] + "/openapi.json").read()

    def load_rules(self, text):
        (self.directory / "rules.txt").write_text(text)
        self.ctl("risk", "load", "rules.txt", "--reason", "test")

    def make_certificate(self):
        """Returns the files of a certificate for 127.0.0.1, and of its key together with it."""
        require("openssl")
        key, certificate, identity = (self.directory / name for name in ("key.pem", "certificate.pem", "identity.pem"))
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key], check=True, capture_output=True)
        identity.write_text(key.read_text() + certificate.read_text())
        return certificate, identity

    def curl(self, *arguments, **options):
        return curl(self.ready["http"], self.owner_token, *arguments, **options)

    def paid(self):
        return self.opening_balance - self.client.balances()["A", PAYER]

    def start(self, *options):
        super().start(*options)
        self.opening_balance = self.client.balances()["A", PAYER]

    def open_socket(self, sent=b""):
        address = urlsplit(self.ready["http"])
        connection = socket.create_connection((address.hostname, address.port), timeout=30)
        connection.sendall(sent)
        return connection


def response_on(connection):
    with connection, connection.makefile("rb") as stream:
        head, _, body = stream.read().partition(b"\r\n\r\n")
    return int(head.split()[1]), json.loads(body)["code"]


def a_transfer_is_paid_once(daemon):
    status, reply = daemon.curl("Submit", transfer("first"))
    equal((status, reply["outcome"]), (200, "OUTCOME_COMMIT"))
    for options in (), ("-H", "Transfer-Encoding: chunked"), ("-H", "Expect: 100-continue"), ("--compressed", "-r", "0-3"):
        equal(daemon.curl("Submit", "\ufeff" + transfer("first"), *options, content_type="Application/JSON; charset=utf-8")[1]["duplicate"], True)
    equal(daemon.curl("Submit", transfer("first", type="transfer"))[1]["duplicate"], True)
    equal(daemon.curl("Submit", transfer("large", amount={"minor": "90000000", "currency": "EUR"}))[1]["refusal"], "REFUSAL_INSUFFICIENT_FUNDS")
    status, error = daemon.curl("Submit", transfer("first", amount={"minor": 1, "currency": "EUR"}))
    reason = daemon.json("submit", "--from", PAYER, "--to", PAYEE, "--amount", "0.01", "--key", "first", codes=(1, 2))["error"]["reason"]
    equal((status, error["code"], error["details"][0]["debug"]["reason"]), (400, "invalid_argument", reason))
    status, error = daemon.curl("SetSubscription", '{"name": "none", "action": "SUBSCRIPTION_ACTION_REMOVE", "actor": "ana"}')
    equal((status, error["code"]), (404, "not_found"))
    eventually(lambda: equal(daemon.paid(), 1250))


def a_mistake_is_named_and_pays_nothing(daemon):
    good = transfer("k")
    for pattern, body in [("executonDate", transfer("k", executonDate="2100-01-01")), ("WAIT_SOON", good.replace("WAIT_APPLIED", "WAIT_SOON")),
                          ("12.5", good.replace("1250", "12.5")), ("minor.*twice", good.replace('"minor"', '"minor": 1, "minor"')),
                          ("twice", transfer("k", idempotency_key="other")), ("not valid JSON", good[:-1] + ",}"), ("not valid JSON", good + good),
                          ("nested", '{"payment":' * 100_000), ("nested", "[" * 100_000), ("idempotency_key", ""),
                          ("creditor.account", transfer("k", creditor={})), ("debtor.account", transfer("k", debtor={}))]:
        status, error = daemon.curl("Submit", body)
        equal((status, error["code"]), (400, "invalid_argument"))
        matches(pattern, error["message"])
    for expected, arguments, options in [(404, ("Sumbit", good), {}), (501, ("Watch", "{}"), {}), (405, ("GetInfo", "{}", "-X", "PUT"), {}),
                                         (415, ("Submit", good), {"content_type": "application/x-www-form-urlencoded"}),
                                         (415, ("Submit", good), {"content_type": "text/plain"}),
                                         (501, ("Submit", good, "-H", "Content-Encoding: gzip"), {}),
                                         (400, ("Submit", good, "-H", "Connect-Timeout-Ms: soon"), {})]:
        equal(daemon.curl(*arguments, **options)[0], expected)
    for token in "", "wrong", "tökén":
        equal(curl(daemon.ready["http"], token, "Submit", good)[0], 401)
    equal(daemon.paid(), 0)


def oversized_and_stalled_requests_are_refused(daemon):
    head = f"POST {PATH}GetInfo HTTP/1.1\r\nHost: test\r\nContent-Type: application/json\r\n".encode()
    stalled = [daemon.open_socket(part) for part in (head[:10], head, head + b"Content-Length: 10\r\n\r\n{")]
    # The refusals come although the rest of each request never does.
    equal(response_on(daemon.open_socket(head + b"Content-Length: 99999999999999999999999\r\n\r\n")), (413, "resource_exhausted"))
    equal(response_on(daemon.open_socket(head + b"X: y\r\n" * 5000)), (431, "resource_exhausted"))
    equal(response_on(daemon.open_socket(b"POST /" + b"x" * 20_000)), (431, "resource_exhausted"))
    equal([daemon.curl("GetInfo", "{}", "-H", "X: " + "y" * size)[0] for size in (8187, 8188)], [200, 431])
    for megabytes in 5, 9:
        equal(daemon.curl("GetInfo", " " * (megabytes << 20), "-H", "Transfer-Encoding: chunked")[0], 413)
    equal(daemon.curl("GetInfo", "{}" + " " * ((4 << 20) - 2))[0], 200)
    trickle = daemon.open_socket(head)
    trickle.settimeout(0.2)
    while True:
        try:
            trickle.recv(1, socket.MSG_PEEK)
            break
        except TimeoutError:
            trickle.sendall(b"x")
    trickle.settimeout(30)
    equal({response_on(connection) for connection in (*stalled, trickle)}, {(408, "deadline_exceeded")})


def connections_are_limited_and_do_not_delay_a_stop(daemon):
    def get_info():
        return post(daemon.ready["http"], "GetInfo", {}, f"Bearer {daemon.owner_token}")

    request = f"POST {PATH}GetClock HTTP/1.1\r\nHost: test\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n".encode()
    with ExitStack() as held:
        connections = [held.enter_context(daemon.open_socket(request)) for _ in range(CONNECTIONS_MAX)]
        equal({connection.recv(12) for connection in connections}, {b"HTTP/1.1 401"})
        status, error = get_info()
        equal(status, 503)
        matches(f"limit of {CONNECTIONS_MAX}", error["message"])
        connections[0].close()
        eventually(lambda: equal(get_info()[0], 200))
        equal(daemon.stop(), 0)


def abandoned_calls_release_their_connections(daemon):
    daemon.ctl("fault", "add", *"drop ACK from A to T always".split())
    body = transfer("stuck")
    request = (f"POST {PATH}Submit HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer {daemon.owner_token}\r\nContent-Type: application/json\r\n"
               f"Connect-Timeout-Ms: 3600000\r\nContent-Length: {len(body)}\r\n\r\n")
    with ExitStack() as held:
        for number in range(CONNECTIONS_MAX):
            held.enter_context(daemon.open_socket((request + body.replace("stuck", f"{number:05}")).encode()))
        eventually(lambda: equal(daemon.paid(), CONNECTIONS_MAX * 1250))
        equal(daemon.curl("GetClock", "{}")[0], 503)
    eventually(lambda: equal(daemon.curl("GetClock", "{}")[0], 200))


def other_addresses_need_tls(daemon):
    certificate, identity = daemon.make_certificate()
    taken = urlsplit(daemon.ready["http"]).netloc
    for pattern, *options in [("needs --http-tls", "0.0.0.0:0"), ("cannot read", "127.0.0.1:0", "--http-tls", certificate), ("in use", taken), ("port", "localhost")]:
        refused = daemon.execute([daemon.daemon_program, "--data", daemon.directory / "other", "--hidden", "--http", *options])
        equal(refused.exit_code, 2)
        matches(pattern, refused.messages)
    daemon.stop()
    daemon.start("--http-tls", identity)
    matches("^https://", daemon.ready["http"])
    equal(daemon.curl("Submit", transfer("secure"), "--cacert", certificate)[1]["outcome"], "OUTCOME_COMMIT")


def the_official_client_pays(daemon):
    require("node", path=None)
    modules = daemon.programs.parent / "connect-client/node_modules"
    if not modules.exists():
        skip("not installed: the Connect client; run packaging/test.sh --all")
    descriptors = daemon.directory / "descriptors"
    subprocess.run(["protoc", "-I", ROOT / "proto", "--include_imports", "-o", descriptors, "indoubt/v1/operator_service.proto"], check=True)
    command = ["node", Path(__file__).with_name("connect_client.js"), daemon.ready["http"], daemon.owner_token, descriptors, transfer("node")]
    seen = json.loads(subprocess.run(command, env=os.environ | {"NODE_PATH": str(modules)}, check=True, stdout=subprocess.PIPE).stdout)
    equal([row[1:] for row in seen], [[duplicate, "Unauthenticated", "google.rpc.ErrorInfo", True] for duplicate in (False, True)])
    eventually(lambda: equal(daemon.paid(), 1250))


def a_standby_serves_http_through_a_failover(cluster):
    standby = cluster.standby()
    standby.stop()
    url = json.loads(standby.launch("--http", "127.0.0.1:0").wait_for_line("{"))["http"]
    cluster.wait_until_healthy()
    token = cluster.token_file.read_text().strip()

    def pay(key):
        return equal(curl(url, token, "Submit", transfer(key, "B-000001", "C-000001"))[1].get("outcome"), "OUTCOME_COMMIT")

    eventually(lambda: pay("before"), retrying=[TRANSIENT, STALE_VIEW])
    primary = cluster.primary()
    primary.kill()
    eventually(lambda: equal(cluster.primary(), standby))
    primary.start()
    eventually(lambda: pay("after"), retrying=[TRANSIENT, STALE_VIEW])


if __name__ == "__main__":
    run_parts(__doc__, connect_client=(HttpDaemon, [the_official_client_pays]), hosts=(running_cluster, [a_standby_serves_http_through_a_failover]),
              daemon=(HttpDaemon, [a_transfer_is_paid_once, a_mistake_is_named_and_pays_nothing, oversized_and_stalled_requests_are_refused,
                                   connections_are_limited_and_do_not_delay_a_stop, abandoned_calls_release_their_connections, other_addresses_need_tls]))
