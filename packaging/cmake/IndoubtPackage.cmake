# SPDX-License-Identifier: GPL-3.0-or-later
# `cmake --install` and `cpack`. Two Debian packages: `indoubt-server` has the daemon, the command line and all that needs no Qt, `indoubt`
# the console. Dependencies are read from the built programs; manual pages, completions, the unit and the changelog are made when it is
# installed (install_made.cmake), from the programs and for the place where they go.
include(GNUInstallDirs)
set(CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(indoubt_revision 0upstream1)  # below that of any package that Debian itself may make

# indoubt_install_made(COMPONENT PACKAGE programs...): what install_made.cmake makes for these programs.
function(indoubt_install_made component package)
  install(CODE "
    set(component ${component})
    set(package ${package})
    set(programs \"${ARGN}\")
    set(source \"${PROJECT_SOURCE_DIR}\")
    set(build \"${PROJECT_BINARY_DIR}\")
    set(version ${PROJECT_VERSION}-${indoubt_revision})
    set(bindir \"${CMAKE_INSTALL_BINDIR}\")
    set(datadir \"${CMAKE_INSTALL_DATADIR}\")
    include(\"${PROJECT_SOURCE_DIR}/packaging/cmake/install_made.cmake\")" COMPONENT ${component})
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${package} COMPONENT ${component})
endfunction()

install(TARGETS indoubtctl indoubtd RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT server)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/scenarios ${PROJECT_SOURCE_DIR}/resources/lessons ${PROJECT_SOURCE_DIR}/resources/monitoring
        DESTINATION ${CMAKE_INSTALL_DATADIR}/indoubt COMPONENT server)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/proto/indoubt DESTINATION ${CMAKE_INSTALL_DATADIR}/indoubt/proto COMPONENT server FILES_MATCHING PATTERN "*.proto" PATTERN "*.schema.json")
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/examples DESTINATION ${CMAKE_INSTALL_DATADIR}/indoubt COMPONENT server
        FILES_MATCHING REGEX "/(service\\.(py|js)|package\\.json)$" REGEX "/(node_modules|__pycache__)$" EXCLUDE)
# The manual links to ../screenshots.
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/docs/ DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/indoubt-server/manual COMPONENT server)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/screenshots DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/indoubt-server COMPONENT server)
indoubt_install_made(server indoubt-server indoubtctl indoubtd)

# Debian 12 and 13 have an older C++ library than the programs need, so that of the compiler is installed for their private use.
# Directly in lib/indoubt, CPack would take it for a public library.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libstdc++.so.6 OUTPUT_VARIABLE indoubt_runtime
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/runtime/libstdc++.so.6 DEPENDS ${indoubt_runtime}
  COMMAND ${CMAKE_COMMAND} -E make_directory runtime
  COMMAND ${CMAKE_STRIP} --strip-unneeded --remove-section=.comment -o runtime/libstdc++.so.6 ${indoubt_runtime})
add_custom_target(indoubt_runtime DEPENDS ${PROJECT_BINARY_DIR}/runtime/libstdc++.so.6)
add_dependencies(indoubtd indoubt_runtime)
install(FILES ${PROJECT_BINARY_DIR}/runtime/libstdc++.so.6 DESTINATION lib/indoubt/runtime COMPONENT server)
set_target_properties(indoubtctl indoubtd PROPERTIES INSTALL_RPATH $ORIGIN/../lib/indoubt/runtime)

if(INDOUBT_CONSOLE)
  set_target_properties(indoubt PROPERTIES INSTALL_RPATH $ORIGIN/../lib/indoubt/runtime)
  install(TARGETS indoubt RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT console)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/indoubt.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT console)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/io.github.indoubt.Indoubt.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo COMPONENT console)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/indoubt.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps COMPONENT console)
  indoubt_install_made(console indoubt indoubt)
endif()

set(CPACK_PACKAGE_NAME indoubt)
set(CPACK_PACKAGE_VENDOR "The Indoubt maintainers")
set(CPACK_PACKAGE_CONTACT "The Indoubt maintainers <maintainers@indoubt.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "distributed payments as they commit")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/packaging/LICENSE)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)  # not where cpack is called
set(CPACK_SET_DESTDIR ON)                                   # so that what is made at installation is told the real prefix
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS ${CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS})
set(CPACK_STRIP_FILES ON)
set(CPACK_GENERATOR DEB)

set(CPACK_COMPONENTS_ALL server)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_RELEASE ${indoubt_revision})
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_SERVER_PACKAGE_NAME indoubt-server)
set(CPACK_DEBIAN_SERVER_DESCRIPTION "A payment that touches three banks must happen at all three or at none. This
runs a small cluster of payment participants on one or more machines: nodes
with logs of their own, forced writes, crashes and recoveries, and two-phase
commit, Raft or Paxos Commit between them.

indoubtd is the cluster. indoubtctl pays, shows what is stuck and why, breaks
things on purpose, settles them and checks every invariant. Neither needs a
display. The interface for other clients is in /usr/share/indoubt/proto, and
the manual is in /usr/share/doc/indoubt-server/manual.")
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS tzdata)
set(CPACK_DEBIAN_SERVER_PACKAGE_SUGGESTS "default-mta | mail-transport-agent, etcd-server")  # for alerts by mail, and for several hosts
# Up to 0.1.0 one package held it all.
set(CPACK_DEBIAN_SERVER_PACKAGE_BREAKS "indoubt (<< ${PROJECT_VERSION}-${indoubt_revision})")
set(CPACK_DEBIAN_SERVER_PACKAGE_REPLACES "indoubt (<< ${PROJECT_VERSION}-${indoubt_revision})")
if(INDOUBT_CONSOLE)
  list(APPEND CPACK_COMPONENTS_ALL console)
  set(CPACK_DEBIAN_CONSOLE_PACKAGE_NAME indoubt)
  set(CPACK_DEBIAN_CONSOLE_PACKAGE_DEPENDS "indoubt-server (= ${PROJECT_VERSION}-${indoubt_revision})")
  set(CPACK_DEBIAN_CONSOLE_PACKAGE_RECOMMENDS "fonts-inter, fonts-jetbrains-mono, fonts-wqy-microhei, qt6-translations-l10n")
  set(CPACK_DEBIAN_CONSOLE_DESCRIPTION "A payment that touches three banks must happen at all three or at none. This
console shows how: every message, vote, forced write, lock and decision, live.

Operators see what is stuck, grouped by cause, and what would settle it.
Trainers show one payment slowly, and what a crash at the worst moment does.
Support finds a payment by whatever the customer can quote.")
endif()
include(CPack)
