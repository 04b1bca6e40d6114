# SPDX-License-Identifier: GPL-3.0-or-later
"""Private RabbitMQ and Redis servers on loopback. Each is a context manager, and must be started on the main thread."""
import json
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.checks import eventually
from support.ports import Ports
from support.process import PATH, Process
from support.requirements import require, require_modules

require_modules("pika", "redis")
import pika
import redis

USER, PASSWORD = "app", "s3cret:/@ %s word"
WRITER = "writer"  # a RabbitMQ user with only the write permission
RABBITMQ_BIN = Path("/usr/lib/rabbitmq/bin")
LOG_TAIL_LINES = 100  # One Erlang crash report has dozens of lines.


def make_certificate(directory, name, ca=None):
    """Writes NAME.pem and NAME.key, and returns their paths. The certificate is valid for 127.0.0.1 only, or is a CA if none is given."""
    require("openssl")
    certificate, key = directory / f"{name}.pem", directory / f"{name}.key"
    signed = ["-CA", ca[0], "-CAkey", ca[1], "-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE"] if ca else []
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
                    "-out", certificate, "-keyout", key, *signed], check=True, capture_output=True)
    return certificate, key


class Server:
    def __init__(self, directory):
        self.directory = Path(directory)
        self.directory.mkdir(parents=True, exist_ok=True)
        self.ports = Ports()
        self.port = self.ports.first_port
        self.password_file = self.directory / "password"
        self.password_file.write_text(PASSWORD + "\n")
        self.options = ["--password-file", self.password_file]
        self.process = None

    def make_certificates(self):
        ca = make_certificate(self.directory, "ca")
        self.ca = ca[0]
        self.certificate, self.key = make_certificate(self.directory, "server", ca)
        certificate, key = make_certificate(self.directory, "client", ca)
        self.client_options = ["--cert-file", certificate, "--key-file", key]
        self.tls_options = [*self.options, "--ca-file", self.ca, *self.client_options]

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, failure, *_):
        if failure and failure is not SystemExit and self.process:
            lines = self.process.log.read_text(errors="replace").splitlines()[-LOG_TAIL_LINES:]
            print(f"--- {self.directory.name}/log", *(line[:400] for line in lines), sep="\n", flush=True)
        self.kill()
        self.ports.close()

    def kill(self):
        self.process.kill()

    def wait_until_ready(self, probe, errors):
        def ready():
            try:
                probe()
                return True
            except errors:
                return not self.process.running()
        eventually(ready, 600)
        assert self.process.running(), self.process.output()


class Redis(Server):
    def __init__(self, directory, *settings, password=PASSWORD):
        require("redis-server")
        super().__init__(directory)
        self.settings, self.password = settings, password

    def start(self):
        self.process = Process(["redis-server", "--bind", "127.0.0.1", "--port", self.port, "--dir", self.directory, "--save", "",
                                "--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0",
                                "--requirepass", self.password, *self.settings], self.directory / "log")
        self.client = redis.Redis("127.0.0.1", self.port, password=self.password)
        self.wait_until_ready(self.client.dbsize, redis.ConnectionError)

    def address(self, stream):
        return f"redis://127.0.0.1:{self.port}/{stream}"


class RabbitMq(Server):
    """A start takes about ten seconds of processor time. The TLS port requires a client certificate."""

    def __init__(self, directory, heartbeat_s=60):
        require(str(RABBITMQ_BIN / "rabbitmq-server"), "epmd")
        super().__init__(directory)
        self.tls_port = self.port + 1
        self.make_certificates()
        definitions = {"vhosts": [{"name": "/"}], "users": [{"name": name, "password": PASSWORD, "tags": ""} for name in (USER, WRITER)],
                       "permissions": [{"user": USER, "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"},
                                       {"user": WRITER, "vhost": "/", "configure": "^$", "write": ".*", "read": "^$"}]}
        (self.directory / "definitions.json").write_text(json.dumps(definitions))
        settings = {"listeners.tcp.1": f"127.0.0.1:{self.port}", "listeners.ssl.1": f"127.0.0.1:{self.tls_port}",
                    "ssl_options.cacertfile": self.ca, "ssl_options.certfile": self.certificate, "ssl_options.keyfile": self.key,
                    "ssl_options.verify": "verify_peer", "ssl_options.fail_if_no_peer_cert": "true", "heartbeat": heartbeat_s,
                    "handshake_timeout": 60000, "ssl_handshake_timeout": 60000, "load_definitions": self.directory / "definitions.json"}
        (self.directory / "rabbitmq.conf").write_text("".join(f"{name} = {value}\n" for name, value in settings.items()))
        erlang = "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"
        variables = {"NODENAME": "rabbit@localhost", "DIST_PORT": self.port + 3, "LOGS": "-", "SERVER_ERL_ARGS": erlang, "CTL_ERL_ARGS": erlang,
                     "CTL_DIST_PORT_MIN": self.port + 4, "CONFIG_FILE": self.directory / "rabbitmq.conf"}
        for name in ["CONF_ENV_FILE", "CONFIG_FILES", "ADVANCED_CONFIG_FILE", "ENABLED_PLUGINS_FILE", "MNESIA_BASE", "LOG_BASE"]:
            variables[name] = self.directory / name.lower()
        # With RUNNING_UNDER_SYSTEMD, the start script replaces itself with the server. ERL_AFLAGS reaches the server's own helper nodes.
        self.environment = {"PATH": PATH, "HOME": str(self.directory), "LANG": "C.UTF-8", "RUNNING_UNDER_SYSTEMD": "true",
                            "ERL_EPMD_ADDRESS": "127.0.0.1", "ERL_EPMD_PORT": str(self.port + 2), "ERL_AFLAGS": erlang}
        self.environment |= {f"RABBITMQ_{name}": str(value) for name, value in variables.items()}

    def start(self):
        self.epmd = Process(["epmd"], self.directory / "epmd.log", env=self.environment)
        eventually(lambda: subprocess.run(["epmd", "-names"], env=self.environment, capture_output=True).returncode == 0)
        self.process = Process([RABBITMQ_BIN / "rabbitmq-server"], self.directory / "log", env=self.environment, cwd=self.directory)
        self.wait_until_ready(lambda: self.connect().close(), (pika.exceptions.AMQPError, OSError))

    def kill(self):
        self.process.kill()
        self.epmd.kill()

    def connect(self):
        return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", self.port, credentials=pika.PlainCredentials(USER, PASSWORD),
                                                                 heartbeat=0, socket_timeout=60, stack_timeout=120))

    def declare_queue(self, name, arguments=None):
        """Returns when the queue can survive a kill. RabbitMQ saves the name of a quorum queue up to a second after it confirms the
        declaration. If it is killed before that, the queue comes back empty and never elects a leader."""
        with self.connect() as connection:
            connection.channel().queue_declare(name, durable=True, arguments=arguments)
        if arguments and arguments.get("x-queue-type") == "quorum":
            self.control("eval", "#{names := #{directory_rev := Names}} = ra_system:fetch(quorum_queues), ok = dets:sync(Names).")

    def control(self, *arguments):
        """Runs rabbitmqctl, which takes about a second."""
        return subprocess.run([RABBITMQ_BIN / "rabbitmqctl", "-q", *arguments], env=self.environment, cwd=self.directory, check=True,
                              stdout=subprocess.PIPE, text=True).stdout

    def address(self, query, tls=False):
        return f"amqps://{USER}@127.0.0.1:{self.tls_port}?{query}" if tls else f"amqp://{USER}@127.0.0.1:{self.port}?{query}"
