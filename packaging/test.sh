#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: packaging/test.sh [--all | --gate[=ROTATION] | --folder=FOLDER] [--strict] [CTEST OPTION...]
# Installs what is missing, builds the programs and tests every layer. It needs no database server, broker, browser, JDK or npm.
# The next three options also install those. No system service is started or enabled.
#   --all            Also run the tests with real servers, the long simulations and the source checks.
#   --gate           Run what CI runs: the short tests, the source checks, the core, one slice of all other tests, and the engine's
#                    short tests under the sanitizers. The slice and the seeds change with every tenth commit. With the same
#                    commit checked out, ROTATION repeats an earlier run.
#   --folder=FOLDER  Run all tests of a source folder, such as backend/storage, including the very long ones.
#   --strict         Fail if a test is skipped or the compiler warns about a file that this run compiles, as CI does.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
source "$root/packaging/lib/test_setup.sh"

mode=short strict=false ctest_options=()
for argument in "$@"; do
  case $argument in
    --all) mode=all ;;
    --gate) mode=gate rotation=$(rotation_of_checkout) ;;
    --gate=*) mode=gate rotation=${argument#*=} ;;
    --folder | --folder=*) mode=folder folder=${argument#--folder=} ;;
    --strict) strict=true ;;
    *) ctest_options+=("$argument") ;;
  esac
done

target=all
case $mode in
  short) target=short_tests left_out='nightly|bench|outside|long|sources' ;;
  all) left_out='nightly|bench' ;;
  gate)
    [[ $rotation =~ ^(0|[1-9][0-9]{0,8})$ ]] || fail "the rotation must be a number, as in --gate=12"
    export INDOUBT_ROTATION=$rotation
    slice=slice-$((rotation % 8 + 1))
    area=asan-engine  # With a cold compiler cache, building another area would exceed the budget.
    packages+=("${sanitizer_packages[@]}")
    repeat="Gate: $slice and $area. To repeat it: packaging/test.sh --gate=$rotation$($strict && echo ' --strict' || true)"
    step "$repeat"
    left_out='bench|slice'
    ctest_options+=(--label-regex "^(short|sources|core|$slice)\$")
    ;;
  folder)
    folder=${folder%/}
    [[ $folder =~ ^((backend|app)(/[a-z_]+)*|packaging|resources/docs)$ && -d $root/$folder ]] ||
      fail "name packaging, resources/docs or a folder below backend or app, as in --folder=backend/storage"
    left_out=bench
    ctest_options+=(--label-regex "$(labels_of_folder "$folder")")
    ;;
esac

mkdir -p "$root/build"
if [ $mode = short ]; then install_for_short_tests; else install_for_all_tests; fi
configure -DINDOUBT_TESTS=ON -DINDOUBT_WERROR=$strict
build_targets "the programs and the tests" $target
[ $mode = short ] || hide_long_test_packages "$build/hidden"
if [ $mode = gate ]; then
  # This build gets only the processor time that the tests leave unused. If it fails, the second call below reports why.
  chrt --idle 0 bash "$root/packaging/sanitize.sh" "$area" --build-only &>/dev/null &
fi
# Many tests wait for disks, timers and processes, so it takes more than two tests for each core to keep the cores busy.
status=0
run_tests $((2 * $(nproc) + 2)) "$left_out" $strict "${ctest_options[@]}" || status=$?
if [ $mode = gate ]; then
  note "Waiting for the sanitized build."
  wait
  [ "$status" -ne 0 ] || INDOUBT_STRICT=$strict bash "$root/packaging/sanitize.sh" "$area" || status=$?
  step "$repeat"
fi
exit "$status"
