// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/xid_reference.h"

#include "base/strings.h"

namespace indoubt::events {

namespace {

constexpr std::size_t reference_most = 35;
constexpr std::string_view dots = "..";
constexpr std::size_t number_digits = 16;  // the trailing digits identify the payment at its coordinator

}  // namespace

std::string xid_reference(const Xid& xid) {
    std::string whole = xid.text();
    if (whole.size() <= reference_most) return whole;
    const std::size_t tail = number_digits + 1;
    return whole.substr(0, reference_most - dots.size() - tail) + std::string(dots) + whole.substr(whole.size() - tail);
}

std::optional<Xid> xid_named(std::string_view text, const ClusterShape& shape) {
    if (const auto whole = Xid::parse(text)) return whole->cluster == shape.tag() ? std::optional(*whole) : std::nullopt;
    const std::string reference = base::lower(text);
    const std::size_t at = reference.find(dots);
    if (at == reference.npos || reference.size() < at + dots.size() + number_digits) return std::nullopt;
    for (const NodeId manager : shape.managers()) {
        const std::string any = Xid{manager, 1, 1, shape.tag()}.text();  // all XIDs of a manager share their prefix
        const auto xid = Xid::parse(any.substr(0, any.size() - number_digits) + reference.substr(reference.size() - number_digits));
        if (xid && xid_reference(*xid) == reference) return *xid;
    }
    return std::nullopt;
}

bool is_short_form(std::string_view text, const Xid& xid) {
    constexpr std::size_t digits_min = 4;
    const std::size_t at = text.find(dots);
    if (at == text.npos || at < digits_min || text.size() < at + dots.size() + digits_min) return false;
    const std::string whole = xid.text();
    return whole.starts_with(text.substr(0, at)) && whole.ends_with(text.substr(at + dots.size()));
}

}  // namespace indoubt::events
