// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/table_source.h"

#include <chrono>

#include "base/charset.h"
#include "payments/files/column_map.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

// Users sometimes give the document itself instead of an export.
Text kind_of_program_file(std::string_view bytes) {
    if (bytes.starts_with("\xd0\xcf\x11\xe0")) return msg("an Excel workbook (xls)");
    // It was saved as "XML spreadsheet", or as a web page.
    if (bytes.substr(0, 1000).find("urn:schemas-microsoft-com:office:") != bytes.npos) return msg("an Excel workbook (xls)");
    if (bytes.starts_with("%PDF")) return msg("a PDF document");
    return bytes.starts_with("{\\rtf") ? msg("a text document (rtf)") : Text();
}

// Excel keeps an encrypted workbook in the container of the old format, as a stream whose name is in UTF-16.
bool is_encrypted_workbook(std::string_view bytes) {
    using namespace std::string_view_literals;
    return bytes.starts_with("\xd0\xcf\x11\xe0") && bytes.find("E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e"sv) != bytes.npos;
}

HeaderSearch search_with(CsvRows rows, const RateHeader& rate) {
    HeaderSearch found;
    std::vector<CsvRow> above;
    for (std::size_t i = 0; i < header_line_max && !rows.done() && !found.whole; ++i) {
        auto row = rows.next();
        if (!row) {
            found.broken = row.error();
            break;
        }
        if (row->fields.size() > table_columns_max) {
            found.broken = too_wide(row->line);
            found.wide = true;
            break;
        }
        if (!found.first && !is_empty(*row)) found.first = *row;
        if (const auto [whole, known] = rate(*row); whole || known > found.known) {
            found.whole = whole;
            found.known = known;
            found.header = *row;
            found.above = above;
            found.rows = rows;
        }
        above.push_back(std::move(*row));
    }
    return found;
}

}  // namespace

std::string local_date() { return date_of_ns(std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count()); }

bool is_workbook(std::string_view bytes) { return bytes.starts_with("PK\x03\x04"); }

base::Result<> check_file_kind(std::string_view bytes) {
    if (bytes.find_first_not_of("\xef\xbb\xbf \t\r\n") == bytes.npos) return error_at(1, msg("the file is empty"));
    if (is_encrypted_workbook(bytes)) return base::invalid_argument(msg("the workbook is encrypted; save a copy without a password"));
    if (const Text what = kind_of_program_file(bytes); !is_workbook(bytes) && !what.empty())
        return error_at(1, msg("the file is %1; save it as an Excel workbook (.xlsx) or as CSV", what));
    return base::Ok{};
}

// DOS programs end a file with Ctrl+Z.
std::string_view without_end_mark(std::string_view text) { return text.substr(0, text.size() - (text.ends_with('\x1a') ? 1 : 0)); }

base::Result<std::string> decode_table(std::string_view bytes, const std::string& encoding, std::vector<Text>& notes) {
    auto text = base::decode_text(bytes, encoding);
    if (!text || encoding.empty()) return text;
    if (const auto plain = base::decode_text(bytes); !plain || *plain != *text) notes.push_back(msg("the file is read as %1", encoding));
    return text;
}

std::string with_plain_separators(std::string_view text) {
    std::string out;
    bool quoted = false;
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view sign = text.substr(at, 3);
        const char plain = quoted ? '\0' : sign == "，" ? ',' : sign == "；" ? ';' : sign == "｜" ? '|' : '\0';
        quoted = quoted != (text[at] == '"');
        out += plain != '\0' ? plain : text[at];
        at += plain != '\0' ? sign.size() : 1;
    }
    return out;
}

std::optional<char> said_separator(std::string_view& text) {
    std::string_view first = text.substr(0, text.find_first_of("\r\n"));
    const std::size_t size = first.size();
    if (first.starts_with('"')) first.remove_prefix(1);
    if (first.size() < 5 || (first.substr(0, 4) != "sep=" && first.substr(0, 4) != "SEP=") || first.size() > 6) return std::nullopt;
    const char separator = first[4];
    text.remove_prefix(size);
    text.remove_prefix(text.starts_with("\r\n") ? 2 : text.empty() ? 0 : 1);
    return separator;
}

base::Error too_wide(std::size_t line) { return error_at(line, msg("a row can have at most %1 columns", table_columns_max)); }

HeaderSearch search_header(TableSource source, const RateHeader& rate) {
    if (source.sheet) return search_with(CsvRows(*source.sheet), rate);
    std::string_view text = source.text;
    std::size_t line = 1;
    const auto said = said_separator(text);
    if (said) ++line;
    HeaderSearch best;
    for (const char separator : said ? std::vector{*said} : std::vector{',', ';', '\t', '|'}) {
        HeaderSearch found = search_with(CsvRows(text, separator, line), rate);
        const bool better = found.whole != best.whole ? found.whole : found.known > best.known;
        if (better || (!best.header && !best.broken && (found.broken || !best.first))) best = std::move(found);
        if (best.whole) break;
    }
    return best;
}

}  // namespace indoubt::workload
