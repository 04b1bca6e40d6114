// SPDX-License-Identifier: GPL-3.0-or-later
// The part of StoreCheck that serves an operator: the report, and the repair.
#include <algorithm>
#include <set>
#include <utility>

#include "cluster/node/store_check.h"

namespace indoubt::cluster {

using events::StoreState;
using ports::AccountsMethod;

Text StoreCheck::describe_loss() const {
    if (m_found.newest.empty())
        return msg("the journal has none of the commits of the log (%1), so the store has either lost them or was pruned completely",
                   total());
    const Text lost =
        total() == 1 ? msg("the store has lost 1 committed payment") : msg("the store has lost %1 committed payments", total());
    return std::ranges::none_of(m_found.lost, &LoggedBooking::in_gap)
               ? lost
               : msg("%1, but has newer ones. A balance that has changed since may already include a lost payment", lost);
}

Text StoreCheck::describe() const {
    if (m_outdated && !m_identity.empty() && m_state != StoreState::ahead) {
        const Text outdated =
            msg("%1 is an older copy than the server that was last used (%2), so no branch is ended there; switch back if that server "
                "still exists",
                m_server->name, m_claim.server);
        return m_state == StoreState::behind ? msg("%1; %2", describe_loss(), outdated) : outdated;
    }
    switch (m_state) {
        case StoreState::in_step:
            if (m_waived > 0) return msg("the store has every commit of the log, except for %1 whose loss was accepted", m_waived);
            return msg("the store has every commit of the log");
        case StoreState::unchecked:
            return msg("the service does not implement ListCommitted, so a wrong store and lost commits are not noticed");
        case StoreState::foreign:
            return msg("this is not the store that the participant has used, so nothing is changed in it; check the address");
        case StoreState::behind:
            return describe_loss();
        case StoreState::ahead:
            return total() == 1 ? msg("the store has 1 payment that this copy of the cluster does not know")
                                : msg("the store has %1 payments that this copy of the cluster does not know", total());
        case StoreState::unknown:
            break;
    }
    return {};
}

base::Result<events::StoreReport> StoreCheck::report(std::uint64_t offset) const {
    events::StoreReport report{m_state, m_text, total(), {}, m_server ? m_server->name : ""};
    if (m_state == StoreState::in_step || m_state == StoreState::behind) {
        report.audited = m_audited;
        report.pruned_hlc = std::max(m_claim.pruned.hlc, m_excused_hlc);
    }
    for (std::uint64_t at = offset; at < total() && report.entries.size() < events::store_page_entries; ++at) {
        auto entry = m_state == StoreState::ahead ? events::StoreEntry{m_ids.id(m_unknown[at]), m_unknown[at]}
                                                  : entry_of(m_log, m_ids, m_found.lost[at]);
        if (!entry) return entry.error();
        report.entries.push_back(std::move(*entry));
    }
    if (m_state != StoreState::ahead || report.entries.empty()) return report;
    ports::AccountsCall call{.method = AccountsMethod::look_up, .describes = true};
    for (const events::StoreEntry& entry : report.entries) call.ids.push_back(entry.id);
    const auto known = ask(std::move(call));
    if (!known) return known.error();
    for (const ports::CommittedBranch& branch : known->described)
        if (const auto entry = std::ranges::find(report.entries, branch.id, &events::StoreEntry::id); entry != report.entries.end())
            *entry = {entry->id, entry->xid, branch.prepared_ns, branch.payment};
    return report;
}

base::Result<> StoreCheck::book(const events::StoreEntry& entry, StoreIds required) {
    const auto payment = entry.payment ? entry.payment : std::make_shared<const events::Payment>();
    const auto answer =
        m_ask({.method = AccountsMethod::book, .payment = payment, .required = std::move(required), .id = entry.id, .server = m_server});
    if (answer.failed) return base::unavailable(answer.text);
    if (answer.refusal != events::Refusal::none) return base::failed_precondition(answer.text);
    m_last_booked = entry.id;
    return base::Ok{};
}

base::Result<> StoreCheck::record(const std::string& id, StoreIds required) { return book({id}, std::move(required)); }

// The server then gets a new mark, which makes the previous one outdated.
void StoreCheck::accept_outdated_server() {
    if (std::exchange(m_outdated, false)) m_accepted_run = m_server->run;
}

// One mark for all would also excuse an older commit that a later restore loses, so it is used only for many.
base::Result<> StoreCheck::accept_losses() {
    constexpr std::size_t waivers_max = 1000;
    const auto id_of = [this](const LoggedBooking& lost) { return booking_id(m_ids, lost.xid, lost.reversal); };
    if (m_found.lost.size() > waivers_max) return record(acceptance_mark_of(id_of(m_found.lost.back())), m_identity);
    for (const LoggedBooking& lost : m_found.lost)
        if (auto waived = record(waiver_of(id_of(lost)), m_identity); !waived) return waived;
    return m_found.last_id.empty() ? base::Ok{} : record(idle_mark_of(m_found.last_id), m_identity);
}

base::Result<> StoreCheck::accept() {
    accept_outdated_server();
    if (m_state == StoreState::foreign) {
        if (auto noted = save(StoreClaim::Kind::fresh); !noted) return noted;
        const auto own = m_ask({.method = AccountsMethod::look_up, .ids = {m_ids.store()}});
        if (!own.mismatch) return base::Ok{};
        return base::failed_precondition(
            msg("the store is accepted, but has no journal; restart node %1 to create its tables", m_ids.node.name()));
    }
    if (auto accepted = accept_losses(); !accepted) return accepted;
    m_found.lost.clear();
    m_ahead_accepted = m_ahead_accepted || m_state == StoreState::ahead;
    return base::Ok{};
}

base::Result<> StoreCheck::book_again(const LoggedBooking& booking, bool skipped) {
    const std::string id = booking_id(m_ids, booking.xid, booking.reversal);
    const auto entry = skipped ? events::StoreEntry{id} : entry_of(m_log, m_ids, booking);
    if (!entry) return entry.error();
    StoreIds required = m_identity;
    required.insert(required.end(), m_found.newest.begin(), m_found.newest.end());
    if (skipped || booking.in_gap)
        if (auto marked = record(repair_mark_of(id), required); !marked) return marked;
    return book(*entry, std::move(required));
}

// A payment may need the funds of an earlier one, so they are booked in order, and none may be left out.
base::Result<> StoreCheck::repair(const events::StoreRequest& request) {
    if (m_state == StoreState::behind) m_audit.reset();
    if (request.accept != StoreState::unknown) {
        if (request.accept == m_state && request.accept_total == total()) return accept();
        return base::failed_precondition(msg("the store has changed since the preview: %1", m_text));
    }
    if (m_state != StoreState::behind)
        return m_state == StoreState::in_step ? base::Result<>(base::Ok{}) : base::failed_precondition(m_text);
    const std::set<std::string> booked(request.book.begin(), request.book.end()), skipped(request.skip.begin(), request.skip.end());
    const auto is_unconfirmed = [&](const LoggedBooking& lost) {
        const std::string id = booking_id(m_ids, lost.xid, lost.reversal);
        return lost.may_be_included && booked.contains(id) && !skipped.contains(id) && std::ranges::count(request.confirmed, id) == 0;
    };
    if (const auto open = std::ranges::count_if(m_found.lost, is_unconfirmed); open > 0) return events::unconfirmed_bookings(open);
    accept_outdated_server();
    const auto until = Clock::now() + std::chrono::seconds(3);
    base::Result<> result = base::Ok{};
    auto next = m_found.lost.begin();
    for (; next != m_found.lost.end() && Clock::now() < until; ++next) {
        const std::string id = booking_id(m_ids, next->xid, next->reversal);
        if (!booked.contains(id) && !skipped.contains(id)) break;
        if (result = book_again(*next, skipped.contains(id)); !result) {
            result = base::Error{result.error().code, msg("cannot book %1 again: %2", next->xid.short_text(), result.error().message)};
            break;
        }
        m_found.newest = {id};
    }
    m_found.lost.erase(m_found.lost.begin(), next);
    m_text = describe();
    if (m_found.lost.empty()) m_next_comparison = {};
    return result;
}

}  // namespace indoubt::cluster
