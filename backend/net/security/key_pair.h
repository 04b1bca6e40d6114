// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a certificate whose issuer is unknown here.
#pragma once
#include <string>

#include "base/result.h"

namespace indoubt::security {

// Checks that both PEM files can be read, and that the key belongs to the first certificate. They may be the same file.
base::Result<> verify_key_pair(const std::string& certificate_file, const std::string& key_file);

}  // namespace indoubt::security
