#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: packaging/test.sh [--all] [--strict] [CTEST OPTION...]
# Installs what is missing, builds the programs and tests every layer. It needs no database server, broker, browser, JDK or npm.
#   --all     Also run the tests with real servers, the long simulations and the source checks. No system service is started or enabled.
#   --strict  Fail if a test is skipped or the compiler warns about a file that this run compiles, as CI does.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
source "$root/packaging/lib/test_setup.sh"

all=false strict=false ctest_options=()
for argument in "$@"; do
  case $argument in
    --all) all=true ;;
    --strict) strict=true ;;
    *) ctest_options+=("$argument") ;;
  esac
done

mkdir -p "$root/build"
if $all; then
  install_for_all_tests
  target=all left_out='nightly|bench'
else
  install_for_short_tests
  target=short_tests left_out='nightly|bench|outside|long|sources'
fi
configure -DINDOUBT_TESTS=ON -DINDOUBT_WERROR=$strict
build_targets "the programs and the tests" $target
# Many tests wait for disks, timers and processes, so twice as many tests as cores keep the cores busy.
run_tests $((2 * $(nproc))) "$left_out" $strict "${ctest_options[@]}"
