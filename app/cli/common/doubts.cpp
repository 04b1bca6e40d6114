// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/doubts.h"

#include <cctype>
#include <ranges>

#include "cli/common/confirm.h"
#include "cli/common/render.h"

namespace indoubt::cli {
namespace {

std::string doubt_help(base::DoubtKind kind) {
    std::string text = base::doubt_words(kind).question;
    text.front() = static_cast<char>(std::tolower(text.front()));
    return text;
}

}  // namespace

void add_doubt_options(CLI::App& command, Context& context, std::initializer_list<base::DoubtKind> kinds) {
    for (const base::DoubtKind kind : kinds)
        command.add_flag_callback(
            std::string(base::doubt_words(kind).option), [&context, kind] { context.answered.insert(kind); }, doubt_help(kind));
}

bool ask_doubt(const Context& context, base::DoubtKind kind, const std::vector<Text>& evidence) {
    constexpr std::size_t shown_max = 20;
    if (!can_answer(context)) return false;
    std::fflush(stdout);
    for (const Text& text : evidence | std::views::take(shown_max)) tell("{}\n", text);
    if (evidence.size() > shown_max) tell("and {} more; --dry-run lists them all\n", count_text(evidence.size() - shown_max));
    return says_yes(base::doubt_words(kind).question);
}

bool is_answered(Context& context, const base::Doubt& doubt, const std::string& other_way, Json details) {
    if (context.answered.contains(doubt.kind) || ask_doubt(context, doubt.kind, {doubt.evidence})) return true;
    details.update(doubt_json(doubt.kind));
    context.fail(base::failed_precondition(doubt.evidence), details);
    context.message("Nothing was done. " + (other_way.empty() ? "" : other_way + " ") + "To " + doubt_help(doubt.kind) + ", add " +
                    std::string(base::doubt_words(doubt.kind).option) + ".");
    return false;
}

Json doubt_json(base::DoubtKind kind) {
    const base::DoubtWords& words = base::doubt_words(kind);
    return {{"doubt", words.name}, {"reason_code", words.code}, {"option", words.option}};
}

Json doubt_name(std::optional<base::DoubtKind> kind) { return kind ? Json(base::doubt_words(*kind).name) : Json(); }

void say_doubt_counts(const std::map<base::DoubtKind, std::size_t>& counts) {
    for (const auto& [kind, count] : counts)
        say("{} in doubt and not paid ({}). Check the reason shown for each. To {}, add {}\n", counted(count, "row"),
            base::doubt_words(kind).code, doubt_help(kind), base::doubt_words(kind).option);
}

}  // namespace indoubt::cli
