// SPDX-License-Identifier: GPL-3.0-or-later
// A report for a colleague, a ticket or a file, made of sentences, facts, charts and tables, and its two output formats. Names and
// references may contain anything, and both formats keep them as plain text (base/shown_text.h). Pure functions; any thread.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "client/report/plot.h"

namespace indoubt::report {

struct Figures;  // incident.h

// What a column holds: the program's text, data that is shown as it is, a number, the reason for an action, or a count.
enum class Of : unsigned char { words, as_is, number, reason, count };

struct Fact {
    Fact(Text fact_name, Text words) : name(std::move(fact_name)), text(std::move(words)) {}
    Fact(Text fact_name, const std::string& data) : name(std::move(fact_name)), text(base::verbatim(data)) {}
    Text name, text;  // a fact without a name continues the previous one
};

struct Column {
    Text title;
    Of of = Of::words;  // numbers are right-aligned
};

struct Table {
    Text title;
    std::vector<Column> columns;
    std::vector<std::vector<Text>> rows;
    std::vector<Text> remarks = {};  // sentences below the table: what was omitted, or why it is empty
};

struct Report {
    Text title;                                   // "Payment"
    std::string subject;                          // "INV-2042, 120.00 EUR"; may contain user input
    std::vector<Text> summary;                    // a sentence each
    std::vector<Fact> facts;                      // a fact without text is omitted
    std::vector<Table> tables;                    // a table without rows or remarks is omitted
    std::vector<Plot> plots = {};                 // before the tables
    std::string language = "en";                  // an HTML language tag
    std::shared_ptr<const Figures> figures = {};  // of a time range: the values behind the words
};

// Replaces each text that holds messages by its rendering. `reason` gets the other cells of Of::reason.
void translate(Report& report, const std::function<std::string(const Text&)>& render,
               const std::function<std::string(const std::string&)>& reason = {});
std::string heading(const Report& report);  // "Payment INV-2042, 120.00 EUR"
std::string plain_text(Report report);      // for a ticket or a mail

// The HTML report is one self-contained file that prints on A4. For viewers that cannot draw SVG, `named` emits image placeholders instead,
// starting with <img src="plot0">.
enum class Pictures : unsigned char { drawn, named };
std::string html(Report report, Pictures pictures = Pictures::drawn);

}  // namespace indoubt::report
