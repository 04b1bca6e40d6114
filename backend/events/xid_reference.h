// SPDX-License-Identifier: GPL-3.0-or-later
// Abbreviates an XID to the 35 characters that ISO 20022 allows. Like a short XID, it keeps the beginning and the end:
// "7f3ab0412c55d1e9..0a3...91c2". It is accepted wherever a short XID is, and is unique within its cluster.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "events/record.h"

namespace indoubt::events {

std::string xid_reference(const Xid& xid);
// Parses a full XID or such a reference of this cluster, whether or not the payment exists. Returns nothing for any other text.
std::optional<Xid> xid_named(std::string_view text, const ClusterShape& shape);
// Whether the text is HEAD..TAIL of this XID in lower case, with at least the four digits on each side that released versions printed.
bool is_short_form(std::string_view text, const Xid& xid);

}  // namespace indoubt::events
