// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/approval_expiry.h"

#include <charconv>

namespace indoubt::events {

namespace {

constexpr std::string_view expiries = "request lapsed", the_cluster = "the cluster";

}  // namespace

OperatorNote note_of(const Expiry& approval_expiry) {
    OperatorNote note;
    note.actor = the_cluster;
    note.action = expiries;
    note.reason = approval_expiry.changed;
    note.idempotency_key = std::to_string(approval_expiry.asked_hlc);
    return note;
}

std::optional<Expiry> expiry_of(const OperatorNote& note) {
    if (note.action != expiries) return std::nullopt;
    Expiry approval_expiry{0, note.reason};
    const char* end = note.idempotency_key.data() + note.idempotency_key.size();
    const auto read = std::from_chars(note.idempotency_key.data(), end, approval_expiry.asked_hlc);
    return read.ec == std::errc() && read.ptr == end ? std::optional(std::move(approval_expiry)) : std::nullopt;
}

}  // namespace indoubt::events
