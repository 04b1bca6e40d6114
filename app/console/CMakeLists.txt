# SPDX-License-Identifier: GPL-3.0-or-later
# One static library per entry, named console_ and the last part of its folder. ARROWS, LAYERS and PART_OF are as in backend/CMakeLists.txt;
# BACKEND are the backend libraries that it may include.
include(IndoubtConsole)
include(IndoubtTranslations)
indoubt_console_library(ui/theme)
indoubt_console_library(ui/widgets PART_OF theme ARROWS theme BACKEND base)
indoubt_console_library(ui/plots   PART_OF theme ARROWS theme widgets PRIVATE_LIBRARIES QCustomPlotQt6::QCustomPlotQt6)

indoubt_console_library(feed LAYERS session text stream queries filter invariants actions
                        ARROWS widgets theme BACKEND client batch load report view commit advice checks)

# Ninja starts targets in this order. The shell takes longest to compile, so it stands before the places that it uses.
indoubt_console_library(shell LAYERS startup frame dialogs clusters admin help notifications reports tour xa
                        ARROWS imports watch desk timeline log money lab xa feed widgets theme
                        BACKEND books maintenance types databases drill recovery takeover client report import load cluster commit)
indoubt_translations(console_shell)
# The manual is one generated file, so that editing a page compiles nothing else.
set(resources ${PROJECT_SOURCE_DIR}/resources)
file(GLOB_RECURSE manual CONFIGURE_DEPENDS ${resources}/docs/* ${resources}/screenshots/* ${resources}/i18n/glossary_*.md)
foreach(file ${manual})
  file(RELATIVE_PATH alias ${resources} ${file})
  string(APPEND manual_files "<file alias=\"${alias}\">${file}</file>")
endforeach()
file(CONFIGURE OUTPUT manual.qrc CONTENT "<RCC><qresource prefix=\"/manual\">${manual_files}</qresource></RCC>\n")
# The assembler includes the archive as it is, which is much quicker than compiling it as an array.
set(archive ${CMAKE_CURRENT_BINARY_DIR}/manual.rcc)
add_custom_command(OUTPUT ${archive} COMMAND Qt6::rcc --binary manual.qrc -o ${archive} DEPENDS ${manual} ${CMAKE_CURRENT_BINARY_DIR}/manual.qrc VERBATIM)
file(CONFIGURE OUTPUT manual.cpp CONTENT [[
asm(".pushsection .rodata\n.globl indoubt_manual\n.balign 8\nindoubt_manual: .incbin \"@archive@\"\n.popsection");
]] @ONLY)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/manual.cpp PROPERTIES OBJECT_DEPENDS ${archive})
add_library(console_manual STATIC ${CMAKE_CURRENT_BINARY_DIR}/manual.cpp)
set_target_properties(console_manual PROPERTIES AUTOMOC OFF AUTOUIC OFF UNITY_BUILD OFF CXX_COMPILER_LAUNCHER "")  # ccache would miss a new archive.
target_link_libraries(console_shell PRIVATE console_manual indoubt_version)

indoubt_console_library(places/log      ARROWS feed widgets theme BACKEND view wire)
indoubt_console_library(places/timeline PART_OF log ARROWS log feed widgets theme BACKEND types client view commit)
indoubt_console_library(places/imports  ARROWS feed widgets theme BACKEND import view)
indoubt_console_library(places/watch    PART_OF imports ARROWS imports timeline feed widgets plots theme BACKEND types client report rules runtime commit view)
indoubt_console_library(places/desk     PART_OF log ARROWS timeline feed widgets theme BACKEND advice view commit)
indoubt_console_library(places/money    PART_OF imports ARROWS imports feed widgets plots theme BACKEND clearing risk books securities import client view)
indoubt_console_library(places/lessons  ARROWS feed widgets theme BACKEND figure course simulation commit)
indoubt_console_library(places/lab      PART_OF lessons ARROWS lessons feed widgets theme BACKEND commit runtime course figure simulation)
indoubt_console_library(places/xa       PART_OF lessons ARROWS feed widgets theme BACKEND databases drill recovery)

add_executable(indoubt shell/main.cpp)
target_link_libraries(indoubt PRIVATE console_shell indoubt_version indoubt_settings indoubt_allocator)
indoubt_inlines_from(indoubt base events commit ledger view checks runtime wire storage transport service cluster simulation)
