# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers on loopback that receive notifications."""
import asyncio
import email.policy
import http.client
import json
import re
import threading

from support.checks import PATIENCE_S, eventually
from support.process import Process
from support.requirements import require_modules
from support.webhook import Webhook

require_modules("aiosmtpd")
from aiosmtpd.smtp import SMTP, AuthResult


class MailServer:
    USER, PASSWORD = "ana@example.org", "s3cret @/:#é%"

    def __init__(self, implicit_tls=None, answers_quit=True, **options):
        self.mails, self.envelopes, self.logins, self.answers_quit = [], [], [], answers_quit
        loop = asyncio.new_event_loop()
        server = loop.run_until_complete(loop.create_server(
            lambda: SMTP(self, hostname="test", authenticator=self.authenticate, auth_require_tls=False, loop=loop, **options),
            "127.0.0.1", 0, ssl=implicit_tls))
        self.address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    def authenticate(self, _server, _session, _envelope, _mechanism, data):
        self.logins.append((data.login.decode(), data.password.decode()))
        return AuthResult(success=self.logins[-1] == (self.USER, self.PASSWORD), handled=False)

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address.startswith("gone@"):
            return f"550 no mailbox {address}"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        if envelope.mail_from.startswith("spam@"):
            return "554 message refused"
        self.envelopes.append((envelope.mail_from, envelope.rcpt_tos))
        self.mails.append(email.message_from_bytes(envelope.content, policy=email.policy.default))
        return "250 OK"

    async def handle_QUIT(self, *_):
        await asyncio.sleep(0 if self.answers_quit else 3600)
        return "221 Bye"


class Alertmanager:
    """Debian's Alertmanager without clustering. It forwards each alert to a webhook of its own."""

    def __init__(self, directory):
        self.receiver = Webhook()
        config = directory / "alertmanager.yml"
        config.write_text(json.dumps({"route": {"receiver": "test", "group_by": ["..."], "group_wait": "0s", "group_interval": "1s"},
                                      "receivers": [{"name": "test", "webhook_configs": [{"url": self.receiver.url}]}]}))
        self.process = Process(["prometheus-alertmanager", f"--config.file={config}", f"--storage.path={directory / 'alertmanager'}",
                                "--web.listen-address=127.0.0.1:0", "--cluster.listen-address="], directory / "alertmanager.log")
        self.address = eventually(lambda: re.search(r'"Listening on" address=(\S+)\n', self.process.output()))[1]
        self.url = f"http://{self.address}"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()

    def active(self, name):
        connection = http.client.HTTPConnection(self.address, timeout=PATIENCE_S)
        connection.request("GET", "/api/v2/alerts")
        return [alert for alert in json.load(connection.getresponse()) if alert["labels"]["alertname"] == name]

    def forwarded(self, name):
        return {(alert["status"], alert["fingerprint"]) for body in self.receiver.received for alert in body["alerts"] if alert["labels"]["alertname"] == name}
