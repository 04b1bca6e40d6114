# SPDX-License-Identifier: GPL-3.0-or-later
# Runs at installation: makes what depends on the built programs or on the prefix, and installs it. IndoubtPackage.cmake sets
# component, package, programs, source, build, version, bindir and datadir.
string(RANDOM made)  # two installations at a time do not meet
set(made ${build}/made_${made})
file(MAKE_DIRECTORY ${made})
set(share ${CMAKE_INSTALL_PREFIX}/${datadir})

# run(FILE words...): what indoubtctl prints goes to FILE. It reads the help of the program at hand.
function(run file)
  execute_process(COMMAND ${build}/bin/indoubtctl ${ARGN} INPUT_FILE ${made}/help.txt OUTPUT_FILE ${made}/${file} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

function(install_packed directory file)
  execute_process(COMMAND gzip -9nf ${made}/${file} COMMAND_ERROR_IS_FATAL ANY)
  file(INSTALL ${made}/${file}.gz DESTINATION ${share}/${directory})
endfunction()

foreach(program ${programs})
  # The default of a path under the home directory of whoever builds is shown as everybody's.
  execute_process(COMMAND ${CMAKE_COMMAND} -E env --unset=XDG_DATA_HOME HOME=/HOME LC_ALL=C.UTF-8 ${build}/bin/${program} --help OUTPUT_VARIABLE help COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "/HOME/" "~/" help "${help}")
  file(WRITE ${made}/help.txt "${help}")
  run(${program}.1 manual ${program})
  install_packed(man/man1 ${program}.1)
  run(${program} completion bash --program ${program})
  file(INSTALL ${made}/${program} DESTINATION ${share}/bash-completion/completions)
  run(_${program} completion zsh --program ${program})
  file(INSTALL ${made}/_${program} DESTINATION ${share}/zsh/vendor-completions)
  run(${program}.fish completion fish --program ${program})
  file(INSTALL ${made}/${program}.fish DESTINATION ${share}/fish/vendor_completions.d)
endforeach()

if(component STREQUAL "server")
  run(indoubt-filter.7 manual indoubt-filter)
  install_packed(man/man7 indoubt-filter.7)
  set(INDOUBTD ${CMAKE_INSTALL_PREFIX}/${bindir}/indoubtd)
  configure_file(${source}/packaging/indoubtd.service.in ${made}/indoubtd.service @ONLY)
  file(INSTALL ${made}/indoubtd.service DESTINATION ${CMAKE_INSTALL_PREFIX}/lib/systemd/user)
  set(INDOUBTCTL ${CMAKE_INSTALL_PREFIX}/${bindir}/indoubtctl)
  foreach(unit indoubtd indoubt-publish@ indoubt-consume@)
    configure_file(${source}/packaging/system/${unit}.service.in ${made}/system/${unit}.service @ONLY)
    file(INSTALL ${made}/system/${unit}.service DESTINATION ${CMAKE_INSTALL_PREFIX}/lib/systemd/system)
  endforeach()
  file(INSTALL ${source}/packaging/system/indoubt.sysusers DESTINATION ${CMAKE_INSTALL_PREFIX}/lib/sysusers.d RENAME indoubt.conf)
  file(INSTALL ${source}/packaging/system/indoubtd.conf DESTINATION ${share}/indoubt)
endif()

# Debian wants a changelog; what changed is told by the commits.
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${made}/changelog.Debian "${package} (${version}) unstable; urgency=medium\n\n  * Built from the sources of this version.\n\n -- The Indoubt maintainers <maintainers@indoubt.invalid>  ${now}\n")
install_packed(doc/${package} changelog.Debian)
file(REMOVE_RECURSE ${made})
