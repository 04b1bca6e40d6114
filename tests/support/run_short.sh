#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: run_short.sh COMMAND...
# Runs a short test. If INDOUBT_HIDDEN names an overlay from packaging/lib/hide_packages.py, the test cannot find what only the longer modes
# install. The mounts are in a private namespace, so no other process is affected.
[ -n "${INDOUBT_HIDDEN:-}" ] || exec "$@"
export INDOUBT_TEST_SERVERS=/nonexistent
exec unshare --mount sh -ec '
  (cd "$INDOUBT_HIDDEN" && for part in $(ls); do mount --no-mtab -t overlay -o "lowerdir=$part:/usr/$part" overlay "/usr/$part"; done)
  exec "$@"' sh "$@"
