#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the bundled console with the bundled fonts and Qt plugins. The program finds its libraries through its RPATH.
set -eu
self=$(readlink -f -- "$0")
bundle=${self%/*/*}
export FONTCONFIG_FILE="$bundle/share/fonts.conf"
# The desktop's plugins belong to another build of Qt.
unset QT_PLUGIN_PATH QT_QPA_PLATFORM_PLUGIN_PATH
# On a Wayland desktop, the console uses XWayland.
case ${QT_QPA_PLATFORM:-} in wayland*) export QT_QPA_PLATFORM=xcb ;; esac
exec "$bundle/libexec/indoubt" "$@"
