# SPDX-License-Identifier: GPL-3.0-or-later
# cmake -Dfile=FILE -Dscope=NAMESPACE -Dname=NAME -P embed_file.cmake: writes NAME.cpp, whose function NAME returns the bytes of the file.
file(SIZE ${file} size)
file(READ ${file} bytes HEX)
string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
file(WRITE ${name}.cpp "#include <string_view>\nnamespace ${scope} { std::string_view ${name}() { return {\"${bytes}\", ${size}}; } }\n")
