# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs packaging/run.sh with the real CMake and Ninja on a miniature project that has the same three programs."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]

FILES = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 3.25)
project(miniature CXX)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
foreach(program indoubt indoubtd indoubtctl)
  add_executable(${program} main.cpp)
endforeach()
add_custom_command(TARGET indoubtctl PRE_LINK WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND timeout 60 sh gate.sh)
""",
    # With a display, indoubtctl cannot be linked until the console has started.
    "gate.sh": 'until [ -z "$DISPLAY" ] || [ -e started ]; do sleep 0.1; done\n[ ! -e broken ]\n',
    "main.cpp": '#include <stdio.h>\nint main(int, char** words) { fputs(words[1], fopen("started", "w")); return 7; }\n',
    "packaging/lib/first_payment.sh": "echo first payment\n",
    # The test installs nothing.
    "tools/dpkg-query": "#!/bin/sh\necho installed\n",
    "tools/apt-get": "#!/bin/sh\nexit 1\n",
}


class RunScriptTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            path = self.root / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o755)
        for name in ("CMakePresets.json", "packaging/run.sh", "packaging/lib/setup.sh"):
            shutil.copy(SOURCE / name, self.root / name)

    def run_script(self, display):
        environment = dict(os.environ, DISPLAY=display, WAYLAND_DISPLAY="", PATH=f"{self.root}/tools:{os.environ['PATH']}")
        return subprocess.run(["bash", "packaging/run.sh", "--dark"], cwd=self.root, env=environment, capture_output=True, text=True)

    def programs(self):
        return sorted(os.listdir(self.root / "build/release/bin"))

    def test_without_a_display_the_console_is_not_built(self):
        first = self.run_script("")
        self.assertEqual(first.returncode, 0, first.stderr)
        self.assertEqual(self.programs(), ["indoubtctl", "indoubtd"])
        self.assertRegex(first.stdout, r"(?s)takes about \d+ minutes.*first payment\n$")
        self.assertNotIn("takes about", self.run_script("").stdout)

    def test_the_console_starts_before_the_tools_are_finished(self):
        result = self.run_script(":0")
        self.assertEqual(result.returncode, 7, result.stderr)
        self.assertEqual((self.root / "started").read_text(), "--dark")
        self.assertEqual(self.programs(), ["indoubt", "indoubtctl", "indoubtd"])

    def test_a_failed_background_build_is_reported(self):
        (self.root / "broken").touch()
        result = self.run_script(":0")
        self.assertEqual(result.returncode, 1)
        self.assertIn("indoubtd and indoubtctl were not built", result.stderr)


if __name__ == "__main__":
    unittest.main()
