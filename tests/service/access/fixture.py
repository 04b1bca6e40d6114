# SPDX-License-Identifier: GPL-3.0-or-later
"""Users of a private daemon or cluster."""
from support.daemon import Daemon


class DaemonWithUsers(Daemon):
    def __init__(self, programs):
        super().__init__(programs)
        self.serve_metrics_at("127.0.0.1:0")

    def serve_metrics_at(self, address):
        """This takes effect at the next start."""
        self.options = "--metrics", address, "--http", "127.0.0.1:0", "--prepare-timeout-ms", 60_000

    def ctl(self, command, user=None, codes=(0,)):
        reply = self.run(*(["--token-file", f"{user}.token"] if user else []), *command.split(), codes=codes)
        return reply.text if reply.exit_code else reply.output

    def add_user(self, permissions):
        """Adds a user who is named after the permissions, and returns the token."""
        self.ctl(f"user add {permissions} --permissions {permissions} --token-file {permissions}.token")
        return self.read_token(f"{permissions}.token")


def add_cluster_user(cluster, permissions):
    cluster.retry("user", "add", permissions, "--permissions", permissions, "--token-file", f"{permissions}.token")
    return (cluster.directory / f"{permissions}.token").read_text().strip()
