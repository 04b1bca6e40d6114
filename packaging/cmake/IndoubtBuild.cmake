# SPDX-License-Identifier: GPL-3.0-or-later
# Compiler settings and the two functions that every folder uses.

# Clang builds only the presets for development and the sanitizers. It must use the standard library of that GCC too.
include(CheckSourceCompiles)
check_source_compiles(CXX "#include <cstddef>\nstatic_assert(_GLIBCXX_RELEASE >= 16);\nint main() {}" INDOUBT_HAS_LIBSTDCXX_16)
if(NOT INDOUBT_HAS_LIBSTDCXX_16)
  unset(INDOUBT_HAS_LIBSTDCXX_16 CACHE)
  message(FATAL_ERROR "Indoubt needs GCC 16 or later, or Clang with its standard library. ${CMAKE_CXX_COMPILER} is "
                      "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}. Set CXX to another compiler, and delete ${CMAKE_BINARY_DIR}.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are none, and a scanned file cannot be a part of a unit.
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
if(NOT PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
  set(CMAKE_POSITION_INDEPENDENT_CODE ON)  # another project may make shared libraries of ours; here nobody does, and it costs time
endif()
if(NOT CMAKE_BUILD_TYPE AND PROJECT_IS_TOP_LEVEL)
  set(CMAKE_BUILD_TYPE Release)
endif()

# ccache would run the preprocessor on each file once more than the compiler does, up to a second for each. With CCACHE_DEPEND it does not,
# but several checkouts then share nothing: whoever has them configures with CCACHE_NODEPEND=1 in the environment.
# The compiler would give memory back to the system and ask for it again, many times a file. With GLIBC_TUNABLES it keeps it.
find_program(INDOUBT_CCACHE ccache)
if(INDOUBT_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER
      ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
      CCACHE_COMPILERCHECK=string:${CMAKE_CXX_COMPILER_ID}-${CMAKE_CXX_COMPILER_VERSION}  # The compiler may be a script that is often rewritten.
      CCACHE_PCH_EXTSUM=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
      GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.trim_threshold=2000000000:glibc.malloc.mmap_threshold=1000000000:glibc.malloc.top_pad=67108864)
  if(NOT DEFINED ENV{CCACHE_NODEPEND})
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_DEPEND=1)
  endif()
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${INDOUBT_CCACHE})
endif()
# gold comes with the compiler's own tools, and links a program in a third of the time of their usual linker. mold 1.10 is no choice: with
# relro the loader refuses some of its programs ("cannot apply additional memory protection"), and without it some links never end.
find_program(INDOUBT_GOLD ld.gold)
if(INDOUBT_GOLD AND NOT CMAKE_EXE_LINKER_FLAGS MATCHES "-fuse-ld")
  add_link_options(-fuse-ld=gold)
endif()

# indoubt_precompile(TARGET headers...): precompiled headers, unless INDOUBT_PCH is off. ccache would hash the result, 170 MB, for each
# file that uses it, a second every time; it takes the note beside it instead, which says all that the header was made from.
option(INDOUBT_PCH "Precompile headers that many files share" ON)
execute_process(COMMAND dpkg-query -W qt6-base-dev libstdc++-*-dev libc6-dev libcli11-dev nlohmann-json3-dev libfmt-dev libprotobuf-dev
                OUTPUT_VARIABLE indoubt_header_versions RESULT_VARIABLE indoubt_headers_unknown ERROR_QUIET)
function(indoubt_precompile target)
  if(NOT INDOUBT_PCH)
    return()
  endif()
  target_precompile_headers(${target} PRIVATE ${ARGN})
  if(indoubt_headers_unknown)
    return()
  endif()
  set(made_from "${indoubt_header_versions}${CMAKE_CXX_COMPILER_VERSION} ${ARGN}")
  foreach(header ${ARGN})
    if(EXISTS ${header})
      file(READ ${header} text)
      string(APPEND made_from "${text}")
    endif()
  endforeach()
  string(REPLACE "${PROJECT_SOURCE_DIR}" "" made_from "${made_from}")  # the same in every checkout
  file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx${CMAKE_PCH_EXTENSION}.sum "${made_from}")
endfunction()

# The files of a folder are handed to the compiler as one: headers are read, and what they leave to each file is made, once for all of
# them. That is what most of a first build goes into. A name in an anonymous namespace is then one per folder.
option(INDOUBT_UNITY "Compile the files of a folder together" ON)
set(CMAKE_UNITY_BUILD ${INDOUBT_UNITY})
# Smaller units take longer in total, but less time after an edit.
set(INDOUBT_UNIT_FILES 0 CACHE STRING "The most files in one unit; 0 means no limit")
set(CMAKE_UNITY_BUILD_BATCH_SIZE ${INDOUBT_UNIT_FILES})

# Only CI treats warnings as errors, because a newer compiler may know new ones. The switch is in a response file, so changing it
# recompiles nothing. Generated code and libraries are SYSTEM.
option(INDOUBT_WERROR "Treat warnings as errors" OFF)
set(indoubt_strictness ${PROJECT_BINARY_DIR}/warnings.rsp)
if(INDOUBT_WERROR)
  file(WRITE ${indoubt_strictness} "-Werror")
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # With -Og, GCC finds uninitialised values in the standard library. Qt 6.8 deprecates functions whose replacements Qt 6.4 lacks.
  file(WRITE ${indoubt_strictness} "-Wno-maybe-uninitialized -Wno-deprecated-declarations")
else()
  # For these warnings, the narrower checks of GCC decide. Clang would bury an error among harmless reports.
  file(WRITE ${indoubt_strictness} "-Wno-deprecated-declarations -Wno-overloaded-virtual -Wno-shadow -Wno-c99-extensions")
endif()
file(APPEND ${indoubt_strictness} " -Wno-cpp")  # Debian 12's Abseil includes <ciso646>, which has a #warning.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")  # Level 2 reports the cleanup of an initializer list in a conditional expression.
  file(APPEND ${indoubt_strictness} " -Wdangling-pointer=1")
endif()
add_library(indoubt_settings INTERFACE)
target_compile_options(indoubt_settings INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-align -Wunused @${indoubt_strictness}
  $<$<CXX_COMPILER_ID:GNU>:-Wno-error=maybe-uninitialized>)
if(INDOUBT_UNITY)  # GCC takes the one file for a header, whose anonymous types would be another in each that includes it
  target_compile_options(indoubt_settings INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
# A precompiled header and whoever uses it must agree on every setting; gRPC asks its users for this one.
add_compile_options(-pthread)
# Clang would reject a precompiled header from ccache because its inputs have other timestamps.
add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
# events/field_count.h uses an undefined variable on purpose, only at compile time.
add_compile_options($<$<CXX_COMPILER_ID:Clang>:-Wno-undefined-var-template>)
# -O2 takes a third more of the compiler's time, so only the folders get it that every payment passes many times (RUN_FAST). Whoever
# packages this without a build type, as Debian does, gives flags of their own.
add_compile_options($<$<CONFIG:Release>:-O1>)
# Where a person or a network is waited for, the compiler's time counts for more than the program's: -Og takes a fifth less of it. No
# precompiled header that was made with other settings goes with it; GCC accepts one, and then takes longer than without.
add_library(indoubt_compile_soon INTERFACE)
target_compile_options(indoubt_compile_soon INTERFACE $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:-Og>)
# GCC searches all that it holds, the precompiled header too, for what it may forget, and does so several times a file. Where every core has
# 3 GB, it need not: a twentieth of the time.
cmake_host_system_information(RESULT indoubt_memory QUERY TOTAL_PHYSICAL_MEMORY)
cmake_host_system_information(RESULT indoubt_cores QUERY NUMBER_OF_LOGICAL_CORES)
if(indoubt_cores GREATER 0)  # Without /proc, the number is unknown.
  math(EXPR indoubt_memory "${indoubt_memory} / ${indoubt_cores}")
else()
  set(indoubt_memory 0)
endif()
if(indoubt_memory GREATER 3000 AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(--param=ggc-min-heapsize=524288)
endif()
if(INDOUBT_SANITIZE)
  string(REPLACE ";" "," _sanitize "${INDOUBT_SANITIZE}")
  add_compile_options(-fsanitize=${_sanitize} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${_sanitize})
  if("address" IN_LIST INDOUBT_SANITIZE)
    add_compile_definitions(INDOUBT_ADDRESS_SANITIZER _GLIBCXX_ASSERTIONS)
  elseif("thread" IN_LIST INDOUBT_SANITIZE)
    add_compile_definitions(INDOUBT_THREAD_SANITIZER)
  endif()
endif()
if(INDOUBT_FUZZ)  # what is fuzzed must be instrumented, or the fuzzer is blind there
  add_compile_options(-fsanitize=fuzzer-no-link -fno-sanitize-recover=undefined)
endif()

foreach(target backend_std backend_std_soon)
  add_library(${target} STATIC ${PROJECT_SOURCE_DIR}/packaging/cmake/precompiled.cpp)
  target_link_libraries(${target} PRIVATE indoubt_settings)
  indoubt_precompile(${target} ${PROJECT_SOURCE_DIR}/packaging/cmake/backend_precompiled.h)
endforeach()
target_link_libraries(backend_std_soon PRIVATE indoubt_compile_soon)

# moc reads only the sources. By default it would wait until every library of its target is built, and leave processors idle.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)

# AUTOMOC for a target. What it makes is compiled together with the target's other files, which have read the same headers.
function(indoubt_moc target)
  set_target_properties(${target} PROPERTIES AUTOMOC ON AUTOMOC_EXECUTABLE ${INDOUBT_MOC})
  set(made ${target}_autogen/mocs_compilation.cpp)
  file(CONFIGURE OUTPUT ${target}_mocs.cpp CONTENT "#include \"${made}\"\n")
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${made} PROPERTIES HEADER_FILE_ONLY ON)
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${target}_mocs.cpp PROPERTIES SKIP_AUTOMOC ON)
  target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${target}_mocs.cpp)
  cmake_language(EVAL CODE "cmake_language(DEFER CALL indoubt_moc_new_files ${target})")
endfunction()

# CMake 3.25 runs moc again when a file that it has read changes, but not for a new file. So a new list of sources removes its timestamp.
function(indoubt_moc_new_files target)
  get_target_property(sources ${target} SOURCES)
  set(list ${CMAKE_CURRENT_BINARY_DIR}/${target}_sources.txt)
  set(before "")
  if(EXISTS ${list})
    file(READ ${list} before)
  endif()
  if(NOT before STREQUAL "${sources}")
    file(WRITE ${list} "${sources}")
    file(REMOVE ${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/timestamp)
  endif()
endfunction()

# indoubt_inlines_from(PROGRAM folders...): many files of a program hold the same inline functions, and the linker keeps those that it reads
# first. It reads these folders before the program's own files, which may be compiled with -Og.
function(indoubt_inlines_from program)
  list(TRANSFORM ARGN REPLACE "(.+)" "$<TARGET_FILE:\\1>" OUTPUT_VARIABLE archives)
  target_link_options(${program} PRIVATE LINKER:--whole-archive ${archives} LINKER:--no-whole-archive)
endfunction()

# indoubt_sources(FOLDER [LAYERS sub-folders...]) sets `sources`. With LAYERS it takes only the folder's own files and those sub-folders,
# so that another sub-folder can be a library of its own.
function(indoubt_sources folder)
  cmake_parse_arguments(A "" "" "LAYERS" ${ARGN})
  get_filename_component(folder ${folder} ABSOLUTE)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*.h ${folder}/*.qrc)
  if(A_LAYERS)  # Other sub-folders are libraries of their own.
    list(JOIN A_LAYERS "|" layers)
    cmake_path(GET folder FILENAME name)
    list(FILTER found INCLUDE REGEX "/${name}/((${layers})/([^/]+/)?)?[^/]+$")
  endif()
  set(sources ${found} PARENT_SCOPE)
endfunction()

# indoubt_part(NAME LIBRARY SOURCES <files> PUBLIC <libraries> PRIVATE <libraries>): compiles a small folder as a part of another library,
# because each unit pays several seconds for the same headers and templates. The target NAME then only stands for that library.
function(indoubt_part name library)
  cmake_parse_arguments(A "" "" "SOURCES;PUBLIC;PRIVATE" ${ARGN})
  add_library(${name} INTERFACE)
  target_link_libraries(${name} INTERFACE ${library})
  set_property(TARGET ${library} APPEND PROPERTY INDOUBT_PARTS ${name})
  get_target_property(parts ${library} INDOUBT_PARTS)
  list(REMOVE_ITEM A_PUBLIC ${library} ${parts})
  target_sources(${library} PRIVATE ${A_SOURCES})
  target_link_libraries(${library} PUBLIC ${A_PUBLIC} PRIVATE ${A_PRIVATE})
endfunction()

# indoubt_library(FOLDER [TARGET name] [COMPILE_SOON | RUN_FAST | PART_OF library] [LAYERS a b ...] [COLD a b ...] [ARROWS a b ...] [LIBRARIES X::Y ...])
# One static library, by default named after the last part of FOLDER. ARROWS are the libraries it may include,
# LIBRARIES everything foreign. tests/architecture reads the same lines.
# COLD names layers that take little of the time of a payment. They are compiled as a second unit, with COMPILE_SOON.
function(indoubt_library folder)
  cmake_parse_arguments(A "COMPILE_SOON;RUN_FAST" "TARGET;PART_OF" "LAYERS;COLD;ARROWS;LIBRARIES;PRIVATE_LIBRARIES" ${ARGN})
  get_filename_component(name ${folder} NAME)
  if(A_TARGET)
    set(name ${A_TARGET})
  endif()
  indoubt_sources(${folder} LAYERS ${A_LAYERS})
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  if(A_PART_OF)
    indoubt_part(${name} ${A_PART_OF} SOURCES ${sources} PUBLIC ${A_ARROWS} ${A_LIBRARIES} PRIVATE ${A_PRIVATE_LIBRARIES})
    return()
  endif()
  if(NOT sources)
    add_library(${name} INTERFACE)
    target_compile_features(${name} INTERFACE cxx_std_23)
    target_include_directories(${name} INTERFACE ${PROJECT_SOURCE_DIR}/backend)
    target_link_libraries(${name} INTERFACE ${A_ARROWS} ${A_LIBRARIES})
    return()
  endif()
  set(targets ${name})
  if(A_COLD)
    list(JOIN A_COLD "|" layers)
    set(cold ${sources})
    list(FILTER cold INCLUDE REGEX "/${folder}/(${layers})/[^/]+$")
    list(REMOVE_ITEM sources ${cold})
    add_library(${name}_cold STATIC ${cold})
    list(APPEND targets ${name}_cold)
  endif()
  add_library(${name} STATIC ${sources})
  if(A_COLD)
    target_link_libraries(${name} PRIVATE ${name}_cold)
    target_link_libraries(${name}_cold PRIVATE ${name})
  endif()
  foreach(target ${targets})
    target_compile_features(${target} PUBLIC cxx_std_23)  # for another project's files that use it
    target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR}/backend)
    target_link_libraries(${target} PUBLIC ${A_ARROWS} ${A_LIBRARIES} PRIVATE indoubt_settings ${A_PRIVATE_LIBRARIES})
    if(INDOUBT_UNITY AND (A_COMPILE_SOON OR NOT target STREQUAL name))
      target_link_libraries(${target} PRIVATE indoubt_compile_soon)
      if(INDOUBT_PCH)
        target_precompile_headers(${target} REUSE_FROM backend_std_soon)
      endif()
    elseif(A_RUN_FAST AND CMAKE_BUILD_TYPE STREQUAL "Release")
      target_compile_options(${target} PRIVATE -O2)
    elseif(A_RUN_FAST AND "address" IN_LIST INDOUBT_SANITIZE)
      # Without inlining, every small function pays for its own checks, and the engine's tests take three times as long.
      target_compile_options(${target} PRIVATE -O1)
    elseif(INDOUBT_PCH)
      target_precompile_headers(${target} REUSE_FROM backend_std)
    endif()
  endforeach()
endfunction()
