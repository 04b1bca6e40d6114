# SPDX-License-Identifier: GPL-3.0-or-later
# indoubt_translations(TARGET): every resources/i18n/indoubt_*.ts goes into TARGET as ":/i18n/indoubt_*.qm", and as it is, like messages_*.ts, the
# sentences of the backend: Ctrl+K finds a command by its name in either language. The program calls Q_INIT_RESOURCE(indoubt_i18n). `cmake --build ... --target texts` brings both up to date with the sources
# (resources/docs/internals/translations.md).
function(indoubt_translations target)
  set(i18n ${PROJECT_SOURCE_DIR}/resources/i18n)
  set(made ${PROJECT_BINARY_DIR}/i18n)
  file(GLOB languages CONFIGURE_DEPENDS ${i18n}/indoubt_*.ts)
  set(list "")
  set(files "")
  foreach(ts ${languages})
    get_filename_component(name ${ts} NAME_WE)
    add_custom_command(OUTPUT ${made}/${name}.qm COMMAND Qt6::lrelease -silent -nounfinished ${ts} -qm ${made}/${name}.qm DEPENDS ${ts} VERBATIM)
    list(APPEND files ${made}/${name}.qm)
    string(APPEND list "<file>${name}.qm</file><file alias=\"${name}.ts\">${ts}</file>")
  endforeach()
  file(GLOB messages CONFIGURE_DEPENDS ${i18n}/messages_*.ts)
  foreach(ts ${messages})
    get_filename_component(name ${ts} NAME)
    list(APPEND files ${ts})
    string(APPEND list "<file alias=\"${name}\">${ts}</file>")
  endforeach()
  file(CONFIGURE OUTPUT ${made}/indoubt_i18n.qrc CONTENT "<RCC><qresource prefix=\"/i18n\">${list}</qresource></RCC>\n")
  add_custom_command(OUTPUT ${made}/indoubt_i18n.cpp
    COMMAND Qt6::rcc --name indoubt_i18n ${made}/indoubt_i18n.qrc -o ${made}/indoubt_i18n.cpp
    DEPENDS ${files} ${made}/indoubt_i18n.qrc VERBATIM)
  # As commands of TARGET itself, these would wait for all its libraries, and its sources would wait for them.
  add_library(${target}_translations OBJECT ${made}/indoubt_i18n.cpp)
  set_target_properties(${target}_translations PROPERTIES AUTOMOC OFF AUTOUIC OFF UNITY_BUILD OFF)
  target_link_libraries(${target} PRIVATE ${target}_translations)

  if(NOT PROJECT_IS_TOP_LEVEL)
    return()
  endif()
  # The same call as in tests/console/translations/i18n_texts_test.cpp: the command line and the daemon speak English only.
  add_custom_target(texts COMMAND Qt6::lupdate -silent ${PROJECT_SOURCE_DIR}/app/console -I ${PROJECT_SOURCE_DIR}/app/console -locations none -no-obsolete
    -source-language en -ts ${languages}
    COMMAND python3 ${PROJECT_SOURCE_DIR}/packaging/message_catalog.py VERBATIM)
endfunction()
