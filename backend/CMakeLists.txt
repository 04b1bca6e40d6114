# SPDX-License-Identifier: GPL-3.0-or-later
# One static library per entry, named after the last part of its folder. ARROWS are the libraries that it may include. LAYERS are its
# sub-folders from the lowest to the highest: each may include only those before it. tests/architecture checks every include against this file.
# PART_OF only says with which library a folder is compiled. It permits no further includes.
indoubt_library(base   RUN_FAST LIBRARIES ${UTF8PROC_LINK_LIBRARIES} Threads::Threads PRIVATE_LIBRARIES absl::strings absl::str_format absl::time)
indoubt_library(events RUN_FAST ARROWS base)
indoubt_library(wire   RUN_FAST ARROWS messages events base)

# The commit protocols and the state of one node, without I/O.
indoubt_library(engine/commit  RUN_FAST ARROWS events base)
set_source_files_properties(${CMAKE_CURRENT_SOURCE_DIR}/engine/commit/registry.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # the checkers' tests link one of their own
indoubt_library(engine/ledger  RUN_FAST ARROWS events base)
indoubt_library(engine/ports   ARROWS events base)
indoubt_library(engine/runtime RUN_FAST ARROWS commit ledger ports events base LIBRARIES Threads::Threads OpenSSL::Crypto absl::flat_hash_map)

indoubt_library(net/security  COMPILE_SOON ARROWS base LIBRARIES OpenSSL::Crypto PRIVATE_LIBRARIES OpenSSL::SSL)
indoubt_library(net/hosts     PART_OF security ARROWS commit security base PRIVATE_LIBRARIES nlohmann_json::nlohmann_json fmt::fmt)
indoubt_library(net/transport ARROWS wire rpc ports security LIBRARIES Threads::Threads absl::synchronization)
indoubt_library(net/http      ARROWS rpcs transport rpc security base PRIVATE_LIBRARIES api_descriptors Boost::headers OpenSSL::SSL nlohmann_json::nlohmann_json)
target_compile_definitions(http PRIVATE BOOST_DISABLE_ASSERTS)  # Beast 1.74 has a wrong one about an empty chunked body.
indoubt_library(net/etcd      COMPILE_SOON ARROWS commit ports security PRIVATE_LIBRARIES transport etcd_messages fmt::fmt)

indoubt_library(payments/types ARROWS events base)

# What the events say about payments, accounts and nodes.
indoubt_library(view        RUN_FAST LAYERS fold queries store filter timeline audit export ARROWS types commit events ledger base)
indoubt_library(view/advice COMPILE_SOON ARROWS view commit events base)
indoubt_library(view/summary PART_OF view ARROWS types view events base)

# Business events for other systems, derived from the logs.
indoubt_library(messaging/outbox RUN_FAST ARROWS events base PRIVATE_LIBRARIES fmt::fmt)
indoubt_library(messaging/subscriptions COMPILE_SOON ARROWS outbox PRIVATE_LIBRARIES nlohmann_json::nlohmann_json)

indoubt_library(payments/clearing PART_OF advice ARROWS types view events base)
indoubt_library(payments/risk     RUN_FAST ARROWS types view events base)
indoubt_library(payments/workbook RUN_FAST ARROWS base LIBRARIES pugixml::pugixml PRIVATE_LIBRARIES PkgConfig::LIBZIP fmt::fmt)
indoubt_library(payments/files    COMPILE_SOON ARROWS workbook events base LIBRARIES pugixml::pugixml fmt::fmt)
indoubt_library(payments/statements PART_OF types ARROWS events base)
indoubt_library(payments/camt     ARROWS statements files view)

# What the operator API and its client share: the policy of each RPC, and the structs of requests and replies.
indoubt_library(rpcs COMPILE_SOON ARROWS events base)

indoubt_library(alerts/rules    ARROWS rpcs summary view hosts wire events base PRIVATE_LIBRARIES nlohmann_json::nlohmann_json)
indoubt_library(alerts/channels COMPILE_SOON ARROWS rules security events base
                PRIVATE_LIBRARIES CURL::libcurl PkgConfig::SYSTEMD nlohmann_json::nlohmann_json)

# Carries a subscription to its destination, in the command line or in the daemon.
indoubt_library(messaging/delivery PART_OF channels ARROWS channels outbox security base PRIVATE_LIBRARIES CURL::libcurl fmt::fmt)

# Prepared transactions in the users' own database servers.
indoubt_library(xa/databases COMPILE_SOON ARROWS security base
                PRIVATE_LIBRARIES OpenSSL::Crypto CURL::libcurl PkgConfig::LIBPQ PkgConfig::MARIADB nlohmann_json::nlohmann_json)
indoubt_library(xa/drill     PART_OF databases ARROWS databases security base)

# Accounts in a user's own service or database.
indoubt_library(accounts/adapter COMPILE_SOON ARROWS ports events base)
indoubt_library(accounts/remote  PART_OF adapter ARROWS adapter security PRIVATE_LIBRARIES transport accounts_messages)
indoubt_library(accounts/sql     ARROWS adapter databases LIBRARIES Threads::Threads)
indoubt_library(accounts/factory PART_OF adapter ARROWS remote sql adapter databases runtime)

indoubt_library(storage        LAYERS disk tables log history ARROWS ports wire events base
                LIBRARIES PkgConfig::SQLITE PkgConfig::ZSTD Threads::Threads)
indoubt_library(storage/read_model RUN_FAST ARROWS storage summary view wire LIBRARIES PkgConfig::ZSTD)
indoubt_library(storage/backup COMPILE_SOON ARROWS rules subscriptions storage runtime security)

# XA transactions across those servers, and the record of their decisions.
indoubt_library(xa/recovery COMPILE_SOON ARROWS databases storage view base)
indoubt_library(xa/takeover PART_OF recovery ARROWS recovery storage view)

# The operator API, and the composition root that connects it to nodes, disks and the network.
indoubt_library(service LAYERS hub host history accounts access payments actions settlement feed alerts convert grpc COLD accounts actions settlement alerts grpc
                ARROWS rpcs outbox delivery subscriptions clearing risk statements types rules channels summary advice view wire rpc transport http runtime storage read_model backup databases security LIBRARIES gRPC::grpc++_reflection
                PRIVATE_LIBRARIES nlohmann_json::nlohmann_json)
indoubt_library(cluster LAYERS config node repair examine history control xa COLD config repair examine history xa
                ARROWS hosts factory recovery databases service transport storage runtime)
indoubt_library(cluster/distributed LAYERS messages host gateway ARROWS cluster hosts etcd)

# What the console and the command line share.
indoubt_library(client/api    TARGET client COMPILE_SOON ARROWS rpcs outbox types risk statements rules summary view wire events base PRIVATE_LIBRARIES hosts rpc security transport
                nlohmann_json::nlohmann_json)
indoubt_library(client/batch  PART_OF client ARROWS client advice view events base)
indoubt_library(client/books  COMPILE_SOON ARROWS client camt files statements view)
indoubt_library(client/maintenance PART_OF books ARROWS client backup factory hosts)
indoubt_library(client/import PART_OF books ARROWS client files statements)
indoubt_library(client/securities PART_OF books ARROWS client files view)
indoubt_library(client/load   PART_OF books ARROWS client files)
indoubt_library(client/report PART_OF client ARROWS client batch advice statements summary databases view events base)

# Clients of message brokers. Only the command line links them.
indoubt_library(messaging/brokers COMPILE_SOON ARROWS delivery outbox security base PRIVATE_LIBRARIES PkgConfig::RDKAFKA PkgConfig::RABBITMQ ${HIREDIS_LINK_LIBRARIES} OpenSSL::SSL
                nlohmann_json::nlohmann_json)

indoubt_library(verify/checks     ARROWS events commit base)
indoubt_library(verify/simulation ARROWS outbox clearing types runtime wire view checks advice)

# Lessons on commit protocols, which run on the simulator.
indoubt_library(lessons/course COMPILE_SOON ARROWS simulation view wire PRIVATE_LIBRARIES lesson_messages lesson_files)
# The built-in course is one small generated file, so that editing a lesson compiles nothing else.
file(GLOB lesson_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/lessons/*.lesson.textproto)
set(embed_lessons ${PROJECT_SOURCE_DIR}/packaging/cmake/embed_lessons.cmake)
add_custom_command(OUTPUT lesson_files.cpp DEPENDS ${lesson_files} ${embed_lessons} VERBATIM
                   COMMAND ${CMAKE_COMMAND} "-Dfiles=${lesson_files}" -Doutput=lesson_files.cpp -P ${embed_lessons})
add_library(lesson_files STATIC ${CMAKE_CURRENT_BINARY_DIR}/lesson_files.cpp)
set_target_properties(lesson_files PROPERTIES UNITY_BUILD OFF)
target_compile_features(lesson_files PRIVATE cxx_std_23)
target_include_directories(lesson_files PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
indoubt_library(lessons/figure PART_OF course ARROWS course simulation view PRIVATE_LIBRARIES chinese_messages)
indoubt_library(lessons/classroom COMPILE_SOON ARROWS figure course security view PRIVATE_LIBRARIES classroom_assets PkgConfig::QRENCODE fmt::fmt)
add_library(classroom_assets STATIC)
target_compile_features(classroom_assets PRIVATE cxx_std_23)
foreach(kind css js)
  set(asset ${PROJECT_SOURCE_DIR}/resources/classroom/classroom.${kind})
  add_custom_command(OUTPUT classroom_${kind}.cpp DEPENDS ${asset} VERBATIM
                     COMMAND ${CMAKE_COMMAND} -Dfile=${asset} -Dscope=indoubt::lessons -Dname=classroom_${kind} -P ${PROJECT_SOURCE_DIR}/packaging/cmake/embed_file.cmake)
  target_sources(classroom_assets PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/classroom_${kind}.cpp)
endforeach()
# The command line exports Chinese lessons without Qt.
set(catalog ${PROJECT_SOURCE_DIR}/resources/i18n/messages_zh_CN.ts)
set(embed_catalog ${PROJECT_SOURCE_DIR}/packaging/cmake/embed_catalog.cmake)
add_custom_command(OUTPUT chinese_messages.cpp DEPENDS ${catalog} ${embed_catalog} VERBATIM
                   COMMAND ${CMAKE_COMMAND} -Dcatalog=${catalog} -Doutput=chinese_messages.cpp -P ${embed_catalog})
add_library(chinese_messages STATIC ${CMAKE_CURRENT_BINARY_DIR}/chinese_messages.cpp)
set_target_properties(chinese_messages PROPERTIES UNITY_BUILD OFF)
target_compile_features(chinese_messages PRIVATE cxx_std_23)
target_include_directories(chinese_messages PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
