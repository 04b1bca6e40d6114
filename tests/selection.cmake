# SPDX-License-Identifier: GPL-3.0-or-later
# Which tests each command runs. The arguments are regular expressions for the names of tests.

# These need programs that only `packaging/test.sh --all` installs.
indoubt_label(outside
  "(accounts|brokers|sql|xa_window)\\..*" "etcd\\.(coordination|decision_store)_test"
  "xa\\.(attaching|drill|server_tls|servers|typed_passwords)_test" "xa\\.(bitronix|first_use|interruptions|psycopg)\\..*"
  "cli\\.(branches_.*|database_.*|xa_advice_test)"
  "hosts\\.(commands|client|backup|fence|guards|lease|operations|jepsen\\.short|model\\.short)" "growth\\.(move|hosts)"
  "remote\\.(example\\.node|database_check\\..*)" "compatibility\\.(databases|hosts)\\..*" "notifications\\.daemon" "access\\.metrics\\.daemon"
  "docs\\.(released\\.)?(build-a-shop|data-protection|install|payments-from-a-queue|publish-events|several-hosts|xa-recovery)"
  "monitoring\\..*" "recovery\\.snapshots\\..*"
  "http\\.(connect_client|linter|shop|webhook\\.cloudevents)" "lessons\\.html_export_test" "classroom\\.browser" "packaging\\.(bundle|completion|hidden_packages|package)_test")

# Without `--all`, test.sh leaves out the tests that take more than about five seconds, except a few that are central to their layer.
indoubt_label(long
  "simulation\\.(seeds_.*|explore_(advisor|blocking|family|paxos|reductions|scenarios|three_phase|watched))_test"
  "simulation\\.(live_parts|majority_ends_it|stuck_is_blocked|view_agrees|words_and_checks)_test" "view\\.(causes_life|simulated_fold)_test"
  "service\\.(alert_evaluator|payment_history)_test" "read_model\\.payment_table_test"
  "cluster\\.(backup|kill|kill_family|lost|past_causes|xa_host)_test"
  "cli\\.(accounts|alerts|audit|backup|duplicates|exact_target|help|import|import_accounts|many_payments|measure|one_key|operations)_test"
  "cli\\.(refund_keys|refused_orders|released_names|report_commands|restrictions|rule_commands|scheduled_commands|slow_past|totals)_test"
  "cli\\.(treasurer|usage)_test"
  "console\\.(.*_pictures|console_oracle|payment_states|desk_(approval|found|many|reminders)|feed_(invariants|past)|i18n_window|lab_teaching)_test"
  "console\\.(log_(past|sort)|money_waits|pay_file|securities|watch_history|working_day)_test"
  "console\\.shell_(approval_notifier|design|keys|language|notifications|report|room|typed_text)_test"
  "(model|recovery|intents|statements|workbook|mapping|securities|on_call|access)\\..*" "risk\\.(controls|daemon)" "series\\.(closing|loans|review|sums)" "forced\\.(closing|settlement|arrears)" "outbox\\.(stream_test|books\\.daemon)"
  "(subscriptions|http.*|caller_context)\\.daemon" "remote\\.(check|example\\.python)" "hosts\\.tls_link_test" "compatibility\\.release" "docs\\.command_reference"
  "packaging\\.(run_script|subproject)_test"
  # These executables take long to compile for the few tests that they have.
  "(external|external_accounts|formats|gateway|gateways|queued|standby|subscriptions)\\..*_test")

indoubt_label(sources "sources\\..*" "packaging\\.source_checks_test")

# Besides the short tests and the source checks, the gate always runs these. All others are in one of its slices.
indoubt_label(core
  "model\\.(service_model_test|controls_model_test|simulated_model_test|forced_keys|forced_results)" "forced\\.(closing|settlement|bulk)" "recovery\\.(known_faults|released_steps|sample)"
  "compatibility\\..*" "formats\\.older_data_test"
  "admission\\.daemon" "cluster\\.kill_test" "diagnosis\\.sample" "simulation\\.seeds_nightly_.*"
  "accounts\\.kills" "xa\\.psycopg\\.postgresql"
  "hosts\\.(jepsen|model)\\.short"
  "packaging\\.(bundle|hidden_packages)_test")

# The hashes of their names would put these simulations into the slices that need the most processor time.
indoubt_label(slice-3 "simulation\\.seeds_family_test")
indoubt_label(slice-5 "simulation\\.seeds_second_half_test")
indoubt_label(slice-6 "simulation\\.live_parts_test")
indoubt_label(slice-7 "simulation\\.seeds_first_half_test")
# Slice 7 has the most time to spare.
indoubt_label(slice-7 "hosts\\.model\\.unknown_account")

# `test.sh --folder` runs the tests in the matching folder of tests/, and these.
indoubt_label(backend/engine "(simulation|golden|external_accounts|queued|series)\\..*" "cluster\\.(kill|power).*")
indoubt_label(backend/storage "(formats|compatibility|recovery)\\..*" "cluster\\.(backup|kill|power|lost).*")
indoubt_label(backend/storage/backup ".*\\.backup(_test)?" "recovery\\.snapshots\\..*")
indoubt_label(backend/cluster/repair "recovery\\..*")
indoubt_label(backend/client "(cli|growth|mapping|securities|series|statements|workbook)\\..*" "files\\.tables")
indoubt_label(backend/service "(admission|model|forced)\\..*")
indoubt_label(backend/cluster/distributed "(hosts|growth)\\..*" ".*\\.(hosts|gateways)(\\..*)?")
indoubt_label(backend/messaging/subscriptions "subscriptions\\..*")
indoubt_label(backend/messaging/delivery "brokers\\..*" "http\\.(shop|webhook.*)")
indoubt_label(backend/net/etcd "hosts\\..*")
indoubt_label(backend/net/hosts "hosts\\..*")
indoubt_label(backend/net/http "(http|caller_context)\\..*")
indoubt_label(backend/net/transport "(cluster|hosts)\\..*")
indoubt_label(backend/rpcs "(access|api)\\..*")
indoubt_label(app/arguments "cli\\..*")
indoubt_label(app/daemon "cli\\..*")
indoubt_label(app/console "xa_window\\..*")
indoubt_label(packaging "(packaging|sources)\\..*")
indoubt_label(resources/docs "docs\\..*")
indoubt_label(resources/monitoring "monitoring\\..*")

# The gate runs the short tests of the first area under AddressSanitizer, and sanitize.sh runs all three.
set(engine "(base|events|wire|commit|ledger|runtime|view|storage|read_model)\\..*_test")
set(service "(service|standby|gateway|subscriptions|cluster|distributed|backup)\\..*_test")
indoubt_label(asan-engine ${engine})
indoubt_label(asan-service ${service})
indoubt_label(asan-console "console\\..*")
indoubt_label(asan ${engine} ${service} "console\\..*")
# ThreadSanitizer cannot follow the threads of gRPC, which Debian does not instrument.
indoubt_label(tsan "(base|runtime|channels|storage|read_model)\\..*" "view\\.snapshot_thread_test" "simulation\\.explore_two_cores_test"
  "service\\.(action_pipeline|alert_evaluator|authorisation_expiry|duplicate_detector|payment_admission|payment_history|settlement_orders|worker)_test")
