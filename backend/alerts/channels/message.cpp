// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/message.h"

#include <ctime>
#include <nlohmann/json.hpp>

namespace indoubt::channels {  // untranslated: mails and other programs get this

namespace {

std::string utc(std::int64_t ns) {
    const std::time_t second = ns / 1'000'000'000;
    std::tm parts{};
    ::gmtime_r(&second, &parts);
    char text[32];
    return {text, std::strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts)};
}

std::string base64(std::string_view bytes) {
    static constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += 3) {
        const std::size_t count = std::min<std::size_t>(3, bytes.size() - at);
        std::uint32_t bits = 0;
        for (std::size_t i = 0; i < 3; ++i) bits = bits << 8 | (i < count ? static_cast<unsigned char>(bytes[at + i]) : 0U);
        for (std::size_t i = 0; i < 4; ++i) text += i <= count ? letters[bits >> (18 - 6 * i) & 63] : '=';
    }
    return text;
}

bool continues(char c) { return (static_cast<unsigned char>(c) & 0xc0) == 0x80; }

// Encodes RFC 2047 words of at most 75 characters, without splitting a UTF-8 sequence.
std::string header(std::string_view text) {
    constexpr std::size_t bytes_most = 45;
    std::string words;
    while (!text.empty()) {
        std::size_t size = std::min(bytes_most, text.size());
        while (size < text.size() && size > 1 && continues(text[size])) --size;
        words += (words.empty() ? "" : "\r\n ") + ("=?UTF-8?B?" + base64(text.substr(0, size)) + "?=");
        text.remove_prefix(size);
    }
    return words;
}

}  // namespace

std::string title(const Message& message) {
    if (message.test) return "Indoubt: test notification";
    return "Indoubt: " + message.alert.rule + (message.alert.firing ? "" : " (resolved)");
}

std::string body(const Message& message) {
    if (message.test) return message.alert.text.english() + "\nCluster: " + message.cluster + "\n";
    std::string text =
        message.alert.text.english() + "\n" + (message.alert.firing ? "Since: " : "Started: ") + utc(message.alert.since_ns) + "\n";
    if (!message.alert.filter.empty()) text += "Payments: " + message.alert.filter + "\n";
    return text + "Cluster: " + message.cluster + "\n";
}

std::string as_json(const Message& message) {
    const nlohmann::ordered_json json = {{"kind", "alert"},
                                         {"test", message.test},
                                         {"rule", message.alert.rule},
                                         {"rings", message.alert.firing},
                                         {"text", message.alert.text.english()},
                                         {"filter", message.alert.filter},
                                         {"since", utc(message.alert.since_ns)},
                                         {"since_ns", message.alert.since_ns},
                                         {"cluster", message.cluster}};
    return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

std::string as_mail(const Message& message, const std::vector<std::string>& to) {
    std::string mail = "To: ";
    for (const std::string& address : to) mail += (&address == &to.front() ? "" : ",\r\n ") + address;
    mail += "\r\nSubject: " + header(title(message)) +
            "\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; "
            "charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n";
    const std::string text = base64(body(message));
    constexpr std::size_t line = 76;
    for (std::size_t at = 0; at < text.size(); at += line) mail += text.substr(at, line) + "\r\n";
    return mail;
}

std::string as_markup(const Message& message) {
    std::string markup;
    for (const char c : body(message)) markup += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
    return markup;
}

}  // namespace indoubt::channels
