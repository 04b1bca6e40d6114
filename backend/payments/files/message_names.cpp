// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/message_names.h"

#include <algorithm>

namespace indoubt::workload {

namespace {

constexpr std::string_view kMessageForm = "aaaa.000.000.00", kSwissForm = ".ch.00";

bool has_form(std::string_view text, std::string_view wanted) {
    return text.size() >= wanted.size() && std::equal(wanted.begin(), wanted.end(), text.begin(), [](char f, char c) {
               return f == '0' ? c >= '0' && c <= '9' : f == 'a' ? c >= 'a' && c <= 'z' : c == f;
           });
}

// The version, such as 9 for "pain.001.001.09". 0 if it is not an ISO version.
int version_of(std::string_view message) {
    constexpr std::string_view own = "pain.001.001.";
    return message.starts_with(own) && has_form(message, kMessageForm) ? (message[own.size()] - '0') * 10 + message[own.size() + 1] - '0'
                                                                       : 0;
}

}  // namespace

std::string message_of(std::string_view uri) {
    for (std::size_t at = 0; at + kMessageForm.size() <= uri.size(); ++at) {
        const std::string_view rest = uri.substr(at);
        if (!has_form(rest, kMessageForm)) continue;
        const bool swiss = has_form(rest.substr(kMessageForm.size()), kSwissForm);
        return std::string(rest.substr(0, kMessageForm.size() + (swiss ? kSwissForm.size() : 0)));
    }
    return {};
}

bool can_be_imported(std::string_view message) {
    const int version = version_of(message);
    return (version >= 3 && version <= 12) || message == "pain.001.002.03" || message == "pain.001.003.03";
}

std::string_view report_on(std::string_view message) {
    const int version = version_of(message);
    return version <= 3 ? "pain.002.001.03" : version <= 9 ? "pain.002.001.10" : "pain.002.001.12";
}

}  // namespace indoubt::workload
