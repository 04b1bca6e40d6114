# SPDX-License-Identifier: GPL-3.0-or-later
# indoubt_console_library(FOLDER [LAYERS <sub-folders>] ARROWS <console libraries> BACKEND <backend libraries>)
# One static library `console_NAME` for the folder that ends in NAME, with AUTOMOC and a shared precompiled header of Qt.
qt_standard_project_setup()

add_library(console_qt STATIC ${PROJECT_SOURCE_DIR}/packaging/cmake/precompiled.cpp)
# The settings must match those of the folders that reuse the header, or the compiler refuses it (-Wpedantic undefines a macro).
target_link_libraries(console_qt PUBLIC Qt6::Widgets Qt6::Svg Qt6::PrintSupport PRIVATE indoubt_settings indoubt_compile_soon)
set_target_properties(console_qt PROPERTIES AUTOMOC OFF)
indoubt_precompile(console_qt ${PROJECT_SOURCE_DIR}/packaging/cmake/qt_precompiled.h)

function(indoubt_console_library folder)
  cmake_parse_arguments(A "" "" "LAYERS;ARROWS;BACKEND;PRIVATE_LIBRARIES" ${ARGN})
  get_filename_component(name ${folder} NAME)
  indoubt_sources(${folder} LAYERS ${A_LAYERS})
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  list(TRANSFORM A_ARROWS PREPEND console_)
  add_library(console_${name} STATIC ${sources})
  indoubt_moc(console_${name} ${sources})
  set_target_properties(console_${name} PROPERTIES AUTORCC ON)
  target_include_directories(console_${name} PUBLIC ${PROJECT_SOURCE_DIR}/app/console)
  target_link_libraries(console_${name} PUBLIC ${A_ARROWS} ${A_BACKEND} console_qt PRIVATE indoubt_settings indoubt_compile_soon ${A_PRIVATE_LIBRARIES})
  if(INDOUBT_PCH)
    target_precompile_headers(console_${name} REUSE_FROM console_qt)
  endif()
endfunction()
