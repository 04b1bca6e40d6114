// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/alerts.h"

#include <algorithm>
#include <limits>

#include "events/alert_names.h"
#include "events/notes.h"
#include "view/fold/cause_text.h"

namespace indoubt::report {

namespace {

// The rows of an older service do not say since when an alert fires, and several records may repeat one alert. Its record has the time.
events::Alert alert_of(client::OperatorClient& client, const view::GivenOrder& order) {
    events::Alert alert = order.facts.alert;
    if (alert.since_ns != 0) return alert;
    const auto records = client.records(order.node, order.lsn, 1);
    const events::Record* record = records && !records->empty() ? records->front().record() : nullptr;
    if (const auto* recorded = record && record->order ? events::alert_of(*record->order) : nullptr) return *recorded;
    alert.since_ns = order.hlc;
    return alert;
}

void add_alert(std::vector<PastCause>& all, const events::Alert& alert) {
    const auto is_it = [&](const PastCause& one) { return one.cause.rule == alert.rule && one.since_hlc == alert.since_ns; };
    if (alert.rule == events::test_alert_rule || std::any_of(all.begin(), all.end(), is_it)) return;  // somebody tried whether they arrive
    PastCause one;
    one.cause.kind = view::Cause::Kind::rule;
    one.cause.since_hlc = one.since_hlc = alert.since_ns;
    one.cause.rule = alert.rule;
    one.cause.said = alert.text;
    one.cause.filter = alert.filter;
    one.text = view::text({}, one.cause);
    all.push_back(std::move(one));
}

// `orders`: newest first.
void end_alerts(std::vector<PastCause>& all, const std::vector<view::GivenOrder>& orders) {
    for (PastCause& one : all)
        for (std::size_t i = orders.size(); i-- > 0 && one.until_hlc == 0;) {
            const events::NoteFacts& facts = orders[i].facts;
            const bool resolves = facts.kind == events::NoteKind::alert && !facts.alert.firing && facts.alert.rule == one.cause.rule;
            if (resolves && orders[i].hlc >= one.since_hlc) one.until_hlc = orders[i].hlc;
        }
}

}  // namespace

std::vector<PastCause> alerts_in(client::OperatorClient& client, const view::View& before, const client::OrderList& given, Span span,
                                 std::int64_t now_hlc) {
    const auto alerts_between = [&](std::int64_t from_hlc, std::int64_t until_hlc) {
        client::OrderQuestion question;
        question.filter = "alert";
        question.limit = std::numeric_limits<std::size_t>::max();
        question.from_hlc = from_hlc;
        question.until_hlc = until_hlc;
        auto found = client.orders(question);
        return found ? std::move(found->orders) : std::vector<view::GivenOrder>();
    };
    const auto orders = given.more ? alerts_between(span.from_hlc, span.until_hlc + 1) : given.orders;
    std::vector<PastCause> all;
    for (const view::AlertRow& row : before.alerts())
        if (const auto alert = events::alert_of(*row.record->order)) add_alert(all, *alert);
    for (std::size_t i = orders.size(); i-- > 0;)
        if (orders[i].facts.kind == events::NoteKind::alert && orders[i].facts.alert.firing) add_alert(all, alert_of(client, orders[i]));
    end_alerts(all, orders);
    const bool firing = std::any_of(all.begin(), all.end(), [](const PastCause& one) { return one.until_hlc == 0; });
    if (firing && span.until_hlc < now_hlc) end_alerts(all, alerts_between(span.until_hlc + 1, 0));
    return all;
}

}  // namespace indoubt::report
