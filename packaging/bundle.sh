#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: packaging/bundle.sh [--from BUILD] [--output DIRECTORY]
# Installs what is missing, builds the three programs and packs them with their libraries into one relocatable archive.
#   --from BUILD        Pack this finished build. Nothing is installed or built.
#   --output DIRECTORY  Write the archive here instead of the build's packages directory.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"

from="" output=""
while [ $# -gt 0 ]; do
  case $1 in
    --from) from=${2:-} ;;
    --output) output=${2:-} ;;
    *) fail "unknown argument $1; see --help" ;;
  esac
  [ -n "${2:-}" ] || fail "$1 needs a directory"
  shift 2
done

if [ -n "$from" ]; then
  build=$from
else
  mkdir -p "$root/build"
  packages+=(patchelf)
  install_packages
  configure -DINDOUBT_TESTS=OFF -DINDOUBT_WERROR=OFF
  build_targets "the programs" indoubt indoubtd indoubtctl
fi
for file in CMakeCache.txt bin/indoubt bin/indoubtd bin/indoubtctl; do
  [ -f "$build/$file" ] || fail "$build is not a finished build: $file is missing"
done
command -v patchelf >/dev/null || fail "the package patchelf is not installed"
output=${output:-$build/packages}
mkdir -p "$output"

umask 022
name=indoubt-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")-linux-$(uname -m)
archive=$output/$name.tar.gz
stage=$(mktemp -d)
trap 'rm -rf "$stage" "$archive.part"' EXIT
bundle=$stage/$name

# add DIRECTORY FILE...: copies system files into the bundle, and remembers them for the licences.
origins=()
add() {
  install -D -m 644 -t "$bundle/$1" "${@:2}"
  origins+=("${@:2}")
}

# add_from PACKAGE PATTERN DIRECTORY: adds the files of a Debian package that match the pattern.
add_from() {
  local files
  mapfile -t files < <(dpkg-query -L "$1" | grep -E "$2")
  [ "${#files[@]}" -gt 0 ] || fail "no installed file of the package $1 matches $2"
  add "$3" "${files[@]}"
}

step "Programs and manual"
DESTDIR="" cmake --install "$build" --prefix "$bundle" --strip >/dev/null
rm -r "$bundle"/{lib/systemd,lib/sysusers.d,share/applications,share/metainfo}  # These integrate with the system, and only work at a fixed location.
mv "$bundle"/lib/indoubt/runtime/* "$bundle/lib"
rm -r "$bundle/lib/indoubt"
mkdir "$bundle/libexec"
mv "$bundle/bin/indoubt" "$bundle/libexec"
install "$root/packaging/bundle/indoubt.sh" "$bundle/bin/indoubt"
programs=("$bundle"/{libexec/indoubt,bin/indoubtd,bin/indoubtctl})

step "Plugins, translations and fonts"
qt_plugins=$(qmake6 -query QT_INSTALL_PLUGINS)
for plugin in platforms/libq{xcb,offscreen} platforminputcontexts/lib{compose,ibus}platforminputcontextplugin \
  iconengines/libqsvgicon imageformats/libqsvg printsupport/libcupsprintersupport; do
  add "lib/qt6/${plugin%/*}" "$qt_plugins/$plugin.so"
done
mariadb_plugins=$(mariadb_config --plugindir)
add lib/plugin "$mariadb_plugins"/*.so
modules=("${origins[@]}")
add_from qt6-translations-l10n '/qtbase_zh_CN\.qm$' share/qt6/translations
printf '[Paths]\nPrefix = ..\nPlugins = lib/qt6\nTranslations = share/qt6/translations\n' >"$bundle/libexec/qt.conf"
add_from fonts-inter '/Inter-[^/]*\.[ot]tf$' share/fonts
add_from fonts-jetbrains-mono '\.ttf$' share/fonts
add_from fonts-wqy-microhei '\.ttc$' share/fonts
cp "$root/packaging/bundle/fonts.conf" "$bundle/share"

step "Libraries"
# The compiler's directory may come before Debian's in the linker cache, and has copies of libraries such as libgomp.
needed=$(env -u LD_PRELOAD LD_LIBRARY_PATH="$bundle/lib:$(qmake6 -query QT_INSTALL_LIBS)" ldd "${programs[@]}" "${modules[@]}")
if grep 'not found' <<<"$needed"; then fail "the libraries above are missing"; fi
# The C runtime must match the system's loader and name service modules, so it is not bundled. The C++ library was installed above.
mapfile -t libraries < <(awk '$2 == "=>" && $1 !~ /^lib(c|m|mvec|dl|rt|pthread|resolv|util|gcc_s|stdc\+\+)\.so/ { print $3 }' <<<"$needed" | sort -u)
add lib "${libraries[@]}"
# A program's RPATH applies to all that it loads, except libraries with a path of their own. Unlike LD_LIBRARY_PATH, no child process inherits it.
patchelf --force-rpath --set-rpath "\$ORIGIN/../lib" "${programs[@]}"
find "$bundle/lib" -type f -exec patchelf --remove-rpath {} +
# Logging in to MySQL needs one of libmariadb's plugins, whose directory is compiled in. MARIADB_PLUGIN_DIR would also reach the system's
# own clients, so the path is replaced by a relative one, padded with slashes to the same length.
grep -qF "$mariadb_plugins" "$bundle/lib/libmariadb.so.3" || fail "libmariadb does not load its plugins from $mariadb_plugins"
relative=$(printf "\$ORIGIN%$((${#mariadb_plugins} - 7))s" plugin | tr ' ' /)
LC_ALL=C sed -i "s|$mariadb_plugins|$relative|" "$bundle/lib/libmariadb.so.3"

step "Licences"
licences=$bundle/share/doc/third-party
cp "$root/packaging/LICENSE" "$bundle"
install -D -m 644 -t "$licences/common-licenses" /usr/share/common-licenses/*
mapfile -t origins < <(realpath "${origins[@]}")
# dpkg knows some files below /lib and others below /usr/lib, so half of these queries fail.
owned=$(LC_ALL=C dpkg-query -S "${origins[@]}" "${origins[@]#/usr}" 2>/dev/null || true)
for file in "${origins[@]}"; do
  [[ $owned == *"${file#/usr}"* ]] || fail "the licence of $file is unknown, because it belongs to no Debian package"
done
mapfile -t owners < <(sed '/diversion /d; s/: .*//' <<<"$owned" | sort -u)
for package in "${owners[@]%:*}"; do
  install -D -m 644 "/usr/share/doc/$package/copyright" "$licences/$package/copyright"
done
{
  echo "These Debian packages supplied the libraries, plugins and fonts. Their source code is at the addresses shown."
  dpkg-query -W -f='${Package} https://snapshot.debian.org/package/${source:Package}/${source:Version}/\n' "${owners[@]}"
} >"$licences/packages.txt"

step "Archive"
tar -C "$stage" --sort=name --owner=0 --group=0 --numeric-owner --mode=a+rX,go-w -cz "$name" >"$archive.part"
mv "$archive.part" "$archive"
note "$archive ($(du -h "$archive" | cut -f1))"
