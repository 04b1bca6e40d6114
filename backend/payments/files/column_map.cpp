// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/column_map.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/hash.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

std::string_view without_margins(std::string_view text) { return base::trimmed(text, " \t"); }

std::optional<std::size_t> number_up_to(std::string_view text, std::size_t most) {
    std::size_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() && number <= most ? std::optional(number) : std::nullopt;
}

std::string with_quotes(std::string_view name) {
    std::string text = "\"";
    for (const char c : name) text.append(c == '"' ? 2 : 1, c);
    return text + '"';
}

std::string without_quotes(std::string_view text) {
    if (text.size() < 2 || text.front() != '"' || text.back() != '"') return std::string(text);
    std::string name;
    for (std::size_t i = 1; i + 1 < text.size(); i += text.substr(i).starts_with("\"\"") ? 2 : 1) name += text[i];
    return name;
}

// The first `sign` outside double quotes, or the size of the text.
std::size_t find_unquoted(std::string_view text, std::string_view sign) {
    bool inside = false;
    std::size_t at = 0;
    for (; at < text.size() && (inside || !text.substr(at).starts_with(sign)); ++at) inside = inside != (text[at] == '"');
    return at;
}

Result<MappedColumn> mapped_column(std::string_view column, std::string_view field, bool of_payments = true) {
    MappedColumn mapped{0, {}, comparable_name(without_quotes(field))};
    if (of_payments && mapped.field != ignored_field && column_of_field(mapped.field) == no_column) {
        std::string fields;
        for (const OwnName& known : own_names) fields.append(known.name).append(", ");
        return base::invalid_argument(msg("unknown field \"%1\"; the fields are %2", fitted(field, 60), fields.append(ignored_field)));
    }
    if (column.find_first_not_of("0123456789") == column.npos)
        mapped.position = number_up_to(column, table_columns_max).value_or(0);
    else
        mapped.name = tidy(without_quotes(column));
    if (mapped.position == 0 && mapped.name.empty())
        return base::invalid_argument(
            msg("\"%1\" is neither a column name nor a position from 1 to %2; put a numeric name in double quotes", fitted(column, 60),
                table_columns_max));
    return mapped;
}

Result<> read_map_setting(const std::string& key, const std::string& value, Readings& readings) {
    using Dates = Readings::Dates;
    const std::string choice = comparable_name(value);
    const auto expected = [&](const std::string& choices) {
        return base::invalid_argument(msg("%1 cannot be \"%2\" (allowed: %3)", key, fitted(value, 60), choices));
    };
    if (key == "sheet") {
        readings.sheet = value;
    } else if (key == "encoding") {
        readings.answers.encoding = value;
        return base::check_encoding(value);
    } else if (key == "header-line") {
        readings.header_line = number_up_to(value, header_line_max);
        if (!readings.header_line) return expected("0-" + std::to_string(header_line_max));
    } else if (key == "units") {
        if (choice != "minor" && choice != "major") return expected("major, minor");
        readings.minor_units = choice == "minor";
    } else if (key == "decimal") {
        if (choice != "point" && choice != "comma") return expected("point, comma");
        readings.decimal = choice == "point" ? Readings::Decimal::point : Readings::Decimal::comma;
    } else if (key == "dates") {
        for (const Dates order : {Dates::day_first, Dates::month_first, Dates::year_first})
            if (choice == word(order)) readings.dates = order;
        if (readings.dates == Dates::unsaid) return expected("day-first, month-first, year-first");
    } else if (key == "currency") {
        const auto parsed = base::Currency::parse(value);
        if (!parsed) return parsed.error();
        readings.currency = *parsed;
    } else {
        return base::invalid_argument(
            msg("unknown setting \"%1\"; the settings are units, header-line, sheet, encoding, currency, dates and decimal, and columns "
                "follow a "
                "line [columns]",
                fitted(key, 60)));
    }
    return base::Ok{};
}

// Reads a line of any section but the first.
Result<> read_map_entry(const std::string& section, std::string_view line, Readings& readings) {
    if (section == "[ignore]" || section == "[harmless]") {
        (section == "[ignore]" ? readings.answers.ignored : readings.answers.harmless).push_back(without_quotes(line));
        return base::Ok{};
    }
    const std::size_t sign = find_unquoted(line, "=");
    if (sign == line.size()) return base::invalid_argument(msg("expected NAME = VALUE, found \"%1\"", fitted(line, 60)));
    const std::string_view name = without_margins(line.substr(0, sign)), value = without_margins(line.substr(sign + 1));
    if (section != "[columns]") {
        readings.answers.values.push_back({without_quotes(name), without_quotes(value), section == "[pay]"});
        return base::Ok{};
    }
    auto column = mapped_column(name, value);
    if (!column) return column.error();
    readings.columns.push_back(std::move(*column));
    return base::Ok{};
}

std::string answers_text(const LayoutAnswers& answers) {
    std::map<std::pair<std::string, std::string>, const LayoutAnswers::Value*> latest;
    for (const LayoutAnswers::Value& one : answers.values) latest[{comparable_name(one.column), comparable_name(one.text)}] = &one;
    std::map<std::string, std::set<std::string>> sections;
    for (const std::string& name : answers.ignored) sections["[ignore]"].insert(with_quotes(name));
    for (const std::string& name : answers.harmless) sections["[harmless]"].insert(with_quotes(name));
    for (const auto& [key, one] : latest)
        sections[one->pay ? "[pay]" : "[skip]"].insert(with_quotes(one->column) + " = " + with_quotes(one->text));
    std::string text;
    for (const auto& [section, lines] : sections) {
        text.append("\n").append(section).append("\n");
        for (const std::string& line : lines) text.append(line).append("\n");
    }
    return text;
}

}  // namespace

Result<> add_value_answer(std::string_view text, bool pay, Readings& readings) {
    return read_map_entry(pay ? "[pay]" : "[skip]", text, readings);
}

CsvColumn column_of_field(std::string_view field) {
    const auto found = std::ranges::find(own_names, field, &OwnName::name);
    return found == own_names.end() ? no_column : static_cast<CsvColumn>(found - own_names.begin());
}

std::string comparable_name(std::string_view name) { return base::lower(base::plain_text(tidy(name))); }

Result<std::vector<MappedColumn>> parse_columns(std::string_view text, bool of_payments) {
    if (!base::valid_utf8(text)) return base::invalid_argument(msg("the mapping is not valid UTF-8"));
    std::vector<MappedColumn> columns;
    do {
        const std::size_t sign = find_unquoted(text, "="), end = std::min(text.find(',', sign), text.size());
        if (sign == text.size()) return base::invalid_argument(msg("expected COLUMN=FIELD, found \"%1\"", fitted(text, 60)));
        auto column =
            mapped_column(without_margins(text.substr(0, sign)), without_margins(text.substr(sign + 1, end - sign - 1)), of_payments);
        if (!column) return column.error();
        columns.push_back(std::move(*column));
        text = without_margins(text.substr(std::min(end + 1, text.size())));
    } while (!text.empty());
    return columns;
}

std::string map_text(const Readings& readings) {
    std::string text = "# Indoubt column mapping\n";
    const auto add = [&text](std::string_view key, std::string_view value) { text.append(key).append(" = ").append(value).append("\n"); };
    add("units", readings.minor_units ? "minor" : "major");
    if (readings.header_line) add("header-line", std::to_string(*readings.header_line));
    if (!readings.sheet.empty()) add("sheet", with_quotes(readings.sheet));
    if (!readings.answers.encoding.empty()) add("encoding", readings.answers.encoding);
    if (!readings.currency.empty()) add("currency", readings.currency.code());
    if (readings.dates != Readings::Dates::unsaid) add("dates", word(readings.dates));
    if (readings.decimal != Readings::Decimal::unsaid) add("decimal", readings.decimal == Readings::Decimal::point ? "point" : "comma");
    text += "\n[columns]\n";
    for (const MappedColumn& column : readings.columns)
        add(column.position != 0 ? std::to_string(column.position) : with_quotes(column.name), column.field);
    return text + answers_text(readings.answers);
}

Result<Readings> parse_map(std::string_view bytes) {
    const auto decoded = base::decode_unicode(bytes);
    if (!decoded) return decoded.error();
    Readings readings;
    std::set<std::string> keys;
    std::string section;
    std::string_view rest = *decoded;
    for (std::size_t number = 1; !rest.empty(); ++number) {
        std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
        rest.remove_prefix(std::min(line.size() + (rest.substr(line.size()).starts_with("\r\n") ? 2 : 1), rest.size()));
        line = without_margins(line);
        if (line.empty() || line.starts_with('#')) continue;
        line = without_margins(line.substr(0, find_unquoted(line, "#")));
        if (line.starts_with('[') && find_unquoted(line, "=") == line.size()) {
            section = comparable_name(line);
            if (section == "[columns]" || section == "[harmless]" || section == "[ignore]" || section == "[pay]" || section == "[skip]")
                continue;
            return error_at(
                number, msg("unknown section %1; the sections are [columns], [harmless], [ignore], [pay] and [skip]", fitted(line, 60)));
        }
        if (!section.empty()) {
            if (auto read = read_map_entry(section, line, readings); !read) return error_at(number, read.error().message);
            continue;
        }
        const std::size_t sign = find_unquoted(line, "=");
        if (sign == line.size()) return error_at(number, msg("expected NAME = VALUE, found \"%1\"", fitted(line, 60)));
        const std::string_view name = without_margins(line.substr(0, sign)), value = without_margins(line.substr(sign + 1));
        const std::string key = comparable_name(name);
        if (!keys.insert(key).second) return error_at(number, msg("%1 is set twice", key));
        if (auto read = read_map_setting(key, without_quotes(value), readings); !read) return error_at(number, read.error().message);
    }
    // A default would multiply every amount by 100 if the line were lost.
    if (!keys.contains("units")) return base::invalid_argument(msg("a mapping needs the line \"units = major\" or \"units = minor\""));
    return readings;
}

Result<Readings> load_map(const std::string& path) {
    const auto bytes = base::read_file(path, map_file_bytes_max);
    if (!bytes) return bytes.error();
    auto readings = parse_map(*bytes);
    if (!readings) return base::invalid_argument(msg("%1: %2", path, readings.error().message));
    return readings;
}

std::uint32_t map_digest(Readings readings) {
    readings.answers = {};
    if (!readings.maps_columns() && !readings.minor_units && readings.currency.empty()) return 0;
    return static_cast<std::uint32_t>(base::digest128(map_text(readings) + readings.from).low) | 1u;
}

}  // namespace indoubt::workload
