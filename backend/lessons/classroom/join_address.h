// SPDX-License-Identifier: GPL-3.0-or-later
// The addresses at which students reach a classroom.
#pragma once
#include <string>
#include <vector>

namespace indoubt::lessons {

// The IP addresses of this computer's connected interfaces, without loopback.
std::vector<std::string> interface_addresses();

// The rows of a QR code with its margin. A dark module is '1'.
std::vector<std::string> qr_rows(const std::string& text);

struct JoinAddress {
    std::vector<std::string> urls;  // The QR code has the first one.
    std::vector<std::string> qr;
    bool local_only = true;
};
JoinAddress join_address(const std::string& host, int port, const std::string& code);

}  // namespace indoubt::lessons
