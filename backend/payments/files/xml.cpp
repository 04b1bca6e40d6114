// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/xml.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "base/charset.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using base::invalid_argument;
using base::Ok;
using base::Result;

// The encoding named in <?xml ... encoding="..."?>; empty if none is.
std::string declared_encoding(std::string_view bytes) {
    bytes.remove_prefix(std::min(bytes.find_first_not_of(" \t\r\n"), bytes.size()));
    if (!bytes.starts_with("<?xml")) return {};
    const std::string_view head = bytes.substr(0, std::min(bytes.find("?>"), std::size_t{200}));
    const std::size_t at = head.find("encoding");
    if (at == head.npos) return {};
    const std::size_t open = head.find_first_of("\"'", at);
    if (open == head.npos) return {};
    const std::size_t close = head.find(head[open], open + 1);
    return std::string(head.substr(open + 1, close == head.npos ? 0 : close - open - 1));
}

Result<std::string> decoded(std::string_view bytes) {
    using namespace std::string_view_literals;
    // Appendix F of the XML specification recognises UTF-16 without a mark by the first characters.
    const std::string declared = bytes.starts_with("<\0"sv) ? "UTF-16LE" : bytes.starts_with("\0<"sv) ? "UTF-16BE" : declared_encoding(bytes);
    auto text = base::decode_text(bytes, declared);
    if (text) return text;
    return invalid_argument(msg("%1; save the file as UTF-8, or declare its encoding in the first line", text.error().message));
}

// "#233", "#xe9": a character that XML allows. pugixml decodes any number, also halves of surrogate pairs and zero, and what it
// made of them would be no text.
bool character_reference(std::string_view name) {
    const bool hexadecimal = name.starts_with("#x");
    const std::string_view digits = name.substr(hexadecimal ? 2 : 1);
    std::uint32_t code = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code, hexadecimal ? 16 : 10);
    if (error != std::errc() || end != digits.data() + digits.size()) return false;
    return code == 0x9 || code == 0xa || code == 0xd || (code >= 0x20 && code <= 0xd7ff) || (code >= 0xe000 && code <= 0xfffd) ||
           (code >= 0x10000 && code <= 0x10ffff);
}

}  // namespace

Result<> Xml::load(std::string_view bytes) {
    auto text = decoded(bytes);
    if (!text) return text.error();
    m_bytes = std::move(*text);
    m_line_starts.assign(1, 0);
    for (std::size_t i = 0; i < m_bytes.size(); ++i)
        if (m_bytes[i] == '\n' || (m_bytes[i] == '\r' && !(i + 1 < m_bytes.size() && m_bytes[i + 1] == '\n'))) m_line_starts.push_back(i + 1);
    const auto parsed =
        m_document.load_buffer(m_bytes.data(), m_bytes.size(), pugi::parse_default | pugi::parse_doctype, pugi::encoding_utf8);
    // First of all, and even in a file that is broken later on: a document type is where entity bombs and outside references live.
    for (const pugi::xml_node& node : m_document.children())
        if (node.type() == pugi::node_doctype)
            return error_at(line(node), msg("the file has a DOCTYPE; document types and custom entities are not allowed in payment files"));
    if (!parsed) {
        return error_at(line_at(static_cast<std::size_t>(std::max<std::ptrdiff_t>(parsed.offset, 0))), msg("malformed XML: %1", parsed.description()));
    }
    int roots = 0;
    for (const pugi::xml_node& node : m_document.children()) roots += node.type() == pugi::node_element;
    if (roots != 1) return error_at(1, msg("malformed XML: %1 root elements instead of one", roots));
    return refuse_unknown_entities();
}

// pugixml leaves an undeclared entity in the text as it stands; XML calls that an error, and so do we.
Result<> Xml::refuse_unknown_entities() const {
    const std::string_view bytes = m_bytes;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (bytes[i] == '<') {
            const std::string_view rest = bytes.substr(i);
            const std::string_view close = rest.starts_with("<!--")        ? "-->"
                                           : rest.starts_with("<![CDATA[") ? "]]>"
                                           : rest.starts_with("<?")        ? "?>"
                                                                           : "";
            if (!close.empty()) i = std::min(bytes.find(close, i), bytes.size() - 1);
            continue;
        }
        if (bytes[i] != '&') continue;
        const std::string_view name = bytes.substr(i + 1, std::min(bytes.find(';', i), i + 32) - i - 1);
        if (name.starts_with('#') && !character_reference(name))
            return error_at(line_at(i), msg("malformed XML: \"&%1;\" is not a valid character", fitted(name, 20)));
        const bool known = name == "amp" || name == "lt" || name == "gt" || name == "quot" || name == "apos" || name.starts_with('#');
        if (!known)
            return error_at(line_at(i), msg("malformed XML: unknown entity \"&%1\"", fitted(name, 20)));
    }
    return Ok{};
}

std::size_t Xml::line_at(std::size_t offset) const {
    return static_cast<std::size_t>(std::upper_bound(m_line_starts.begin(), m_line_starts.end(), offset) - m_line_starts.begin());
}

std::size_t Xml::line(const pugi::xml_node& node) const {
    const std::ptrdiff_t offset = node.offset_debug();
    return offset < 0 ? 1 : line_at(static_cast<std::size_t>(offset));
}

std::string_view Xml::local_name(const pugi::xml_node& node) {
    const std::string_view name = node.name();
    const std::size_t colon = name.find(':');
    return colon == name.npos ? name : name.substr(colon + 1);
}

std::string_view Xml::namespace_of(const pugi::xml_node& element) {
    const std::string_view name = element.name();
    const std::size_t colon = name.find(':');
    const std::string declaration = colon == name.npos ? "xmlns" : "xmlns:" + std::string(name.substr(0, colon));
    for (pugi::xml_node node = element; node; node = node.parent())
        if (const pugi::xml_attribute attribute = node.attribute(declaration.c_str())) return attribute.value();
    return {};
}

namespace {
std::string character_data(const pugi::xml_node& element) {
    std::string all;
    for (const pugi::xml_node& node : element.children())
        if (node.type() == pugi::node_pcdata || node.type() == pugi::node_cdata) all += node.value();
    return all;
}
}  // namespace

std::string Xml::text(const pugi::xml_node& element) { return collapse(character_data(element)); }

std::string Xml::letters(const pugi::xml_node& element) {
    std::string all = character_data(element);
    // A program that indents a file puts line breaks around a text.
    const std::size_t first = all.find_first_not_of(" \t\n"), last = all.find_last_not_of(" \t\n");
    if (first == all.npos) return {};
    if (all.find('\n', last + 1) != all.npos) all.resize(last + 1);
    if (all.find('\n') < first) all.erase(0, first);
    return all;
}

static bool is_child_named(const pugi::xml_node& parent, const pugi::xml_node& node, std::string_view name) {
    const std::string_view own = node.name();
    if (!own.ends_with(name) || node.type() != pugi::node_element || Xml::local_name(node) != name) return false;
    // An element with its parent's prefix and without declarations has its parent's namespace, which saves two walks to the root.
    const auto prefix = [](std::string_view full) { return full.substr(0, full.find(':') + 1); };
    return (!node.first_attribute() && prefix(own) == prefix(parent.name())) || Xml::namespace_of(node) == Xml::namespace_of(parent);
}

pugi::xml_node Xml::child(const pugi::xml_node& parent, std::string_view name) {
    for (const pugi::xml_node& node : parent.children())
        if (is_child_named(parent, node, name)) return node;
    return {};
}

std::vector<pugi::xml_node> Xml::children(const pugi::xml_node& parent, std::string_view name) {
    std::vector<pugi::xml_node> found;
    for (const pugi::xml_node& node : parent.children())
        if (is_child_named(parent, node, name))
            found.push_back(node);
    return found;
}

pugi::xml_node Xml::path(pugi::xml_node parent, std::initializer_list<std::string_view> names) {
    for (std::string_view name : names) {
        if (!parent) break;
        parent = child(parent, name);
    }
    return parent;
}

}  // namespace indoubt::workload
