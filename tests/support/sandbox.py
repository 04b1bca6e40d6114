# SPDX-License-Identifier: GPL-3.0-or-later
"""A temporary directory and a private environment for programs. Set INDOUBT_KEEP=1 to keep the directory."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from support.checks import PATIENCE_S
from support.process import PATH, Process, reply_of


class Sandbox:
    """The directory is the home, runtime and working directory of the programs. The end of a `with` block kills them and removes it."""
    actor, timeout_s = "Mara", PATIENCE_S

    def __init__(self, directory=None):
        """A directory that the caller passes is not removed."""
        self.directory, self.owns_directory = directory or Path(tempfile.mkdtemp(prefix="indoubt-")), not directory
        self.environment = {"PATH": PATH, "HOME": str(self.directory), "XDG_RUNTIME_DIR": str(self.directory), "LC_ALL": "C.UTF-8",
                            "TZ": "UTC", "INDOUBT_ACTOR": self.actor}
        # To release memory, ASan's allocator reads the clock, which crashes if libfaketime has not started yet.
        self.environment |= {"ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":allocator_release_to_os_interval_ms=-1",
                             "UBSAN_OPTIONS": os.environ.get("UBSAN_OPTIONS", "")}
        self.processes = []

    def set_up(self):
        """Runs at the start of a `with` block."""

    def __enter__(self):
        try:
            self.set_up()
        except BaseException as error:
            self.__exit__(type(error))
            raise
        return self

    def __exit__(self, failure, *_):
        if failure and failure is not SystemExit:
            for log in sorted(self.directory.glob("*.log")):
                lines = log.read_text(errors="replace").splitlines()[-3 if log.name.startswith("etcd") else -25:]
                print(f"--- {log.name}", *(line[:400] for line in lines), sep="\n", flush=True)
        self.close()

    def close(self):
        for process in self.processes:
            process.kill()
        if self.owns_directory and os.environ.get("INDOUBT_KEEP"):
            print(f"The files are in {self.directory}.", flush=True)
        elif self.owns_directory:
            shutil.rmtree(self.directory)

    def spawn(self, name, command, environment=None, **options):
        """Starts a process in the background. Its output goes to NAME.log."""
        options = {"cwd": self.directory, "env": self.environment | (environment or {})} | options
        self.processes.append(Process(command, self.directory / f"{name}.log", **options))
        return self.processes[-1]

    def begin(self, command, **options):
        """Starts a command, whose result reply_of() collects."""
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        return subprocess.Popen(list(map(str, command)), cwd=self.directory, env=self.environment, **pipes | options)

    def execute(self, command, stdin="", **options):
        return reply_of(self.begin(command, stdin=subprocess.PIPE, **options), stdin, self.timeout_s)
