# SPDX-License-Identifier: GPL-3.0-or-later
"""Notifications from a real daemon, which runs with the restrictions of the shipped systemd unit."""
import logging
import ssl
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import running_cluster
from hosts.workload import pay
from receivers import Alertmanager, MailServer
from support.cases import run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.daemon import Daemon
from support.process import PATH
from support.requirements import require, require_modules
from support.webhook import Webhook

RULE = '<!channel> *Zoë* & "支付"'
CONDITION = ("--when", "amount>0.01 EUR", "--within", "1h")
LOGIN = f"{MailServer.USER}:{MailServer.PASSWORD}"


class RestrictedDaemon(Daemon):
    launcher = sys.executable, "-B", Path(__file__).resolve().with_name("restricted.py")

    def set_up(self):
        self.environment.update(PATH=f"{self.directory}:{PATH}", SSL_CERT_FILE=str(self.directory / "trusted.pem"))
        self.sendmail("exit 1")
        self.start()

    def sendmail(self, script):
        (self.directory / "sendmail").write_text(f"#!/bin/sh\n{script}\n")
        (self.directory / "sendmail").chmod(0o700)

    def start(self):
        super().start()
        matches(r"NoNewPrivs:\s1\nSeccomp:\s2", Path(f"/proc/{self.process.pid}/status").read_text())

    def ctl(self, *arguments, fails=False, **options):
        """Returns the output and the messages."""
        return self.run(*arguments, codes=(1, 2) if fails else (0,), **options).text

    def test_mail(self, *settings, fails=False):
        self.ctl("channel", "set", *settings)
        return self.ctl("channel", "test", "mail", fails=fails)

    def fire(self, channels):
        self.ctl("alert-rule", "add", RULE, *CONDITION, "--notify", channels)
        self.ctl("submit", "--from", "DE37900000010000471108", "--to", "LU289990000000471200", "--amount", "1.00")
        file = self.directory / "data/alerts.json"
        eventually(lambda: file.exists() and all(channel in file.read_text(encoding="utf-8") for channel in channels.split(",")))


def tls_context(directory, name):
    certificate, key = directory / f"{name}.pem", directory / f"{name}.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", f"/CN={name}", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-out", certificate, "-keyout", key], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    return context


def has_ended(pid_file):
    stat = Path(f"/proc/{int(pid_file.read_text())}/stat")
    try:
        return stat.read_text().split()[2] == "Z"
    except OSError:
        return True


def a_login_leaves_this_machine_only_on_request(daemon):
    """0.0.0.0 is this machine, but is no loopback address."""
    url = "http://mara:secret@0.0.0.0:9/alerts"
    matches("login would cross the network unencrypted", daemon.error("channel", "set", "--webhook", url))
    daemon.ctl("channel", "set", "--webhook", url + "#cleartext")
    daemon.stop()
    stored = daemon.data / "rules.json"
    stored.write_text(stored.read_text().replace("#cleartext", ""))  # as 0.6.0 stored it
    daemon.start()
    eventually(lambda: matches("unverified-tls.cluster +warning", daemon.run("alerts", codes=(0, 1)).output))


def an_alert_reaches_the_webhook_and_the_mailbox(daemon):
    hook, server = Webhook(), MailServer()
    daemon.ctl("channel", "set", "--webhook", hook.url, "--smtp", f"smtp://{server.address}", "--mail", "a@example.org,b@example.org",
               "--mail-from", "pay@example.org")
    daemon.fire("webhook,mail")
    body, mail = hook.received[0], server.mails[0]
    matches("1.00 EUR", body["detail"])
    equal([body["text"], body["status"], body["severity"], body["cause"]], [f"[FIRING] {RULE} on Local sandbox: {body['detail']}", "firing", "warning", "rule"])
    equal(server.envelopes[0], ("pay@example.org", ["a@example.org", "b@example.org"]))
    equal([mail["From"], mail["Subject"], mail.defects, mail["Message-ID"].defects], ["pay@example.org", f"Indoubt: {RULE}", [], ()])
    assert mail["Date"].datetime and body["detail"] in mail.get_content() and "Local sandbox" in mail.get_content(), mail

    daemon.ctl("channel", "set", "--webhook-format", "slack")
    daemon.ctl("alert-rule", "remove", RULE)
    eventually(lambda: equal(hook.received[-1].get("mrkdwn"), False) and equal(server.mails[-1]["Subject"], f"Indoubt: {RULE} (resolved)"))
    equal(hook.received[-1]["text"].split("\n")[0], '[RESOLVED] &lt;!channel&gt; *Zoë* &amp; "支付" on Local sandbox: the rule was removed')

    matches("not for every recipient: 550 no mailbox gone@", daemon.test_mail("--mail", "gone@example.org,c@example.org", fails=True))
    equal(server.envelopes[-1][1], ["c@example.org"])
    matches("cannot send .*550", daemon.test_mail("--mail", "gone@example.org", fails=True))
    matches("cannot send .*554", daemon.test_mail("--mail", "a@example.org", "--mail-from", "spam@example.org", fails=True))


def a_password_goes_only_to_a_trusted_server(daemon):
    trusted, unknown = tls_context(daemon.directory, "trusted"), tls_context(daemon.directory, "unknown")
    plain, untrusted = MailServer(), MailServer(tls_context=unknown)
    implicit, starttls = MailServer(implicit_tls=trusted), MailServer(tls_context=trusted, require_starttls=True)
    daemon.test_mail("--mail", "a@example.org", "--smtp", f"smtp://{untrusted.address}")  # like a default installation of Postfix
    matches("does not offer STARTTLS", daemon.test_mail("--smtp", f"smtp://{LOGIN}@{plain.address}", fails=True))
    matches("certificate", daemon.test_mail("--smtp", f"smtp://{LOGIN}@{untrusted.address}", fails=True))
    equal(plain.logins + untrusted.logins, [])
    matches("535", daemon.test_mail("--smtp", f"smtp://ana:wrong@{starttls.address}", fails=True))
    daemon.test_mail("--smtp", f"smtps://{quote(LOGIN).replace('%3A', ':', 1)}@{implicit.address}/")
    shown = daemon.ctl("channel", "set", "--smtp", "-", stdin=f"smtp://{LOGIN}@{starttls.address}\r\n")

    for url, cause in [(plain.address, "must start with"), ("smtp://", "host"), (f"smtp://{LOGIN}@127.0.0.1:70000", "port"),
                       (f"smtp://***@{plain.address}", "USER:PASSWORD"), (f"smtp://{plain.address}\nx", "one line"), ("smtp://" + "x" * 2000, "2000")]:
        error = daemon.ctl("channel", "set", "--smtp", url, fails=True)
        matches(cause, error)
        shown += error
    matches("not a valid address", daemon.ctl("channel", "set", "--mail-from", "a@example.org\nBcc: b@example.org", fails=True))
    matches("json, slack and alertmanager", daemon.ctl("channel", "set", "--webhook-format", "teams", fails=True))
    shown += daemon.ctl("--json", "alert-rule", "list") + daemon.ctl("--json", "audit") + daemon.process.output()
    assert "s3cret" not in shown and f"smtp = smtp://***@{starttls.address}" in shown, shown
    equal([file.name for file in (daemon.directory / "data").rglob("*.json") if b"s3cret" in file.read_bytes()], ["rules.json"])

    daemon.ctl("backup", "backup")
    daemon.ctl("restore", "backup", "--data", "copy")
    daemon.restart("copy")
    matches("disabled", daemon.test_mail(fails=True))
    daemon.test_mail("--enable")
    for server in implicit, starttls:
        equal([len(server.mails), server.logins[-1]], [1, (server.USER, server.PASSWORD)])


def a_failed_sendmail_leaves_no_child(daemon, ending="exit 75", cause="exit code 75"):
    daemon.sendmail(f"sleep 300 & echo $! > child; {ending}")
    error = daemon.test_mail("--mail", "a@example.org", fails=True)
    eventually(lambda: has_ended(daemon.directory / "child"))
    matches(f"{cause}.*NoNewPrivileges.*--smtp", error)
    daemon.sendmail("cat > queued; (sleep 0.2; mv queued delivered) &")
    daemon.test_mail("--mail-from", "pay@example.org")
    eventually((daemon.directory / "delivered").exists)
    matches("^From: pay@example.org\nTo: a@example.org", (daemon.directory / "delivered").read_text())


def mail_that_hangs_times_out(daemon):
    a_failed_sendmail_leaves_no_child(daemon, "wait", "timed out")
    daemon.test_mail("--smtp", f"smtp://{MailServer(answers_quit=False).address}")


def follow_an_alert(manager, interrupt, ctl):
    first, = eventually(lambda: manager.active(RULE))
    eventually(lambda: manager.forwarded(RULE))
    interrupt()
    eventually(lambda: [alert for alert in manager.active(RULE) if alert["updatedAt"] > first["updatedAt"]], 60 + PATIENCE_S)
    equal(manager.forwarded(RULE), {("firing", first["fingerprint"])})
    ctl("alert-rule", "remove", RULE)
    eventually(lambda: equal(manager.forwarded(RULE), {(status, first["fingerprint"]) for status in ("firing", "resolved")}))
    equal(manager.active(RULE), [])
    return first


def alertmanager_follows_an_alert_across_a_crash(daemon):
    with Alertmanager(daemon.directory) as manager:
        daemon.ctl("channel", "set", "--webhook", manager.url, "--webhook-format", "alertmanager")
        daemon.ctl("channel", "test", "webhook")
        assert manager.active("Indoubt test")
        daemon.fire("webhook")
        eventually(lambda: matches("1.00 EUR", daemon.ctl("--json", "audit")))  # The alert is in the log.
        alert = follow_an_alert(manager, daemon.restart, daemon.ctl)
        equal(alert["labels"], {"alertname": RULE, "cluster": "Local sandbox", "service": "indoubt", "severity": "warning"})
        matches("1.00 EUR", alert["annotations"]["summary"])


def alertmanager_gets_a_later_expiry_every_minute(daemon):
    with Alertmanager(daemon.directory) as manager:
        daemon.ctl("channel", "set", "--webhook", f"{manager.url}/api/v2/alerts", "--webhook-format", "alertmanager")
        daemon.fire("webhook")
        first, = manager.active(RULE)
        eventually(lambda: manager.active(RULE)[0]["endsAt"] > first["endsAt"], 60 + PATIENCE_S)


def the_next_primary_continues_the_notifications(cluster):
    def fail_over():
        eventually(lambda: matches("!channel", cluster.ctl("alerts").text))
        primary, standby = cluster.primary(), cluster.standby()
        primary.kill()
        equal(cluster.primary(), standby)

    server = MailServer()
    with Alertmanager(cluster.directory) as manager:
        cluster.retry("channel", "set", "--webhook", manager.url, "--webhook-format", "alertmanager", "--mail", "a@example.org",
                      "--smtp", f"smtp://{server.address}")
        cluster.retry("alert-rule", "add", RULE, "--when", "count>1", "--within", "1h", "--notify", "webhook,mail")
        for key in "one", "two":
            pay(cluster.primary().client, key)
        follow_an_alert(manager, fail_over, cluster.retry)
        eventually(lambda: f"Indoubt: {RULE} (resolved)" in [mail["Subject"] for mail in server.mails])


if __name__ == "__main__":
    require("prometheus-alertmanager", "openssl")
    require_modules("seccomp")
    logging.getLogger("mail.log").disabled = True  # Some handshakes fail on purpose.
    run_parts(__doc__,
              daemon=(RestrictedDaemon, [an_alert_reaches_the_webhook_and_the_mailbox, a_password_goes_only_to_a_trusted_server,
                                         a_login_leaves_this_machine_only_on_request,
                                         a_failed_sendmail_leaves_no_child, alertmanager_follows_an_alert_across_a_crash]),
              slow=(RestrictedDaemon, [mail_that_hangs_times_out, alertmanager_gets_a_later_expiry_every_minute]),
              hosts=(running_cluster, [the_next_primary_continues_the_notifications]))
