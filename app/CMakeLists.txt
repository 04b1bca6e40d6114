# SPDX-License-Identifier: GPL-3.0-or-later
# indoubtctl and indoubtd need no Qt.
indoubt_library(arguments PRIVATE_LIBRARIES CLI11::CLI11)
target_include_directories(arguments PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
add_subdirectory(cli)
add_subdirectory(daemon)
if(INDOUBT_CONSOLE)
  add_subdirectory(console)
endif()
