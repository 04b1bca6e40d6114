// SPDX-License-Identifier: GPL-3.0-or-later
// The part of AlertEvaluator that stores silences and acknowledgements. Each change is written to the audit log first.
#include <algorithm>

#include "base/duration_text.h"
#include "events/alert_names.h"
#include "service/alerts/accepted_loss.h"
#include "service/alerts/alert_evaluator.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

std::vector<rules::Silence> AlertEvaluator::active_silences() const {
    auto silences = m_book.silences;
    std::erase_if(silences, [now = m_host.now_ns()](const rules::Silence& silence) { return silence.until_ns <= now; });
    return silences;
}

// A misspelled name would silence nothing, so it is rejected.
Result<> AlertEvaluator::check_silence_target(const std::string& alert) const {
    if (alert == rules::all_alerts || alert == events::schedule_alert_rule || alert == events::arrears_alert_rule ||
        alert == events::approval_alert_rule || events::is_subscription_alert(alert) || m_gauges.contains(alert))
        return base::Ok{};
    const auto name = rules::built_in_name(alert);
    if (!name.rule) return base::not_found(msg("alert rule \"%1\" does not exist; `indoubtctl alert-rule list` shows all rules", alert));
    if (name.node().empty() || m_host.hub().with_view([&](const view::View& view) { return view.node(name.node()) != nullptr; }))
        return base::Ok{};
    return base::not_found(msg("cannot silence \"%1\": the cluster has no node %2", alert, name.node().name()));
}

Result<rules::Silence> AlertEvaluator::add_silence(const std::string& alert, std::int64_t duration_s, const events::OperatorNote& by) {
    if (auto size = fits("alert", alert, base::limits::text_bytes_max); !size) return size.error();
    if (duration_s < 1 || duration_s > rules::silence_days_max * 24 * 3600)
        return base::invalid_argument(msg("a silence must last between 1 second and %1 days", rules::silence_days_max));
    if (by.reason.english().find_first_not_of(" \t\r\n") == std::string::npos)
        return base::invalid_argument(msg("a silence requires a reason"));
    auto known = list();
    if (!known) return known.error();
    const auto replaced = [&](const rules::Silence& silence) { return silence.alert == alert; };
    if (known->silences.size() >= rules::silences_max && std::ranges::none_of(known->silences, replaced))
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("the limit of %1 silences is reached; remove one first", rules::silences_max)};
    {
        std::lock_guard lock(m_mutex);
        if (auto exists = check_silence_target(alert); !exists) return exists.error();
    }
    const std::int64_t duration_ns = duration_s * 1'000'000'000;
    if (auto written = record_change(by, msg("silence alert \"%1\" for %2", alert, base::exact_duration_text(duration_ns))); !written)
        return written.error();
    const std::int64_t now = m_host.now_ns();
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    book.silences = active_silences();
    std::erase_if(book.silences, replaced);
    book.silences.push_back({alert, now, now + duration_ns, by.actor, by.reason.english()});
    if (auto kept = keep(std::move(book)); !kept) return kept.error();
    return m_book.silences.back();
}

Result<> AlertEvaluator::remove_silence(const std::string& alert, const events::OperatorNote& by) {
    if (auto size = fits("alert", alert, base::limits::text_bytes_max); !size) return size.error();
    const auto known = list();
    if (!known) return known.error();
    const auto named = [&](const rules::Silence& silence) { return silence.alert == alert; };
    if (std::ranges::none_of(known->silences, named))
        return base::not_found(msg("there is no silence for \"%1\"; `indoubtctl silence list` shows all silences", alert));
    if (auto written = record_change(by, msg("end the silence of alert \"%1\"", alert)); !written) return written;
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    std::erase_if(book.silences, named);
    return keep(std::move(book));
}

Result<rules::Acknowledgement> AlertEvaluator::acknowledge(const std::string& alert, const events::OperatorNote& by) {
    if (auto size = fits("alert", alert, base::limits::text_bytes_max); !size) return size.error();
    Hub& hub = m_host.hub();
    hub.refresh();
    const std::int64_t watermark = hub.watermark();
    const view::View view = hub.snapshot();
    const std::int64_t now = std::max(watermark, view.last_hlc());
    const auto causes = view.causes(now);
    const auto cause = std::ranges::find_if(
        causes, [&](const view::Cause& one) { return alert == one.id() || alert == one.place() || alert == rules::alert_name(one); });
    if (const auto name = rules::built_in_name(alert); cause == causes.end() && name.rule != nullptr && name.subject.empty())
        return base::not_found(msg("the rule \"%1\" has one alert per subject; `indoubtctl alerts` shows their names", alert));
    if (cause == causes.end()) return base::not_found(msg("the alert \"%1\" is not firing", alert));
    rules::Acknowledgement acknowledgement{cause->place(), std::max(now, cause->since_hlc), by.actor, by.reason.english()};
    if (cause->rule == events::schedule_alert_rule) {
        if (auto resolved = acknowledge_schedule(by); !resolved) return resolved.error();
        return acknowledgement;
    }
    if (is_accepted_loss_alert(cause->rule)) {
        const auto audit = [&] { return record(by, msg("acknowledge alert \"%1\"", cause->rule)); };
        if (auto resolved = acknowledge_accepted_loss(m_host, cause->rule, by.reason, audit); !resolved) return resolved.error();
        return acknowledgement;
    }
    if (auto readable = list(); !readable) return readable.error();
    if (auto written = record_change(by, msg("acknowledge alert \"%1\"", rules::alert_name(*cause))); !written) return written.error();
    std::lock_guard lock(m_mutex);
    rules::Book book = m_book;
    std::erase_if(book.acknowledgements, [&](const rules::Acknowledgement& one) { return one.cause == acknowledgement.cause; });
    if (book.acknowledgements.size() >= rules::acknowledgements_max) book.acknowledgements.erase(book.acknowledgements.begin());
    book.acknowledgements.push_back(acknowledgement);
    if (auto kept = keep(std::move(book)); !kept) return kept.error();
    return acknowledgement;
}

}  // namespace indoubt::operators
