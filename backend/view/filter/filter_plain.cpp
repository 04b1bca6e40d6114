// SPDX-License-Identifier: GPL-3.0-or-later
// Normalises text that was typed on any keyboard, or pasted, to the punctuation of the filter language.
#include <algorithm>
#include <utility>

#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

using SignPair = std::pair<std::string_view, std::string_view>;

constexpr SignPair plain_signs[] = {
    {"\u00a0", " "},  {"\u2002", " "},  {"\u2003", " "},  {"\u2007", " "},  {"\u2009", " "},  {"\u200a", " "},  {"\u202f", " "},
    {"\u3000", " "},  {"\u200b", ""},   {"\u200e", ""},   {"\u200f", ""},   {"\ufeff", ""},   {"\u3001", ","},  {"\u2212", "-"},
    {"\u2265", ">="}, {"\u2267", ">="}, {"\u2264", "<="}, {"\u2266", "<="}, {"\u2260", "!="}, {"\u2026", ".."}, {"\u2019", "'"}};

// A quotation may begin with the first and then ends with any of the others.
struct Quotes {
    std::string_view opens;
    std::string_view closes[3];
};
constexpr Quotes quote_kinds[] = {{"\"", {"\""}},
                                  {"\uff02", {"\uff02", "\""}},
                                  {"\u201c", {"\u201d", "\u201c", "\""}},
                                  {"\u201d", {"\u201d", "\""}},
                                  {"\u201e", {"\u201c", "\u201d", "\""}},
                                  {"\u00ab", {"\u00bb"}},
                                  {"\u300c", {"\u300d"}},
                                  {"\u300e", {"\u300f"}},
                                  {"'", {"'"}},
                                  {"\u2018", {"\u2019", "'"}}};

std::size_t length_at(std::string_view text, std::size_t at) {
    const auto lead = static_cast<unsigned char>(text[at]);
    const std::size_t length = lead < 0xc0 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    return std::min(length, text.size() - at);
}

// Maps the full-width forms U+FF01 to U+FF5E to ASCII; 0 for any other character.
char narrow(std::string_view character) {
    if (character.size() != 3 || character[0] != '\xef') return 0;
    const int second = static_cast<unsigned char>(character[1]), third = static_cast<unsigned char>(character[2]);
    const int code = (second - 0xbc) * 64 + (third - 0x80);
    return (second == 0xbc || second == 0xbd) && code >= 0x01 && code <= 0x5e ? static_cast<char>(code + 0x20) : '\0';
}

class PlainReader {
  public:
    explicit PlainReader(std::string_view written) : m_written(written) {}

    FilterText run() {
        while (m_at < m_written.size()) {
            const std::string_view character = m_written.substr(m_at, length_at(m_written, m_at));
            if (const Quotes* kind = opening(character))
                quotation(*kind);
            else
                outside(character);
        }
        m_plain.written_at.push_back(m_written.size());
        return std::move(m_plain);
    }

  private:
    void put(std::string_view text) {
        m_plain.text += text;
        m_plain.written_at.resize(m_plain.text.size(), m_at);
    }

    // Where a term or a value may begin: there a dash is a minus, and an apostrophe a quotation mark.
    bool fresh() const {
        return m_plain.text.empty() || std::string_view(" \t\n\r(,:<>=-!").find(m_plain.text.back()) != std::string_view::npos;
    }

    const Quotes* opening(std::string_view character) const {
        for (const Quotes& kind : quote_kinds) {
            if (kind.opens != character) continue;
            if (character == "\"") return &kind;
            if (!fresh()) return nullptr;
            return character == "'" || character == "\u2018" ? (closing_ahead(kind) ? &kind : nullptr) : &kind;
        }
        return nullptr;
    }

    // Not the apostrophe of 't Hart.
    bool closing_ahead(const Quotes& kind) const {
        for (std::size_t at = m_at + kind.opens.size(); at < m_written.size(); at += length_at(m_written, at))
            for (const std::string_view close : kind.closes) {
                if (close.empty() || !m_written.substr(at).starts_with(close)) continue;
                const std::string_view rest = m_written.substr(at + close.size());
                if (rest.empty() || std::string_view(" \t\n\r),").find(rest.front()) != std::string_view::npos) return true;
            }
        return false;
    }

    void quotation(const Quotes& kind) {
        put("\"");
        m_at += kind.opens.size();
        while (m_at < m_written.size()) {
            for (const std::string_view close : kind.closes)
                if (!close.empty() && m_written.substr(m_at).starts_with(close)) {
                    put("\"");
                    m_at += close.size();
                    return;
                }
            if (m_written[m_at] == '"') put("\\");
            if (m_written[m_at] == '\\' && m_at + 1 < m_written.size()) {
                put("\\");
                ++m_at;
            }
            const std::size_t length = length_at(m_written, m_at);
            for (std::size_t i = 0; i < length; ++i, ++m_at) put(m_written.substr(m_at, 1));
        }
    }

    void outside(std::string_view character) {
        std::string_view plain = character;
        for (const auto& [sign, means] : plain_signs)
            if (sign == character) plain = means;
        if ((character == "\u2013" || character == "\u2014") && fresh()) plain = "-";
        const char wide = narrow(character);
        // Names can contain full-width parentheses, which belong to the word.
        const bool inner = (wide == '(' && !fresh()) || (wide == ')' && m_inner > 0);
        if (inner)
            m_inner += wide == '(' ? 1 : -1;
        else if (wide != 0)
            plain = std::string_view(&wide, 1);
        put(plain);
        m_at += character.size();
    }

    const std::string_view m_written;
    FilterText m_plain;
    std::size_t m_at = 0;
    int m_inner = 0;
};

}  // namespace

std::size_t FilterText::place(std::size_t written) const {
    return static_cast<std::size_t>(std::lower_bound(written_at.begin(), written_at.end(), written) - written_at.begin());
}

FilterText plain_filter(std::string_view written) { return PlainReader(written).run(); }

}  // namespace indoubt::view
