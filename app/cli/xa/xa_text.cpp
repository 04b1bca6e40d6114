// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/xa_text.h"

#include <array>
#include <cstddef>
#include <utility>

#include "base/duration_text.h"
#include "base/shell_command.h"
#include "cli/common/render.h"
#include "cli/xa/inspection.h"

namespace indoubt::cli {

std::string_view state_word(recovery::BranchState state) {
    constexpr std::array words{"prepared", "unchecked", "committed", "rolled back", "vanished", "hidden"};
    return words.at(static_cast<std::size_t>(state));
}

std::string_view source_word(recovery::Decision::Source source) {
    constexpr std::array words{"person", "manager log", "server"};
    return words.at(static_cast<std::size_t>(source));
}

std::string_view kind_word(recovery::Entry::Kind kind) {
    constexpr std::array words{"found", "advised", "decided", "ended", "rejected", "note", "claimed", "released", "repaired"};
    return words.at(static_cast<std::size_t>(kind));
}

std::string origin_text(const databases::Maker& maker) {
    return recovery::manager_text(maker).english() +
           (maker.manager == databases::Manager::unknown && !maker.global.empty() ? ", id " + maker.global : "");
}

std::string failure_word(const base::Error& error) {
    const bool rejected = error.code == base::ErrorCode::unauthenticated || error.code == base::ErrorCode::permission_denied;
    return rejected ? "inaccessible" : "unreachable";
}

std::string age_text(const recovery::Transaction& transaction, std::int64_t now_ms) {
    const std::int64_t age_ms = now_ms - transaction.since_ms;
    if (transaction.since_is_bound && age_ms < 1000) return "unknown";
    return (transaction.since_is_bound ? "at least " : "") + base::duration_text(age_ms * 1'000'000).english();
}

std::string prepared_at_text(const recovery::Transaction& transaction) {
    std::vector<std::string> servers;
    for (const auto& branch : transaction.branches)
        if (is_prepared(branch) && (servers.empty() || servers.back() != branch.server)) servers.push_back(branch.server);
    return join(servers, ", ");
}

void say_heading(const recovery::Transaction& transaction) {
    say("Transaction {}  {}\n  global id: {}\n", transaction.id, recovery::manager_text(transaction.maker), transaction.maker.global);
    if (!transaction.claimed_by.empty()) say("  claimed by {}\n", transaction.claimed_by);
    if (!transaction.decision) return;
    const recovery::Decision& decision = *transaction.decision;
    const std::string source = decision.source == recovery::Decision::Source::person        ? "by " + decision.by.actor
                               : decision.source == recovery::Decision::Source::manager_log ? "from the manager's log"
                                                                                            : "because a branch ended that way";
    say("  recorded decision: {}, {}, at {}\n", word(decision.resolution), source, local_time(decision.at_ms * 1'000'000));
}

void say_history(const std::vector<recovery::Entry>& entries, bool with_ids) {
    std::vector<Table::Column> columns{{"TIME"}, {"EVENT"}, {"SERVER", Align::left, 0}, {"USER"}, {"TICKET"}, {"REASON", Align::left, 0}};
    if (with_ids) columns.insert(columns.begin() + 1, {"ID"});
    Table table(std::move(columns));
    for (const recovery::Entry& entry : entries) {
        std::vector<Coloured> cells{local_time(entry.at_ms * 1'000'000),
                                    recovery::event_text(entry),
                                    entry.server,
                                    entry.by.actor == entry.server ? "" : entry.by.actor,
                                    entry.by.ticket,
                                    entry.by.reason};
        if (with_ids) cells.insert(cells.begin() + 1, entry.id);
        table.row(std::move(cells));
    }
    table.print();
}

void say_mixed_outcome(const recovery::Transaction& transaction) {
    const auto against = transaction.against();
    const databases::Resolution decided = transaction.decision->resolution;
    say("\n"
        "Mixed outcome: {}  {}\n"
        "  The decision is {}, but {} {} {}. The server cannot undo this; correct the data there manually.\n"
        "  Then remove it from this list: {}\n",
        transaction.id, transaction.maker.global, word(decided), join(against, " and "), against.size() == 1 ? "has" : "have",
        decided == databases::Resolution::commit ? "rolled back" : "committed",
        base::command_text("indoubtctl branches dismiss {} --reason TEXT", transaction.id));
}

void say_unconfirmed(const recovery::Transaction& transaction) {
    for (const recovery::Branch& branch : transaction.branches) {
        if (branch.state == recovery::BranchState::hidden)
            say("\n"
                "Still locked: {}  {}\n"
                "  {} reported success but has kept the locks. It lists the branch again after a restart; resolve it then.\n",
                transaction.id, transaction.maker.global, branch.server);
        if (branch.state == recovery::BranchState::vanished)
            say("\n"
                "Unknown outcome: {}  {}\n"
                "  {} no longer lists its branch and cannot tell how it ended. Check the data there.\n"
                "  Then record the outcome: {}\n",
                transaction.id, transaction.maker.global, branch.server,
                base::command_text("indoubtctl branches resolve {} --server {} --commit|--rollback --reason TEXT --yes", transaction.id,
                                   branch.server));
    }
}

void say_unchecked(const std::vector<std::string>& servers) {
    if (!servers.empty()) say("Incomplete: the prepared transactions at {} are unknown.\n", join(servers, ", "));
}

}  // namespace indoubt::cli
