// SPDX-License-Identifier: GPL-3.0-or-later
// Evaluates at:, ended: and since: in any time zone.
#include <algorithm>

#include "base/strings.h"
#include "base/text.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {
namespace {

constexpr std::int64_t day_ns = 86'400'000'000'000;
constexpr std::int64_t last_ns = 9'214'646'400'000'000'000;  // in the year 2262; later times are ignored

// The range in the local time of that zone. Without a date, it is the latest one that has begun: at 00:10, 23:50 means yesterday.
Stretch meant(const FilterValue& value, Zone zone, std::int64_t now_ns) {
    Stretch stretch{value.low.value_or(0), value.high.value_or(last_ns)};
    if (!value.of_day && !value.of_year) return stretch;
    const std::int64_t now = shown_ns(now_ns, zone);
    if (value.of_year) {
        const std::int64_t written = value.low ? stretch.from : stretch.to;
        const std::int64_t later = in_last_year(written, now) - written;
        return {value.low ? *value.low + later : 0, value.high ? *value.high + later : last_ns};
    }
    std::int64_t midnight = now - (now % day_ns + day_ns) % day_ns;
    if (value.low && midnight + *value.low > now) midnight -= day_ns;
    stretch = {midnight + value.low.value_or(0), midnight + value.high.value_or(day_ns - 1)};
    if (stretch.to < stretch.from) stretch.to += day_ns;  // 23:00..01:00 runs over midnight
    return stretch;
}

Zone zone_of(const FilterValue& value, Zone reader) { return value.utc ? nullptr : reader; }

// utc_of() allows for one change of the clocks. A long range can contain many, but only those near its ends matter.
std::vector<Stretch> instants_of(Stretch shown, Zone zone) {
    if (!zone || shown.from >= shown.to - 4 * day_ns) return utc_of(shown, zone);
    std::vector<Stretch> parts = utc_of({shown.from, shown.from + 2 * day_ns}, zone);
    parts.push_back({shown.from + day_ns, shown.to - day_ns});
    for (const Stretch& part : utc_of({shown.to - 2 * day_ns, shown.to}, zone)) parts.push_back(part);
    return parts;
}

// The value in UTC, so that it means the same in every time zone.
std::string in_utc(const FilterValue& value, Zone zone, std::int64_t now_ns) {
    const Stretch shown = meant(value, zone, now_ns);
    if (value.clock) return utc_text(first_shown(shown.from, zone));
    std::string text = base::join(utc_of(shown, zone), ",", [](const Stretch& one) {
        return utc_text(std::max<std::int64_t>(one.from, 0)) + ".." + utc_text(one.to);
    });
    if (text.empty()) return utc_text(0);  // the range lies in an hour that the clocks skipped
    return text;
}

}  // namespace

bool since_matches(const FilterNode& term, std::int64_t at_ns, const FilterContext& context) {
    const std::int64_t ago = std::max<std::int64_t>(context.present() - at_ns, 0);
    return std::ranges::any_of(term.values, [&](const FilterValue& value) {
        if (!value.clock) return (!value.low || ago >= *value.low) && (!value.high || ago <= *value.high);
        const Zone zone = zone_of(value, context.zone);
        return at_ns >= first_shown(meant(value, zone, context.present()).from, zone);
    });
}

bool time_matches(const FilterNode& term, std::int64_t at_ns, const FilterContext& context) {
    return std::ranges::any_of(term.values, [&](const FilterValue& value) {
        const Zone zone = zone_of(value, context.zone);
        const Stretch stretch = meant(value, zone, context.present());
        const std::int64_t shown = shown_ns(at_ns, zone);
        return shown >= stretch.from && shown <= stretch.to;
    });
}

std::vector<Stretch> times_of(const FilterNode& term, const FilterContext& context) {
    std::vector<Stretch> times;
    for (const FilterValue& value : term.values) {
        const Zone zone = zone_of(value, context.zone);
        if (term.field != FilterField::since) {
            const auto parts = instants_of(meant(value, zone, context.present()), zone);
            times.insert(times.end(), parts.begin(), parts.end());
        } else if (value.clock) {
            times.push_back({first_shown(meant(value, zone, context.present()).from, zone), last_ns});
        } else if (value.high.value_or(0) >= 0) {  // an event in the future has age 0
            times.push_back(
                {value.high ? context.present() - *value.high : 0, value.low && *value.low > 0 ? context.present() - *value.low : last_ns});
        }
    }
    return times;
}

std::string filter_in_utc(std::string_view written, Zone zone, std::int64_t now_ns) {
    const FilterText plain = plain_filter(written);
    const std::string_view text = plain.text;
    std::string out;
    std::size_t reported = 0;
    for (const FilterToken& token : tokenize_filter(text)) {
        if (!token.field || (token.field->type != FilterType::time && token.field->field != FilterField::since)) continue;
        std::string values;
        bool any = false, good = token.closed;
        for (const FilterPiece& piece : filter_pieces(text, token)) {
            FilterValue value;
            Text error;
            good = good && read_filter_value(*token.field, token.compare, piece, value, error);
            if (!good) break;  // the service reports the error
            const bool here = !value.utc && (value.clock || token.field->type == FilterType::time);
            if (!here && token.compare != Compare::has) good = false;
            const std::string sent = here ? in_utc(value, zone, now_ns) : "\"" + value.text + "\"";
            values += (values.empty() ? "" : ",") + sent;
            any = any || here;
        }
        if (!good || !any) continue;
        out += std::string(text.substr(reported, token.from - reported)) + (token.negated ? "-" : "") + std::string(token.field->name) +
               ":" + values;
        reported = token.to;
    }
    return reported == 0 ? std::string(written) : out + std::string(text.substr(reported));
}

}  // namespace indoubt::view
