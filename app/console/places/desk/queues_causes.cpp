// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that wait for one cause, as one selection: those of when it was chosen, until somebody takes in the others.
#include <algorithm>
#include <unordered_set>

#include "feed/actions/may_order.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/cause_words.h"
#include "feed/text/wording.h"
#include "places/desk/causes_box.h"
#include "places/desk/queues_pane.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"

namespace indoubt::console::desk {

void QueuesPane::openCause(const QString& key) {
    const auto causes = m_context.feed->causes();
    const auto cause = std::find_if(causes.begin(), causes.end(), [&](const view::Cause& one) { return feed::keyOf(one) == key; });
    if (cause == causes.end()) return m_context.navigator->say(tr("Nothing waits for this cause any more."));
    forgetMany();
    if (cause->kind == view::Cause::Kind::rule) {  // it counts payments by a filter, and holds none of them up
        setFilter(feed::filterOf(m_context, key));
        m_table->setFocus(Qt::OtherFocusReason);  // the causes give way to the search, which would take it
        m_together = m_filter->text().trimmed();
        return chooseFound();
    }
    list(key);
    const auto payments = feed::paymentsOf(m_context, key);
    if (!payments.empty())
        m_context.selection->selectPayment(payments.front());
    else
        chooseFirst();
    if (payments.size() < 2) return;
    chooseMany(payments);
    m_togetherOf = key;
}

std::size_t QueuesPane::moreWait() const {
    if (m_togetherOf.isEmpty()) return 0;
    const std::unordered_set<base::Xid, base::IdHash> many(m_many.begin(), m_many.end());
    const auto payments = feed::paymentsOf(m_context, m_togetherOf);
    return static_cast<std::size_t>(std::count_if(payments.begin(), payments.end(), [&](const auto& xid) { return !many.contains(xid); }));
}

void QueuesPane::goOnWith(std::vector<base::Xid> payments, const QString& togetherOf) {
    applyFilter(m_filter->text());  // the field tells of it later, and a search that is new takes the place of what is chosen
    if (!togetherOf.isEmpty()) list(togetherOf);
    chooseMany(std::move(payments));
    m_togetherOf = togetherOf;
}

void QueuesPane::listCauses() {
    if (looksFor()) open(m_model->queue());  // they stand where the search has taken their place
    m_causes->list();
}

QString QueuesPane::whyNoCause() const {
    if (!m_context.feed->causes().empty()) return {};
    const QString notKnown = m_context.feed->notKnownThen();
    return notKnown.isEmpty() ? tr("nothing is stuck") : feed::insideSentence(notKnown);
}

}  // namespace indoubt::console::desk
