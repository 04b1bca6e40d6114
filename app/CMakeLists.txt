# SPDX-License-Identifier: GPL-3.0-or-later
# indoubtctl and indoubtd need no Qt.
add_subdirectory(cli)
add_subdirectory(daemon)
if(INDOUBT_CONSOLE)
  add_subdirectory(console)
endif()
