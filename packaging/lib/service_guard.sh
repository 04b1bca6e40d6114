#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Stands in for the commands through which Debian packages start and enable services. install_packages.sh links it under their names in the
# first directory of dpkg's PATH. Queries and bookkeeping are passed on to the real command.
set -eu
name=${0##*/}
guards=${0%/*}
PATH=${PATH#*"$guards":}

# A package that was removed but not purged still has its old links, which would enable the service again.
was_removed() { grep -qxF "${DPKG_MAINTSCRIPT_PACKAGE:-}" "$guards/removed"; }

case "$name $* " in
  "invoke-rc.d "*" status ") ;;
  "invoke-rc.d "* | "deb-systemd-invoke "*) exit 0 ;;
  # An enabled postgresql.service would start the new cluster at the next boot.
  "pg_createcluster "*) exit 0 ;;
  "systemctl "*)
    for word; do
      case $word in start | stop | kill | reload | *restart | enable | reenable | disable | preset | preset-all) exit 0 ;; esac
    done ;;
  "update-rc.d "*" defaults "*)
    if was_removed; then update-rc.d -f "$1" remove; fi
    set -- "$1" defaults-disabled ;;
  "deb-systemd-helper enable "*)
    shift
    if was_removed && [ ! -e "${DPKG_ROOT:-}/etc/systemd/system/$1" ]; then deb-systemd-helper disable "$@"; fi
    # This records the links without creating them, so later upgrades leave the unit disabled too.
    set -- update-state "$@" ;;
esac
exec "$name" "$@"
