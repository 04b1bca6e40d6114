// SPDX-License-Identifier: GPL-3.0-or-later
// What a payment of a pain.001 file is for. Only its reader asks.
#pragma once
#include <pugixml.hpp>
#include <string>

namespace indoubt::workload {

struct Remittance {
    std::string text;   // all that payer and payee may quote; at most reference_bytes_max
    bool whole = true;  // false: there was more
};
// `transfer`: a CdtTrfTxInf.
Remittance remittance_of(const pugi::xml_node& transfer);

}  // namespace indoubt::workload
