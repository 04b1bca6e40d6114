// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/risk_control.h"

#include <filesystem>
#include <utility>

#include "events/notes.h"
#include "net/security/files.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "service/payments/admission_step.h"
#include "service/payments/risk_history.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

struct RiskControl::Loaded {
    std::string text = {};
    risk::RuleSet rules = {};
    std::shared_ptr<RiskHistory> history = nullptr;  // null if there are no rules
    std::optional<base::Error> damage = {};          // the file is unreadable, so payments are rejected instead of passing unchecked
};

RiskControl::RiskControl(Host& host) : m_host(host), m_loaded(std::make_shared<const Loaded>()) {
    const std::string path = host.data_file(storage::risk_file);
    if (std::error_code code; path.empty() || (!std::filesystem::exists(path, code) && !code)) return;
    const auto text = security::read_private_file(path, risk::file_bytes_max, security::Holds::settings);
    auto rules = text ? risk::read_rules(*text) : Result<risk::RuleSet>(text.error());
    if (!rules) {
        activate(
            {.damage = base::data_loss(msg("the risk rules in %1 cannot be read; load a valid file with `indoubtctl risk load`", path))});
        return;
    }
    activate({*text, std::move(rules).value()});
    if (!m_loaded->history) return;
    ++m_queued;
    m_queue.run([this, history = m_loaded->history] {
        history->await_loaded();
        --m_queued;
    });
}

void RiskControl::stop() {
    m_queue.stop();
    if (const auto history = loaded()->history) history->stop();
}

std::shared_ptr<const RiskControl::Loaded> RiskControl::loaded() {
    const std::lock_guard lock(m_mutex);
    return m_loaded;
}

void RiskControl::activate(Loaded next) {
    const auto previous = loaded()->history;
    if (next.rules.rules.empty()) {
        if (previous) previous->stop();
    } else {
        next.history = previous ? previous : std::make_shared<RiskHistory>(m_host);
    }
    const std::lock_guard lock(m_mutex);
    m_loaded = std::make_shared<const Loaded>(std::move(next));
}

Result<> RiskControl::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress) {
    if (m_queued == 0 || !risk::observe(*payment, 0))
        return assess_and_submit(std::move(payment), std::move(protocol), std::move(progress));
    ++m_queued;
    const bool queued = m_queue.run([this, payment = std::move(payment), protocol = std::move(protocol), progress = std::move(progress)] {
        if (const auto sent = assess_and_submit(payment, protocol, progress); !sent) progress(failed_with(sent.error()));
        --m_queued;
    });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

Result<> RiskControl::assess_and_submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                        ProgressCallback progress) {
    const auto current = loaded();
    if (const auto seen = current->history || current->damage ? risk::observe(*payment, m_host.now_ns()) : std::nullopt) {
        if (current->damage) return *current->damage;
        events::Assessment assessment = current->history->assess(current->rules, *seen);
        for (events::RiskVerdict* verdict : {&assessment.verdict, &assessment.shadow_verdict})  // Such an authorisation cannot wait.
            if (*verdict == events::RiskVerdict::review && payment->expires_at_ns != 0) *verdict = events::RiskVerdict::reject;
        auto assessed = std::make_shared<events::Payment>(*payment);
        assessed->assessment = std::make_shared<const events::Assessment>(std::move(assessment));
        payment = std::move(assessed);
    } else if (payment->recurrence && payment->recurrence->is_loan()) {
        if (current->damage) return *current->damage;
        // A loan is the bank's own decision, so only a block list, or a rule with as many points, stops it.
        auto payout = std::make_shared<events::Payment>(*payment);
        payout->recurrence = {};
        if (const auto borrower = current->history ? risk::observe(*payout, m_host.now_ns()) : std::nullopt) {
            payout->recurrence = payment->recurrence;
            payout->assessment = std::make_shared<const events::Assessment>(current->history->assess(current->rules, *borrower));
            const auto blocks = [](const events::RuleHit& hit) { return !hit.shadow && hit.points == risk::points_max; };
            if (std::ranges::any_of(payout->assessment->hits, blocks)) payment = std::move(payout);
        }
    }
    return m_host.submit(std::move(payment), std::move(protocol), std::move(progress));
}

Result<RiskControl::Status> RiskControl::status() {
    const auto current = loaded();
    if (current->damage) return *current->damage;
    return Status{current->text, current->history ? current->history->incomplete() : Text()};
}

Result<> RiskControl::load(const std::string& text, const std::optional<std::string>& replaces, events::OperatorNote by) {
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to change the risk rules"));
    auto rules = risk::read_rules(text);
    if (!rules) return rules.error();
    const std::lock_guard lock(m_load_mutex);
    if (replaces && *replaces != loaded()->text)
        return base::failed_precondition(msg("another operator has changed the risk rules; read them again before you change them"));
    std::string names;
    for (const risk::Rule& rule : rules->rules) names += (names.empty() ? "" : ", ") + rule.hit.rule;
    by.action = names.empty()
                    ? msg("remove the risk rules")
                    : cut_to(msg("load risk rules (review %1, reject %2): %3", rules->thresholds.review, rules->thresholds.reject, names),
                             base::limits::text_bytes_max);
    if (auto possible = m_host.check_settings(); !possible) return possible;
    if (const auto written = write_down(m_host, {}, nullptr, std::move(by)); !written) return written.error();
    if (auto saved = m_host.save_setting(storage::risk_file, text); !saved) return saved;
    activate({text, std::move(rules).value()});
    if (const auto history = loaded()->history) history->await_loaded();
    return base::Ok{};
}

Result<> RiskControl::mark(const Xid& xid, events::FraudLabel label, const events::OperatorNote& by) {
    m_host.hub().catch_up();
    const auto found = find_payment(m_host, xid);
    if (!found.transaction || !found.transaction->payment) return found.complete ? unknown_payment(xid) : not_all_asked(m_host);
    auto seen = risk::observe(*found.transaction, false);
    if (!seen || seen->label_only)
        return base::failed_precondition(msg("risk rules do not apply to this payment; instead of a follow-up, mark the original payment"));
    return log_label(std::move(*seen), found.transaction.get(), label, by);
}

Result<> RiskControl::mark_rejected(const std::string& key, events::FraudLabel label, events::OperatorNote by) {
    if (auto current = await_barrier(m_host); !current) return current;
    const auto row = m_host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    auto seen = row ? risk::observe(*row) : std::nullopt;
    if (!seen || seen->label == events::FraudLabel::none)
        return base::failed_precondition(msg("a payment that has not started can be marked only after a reviewer has rejected it"));
    by.evidence = base::verbatim(key);  // A label without an XID names its payment here, where the audit chain covers it.
    return log_label(std::move(*seen), nullptr, label, by);
}

Result<> RiskControl::log_label(risk::Observation seen, const view::Transaction* transaction, events::FraudLabel label,
                                const events::OperatorNote& by) {
    const auto note = events::with_facts(by, {.kind = events::NoteKind::label, .comment = by.reason, .label = label});
    if (const auto written = write_down(m_host, transaction ? transaction->xid : Xid{}, transaction, note); !written)
        return written.error();
    seen.label = label;
    seen.labelled_ns = std::max(m_host.now_ns(), seen.labelled_ns + 1);
    if (const auto history = loaded()->history) history->add(seen);
    return base::Ok{};
}

}  // namespace indoubt::operators
