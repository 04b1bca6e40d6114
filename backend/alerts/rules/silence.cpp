// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/silence.h"

#include "alerts/rules/built_in.h"

namespace indoubt::rules {

const Silence* last_silence(const std::vector<Silence>& silences, std::string_view alert) {
    const BuiltInRule* rule = built_in_name(alert).rule;
    const Silence* last = nullptr;
    for (const Silence& silence : silences) {
        const bool matches = silence.alert == all_alerts || silence.alert == alert || (rule && silence.alert == rule->name());
        if (matches && (!last || silence.until_ns > last->until_ns)) last = &silence;
    }
    return last;
}

}  // namespace indoubt::rules
