// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/alerts.h"

#include <map>
#include <string>
#include <utility>

#include "events/alert_names.h"
#include "events/notes.h"
#include "view/fold/causes/cause_text.h"
#include "view/summary/past_cause.h"

namespace indoubt::summary {

base::Result<std::vector<CauseTotal>> alerts_in(Source& source, Span span, const std::function<bool(const events::Alert&)>& wanted) {
    // A rule and a start time identify an alert, which several records may repeat. The records come newest first.
    std::map<std::pair<std::string, std::int64_t>, CauseTotal> found;
    struct Later {
        std::int64_t since_ns = 0, resolved_hlc = 0;  // of the rule's next record; resolved 0: it is still firing
    };
    std::map<std::string, Later> rules;
    const auto read = source.alerts([&](const events::Event& event) {
        const auto* alert = event.record() && event.record()->order ? events::alert_of(*event.record()->order) : nullptr;
        if (!alert || alert->rule == events::test_alert_rule || !wanted(*alert)) return;
        Later& later = rules[alert->rule];
        if (!alert->firing) {
            later = {alert->since_ns, event.hlc};
            return;
        }
        // An alert whose end was not logged has ended by the time its rule fires again.
        later = {alert->since_ns, later.since_ns > alert->since_ns ? later.since_ns : later.resolved_hlc};
        view::Cause cause;
        cause.kind = view::Cause::Kind::rule;
        cause.since_hlc = alert->since_ns;
        cause.rule = alert->rule;
        cause.said = alert->text;
        cause.filter = alert->filter;
        CauseTotal one = total_of(cause, view::text({}, cause), later.resolved_hlc);
        found.erase({alert->rule, alert->since_ns});
        if (one.meets(span.from_hlc, span.until_hlc)) found.emplace(std::pair(alert->rule, alert->since_ns), std::move(one));
    });
    if (!read) return read.error();
    std::vector<CauseTotal> all;
    all.reserve(found.size());
    for (auto& [key, one] : found) all.push_back(std::move(one));
    return all;
}

}  // namespace indoubt::summary
