#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Run as root by setup.sh: installs the named Debian packages without starting, enabling, restarting or removing a system service.
# Only the PATH of this one installation is changed. There is no policy-rc.d or other system setting to restore afterwards.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
system_path=/usr/sbin:/usr/bin:/sbin:/bin
apt_install=(apt-get -q install -y --no-install-recommends --no-remove -o DPkg::Options::=--force-confold)

# /tmp and /run may be mounted noexec, and the shell would then silently pass over the guards.
guards=$(mktemp -d /var/lib/indoubt-install.XXXXXX)
trap 'rm -rf "$guards"' EXIT
install "$(dirname "${BASH_SOURCE[0]}")/service_guard.sh" "$guards/guard"
for name in invoke-rc.d update-rc.d deb-systemd-invoke deb-systemd-helper pg_createcluster; do ln -s guard "$guards/$name"; done
if command -v systemctl >/dev/null; then ln -s guard "$guards/systemctl"; fi
dpkg-query -W -f='${db:Status-Status} ${Package}\n' | sed -n 's/^config-files //p' >"$guards/removed"

# Runs a command to its end, even after Ctrl+C or the loss of the terminal, and only then obeys the signal. If dpkg stopped halfway, the next
# use of apt would configure the remaining packages without the guards.
uninterrupted() {
  local interrupted=0 status=0 worker
  trap 'interrupted=1' INT TERM HUP QUIT
  : >"$guards/log"
  (
    trap '' INT TERM HUP QUIT
    setsid --wait env --default-signal "$@" </dev/null >>"$guards/log" 2>&1 &
    worker=$!
    tail -n +1 -f --pid="$worker" "$guards/log" || true
    wait "$worker"
  ) || status=$?
  trap - INT TERM HUP QUIT
  [ "$interrupted" -eq 0 ] || exit 130
  return "$status"
}

# apt refuses to work after a crash of dpkg until this has run. It then repairs or reports whatever fails here.
if [ -n "$(ls -A /var/lib/dpkg/updates)" ]; then
  uninterrupted env PATH="$guards:$system_path" dpkg --force-confold --configure --pending || true
fi
apt-get -q update
"${apt_install[@]}" --download-only "$@"
echo "Installing with services disabled. Ctrl+C takes effect when this step has finished."
uninterrupted "${apt_install[@]}" -o DPkg::Path="$guards:$system_path" -o DPkg::Use-Pty=0 "$@"
