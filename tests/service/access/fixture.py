# SPDX-License-Identifier: GPL-3.0-or-later
"""A private daemon with users, and the runner of the scripts in this folder."""
import json
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "hosts"))
from api import Client, grpc
from harness import Cluster, argument_parser, report
from process import PATH, PATIENCE_S, Process
from workload import DAEMON_OPTIONS


class Daemon:
    def __init__(self, programs, directory):
        self.programs, self.directory = programs, directory
        self.options = {"cwd": directory, "env": {"PATH": PATH, "HOME": str(directory), "XDG_RUNTIME_DIR": str(directory), "INDOUBT_ACTOR": "Mara"}}
        self.start()

    def start(self, data="data", metrics="127.0.0.1:0"):
        self.process = Process([self.programs / "indoubtd", "--data", data, "--json", "--metrics", metrics, "--prepare-timeout-ms", 60_000],
                               self.directory / "log", **self.options)
        self.ready = json.loads(self.process.wait_for_line("{"))
        self.channel = grpc.insecure_channel(self.ready["uri"], [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)])
        self.owner_token = Path(self.ready["token_file"]).read_text().strip()
        self.client = Client(self.channel, self.owner_token)

    def restart(self, **options):
        self.process.kill()
        self.start(**options)

    def ctl(self, command, user=None, codes=(0,)):
        token = ["--token-file", f"{user}.token"] if user else []
        done = subprocess.run([self.programs / "indoubtctl", *token, *command.split()], capture_output=True, text=True, timeout=PATIENCE_S,
                              check=False, **self.options)
        assert done.returncode in codes, done
        return done.stdout + (done.stderr if done.returncode else "")

    def add_user(self, permissions):
        """Adds a user who is named after the permissions, and returns the token."""
        self.ctl(f"user add {permissions} --permissions {permissions} --token-file {permissions}.token")
        return (self.directory / f"{permissions}.token").read_text().strip()


def add_cluster_user(cluster, permissions):
    cluster.retry("user", "add", permissions, "--permissions", permissions, "--token-file", f"{permissions}.token")
    return (cluster.directory / f"{permissions}.token").read_text().strip()


def run(description, **parts):
    parser = argument_parser(description)
    parser.add_argument("part", choices=parts)
    arguments = parser.parse_args()
    for case in parts[arguments.part]:
        report(case.__name__)
        if arguments.part == "hosts":
            with Cluster(arguments.bin, daemon_options=DAEMON_OPTIONS) as cluster:
                cluster.start()
                case(cluster)
            continue
        with tempfile.TemporaryDirectory(prefix="indoubt-") as directory:
            daemon = Daemon(arguments.bin, Path(directory))
            try:
                case(daemon)
            finally:
                daemon.process.kill()
    report("All cases have passed.")
