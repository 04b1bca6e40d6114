// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/clearing_leg.h"

#include <cstdio>
#include <ctime>

#include "base/time_text.h"

namespace indoubt::events {

static constexpr std::int64_t second_ns = 1'000'000'000;

bool is_own_name(std::string_view account) {
    const std::size_t purpose = account.find('/') + 1;  // a customer's number may also have a slash, followed by digits
    return purpose > 1 && purpose < account.size() && account[purpose] >= 'a' && account[purpose] <= 'z';
}

NodeId due_from(const Leg& leg) {
    const std::string begin = leg.node.name() + "/due-";
    if (!leg.account.starts_with(begin)) return {};
    const auto bank = NodeId::parse(leg.account.substr(begin.size()));
    if (bank && due_account(leg.node, *bank, leg.amount.currency) == leg.account) return *bank;
    const std::size_t currency = leg.amount.currency.code().size() + 1;
    if (leg.account.size() <= begin.size() + currency) return {};
    const auto before = NodeId::parse(leg.account.substr(begin.size(), leg.account.size() - begin.size() - currency));
    return before && due_account(leg.node, *before, leg.amount.currency) == leg.account ? *before : NodeId();
}

std::string cut_text(std::int64_t hlc) { return "with all that was decided up to " + base::utc_text(hlc); }

std::int64_t cut_of(const Payment& window) {
    std::tm utc{};
    long long ns = 0;
    const std::string text = window.remark.english().substr(window.remark.english().rfind(' ') + 1);
    // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the field widths exclude overflow, and the count is checked
    if (std::sscanf(text.c_str(), "%4d-%2d-%2dT%2d:%2d:%2d.%9lldZ", &utc.tm_year, &utc.tm_mon, &utc.tm_mday, &utc.tm_hour, &utc.tm_min,
                    &utc.tm_sec, &ns) != 7)
        return 0;
    utc.tm_year -= 1900;
    utc.tm_mon -= 1;
    return ::timegm(&utc) * second_ns + ns;
}

}  // namespace indoubt::events
