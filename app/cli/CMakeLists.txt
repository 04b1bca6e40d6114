# SPDX-License-Identifier: GPL-3.0-or-later
# LAYERS are as in backend/CMakeLists.txt.
indoubt_sources(. LAYERS common accounts payments tx admin xa hosts lab participant feed help)
list(FILTER sources INCLUDE REGEX "\\.cpp$")
add_executable(indoubtctl ${sources})
target_include_directories(indoubtctl PRIVATE ${PROJECT_SOURCE_DIR}/app)
target_compile_definitions(indoubtctl PRIVATE INDOUBT_ENGLISH_ONLY)  # base/text.h
target_link_libraries(indoubtctl PRIVATE types client books securities maintenance batch report databases drill recovery takeover backup brokers delivery factory camt import load security hosts etcd http classroom figure course simulation checks advice arguments indoubt_version indoubt_settings indoubt_compile_soon indoubt_allocator CLI11::CLI11 nlohmann_json::nlohmann_json fmt::fmt)
indoubt_inlines_from(indoubtctl base events commit ledger view checks runtime wire storage simulation)
# The loader searches about a hundred libraries in order for each symbol, which is much of the time of a short command. Those that define
# the most symbols therefore come first. The allocator must precede the C and C++ libraries, whose functions it replaces.
if(NOT INDOUBT_SANITIZE)
  target_link_options(indoubtctl PRIVATE LINKER:--push-state,--no-as-needed ${TCMALLOC_LINK_LIBRARIES} $<TARGET_FILE:gRPC::grpc++>
    $<TARGET_FILE:gRPC::grpc> $<TARGET_FILE:OpenSSL::Crypto> LINKER:-lc $<TARGET_FILE:protobuf::libprotobuf> -lstdc++ ${SQLITE_LINK_LIBRARIES}
    LINKER:--pop-state)
endif()
if(NOT INDOUBT_UNITY)  # else the whole folder reads them once
  indoubt_precompile(indoubtctl <CLI/CLI.hpp> <fmt/format.h> <nlohmann/json.hpp> <algorithm> <memory> <string> <vector>)
endif()
