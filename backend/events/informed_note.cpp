// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/informed_note.h"

#include "events/approval.h"
#include "events/named_reason.h"
#include "events/order.h"

namespace indoubt::events {

namespace {

constexpr std::string_view informed_prefix = "told the customer", between_sentences = "\u00a0";
constexpr std::string_view informed_suffix = " / customer was told: ";  // untranslated: it goes into the log

}  // namespace

std::string informed_note(const std::vector<std::string>& sentences) {
    std::string words;
    for (const std::string& sentence : sentences) words += (words.empty() ? "" : std::string(between_sentences)) + sentence;
    return named_reason(informed_prefix, {}, words);
}

std::string forced_and_informed(const std::string& reason, const std::string& words) {
    return words.empty() ? reason : reason + std::string(informed_suffix) + words;
}

std::vector<std::string> informed_in(std::string_view note) {
    const auto parts = parts_of_reason(informed_prefix, note);
    if (!parts || !parts->first.empty()) return {};
    std::vector<std::string> sentences;
    std::string_view words = parts->second;
    while (!words.empty()) {
        const auto end = words.find(between_sentences);
        sentences.emplace_back(words.substr(0, end));
        words.remove_prefix(end == words.npos ? words.size() : end + between_sentences.size());
    }
    return sentences;
}

std::vector<std::string> informed_by(std::string_view action, std::string_view reason) {
    if (action == word(OrderKind::note)) return informed_in(reason);
    // Whoever only asks for an outcome has told them all the same, whatever becomes of the request.
    if (action != word(OrderKind::force_commit) && action != word(OrderKind::force_rollback) && !asked_of(action)) return {};
    const auto at = reason.rfind(informed_suffix);
    return at == reason.npos ? std::vector<std::string>() : std::vector{std::string(reason.substr(at + informed_suffix.size()))};
}

}  // namespace indoubt::events
