# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs packaging/run.sh and packaging/test.sh with the real CMake and Ninja on a miniature project that has the same three programs."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]

FILES = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
project(miniature CXX)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
foreach(program indoubt indoubtd indoubtctl)
  add_executable(${program} main.cpp)
endforeach()
add_custom_command(TARGET indoubtctl PRE_LINK WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND timeout 60 sh gate.sh)
add_custom_target(short_tests)
enable_testing()
foreach(name plain outside long sources nightly bench)
  add_test(NAME ${name} COMMAND sh ${PROJECT_SOURCE_DIR}/test.sh ${name})
  set_tests_properties(${name} PROPERTIES LABELS ${name} SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
endforeach()
set_property(TEST plain APPEND PROPERTY LABELS short backend/storage)
set_property(TEST outside APPEND PROPERTY LABELS core backend/storage/backup)
set_property(TEST long APPEND PROPERTY LABELS slice-1 backend/service)
set_property(TEST nightly APPEND PROPERTY LABELS slice-2 backend/storage/log)
set_property(TEST bench APPEND PROPERTY LABELS backend/storage)
""",
    # With a display, indoubtctl cannot be linked until the console has started.
    "gate.sh": 'until [ -z "$DISPLAY" ] || [ -e started ]; do sleep 0.1; done\n[ ! -e broken ]\n',
    "main.cpp": '#include <stdio.h>\nint main(int, char** words) { fputs(words[1], fopen("started", "w")); return 7; }\n',
    "packaging/lib/first_payment.sh": "echo first payment\n",
    "packaging/lib/hide_packages.py": "",  # hidden_packages_test.py covers it.
    # The sanitized tests must wait for their build in the background, and run even if that fails.
    "packaging/sanitize.sh": """if [ "$2" = --build-only ]; then sleep 1; touch sanitized; exit 1; fi
[ -e sanitized ] && rm sanitized && echo "$@" >>ran
exit "$(cat asan.code || echo 0)"
""",
    "backend/storage/log/log.h": "",
    "test.sh": 'echo "$1$INDOUBT_ROTATION" >>ran\necho "skipped: no server"\nexit "$(cat "$1.code" || echo 0)"\n',
    "resources/examples/accounts/node/package.json": "{}",
    "resources/examples/shop/package.json": "{}",
    "tests/service/http/package.json": "{}",
    "tests/service/http/linter/package.json": "{}",
    # The test installs nothing.
    "tools/dpkg-query": '#!/bin/sh\necho "$3" >>wanted\necho installed\n',
    "tools/micromamba": "#!/bin/sh\nexit 1\n",
    "tools/npm": "#!/bin/sh\n",
    "tools/apt-get": "#!/bin/sh\nexit 1\n",
}


class MiniatureTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            path = self.root / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o755)
        for name in ("CMakePresets.json", "packaging/run.sh", "packaging/test.sh", "packaging/lib/setup.sh", "packaging/lib/test_setup.sh",
                     "packaging/lib/test_summary.py"):
            shutil.copy(SOURCE / name, self.root / name)

    def bash(self, *words, display=""):
        environment = dict(os.environ, DISPLAY=display, WAYLAND_DISPLAY="", PATH=f"{self.root}/tools:{os.environ['PATH']}",
                           INDOUBT_TEST_SERVERS=str(self.root / "servers"))
        environment.pop("INDOUBT_ROTATION", None)
        return subprocess.run(["bash", *words], cwd=self.root, env=environment, capture_output=True, text=True)


class RunScriptTest(MiniatureTest):
    def run_script(self, display):
        return self.bash("packaging/run.sh", "--dark", display=display)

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


class TestScriptTest(MiniatureTest):
    def setUp(self):
        super().setUp()
        # RunScriptTest covers the estimate of the build time, which compiles samples with g++. CMake calls c++.
        (self.root / "tools/g++").symlink_to(shutil.which("true"))

    def lines(self, name):
        return sorted((self.root / name).read_text().split())

    def test_the_short_run_installs_no_server_and_says_what_it_left_out(self):
        result = self.bash("packaging/test.sh")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(self.lines("ran"), ["plain"])
        self.assertIn("faketime", self.lines("wanted"))
        self.assertNotRegex(" ".join(self.lines("wanted")), "postgresql|server|nginx|prometheus|chromium|jdk|npm")
        self.assertFalse((self.root / "build/release/node-example").exists())
        self.assertRegex(result.stdout, r"(Left out: 1 .*\n){5}1 passed, 0 failed, 0 skipped\n$")

    def test_a_skipped_test_is_reported_and_fails_only_a_strict_run(self):
        (self.root / "outside.code").write_text("77")
        result = self.bash("packaging/test.sh", "--all")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(self.lines("ran"), ["long", "outside", "plain", "sources"])
        self.assertTrue(result.stdout.endswith("Skipped: outside: no server\n3 passed, 0 failed, 1 skipped\n"), result.stdout)
        self.assertEqual(self.bash("packaging/test.sh", "--all", "--strict").returncode, 1)
        self.assertEqual(self.bash("packaging/test.sh", "--all", "--strict", "-E", "outside").returncode, 0)

    def test_a_failed_test_fails_the_run(self):
        (self.root / "plain.code").write_text("1")
        result = self.bash("packaging/test.sh")
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stdout, r"Failed: plain \(after \d+ s\)\n    skipped: no server\n.*\n0 passed, 1 failed, 0 skipped\n$")
        self.assertRegex(result.stdout, r"Time for each label.*\n( +\d+ s .*\n)+The slowest tests:\n +\d+ s  plain\n")

    def test_the_summary_repeats_the_failed_check_of_a_qt_test(self):
        (self.root / "test.sh").write_text('printf "PASS : a\\nFAIL!  : b\\n   Loc: [b.cpp(7)]\\n"\nseq 50\nexit 1\n')
        self.assertIn(" s)\n    FAIL!  : b\n       Loc: [b.cpp(7)]\nTo repeat", self.bash("packaging/test.sh").stdout)

    def ran_in(self, *options):
        (self.root / "ran").write_text("")
        result = self.bash("packaging/test.sh", *options)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.output = result.stdout
        return self.lines("ran")

    def commit(self, times):
        commit = "git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change"
        self.assertEqual(self.bash("-c", "git init -q" + f" && {commit}" * times).returncode, 0)

    def test_the_gate_takes_the_next_slice_with_every_tenth_commit(self):
        self.assertIn("no Git checkout with the whole history", self.bash("packaging/test.sh", "--gate").stderr)
        first = ["asan-engine", "long0", "outside0", "plain0", "sources0"]
        self.commit(9)
        self.assertEqual(self.ran_in("--gate", "--strict"), first)
        self.assertIn("To repeat it: packaging/test.sh --gate=0 --strict", self.output)
        self.commit(1)
        self.assertEqual(self.ran_in("--gate"), ["asan-engine", "nightly1", "outside1", "plain1", "sources1"])
        self.assertEqual(self.ran_in("--gate=0"), first)

    def test_a_sanitizer_report_fails_the_gate(self):
        (self.root / "asan.code").write_text("1")
        self.assertEqual(self.bash("packaging/test.sh", "--gate=0").returncode, 1)
        self.assertIn("asan-engine", self.lines("ran"))

    def test_the_sanitized_tests_can_be_built_without_running_them(self):
        shutil.copy(SOURCE / "packaging/sanitize.sh", self.root / "packaging")
        (self.root / "tools/clang++-22").symlink_to(shutil.which("c++"))
        (self.root / "tools/ld.lld").symlink_to(shutil.which("ld"))
        with open(self.root / "CMakeLists.txt", "a") as project:
            project.write("add_custom_target(asan-engine_tests touch built)\nset_tests_properties(plain PROPERTIES LABELS asan-engine)\n")
        (self.root / "ran").write_text("")
        for options, expected in ((["--build-only"], []), ([], ["plain"])):
            result = self.bash("packaging/sanitize.sh", "asan-engine", *options)
            self.assertEqual((result.returncode, self.lines("ran")), (0, expected), result.stdout + result.stderr)
            self.assertTrue((self.root / "build/asan/built").exists())

    def test_a_folder_has_the_tests_inside_it_and_around_it(self):
        self.assertEqual(self.ran_in("--folder=backend/storage/"), ["nightly", "outside", "plain"])
        self.assertEqual(self.ran_in("--folder=backend/storage/log"), ["nightly", "plain"])
        self.assertIn("a folder below backend or app", self.bash("packaging/test.sh", "--folder=backend/storag").stderr)


if __name__ == "__main__":
    unittest.main()
