// SPDX-License-Identifier: GPL-3.0-or-later
// The translations for a program without Qt. The console has its own copy, so only a program that includes this header links them.
#pragma once
#include <string>
#include <unordered_map>

#include "base/text.h"
#include "events/display_text.h"
#include "lessons/figure/chinese_messages.h"

namespace indoubt::lessons {

class ChineseCatalog : public base::Catalog {
  public:
    ChineseCatalog() {
        for (const auto& [english, translation] : chinese_messages())
            if (*translation != '\0') m_patterns.emplace(base::message_id(english), translation);
    }

    std::optional<std::string> pattern(base::MessageId id, std::string_view /*english*/) const override {
        const auto shown = events::display_pattern(id);
        const auto found = m_patterns.find(shown ? base::message_id(*shown) : id);
        return found == m_patterns.end() ? std::nullopt : std::optional<std::string>(found->second);
    }

  private:
    std::unordered_map<base::MessageId, const char*> m_patterns;
};

// Null for English.
inline const base::Catalog* built_in_catalog(const std::string& language) {
    if (language != "zh_CN") return nullptr;
    static const ChineseCatalog chinese;
    return &chinese;
}

}  // namespace indoubt::lessons
