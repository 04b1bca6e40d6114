// SPDX-License-Identifier: GPL-3.0-or-later
// The channels that were notified that an alert fires, and not yet that it resolved. The value is kept on disk, so that a restart neither
// repeats nor loses a notification.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "alerts/rules/rule.h"

namespace indoubt::rules {

inline constexpr std::string_view notified_file = "alerts.json";
inline constexpr std::size_t notified_bytes_max = 1u << 20;

class NotifiedChannels {
  public:
    // The rule's name and `since_ns` identify the alert.
    std::vector<ChannelKind> channels(const std::string& rule, std::int64_t since_ns) const;
    void heard(const std::string& rule, std::int64_t since_ns, ChannelKind channel);
    void heard_end(const std::string& rule, ChannelKind channel);
    std::map<std::string, std::int64_t> alerts() const;  // the start of each, by rule
    // An alert that was silenced after its notification is notified again, even if the silence ends while the cluster is stopped.
    void mark_silenced(const std::string& rule);
    bool was_silenced(const std::string& rule) const { return m_alerts.contains(rule) && m_alerts.at(rule).silenced; }

    std::string written() const;
    // Unreadable data counts as not notified, because a duplicate notification is better than a lost one.
    static NotifiedChannels read(std::string_view text);

  private:
    struct Alert {
        std::int64_t since_ns = 0;
        std::vector<ChannelKind> channels;
        bool silenced = false;
    };
    std::map<std::string, Alert> m_alerts;  // by rule
};

}  // namespace indoubt::rules
