// SPDX-License-Identifier: GPL-3.0-or-later
// The URL of an SMTP server: smtp[s]://[USER:PASSWORD@]HOST[:PORT]. Pure functions.
#pragma once
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::rules {

struct SmtpServer {
    std::string scheme;          // "smtp://" or "smtps://"
    std::string user, password;  // not yet percent-decoded; empty: no login
    std::string address;         // HOST[:PORT]
};

// The login ends at the last @, so it can contain @, / and spaces without encoding. Errors do not quote the URL.
base::Result<SmtpServer> read_smtp_url(std::string_view url);
// The URL with *** in place of its login, because some providers use a secret as the user name too. Empty if the URL is invalid.
std::string masked_smtp_url(std::string_view url);

}  // namespace indoubt::rules
