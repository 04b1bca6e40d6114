// SPDX-License-Identifier: GPL-3.0-or-later
// Converts text files from banks, spreadsheets, Windows and Macs to UTF-8.
//
// A byte-order mark (UTF-8, UTF-16, UTF-32), or the zero bytes of UTF-16 without one, override any declaration, because some programs
// declare one encoding and save in another. Errors name the line and the cause. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::workload {

struct DecodedText {
    std::string utf8;      // valid, without a byte-order mark
    std::string encoding;  // its common name: "UTF-16", "windows-1252"
    // If the encoding was guessed and another was also possible, the first word that depends on the guess, such as "Müller".
    std::string guessed_by;
};

// `declared` is the encoding that the file declares, in any spelling. Empty means UTF-8.
base::Result<DecodedText> decode_declared(std::string_view bytes, std::string_view declared = {});
// For formats without a declaration. Text that is not UTF-8 is read as GB18030, windows-1252, windows-1251, or a classic Mac or DOS
// encoding, whichever gives plausible words. It is an error if none does.
base::Result<DecodedText> decode_guessed(std::string_view bytes);

}  // namespace indoubt::workload
