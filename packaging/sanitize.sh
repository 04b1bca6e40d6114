#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: packaging/sanitize.sh [asan|asan-AREA|tsan [--build-only | CTEST OPTION...]]
# Installs what is missing, then builds and runs tests under the sanitizers. Without an argument, it runs asan and tsan.
#   asan       The engine, storage, service, cluster and console tests under AddressSanitizer and UndefinedBehaviorSanitizer.
#   asan-AREA  The short ones among them in one area: engine, service or console.
#   tsan       The tests that use threads but neither gRPC nor a window, under ThreadSanitizer.
# With INDOUBT_STRICT=true, a skipped test is a failure.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
source "$root/packaging/lib/test_setup.sh"

case ${1:-} in
  "") labels=(asan tsan) ;;
  asan | asan-engine | asan-service | asan-console | tsan) labels=("$1") && shift ;;
  *) fail "unknown argument $1; see --help" ;;
esac

mkdir -p "$root/build"
packages+=("${sanitizer_packages[@]}")
install_for_short_tests
result=0
for label in "${labels[@]}"; do
  build=$root/build/${label%-*}
  left_out='nightly|bench|outside'
  [[ $label != asan-* ]] || left_out+='|long'
  # If the compiler changes, CMake forgets the preset's other settings, and would build without the sanitizer.
  grep -qs '^CMAKE_CXX_COMPILER:.*clang++-22$' "$build/CMakeCache.txt" || rm -rf "$build"
  configure
  build_targets "the tests for $label" "${label}_tests"
  [ "${1:-}" != --build-only ] || continue
  # The reports go to files, because a test does not always see the output or the exit code of a program that it starts.
  reports=$build/reports
  rm -rf "$reports"
  mkdir "$reports"
  export ASAN_OPTIONS="log_path='$reports/asan'" UBSAN_OPTIONS="log_path='$reports/ubsan':print_stacktrace=1"
  # ThreadSanitizer takes a test that has started a program with QProcess for a forked child.
  export TSAN_OPTIONS="log_path='$reports/tsan':die_after_fork=0:suppressions='$root/tests/support/tsan.suppressions'"
  run_tests "$(($(nproc) + 1))" "$left_out" "${INDOUBT_STRICT:-false}" --label-regex "^$label\$" "$@" || result=1
  if [ -n "$(ls -A "$reports")" ]; then
    grep -hE 'SUMMARY|runtime error' "$reports"/* | sort | uniq -c || true
    note "The sanitizers' reports are in $reports"
    result=1
  fi
done
exit "$result"
