# SPDX-License-Identifier: GPL-3.0-or-later
# cmake -Dcatalog=FILE.ts -Doutput=FILE.cpp -P embed_catalog.cmake: defines chinese_messages() of backend/lessons/figure/chinese_messages.h.
file(READ ${catalog} text)
string(REGEX REPLACE "<source>([^<]*)</source>[^<]*<translation[^>/]*>([^<]*)</translation>" "{R\"ts(\\1)ts\", R\"ts(\\2)ts\"}," text "${text}")
string(REGEX REPLACE "<(name|source)>[^<]*|<[^>]*>" "" text "${text}")
string(REPLACE "&lt;" "<" text "${text}")
string(REPLACE "&gt;" ">" text "${text}")
string(REPLACE "&amp;" "&" text "${text}")
file(WRITE ${output} "#include \"lessons/figure/chinese_messages.h\"
std::span<const indoubt::lessons::MessageTranslation> indoubt::lessons::chinese_messages() {
  static constexpr MessageTranslation all[] = {${text}};
  return all;
}
")
