# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by test.sh and sanitize.sh after setup.sh: installs what the tests need, and runs them.
# shellcheck shell=bash

build_packages=("${packages[@]}")
sanitizer_packages=(clang-22 libclang-rt-22-dev lld-22 llvm-22)

# None of these packages has a system service.
short_test_packages=(curl dbus-daemon faketime openssl poppler-utils python3-jsonschema python3-openpyxl python3-xlsxwriter python3-zstandard strace)
long_test_packages=(
  postgresql pgbouncer mariadb-server-core mariadb-client galera-4 python3-psycopg2 python3-pymysql
  default-jdk-headless libbtm-java libgeronimo-jta-1.2-spec-java libslf4j-java libpostgresql-jdbc-java libmariadb-java
  rabbitmq-server redis-server python3-pika python3-redis python3-confluent-kafka
  etcd-server etcd-client nginx haproxy nftables iproute2
  drbd-utils pacemaker pacemaker-cli-utils pcs resource-agents systemd
  prometheus prometheus-alertmanager python3-aiosmtpd python3-seccomp python3-yaml restic
  chromium chromium-driver python3-selenium zbar-tools fonts-liberation
  git clang-format clang-tidy-22 mypy
  desktop-file-utils dpkg-dev fish lintian man-db patchelf zsh
)

install_for_short_tests() {
  packages+=("${short_test_packages[@]}")
  install_packages
}

install_for_all_tests() {
  require_version node 26
  packages+=("${long_test_packages[@]}")
  install_for_short_tests
  install_test_servers
  install_node_packages resources/examples/accounts/node node-example
  install_node_packages tests/service/http connect-client
  install_node_packages tests/service/http/linter openapi-linter
  install_node_packages resources/examples/shop shop-example
}

# hide_long_test_packages DIRECTORY: the short tests will run without the programs and Python modules that only install_for_all_tests brings.
hide_long_test_packages() {
  if [ "$(id -u)" -ne 0 ]; then
    note "Only root can check that the short tests need none of the packages of the other tests."
    return
  fi
  rm -rf "$1"
  /usr/bin/python3 "$root/packaging/lib/hide_packages.py" "$1" "${build_packages[*]} ${short_test_packages[*]}" "${long_test_packages[*]}"
  export INDOUBT_HIDDEN=$1
}

# Installs the servers that Debian 12 lacks. A failure only makes their tests skip.
install_test_servers() {
  # The same directory as in tests/xa/server_kinds.h. Root's tests run PostgreSQL as the user postgres, who cannot read root's home.
  local cache=${XDG_CACHE_HOME:-$HOME/.cache} server name directory wanted
  [ "$(id -u)" -ne 0 ] || cache=/var/cache
  export INDOUBT_TEST_SERVERS=${INDOUBT_TEST_SERVERS:-$cache/indoubt-test-servers}
  step "Servers from conda-forge ($INDOUBT_TEST_SERVERS)"
  for server in mysql-8:mysql-server=8 mysql-9:mysql-server=9 postgresql-18:postgresql=18 'flink:apache-flink-libraries=2.2 openjdk=17'; do
    name=${server%%:*}
    directory=$INDOUBT_TEST_SERVERS/$name
    read -ra wanted <<<"${server#*:}"
    if [ -x "$directory/bin/mysqld" ] || [ -x "$directory/bin/postgres" ] || [ -x "$directory/bin/java" ]; then
      note "$name is installed"
    elif ! command -v micromamba >/dev/null; then
      note "$name is missing and there is no micromamba to install it; its tests are skipped"
    elif [ -e "$directory" ]; then
      note "$directory holds no server; remove it to install $name again. Its tests are skipped"
    elif (umask 022 && timeout 600 micromamba create -y -q -p "$directory" --override-channels -c conda-forge "${wanted[@]}"); then
      note "$name was installed"
    else
      rm -rf "$directory"
      note "$name could not be installed; its tests are skipped"
    fi
  done
}

# install_node_packages SOURCE NAME: installs the dependencies of SOURCE/package.json in the build directory. Unlike the servers above, they
# are required.
install_node_packages() {
  local manifest=$root/$1/package.json directory=$build/$2
  step "Node.js packages for $1 ($directory)"
  if ! cmp -s "$manifest" "$directory/installed.json"; then
    mkdir -p "$directory"
    cp "$manifest" "$directory"
    (cd "$directory" && npm install --ignore-scripts --no-audit --no-fund) || fail "npm could not install them; is the network up?"
    cp "$manifest" "$directory/installed.json"
  fi
  note "they are installed"
}

# Prints a number that grows with every tenth commit, so that a small fix is tested like the commit that it follows.
rotation_of_checkout() {
  [ "$(git -C "$root" rev-parse --is-shallow-repository 2>/dev/null)" = false ] ||
    fail "the gate counts the commits, but this is no Git checkout with the whole history; give it a number, as in --gate=12"
  echo $(($(git -C "$root" rev-list --count HEAD) / 10))
}

# labels_of_folder FOLDER: prints a regular expression for the labels of that source folder, of those inside it and of those around it.
labels_of_folder() {
  local folder=$1 labels="$1(/.*)?"
  while [[ $folder == */* ]]; do
    folder=${folder%/*}
    labels+="|$folder"
  done
  echo "^($labels)\$"
}

# run_tests AT_ONCE LEFT_OUT STRICT [CTEST OPTION...]: runs the tests of the build that have none of the labels LEFT_OUT, such as "a|b". If
# STRICT is true, a skipped test counts as a failure.
run_tests() {
  local at_once=$1 left_out=$2 strict=$3 status=0
  shift 3
  step "Tests ($at_once at a time)"
  rm -f "$build/tests.xml"
  ctest --test-dir "$build" --parallel "$at_once" --label-exclude "^($left_out)\$" --output-on-failure --no-tests=error --no-label-summary \
    --output-junit "$build/tests.xml" --test-output-truncation middle "$@" || status=$?
  step "Summary"
  /usr/bin/python3 "$root/packaging/lib/test_summary.py" "$build" "$left_out" "$strict" || status=$?
  return "$status"
}
