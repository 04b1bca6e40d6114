# SPDX-License-Identifier: GPL-3.0-or-later
"""Posts the feed to a receiver that fails, redirects and stalls. shop_test.py checks the signatures with the specification's own library."""
import base64
import hmac
import http.server
import json
import shutil
import ssl
import sys
import threading
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from brokers.publishing import check_delivery, committed_keys, read_feed, subscription, wait_until_published
from hosts.harness import running_cluster
from http_test import HttpDaemon, transfer
from support.cases import run_parts
from support.checks import equal, eventually, matches

OLD_KEY, NEW_KEY = b"o" * 24, b"n" * 64


def secret(key):
    return "whsec_" + base64.b64encode(key).decode()


class Receiver:
    """`answer` gives the status and the headers for each correctly signed request."""

    def __init__(self, identity=None):
        self.key, self.answer, self.requests, self.accepted = OLD_KEY, lambda: (204, {}), [], []
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                receiver.requests.append(time.monotonic())
                signed = f"{json.loads(body)['id']}.{self.headers['webhook-timestamp']}.".encode() + body
                signature = "v1," + base64.b64encode(hmac.digest(receiver.key, signed, "sha256")).decode()
                status, headers = receiver.respond(body, self.headers) if signature in self.headers["webhook-signature"].split(" ") else (401, {})
                if status == 204:
                    receiver.accepted.append(body)
                self.send_response_only(status)
                for header in (headers | {"Content-Length": "0"}).items():
                    self.send_header(*header)
                self.end_headers()

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 128

            def handle_error(self, *arguments):
                if not isinstance(sys.exception(), ConnectionError):  # A killed publisher resets its connections.
                    super().handle_error(*arguments)

        server = Server(("127.0.0.1", 0), Handler)
        if identity:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(identity)
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.origin = f"http{'s' if identity else ''}://127.0.0.1:{server.server_port}"
        self.url = self.origin + "/confidential"

    def respond(self, body, headers):
        return self.answer()


def secret_file(daemon, *keys):
    (daemon.directory / "secret").write_text("\ufeff" + "".join(secret(key) + "\r\n" for key in keys or [OLD_KEY]))
    return "--secret-file", daemon.directory / "secret"


def add(daemon, receiver, *options, **expectations):
    return daemon.run("subscription", "add", "shop", "--since", "start", "--webhook", receiver.url, *secret_file(daemon), *options, **expectations)


def pay(daemon, *keys):
    for key in keys:
        daemon.ok("Submit", **json.loads(transfer(key)))


def wait_for_error(daemon, pattern):
    eventually(lambda: matches(pattern, subscription(daemon.client, "shop").last_error))


def publish_verifies_the_receiver(daemon):
    certificate, identity = daemon.make_certificate()
    receiver = Receiver(identity)
    daemon.ctl("subscription", "add", "shop", "--since", "start")
    pay(daemon, *(f"bestellung-ü-{number}" for number in range(40)))

    def publish(url, code, *options, key=OLD_KEY):
        return daemon.run("publish", "shop", "--once", "--to", url, *secret_file(daemon, key), *options, codes=(code,)).text

    matches("needs https", publish("http://shop.invalid/", 2))
    matches("must not contain a password", publish(receiver.url.replace("//", "//ana:x@"), 2))
    matches("24 to 64", publish(receiver.url, 2, key=b"short"))
    matches("certificate", publish(receiver.url, 1))
    matches("certificate", publish(receiver.url.replace("127.0.0.1", "localhost"), 1, "--ca-file", certificate))
    equal(receiver.requests, [])
    publish(receiver.url, 0, "--ca-file", certificate)
    equal(receiver.accepted, read_feed(daemon.client))


def failures_are_retried_in_order(daemon):
    receiver, elsewhere = Receiver(), Receiver()
    answers = iter([(503, {"Retry-After": "2"}), (204, {}), (307, {"Location": elsewhere.url}), (204, {}), (410, {})])
    receiver.answer = lambda: next(answers, (500, {}))
    add(daemon, receiver)
    pay(daemon, "a", "b")
    wait_for_error(daemon, "status 500")
    assert receiver.requests[1] - receiver.requests[0] >= 2
    receiver.answer = lambda: (204, {})
    wait_until_published(daemon.client, "shop")
    wait_for_error(daemon, "^$")
    check_delivery(receiver.accepted, read_feed(daemon.client))
    equal(elsewhere.requests, [])


def only_an_administrator_sets_a_webhook(daemon):
    first, second = Receiver(), Receiver()
    for right in "act", "administer":
        daemon.ctl("user", "add", right, "--permissions", right, "--token-file", right)
    matches("administer", add(daemon, first, "--token-file", "act", codes=(1, 2)).text)
    add(daemon, first, "--token-file", "administer")
    matches("administer", daemon.error("subscription", "set", "shop", "--no-webhook", "--token-file", "act"))
    matches("itself posts", daemon.run("publish", "shop", "--once", "--to", "-", codes=(2,)).text)
    for shown in daemon.ctl("--json", "subscription", "list"), daemon.ctl("--json", "audit"):
        equal([part in shown for part in (first.origin, "confidential", "whsec_")], [True, False, False])
    wait_until_published(daemon.client, "shop")

    daemon.ctl("subscription", "set", "shop", "--webhook", second.url, *secret_file(daemon, NEW_KEY, OLD_KEY))
    for second.key, key in (OLD_KEY, "a"), (NEW_KEY, "b"):
        pay(daemon, key)
        wait_until_published(daemon.client, "shop")
    daemon.ctl("subscription", "set", "shop", "--no-webhook")
    pay(daemon, "c")
    rest = daemon.ctl("publish", "shop", "--once", "--to", "-").splitlines()
    equal([committed_keys(bodies) for bodies in (first.accepted, second.accepted, rest)], [[], ["a", "b"], ["c"]])


def a_copy_calls_no_webhook_until_it_is_resumed(daemon):
    receiver = Receiver()
    add(daemon, receiver)
    daemon.restart()
    pay(daemon, "original")
    wait_until_published(daemon.client, "shop")
    equal(daemon.stop(), 0)
    shutil.copytree(daemon.data, daemon.directory / "copy")
    daemon.restart("copy")
    pay(daemon, "rehearsal")
    daemon.ctl("subscription", "set", "shop", "--webhook", receiver.url, *secret_file(daemon))
    wait_for_error(daemon, "copied")
    equal(committed_keys(receiver.accepted), ["original"])
    daemon.ctl("subscription", "resume", "shop")
    eventually(lambda: equal(committed_keys(receiver.accepted), ["original", "rehearsal"]))


def a_silent_receiver_fires_the_alert(daemon):
    receiver = Receiver()
    receiver.answer = threading.Event().wait
    add(daemon, receiver)
    pay(daemon, "unaffected")
    eventually(lambda: matches("subscription/shop", daemon.ctl("--json", "alerts", codes=(0, 1))))
    first = json.loads(read_feed(daemon.client)[0])["id"]
    matches(f"waits for event {first} .attempt . was not confirmed", daemon.ctl("alerts", codes=(1,)))
    assert len(receiver.requests) > 1
    equal(daemon.stop(), 0)


def the_next_primary_continues(cluster):
    receiver, primary, standby = Receiver(), cluster.primary(), cluster.standby()
    receiver.answer = lambda: (204 if len(receiver.accepted) < 3 else 503, {})
    cluster.retry("subscription", "add", "shop", "--since", "start", "--webhook", receiver.url, *secret_file(cluster))
    wait_for_error(primary, "503")
    primary.kill()
    receiver.answer = lambda: (204, {})
    eventually(lambda: equal(cluster.primary(), standby))
    eventually(lambda: check_delivery(receiver.accepted, read_feed(standby.client), duplicates_max=3) is None)


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [the_next_primary_continues]), alert=(HttpDaemon, [a_silent_receiver_fires_the_alert]),
              daemon=(HttpDaemon, [publish_verifies_the_receiver, failures_are_retried_in_order, only_an_administrator_sets_a_webhook,
                                   a_copy_calls_no_webhook_until_it_is_resumed]))
