// SPDX-License-Identifier: GPL-3.0-or-later
// Writes Prometheus' text format.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::base {

inline std::string metric_label(std::string_view name, std::string_view value) {
    std::string text = std::string(name) + "=\"";
    for (const char c : value) {
        if (c == '\\' || c == '"' || c == '\n') text += '\\';
        text += c == '\n' ? 'n' : c;
    }
    return text + '"';
}

// A value belongs to the metric that was declared last.
class MetricsPage {
  public:
    void metric(std::string_view name, std::string_view type, std::string_view help) {
        m_name = name;
        m_text += "# HELP " + m_name + " " + std::string(help) + "\n# TYPE " + m_name + " " + std::string(type) + "\n";
    }
    void value(const std::string& labels, const std::string& value, std::string_view part = {}) {
        m_text += m_name + std::string(part) + (labels.empty() ? "" : "{" + labels + "}") + " " + value + "\n";
    }
    void value(const std::string& labels, std::uint64_t count, std::string_view part = {}) { value(labels, std::to_string(count), part); }
    void gauge(std::string_view name, std::string_view help, std::optional<std::uint64_t> count) {
        metric(name, "gauge", help);
        value({}, count ? std::to_string(*count) : "NaN");
    }
    std::string take() { return std::move(m_text); }

  private:
    std::string m_name, m_text;
};

}  // namespace indoubt::base
