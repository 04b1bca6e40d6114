# SPDX-License-Identifier: GPL-3.0-or-later
"""Shares a daemon over TLS, and invites colleagues who have their own home directories."""
import json
import socket
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.api import Client, grpc, open_channel
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.clock import fake_clock
from support.daemon import Daemon
from support.ports import free_port

DAY_S = 86_400


def colleague(daemon, name):
    home = daemon.directory / name
    home.mkdir()
    return Daemon(daemon.programs, directory=home)


def share(daemon):
    return daemon.json("cluster", "share", f"127.0.0.1:{free_port()}")["address"]


def invite(daemon, name, permissions="submit"):
    file = daemon.directory / f"{name}.invitation"
    daemon.run("user", "add", name, "--permissions", permissions, "--invitation", file)
    return file


def join(daemon, name, file):
    user = colleague(daemon, name)
    user.run("context", "add", "work", "--invitation", file)
    user.run("context", "use", "work")
    return user


def refusal(user, file):
    return user.error("context", "add", "refused", "--invitation", file)


def endpoint(address):
    host, port = address.split(":")
    return host, int(port)


def listens(address):
    with socket.socket() as probe:
        return probe.connect_ex(endpoint(address)) == 0


def only_the_owner_shares_and_the_choice_survives_a_crash(daemon):
    equal(daemon.json("cluster", "share"), {"address": None, "problem": None})
    matches("needs a shared cluster", daemon.error("user", "add", "Ben", "--invitation", "ben.invitation"))
    equal(daemon.json("user", "list")["people"], [])
    matches("cannot connect to 0.0.0.0", daemon.error("cluster", "share", "0.0.0.0:7400"))
    address = share(daemon)
    ben = join(daemon, "ben", invite(daemon, "Ben", "act,approve,administer"))
    matches("only the cluster owner", ben.error("cluster", "share", "--off"))
    with socket.create_server(("127.0.0.1", 0)) as taken:
        matches("in use", daemon.error("cluster", "share", f"127.0.0.1:{taken.getsockname()[1]}"))
    matches("committed", ben.ctl("submit", "--demo"))

    daemon.kill()
    with socket.create_server(endpoint(address)):
        daemon.start()
        matches("in use", daemon.json("cluster", "share", codes=(1,))["problem"])
        matches("colleagues cannot connect", daemon.run("status").messages)
    eventually(lambda: listens(address))
    matches("You are Ben", ben.ctl("user", "list"))

    daemon.run("backup", "copy")
    daemon.run("cluster", "share", "--off")
    assert not listens(address)
    daemon.restart()
    assert not listens(address)
    for line in f"Mara .*share cluster: {address}", "Mara .*invite user: Ben", "Ben .*accept invitation", "Mara .*stop sharing":
        eventually(lambda: matches(line, daemon.ctl("audit")))
    daemon.kill()
    daemon.start("--share", address)
    matches("You are Ben", ben.ctl("user", "list"))
    matches("not on this machine", ben.error("log", "verify"))
    matches("cannot invite yourself", ben.error("user", "rotate-token", "ben", "--invitation", "self.invitation"))
    for node in "ABCT":
        daemon.run("node", "crash", node)
    matches("has stopped, but the audit log", daemon.error("cluster", "share", "--off"))
    assert not listens(address)
    daemon.run("restore", "copy", "--data", "restored")
    daemon.restart("restored")
    equal(daemon.json("cluster", "share")["address"], None)


def an_invitation_works_once_also_in_a_race(daemon):
    share(daemon)
    file = invite(daemon, "Ben")
    equal(file.stat().st_mode & 0o777, 0o600)
    secret = json.loads(file.read_text())["secret"]
    file.chmod(0o644)  # as a mail program saves it
    users = [colleague(daemon, f"home-{number}") for number in range(6)]
    calls = [user.begin([user.ctl_program, "context", "add", "work", "--invitation", file], text=True) for user in users]
    messages = [call.communicate()[1] for call in calls]
    equal(sum("already used" in message for message in messages), 5)
    [winner] = [user for user, call in zip(users, calls) if call.returncode == 0]
    daemon.restart()
    matches("already used", refusal(colleague(daemon, "late"), file))
    winner.run("context", "add", "again", "--invitation", file)  # as after a lost reply
    matches("You are Ben", winner.ctl("--context", "work", "user", "list"))
    assert secret not in (daemon.data / "people.json").read_text() + daemon.ctl("audit")

    daemon.run("user", "rotate-token", "Ben", "--invitation", "second.invitation")
    matches("revoked", winner.error("--context", "work", "status"))
    matches("not valid", refusal(winner, file))
    daemon.run("user", "rotate-token", "Ben", "--token-file", "ben.token")
    matches("not valid", refusal(winner, daemon.directory / "second.invitation"))
    daemon.run("user", "rotate-token", "Ben", "--invitation", "third.invitation")
    winner.run("context", "use", "work")
    winner.run("context", "add", "work", "--invitation", daemon.directory / "third.invitation")
    matches("You are Ben", winner.ctl("user", "list"))
    for name in "work", "again":
        winner.run("context", "remove", name)
    equal([path for user in users for path in user.directory.glob(".config/indoubt/tokens/*")], [])


def an_invitation_expires_after_seven_days(daemon):
    share(daemon)
    early, late = invite(daemon, "Ben"), invite(daemon, "Chen")
    daemon.daemon_environment = fake_clock(7 * DAY_S - 3600)
    daemon.restart()
    ben = join(daemon, "ben", early)
    daemon.daemon_environment = fake_clock(7 * DAY_S + 60)
    daemon.restart()
    matches(r"expired on \d{4}-", refusal(colleague(daemon, "chen"), late))
    matches("You are Ben", ben.ctl("user", "list"))


def a_certificate_is_trusted_for_its_own_connection_only(daemon):
    address, file = share(daemon), invite(daemon, "Ben")
    with Daemon(daemon.programs) as other:
        elsewhere = share(other)
        ben = join(daemon, "ben", invite(other, "Ben"))
        matches("certificate .* another cluster", ben.error("--connect", elsewhere, "context", "add", "wrong", "--invitation", file))
        ben.run("context", "add", "right", "--invitation", file)
        daemon.kill()
        other.run("cluster", "share", address)
        matches("certificate .* another cluster", ben.error("--context", "right", "status"))


def any_client_needs_a_token_and_a_removed_user_is_locked_out(daemon):
    address = share(daemon)
    invitation = json.loads(invite(daemon, "Ben").read_text())
    channel = open_channel(address, invitation["certificate"].encode(), "cluster.indoubt.invalid")

    def status(call):
        try:
            call()
        except grpc.RpcError as error:
            return error.code().name
        return "OK"

    equal(status(lambda: Client(channel, invitation["secret"]).call("GetInfo")), "UNAUTHENTICATED")
    reflect = channel.stream_stream("/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo")
    equal(status(lambda: list(reflect(iter([b":\0"]), 60))), "UNAUTHENTICATED")
    ben = Client(channel, "b" * 64)
    equal(status(lambda: ben.call("AcceptInvitation", secret=invitation["secret"], token="short")), "INVALID_ARGUMENT")
    equal(ben.call("AcceptInvitation", secret=invitation["secret"], token="b" * 64).name, "Ben")
    equal(ben.balances(), daemon.client.balances())
    for command, expected in (("cluster", "share", "--off"), ("UNAVAILABLE", "CANCELLED")), (("user", "remove", "Ben"), ("UNAUTHENTICATED",)):
        daemon.run("cluster", "share", address)
        events = channel.unary_stream("/indoubt.v1.OperatorService/Watch")(b"", 120, ben.metadata, wait_for_ready=True)
        next(events)
        daemon.run(*command)
        ended = status(lambda: list(events))
        assert ended in expected, ended
    equal(status(lambda: ben.call("GetInfo")), "UNAUTHENTICATED")


def an_older_users_file_does_not_revive_an_invitation(daemon):
    share(daemon)
    file, users = invite(daemon, "Ben"), daemon.data / "people.json"
    unused = users.read_bytes()
    join(daemon, "ben", file)
    daemon.kill()
    users.write_bytes(unused)
    daemon.start()
    matches("people.json", refusal(colleague(daemon, "other"), file))


def damaged_sharing_files_are_reported_and_serve_nothing(daemon):
    address = share(daemon)
    equal(sorted(path.name for path in (daemon.data / "sharing").iterdir()), ["address", "ca.pem", "server.pem"])
    for file in (daemon.data / "sharing").iterdir():
        content = file.read_bytes()
        daemon.kill()
        file.write_bytes(bytes(len(content)))
        daemon.start()
        matches(file.name, daemon.json("cluster", "share", codes=(1,))["problem"])
        assert not listens(address)
        matches("committed", daemon.ctl("submit", "--demo"))
        file.write_bytes(content)


if __name__ == "__main__":
    run_parts(__doc__, daemon=(Daemon, [
        only_the_owner_shares_and_the_choice_survives_a_crash, an_invitation_works_once_also_in_a_race, an_invitation_expires_after_seven_days,
        a_certificate_is_trusted_for_its_own_connection_only, any_client_needs_a_token_and_a_removed_user_is_locked_out,
        an_older_users_file_does_not_revive_an_invitation, damaged_sharing_files_are_reported_and_serve_nothing]))
