// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/workbook/archive.h"

#include <zip.h>

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::workbook {

namespace {

constexpr std::size_t unpacked_bytes_max = 256u << 20, piece_bytes_max = 16u << 20, block_bytes = 64u << 10;

// Part names are case-insensitive, and some Windows programs write them with backslashes.
std::string part_key(std::string name) {
    for (char& c : name) c = c == '\\' ? '/' : base::lower(c);
    return name;
}

// The tags that make a complete document of some items of a list.
struct ListTags {
    std::string opening, closing, item;

    ListTags() = default;
    ListTags(std::string_view head, const XmlList& list) {
        const std::size_t name = head.find(list.root), tag = head.rfind('<', name);
        if (list.root.empty() || name == head.npos || tag == head.npos) return;
        const std::string prefix(head.substr(tag + 1, name - tag - 1));
        for (const std::string_view element : {list.root, list.parent}) {
            if (element.empty()) continue;
            opening += "<" + prefix + std::string(element) + ">";
            closing.insert(0, "</" + prefix + std::string(element) + ">");
        }
        item = "<" + prefix + std::string(list.item);
    }

    // A match inside a comment or CDATA section leaves that unterminated, so the parser rejects the piece and nothing is misread.
    std::size_t last_item(std::string_view xml) const {
        for (std::size_t at = xml.size(); !item.empty() && at > 0 && (at = xml.rfind(item, at - 1)) != xml.npos;)
            if (xml.substr(at + item.size(), 1).find_first_of(" \t\r\n/>") == 0) return at;
        return xml.npos;
    }
};

// A part is in UTF-8 or UTF-16. Its first character, a byte order mark or "<", tells which.
class PartDecoder {
  public:
    // The result is valid until the next call.
    std::string_view utf8(std::string_view block) {
        if (std::exchange(m_first, false) && block.size() > 1) {
            m_big_endian = block.starts_with("\xFE\xFF") || block[0] == '\0';
            m_utf16 = m_big_endian || block.starts_with("\xFF\xFE") || block[1] == '\0';
        }
        if (!m_utf16) return block;
        m_pending += block;
        std::wstring characters;
        std::size_t at = 0;
        for (; at + 2 <= m_pending.size(); at += 2) {
            unsigned code = unit(at);
            if ((code & 0xfc00) == 0xd800) {
                if (at + 4 > m_pending.size()) break;
                at += 2;
                code = (unit(at) & 0xfc00) == 0xdc00 ? 0x10000 + ((code & 0x3ff) << 10) + (unit(at) & 0x3ff) : 0;  // XML forbids 0.
            }
            characters += static_cast<wchar_t>(code);
        }
        m_pending.erase(0, at);
        m_decoded = pugi::as_utf8(characters);
        return m_decoded;
    }

  private:
    unsigned unit(std::size_t at) const {
        const unsigned first = static_cast<unsigned char>(m_pending[at]), second = static_cast<unsigned char>(m_pending[at + 1]);
        return m_big_endian ? (first << 8) | second : (second << 8) | first;
    }

    bool m_first = true, m_utf16 = false, m_big_endian = false;
    std::string m_pending, m_decoded;
};

base::Result<> visit_xml(std::string& xml, const std::string& part, const Archive::Visitor& visit) {
    constexpr unsigned options = pugi::parse_default | pugi::parse_ws_pcdata_single | pugi::parse_doctype;
    pugi::xml_document document;
    if (xml.find('\0') != xml.npos || !document.load_buffer_inplace(xml.data(), xml.size(), options, pugi::encoding_utf8))
        return damaged(msg("%1 is not well-formed XML in UTF-8 or UTF-16", part));
    if (document.first_child() != document.last_child()) return damaged(msg("%1 has a DOCTYPE or several root elements", part));
    return visit(document.document_element());
}

}  // namespace

base::Error damaged(const Text& cause) { return base::invalid_argument(msg("the workbook is damaged: %1", cause)); }

base::Result<> Archive::open(std::string_view bytes) {
    zip_source_t* const source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
    zip_t* const opened = source ? zip_open_from_source(source, ZIP_RDONLY, nullptr) : nullptr;
    if (!opened) {
        zip_source_free(source);
        return damaged(msg("its zip directory is missing or invalid, as after an incomplete download"));
    }
    m_zip.reset(opened, zip_discard);
    const auto entries = static_cast<std::uint64_t>(zip_get_num_entries(opened, 0));
    for (std::uint64_t i = 0; i < entries; ++i)
        if (const char* name = zip_get_name(opened, i, 0); name && base::valid_utf8(name) && !m_parts.emplace(part_key(name), i).second)
            return damaged(msg("it contains %1 twice", base::beginning(name, 100)));
    return base::Ok{};
}

bool Archive::contains(const std::string& part) const { return m_parts.contains(part_key(part)); }

base::Result<> Archive::read(const std::string& part, const Visitor& visit, const XmlList& list) {
    const std::string name(base::valid_utf8(part) ? base::beginning(part, 100) : "?");
    const auto entry = m_parts.find(part_key(part));
    zip_stat_t declared;
    if (entry == m_parts.end() || zip_stat_index(m_zip.get(), entry->second, 0, &declared) != 0)
        return damaged(msg("the part %1 is missing", name));
    if (declared.encryption_method != ZIP_EM_NONE)
        return base::invalid_argument(msg("the workbook is encrypted; save a copy without a password"));
    if (declared.size > unpacked_bytes_max - m_unpacked)
        return base::invalid_argument(msg("the workbook unpacks to more than %1 MiB; split it", unpacked_bytes_max >> 20));
    m_unpacked += declared.size;
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file(zip_fopen_index(m_zip.get(), entry->second, 0), zip_fclose);
    if (!file) return damaged(msg("%1: %2", name, zip_strerror(m_zip.get())));

    std::string piece, buffer(std::min<std::uint64_t>(block_bytes, declared.size + 1), '\0');
    ListTags tags;
    PartDecoder decoder;
    for (std::uint64_t size = 0;;) {
        const zip_int64_t count = zip_fread(file.get(), buffer.data(), buffer.size());  // It verifies the checksum at the end.
        if (count < 0) return damaged(msg("%1: %2", name, zip_file_strerror(file.get())));
        if (count == 0) return visit_xml(piece, name, visit);
        std::string_view block = decoder.utf8({buffer.data(), static_cast<std::size_t>(count)});
        if (size == 0) tags = ListTags(block.substr(0, 1000), list);
        size += static_cast<std::uint64_t>(count);
        if (size > declared.size) return damaged(msg("%1 unpacks to more than its declared size", name));
        if (const std::size_t cut = tags.last_item(block); cut != block.npos) {
            piece.append(block.substr(0, cut)).append(tags.closing);
            if (auto visited = visit_xml(piece, name, visit); !visited) return visited;
            piece = tags.opening;
            block.remove_prefix(cut);
        }
        piece += block;
        if (piece.size() > piece_bytes_max)
            return base::invalid_argument(
                msg("%1 has more than %2 MiB in one row or in formatting; copy the values to a new workbook", name, piece_bytes_max >> 20));
    }
}

}  // namespace indoubt::workbook
