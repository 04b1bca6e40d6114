// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/recovery_review.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "alerts/rules/book.h"
#include "net/security/files.h"
#include "service/accounts/opening_review.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/clock_review.h"
#include "service/host/operator_notes.h"
#include "service/host/restored_copy.h"
#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

// Any other unreadable file keeps failing requests or firing an alert after its review. This one would only silence the alerts.
static Result<> check_alert_rules_are_readable(const std::string& path) {
    const auto text = security::read_private_file(path, rules::book_bytes_max, security::Holds::settings);
    const auto book = text ? rules::read_book(*text) : Result<rules::Book>(text.error());
    if (std::error_code code; book || !std::filesystem::exists(path, code)) return base::Ok{};
    return base::failed_precondition(msg("%1. No alert rule can fire until %2 is repaired or removed", book.error().message, path));
}

RecoveryReview::RecoveryReview(Host& host, bool primary, Reload reload)
    : m_host(host),
      m_primary(primary),
      m_reload(std::move(reload)),
      m_is_stopped_copy(!require_accepted_restore(host)),
      m_task(host.clock(), "safeguards", std::chrono::seconds(1), [this] { run(); }) {
    if (!keeps_safeguards(host)) return;
    if (host.hosts().empty()) run();  // A gateway's failover must not wait for a slow node.
    m_task.start();
}

void RecoveryReview::stop() {
    if (m_task.stopping()) return;
    m_task.stop();
    if (m_primary && m_host.hosts().empty()) copy_controls();
}

void RecoveryReview::run() {
    m_host.settings().compare(m_reload);
    if (!m_primary) return;
    m_host.settings().log_findings();
    spread_safeguards(m_host);
    spread_cancellations(m_host);
    copy_controls();
    follow_restored_file();
    const std::lock_guard lock(m_mutex);
    log_restored_copy(m_host);
    follow_acceptance();
    log_clock(m_host);
}

void RecoveryReview::copy_controls() {
    for (const auto& member : m_host.facts().shape.members) (void)m_host.copy_controls(member.node, false);
}

// Released versions told operators to delete that file once they had reviewed the schedule. On several hosts, a move or a lost disk
// removes it too, so there the primary must see it go.
void RecoveryReview::follow_restored_file() {
    const auto restore = newest_restore(m_host);
    if (!restore || restore->state != events::Safeguard::State::open) return;
    const bool exists = has_restored_file(m_host);
    m_saw_restored_file = m_saw_restored_file || exists;
    if (exists || (!m_host.hosts().empty() && !m_saw_restored_file)) return;
    const std::lock_guard lock(m_mutex);
    (void)accept({{"restore", rpcs::RecoveryItem::Kind::restore}}, daemon_note({}, msg("the file restored was deleted")));
}

Result<std::vector<rpcs::RecoveryItem>> RecoveryReview::accept(const std::vector<std::string>& ids, const Requester& by) {
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to accept a recovery"));
    const auto note = signed_note_of(by, {});
    if (!note) return note.error();
    const std::lock_guard lock(m_mutex);
    m_host.hub().refresh();
    auto items = recovery_items(m_host, 0);
    // The verification of a log may find a contradiction that was not noticed when the opening balance was entered.
    for (const auto& member : m_host.facts().shape.members)
        if (auto item = openings_item(m_host, member.node);
            std::ranges::count(ids, item.id) > 0 && !has_open_openings_item(m_host, member.node))
            items.push_back({std::move(item), member.node});
    for (const std::string& id : ids)
        if (std::ranges::none_of(items, [&id](const OpenItem& item) { return item.shown.id == id; }))
            return base::not_found(msg("\"%1\" is not an open item; `indoubtctl recovery show` lists them", id));
    std::erase_if(items, [&ids](const OpenItem& item) {
        // Nothing can tell a wrong clock from a long downtime, and accepting a wrong one pays early.
        using Kind = rpcs::RecoveryItem::Kind;
        const bool must_be_named = item.shown.kind == Kind::payment || item.shown.kind == Kind::clock;
        return ids.empty() ? must_be_named : std::ranges::count(ids, item.shown.id) == 0;
    });
    std::vector<rpcs::RecoveryItem> accepted;
    for (const OpenItem& item : items) {
        auto done = accept(item, *note);
        if (!done && !accepted.empty()) {
            std::vector<Text> names;
            for (const rpcs::RecoveryItem& one : accepted) names.push_back(base::verbatim(one.id));
            return base::Error{
                done.error().code,
                msg("%1 (already accepted: %2)", done.error().message, cut_to(base::join(names), base::limits::reason_bytes_max)),
                done.error().reason};
        }
        if (!done) return done.error();
        accepted.push_back(item.shown);
    }
    return accepted;
}

Result<> RecoveryReview::accept(const OpenItem& item, events::OperatorNote note) {
    using Kind = rpcs::RecoveryItem::Kind;
    const bool is_of_managers = item.shown.kind == Kind::restore || item.shown.kind == Kind::clock;
    const auto keepers = is_of_managers ? m_host.facts().shape.managers() : std::vector{item.node};
    const auto can_log = [&keepers](const NodeFacts& node) { return node.state == "up" && std::ranges::count(keepers, node.node) > 0; };
    if (item.shown.kind != Kind::payment && item.shown.kind != Kind::setting && std::ranges::none_of(m_host.nodes(), can_log))
        return base::unavailable(msg("node %1 is down; start it first", keepers.front().name()));
    if (item.shown.kind == Kind::bank && m_host.safeguards(item.node)->loss_state() == events::Safeguard::State::restoring)
        return base::failed_precondition(msg("%1; start the nodes that are down", item.shown.evidence));
    if (item.shown.id == rules::book_file)
        if (auto readable = check_alert_rules_are_readable(m_host.data_file(rules::book_file)); !readable) return readable;
    note.action = cut_to(msg("accept recovery: %1", item.shown.id), base::limits::text_bytes_max);
    note.evidence = item.shown.evidence;
    note.facts.kind = events::NoteKind::action;
    note.facts.action_kind = events::ActionKind::accept_recovery;
    if (const auto logged = write_down(m_host, {}, nullptr, note); !logged) return logged.error();
    Result<> done = base::Ok{};
    if (item.shown.kind == Kind::setting) {
        done = m_host.settings().accept(item.shown.id);
    } else if (item.shown.kind == Kind::clock) {
        done = accept_clock(m_host);
    } else if (item.shown.kind == Kind::openings) {
        done = accept_openings_item(m_host, item.node);
    } else if (item.shown.kind == Kind::payment) {
        auto first = first_answer();
        done = m_host.withdraw_scheduled(item.shown.id.substr(item.shown.id.find(':') + 1), note, std::move(first.callback));
        if (done) done = await_answer(first.future, item.node, order_answer_most);
    } else if (item.shown.kind == Kind::restore) {
        done = accept_restore();
    } else {
        done = write_safeguards(m_host, {item.node}, {settled(*m_host.safeguards(item.node)->find(events::Safeguard::Kind::loss))}, 1);
    }
    m_host.hub().refresh();
    return done;
}

Result<> RecoveryReview::accept_restore() {
    if (auto written = write_everywhere(m_host, settled(newest_restore(m_host).value_or(events::Safeguard{}))); !written) return written;
    (void)await_barrier(m_host);  // A gateway refuses payments until its mirrors have the acceptance.
    follow_acceptance();
    return base::Ok{};
}

// Each run calls this too, because an acceptance can take effect after its call has timed out.
void RecoveryReview::follow_acceptance() {
    const bool was_stopped = std::exchange(m_is_stopped_copy, !require_accepted_restore(m_host));
    if (!was_stopped || m_is_stopped_copy) return;
    m_host.restore_accepted();
    m_host.retry_stored_payments();
}

events::Safeguard RecoveryReview::settled(events::Safeguard safeguard) const {
    safeguard.at_ns = std::max(m_host.now_ns(), safeguard.at_ns + 1);
    safeguard.accepted_ns = m_host.machine_ns();
    safeguard.state = events::Safeguard::State::settled;
    return safeguard;
}

}  // namespace indoubt::operators
