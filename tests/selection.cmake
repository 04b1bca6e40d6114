# SPDX-License-Identifier: GPL-3.0-or-later
# Which tests each command runs. The arguments are regular expressions for the names of tests.

# These need programs that only `packaging/test.sh --all` installs.
indoubt_label(outside
  "accounts\\..*" "brokers\\..*" "sql\\..*" "xa_window\\..*" "xa\\..*" "etcd\\..*"
  "hosts\\.(commands|client|backup|fence|lease|operations|guards|jepsen\\.short)"
  "remote\\.(example\\.node|database_check\\..*)" "compatibility\\.(databases|hosts)" "notifications\\.daemon" "access\\.metrics\\.daemon"
  "cli\\.(database_nodes|database_passwords|xa_advice)_test" "lessons\\.html_export_test" "packaging\\.(completion|package)_test")

# These take too long for `packaging/test.sh` without `--all`.
indoubt_label(long "simulation\\.seeds_.*")

indoubt_label(asan "(service|standby|gateway|cluster|distributed|storage|backup|read_model|console)\\..*" "subscriptions\\..*_test")
indoubt_label(tsan "(base|events|commit|ledger|runtime|view|rules|types|clearing|checks|storage|read_model|golden)\\..*")

indoubt_test_target(short_tests WITHOUT nightly bench outside long sources)
indoubt_test_target(asan_tests WITH asan WITHOUT nightly bench outside)
indoubt_test_target(tsan_tests WITH tsan WITHOUT nightly bench outside)
add_dependencies(short_tests indoubtd indoubtctl)
add_dependencies(asan_tests indoubtd indoubtctl)
if(INDOUBT_CONSOLE)
  add_dependencies(short_tests indoubt)
  add_dependencies(asan_tests indoubt)
endif()
