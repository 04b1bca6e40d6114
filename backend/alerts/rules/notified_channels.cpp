// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/notified_channels.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace indoubt::rules {

using NotifiedJson = nlohmann::ordered_json;

std::vector<ChannelKind> NotifiedChannels::channels(const std::string& rule, std::int64_t since_ns) const {
    const auto alert = m_alerts.find(rule);
    return alert != m_alerts.end() && alert->second.since_ns == since_ns ? alert->second.channels : std::vector<ChannelKind>();
}

void NotifiedChannels::heard(const std::string& rule, std::int64_t since_ns, ChannelKind channel) {
    Alert& alert = m_alerts[rule];
    if (alert.since_ns != since_ns) alert = {since_ns, {}};
    alert.silenced = false;
    if (std::find(alert.channels.begin(), alert.channels.end(), channel) == alert.channels.end()) alert.channels.push_back(channel);
}

void NotifiedChannels::heard_end(const std::string& rule, ChannelKind channel) {
    const auto alert = m_alerts.find(rule);
    if (alert == m_alerts.end()) return;
    std::erase(alert->second.channels, channel);
    if (alert->second.channels.empty()) m_alerts.erase(alert);
}

std::map<std::string, std::int64_t> NotifiedChannels::alerts() const {
    std::map<std::string, std::int64_t> starts;
    for (const auto& [rule, alert] : m_alerts) starts.emplace(rule, alert.since_ns);
    return starts;
}

void NotifiedChannels::mark_silenced(const std::string& rule) {
    if (const auto alert = m_alerts.find(rule); alert != m_alerts.end()) alert->second.silenced = true;
}

std::string NotifiedChannels::written() const {
    NotifiedJson alerts = NotifiedJson::array();
    for (const auto& [rule, alert] : m_alerts) {
        NotifiedJson channels = NotifiedJson::array();
        for (const ChannelKind channel : alert.channels) channels.push_back(std::string(word(channel)));
        alerts.push_back({{"rule", rule}, {"since_ns", alert.since_ns}, {"told", channels}});
        if (alert.silenced) alerts.back()["silenced"] = true;
    }
    return NotifiedJson{{"alerts", alerts}}.dump(2, ' ', false, NotifiedJson::error_handler_t::replace) + "\n";
}

NotifiedChannels NotifiedChannels::read(std::string_view text) {
    NotifiedChannels notified;
    try {
        const NotifiedJson all = NotifiedJson::parse(text);
        for (const auto& one : all.at("alerts")) {
            for (const auto& name : one.at("told"))
                if (const auto channel = channel_of(name.get<std::string>()); channel)
                    notified.heard(one.at("rule").get<std::string>(), one.at("since_ns").get<std::int64_t>(), *channel);
            if (one.value("silenced", false)) notified.mark_silenced(one.at("rule").get<std::string>());
        }
    } catch (const NotifiedJson::exception&) {  // the JSON library reports errors only as exceptions
        return {};
    }
    return notified;
}

}  // namespace indoubt::rules
