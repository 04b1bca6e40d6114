# SPDX-License-Identifier: GPL-3.0-or-later
# libFuzzer targets (preset fuzz, clang). Each is one file fuzz_NAME.cpp; as a test it runs for a minute, label nightly. To dig on:
#   build/fuzz/bin/fuzz_wire -max_total_time=3600 CORPUS_DIRECTORY
# SEEDS: a directory of good files to begin with; what is found goes to the build directory.
function(indoubt_fuzz name)
  cmake_parse_arguments(fuzz "" "SEEDS" "LIBRARIES" ${ARGN})
  set(corpus ${CMAKE_CURRENT_BINARY_DIR}/corpus_${name})
  file(MAKE_DIRECTORY ${corpus})
  add_executable(fuzz_${name} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE ${fuzz_LIBRARIES} indoubt_settings)
  target_include_directories(fuzz_${name} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_compile_definitions(fuzz_${name} PRIVATE INDOUBT_ENGLISH_ONLY)
  target_compile_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  add_test(NAME fuzz.${name} COMMAND fuzz_${name} -max_total_time=60 -timeout=10 -rss_limit_mb=2048 -max_len=20000 -print_final_stats=1 ${corpus} ${fuzz_SEEDS})
  set_tests_properties(fuzz.${name} PROPERTIES LABELS "fuzz;nightly" TIMEOUT 180)
endfunction()

indoubt_fuzz(wire LIBRARIES wire)
indoubt_fuzz(files LIBRARIES files SEEDS ${PROJECT_SOURCE_DIR}/tests/payments/files/samples)
indoubt_fuzz(words LIBRARIES view runtime)
indoubt_fuzz(lessons LIBRARIES course SEEDS ${PROJECT_SOURCE_DIR}/resources/lessons)
indoubt_fuzz(xa_ids LIBRARIES databases)
indoubt_fuzz(xa_logs LIBRARIES drill databases)
indoubt_fuzz(workbook LIBRARIES files PkgConfig::LIBZIP SEEDS ${PROJECT_SOURCE_DIR}/tests/payments/workbook/samples)
