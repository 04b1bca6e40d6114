#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# From a fresh checkout on Debian 12 or 13 to the console on the bundled cluster. Arguments are passed on to the console.
# Without a display the console is not built, and the same first payment runs in the terminal.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
mkdir -p "$root/build"

install_packages
configure -DINDOUBT_TESTS=OFF -DINDOUBT_WERROR=OFF

if [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
  build_targets "indoubtd and indoubtctl" indoubtd indoubtctl
  step "No display (neither DISPLAY nor WAYLAND_DISPLAY is set): the first payment runs here, without the window"
  exec bash "$root/packaging/lib/first_payment.sh" "$build/bin"
fi

build_targets "the console" indoubt
step "Console"
note "indoubtd and indoubtctl are built in the background; the output is in $build.tools.log"
nice cmake --build "$build" --parallel "$(nproc)" --target indoubtd indoubtctl >"$build.tools.log" 2>&1 &
tools=$!
status=0
"$build/bin/indoubt" "$@" || status=$?
if kill -0 "$tools" 2>/dev/null; then
  note "Waiting for indoubtd and indoubtctl. Ctrl+C stops the build, and the next run continues it."
fi
wait "$tools" || fail "indoubtd and indoubtctl were not built; the compiler's message is in $build.tools.log"
exit "$status"
