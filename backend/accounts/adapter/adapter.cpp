// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/adapter/adapter.h"

namespace indoubt::adapter {

std::string BranchIds::id(const base::Xid& xid) const { return "indoubt-" + node.name() + "-" + xid.text(); }

std::string BranchIds::first() const {
    constexpr std::size_t digits_after_cluster = 32;
    const std::string any = id({node, 1, 1, cluster});
    return any.substr(0, any.size() - digits_after_cluster);
}

std::string BranchIds::store() const { return first() + "-store"; }

std::optional<base::Xid> BranchIds::parse(std::string_view text) const {
    const auto xid = base::Xid::parse(text.substr(text.rfind('-') + 1));
    if (!xid || xid->cluster != cluster || id(*xid) != text) return std::nullopt;
    return *xid;
}

}  // namespace indoubt::adapter
