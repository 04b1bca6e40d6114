// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/told.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace indoubt::rules {

using ToldJson = nlohmann::ordered_json;

std::vector<Way> Told::ways(const std::string& rule, std::int64_t since_ns) const {
    const auto alert = m_alerts.find(rule);
    return alert != m_alerts.end() && alert->second.since_ns == since_ns ? alert->second.ways : std::vector<Way>();
}

void Told::heard(const std::string& rule, std::int64_t since_ns, Way way) {
    Alert& alert = m_alerts[rule];
    if (alert.since_ns != since_ns) alert = {since_ns, {}};
    if (std::find(alert.ways.begin(), alert.ways.end(), way) == alert.ways.end()) alert.ways.push_back(way);
}

void Told::heard_end(const std::string& rule, Way way) {
    const auto alert = m_alerts.find(rule);
    if (alert == m_alerts.end()) return;
    std::erase(alert->second.ways, way);
    if (alert->second.ways.empty()) m_alerts.erase(alert);
}

std::string Told::written() const {
    ToldJson alerts = ToldJson::array();
    for (const auto& [rule, alert] : m_alerts) {
        ToldJson ways = ToldJson::array();
        for (const Way way : alert.ways) ways.push_back(std::string(word(way)));
        alerts.push_back({{"rule", rule}, {"since_ns", alert.since_ns}, {"told", ways}});
    }
    return ToldJson{{"alerts", alerts}}.dump(2, ' ', false, ToldJson::error_handler_t::replace) + "\n";
}

Told Told::read(std::string_view text) {
    Told told;
    try {
        const ToldJson all = ToldJson::parse(text);
        for (const auto& one : all.at("alerts"))
            for (const auto& name : one.at("told"))
                if (const auto way = way_of(name.get<std::string>()); way)
                    told.heard(one.at("rule").get<std::string>(), one.at("since_ns").get<std::int64_t>(), *way);
    } catch (const ToldJson::exception&) {  // its library knows no other way to say so
        return {};
    }
    return told;
}

}  // namespace indoubt::rules
