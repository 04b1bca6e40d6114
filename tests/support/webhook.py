# SPDX-License-Identifier: GPL-3.0-or-later
"""An HTTP server on loopback that keeps the JSON notifications that it receives."""
import http.server
import json
import threading
import time

from support.checks import equal, eventually


class Webhook:
    def __init__(self, address="127.0.0.1"):
        self.received = received = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                received.extend(one | {"received_ns": time.time_ns()} for one in (body if isinstance(body, list) else [body]))
                self.send_response_only(204)
                self.end_headers()

        server = http.server.HTTPServer((address, 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.url = f"http://{address}:{server.server_port}/"

    def of(self, rule):
        return [one for one in self.received if one["rule"] == rule]

    def expect(self, rule, *statuses):
        """Waits until these are all the notifications of the rule, and returns the last."""
        eventually(lambda: equal(tuple(one["status"] for one in self.of(rule)), statuses))
        return self.of(rule)[-1]
