// SPDX-License-Identifier: GPL-3.0-or-later
// The TLS options of MariaDB and MySQL clients, from a URI or an option file.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::databases {

enum class TlsMode : std::uint8_t { disabled, preferred, required, verify_ca, verify_identity };

struct TlsOptions {
    std::optional<TlsMode> mode;
    std::string ca, ca_path, cert, key, cipher, crl;

    // Returns false if `name` is not a TLS option. INVALID_ARGUMENT: its value.
    base::Result<bool> set(std::string_view name, const std::string& value);
    void fill_from(const TlsOptions& defaults);  // only what is not set yet
    bool has_ca() const { return !ca.empty() || !ca_path.empty(); }
    // As in MySQL's client, naming a certificate authority without a mode means VERIFY_CA.
    TlsMode effective_mode() const { return mode.value_or(has_ca() ? TlsMode::verify_ca : TlsMode::preferred); }
};

}  // namespace indoubt::databases
