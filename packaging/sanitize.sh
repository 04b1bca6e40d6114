#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: packaging/sanitize.sh [asan|tsan [CTEST OPTION...]]
# Installs what is missing, then builds and runs tests under the sanitizers. Without an argument, it runs both presets.
#   asan  The service, cluster, storage and console tests under AddressSanitizer and UndefinedBehaviorSanitizer.
#   tsan  The tests that use threads but neither gRPC nor a window, under ThreadSanitizer.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
source "$root/packaging/lib/test_setup.sh"

case ${1:-} in
  "") presets=(asan tsan) ;;
  asan | tsan) presets=("$1") && shift ;;
  *) fail "unknown argument $1; see --help" ;;
esac

mkdir -p "$root/build"
install_for_short_tests
result=0
for preset in "${presets[@]}"; do
  build=$root/build/$preset
  configure
  build_targets "the tests for $preset" "${preset}_tests"
  # The reports go to files, because a test does not always see the output or the exit code of a program that it starts.
  reports=$build/reports
  rm -rf "$reports"
  mkdir "$reports"
  export ASAN_OPTIONS="log_path='$reports/asan'" UBSAN_OPTIONS="log_path='$reports/ubsan':print_stacktrace=1"
  # ThreadSanitizer takes a test that has started a program with QProcess for a forked child.
  export TSAN_OPTIONS="log_path='$reports/tsan':die_after_fork=0:suppressions='$root/tests/support/tsan.suppressions'"
  run_tests "$(nproc)" 'nightly|bench|outside' false --label-regex "^$preset\$" "$@" || result=1
  if [ -n "$(ls -A "$reports")" ]; then
    grep -hE 'SUMMARY|runtime error' "$reports"/* | sort | uniq -c || true
    note "The sanitizers' reports are in $reports"
    result=1
  fi
done
exit "$result"
