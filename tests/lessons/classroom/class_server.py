# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts `indoubtctl lesson serve`, and talks to it as the classroom's script does."""
import http.client
import json
import os
import signal
import subprocess
import tempfile
from pathlib import Path
from urllib.parse import urlsplit

from support.checks import PATIENCE_S


class Classroom:
    def __init__(self, binaries):
        self.program, self.process = Path(binaries, "indoubtctl").resolve(), None
        self.temporary = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.directory = Path(self.temporary.name)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()
        self.temporary.cleanup()

    def start(self, *options, listen=("--listen", "127.0.0.1:0"), wrapper=()):
        self.process = subprocess.Popen([*wrapper, self.program, "--json", "lesson", "serve", *listen, *options], cwd=self.directory,
                                        stdout=subprocess.PIPE, text=True, start_new_session=True, env=os.environ | {"HOME": str(self.directory)})
        text = ""
        for line in self.process.stdout:
            text += line
            if line == "}\n":
                break
        announced = json.loads(text)
        self.url, self.code, self.trainer_url = announced["urls"][0], announced["code"], announced["trainer_url"]
        self.results_file = self.directory / announced["results_file"]

    def stop(self, how=signal.SIGTERM):
        if process := self.process:
            self.process = None
            os.killpg(process.pid, how)
            assert process.wait(PATIENCE_S) == (-how if how == signal.SIGKILL else 0)

    def lesson(self, *arguments, code=0):
        done = subprocess.run([self.program, "--json", "lesson", *arguments], cwd=self.directory, capture_output=True, text=True)
        assert done.returncode == code, done
        return json.loads(done.stdout)

    def connect(self):
        return http.client.HTTPConnection(urlsplit(self.url).netloc, timeout=PATIENCE_S)

    def post(self, connection=None, **fields):
        connection = connection or self.connect()
        connection.request("POST", "/play", json.dumps(fields).encode(), {"Content-Type": "application/json"})
        response = connection.getresponse()
        assert response.status == 200, response.read()
        return json.load(response)

    def join(self, name):
        return self.post(action="join", value=self.code, name=name)["token"]

    def direct(self, action, value=""):
        return self.post(token=self.trainer_url.partition("=")[2], action=action, value=value)
