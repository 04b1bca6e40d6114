// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/refusal_details.h"

#include <algorithm>

namespace indoubt::events {

std::vector<std::string_view> missing_voters(Refusal refusal, std::string_view text) {
    constexpr std::string_view before = "no vote from ", after = " within ", between = ", ";
    std::vector<std::string_view> names;
    if (refusal != Refusal::timeout || !text.starts_with(before)) return names;
    text.remove_prefix(before.size());
    for (text = text.substr(0, text.find(after)); !text.empty();) {
        names.push_back(text.substr(0, text.find(between)));
        text.remove_prefix(std::min(names.back().size() + between.size(), text.size()));
    }
    return names;
}

bool refused_for_operator(Refusal refusal, std::string_view text) {
    return refusal == Refusal::asked_to_refuse && text.find("asked to refuse by ") != text.npos;
}

}  // namespace indoubt::events
