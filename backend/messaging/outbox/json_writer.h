// SPDX-License-Identifier: GPL-3.0-or-later
// Writes one JSON object straight into a string. The feed encodes millions of events, so it builds no document tree.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace indoubt::outbox {

class JsonWriter {
  public:
    JsonWriter() {
        m_json.reserve(1024);
        m_json += '{';
    }
    // The value must be UTF-8. An empty one is omitted.
    void text(std::string_view name, std::string_view value) {
        if (!value.empty()) string(name, value);
    }
    // The name must not need escaping.
    void string(std::string_view name, std::string_view value) {
        open(name, '"');
        std::size_t copied = 0;
        for (std::size_t i = 0; i < value.size(); ++i) {
            const auto byte = static_cast<unsigned char>(value[i]);
            if (byte >= 0x20 && byte != '"' && byte != '\\') continue;
            m_json.append(value.substr(copied, i - copied)) += '\\';
            if (byte < 0x20)
                m_json.append(byte < 0x10 ? "u000" : "u001") += "0123456789abcdef"[byte % 16];
            else
                m_json += value[i];
            copied = i + 1;
        }
        m_json.append(value.substr(copied)) += '"';
    }
    void number(std::string_view name, std::uint64_t value) {
        member(name);
        m_json += std::to_string(value);
    }
    void flag(std::string_view name, bool value) {
        member(name);
        m_json += value ? "true" : "false";
    }
    // Begins an object or an array. The elements of an array have an empty name.
    void open(std::string_view name, char bracket) {
        member(name);
        m_json += bracket;
    }
    void close(char bracket) { m_json += bracket; }
    std::string finish() && { return std::move(m_json += '}'); }

  private:
    void member(std::string_view name) {
        if (m_json.back() != '{' && m_json.back() != '[') m_json += ',';
        if (!name.empty()) (m_json += '"').append(name).append("\":");
    }
    std::string m_json;
};

}  // namespace indoubt::outbox
