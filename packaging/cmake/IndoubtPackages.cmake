# SPDX-License-Identifier: GPL-3.0-or-later
# Every foreign library, found once. Debian 12 ships no Protobuf CMake config: module mode first, then gRPC.
find_package(Threads REQUIRED)
find_package(Protobuf REQUIRED MODULE)
find_package(gRPC CONFIG REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(fmt CONFIG REQUIRED)
find_package(spdlog CONFIG REQUIRED)
find_package(CLI11 CONFIG REQUIRED)
find_package(nlohmann_json CONFIG REQUIRED)
find_package(pugixml CONFIG REQUIRED)
find_package(OpenSSL REQUIRED)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)
find_package(CURL REQUIRED)
pkg_check_modules(SYSTEMD REQUIRED IMPORTED_TARGET libsystemd)
find_package(Boost 1.74 CONFIG REQUIRED)  # only the headers of Asio and Beast
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(MARIADB REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka)
pkg_check_modules(RABBITMQ REQUIRED IMPORTED_TARGET librabbitmq)
pkg_check_modules(HIREDIS REQUIRED hiredis)  # Linked by its path, because its flags invalidate the precompiled headers.
pkg_check_modules(UTF8PROC REQUIRED libutf8proc)  # linked by its path: its flags would reach every file
# The programs' allocator: events are made on one thread and freed on another, which glibc's arenas serve badly (measured: a fifth more
# payments per second). Sanitizers bring an allocator of their own.
add_library(indoubt_allocator INTERFACE)
if(NOT INDOUBT_SANITIZE)
  pkg_check_modules(TCMALLOC REQUIRED IMPORTED_TARGET libtcmalloc_minimal)
  target_link_libraries(indoubt_allocator INTERFACE PkgConfig::TCMALLOC)
endif()
if(INDOUBT_TESTS)
  pkg_check_modules(HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)
endif()
if(INDOUBT_CONSOLE OR INDOUBT_TESTS)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Test)
endif()
if(INDOUBT_CONSOLE)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Widgets PrintSupport Svg LinguistTools)
  find_package(QCustomPlotQt6 CONFIG REQUIRED)
endif()
# moc reads every header that a file includes, a second each, and writes the same without them (and moc 6.4 cannot parse libstdc++'s
# <concepts>). So AUTOMOC starts it through a few lines of shell that leave the include paths out.
if(TARGET Qt6::moc)
  get_target_property(moc Qt6::moc LOCATION)
  set(INDOUBT_MOC ${PROJECT_BINARY_DIR}/moc_alone)
  configure_file(${PROJECT_SOURCE_DIR}/packaging/cmake/moc_alone.sh.in ${INDOUBT_MOC} @ONLY FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
endif()
