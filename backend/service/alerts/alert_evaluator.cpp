// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/alert_evaluator.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "alerts/channels/transfer.h"
#include "alerts/rules/smtp_server.h"
#include "base/strings.h"
#include "events/alert_names.h"
#include "events/notes.h"
#include "net/security/files.h"
#include "service/history/forced_attempts.h"
#include "service/history/payment_history.h"
#include "service/host/act_parts.h"
#include "service/host/request_counter.h"
#include "storage/read_model/actions.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

using namespace std::chrono_literals;
constexpr auto judged_every = 500ms;
constexpr auto reload_interval = 3s, alert_written_most = 2s, first_reading_most = 3s;
constexpr std::int64_t late_ns = 1'000'000'000;  // allows for the disk write that ends a payment
constexpr std::int64_t test_lasts_ns = 20'000'000'000;
constexpr std::size_t at_the_door_most = 10'000;  // some 15 MB
using events::schedule_alert_rule;
using events::test_alert_rule;

bool is_built_in_alert(const std::string& name) {
    return name == schedule_alert_rule || name == events::arrears_alert_rule || name == events::approval_alert_rule ||
           events::is_subscription_alert(name);
}

// The complete rule, for the audit log. The wording does not depend on the threshold.
Text written_rule(const rules::Rule& rule) {
    std::vector<Text> channels{base::term(rules::word(rules::ChannelKind::window))};
    for (const rules::ChannelKind channel : rule.notify_via) channels.push_back(base::term(rules::word(channel)));
    Text text = msg("set rule \"%1\": %2 within %3 s, payments: %4, ways: %5", rule.name, rule.when, rule.within_s,
                    rule.filter.empty() ? "*" : rule.filter, base::join(channels));
    if (rule.severity == rules::Severity::warning) return text;
    return msg("%1, severity: %2", text, rules::word(rule.severity));
}

// A webhook's address may contain a secret, and every user may read the audit log.
Text written_change(const rules::ChannelsChange& change) {
    std::string parts;
    const auto add = [&parts](const std::string& name, const std::string& value) {
        parts += (parts.empty() ? "" : "; ") + name + " = " + (value.empty() ? "-" : value);
    };
    if (change.webhook) add("webhook", rules::server_of(*change.webhook));
    if (change.mail) add("mail", base::join(*change.mail, ", "));
    if (change.webhook_format) add("webhook_format", std::string(rules::word(*change.webhook_format)));
    if (change.smtp) add("smtp", rules::masked_smtp_url(*change.smtp));
    if (change.mail_from) add("mail_from", *change.mail_from);
    if (change.off) add("ways", *change.off ? "off" : "on");
    return msg("set where alerts go: %1", parts);
}

// No call waits for the outcome of a request from a queue, so the end of each attempt stands for its answer.
void count_if_queued(RequestCounter& counter, const view::Transaction& attempt) {
    if (!attempt.payment || !attempt.payment->queued || attempt.duplicates_another()) return;
    if (view::is_paid(attempt)) return counter.succeeded();
    if (view::ended_unpaid(attempt))
        counter.failed({aborted_request(attempt.refusal, attempt.reason), attempt.payment->amount,
                        attempt.ended_hlc - attempt.begun_hlc + late_ns, true});
}

}  // namespace

AlertEvaluator::AlertEvaluator(Host& host, const LagMonitor* lag, RiskControl* risk, const SettlementScheduler* settlement,
                               const BankGate* bank_gate)
    : m_host(host),
      m_lag(lag),
      m_risk(risk),
      m_settlement(settlement),
      m_bank_gate(bank_gate),
      m_path(host.data_file(rules::book_file)),
      m_notified_path(host.data_file(rules::notified_file)),
      m_started_ns(host.now_ns()),
      m_alert_notifier(host.clock(), [this](const events::Alert& alert, rules::ChannelKind channel) { arrived(alert, channel); }),
      m_task(host.clock(), "rules", judged_every, [this] { run(); }) {
    {
        std::lock_guard lock(m_mutex);
        if (!m_notified_path.empty())
            if (const auto notified = security::read_private_file(m_notified_path, rules::notified_bytes_max, security::Holds::settings))
                m_notified = rules::NotifiedChannels::read(*notified);
        (void)load();
        for (const auto& [name, since_ns] : m_notified.alerts()) {
            if (m_gauges.contains(name)) continue;
            if (name == events::approval_alert_rule) m_approvals.resume(since_ns);
            m_built_in.resume(name, since_ns);
        }
    }
    m_task.wake();
}

AlertEvaluator::~AlertEvaluator() { stop(); }

void AlertEvaluator::stop() {
    m_task.stop();
    if (m_impact_reading.valid()) m_impact_reading.wait();
    m_alert_notifier.stop();  // This also ends a channel test that a caller is waiting for.
    m_keeper.stop();
}

Result<> AlertEvaluator::load() {
    m_unreadable = {base::ErrorCode::ok, {}};
    std::error_code code;
    if (m_path.empty() || !std::filesystem::exists(m_path, code)) {
        take_up();
        return base::Ok{};
    }
    const auto text = security::read_private_file(m_path, rules::book_bytes_max, security::Holds::settings);
    auto book = text ? rules::read_book(*text) : Result<rules::Book>(text.error());
    if (!book) {
        m_unreadable = {book.error().code, msg("%1. No alert rule can fire until %2 is repaired or removed", book.error().message, m_path),
                        book.error().reason};
        return m_unreadable;
    }
    m_book = std::move(book).value();
    m_threshold_percent = m_book.failed_requests_percent;
    m_alert_notifier.use(m_book.channels);
    m_gauges.clear();
    for (const auto& rule : m_book.rules) add_gauge(rule, 0);
    take_up();
    return base::Ok{};
}

Result<> AlertEvaluator::keep(rules::Book book) {
    const std::string text = rules::written(book);
    if (text.size() > rules::book_bytes_max)
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("%1 would be too large; remove some rules or silences first", rules::book_file)};
    if (auto kept = m_host.save_setting(rules::book_file, text); !kept) return kept;
    m_book = std::move(book);
    m_threshold_percent = m_book.failed_requests_percent;
    m_alert_notifier.use(m_book.channels);
    return base::Ok{};
}

// A rule that is added while the cluster runs starts with the payments in its time window that the view still has.
void AlertEvaluator::add_gauge(const rules::Rule& rule, std::int64_t since_ns) {
    const std::int64_t from = (m_watermark_ns == 0 ? m_started_ns : m_watermark_ns) - late_ns;
    m_gauges.erase(rule.name);
    rules::Gauge& gauge = m_gauges.emplace(rule.name, Kept{rule, rules::Gauge(rule, from)}).first->second.gauge;
    if (since_ns != 0) gauge.resume(since_ns);
    if (m_watermark_ns == 0) return;
    for (const auto& event : m_rejections) gauge.turned_away(event.hlc, view::turned_away(event));
    for (const auto& payment : m_at_the_door) gauge.turned_away(*payment);
    const view::View view = m_host.hub().snapshot();
    for (std::size_t i = 0; i < view.size(); ++i) {
        const view::Transaction& payment = view.at(i);
        if (payment.open())
            gauge.open(payment);
        else if (m_ends.knows(payment) && payment.ended_hlc > from - (rule.within_s + 1) * 1'000'000'000)
            gauge.over(payment);
    }
}

void AlertEvaluator::run() {
    if (std::exchange(m_first_run, false)) return resume_firing(first_reading_most);
    if (!m_resumed) resume_firing({});
    {
        // A repaired file takes effect even if no client lists the rules.
        std::lock_guard lock(m_mutex);
        if (const auto now = m_host.clock().now(); m_unreadable.code != base::ErrorCode::ok && now >= m_next_reload) {
            m_next_reload = now + reload_interval;
            (void)load();
        }
    }
    judge();
    judge_health();
    if (m_schedule) {
        judge_schedule();
        judge_arrears();
        judge_subscriptions();
    }
    notify_transitions();
    write_turns();
}

void AlertEvaluator::judge() {
    Hub& hub = m_host.hub();
    hub.refresh();
    const std::int64_t notified = hub.watermark();  // read first, so that the payments include all that ended by then
    auto changed = hub.take_changed_payments();
    // On a gateway that was primary before, an earlier evaluator has taken some of the changes.
    if (m_watermark_ns == 0 && !m_host.hosts().empty()) {
        const view::View view = hub.snapshot();
        changed.clear();
        for (std::size_t i = 0; i < view.size(); ++i) changed.push_back(view.find(view.at(i).xid));
    }
    const auto turned_away = hub.take_rejected();
    const auto at_the_door = hub.take_payments_rejected();
    m_expirer.look(changed, notified);
    std::lock_guard lock(m_mutex);
    if (const auto request = m_approvals.update(changed, m_host.clock().now()); request && !m_gauges.contains(request->rule))
        notify(*request, configured_channels());
    for (const auto& payment : changed) {
        const auto news = m_ends.look(*payment);
        const bool has_just_ended = news == rules::PaymentEnds::News::over && payment->ended_hlc >= m_started_ns;
        if (!payment->open() && view::is_pending(*payment) && (has_just_ended || payment->ended_hlc < m_started_ns))
            m_uncounted.insert(payment->xid);
        else if (view::is_final(*payment) && (m_uncounted.erase(payment->xid) > 0 || has_just_ended))
            m_totals.add(*payment);
        for (auto& [name, kept] : m_gauges) rules::tell(kept.gauge, news, *payment);
        if (has_just_ended) count_if_queued(m_host.requests(), *payment);
    }
    for (const auto& event : turned_away) {
        const std::uint64_t payments = view::turned_away(event);
        for (auto& [name, kept] : m_gauges) kept.gauge.turned_away(event.hlc, payments);
        m_totals.refused += payments;
        m_totals.turned_away += payments;
        m_rejections.push_back(event);
    }
    for (const auto& payment : at_the_door) {
        for (auto& [name, kept] : m_gauges) kept.gauge.turned_away(*payment);
        m_at_the_door.push_back(payment);
    }
    const std::int64_t oldest = m_watermark_ns - rules::within_s_most * 1'000'000'000;
    while (!m_rejections.empty() && m_rejections.front().hlc < oldest) m_rejections.pop_front();
    while (!m_at_the_door.empty() && (m_at_the_door.size() > at_the_door_most || m_at_the_door.front()->ended_hlc < oldest))
        m_at_the_door.pop_front();
    m_watermark_ns = std::max(m_watermark_ns, notified);
    m_ends.advance(m_watermark_ns);
    for (auto& [name, kept] : m_gauges)
        kept.gauge.advance(m_watermark_ns - late_ns, [&](const rules::Gauge::Turn& turn) {
            m_turns.push_back({{name, turn.since_ns, turn.firing, turn.text, rules::counted(kept.rule, turn.since_ns)},
                               kept.rule.notify_via,
                               false,
                               turn.traffic_stopped});
        });
    if (m_test_until != 0 && m_host.now_ns() > m_test_until) {
        end_alert(test_alert_rule, m_test_since, msg("the test has finished"));
        m_test_until = 0;
    }
}

void AlertEvaluator::judge_schedule() {
    const view::View view = m_host.hub().snapshot();
    std::lock_guard lock(m_mutex);
    const bool fired_before = m_schedule->since_ns() != 0;
    // Notifications are sent when it fires. Further failures only update its text.
    if (auto alert = m_schedule->update(view, m_host.clock().now()))
        m_turns.push_back({std::move(*alert), configured_channels(), fired_before});
    if (auto alert = m_host.screening().take_postponed() ? m_schedule->report_postponed(m_host.now_ns()) : std::nullopt)
        m_turns.push_back({std::move(*alert), configured_channels(), false});
}

void AlertEvaluator::judge_arrears() {
    if (const std::lock_guard lock(m_mutex); !m_arrears.is_due(m_host.clock().now())) return;
    // The other alerts must not wait while the history is read for the first time.
    const auto missed = m_host.hub().forced_keys().has_history() ? missed_instalments(m_host) : base::unavailable({});
    const view::View view = m_host.hub().snapshot();
    std::lock_guard lock(m_mutex);
    if (m_gauges.contains(events::arrears_alert_rule)) return;  // A rule had this name before it was reserved.
    const bool fired_before = m_arrears.firing();
    if (auto alert = m_arrears.update(view, missed, m_host.today(), m_host.clock().now(), m_host.now_ns()))
        m_turns.push_back({std::move(*alert), configured_channels(), fired_before && m_arrears.firing()});
}

void AlertEvaluator::judge_subscriptions() {
    const auto list = m_lag ? m_lag->latest() : std::nullopt;
    if (!list) return;
    std::lock_guard lock(m_mutex);
    const std::int64_t now_ns = m_host.now_ns();
    for (auto& alert : m_subscription_alerts.update(*list, now_ns)) {
        const bool already_notified = alert.firing && alert.since_ns != now_ns;
        m_turns.push_back({std::move(alert), configured_channels(), already_notified});
    }
}

Result<> AlertEvaluator::acknowledge_schedule(const events::OperatorNote& by) {
    {
        std::lock_guard lock(m_mutex);
        if (!m_schedule) return base::unavailable(msg("the alerts are still being read from the logs; try again in a moment"));
        if (m_schedule->since_ns() == 0) return base::not_found(msg("the alert \"%1\" is not firing", schedule_alert_rule));
    }
    if (auto written = record(by, msg("acknowledge alert \"%1\"", schedule_alert_rule)); !written) return written;
    std::unique_lock lock(m_mutex);
    if (const std::int64_t since = m_schedule->since_ns(); since != 0) end_alert(schedule_alert_rule, since, msg("it was acknowledged"));
    m_schedule->acknowledge();
    // Wait for the end to be written, so that the caller does not see the alert again.
    base::Clock& clock = m_host.clock();
    for (const auto until = clock.now() + alert_written_most; !m_turns.empty() && !m_task.stopping() && clock.now() < until;) {
        lock.unlock();
        clock.sleep_for(20ms);
        lock.lock();
    }
    lock.unlock();
    m_host.hub().refresh();
    return base::Ok{};
}

void AlertEvaluator::end_alert(const std::string& rule, std::int64_t since_ns, const Text& why) {
    m_turns.push_back({{rule, since_ns, false, why, {}}, {}});
}

// Restores the firing alerts from their last records. The alert of a rule that has since been removed resolves. Rules are evaluated even
// while the read model is rebuilt: until it reaches the start of this process, they continue the alerts that the hub has replayed.
void AlertEvaluator::resume_firing(std::chrono::milliseconds patience) {
    std::map<std::string, std::pair<events::Alert, Record>> last;
    ScheduleAlert schedule;
    const auto take = [&](const events::Event& event) {
        const Record& note = event.record()->order;
        const auto alert = event.xid.empty() ? events::alert_of(*note) : nullptr;
        const bool is_last = alert && !m_changed_early.contains(alert->rule) && last.try_emplace(alert->rule, *alert, note).second;
        if (is_last && alert->rule == schedule_alert_rule) schedule = ScheduleAlert(*alert, event.hlc);
        return true;
    };
    auto reading = m_host.history().read(
        PaymentHistory::Needs::actions, [this] { return m_task.stopping(); }, patience);
    read_model::Snapshot* file = reading ? reading->file() : nullptr;
    const bool complete = file && (reading->caught_up() || reading->file_hlc() >= m_started_ns) &&
                          reading->checked(read_model::scan_actions(*file, {.topic = read_model::ActionTopic::alert}, take)).ok();
    m_host.hub().refresh();
    const auto known = m_host.hub().with_view([](const view::View& view) {
        std::map<std::string, std::int64_t> since_ns;
        for (const auto& row : view.alerts())
            if (const auto alert = events::alert_of(*row.record->order)) since_ns.emplace(alert->rule, alert->since_ns);
        return since_ns;
    });
    if (!complete) {
        std::lock_guard lock(m_mutex);
        for (const auto& [name, since_ns] : known)
            if (const auto kept = m_gauges.find(name); kept != m_gauges.end() && !m_changed_early.contains(name))
                kept->second.gauge.resume(since_ns);
        // The file may never catch up. To report an acknowledged failure again is better than to miss a new one.
        if (!m_schedule && reading && reading->complete_until().reason == view::CompleteUntil::Reason::unwritable) m_schedule.emplace();
        return;
    }
    std::vector<Record> again;
    {
        std::lock_guard lock(m_mutex);
        for (const auto& [name, notified] : last) {
            if (notified.first.firing && !known.contains(name) && !events::repeats_a_cause(notified.first))
                again.push_back(notified.second);
            if (notified.first.firing && events::is_subscription_alert(name) && !m_gauges.contains(name))
                m_subscription_alerts.resume(notified.first);
            if (name == events::arrears_alert_rule && !m_gauges.contains(name)) m_arrears.resume(notified.first);
            m_last.emplace(name, notified.first);
        }
        m_resumed = true;
        if (!m_changed_early.contains(schedule_alert_rule)) m_schedule = std::move(schedule);
        if (m_unreadable.code == base::ErrorCode::ok) take_up();
    }
    for (const Record& note : again) (void)write(note, Repeat::yes);
}

// The previous process may have stopped before all notifications were sent.
void AlertEvaluator::take_up() {
    for (const auto& [name, alert] : std::exchange(m_last, {})) {
        const auto kept = m_gauges.find(name);
        if (!alert.firing) {
            if (!m_notified.channels(name, alert.since_ns).empty()) notify(alert, {});
        } else if (kept != m_gauges.end()) {
            kept->second.gauge.resume(alert.since_ns);
            notify(alert, kept->second.rule.notify_via);
        } else if (is_built_in_alert(name)) {
            notify(alert, configured_channels());
        } else if (!rules::built_in_name(name).subject.empty()) {
            m_built_in.resume(name, alert.since_ns);
        } else {
            end_alert(name, alert.since_ns, msg("the rule no longer exists"));
        }
    }
}

bool AlertEvaluator::write(const Record& note, Repeat repeat) {
    auto nodes = m_host.nodes();
    std::stable_partition(nodes.begin(), nodes.end(), [](const NodeFacts& node) { return node.coordinator; });
    bool comes = false;
    for (const NodeFacts& node : nodes) {
        if (node.state != "up") continue;
        auto first = first_answer();
        if (!m_host.remark(node.node, {}, note, std::move(first.callback))) continue;
        constexpr auto step = 50ms;
        auto state = std::future_status::timeout;
        for (auto steps = alert_written_most / step; steps > 0 && state != std::future_status::ready && !m_task.stopping(); --steps)
            state = first.future.wait_for(step);
        if (state == std::future_status::ready) {
            if (first.future.get().code == base::ErrorCode::ok) return true;
            continue;
        }
        comes = true;  // the disk is stalled, but the write may still complete
        if (repeat == Repeat::no || m_task.stopping()) return true;
    }
    return comes;
}

void AlertEvaluator::write_turns() {
    const auto until = m_host.clock().now() + alert_written_most;  // bounded, so that the evaluation continues
    while (!m_task.stopping() && m_host.clock().now() < until) {
        Record note;
        {
            std::lock_guard lock(m_mutex);
            if (m_turns.empty()) return;
            note = std::make_shared<const events::OperatorNote>(events::note_of(m_turns.front().alert));
        }
        if (!write(note, Repeat::yes)) return;
        std::lock_guard lock(m_mutex);
        m_turns.pop_front();
    }
}

Result<AlertEvaluator::List> AlertEvaluator::list() {
    std::lock_guard lock(m_mutex);
    if (m_unreadable.code != base::ErrorCode::ok)
        if (auto read = load(); !read) return read.error();
    List list{{}, m_book.channels, m_alert_notifier.trouble()};
    for (const auto& [name, kept] : m_gauges) list.rules.push_back({kept.rule, kept.gauge.firing_since_ns(), kept.gauge.reading()});
    for (const rules::BuiltInRule& rule : rules::built_in_rules())
        list.built_in.push_back(
            {{rule.name(), {}, {}, 0, configured_channels(), rule.severity}, m_built_in.firing_since_ns(rule), rule.condition()});
    list.silences = active_silences();
    list.acknowledgements = m_book.acknowledgements;
    return list;
}

void AlertEvaluator::reload() {
    std::lock_guard lock(m_mutex);
    (void)load();
}

Text AlertEvaluator::unreadable() {
    std::lock_guard lock(m_mutex);
    return m_unreadable.message;
}

Result<> AlertEvaluator::record(const events::OperatorNote& by, Text action) {
    auto note = std::make_shared<events::OperatorNote>(by);
    note->action = std::move(action);
    if (!write(note, Repeat::no)) return base::unavailable(msg("no node is up to log this action; start one first"));
    return base::Ok{};
}

Result<> AlertEvaluator::record_change(const events::OperatorNote& by, Text action) {
    if (auto possible = m_host.check_settings(); !possible) return possible;
    return record(by, std::move(action));
}

Result<rules::Rule> AlertEvaluator::set(rules::Rule given, const events::OperatorNote& by) {
    auto rule = rules::valid(std::move(given));
    if (!rule) return rule.error();
    if (is_built_in_alert(rule->name)) return base::invalid_argument(msg("name: \"%1\" is a built-in alert; choose another", rule->name));
    if (auto read = list(); !read) return read.error();
    {
        std::lock_guard lock(m_mutex);
        // A rule that had such a name before it was reserved can still be changed.
        if ((!rules::built_in_name(rule->name).subject.empty() || rule->name == rules::all_alerts) && !m_gauges.contains(rule->name))
            return base::invalid_argument(msg("name: \"%1\" is a built-in alert; choose another", rule->name));
        rules::Book tried = m_book;
        if (auto fits = rules::set(tried, *rule); !fits) return fits.error();
    }
    if (auto written = record_change(by, written_rule(*rule)); !written) return written.error();
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    if (auto added = rules::set(book, *rule); !added) return added.error();
    if (auto kept = keep(std::move(book)); !kept) return kept.error();
    const auto before = m_gauges.find(rule->name);
    add_gauge(*rule, before == m_gauges.end() ? 0 : before->second.gauge.firing_since_ns());
    return rule;
}

Result<rules::ChannelSettings> AlertEvaluator::set(const rules::ChannelsChange& change, const events::OperatorNote& by) {
    const auto known = list();
    if (!known) return known.error();
    rules::ChannelSettings channels = known->channels;
    rules::change(channels, change);
    const auto settings = rules::valid(std::move(channels));
    if (!settings) return settings.error();
    if (settings->webhook != known->channels.webhook && channels::exposes_login(settings->webhook))
        return base::invalid_argument(
            msg("webhook: the login would cross the network unencrypted; use https://, or append #cleartext to the URL"));
    rules::ChannelsChange exact = change;
    if (exact.webhook) exact.webhook = settings->webhook;
    if (exact.mail) exact.mail = settings->mail;
    if (exact.smtp) exact.smtp = settings->smtp;
    if (exact.mail_from) exact.mail_from = settings->mail_from;
    if (auto written = record_change(by, written_change(exact)); !written) return written.error();
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    rules::change(book.channels, exact);
    if (auto kept = keep(std::move(book)); !kept) return kept.error();
    return m_book.channels;
}

Result<> AlertEvaluator::set_threshold(std::uint32_t percent, const events::OperatorNote& by) {
    if (auto allowed = rules::check_failed_requests_percent(percent); !allowed) return allowed;
    if (auto read = list(); !read) return read.error();
    if (auto written = record_change(by, msg("set the threshold for failed requests to %1 %", percent)); !written) return written;
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    book.failed_requests_percent = percent;
    return keep(std::move(book));
}

rules::RequestWindow::Reading AlertEvaluator::read_requests() const { return m_host.requests().read(m_threshold_percent); }

Result<> AlertEvaluator::remove(const std::string& name, const events::OperatorNote& by) {
    if (name == schedule_alert_rule) return acknowledge_schedule(by);
    const auto known = list();
    if (!known) return known.error();
    const auto named = [&name](const auto& one) { return one.name == name; };
    if (std::ranges::none_of(known->rules, [&](const Standing& one) { return named(one.rule); })) {
        if (rules::built_in_name(name).rule || name == events::arrears_alert_rule)
            return base::invalid_argument(
                msg("\"%1\" is built in and cannot be removed; use `indoubtctl silence add` to suppress it", name));
        return base::not_found(msg("alert rule \"%1\" does not exist; `indoubtctl alert-rule list` shows all rules", name));
    }
    if (auto written = record_change(by, msg("remove rule \"%1\"", name)); !written) return written;
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    std::erase_if(book.rules, named);
    if (auto kept = keep(std::move(book)); !kept) return kept;
    const auto gone = m_gauges.find(name);
    if (gone == m_gauges.end()) return base::Ok{};
    if (const std::int64_t since = gone->second.gauge.firing_since_ns(); since != 0) end_alert(name, since, msg("the rule was removed"));
    m_gauges.erase(gone);
    return base::Ok{};
}

Result<Text> AlertEvaluator::test(rules::ChannelKind channel, const std::string& actor) {
    const auto known = list();
    if (!known) return known.error();
    const std::string who = actor.empty() ? "somebody" : actor;
    const events::Alert alert{test_alert_rule, m_host.now_ns(), true, msg("test notification sent by \"%1\"", who), {}};
    if (channel == rules::ChannelKind::window) {
        if (!write(std::make_shared<const events::OperatorNote>(events::note_of(alert)), Repeat::yes))
            return base::unavailable(msg("no node is up to notify the consoles"));
        std::lock_guard lock(m_mutex);
        m_test_since = alert.since_ns;
        m_test_until = alert.since_ns + test_lasts_ns;
    }
    return m_alert_notifier.test(channel, {alert, m_host.facts().shape.name, true});
}

rules::Totals AlertEvaluator::totals() const {
    std::lock_guard lock(m_mutex);
    return m_totals;
}

}  // namespace indoubt::operators
