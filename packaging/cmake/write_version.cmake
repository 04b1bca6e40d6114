# SPDX-License-Identifier: GPL-3.0-or-later
# Writes the definition of base::version_text() to `output`. The file is touched only if its text changes.
if(EXISTS "${source}/.git")  # A source archive may have been unpacked inside another repository.
  execute_process(COMMAND git rev-parse --short=8 HEAD WORKING_DIRECTORY "${source}" RESULT_VARIABLE failed
                  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  if(NOT failed)
    string(APPEND version " (${commit})")
  endif()
endif()
file(CONFIGURE OUTPUT "${output}" CONTENT "namespace indoubt::base { const char* version_text() { return \"${version}\"; } }\n")
