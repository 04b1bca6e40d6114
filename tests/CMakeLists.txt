# SPDX-License-Identifier: GPL-3.0-or-later
# tests/ mirrors backend/ and app/. One executable per area, one ctest entry per test class:
# a file `foo_bar_test.cpp` declares the class FooBarTest and ends with INDOUBT_TEST(FooBarTest).
include(IndoubtTests)
include(selection.cmake)

set(script view/script.cpp view/script_outcomes.cpp)
set(hot base events ledger view runtime wire)
# The largest executables come first, so that they are compiled first.
if(INDOUBT_CONSOLE)
  # The benchmarks need the allocator of the real console.
  indoubt_tests(console GUI FOLDERS console xa_window
                HELPERS ${script} bench/postgres_servers.cpp alerts/channels/alert_server.cpp ../app/cli/lab/closed_loop.cpp
                LINK console_shell cluster simulation import load indoubt_allocator PkgConfig::HTTPLIB INLINES_FROM ${hot} checks simulation)
endif()
indoubt_tests(service
              FOLDERS service service/standby service/intents service/subscriptions service/gateway view/external cluster cluster/distributed
                      storage/backup alerts/rules alerts/channels net/etcd net/hosts accounts/remote
              HELPERS ${script} storage/power_model.cpp model/simulated/simulated_cluster.cpp ../app/cli/hosts/findings.cpp
              LINK distributed client batch simulation backup channels etcd remote transport accounts_messages fmt::fmt PkgConfig::HTTPLIB
                   PkgConfig::SYSTEMD
              INLINES_FROM ${hot} storage checks simulation)
indoubt_tests(client
              FOLDERS cli client/api client/gateways client/batch client/report client/import client/load payments/files xa accounts/sql
              HELPERS ../app/cli/accounts/account_bookings.cpp ../app/cli/admin/audit_rows.cpp ../app/cli/common/payments_at.cpp
                      ../app/cli/common/json.cpp ../app/cli/common/server_names.cpp
              LINK cluster client batch report import load files databases drill recovery takeover sql hosts transport INLINES_FROM ${hot} storage)
indoubt_tests(engine
              FOLDERS base events wire engine/commit engine/ledger engine/runtime payments/types payments/clearing payments/risk view storage
                      storage/read_model formats
              LINK simulation risk storage read_model INLINES_FROM ${hot} storage checks simulation)
indoubt_tests(simulation
              FOLDERS verify/simulation verify/external_accounts verify/queued outbox golden payments/series lessons/course lessons/figure lessons/classroom
              LINK simulation course figure classroom indoubt_allocator INLINES_FROM ${hot} checks simulation)
# These replace a function of the product or of the C library, so they cannot share an executable with the others.
indoubt_tests(checks FOLDERS verify/checks LINK checks simulation INLINES_FROM ${hot} checks simulation)
indoubt_tests(project FOLDERS architecture packaging net/security LINK checks view security)
indoubt_tests(bench FOLDERS bench LINK sql transport rpc PkgConfig::LIBPQ fmt::fmt)
if(INDOUBT_CONSOLE)
  indoubt_require_all_classes()
endif()

# Programs that the scripts start.
add_executable(simulated_daemon model/simulated/main.cpp model/simulated/simulated_cluster.cpp)
target_link_libraries(simulated_daemon PRIVATE cluster simulation indoubt_allocator)
add_executable(history_generator bench/history/generator.cpp)
target_link_libraries(history_generator PRIVATE cluster)
add_executable(bench_load bench/hosts/load.cpp bench/decision_log.cpp bench/postgres_servers.cpp bench/postgres_transfers.cpp
               ${PROJECT_SOURCE_DIR}/app/cli/lab/closed_loop.cpp)
set_target_properties(bench_load PROPERTIES UNITY_BUILD OFF)
target_link_libraries(bench_load PRIVATE client load Qt6::Core PkgConfig::LIBPQ fmt::fmt)
foreach(program simulated_daemon history_generator bench_load)
  target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR}/tests ${PROJECT_SOURCE_DIR}/app)
  target_compile_definitions(${program} PRIVATE INDOUBT_ENGLISH_ONLY)
  target_link_libraries(${program} PRIVATE indoubt_settings)
endforeach()

include(scripts.cmake)
indoubt_slices(8)  # packaging/test.sh has the same number.
set(programs PROGRAMS indoubtd indoubtctl indoubt)
indoubt_test_target(short_tests WITH short ${programs})
indoubt_test_target(asan_tests WITH asan ${programs})
indoubt_test_target(tsan_tests WITH tsan)
indoubt_test_target(asan-engine_tests WITH asan-engine short)
indoubt_test_target(asan-service_tests WITH asan-service short PROGRAMS indoubtd indoubtctl)
indoubt_test_target(asan-console_tests WITH asan-console short ${programs})
if(INDOUBT_FUZZ)
  add_subdirectory(fuzz)
endif()
