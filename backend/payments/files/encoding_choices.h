// SPDX-License-Identifier: GPL-3.0-or-later
// The encodings from which a user chooses when a table is not in Unicode. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::workload {

inline constexpr std::string_view common_encodings[] = {
    "windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1254", "windows-1255", "windows-1256", "windows-1257",
    "windows-1258", "windows-874",  "gb18030",      "big5",         "shift_jis",    "euc-kr",       "euc-jp",       "iso-8859-2",
    "iso-8859-5",   "iso-8859-15",  "koi8-r",       "macintosh",    "cp437",        "cp850",        "cp852",        "cp866"};

struct EncodingChoice {
    std::string name;
    std::string preview;  // the first cells that depend on it
};

// Those in which the beginning of the file is valid.
std::vector<EncodingChoice> encoding_choices(std::string_view bytes);

}  // namespace indoubt::workload
