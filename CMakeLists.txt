# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(indoubt VERSION 0.7.0 LANGUAGES CXX)

option(INDOUBT_CONSOLE "Build the Qt console" ON)
option(INDOUBT_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(INDOUBT_FUZZ "Build the libFuzzer targets (clang)" OFF)
set(INDOUBT_SANITIZE "" CACHE STRING "address;undefined, or thread (core libraries only)")

list(APPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/packaging/cmake)
include(IndoubtBuild)
include(IndoubtPackages)

add_subdirectory(proto)
add_subdirectory(app)  # Ninja compiles in this order. The small libraries of the backend keep all cores busy at the end.
add_subdirectory(backend)
if(PROJECT_IS_TOP_LEVEL)  # what is installed of a larger project is its own decision
  include(IndoubtPackage)
endif()
if(INDOUBT_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
