// SPDX-License-Identifier: GPL-3.0-or-later
// Text::ids() lists the messages in the order in which they begin, each before those in its arguments. An entry is a sequence of varints:
// the id, the offset and size in bytes of the English rendering, and the number of placeholders. Each follows with its number and the
// offset and size of its argument within the message. The ids thus hold no copy of any argument.
#include "base/text.h"

#include <array>
#include <ostream>

namespace indoubt::base {

namespace {

constexpr std::size_t message_arguments_max = 9;
// A list built with msg("%1; %2", list, item) nests once per item.
constexpr int message_depth_max = 256;
// A translation may repeat an argument, so damaged ids could double the output at each level.
constexpr std::size_t translation_growth_max = 16, translation_slack_bytes = 1024;

struct MessageSpan {
    struct Argument {
        std::size_t number = 0, offset = 0, size = 0;
    };
    MessageId id = 0;
    std::size_t begin = 0, size = 0;
    std::vector<Argument> arguments = {};
    std::size_t end() const { return begin + size; }
};

void put_span_number(std::string& ids, std::size_t number) {
    for (; number >= 0x80; number >>= 7) ids += static_cast<char>(number | 0x80);
    ids += static_cast<char>(number);
}

// Reads at most five bytes, so sums of these numbers cannot overflow.
bool take_span_number(std::string_view& ids, std::size_t& number) {
    number = 0;
    for (int shift = 0; shift < 35 && !ids.empty(); shift += 7) {
        const auto byte = static_cast<unsigned char>(ids.front());
        ids.remove_prefix(1);
        number |= std::size_t{byte & 0x7fU} << shift;
        if (byte < 0x80) return true;
    }
    return false;
}

void put_span(std::string& ids, const MessageSpan& span) {
    for (const std::size_t number : {std::size_t{span.id}, span.begin, span.size, span.arguments.size()}) put_span_number(ids, number);
    for (const auto& argument : span.arguments)
        for (const std::size_t number : {argument.number, argument.offset, argument.size}) put_span_number(ids, number);
}

// Ids may come from another process. They are ignored as a whole unless every range lies within the text and on character boundaries.
std::vector<MessageSpan> spans_of(std::string_view english, std::string_view ids) {
    const auto boundary = [&](std::size_t at) { return at == english.size() || (at < english.size() && (english[at] & 0xc0) != 0x80); };
    std::vector<MessageSpan> spans;
    while (!ids.empty()) {
        MessageSpan& span = spans.emplace_back();
        std::size_t id = 0, count = 0, covered = 0;
        for (std::size_t* number : {&id, &span.begin, &span.size, &count})
            if (!take_span_number(ids, *number)) return {};
        if (span.size == 0 || count > ids.size() || !boundary(span.begin) || !boundary(span.end())) return {};
        span.id = static_cast<MessageId>(id);
        span.arguments.resize(count);
        for (auto& argument : span.arguments) {
            for (std::size_t* number : {&argument.number, &argument.offset, &argument.size})
                if (!take_span_number(ids, *number)) return {};
            if (argument.number < 1 || argument.number > message_arguments_max || argument.offset < covered) return {};
            covered = argument.offset + argument.size;
            if (covered > span.size || !boundary(span.begin + argument.offset) || !boundary(span.begin + covered)) return {};
        }
    }
    return spans;
}

void append_spans(std::string& ids, std::size_t offset, std::string_view tail_english, std::string_view tail_ids) {
    for (MessageSpan& span : spans_of(tail_english, tail_ids)) {
        span.begin += offset;
        put_span(ids, span);
    }
}

// The number of the placeholder at that position, or 0.
std::size_t placeholder_at(std::string_view pattern, std::size_t at) {
    const bool found = pattern[at] == '%' && at + 1 < pattern.size() && pattern[at + 1] >= '1' && pattern[at + 1] <= '9';
    return found ? static_cast<std::size_t>(pattern[at + 1] - '0') : 0;
}

Text whole_message(MessageId id, std::string_view english) {
    std::string ids;
    if (!english.empty()) put_span(ids, {id, 0, english.size()});
    return Text::decoded(std::string(english), std::move(ids));
}

std::string english_pattern(const MessageSpan& span, std::string_view english) {
    std::string pattern;
    std::size_t from = 0;
    for (const auto& [number, offset, size] : span.arguments) {
        pattern.append(english.substr(from, offset - from)).append("%").append(std::to_string(number));
        from = offset + size;
    }
    return pattern.append(english.substr(from));
}

// The audit chain covers only the English, and clients supply some ids. So an id counts only if it is the hash of what the English says.
bool matches_id(const MessageSpan& span, std::string_view english) {
    return span.id == fault_rule_id || span.id == message_id(english_pattern(span, english));
}

class MessageRenderer {
  public:
    MessageRenderer(const Text& text, const Catalog& catalog)
        : m_english(text.english()), m_spans(spans_of(text.english(), text.ids())), m_catalog(catalog) {}

    std::string range(std::size_t begin, std::size_t end, int depth) {
        std::string out;
        while (m_next < m_spans.size() && m_spans[m_next].begin < end) {
            const MessageSpan& span = m_spans[m_next++];
            if (span.begin < begin || span.end() > end || depth > message_depth_max) continue;
            out.append(m_english.substr(begin, span.begin - begin)).append(message(span, depth));
            begin = span.end();
        }
        return out.append(m_english.substr(begin, end - begin));
    }

  private:
    std::string message(const MessageSpan& span, int depth) {
        std::array<std::optional<std::string>, message_arguments_max + 1> arguments;
        for (const auto& [number, offset, size] : span.arguments)
            arguments.at(number) = range(span.begin + offset, span.begin + offset + size, depth + 1);
        const std::string_view english = m_english.substr(span.begin, span.size);
        auto pattern = m_catalog.pattern(span.id, english);
        // An empty pattern keeps the English of this message, but not that of the messages in its arguments.
        if (pattern && pattern->empty()) pattern = span.arguments.empty() ? std::nullopt : std::optional(english_pattern(span, english));
        if (!pattern || !matches_id(span, english)) return std::string(english);
        std::string out;
        for (std::size_t at = 0; at < pattern->size(); ++at) {
            const auto& argument = arguments.at(placeholder_at(*pattern, at));
            if (argument) {
                out += *argument;
                ++at;
            } else {
                out += (*pattern)[at];
            }
        }
        return out.size() <= english.size() * translation_growth_max + translation_slack_bytes ? out : std::string(english);
    }

    std::string_view m_english;
    std::vector<MessageSpan> m_spans;
    std::size_t m_next = 0;
    const Catalog& m_catalog;
};

}  // namespace

Text Text::decoded(std::string english, std::string ids) {
    Text text;
    text.m_english = std::move(english);
    text.m_ids = std::move(ids);
    return text;
}

Text Text::substr(std::size_t begin, std::size_t size) const {
    Text part = verbatim(std::string_view(m_english).substr(begin, size));
    for (MessageSpan& span : spans_of(m_english, m_ids)) {
        if (span.begin < begin || span.end() > begin + part.m_english.size()) continue;
        span.begin -= begin;
        put_span(part.m_ids, span);
    }
    return part;
}

Text& Text::operator+=(const Text& tail) {
    append_spans(m_ids, m_english.size(), tail.m_english, tail.m_ids);
    m_english += tail.m_english;
    return *this;
}

Text& Text::operator+=(std::string_view tail) {
    m_english += tail;
    return *this;
}

std::ostream& operator<<(std::ostream& out, const Text& text) { return out << text.m_english; }

Text verbatim(std::string_view data) { return Text::decoded(std::string(data), {}); }

Text operator+(Text head, const Text& tail) { return std::move(head += tail); }
Text operator+(Text head, const std::string& tail) { return std::move(head += tail); }
Text operator+(Text head, const char* tail) { return std::move(head += tail); }
Text operator+(const std::string& head, const Text& tail) { return verbatim(head) + tail; }
Text operator+(const char* head, const Text& tail) { return verbatim(head) + tail; }

Text format_message(std::string_view pattern, std::initializer_list<MessageArgument> arguments) {
    MessageSpan span{message_id(pattern)};
    std::string english, ids, nested;
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        const std::size_t number = placeholder_at(pattern, at);
        if (number == 0 || number > arguments.size()) {
            english += pattern[at];
            continue;
        }
        const MessageArgument& argument = arguments.begin()[number - 1];
        span.arguments.push_back({number, english.size(), argument.english().size()});
        append_spans(nested, english.size(), argument.english(), argument.ids());
        english += argument.english();
        ++at;
    }
    span.size = english.size();
    if (!english.empty()) put_span(ids, span);
    return Text::decoded(std::move(english), ids + nested);
}

Text term(std::string_view entry) { return whole_message(message_id(entry), entry); }

Text fault_rule(std::string_view rule) { return whole_message(fault_rule_id, rule); }

Text join(const std::vector<Text>& items) {
    Text list;
    for (const Text& item : items) (list += &item == items.data() ? Text() : msg(", ")) += item;
    return list;
}

Text join_and(const std::vector<Text>& items) {
    return items.size() < 2 ? join(items) : msg("%1 and %2", join({items.begin(), items.end() - 1}), items.back());
}

std::string render(const Text& text, const Catalog& catalog) { return MessageRenderer(text, catalog).range(0, text.english().size(), 0); }

}  // namespace indoubt::base
