// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/tls_options.h"

#include <utility>

#include "base/strings.h"
#include "base/text.h"

namespace indoubt::databases {

namespace {

// ssl-mode, ssl_mode, sslmode and sslMode are the same option.
std::string without_separators(std::string_view written) {
    std::string plain = base::lower(written);
    std::erase_if(plain, [](char letter) { return letter == '-' || letter == '_'; });
    return plain;
}

constexpr std::pair<std::string_view, TlsMode> tls_modes[] = {
    {"disabled", TlsMode::disabled},         {"disable", TlsMode::disabled},
    {"preferred", TlsMode::preferred},       {"prefer", TlsMode::preferred},
    {"required", TlsMode::required},         {"require", TlsMode::required},
    {"verifyca", TlsMode::verify_ca},        {"verifyidentity", TlsMode::verify_identity},
    {"verifyfull", TlsMode::verify_identity}};

constexpr std::pair<std::string_view, std::string TlsOptions::*> tls_values[] = {
    {"sslca", &TlsOptions::ca},   {"sslrootcert", &TlsOptions::ca},   {"sslcapath", &TlsOptions::ca_path}, {"sslcert", &TlsOptions::cert},
    {"sslkey", &TlsOptions::key}, {"sslcipher", &TlsOptions::cipher}, {"sslcrl", &TlsOptions::crl}};

}  // namespace

base::Result<bool> TlsOptions::set(std::string_view name, const std::string& value) {
    std::string option = without_separators(name);
    if (option.starts_with("tls")) option.replace(0, 3, "ssl");  // the client library knows tls-ca and so on
    const std::string choice = without_separators(value);
    for (const auto& [known, field] : tls_values)
        if (option == known) {
            this->*field = value;
            return true;
        }
    if (option == "sslmode") {
        for (const auto& [known, meant] : tls_modes)
            if (choice == known) {
                mode = meant;
                return true;
            }
        return base::invalid_argument(msg("ssl-mode must be DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY"));
    }
    // MariaDB's client has switches instead of a mode.
    const bool on = choice != "0" && choice != "off" && choice != "false";
    if (option == "sslverifyservercert" || option == "sslverifypeer") {
        if (on)
            mode = TlsMode::verify_identity;
        else if (mode == TlsMode::verify_identity)
            mode = TlsMode::required;
        return true;
    }
    if (option == "sslenforce") {
        if (on && effective_mode() < TlsMode::required) mode = TlsMode::required;
        return true;
    }
    if (option == "skipssl" || option == "disablessl") {
        if (on) mode = TlsMode::disabled;
        return true;
    }
    return false;
}

void TlsOptions::fill_from(const TlsOptions& defaults) {
    // A certificate authority named here is not cancelled by a weaker default mode.
    if (!mode && (!has_ca() || defaults.mode == TlsMode::verify_identity)) mode = defaults.mode;
    if (!has_ca()) ca = defaults.ca, ca_path = defaults.ca_path;
    for (const auto field : {&TlsOptions::cert, &TlsOptions::key, &TlsOptions::cipher, &TlsOptions::crl})
        if ((this->*field).empty()) this->*field = defaults.*field;
}

}  // namespace indoubt::databases
