# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by the scripts in packaging: installs packages, configures and builds. Every step can be repeated, and does only what is missing.
# shellcheck shell=bash

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
build="$root/build/release"
started=$SECONDS

# Whoever asks what a script does is told, before anything is installed or built.
for argument in "$@"; do
  case "$argument" in
    -h | --help) sed -n '3,/^[^#]/s/^# //p' "$0"; exit 0 ;;
  esac
done

step() { printf '\n\033[1m[%3d s] %s\033[0m\n' "$((SECONDS - started))" "$*"; }
note() { printf '        %s\n' "$*"; }
fail() { printf '\nCannot go on: %s\n' "$*" >&2; exit 1; }

# What packaging/cmake/IndoubtPackages.cmake looks for, the build tools that Debian 12 has in a suitable version, the console's fonts and Qt's own
# words in Chinese, and what the tests use (Python runs the examples in the manual).
packages=(
  binutils libc6-dev ninja-build pkgconf ccache
  qt6-base-dev qt6-svg-dev qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools libqcustomplot-dev
  libgrpc++-dev libprotobuf-dev protobuf-compiler protobuf-compiler-grpc
  libsqlite3-dev libzstd-dev libutf8proc-dev libgoogle-perftools-dev libssl-dev libpugixml-dev libfmt-dev libspdlog-dev libcli11-dev nlohmann-json3-dev
  libcurl4-openssl-dev libsystemd-dev libcpp-httplib-dev libpq-dev libmariadb-dev librdkafka-dev librabbitmq-dev libhiredis-dev libzip-dev
  libboost-dev libqrencode-dev python3-grpcio tzdata
  fonts-inter fonts-jetbrains-mono fonts-wqy-microhei fontconfig qt6-translations-l10n
)

missing_packages() {
  local name
  for name in "${packages[@]}"; do
    dpkg-query -W -f='${db:Status-Status}\n' "$name" 2>/dev/null | grep -qx installed || printf '%s\n' "$name"
  done
}

# require_version PROGRAM VERSION: Debian 12 has only older versions of these programs, so they are not installed for the user.
require_version() {
  local found
  found=$("$1" --version 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1) || true
  [ -n "$found" ] && printf '%s\n' "$2" "$found" | sort -C -V ||
    fail "$1 $2 or later must be on the PATH, but ${found:+version }${found:-none} was found"
}

install_packages() {
  require_version cmake 4.4
  require_version "${CXX:-c++}" 16
  step "Packages"
  command -v apt-get >/dev/null || fail "this script installs Debian packages and found no apt-get; on another system install: ${packages[*]}"
  local missing
  mapfile -t missing < <(missing_packages)
  if [ "${#missing[@]}" -eq 0 ]; then
    note "all ${#packages[@]} are installed"
    return
  fi
  local as_root=()
  if [ "$(id -u)" -ne 0 ]; then
    command -v sudo >/dev/null || fail "these packages are missing, and installing them needs root or sudo: ${missing[*]}"
    as_root=(sudo)
  fi
  note "to install: ${missing[*]}"
  "${as_root[@]}" bash "$root/packaging/lib/install_packages.sh" "${missing[@]}" ||
    fail "the installation failed or was interrupted; see the messages above, then run this script again"
}

# configure [CMAKE OPTION...]: the name of the build directory is that of its preset.
configure() {
  step "Configure ($build)"
  (cd "$root" && cmake --preset "${build##*/}" "$@") >"$build.configure.log" 2>&1 || {
    tail -n 40 "$build.configure.log" >&2
    fail "CMake stopped; the whole output is in $build.configure.log"
  }
}

# Prints the processor time that the missing object files of the targets need, as a multiple of the time for the sample in
# sample_milliseconds. That time is mostly proportional to the size of the sources.
missing_work() {
  local commands object unit members files=0 bytes=0
  commands=$(ninja -C "$build" -t commands "$@")
  while read -r object; do
    [ ! -e "$build/$object" ] || continue
    files=$((files + 1))
    if [[ $object == */Unity/unity_* ]]; then
      bytes=$((bytes + $(sed -n 's/^#include "\(.*\)"$/\1/p' "$build/${object%.o}" | xargs -d '\n' cat 2>/dev/null | wc -c)))
    fi
  done < <(sed -n 's/.* -o \([^ ]*\.o\) -c .*/\1/p' <<<"$commands")
  while read -r unit members; do  # The units of the tests are written during the build.
    [ -e "$unit" ] || bytes=$((bytes + $(xargs cat <<<"$members" 2>/dev/null | wc -c)))
  done < <(sed -n 's/.*test_unit\.py"\? //p' <<<"$commands")
  echo $((3 * files + bytes / 11000))
}

# Measures the speed of this machine: compiles a sample on all cores at once, and prints the milliseconds that it took.
sample_milliseconds() {
  local began=${EPOCHREALTIME/[.,]/} compilers=()
  for _ in $(seq "$(nproc)"); do
    g++ -std=c++23 -O1 -x c++ -c -o /dev/null - <<<$'#include <future>\nauto sample = std::async([] {});' &
    compilers+=($!)
  done
  wait "${compilers[@]}"
  echo $(((${EPOCHREALTIME/[.,]/} - began) / 1000))
}

# build_targets WHAT TARGET...
build_targets() {
  local what=$1 work jobs
  shift
  jobs=$(nproc)
  step "Build $what ($jobs jobs)"
  work=$(missing_work "$@")
  if [ "$work" -eq 0 ]; then
    note "Only what has changed since the last build is compiled."
  elif [ "${build##*/}" = release ]; then
    # The first sample also reads the headers from the disk, and an installation may still be writing, so the fastest one counts.
    local sample
    sample=$(for _ in 1 2 3 4; do sample_milliseconds; done | sort -n | sed -n 1p)
    # The longest file is about a tenth of the work, so more than ten cores do not help.
    local minutes=$(((work * sample / (jobs < 10 ? jobs : 10) + 30000) / 60000))
    note "This takes about $((minutes > 2 ? minutes : 2)) minutes, or less if ccache has seen these files."
  fi
  cmake --build "$build" --parallel "$jobs" --target "$@" || fail "the build stopped; the compiler's message is above"
}
