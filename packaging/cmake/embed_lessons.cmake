# SPDX-License-Identifier: GPL-3.0-or-later
# cmake -Dfiles=LIST -Doutput=FILE.cpp -P embed_lessons.cmake: defines built_in_files() of backend/lessons/course/built_in_files.h.
set(entries "")
foreach(path ${files})
  get_filename_component(name ${path} NAME)
  file(SIZE ${path} size)
  file(READ ${path} bytes HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
  string(APPEND entries "    {\"${name}\", {\"${bytes}\", ${size}}},\n")
endforeach()
file(WRITE ${output} "#include \"lessons/course/built_in_files.h\"
std::vector<indoubt::lessons::BuiltInFile> indoubt::lessons::built_in_files() {
  return {
${entries}  };
}
")
