// SPDX-License-Identifier: GPL-3.0-or-later
// After a loss or a restore, a log may lack a freeze or a cancellation, so its absence permits nothing. A bank takes its controls from
// the copies in other logs before it votes again. Scheduled payments have no copies, and wait until an operator accepts them.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"
#include "events/clock_gap.h"
#include "events/series.h"

namespace indoubt::runtime {

using events::Hold;
using events::RecordKind;
using events::Safeguard;

// The same payment as a new entry. Its earlier record has the operator action, if any.
static std::shared_ptr<events::Record> stored_again(const events::Record& scheduled, events::SafeguardPtr safeguard) {
    auto again = std::make_shared<events::Record>(scheduled);
    again->forced = true;
    again->low_water = again->proof_lsn = 0;
    again->order.reset();
    again->safeguard = std::move(safeguard);
    return again;
}

static events::SafeguardPtr restore_mark(const Safeguard* restore, Safeguard::State state) {
    return std::make_shared<const Safeguard>(
        Safeguard{.kind = Safeguard::Kind::restore, .state = state, .since_ns = restore ? restore->since_ns : 0});
}

static events::SafeguardPtr loss_mark() { return std::make_shared<const Safeguard>(Safeguard{.kind = Safeguard::Kind::loss}); }

// New requests from a queue, trades and released payments are stored too. A gap of the clock only keeps them from expiring.
Hold Core::hold_of(const events::Record& scheduled) const {
    const Hold hold = events::hold_of(scheduled, m_safeguards.find(Safeguard::Kind::loss), m_safeguards.find(Safeguard::Kind::restore),
                                      *m_config.shape, m_today);
    if (hold != Hold::none || !doubts_clock()) return hold;
    const auto* entry = m_scheduled.find(key_digest(scheduled.idempotency_key));
    return events::was_due_at_once(scheduled) && !(entry && is_overdue(*entry)) ? Hold::none : Hold::clock;
}

// The date is checked too, because the core learns of a corrected clock's time some seconds before it learns of its date.
bool Core::doubts_clock() const {
    const Safeguard* clock = m_safeguards.find(Safeguard::Kind::clock);
    if (!clock || clock->since_ns == 0) return false;
    return events::has_clock_gap(clock, m_now_ns) || m_today > events::day_of_ns(clock->since_ns + events::clock_gap_max_ns);
}

// A date within a gap may really be in the future. A client that names the machine's own date agrees with its clock.
bool Core::waits_for_date(const events::Payment& payment) const {
    const auto due = events::day_of(payment.execution_date);
    if (!due || *due >= m_today) return due > m_today;
    return doubts_clock() && *due > events::day_of_ns(m_safeguards.find(Safeguard::Kind::clock)->since_ns);
}

bool Core::release_held_for_clock() {
    if (!m_held_for_clock || doubts_clock()) return false;
    m_held_for_clock = false;
    m_scheduled.release_held();
    return true;
}

// The time of the last record is saved before this start adds records that may be dated by a wrong clock.
void Core::log_first_clock(std::int64_t last_hlc, std::uint64_t token, Outputs& outputs) {
    if (!m_config.manages() || !events::guards_clock(*m_config.shape)) return;
    if (const Safeguard* known = m_safeguards.find(Safeguard::Kind::clock); known && known->since_ns != 0) return;
    append(events::safeguard_record(events::first_clock_safeguard(last_hlc)), {}, token, 0, outputs);
}

void Core::log_loss(std::uint64_t token, Outputs& outputs) {
    auto lost = std::make_shared<events::Record>(*m_config.lost);
    if (lost->safeguard && m_safeguards.loss_state() != Safeguard::State::settled) {
        Safeguard both = *lost->safeguard;
        both.since_ns = std::min(both.since_ns, m_safeguards.find(Safeguard::Kind::loss)->since_ns);
        lost->safeguard = std::make_shared<const Safeguard>(std::move(both));
    }
    if (lost->safeguard && m_safeguards.unacknowledged_loss()) {  // The new loss must not end the alert of the earlier one.
        Safeguard both = *lost->safeguard;
        both.unattended = true;
        lost->safeguard = std::make_shared<const Safeguard>(std::move(both));
    }
    (void)replay(lost, append(lost, {}, token, 0, outputs));
}

// A LOST record ends the node's scheduled payments, also for viewers that still show some of the lost ones. Those that the node has are
// then stored again. If a crash interrupts that, the next start finishes it.
void Core::store_again_after_loss(std::uint64_t token, Outputs& outputs) {
    for (const events::RecordPtr& scheduled : std::exchange(m_ended_by_loss, {}))
        if (const auto* entry = m_scheduled.find(key_digest(scheduled->idempotency_key)); !entry || !entry->waits())
            keep_scheduled(stored_again(*scheduled, loss_mark()), token, outputs);
}

// A replica may receive payments of the backup from the others, so it holds them even if it has none yet.
void Core::log_restore(std::uint64_t token, Outputs& outputs) {
    const Safeguard* known = m_safeguards.find(Safeguard::Kind::restore);
    if (m_config.restored_ns <= (known ? known->since_ns : 0) || !m_config.manages()) return;
    if (m_scheduled.waiting() == 0 && !m_replicates_schedule) return;
    const Safeguard restore{.kind = Safeguard::Kind::restore,
                            .at_ns = std::max(m_config.restored_ns, known ? known->at_ns + 1 : 0),
                            .state = Safeguard::State::open,
                            .since_ns = m_config.restored_ns};
    append(events::safeguard_record(restore), {}, token, 0, outputs);
}

// The copies would overwrite the change.
bool Core::defers_account_change(const CoreInput& input, std::uint64_t token) {
    if (!std::holds_alternative<OpenAccounts>(input) && !std::holds_alternative<SetAccount>(input)) return false;
    if (m_safeguards.loss_state() != Safeguard::State::restoring) return false;
    m_deferred.push_back({input, token});
    return true;
}

void Core::take_safeguard(const events::RecordPtr& record, std::vector<ledger::Granted>& granted, std::uint64_t token, Outputs& outputs) {
    const bool is_copy = record->safeguard->kind == Safeguard::Kind::copy;
    if (is_copy && record->safeguard->name == m_config.self.name()) return restore_controls(record->accounts, granted, token, outputs);
    append(record, {}, token, 0, outputs);
    if (is_copy) return;
    if (events::is_cancellation(*record)) return refuse_cancelled(*record->safeguard, token, outputs);
    for (const Deferred& deferred : std::exchange(m_deferred, {})) step(deferred.input, deferred.token, outputs);
    // Every later version of the clock's safeguard repeats its last acceptance.
    const bool ends_review =
        record->safeguard->kind == Safeguard::Kind::clock ? release_held_for_clock() : record->safeguard->accepted_ns != 0;
    if (m_scheduled.waiting() == 0 || !ends_review) return;
    m_scheduled_tries = 0;  // The pause between attempts has grown during the review.
    m_scheduled.release_held();
    try_scheduled_again(token, outputs);
}

// In a copy, `account` is the account's whole name. Balances are not copied.
void Core::restore_controls(const std::vector<events::AccountLine>& copies, std::vector<ledger::Granted>& granted, std::uint64_t token,
                            Outputs& outputs) {
    if (m_safeguards.loss_state() != Safeguard::State::restoring) return;
    const auto as_opened = [](events::AccountLine copy) {
        if (copy.account.ends_with("@" + copy.bank) && !copy.bank.empty())
            copy.account.resize(copy.account.size() - copy.bank.size() - 1);
        else
            copy.bank.clear();
        return copy;
    };
    auto openings = std::make_shared<events::Record>();
    openings->kind = RecordKind::lost;
    openings->forced = true;
    openings->node = m_config.self;
    openings->text = msg("their opening records are lost");
    for (const events::AccountLine& copy : copies)
        if (!m_books.knows(copy.account)) openings->accounts.push_back(as_opened(copy));
    if (!openings->accounts.empty()) (void)replay(openings, append(openings, {}, token, 0, outputs));

    for (const events::AccountLine& copy : copies) {
        auto current = m_books.line(copy.account);
        if (!current || current->currency != copy.currency) continue;
        current->posted_minor = current->spent_minor = 0;
        current->spent_day.clear();
        events::AccountLine after = copy;
        after.account = current->account;
        if (after == *current) continue;
        auto change = std::make_shared<events::Record>();
        change->kind = RecordKind::account_set;
        change->forced = true;
        change->text = base::verbatim(copy.account);
        change->accounts = {after};
        append(std::move(change), {}, token, 0, outputs);
        m_books.set(copy.account, after, granted);
    }
}

// The lines that supply a lost opening balance. An application that opens its accounts at every start would send zero for each, so zero
// counts only if the operator confirms it. Such a line never lifts a control.
std::vector<events::AccountLine> Core::lost_openings(const OpenAccounts& open) const {
    const bool confirms_zero = open.note && open.note->facts.action_kind == events::ActionKind::accept_recovery;
    std::vector<events::AccountLine> lines;
    std::set<std::string> named;
    for (const events::AccountLine& given : open.lines) {
        if (!m_losses.unopened().contains(given.name()) || (given.posted_minor == 0 && !confirms_zero)) continue;
        const auto current = m_books.line(given.name());
        if (!current || !named.insert(given.name()).second) continue;
        events::AccountLine& line = lines.emplace_back(m_losses.is_copied(given.name()) ? *current : given);
        line.account = given.account;
        line.bank = given.bank;
        line.posted_minor = given.posted_minor;
        line.state = current->state;
        const events::AccountLine unset;
        using Line = events::AccountLine;
        for (const auto limit : {&Line::limit_minor, &Line::floor_minor, &Line::ceiling_minor, &Line::day_limit_minor})
            if ((*current).*limit != unset.*limit) line.*limit = (*current).*limit;
        if (!current->aliases.empty()) line.aliases = current->aliases;
    }
    return lines;
}

// After a loss, submitting a payment again confirms it. After a restore, an automatic retry could pay what was cancelled since.
void Core::release_if_resubmitted(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
    const auto* entry = submit.scheduled || !m_losses.any() ? nullptr : m_scheduled.find(key);
    if (!entry || !entry->waits() || entry->step == ScheduledPayments::Step::ends || hold_of(*entry->scheduled) != Hold::loss) return;
    if (!repeats_stored(*entry->scheduled->payment, *submit.payment)) return;
    write_scheduled(stored_again(*entry->scheduled, restore_mark(m_safeguards.find(Safeguard::Kind::restore), Safeguard::State::settled)),
                    std::nullopt, token, outputs);
    begin_scheduled(token, outputs);
}

base::Result<> Core::release_accepted(const WithdrawParked& accepted, std::uint64_t token, Outputs& outputs) {
    const auto key = key_digest(accepted.idempotency_key);
    const auto* entry = m_scheduled.find(key);
    if (const Hold hold = entry && entry->waits() ? hold_of(*entry->scheduled) : Hold::none; hold == Hold::none || hold == Hold::clock)
        return base::failed_precondition(msg("this payment does not wait for the review of a recovery"));
    if (entry->step == ScheduledPayments::Step::ends)
        return base::unavailable(msg("another decision on this payment is being logged; try again"));
    auto again = stored_again(*entry->scheduled, restore_mark(m_safeguards.find(Safeguard::Kind::restore), Safeguard::State::settled));
    OutAnswer answer;
    answer.request = accepted.request;
    m_scheduled.set_step(key, ScheduledPayments::Step::ends);  // until the new record replaces the entry
    write_scheduled(std::move(again), std::move(answer), token, outputs);
    begin_scheduled(token, outputs);
    return base::Ok{};
}

// A series may have been cancelled, or paid further, after the payment that has just ended.
events::SafeguardPtr Core::hold_for_next(const events::Record& scheduled, const events::Record& over) const {
    if (hold_of(scheduled) == Hold::loss) return loss_mark();
    const Safeguard* restore = m_safeguards.find(Safeguard::Kind::restore);
    if (!restore) return nullptr;
    const Safeguard* mark = scheduled.safeguard.get();
    if (scheduled.at_ns > restore->since_ns && (!mark || mark->since_ns != restore->since_ns)) return nullptr;
    events::Record next = *events::split_series_step(over).next;
    next.safeguard = restore_mark(restore, Safeguard::State::open);
    const Hold hold = hold_of(next);
    return hold == Hold::none || hold == Hold::clock ? nullptr : next.safeguard;
}

}  // namespace indoubt::runtime
