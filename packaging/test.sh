#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds Release and runs every test except those labelled nightly or bench. Arguments go to ctest.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/lib/setup.sh"
source "$root/packaging/lib/test_servers.sh"
mkdir -p "$root/build"

packages+=(chromium fonts-liberation clang-format clang-tidy-22 mypy poppler-utils postgresql mariadb-server-core mariadb-client-core
  openssl default-jdk-headless libbtm-java libgeronimo-jta-1.2-spec-java libslf4j-java libpostgresql-jdbc-java libmariadb-java
  python3-psycopg2 python3-pymysql rabbitmq-server redis-server python3-pika python3-redis python3-confluent-kafka
  etcd-server etcd-client nginx nftables iproute2 faketime tzdata python3-zstandard python3-jsonschema python3-openpyxl python3-xlsxwriter)
packages+=(prometheus prometheus-alertmanager python3-aiosmtpd python3-seccomp patchelf)
command -v npm >/dev/null || packages+=(npm)  # Debian's package conflicts with other builds of Node.js.
install_packages
install_test_servers
install_node_example
configure_release -DINDOUBT_TESTS=ON -DINDOUBT_WERROR=ON
build_targets "the programs and the tests" 36 all

# Most tests wait, for disks, clocks and processes: twice as many as there are cores keep these busy.
at_once=$((2 * $(nproc)))
step "Tests ($at_once at a time; nightly and bench excluded)"
status=0
ctest --test-dir "$build" --parallel "$at_once" --label-exclude '^(nightly|bench)$' --output-on-failure --no-tests=error \
  --output-junit "$build/tests.xml" "$@" || status=$?

step "Summary"
total=$(grep -c '<testcase ' "$build/tests.xml" 2>/dev/null || true)
failed=$(grep -c '<failure ' "$build/tests.xml" 2>/dev/null || true)
note "${total:-0} test classes, ${failed:-0} failed, $((SECONDS - started)) s in all"
if [ "$status" -ne 0 ]; then
  note "failed tests are listed above; one alone: ctest --test-dir build/release --output-on-failure -R NAME"
fi
exit "$status"
