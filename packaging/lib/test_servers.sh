# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by test.sh after setup.sh: installs the database servers that Debian 12 lacks. A failure only makes their tests skip.
# shellcheck shell=bash

install_test_servers() {
  # The same directory as in tests/xa/server_kinds.h. Root's tests run PostgreSQL as the user postgres, who cannot read root's home.
  local cache=${XDG_CACHE_HOME:-$HOME/.cache} server name directory
  [ "$(id -u)" -ne 0 ] || cache=/var/cache
  export INDOUBT_TEST_SERVERS=${INDOUBT_TEST_SERVERS:-$cache/indoubt-test-servers}
  step "Database servers from conda-forge ($INDOUBT_TEST_SERVERS)"
  for server in mysql-8:mysql-server=8 mysql-9:mysql-server=9 postgresql-18:postgresql=18; do
    name=${server%%:*}
    directory=$INDOUBT_TEST_SERVERS/$name
    if [ -x "$directory/bin/mysqld" ] || [ -x "$directory/bin/postgres" ]; then
      note "$name is installed"
    elif ! command -v micromamba >/dev/null; then
      note "$name is missing and there is no micromamba to install it; its tests are skipped"
    elif [ -e "$directory" ]; then
      note "$directory holds no server; remove it to install $name again. Its tests are skipped"
    elif (umask 022 && timeout 600 micromamba create -y -q -p "$directory" --override-channels -c conda-forge "${server#*:}"); then
      note "$name was installed"
    else
      rm -rf "$directory"
      note "$name could not be installed; its tests are skipped"
    fi
  done
}

# The dependencies of the Node.js example go into the build directory. Unlike the servers above, they are required.
install_node_example() {
  local manifest=$root/resources/examples/accounts/node/package.json directory=$build/node-example
  step "Dependencies of the Node.js example ($directory)"
  if ! cmp -s "$manifest" "$directory/installed.json"; then
    mkdir -p "$directory"
    cp "$manifest" "$directory"
    (cd "$directory" && npm install --ignore-scripts --no-audit --no-fund) || fail "npm could not install them; is the network up?"
    cp "$manifest" "$directory/installed.json"
  fi
  note "they are installed"
}
