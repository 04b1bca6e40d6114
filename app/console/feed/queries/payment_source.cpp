// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/payment_source.h"

#include <QDateTime>
#include <algorithm>

#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/filter/filter.h"
#include "view/filter/lookups.h"
#include "view/queries/payment_rows.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::feed {

PaymentSource::PaymentSource(const Context& context, const QString& filter, view::PaymentOrder order, bool fromView, view::Scope scope)
    : m_filter(filter.toStdString()),
      m_actor(context.session->actor()),
      m_order(order),
      m_scope(scope),
      m_watched(context.session->watched()),
      m_zone(clockOf(context.session->zone())),
      m_nowHlc(context.feed->nowHlc()) {
    const Feed& feed = *context.feed;
    if (!fromView && !feed.isPast() && context.executor->hasClient()) return;
    m_view = feed.view();
    m_partOfHistory = feed.view().dropped() > 0 || feed.hasOlder() || feed.partly() || (feed.outOfTouch() && !feed.isPast());
    if (!feed.isPast() || fromView || scope != view::Scope::payments || !feed.connected() || !context.executor->hasClient()) return;
    m_rejections = std::make_shared<Rejections>();
    if (m_partOfHistory) m_rejections->fromHlc = feed.isFar() ? feed.stretch().fromHlc : feed.windowHlc();
}

PaymentSource PaymentSource::withFilter(std::string filter) const {
    PaymentSource other = *this;
    other.m_filter = std::move(filter);
    return other;
}

client::PageRequest PaymentSource::request() const {
    constexpr std::int64_t ns_per_ms = 1'000'000;
    client::PageRequest asked;
    asked.filter = view::filter_in_utc(m_filter, m_zone, QDateTime::currentMSecsSinceEpoch() * ns_per_ms);
    asked.order = m_order;
    asked.actor = m_actor;
    asked.scope = m_scope;
    asked.watched.assign(m_watched->begin(), m_watched->end());
    return asked;
}

view::FilterContext PaymentSource::filterContext() const {
    return {m_view ? &*m_view : nullptr, m_nowHlc, m_zone, m_actor, m_watched.get()};
}

// A rejected payment may have been submitted again since, so the rows are grouped as they were at that time.
void PaymentSource::addRejections(client::OperatorClient& client, std::vector<view::TransactionPtr>& rows,
                                  const std::stop_token& stop) const {
    constexpr std::size_t page_rows = 1000, pages_max = 10;
    client::PageRequest asked;
    asked.filter = "state:was-rejected";
    asked.scope = view::Scope::payments;
    asked.wanted = client::PageRequest::Wanted::rows;
    asked.limit = page_rows;
    asked.from = view::page_token({false, {}, m_nowHlc + 1, base::Xid(view::request_issuer, 1, 1)});
    const std::size_t before = rows.size();
    for (std::size_t pages = 0; !asked.from.empty() && pages < pages_max; ++pages) {
        const auto page = client.page(asked, stop);
        if (!page) break;
        asked.from = page->next;
        for (const view::TransactionPtr& row : page->transactions) {
            if (row->begun_hlc < m_rejections->fromHlc)
                asked.from.clear();
            else if (row->stored && row->stored->outage && row->begun_hlc <= m_nowHlc)
                rows.push_back(row);
        }
    }
    m_rejections->incomplete = !asked.from.empty();
    if (rows.size() == before) return;
    rows = view::regroup(rows, {[](const std::string&) { return false; }, [](const std::string&) { return view::Rows(); }}).value().rows;
}

base::Result<std::vector<view::TransactionPtr>> PaymentSource::selectLocally(client::OperatorClient* client, const std::string& from,
                                                                             const std::stop_token& stop) const {
    const auto filter = view::Filter::parse(m_filter, m_scope);
    if (!filter) return filter.error();
    if (!m_view) return base::unavailable(msg("not connected to a cluster"));
    std::vector<view::TransactionPtr> payments;
    if (m_scope == view::Scope::payments && !view::names_attempt(*filter)) {
        payments = view::rows_of_payments(*m_view);
        if (m_rejections && client != nullptr) addRejections(*client, payments, stop);
        std::erase_if(payments, [](const view::TransactionPtr& row) { return view::is_superseded(*row); });
    } else {
        payments.reserve(m_view->size());
        for (std::size_t i = 0; i < m_view->size(); ++i) payments.push_back(m_view->find(m_view->at(i).xid));
    }
    return view::select(payments, {*filter, filterContext(), m_order, view::key_of_token(from)});
}

base::Result<client::TransactionList> PaymentSource::page(client::OperatorClient* client, const std::string& from, std::size_t limit,
                                                          const std::stop_token& stop) const {
    if (!local() && client != nullptr) {
        client::PageRequest asked = request();
        asked.from = from;
        asked.limit = std::max<std::size_t>(limit, 1);
        asked.wanted = limit == 0 ? client::PageRequest::Wanted::total : client::PageRequest::Wanted::rows;
        return client->page(asked, stop);
    }
    if (stop.stop_requested()) return client::TransactionList{};
    const auto found = selectLocally(client, from, stop);
    if (!found) return found.error();
    client::TransactionList list;
    if (limit == 0) list.matched = found->size();
    list.transactions.assign(found->begin(), found->begin() + static_cast<std::ptrdiff_t>(std::min(limit, found->size())));
    if (limit > 0 && found->size() > limit)
        list.next = view::page_token(view::key_of(*list.transactions.back(), m_order.field, filterContext()));
    return list;
}

base::Result<client::TransactionList> PaymentSource::all(client::OperatorClient* client, const client::TakePayments& take,
                                                         const std::stop_token& stop) const {
    if (!local() && client != nullptr) return client->export_payments(request(), take, stop);
    const auto found = selectLocally(client, {}, stop);
    if (!found) return found.error();
    take(*found);
    client::TransactionList list;
    list.matched = found->size();
    return list;
}

QString PaymentSource::incompleteText(const view::CompleteUntil& bound) const {
    if (m_partOfHistory) return tr("Only the payments in the console's memory are included; others may match.");
    if (m_rejections && m_rejections->incomplete) return tr("Some rejected payments could not be loaded.");
    return localized(view::incomplete_text(bound, m_zone));
}

}  // namespace indoubt::console::feed
