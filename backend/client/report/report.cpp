// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/report.h"

#include <algorithm>
#include <utility>

#include "base/plain_text.h"
#include "base/shown_text.h"
#include "base/strings.h"
#include "client/report/markup.h"
#include "events/display_text.h"

namespace indoubt::report {

namespace {

constexpr std::size_t padded_most = 80;  // so that one long reason does not widen every other row

std::string padded(const std::string& text, std::size_t width, bool right) {
    const std::size_t have = base::display_width(text);
    const std::string space(width > have ? width - have : 0, ' ');
    return right ? space + text : text + space;
}

void write_line(std::string& out, const std::string& line) { out.append(base::trimmed_end(line, " ")) += '\n'; }

bool at_the_right(Of of) { return of == Of::number || of == Of::count; }

// Counts are stored without separators for programs, and displayed with them.
std::string cell_text(const Text& text, Of of) {
    std::string shown = text.english();
    if (of == Of::count && shown.find_first_not_of("0123456789") == shown.npos)
        for (std::size_t i = shown.size(); i > 3; i -= 3) shown.insert(i - 3, ",");
    return shown;
}

// Capitalises a text such as "tell the customer" for the start of a line.
std::string at_begin(const Text& text) { return base::capitalized(text.english()); }

std::string sentences_text(const std::vector<Text>& sentences) { return base::join(sentences, " ", at_begin); }

void write_plain(std::string& out, const Table& table) {
    out += "\n" + table.title.english() + "\n";
    std::vector<std::vector<std::string>> lines(1);
    for (const Column& column : table.columns) lines.front().push_back(column.title.english());
    for (const auto& row : table.rows) {
        lines.emplace_back();
        for (std::size_t i = 0; i < row.size(); ++i) lines.back().push_back(base::shown(cell_text(row[i], table.columns[i].of)));
    }
    if (table.rows.empty()) lines.clear();
    std::vector<std::size_t> widths(table.columns.size());
    for (const auto& line : lines)
        for (std::size_t i = 0; i < line.size(); ++i) widths[i] = std::min(std::max(widths[i], base::display_width(line[i])), padded_most);
    for (const auto& line : lines) {
        std::string text = "  ";
        std::size_t column = text.size();
        for (std::size_t i = 0; i < line.size(); ++i) {
            text += padded(line[i], widths[i], at_the_right(table.columns[i].of)) + "  ";
            column += widths[i] + 2;
            const bool more =
                std::any_of(line.begin() + static_cast<std::ptrdiff_t>(i) + 1, line.end(), [](const auto& cell) { return !cell.empty(); });
            if (base::display_width(line[i]) <= widths[i] || !more) continue;
            // the remaining cells continue in their columns on the next line
            write_line(out, std::exchange(text, std::string(column, ' ')));
        }
        write_line(out, text);
    }
    for (const Text& sentence : table.remarks) out += "  " + base::shown(at_begin(sentence)) + "\n";
}

// Lets "16,006.54 EUR + 46,263 JPY" wrap between amounts, but never within one.
std::string amounts_whole(const std::string& amounts) {
    std::string out;
    for (std::size_t i = 0; i < amounts.size(); ++i)
        out += amounts[i] == ' ' && (i == 0 || amounts[i - 1] != '+') ? "\u00a0" : std::string(1, amounts[i]);
    return out;
}

bool is_time(const std::string& text) {
    constexpr std::size_t longest = std::string_view("2026-12-21 09:15:30.221 +00:00").size();
    return text.size() <= longest && text.find(':') != text.npos && text.find_first_not_of("0123456789-+:. ") == text.npos;
}

// Times, amounts and references do not wrap, so that they can be copied. A word that would leave no room for other columns may be broken.
std::string class_of(const std::string& text, Of of) {
    constexpr std::size_t long_word = 36, narrow_word = 20;  // banks allow 35 letters, a UETR has 36
    if (at_the_right(of)) return text.find('+') == text.npos ? " class=\"number whole\"" : " class=\"number\"";
    if (is_time(text)) return " class=\"whole\"";
    if (of == Of::as_is && text.size() <= long_word && text.find(' ') == text.npos)
        return text.size() > narrow_word ? " class=\"whole dense\"" : " class=\"whole\"";
    for (std::size_t from = 0; from < text.size();) {
        const std::size_t space = std::min(text.find(' ', from), text.size());
        if (space - from > long_word) return " class=\"long\"";
        from = space + 1;
    }
    return {};
}

std::string cell(const std::string& text, Of of) {
    const std::string marks = class_of(text, of) + (at_the_right(of) ? " align=\"right\"" : " align=\"left\"");
    if (text.empty()) return "<td" + marks + ">&#160;</td>";  // after an empty last cell, Qt leaves no space before the next heading
    return element("td", of == Of::number ? amounts_whole(text) : text, marks);
}

constexpr std::size_t columns_of_full_size = 5;

void write_html(std::string& out, const Table& table) {
    out += element("h2", table.title.english()) + "\n";
    if (!table.rows.empty()) {
        const std::string wide = table.columns.size() > columns_of_full_size ? " class=\"wide\"" : "";
        out += "<table" + wide + " width=\"100%\">\n<thead><tr>";
        for (const Column& column : table.columns)
            out += element("th", column.title.english(), at_the_right(column.of) ? " class=\"number\" align=\"right\"" : " align=\"left\"");
        out += "</tr></thead>\n<tbody>\n";
        for (const auto& row : table.rows) {
            out += "<tr>";
            for (std::size_t i = 0; i < row.size(); ++i) out += cell(cell_text(row[i], table.columns[i].of), table.columns[i].of);
            out += "</tr>\n";
        }
        out += "</tbody>\n</table>\n";
    }
    if (!table.remarks.empty()) out += element("p", sentences_text(table.remarks), " class=\"remark\"") + "\n";
}

bool says_something(const Table& table) { return !table.rows.empty() || !table.remarks.empty(); }

constexpr const char* style =
    "<style>\n"
    "@page { size: A4; margin: 15mm; }\n"
    "body { font: 10pt/1.35 sans-serif; color: #1b2128; background: #ffffff; margin: 0px; }\n"
    "h1 { font-size: 15pt; margin-top: 0px; margin-bottom: 8px; }\n"
    "h2 { font-size: 11pt; margin-top: 16px; margin-bottom: 4px; break-after: avoid; }\n"
    "p { margin-top: 3px; margin-bottom: 3px; }\n"
    "table { border-collapse: collapse; width: 100%; margin-top: 4px; }\n"
    "th, td { text-align: left; vertical-align: top; padding: 2px 10px 2px 0px; border-bottom: 1px solid #d5dbe1; }\n"
    ".long, .facts td { overflow-wrap: anywhere; }\n"
    ".whole { white-space: nowrap; }\n"
    ".wide td, .wide th { font-size: 8pt; padding-right: 7px; }\n"
    ".wide .number { padding-right: 16px; }\n"
    ".wide .dense { font-size: 7pt; }\n"
    "th { font-weight: 600; }\n"
    "thead { display: table-header-group; }\n"
    "tr { break-inside: avoid; }\n"
    ".number { text-align: right; }\n"
    ".remark { color: #5a6472; }\n"
    "svg { max-width: 100%; height: auto; }\n"
    ".facts th { width: 150px; font-weight: normal; color: #5a6472; }\n"
    "</style>\n";
// Omitted for Qt, which has its own margins. It would apply these when printing too, and indent tables further than text.
constexpr const char* on_screen = "<style>@media screen { body { max-width: 700px; margin: 30px auto; } }</style>\n";

}  // namespace

void translate(Report& report, const std::function<std::string(const Text&)>& render,
               const std::function<std::string(const std::string&)>& reason) {
    const auto change = [&](Text& text, Of of = Of::words) {
        if (!text.ids().empty())
            text = base::verbatim(render(text));
        else if (of == Of::reason && reason && !text.empty())
            text = base::verbatim(reason(text.english()));
    };
    change(report.title);
    for (Text& sentence : report.summary) change(sentence);
    for (Fact& fact : report.facts) {
        change(fact.name);
        change(fact.text);
    }
    for (Plot& plot : report.plots) {
        change(plot.title);
        change(plot.trouble);
        for (Text& sentence : plot.caption) change(sentence);
        for (Series& one : plot.series) change(one.name);
    }
    for (Table& table : report.tables) {
        change(table.title);
        for (Text& sentence : table.remarks) change(sentence);
        for (auto& row : table.rows)
            for (std::size_t i = 0; i < row.size(); ++i) change(row[i], table.columns[i].of);
        for (Column& column : table.columns) change(column.title);
    }
}

std::string heading(const Report& report) { return report.title.english() + (report.subject.empty() ? "" : " " + report.subject); }

std::string plain_text(Report report) {
    translate(report, events::display_text);
    std::string out = base::shown(heading(report)) + "\n";
    for (const Text& sentence : report.summary) out += base::shown(at_begin(sentence)) + "\n";
    std::size_t width = 0;
    for (const Fact& fact : report.facts)
        if (!fact.text.empty()) width = std::max(width, base::display_width(fact.name.english()) + 1);
    if (width > 0) out += "\n";
    for (const Fact& fact : report.facts)
        if (!fact.text.empty())
            write_line(out,
                       padded(at_begin(fact.name) + (fact.name.empty() ? "" : ":"), width, false) + " " + base::shown(fact.text.english()));
    for (const Plot& plot : report.plots) {
        out += "\n" + plot.title.english() + "\n";
        for (const Text& sentence : plot.caption) out += "  " + base::shown(sentence.english()) + "\n";
    }
    for (const Table& table : report.tables)
        if (says_something(table)) write_plain(out, table);
    return out;
}

std::string html(Report report, Pictures pictures) {
    translate(report, events::display_text);
    // The content security policy prevents scripts and external loads, even if some text were not escaped.
    std::string out = "<!DOCTYPE html>\n<html lang=\"" + escaped(report.language) +
                      "\">\n<head>\n<meta charset=\"utf-8\">\n"
                      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n";
    out += element("title", heading(report)) + "\n" + style;
    if (pictures == Pictures::drawn) out += on_screen;
    out += "</head>\n<body>\n" + element("h1", heading(report)) + "\n";
    for (const Text& sentence : report.summary) out += element("p", at_begin(sentence)) + "\n";
    std::string facts;
    for (const Fact& fact : report.facts)
        if (!fact.text.empty())
            facts += "<tr>" + element("th", at_begin(fact.name), " align=\"left\" width=\"150\"") + element("td", fact.text.english()) +
                     "</tr>\n";
    if (!facts.empty()) out += "<table class=\"facts\" width=\"100%\">\n" + facts + "</table>\n";
    for (std::size_t i = 0; i < report.plots.size(); ++i) {
        const Plot& plot = report.plots[i];
        out += element("h2", plot.title.english()) + "\n";
        if (pictures == Pictures::drawn)
            out += svg(plot);
        else
            out += "<p><img src=\"plot" + std::to_string(i) + "\" width=\"" + std::to_string(plot_width * 9 / 10) + "\" height=\"" +
                   std::to_string(plot_height * 9 / 10) + "\"></p>\n";
        out += element("p", sentences_text(plot.caption), " class=\"remark\"") + "\n";
    }
    for (const Table& table : report.tables)
        if (says_something(table)) write_html(out, table);
    return out + "</body>\n</html>\n";
}

}  // namespace indoubt::report
