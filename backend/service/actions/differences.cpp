// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/differences.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>

#include "events/notes.h"
#include "payments/statements/compare.h"
#include "payments/statements/difference_book.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/statement_page.h"
#include "service/history/payment_history.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "storage/read_model/actions.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t differences_per_note = 250, differences_per_page = 1500;
constexpr std::chrono::seconds differences_patience{20};

struct LoggedDifferences {
    statements::DifferenceBook book;
    Text incomplete;
};

Result<LoggedDifferences> read_differences(Host& host) {
    if (auto current = await_barrier(host); !current) return current.error();
    auto reading = host.history().read(PaymentHistory::Needs::actions, {}, differences_patience);
    if (!reading) return reading.error();
    LoggedDifferences logged{{}, view::cause_text(reading->complete_until())};
    if (!reading->file() || !reading->caught_up())
        return base::unavailable(msg("the differences cannot be read now, because %1", logged.incomplete));
    std::vector<events::Event> notes;
    const auto scanned =
        read_model::scan_actions(*reading->file(), {.topic = read_model::ActionTopic::reconciliation}, [&](const events::Event& event) {
            notes.push_back(event);
            return true;
        });
    if (!reading->checked(scanned)) return scanned.error();
    std::ranges::reverse(notes);
    for (const events::Event& event : notes) {
        const events::OperatorNote& note = *event.record()->order;
        logged.book.apply(*note.facts.reconciliation, event.hlc, note.actor, note.reason.english());
    }
    return logged;
}

Result<> log_reconciliation(Host& host, const events::OperatorNote& note, const events::Reconciliation& change) {
    const auto written = write_down(host, {}, nullptr,
                                    events::with_facts(note, {.kind = events::NoteKind::action,
                                                              .reconciliation = std::make_shared<const events::Reconciliation>(change)}));
    return written ? Result<>(base::Ok{}) : written.error();
}

Result<> check_difference(const events::Difference& difference) {
    const events::StatementEntry& entry = difference.entry;
    if (!events::day_of(entry.day) || entry.minor == std::numeric_limits<std::int64_t>::min() ||
        difference.kind == events::DifferenceKind::balance)
        return base::invalid_argument(msg("result.opened: a difference has an invalid day, amount or kind"));
    for (const std::string* text : {&entry.uetr, &entry.end_to_end_id, &entry.reference, &entry.batch, &entry.party, &entry.party_account})
        if (auto valid = fits("result.opened", *text, base::limits::text_bytes_max); !valid) return valid;
    return fits("result.opened", entry.structured + entry.narrative + entry.party_aliases + entry.party_banks,
                statements::stored_text_bytes_max);
}

Result<> check_findings(Host& host, const statements::Findings& findings) {
    const events::Reconciliation& result = findings.result;
    const auto row = host.hub().with_view([&](const view::View& view) { return view.account(result.node, result.account); });
    if (!row || row->currency != result.currency)
        return base::not_found(msg("account '%1' not found", base::beginning(result.account, base::limits::text_bytes_max)));
    if (!events::day_of(findings.first_day) || !events::day_of(result.last_day) || findings.first_day > result.last_day)
        return base::invalid_argument(msg("the days must have the form YYYY-MM-DD, and the first must not be after the last"));
    if (result.opened.size() > statements::differences_max)
        return base::invalid_argument(msg("one request can have at most %1 differences", statements::differences_max));
    for (const events::Difference& difference : result.opened)
        if (auto valid = check_difference(difference); !valid) return valid;
    return fits("result.statement", result.statement, base::limits::text_bytes_max);
}

base::Error unknown_difference(const std::string& id) {
    return base::not_found(msg("difference '%1' not found", base::beginning(id, base::limits::text_bytes_max)));
}

}  // namespace

Result<statements::DifferenceList> differences_page(Host& host, const statements::DifferenceQuery& query) {
    const auto logged = read_differences(host);
    if (!logged) return logged.error();
    const auto account = query.account.empty()
                             ? Result<view::AccountRow>(view::AccountRow{})
                             : host.hub().with_view([&](const view::View& view) { return account_named(view, query.account, query.node); });
    if (!account) return account.error();
    std::span rows(logged->book.rows());
    if (!query.after.empty()) {
        const auto* last = logged->book.find(query.after);
        if (!last) return unknown_difference(query.after);
        rows = rows.subspan(static_cast<std::size_t>(last - rows.data()) + 1);
    }
    statements::DifferenceList page{{}, false, logged->incomplete};
    for (const statements::DifferenceRow& row : rows) {
        if (!query.closed && row.state != events::DifferenceState::open) continue;
        if (!query.account.empty() && (row.node != account->node || row.account != account->account)) continue;
        page.more = page.rows.size() == differences_per_page;
        if (page.more) break;
        page.rows.push_back(row);
    }
    return page;
}

Result<statements::Recorded> record_findings(Host& host, const statements::Findings& findings, const Requester& by) {
    auto note = signed_note_of(by, msg("reconcile"));
    if (!note) return note.error();
    auto logged = read_differences(host);
    if (!logged) return logged.error();
    if (auto valid = check_findings(host, findings); !valid) return valid.error();
    const auto account =
        host.hub().with_view([&](const view::View& view) { return view.account(findings.result.node, findings.result.account); });
    const auto update = logged->book.add(findings, account && mirrors_another_account(account->kind));
    note->reason = msg("statement %1 of %2: differences opened: %3, closed: %4", update.change.statement, update.change.last_day,
                       update.summary.opened, update.summary.closed);
    // The last note closes all differences at once, so that a crash cannot close half of a pair. Repeating the request writes what is
    // missing.
    std::span opened(update.change.opened);
    events::Reconciliation part = update.change;
    part.closed.clear();
    for (; opened.size() > differences_per_note; opened = opened.subspan(differences_per_note)) {
        part.opened.assign(opened.begin(), opened.begin() + differences_per_note);
        if (auto written = log_reconciliation(host, *note, part); !written) return written.error();
    }
    part.opened.assign(opened.begin(), opened.end());
    part.closed = update.change.closed;
    if (auto written = log_reconciliation(host, *note, part); !written) return written.error();
    return update.summary;
}

Result<> resolve_differences(Host& host, const std::vector<std::string>& ids, const Requester& by) {
    if (ids.empty() || base::spelled(by.reason).empty()) return base::invalid_argument(msg("a difference and a reason are required"));
    if (ids.size() > statements::differences_max)
        return base::invalid_argument(msg("one request can have at most %1 differences", statements::differences_max));
    auto note = signed_note_of(by, {});
    if (!note) return note.error();
    const auto logged = read_differences(host);
    if (!logged) return logged.error();
    std::map<std::pair<NodeId, std::string>, events::Reconciliation> by_account;
    for (const std::string& id : std::set(ids.begin(), ids.end())) {
        const auto* row = logged->book.find(id);
        if (!row) return unknown_difference(id);
        if (row->state != events::DifferenceState::open)
            return base::failed_precondition(msg("difference %1 was already closed by %2", id, row->closed_by));
        const auto place =
            by_account.try_emplace({row->node, row->account}, events::Reconciliation{row->node, row->account, row->currency}).first;
        place->second.closed.push_back({id, events::DifferenceState::resolved});
    }
    for (const auto& [account, change] : by_account) {
        note->action = change.closed.size() == 1 ? msg("resolve difference %1", change.closed.front().id)
                                                 : msg("resolve %1 differences", change.closed.size());
        if (auto written = log_reconciliation(host, *note, change); !written) return written;
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
