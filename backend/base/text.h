// SPDX-License-Identifier: GPL-3.0-or-later
// Text for people, made of messages. A message is an id with arguments: msg("no vote from %1 within %2", node, timeout). The id is a hash
// of the English pattern. A Text holds the English rendering and records where each message and argument stands in it, so the console can
// render the same messages in another language (resources/docs/internals/translations.md).
#pragma once
#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Treating a Text as a plain string loses its ids, so the compiler warns of it unless the program only prints English.
#ifdef INDOUBT_ENGLISH_ONLY
#define INDOUBT_LOSES_IDS
#else
#define INDOUBT_LOSES_IDS [[deprecated("use msg(), base::verbatim() or Text::english()")]]
#endif

namespace indoubt::base {

class Text {
  public:
    Text() = default;
    INDOUBT_LOSES_IDS Text(std::string english) : m_english(std::move(english)) {}
    INDOUBT_LOSES_IDS Text(const char* english) : m_english(english) {}
    INDOUBT_LOSES_IDS operator const std::string&() const { return m_english; }
    INDOUBT_LOSES_IDS operator std::string_view() const { return m_english; }
    INDOUBT_LOSES_IDS const char* c_str() const { return m_english.c_str(); }
    INDOUBT_LOSES_IDS std::size_t find(std::string_view part, std::size_t from = 0) const { return m_english.find(part, from); }
    INDOUBT_LOSES_IDS bool starts_with(std::string_view part) const { return m_english.starts_with(part); }
    INDOUBT_LOSES_IDS bool ends_with(std::string_view part) const { return m_english.ends_with(part); }
    friend std::ostream& operator<<(std::ostream& out, const Text& text);

    // From the two fields that carry a text on the wire and on disk. Ids that are absent or do not fit leave it in English.
    static Text decoded(std::string english, std::string ids);
    const std::string& english() const { return m_english; }
    const std::string& ids() const { return m_ids; }

    bool empty() const { return m_english.empty(); }
    std::size_t size() const { return m_english.size(); }
    void clear() { *this = {}; }
    // A range of the English rendering. Messages that lie wholly within it keep their ids.
    Text substr(std::size_t begin, std::size_t size = std::string::npos) const;

    // A plain string is appended verbatim. Use that for punctuation and data, not for words.
    Text& operator+=(const Text& tail);
    Text& operator+=(std::string_view tail);
    Text& operator+=(const std::string& tail) { return *this += std::string_view(tail); }
    Text& operator+=(const char* tail) { return *this += std::string_view(tail); }

    // Only the English rendering counts, so a text equals its copy that an older version stored without ids.
    friend bool operator==(const Text& a, const Text& b) { return a.m_english == b.m_english; }
    friend bool operator==(const Text& a, std::string_view b) { return a.m_english == b; }
    friend bool operator==(const Text& a, const std::string& b) { return a.m_english == b; }
    friend bool operator==(const Text& a, const char* b) { return a.m_english == b; }
    friend bool operator<(const Text& a, const Text& b) { return a.m_english < b.m_english; }

  private:
    std::string m_english, m_ids;
};

// Data that reads the same in every language: a name, a path, a user's own words, the error message of a library or a server.
Text verbatim(std::string_view data);

Text operator+(Text head, const Text& tail);
Text operator+(Text head, const std::string& tail);
Text operator+(Text head, const char* tail);
Text operator+(const std::string& head, const Text& tail);
Text operator+(const char* head, const Text& tail);

// A Text is translated with the message that holds it. Strings and integers stay as they are.
class MessageArgument {
  public:
    explicit MessageArgument(const Text& text) : m_english(text.english()), m_ids(text.ids()) {}
    explicit MessageArgument(std::string_view data) : m_english(data) {}
    explicit MessageArgument(const std::string& data) : m_english(data) {}
    explicit MessageArgument(const char* data) : m_english(data) {}
    template <std::integral Integer>
    requires(!std::same_as<Integer, bool> && !std::same_as<Integer, char>) explicit MessageArgument(Integer number)
        : m_number(std::to_string(number)) {}

    std::string_view english() const { return m_number.empty() ? m_english : m_number; }
    std::string_view ids() const { return m_ids; }

  private:
    std::string_view m_english, m_ids;
    std::string m_number;
};

using MessageId = std::uint32_t;
// FNV-1a. Ids are stored with events, so this function must not change.
constexpr MessageId message_id(std::string_view pattern) {
    MessageId id = 2166136261U;
    for (const char c : pattern) id = (id ^ static_cast<unsigned char>(c)) * 16777619U;
    return id;
}

Text format_message(std::string_view pattern, std::initializer_list<MessageArgument> arguments);

// The pattern is a string literal, which packaging/message_catalog.py extracts. %1 to %9 stand for the arguments.
template <class... Arguments>
Text msg(const char* pattern, const Arguments&... arguments) {
    return format_message(pattern, {MessageArgument(arguments)...});
}

// For tables of words that programs also read: translatable() marks an entry for extraction, and term() makes a message of an entry.
constexpr const char* translatable(const char* entry) { return entry; }
Text term(std::string_view entry);

// A rule in the fault language, which the console shows as a sentence.
inline constexpr MessageId fault_rule_id = 0;
Text fault_rule(std::string_view rule);

Text join(const std::vector<Text>& items);      // "A, B, C"
Text join_and(const std::vector<Text>& items);  // "A, B and C"

class Catalog {
  public:
    virtual ~Catalog() = default;
    // The pattern of a message in the catalog's language. Without one, the message stays in English.
    virtual std::optional<std::string> pattern(MessageId id, std::string_view english) const = 0;
};
std::string render(const Text& text, const Catalog& catalog);

}  // namespace indoubt::base

namespace indoubt {
using base::msg;
using base::Text;
using base::translatable;
}  // namespace indoubt
