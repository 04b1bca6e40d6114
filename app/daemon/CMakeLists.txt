# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
add_executable(indoubtd ${sources})
target_include_directories(indoubtd PRIVATE ${PROJECT_SOURCE_DIR}/app)
target_link_libraries(indoubtd PRIVATE cluster distributed http takeover report arguments indoubt_version indoubt_settings indoubt_compile_soon indoubt_allocator CLI11::CLI11 spdlog::spdlog fmt::fmt nlohmann_json::nlohmann_json)
indoubt_inlines_from(indoubtd base events commit ledger view runtime wire storage transport service cluster distributed)
if(NOT INDOUBT_SANITIZE)
  set_source_files_properties(huge_pages.cpp PROPERTIES COMPILE_DEFINITIONS INDOUBT_TCMALLOC SKIP_PRECOMPILE_HEADERS ON)
endif()
