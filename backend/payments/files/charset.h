// SPDX-License-Identifier: GPL-3.0-or-later
// Text files as banks, spreadsheets, Windows and Macs write them, made UTF-8.
//
// A mark at the beginning (UTF-8, UTF-16, UTF-32) and the zero bytes of UTF-16 without one say more than any declaration: programs
// declare one encoding and save in another. Errors name the line and the cause. Pure functions over bytes; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::workload {

struct DecodedText {
    std::string utf8;      // valid, without a mark
    std::string encoding;  // as it is usually called: "UTF-16", "windows-1252"
    // Where nothing said how the letters are written and another way was possible, too: the first word that rests on the choice, "Müller".
    std::string guessed_by;
};

// `declared`: what the file itself calls its encoding, in any spelling; empty: UTF-8.
base::Result<DecodedText> decode_declared(std::string_view bytes, std::string_view declared = {});
// For files that cannot declare anything: what is not UTF-8 is read as GB18030, windows-1252 or -1251, or as old Mac and DOS programs
// wrote, whichever gives likely words. Where none does, that is an error.
base::Result<DecodedText> decode_guessed(std::string_view bytes);

}  // namespace indoubt::workload
