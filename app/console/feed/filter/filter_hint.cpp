// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/filter_hint.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/queries/payment_source.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

static view::Scope scopeOf(Counted counted) { return counted == Counted::WholePayments ? view::Scope::payments : view::Scope::attempts; }

QString FilterHint::of(const QString& filter) {
    if (filter == m_filter) return m_words;
    m_scan.request_stop();
    m_filter = filter;
    m_words.clear();
    const auto compiled = compilePaymentFilter(filter, m_context, scopeOf(m_counted));
    if (!compiled.ok || compiled.filter.conjuncts().size() < 2) return m_words;
    if (m_counted != Counted::Events)
        countPayments(compiled.filter);
    else
        countEvents(compiled.filter);
    return m_words;
}

void FilterHint::countPayments(const view::Filter& filter) {
    m_scan = {};
    const auto stop = m_scan.get_token();
    const PaymentSource source(m_context, {}, {}, false, scopeOf(m_counted));
    const auto work = [source, filter, stop](client::OperatorClient* client) -> base::Result<view::FilterRemoval> {
        bool exact = true;
        const auto most = view::removes_most(filter, [&](const view::Filter& part) -> std::size_t {
            const auto answer = source.withFilter(part.to_text()).page(client, {}, 0, stop);
            exact = exact && answer && answer->matched && source.incompleteText(answer->complete_until).isEmpty();
            return answer ? answer->matched.value_or(0) : 0;
        });
        return exact ? most : view::FilterRemoval{};
    };
    source.run(*m_context.executor, this, work, [this, stop](const base::Result<view::FilterRemoval>& most) {
        if (most && !stop.stop_requested()) take(*most);
    });
}

void FilterHint::countEvents(const view::Filter& filter) {
    const Feed& feed = *m_context.feed;
    const Session& session = *m_context.session;
    auto look = [filter, shown = feed.view(), rows = feed.rows(), events = static_cast<std::size_t>(feed.shownEvents()),
                 now = feed.nowHlc(), zone = clockOf(session.zone()), actor = session.actor(),
                 watched = session.watched()](const std::stop_token& stop, const auto& tell) {
        tell(view::removes_most(filter, [&](const view::Filter& part) {
            view::EventMatcher matcher(part, rows, {&shown, now, zone, actor, watched.get()});
            std::size_t count = 0;
            rows.scan(0, std::min(events, rows.size()), [&](std::size_t, view::RowId id, const view::EventRow& row) {
                count += matcher.matches(id, row) ? 1U : 0U;
                return !stop.stop_requested();
            });
            return count;
        }));
    };
    m_scan = m_context.executor->scan<view::FilterRemoval>(this, std::move(look), [this](const view::FilterRemoval& most) { take(most); });
}

void FilterHint::take(const view::FilterRemoval& most) {
    if (most.matches == 0) return;
    m_words = QCoreApplication::translate("Filter", "Remove %1 to get the most matches (%2).").arg(qs(most.term), countText(most.matches));
    emit changed();
}

}  // namespace indoubt::console::feed
