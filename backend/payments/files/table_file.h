// SPDX-License-Identifier: GPL-3.0-or-later
// A table on disk, the user's answers about it, and what reading it has found.
#pragma once
#include <string>
#include <vector>

#include "payments/files/payment_file.h"

namespace indoubt::workload {

struct TableAnswers {
    Readings::Dates dates = Readings::Dates::unsaid;
    Readings::Decimal decimal = Readings::Decimal::unsaid;
    std::vector<std::string> sheets = {};   // of a workbook; only these are considered
    std::vector<std::string> ignored = {};  // columns and titles that do not change the rows, whatever they say
    bool strict = false;                    // Every further column and title must be among them.
    std::string encoding = {};
    std::vector<MappedColumn> columns = {};
    base::Answered answered = {};
};

// An answer with which a refused file can be read further.
struct TableChoice {
    Text label;
    std::string option;                         // on the command line
    TableAnswers answers;                       // including the earlier ones
    std::optional<base::DoubtKind> doubt = {};  // that it answers
};

struct TableFile {
    std::string path;
    TableAnswers answers = {};
    std::vector<Text> notes = {};
    std::vector<TableChoice> choices = {};  // after a refusal

    // Adds a choice, and returns its answers for the caller to change.
    TableAnswers& offer(Text label, std::string option) {
        return choices.emplace_back(std::move(label), std::move(option), answers).answers;
    }

    // Fails, and offers the answer, unless the doubt has been answered. Its evidence is then a note.
    base::Result<> raise(const base::Doubt& doubt) {
        if (answers.answered.contains(doubt.kind)) {
            notes.push_back(doubt.evidence);
            return base::Ok{};
        }
        const base::DoubtWords& words = base::doubt_words(doubt.kind);
        offer(base::term(words.button), std::string(words.option)).answered.insert(doubt.kind);
        choices.back().doubt = doubt.kind;
        return base::invalid_argument(doubt.evidence);
    }
};

}  // namespace indoubt::workload
