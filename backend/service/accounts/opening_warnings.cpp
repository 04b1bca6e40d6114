// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/opening_warnings.h"

#include <algorithm>
#include <map>

#include "view/fold/accounts/account_choice.h"

namespace indoubt::operators {
namespace {

std::vector<std::string> differing_fields(const view::AccountRow& row, const events::AccountLine& line) {
    std::vector<std::string> fields;
    for (const auto& [name, same] : {std::pair("holder", row.holder == line.holder),
                                     {"posted_minor", row.opening_minor == line.posted_minor},
                                     {"limit_minor", row.limit_minor == line.limit_minor},
                                     {"alone", row.alone == line.alone},
                                     {"kind", row.kind == line.kind},
                                     {"state", row.state == line.state},
                                     {"floor_minor", row.floor_minor == line.floor_minor},
                                     {"ceiling_minor", row.ceiling_minor == line.ceiling_minor},
                                     {"day_limit_minor", row.day_limit_minor == line.day_limit_minor},
                                     {"aliases", row.aliases == line.aliases}})
        if (!same) fields.emplace_back(name);
    return fields;
}

std::optional<view::AccountRow> existing_account(const view::View& view, base::NodeId node, const events::AccountLine& line) {
    if (auto row = view.account(node, line.name()); row || line.bank.empty()) return row;
    auto plain = view.account(node, line.account);  // Its bank may have been assigned later.
    return plain && std::ranges::count(view::banks_of(*plain), line.bank) > 0 ? plain : std::nullopt;
}

}  // namespace

OpeningWarnings opening_warnings(const view::View& view, base::NodeId node, const std::vector<events::AccountLine>& lines,
                                 const std::vector<OpeningWarning>& others) {
    using enum OpeningWarning::Kind;
    constexpr std::size_t listed_max = 1000;
    OpeningWarnings found;
    std::map<OpeningWarning::Kind, std::size_t> counts;
    const auto is_listed = [&](OpeningWarning::Kind kind) {
        ++found.count;
        return ++counts[kind] <= listed_max;
    };
    for (const events::AccountLine& line : lines) {
        const auto row = existing_account(view, node, line);
        const auto fields = row && !row->unopened ? differing_fields(*row, line) : std::vector<std::string>();
        const auto kind = row && row->holder != line.holder ? other_holder : other_settings;
        if (row && !fields.empty() && is_listed(kind))
            found.listed.push_back({kind, line.name(), fields,
                                    kind == other_holder ? msg("the account already exists for the holder \"%1\"", row->holder)
                                                         : msg("the account already exists with other settings, which it keeps")});
        if ((row && !row->unopened ? row->limit_minor : line.limit_minor) == 0 && is_listed(zero_limit))
            found.listed.push_back(
                {zero_limit,
                 line.name(),
                 {"limit_minor"},
                 msg("the account cannot pay, because its payment limit is zero; SetAccount with limit_minor -1 removes the limit")});
        for (const view::NodeRow& other : view.nodes())
            if (other.node != node && view.account(other.node, line.name()) && is_listed(other_node))
                found.listed.push_back({other_node,
                                        line.name(),
                                        {"account"},
                                        msg("%1 also has an account of this name, so payments must name the bank", other.node.name())});
    }
    for (const OpeningWarning& other : others)
        if (is_listed(other.kind)) found.listed.push_back(other);
    std::ranges::stable_sort(found.listed, {}, &OpeningWarning::kind);
    if (found.listed.size() > listed_max) found.listed.resize(listed_max);
    return found;
}

}  // namespace indoubt::operators
