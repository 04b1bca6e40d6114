// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/workbook/workbook.h"

#include <algorithm>
#include <filesystem>

#include "base/utf8.h"
#include "payments/workbook/cell_text.h"

namespace indoubt::workbook {

namespace {

constexpr std::size_t sheets_max = 1000, styles_max = 100'000, name_bytes_max = 1024;  // Excel allows 65,490 styles.

struct Relationship {
    std::string type, part;
};
using Relationships = std::map<std::string, Relationship>;

bool is_valid_name(std::string_view name) {
    return name.size() <= name_bytes_max && base::valid_utf8(name) &&
           std::none_of(name.begin(), name.end(), [](unsigned char c) { return c < ' ' && c != '\n'; });
}

base::Result<Relationships> relationships_of(Archive& archive, const std::filesystem::path& part) {
    Relationships found;
    const auto folder = part.parent_path();
    const auto read = archive.read(folder / "_rels" / (part.filename().string() + ".rels"), [&](pugi::xml_node root) {
        for (const pugi::xml_node node : root) {
            const std::string type = node.attribute("Type").value(), target = node.attribute("Target").value();
            if (target.empty() || !is_valid_name(target)) continue;
            found[node.attribute("Id").value()] = {type.substr(type.rfind('/') + 1), (folder / target).lexically_normal().relative_path()};
        }
        return base::Ok{};
    });
    if (!read) return read.error();
    return found;
}

std::string part_of_type(const Relationships& relationships, std::string_view type) {
    for (const auto& entry : relationships)
        if (entry.second.type == type) return entry.second.part;
    return {};
}

base::Error other_format(const Text& format) {
    return base::invalid_argument(msg("the file is %1; save the payments as an Excel workbook (.xlsx) or as CSV", format));
}

}  // namespace

base::Result<> Workbook::open(std::string_view bytes) {
    if (auto opened = m_archive.open(bytes); !opened) return opened;
    if (m_archive.contains("META-INF/manifest.xml")) return other_format(msg("an OpenDocument file (.ods)"));
    if (m_archive.contains("Index/Document.iwa")) return other_format(msg("an Apple Numbers document"));
    if (m_archive.contains("xl/workbook.bin")) return other_format(msg("a binary Excel workbook (.xlsb)"));
    if (m_archive.contains("word/document.xml")) return other_format(msg("a Word document"));
    if (!m_archive.contains("_rels/.rels"))
        return base::invalid_argument(msg("the file is a zip archive, not a workbook; unpack it first"));
    const auto package = relationships_of(m_archive, "");
    if (!package) return package.error();
    const std::string main = part_of_type(*package, "officeDocument");
    const auto parts = relationships_of(m_archive, main);
    if (!parts) return parts.error();

    auto read = m_archive.read(main, [&](pugi::xml_node root) -> base::Result<> {
        m_from_1904 = child(root, "workbookPr").attribute("date1904").as_bool();
        m_needs_calculation = child(root, "calcPr").attribute("fullCalcOnLoad").as_bool();
        for (const pugi::xml_node sheet : child(root, "sheets")) {
            const std::string name = sheet.attribute("name").value();
            const auto part =
                parts->find(sheet.find_attribute([](pugi::xml_attribute one) { return local_name(one.name()) == "id"; }).value());
            const bool hidden = std::string_view(sheet.attribute("state").as_string("visible")) != "visible";
            if (part == parts->end() ? hidden : part->second.type != "worksheet") continue;  // a macro module or a chart
            if (part == parts->end() || name.empty() || !is_valid_name(name)) return damaged(msg("its list of sheets is invalid"));
            if (m_sheets.size() == sheets_max) return base::invalid_argument(msg("the workbook has more than %1 sheets", sheets_max));
            m_sheets.push_back({name, part->second.part, hidden});
        }
        return base::Ok{};
    });
    if (const std::string part = part_of_type(*parts, "styles"); read && !part.empty())
        read = m_archive.read(part, [this](pugi::xml_node root) { return read_styles(root); });
    if (const std::string part = part_of_type(*parts, "sharedStrings"); read && m_archive.contains(part))
        read = m_archive.read(part, [this](pugi::xml_node root) { return read_strings(root); }, {"sst", "", "si"});
    if (m_styles.empty()) m_styles.emplace_back();
    return read;
}

base::Result<> Workbook::read_styles(pugi::xml_node root) {
    std::map<unsigned, NumberFormat> formats;
    for (const pugi::xml_node format : child(root, "numFmts")) {
        const std::string_view code = format.attribute("formatCode").value();
        if (!is_valid_name(code)) return damaged(msg("its cell formats are invalid"));
        formats[format.attribute("numFmtId").as_uint()] = parse_format(code);
    }
    std::vector<bool> struck_out;
    for (const pugi::xml_node font : child(root, "fonts")) {
        const pugi::xml_node strike = child(font, "strike");
        struck_out.push_back(strike && strike.attribute("val").as_bool(true));
    }
    for (const pugi::xml_node style : child(root, "cellXfs")) {
        if (m_styles.size() == styles_max) return damaged(msg("its cell formats are invalid"));
        const unsigned id = style.attribute("numFmtId").as_uint(), font = style.attribute("fontId").as_uint();
        m_styles.push_back({formats.contains(id) ? formats[id] : built_in_format(id), font < struck_out.size() && struck_out[font]});
    }
    return base::Ok{};
}

base::Result<> Workbook::read_strings(pugi::xml_node root) {
    for (pugi::xml_node item = root.first_child(); item; item = item.next_sibling()) {
        if (local_name(item.name()) != "si") continue;
        append_string(m_strings, item);
        m_string_offsets.push_back(static_cast<std::uint32_t>(m_strings.size()));
    }
    return base::Ok{};
}

}  // namespace indoubt::workbook
