// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/payment_list.h"

#include <algorithm>
#include <utility>

#include "base/time_zone.h"
#include "service/host/host.h"
#include "view/filter/lookups.h"
#include "view/fold/written_time.h"

namespace indoubt::operators {
namespace {

// Open payments grow older between two pages, so a token that names one must advance with them. The age of a finished payment changes only
// by a disk sync when it moves to the file, and its token must stay, because many other payments lie within that difference.
std::int64_t current_age(const view::Transaction& payment, std::int64_t listed_age_ns, std::int64_t now_hlc) {
    constexpr std::int64_t disk_sync_max_ns = 1'000'000'000;
    const std::int64_t age_ns = payment.age_ns(now_hlc);
    return payment.open() || age_ns - disk_sync_max_ns > listed_age_ns ? age_ns : listed_age_ns;
}

}  // namespace

PaymentList::PaymentList(HistoryReading reading, ListQuery query) : m_reading(std::move(reading)), m_query(std::move(query)) {}

Result<PaymentList> PaymentList::open(Host& host, ListQuery query, const read_model::Cancelled& cancelled) {
    const bool whole = query.scope == view::Scope::payments;
    auto reading = host.history().read(whole ? PaymentHistory::Needs::actions : PaymentHistory::Needs::payments, cancelled);
    if (!reading) return reading.error();
    const view::Scope listed = view::names_past_rejections(query.filter) ? view::Scope::rows
                               : view::names_attempt(query.filter)       ? view::Scope::attempts
                                                                         : query.scope;
    if (whole)
        if (auto grouped = reading->group(listed); !grouped) return grouped.error();
    PaymentList list(std::move(reading).value(), std::move(query));
    ListQuery& own = list.m_query;
    if (own.after && own.order.field == view::SortField::age) {
        const auto last = list.m_reading.find(own.after->xid);
        if (!last) return last.error();
        if (*last) own.after->number = current_age(**last, own.after->number, list.now_hlc());
    }
    if (own.below.empty()) return list;
    const auto edge = list.m_reading.find(own.below);
    if (!edge) return edge.error();
    if (!*edge) return list;  // scan() then compares XIDs
    if (!own.after) own.after = view::key_of(**edge, own.order.field, list.context());
    own.below = {};
    return list;
}

// Clients write times as instants, so the zone is only a default.
view::FilterContext PaymentList::context() const {
    return {&m_reading.view(), m_reading.now_hlc(), base::business_offset, m_query.actor, &m_query.watched};
}

Result<> PaymentList::scan(std::uint64_t limit, const read_model::VisitPayment& visit) {
    const view::PaymentQuery query{m_query.filter, context(), m_query.order, m_query.after};
    if (m_query.below.empty()) return m_reading.scan(query, std::min(limit, read_model::no_limit), visit);
    return m_reading.scan(query, read_model::no_limit, [&](view::TransactionPtr payment) {
        return !(payment->xid < m_query.below) || (visit(std::move(payment)) && --limit > 0);
    });
}

Result<std::string> PaymentList::page(std::uint64_t limit, const read_model::VisitPayment& add) {
    view::TransactionPtr last;
    std::uint64_t rows = 0;
    bool full = false;
    std::string next;
    // One more row shows whether another page follows.
    const auto scanned = scan(std::min(limit, read_model::no_limit) + 1, [&](view::TransactionPtr payment) {
        if (full) {
            next = view::page_token(view::key_of(*last, m_query.order.field, context()));
            return false;
        }
        last = std::move(payment);
        full = !add(last) || ++rows >= limit;
        return true;
    });
    if (!scanned) return scanned.error();
    return next;
}

Result<std::uint64_t> PaymentList::total() { return m_reading.count(m_query.filter, context()); }

}  // namespace indoubt::operators
