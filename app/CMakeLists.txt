# SPDX-License-Identifier: GPL-3.0-or-later
# indoubtctl and indoubtd need no Qt.
indoubt_library(arguments COMPILE_SOON PRIVATE_LIBRARIES CLI11::CLI11)
target_include_directories(arguments PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
# The version is one small generated file, so that a new commit compiles nothing else.
add_custom_target(indoubt_write_version BYPRODUCTS version.cpp VERBATIM COMMENT "Checking the version"
                  COMMAND ${CMAKE_COMMAND} -Dsource=${PROJECT_SOURCE_DIR} -Dversion=${PROJECT_VERSION} -Doutput=version.cpp
                          -P ${PROJECT_SOURCE_DIR}/packaging/cmake/write_version.cmake)
add_library(indoubt_version STATIC ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
set_target_properties(indoubt_version PROPERTIES UNITY_BUILD OFF)
add_dependencies(indoubt_version indoubt_write_version)
add_subdirectory(cli)
add_subdirectory(daemon)
if(INDOUBT_CONSOLE)
  add_subdirectory(console)
endif()
