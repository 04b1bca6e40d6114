// SPDX-License-Identifier: GPL-3.0-or-later
// A new address of a database on another machine gets verified TLS, unless the address or the client's own settings state a mode. The mode
// becomes a part of the stored address, so addresses that an earlier version stored keep working. Both functions read option files.
#pragma once
#include <string>

namespace indoubt::databases {

// False for an invalid address, and for one that is not a database's.
bool lacks_tls_mode(const std::string& address);
// `present` is the address in use. It stays if `address` repeats it, with or without its mode.
std::string with_verified_tls(const std::string& address, const std::string& present = {});

}  // namespace indoubt::databases
