// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/risk_control.h"

#include <filesystem>
#include <utility>

#include "base/reason_code.h"
#include "base/strings.h"
#include "events/notes.h"
#include "net/security/files.h"
#include "payments/risk/file_forecast.h"
#include "payments/risk/warnings.h"
#include "payments/types/file.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "service/payments/risk_history.h"
#include "storage/disk/directory_files.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::operators {

struct RiskControl::Loaded {
    std::string text = {};
    risk::RuleSet rules = {}, block_lists = {}, sum_rules = {};
    std::shared_ptr<RiskHistory> history = nullptr;  // null if there are no rules
    std::optional<base::Error> damage = {};          // the file is unreadable, so payments are rejected instead of passing unchecked
};

RiskControl::RiskControl(Host& host, std::function<Result<types::Book>()> payment_types)
    : m_host(host), m_payment_types(std::move(payment_types)), m_loaded(std::make_shared<const Loaded>()) {
    read_file();
}

void RiskControl::read_file() {
    const std::string path = m_host.data_file(storage::risk_file);
    if (std::error_code code; path.empty() || (!std::filesystem::exists(path, code) && !code)) return activate({});
    const auto text = security::read_private_file(path, risk::file_bytes_max, security::Holds::settings);
    auto rules = text ? risk::read_rules(*text) : Result<risk::RuleSet>(text.error());
    if (!rules) {
        activate(
            {.damage = base::data_loss(msg("the risk rules in %1 cannot be read; load a valid file with `indoubtctl risk load`", path))});
        return;
    }
    activate({*text, std::move(rules).value()});
}

void RiskControl::reload() {
    const std::lock_guard lock(m_load_mutex);
    read_file();
}

void RiskControl::stop() {
    if (std::exchange(m_stopped, true)) return;
    m_reassessor.stop();
    m_queue.stop();
    if (const auto history = loaded()->history) history->stop();
}

std::shared_ptr<const RiskControl::Loaded> RiskControl::loaded() {
    const std::lock_guard lock(m_mutex);
    return m_loaded;
}

void RiskControl::activate(Loaded next) {
    next.block_lists = next.rules.block_lists();
    next.sum_rules = next.rules.sum_rules();
    const auto previous = loaded()->history;
    if (next.rules.rules.empty()) {
        if (previous) previous->stop();
    } else {
        next.history = previous ? previous : std::make_shared<RiskHistory>(m_host);
    }
    if (next.history && !previous) {
        m_queue.run([history = next.history] { history->await_loaded(); });
        m_reassessor.start();
    }
    const std::lock_guard lock(m_mutex);
    m_loaded = std::make_shared<const Loaded>(std::move(next));
}

bool RiskControl::lacks_history_for(const Submission& submission) const {
    return m_queue.is_ahead_of(submission) && risk::observe(*submission.payment, 0);
}

risk::Observation RiskControl::with_names(risk::Observation seen, const events::Payment& payment, const risk::RuleSet& rules) {
    if (rules.names_accounts())
        m_host.hub().with_view([&](const view::View& view) { risk::add_names(seen, payment, view, m_host.facts().shape); });
    return seen;
}

// Returns nothing if the rules do not apply. `answers` is as in RiskHistory::assess.
Result<std::optional<events::Assessment>> RiskControl::assess(const events::Payment& payment, ProgressCallback& answers) {
    std::optional<events::Assessment> result;
    const auto valid = m_host.settings().check(storage::risk_file);  // first, because the rules are replaced before this changes
    const auto current = loaded();
    if (!current->history && !current->damage && valid) return result;
    const std::int64_t now_ns = m_host.now_ns();
    auto seen = risk::observe(payment, now_ns);
    const bool scored = seen.has_value(), loan = payment.recurrence && payment.recurrence->is_loan();
    if (loan) {
        events::Payment payout = payment;
        payout.recurrence = {};
        seen = risk::observe(payout, now_ns);
    } else if (!scored) {
        seen = risk::observe_for_block_lists(payment, now_ns);
    }
    if (!seen) return result;
    if (current->damage) return *current->damage;
    if (!valid) return valid.error();
    const risk::RuleSet& rules = scored || loan ? current->rules : current->block_lists;
    const bool hidden_loan = loan && current->history->hides(*seen);
    result = current->history->assess(rules, with_names(std::move(*seen), payment, rules), scored ? &answers : nullptr);
    // A loan is the bank's own decision, so only a block list, or a rule with as many points, stops it.
    const auto blocks = [](const events::RuleHit& hit) { return !hit.shadow && hit.points == risk::points_max; };
    // Neither a loan nor an authorisation with an expiry can be held.
    if (loan ? hidden_loan && std::ranges::any_of(result->unknown, blocks) : result->awaits_history && payment.expires_at_ns != 0)
        return base::unavailable(
            msg("the risk rules cannot assess this payment now, because %1; try again", current->history->incomplete()));
    for (events::RiskVerdict* verdict : {&result->verdict, &result->shadow_verdict})  // Such an authorisation cannot wait.
        if (*verdict == events::RiskVerdict::review && payment.expires_at_ns != 0) *verdict = events::RiskVerdict::reject;
    if (!scored && std::ranges::none_of(result->hits, blocks)) result.reset();
    return result;
}

Result<> RiskControl::assess(Submission& submission) {
    ProgressCallback answers;
    auto assessment = assess(*submission.payment, answers);
    if (answers) submission.reservations.push_back(std::move(answers));
    if (!assessment) return assessment.error();
    if (!assessment->has_value()) return base::Ok{};
    auto assessed = std::make_shared<events::Payment>(*submission.payment);
    assessed->assessment = std::make_shared<const events::Assessment>(std::move(**assessment));
    submission.payment = std::move(assessed);
    return base::Ok{};
}

void RiskControl::assess_held() {
    if (!m_host.settings().check(storage::risk_file)) return;
    const auto current = loaded();
    std::size_t held = 0;
    for (const std::string& key : current->history ? current->history->awaiting() : std::vector<std::string>()) {
        if (m_reassessor.stopping()) return;
        const auto row = m_host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
        if (!row) continue;  // The view shows a forced record only once it is on disk.
        const bool awaits = row->held() && row->payment()->assessment && row->payment()->assessment->awaits_history;
        if (awaits && !assess_again(*current, *row))
            ++held;
        else
            current->history->stop_awaiting(key);
    }
    m_held = held;
}

static Text rule_names(const events::Assessment& assessment) {
    std::vector<Text> rules;
    rules.reserve(assessment.hits.size());
    for (const events::RuleHit& hit : assessment.hits) rules.push_back(base::verbatim(hit.rule));
    return base::join(rules);
}

// A payment that the rules now reject is cancelled, because a reviewer's rejection would label it as fraud.
bool RiskControl::assess_again(const Loaded& current, const view::ScheduledRow& row) {
    const events::Assessment& earlier = *row.payment()->assessment;
    const auto seen = risk::observe(*row.payment(), earlier.at_ns);
    if (!seen) return true;
    if (current.history->hides(*seen)) return false;
    const bool may_release = current.rules.thresholds.verdict(earlier.score) == events::RiskVerdict::accept;
    ProgressCallback answers;
    const risk::RuleSet& applied = seen->repetition ? current.sum_rules : current.rules;
    const auto again = current.history->assess(applied, with_names(*seen, *row.payment(), applied), may_release ? &answers : nullptr, true);
    const bool release = may_release && again.verdict == events::RiskVerdict::accept;
    if (!release && (again.verdict != events::RiskVerdict::reject || seen->repetition)) {  // Cancelling would end the standing order.
        const Text why =
            cut_to(msg("it needs a review, with the score %1: %2", again.score, rule_names(again)), base::limits::reason_bytes_max);
        return write_down(m_host, {}, nullptr,
                          daemon_note(cut_to(msg("assess the held payment %1 again", row.key()), base::limits::text_bytes_max), why))
            .ok();
    }
    auto note =
        release ? daemon_note(msg("release held payment"), msg("the risk rules accept it with the whole history (score %1)", again.score))
                : daemon_note(msg("withdraw parked"), msg("the bank does not permit this payment"));
    note.facts.kind = events::NoteKind::action;
    if (release) note.facts.action_kind = events::ActionKind::release_review;
    auto first = first_answer();
    auto done = m_host.withdraw_scheduled(row.key(), note, std::move(first.callback));
    if (done) done = await_answer(first.future, row.node, order_answer_most);
    if (!done && answers) answers(failed_with(done.error()));
    return done || done.error().code == base::ErrorCode::failed_precondition;
}

Text RiskControl::holding() {
    const auto history = loaded()->history;
    const Text why = history && m_held > 0 ? history->incomplete() : Text();
    return why.empty() ? why : msg("payments are held because the risk rules lack history: %1 (payments: %2)", why, m_held.load());
}

void RiskControl::screen_due(Submission& submission) {
    runtime::Screening& result = *submission.due;
    if (result.forced != runtime::ForcedOutcomes::none && result.forced != runtime::ForcedOutcomes::unknown) return;
    result.lists = screen(*submission.payment);
    if (result.lists == runtime::BlockLists::passed && !result.postponed) count_in_sums(*submission.payment, result);
}

runtime::BlockLists RiskControl::screen(const events::Payment& payment) {
    const bool valid = m_host.settings().check(storage::risk_file).ok();
    const auto current = loaded();
    auto seen = risk::observe_for_block_lists(payment, m_host.now_ns());
    const bool needs_zone = !payment.execution_date.empty();
    if ((seen && (current->damage || !valid)) || (needs_zone && !m_host.settings().check(time_zone_setting)))
        return runtime::BlockLists::unavailable;
    if (const risk::RuleSet& lists = current->block_lists; seen && !lists.rules.empty()) {
        const auto is_known = [this](const events::Leg& leg) {
            return m_host.facts().shape.has_external_accounts(leg.node) ||
                   m_host.hub().with_view([&](const view::View& view) { return view.account(leg.node, leg.name()).has_value(); });
        };
        // Directly after a start, the view may not have the account's other names yet.
        if (!std::ranges::all_of(payment.legs, is_known) && !m_host.hub().catch_up()) return runtime::BlockLists::unavailable;
        if (lists.assess(with_names(std::move(*seen), payment, lists), risk::History()).verdict == events::RiskVerdict::reject)
            return runtime::BlockLists::blocked;
    }
    return runtime::BlockLists::passed;
}

// Only the first payment of a standing order is submitted, so the sum rules assess each later one when it is due.
void RiskControl::count_in_sums(const events::Payment& payment, runtime::Screening& result) {
    const auto current = loaded();
    if (!current->history) return;
    const risk::RuleSet& rules = current->sum_rules;
    const auto seen = risk::observe(payment, m_host.now_ns());
    const bool needs_score = seen && seen->repetition && !payment.assessment && !rules.rules.empty();
    if (needs_score && m_queue.is_busy()) current->history->await_loaded();
    current->history->start_stored(payment);  // first, so that a concurrent submission counts it
    if (!needs_score) return;
    const auto scored = current->history->assess(rules, with_names(*seen, payment, rules), nullptr);
    if (scored.verdict == events::RiskVerdict::accept) return;
    current->history->stop_stored(payment);
    if (scored.verdict == events::RiskVerdict::review) {
        result.review = std::make_shared<const events::Assessment>(scored);
        return;
    }
    result.lists = runtime::BlockLists::blocked;
    const Text action = cut_to(msg("reject the payment %1 of a standing order", payment.idempotency_key), base::limits::text_bytes_max);
    const Text why = cut_to(msg("its score is %1: %2", scored.score, rule_names(scored)), base::limits::reason_bytes_max);
    (void)write_down(m_host, {}, nullptr, daemon_note(action, why));
}

Result<> RiskControl::check_renaming(const view::AccountRow& row, const events::AccountSettings& settings) {
    const auto names = m_host.hub().with_view([&](const view::View& view) {
        return view::names_of(view, m_host.facts().shape, {row.node, row.account});
    });
    const auto before = view::aliases_of(row.aliases), after = settings.aliases ? view::aliases_of(*settings.aliases) : before;
    const auto banks = view::banks_of(row);
    risk::Names lost, kept;
    for (const base::AccountName& name : names) {
        const bool loses_alias = std::ranges::count(before, name.number) > 0 && std::ranges::count(after, name.number) == 0;
        const bool loses_bank = settings.bank && *settings.bank != name.bank && std::ranges::count(banks, name.bank) > 0;
        (loses_alias || loses_bank ? lost : kept).insert(risk::name_hash(events::account_name(name.number, name.bank)));
    }
    if (lost.empty() || row.state == events::AccountState::closed) return base::Ok{};
    if (auto valid = m_host.settings().check(storage::risk_file); !valid) return valid;
    const auto current = loaded();
    if (current->damage) return *current->damage;
    const auto is_among = [](const risk::Names& some) {
        return [&some](const std::string& written) {
            risk::Names meant;
            return risk::add_account(meant, written) && std::ranges::any_of(meant, [&](std::uint64_t name) { return some.contains(name); });
        };
    };
    for (const risk::Rule& rule : current->rules.rules) {
        const auto& listed = rule.outline.accounts;
        const auto named = std::ranges::find_if(listed, is_among(lost));
        const bool stays_blocked = rule.filter.empty() && std::ranges::any_of(listed, is_among(kept));
        if (named != listed.end() && !stays_blocked && !rule.hit.shadow)
            return base::failed_precondition(msg(
                "the risk rule %1 names this account as %2, and would no longer apply to it; first replace that name with %3 in the rules",
                rule.hit.rule, *named, base::parts_of(row.account).number));
    }
    return base::Ok{};
}

void RiskControl::preview(const view::View& view, const std::vector<PreviewedRow>& rows,
                          const std::function<events::PaymentPtr(const events::PaymentPtr&)>& admitted) {
    const auto current = loaded();
    if (const auto valid = current->damage ? *current->damage : m_host.settings().check(storage::risk_file); !valid) {
        for (const PreviewedRow& row : rows) *row.answer = failed_with(valid.error());
        return;
    }
    if (!current->history) return;
    if (m_queue.is_busy()) current->history->await_loaded();
    const std::string today = events::date_text(m_host.today());
    std::vector<risk::Observation> observed;
    std::vector<Progress*> answers;
    for (const PreviewedRow& row : rows) {
        const events::PaymentPtr payment = admitted(row.payment);
        auto seen = risk::observe(*payment, m_host.now_ns());
        if (!seen) continue;
        if (current->rules.names_accounts()) risk::add_names(*seen, *payment, view, m_host.facts().shape);
        seen->counted = !row.is_suspected();
        if (payment->execution_date <= today) seen->committed_ns = seen->at_ns;
        observed.push_back(std::move(*seen));
        answers.push_back(row.answer);
    }
    const auto forecasts = risk::forecast_file(current->rules, current->history->excerpt(observed), observed);
    for (std::size_t i = 0; i < forecasts.size(); ++i) answers[i]->risk = forecasts[i];
}

Result<RiskControl::Status> RiskControl::status() {
    const auto current = loaded();
    if (current->damage) return *current->damage;
    if (const auto valid = m_host.settings().check(storage::risk_file); !valid) return Status{current->text, {}, {valid.error().message}};
    if (!current->history) return Status{current->text, {}, {}};
    m_host.hub().refresh();
    const auto book = m_payment_types();
    return Status{current->text, current->history->incomplete(),
                  risk::warnings_for(current->rules, book ? *book : types::built_in(), m_host.hub().snapshot(), m_host.facts().shape)};
}

Result<> RiskControl::load(const std::string& text, const std::optional<std::string>& replaces, events::OperatorNote by,
                           bool allow_weaker) {
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to change the risk rules"));
    auto rules = risk::read_rules(text);
    if (!rules) return rules.error();
    const std::lock_guard lock(m_load_mutex);
    if (replaces && *replaces != loaded()->text)
        return base::failed_precondition(msg("another operator has changed the risk rules; read them again before you change them"));
    if (!allow_weaker) {
        m_host.hub().refresh();
        const auto book = m_payment_types();
        const Text lifted =
            risk::lifted_control(loaded()->rules, *rules, book ? *book : types::built_in(), m_host.hub().snapshot(), m_host.facts().shape);
        if (!lifted.empty()) return base::failed_precondition(lifted, base::ReasonCode::weaker_rules);
    }
    const std::string names = base::join(rules->rules, ", ", [](const risk::Rule& rule) { return rule.hit.rule; });
    by.action = names.empty()
                    ? msg("remove the risk rules")
                    : cut_to(msg("load risk rules (review %1, reject %2): %3", rules->thresholds.review, rules->thresholds.reject, names),
                             base::limits::text_bytes_max);
    if (auto possible = m_host.check_settings(); !possible) return possible;
    if (const auto written = write_down(m_host, {}, nullptr, std::move(by)); !written) return written.error();
    // Saving ends a review, so the rules that it was about must be gone by then.
    const bool ends_review = !m_host.settings().check(storage::risk_file);
    if (ends_review) activate({text, *rules});
    if (auto saved = m_host.save_setting(storage::risk_file, text); !saved) {
        if (ends_review) read_file();
        return saved;
    }
    activate({text, std::move(rules).value()});
    if (const auto history = loaded()->history) history->await_loaded();
    return base::Ok{};
}

Result<> RiskControl::mark(const Xid& xid, events::FraudLabel label, const events::OperatorNote& by) {
    m_host.hub().refresh();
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
