// SPDX-License-Identifier: GPL-3.0-or-later
// The remittance information of a payment in a pain.001 file. Only the pain.001 reader uses this.
#pragma once
#include <pugixml.hpp>
#include <string>

namespace indoubt::workload {

struct Remittance {
    std::string text;   // all that payer and payee may quote; at most reference_bytes_max
    bool whole = true;  // false: the text was truncated
};
// `transfer`: a CdtTrfTxInf.
Remittance remittance_of(const pugi::xml_node& transfer);

}  // namespace indoubt::workload
