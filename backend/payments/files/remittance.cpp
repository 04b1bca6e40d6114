// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/remittance.h"

#include <string_view>

#include "base/limits.h"
#include "payments/files/text.h"
#include "payments/files/xml.h"

namespace indoubt::workload {

namespace {

// Matches whole words only, so "2026-101" does not contain "101".
bool says(std::string_view text, std::string_view piece) {
    constexpr std::string_view between = " ,;:()";
    for (std::size_t at = text.find(piece); at != text.npos; at = text.find(piece, at + 1)) {
        const std::size_t end = at + piece.size();
        if ((at == 0 || between.find(text[at - 1]) != between.npos) && (end == text.size() || between.find(text[end]) != between.npos))
            return true;
    }
    return false;
}

class Collected {
  public:
    void add_line(const pugi::xml_node& node) {
        add(Xml::text(node), m_lines ? " " : ", ");
        m_lines = true;
    }
    // Many programs write a number twice, in a field of its own and in the text.
    void add_number(const pugi::xml_node& node) {
        const std::string number = Xml::text(node);
        if (!is_full() && !says(m_text, number)) add(number, ", ");
    }
    Remittance take() {
        if (!is_full()) return {std::move(m_text), true};
        return {fitted(m_text, base::limits::reference_bytes_max), false};
    }

  private:
    void add(const std::string& piece, const char* separator) {
        if (!piece.empty() && !is_full()) m_text += (m_text.empty() ? "" : separator) + piece;
    }
    bool is_full() const { return m_text.size() > base::limits::reference_bytes_max; }
    std::string m_text;
    bool m_lines = false;
};

}  // namespace

// The creditor's reference and the payer's text must come first, because payments stored by older versions are recognised by that prefix.
Remittance remittance_of(const pugi::xml_node& transfer) {
    const pugi::xml_node information = Xml::child(transfer, "RmtInf");
    const auto structured = Xml::children(information, "Strd");
    Collected all;
    for (const auto& one : structured) all.add_number(Xml::path(one, {"CdtrRefInf", "Ref"}));
    for (const auto& line : Xml::children(information, "Ustrd")) all.add_line(line);
    for (const auto& one : structured)
        for (const auto& document : Xml::children(one, "RfrdDocInf")) all.add_number(Xml::child(document, "Nb"));
    for (const auto& one : structured)
        for (const auto& line : Xml::children(one, "AddtlRmtInf")) all.add_number(line);
    return all.take();
}

}  // namespace indoubt::workload
