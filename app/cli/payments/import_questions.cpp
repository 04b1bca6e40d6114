// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/import_questions.h"

#include <unistd.h>

#include "base/bounded_read.h"
#include "base/shell_command.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/import/saved_answers.h"
#include "payments/files/column_map.h"
#include "payments/files/text.h"

namespace indoubt::cli {
namespace {

using workload::IgnoredPart;

std::string part_text(const IgnoredPart& part) {
    if (part.is_title) return fmt::format("Title \"{}\"", part.name);
    const auto text_of = [](const auto& one) {
        return fmt::format("\"{}\" ({})", workload::fitted(one.text, 60), counted(one.rows, "row"));
    };
    return fmt::format("Column \"{}\": {}{}", part.name, join(part.values, ", ", text_of), part.more_values ? " and more" : "");
}

// Returns the first letter of the chosen word, and 'q' for an empty line or the end of the input.
char choose_word(const std::string& question, std::vector<std::string> words) {
    constexpr std::size_t line_bytes_max = 4096;
    words.emplace_back("quit");
    for (;;) {
        tell("  {} [{}] ", question, join(words, "/"));
        const auto line = base::read_line(STDIN_FILENO, "standard input", line_bytes_max);
        const std::string typed = line ? workload::comparable_name(*line) : "";
        if (typed.empty()) return 'q';
        for (const std::string& word : words)
            if (word.starts_with(typed)) return word[0];
    }
}

std::string choose_encoding(const std::vector<workload::EncodingChoice>& choices) {
    constexpr std::size_t name_bytes_max = 100;
    for (const auto& [name, preview] : choices) tell("  {:<13} {}\n", name, preview);
    for (;;) {
        tell("  Which encoding shows the text correctly? ");
        const auto line = base::read_line(STDIN_FILENO, "standard input", name_bytes_max);
        const std::string typed = line ? workload::comparable_name(*line) : "";
        if (typed.empty() || std::ranges::contains(choices, typed, &workload::EncodingChoice::name)) return typed;
    }
}

char choose_use(const IgnoredPart& part) {
    const std::string ignore = base::doubt_words(part.doubt_kind()).question;
    if (part.doubt == IgnoredPart::Doubt::minor_unit)
        return choose_word(ignore + ", or read the amounts as minor units?", {"ignore", "minor"});
    if (part.is_title) return choose_word(ignore + "?", {"ignore"});
    if (!part.more_values && std::ranges::any_of(part.values, [](const auto& value) { return value.pay.has_value(); })) return 'v';
    return choose_word(ignore + ", pay only some of its values, or use it as the amount?", {"ignore", "values", "amount"});
}

bool ask_about(const Context& context, const IgnoredPart& part, workload::Readings& given) {
    context.message(part_text(part));
    if (!part.evidence.empty()) context.message("  In doubt: " + part.evidence);
    const char use = choose_use(part);
    if (use == 'i') given.answers.ignore(part);
    if (use == 'm') given.minor_units = true;
    if (use == 'a') given.columns = {workload::as_amount(part)};
    for (const auto& value : part.values) {
        if (use != 'v' || value.pay.has_value()) continue;
        const char pay = choose_word(fmt::format("Pay the rows with \"{}\"?", value.text), {"yes", "no"});
        if (pay == 'q') return false;
        given.answers.values.push_back({part.name, value.text, pay == 'y'});
    }
    return use != 'q';
}

}  // namespace

base::Result<workload::PaymentFile> read_and_ask(const Context& context, const std::string& path, bool again,
                                                 workload::FileRefusal& refusal, workload::Readings& readings) {
    const std::string given = workload::map_text(readings);
    auto file = again ? workload::read_payment_file(path, &refusal, readings) : workload::read_with_saved_answers(path, refusal, readings);
    workload::Readings answers;
    if (!file && refusal.question && !refusal.question->encodings.empty()) {
        context.message(file.error().message);
        answers.answers.encoding = choose_encoding(refusal.question->encodings);
        if (answers.answers.encoding.empty()) return base::invalid_argument("the import was cancelled");
        workload::add_answers(readings, answers);
        file = workload::read_payment_file(path, &(refusal = {}), readings);
    }
    while (file && !workload::uncovered_parts(*file, again).empty()) {
        workload::Readings more;
        for (const IgnoredPart& part : workload::uncovered_parts(*file, again))
            if (!ask_about(context, part, more)) return base::invalid_argument("the import was cancelled");
        for (auto* all : {&readings, &answers}) workload::add_answers(*all, more);
        file = workload::read_payment_file(path, &refusal, readings);
    }
    if (file && again) workload::forget_answers(file->layout);
    if (!file || workload::map_text(readings) == given) return file;

    const auto saved = workload::save_answers(file->layout, answers);
    context.message(saved ? "Your answers for this layout are in " + workload::answers_file(file->layout) + "; --ask-again replaces them."
                          : saved.error().message.english());
    return file;
}

void print_uncovered(const Context& context, const std::vector<IgnoredPart>& parts) {
    using enum IgnoredPart::Doubt;
    for (const IgnoredPart& part : parts) {
        std::string options = base::command_text("--ignore {}", part.name);
        if (part.doubt == amount)
            options = base::command_text("--map {}", part.name + "=amount") + ", or " + options;
        else if (part.doubt == minor_unit)
            options = "--minor-units, or " + options;
        else if (part.doubt == unit)
            options += " if the amounts are to be paid as written; otherwise convert them";
        else if (part.decides)
            options = fmt::format("--pay-if {0} or --skip-if {0} for each value", base::command_text("{}", part.name + "=VALUE"));
        context.message(part_text(part));
        context.message("  Add " + options);
    }
}

Json ignored_json(const std::vector<IgnoredPart>& parts) {
    return list_of(parts, [](const IgnoredPart& part) {
        return Json{{"kind", part.is_title ? "title" : "column"},
                    {"name", part.name},
                    {"covered", part.covered},
                    {"evidence", part.evidence},
                    {"values", list_of(part.values, [](const auto& value) { return value.text; })},
                    {"more_values", part.more_values}};
    });
}

}  // namespace indoubt::cli
