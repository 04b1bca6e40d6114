// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/man_page.h"

#include <cctype>
#include <map>

#include "view/filter/filter.h"

namespace indoubt::cli {

namespace {

// As it is read, whatever it begins with or holds.
std::string roff(const std::string& text) {
    static const std::map<char, std::string> escapes{{'\\', "\\e"},  {'-', "\\-"},   {'\'', "\\(aq"},
                                                     {'`', "\\(ga"}, {'^', "\\(ha"}, {'~', "\\(ti"}};
    std::string out;
    bool fresh = true;
    for (const char c : text) {
        if (fresh && (c == '.' || c == '\'')) out += "\\&";
        fresh = c == '\n';
        out += escapes.contains(c) ? escapes.at(c) : std::string(1, c);
    }
    return out;
}

std::string head(const std::string& name, const std::string& section, const std::string& about) {
    std::string title = name;
    for (char& c : title) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    return ".\\\" Made by `indoubtctl manual` from the program itself.\n.TH " + title + " " + section +
           " \"\" \"Indoubt\" \"Indoubt\"\n.SH NAME\n" + name + " \\- " + roff(about) + "\n";
}

std::string entries(const std::vector<HelpOption>& list) {
    std::string out;
    for (const HelpOption& one : list) {
        out += ".TP\n";
        for (std::size_t i = 0; i < one.names.size(); ++i) out += (i > 0 ? ", " : "") + ("\\fB" + roff(one.names[i]) + "\\fR");
        if (!one.value.empty()) out += " \\fI" + roff(one.value) + "\\fR";
        out += "\n" + (one.text.empty() ? std::string("\\&") : roff(one.text)) + "\n";
    }
    return out;
}

std::string as_it_stands(const std::string& text) { return text.empty() ? "" : ".PP\n.nf\n" + roff(text) + "\n.fi\n"; }

// What the program says at the end of each command's help is said once, at the end of the page.
std::string own(const std::string& rest, const std::string& common) {
    return !common.empty() && rest.ends_with(common) ? rest.substr(0, rest.size() - common.size()) : rest;
}

std::string trimmed(std::string text) {
    while (text.ends_with('\n')) text.pop_back();
    return text;
}

std::string summary_of(const std::string& about) {
    std::string first = about.substr(0, about.find('\n'));
    while (first.ends_with('.')) first.pop_back();
    return first;
}

}  // namespace

std::string man_page(const std::string& program, const std::vector<HelpText>& helps, const std::vector<std::string>& others) {
    const HelpText& whole = helps.front();
    std::string page = head(program, "1", summary_of(whole.about));
    page += ".SH SYNOPSIS\n.B " + program + "\n" + roff(whole.commands.empty() ? "[OPTIONS]" : "[OPTIONS] COMMAND [OPTIONS]") + "\n";
    page += ".SH DESCRIPTION\n" + roff(whole.about) + "\n.SH OPTIONS\n" + entries(whole.options);
    if (helps.size() > 1) page += ".SH COMMANDS\n";
    for (std::size_t i = 1; i < helps.size(); ++i) {
        const HelpText& one = helps[i];
        page += ".SS \"" + roff(program + one.path) + "\"\n" + roff(one.about) + "\n" + entries(one.words);
        std::vector<HelpOption> options = one.options;
        std::erase_if(options, [](const HelpOption& option) { return option.names.back() == "--help"; });
        page += entries(options) + as_it_stands(trimmed(own(one.rest, whole.rest)));
    }
    if (!whole.rest.empty()) page += ".SH NOTES\n" + as_it_stands(whole.rest);
    page += ".SH SEE ALSO\n";
    for (std::size_t i = 0; i < others.size(); ++i)
        page += ".BR " + roff(others[i].substr(0, others[i].find('('))) + " " + others[i].substr(others[i].find('(')) +
                (i + 1 < others.size() ? ",\n" : "\n");
    return page;
}

std::string filter_man_page() {
    std::string page = head("indoubt-filter", "7", "the filter language of payments, events and accounts");
    page += ".SH DESCRIPTION\n" + roff("The lists of the console and of indoubtctl take one language. Terms side by side must all hold:") +
            "\n";
    page += as_it_stands("is:stuck age>30s node:B\namount:100..200EUR not party:\"Velo Atelier\"\n(vote:no or is:stuck) since:15m");
    page +=
        ".PP\n" +
        roff(
            "Values with commas between them are alternatives. \"or\", \"and\", \"not\" or \"-\", and parentheses join terms. A word "
            "without a field is looked for "
            "in all texts. Texts match anywhere, without regard to case; \"*\" anchors them: ref:INV-* begins so. Numbers, times and "
            "amounts take : < > and "
            "ranges with \"..\". On an event, node, kind, vote, at and since are of the event itself, all else of the payment it "
            "belongs to. Times "
            "are those of whoever writes the filter, unless they name a zone: at:2026-11-20T09:15Z. Amounts and lengths of time "
            "are read as people write them: amount > 1,250.00 EUR, age>1 min 30 s. What can be read in two ways is refused, with both.") +
        "\n.SH FIELDS\n";
    for (const view::FilterCandidate& field : view::complete_filter("", 0, nullptr).candidates) {
        page += ".TP\n\\fB" + roff(field.text) + "\\fR\n" + roff(field.description) + "\n";
        if (!field.text.ends_with(':')) continue;
        std::string choices;
        for (const view::FilterCandidate& choice : view::complete_filter(field.text, field.text.size(), nullptr).candidates)
            choices +=
                ".br\n\\fI" + roff(choice.text) + "\\fR" + (choice.description.empty() ? "" : "  " + roff(choice.description)) + "\n";
        page += choices;
    }
    return page + ".SH SEE ALSO\n.BR indoubtctl (1)\n";
}

}  // namespace indoubt::cli
