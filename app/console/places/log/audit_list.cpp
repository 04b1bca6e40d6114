// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/audit_list.h"

#include <QCoreApplication>
#include <QStringList>
#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "events/display_text.h"
#include "events/event.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"
#include "view/audit/bulk_actions.h"
#include "view/audit/order_result.h"
#include "view/filter/order_filter.h"
#include "view/fold/written_time.h"

namespace indoubt::console::log {

using feed::qs;

namespace {

struct Audit {
    Q_DECLARE_TR_FUNCTIONS(Audit)
};

bool newerOrder(const view::GivenOrder& a, const view::GivenOrder& b) {
    return a.hlc != b.hlc ? a.hlc > b.hlc : a.node != b.node ? b.node < a.node : a.lsn > b.lsn;
}

std::string auditKey(const view::GivenOrder& order, AuditColumn column) {
    switch (column) {
        case AuditColumn::Person:
            return order.actor;
        case AuditColumn::Action:
            return events::display_text(order.action);
        case AuditColumn::Payment:
            return order.payment.empty() ? order.account : order.payment;
        case AuditColumn::Reason:
            return events::display_text(order.reason);
        case AuditColumn::Ticket:
            return order.ticket;
        default:
            return events::display_text(view::as_status(view::shown_result(order)));
    }
}

// The first action supplies the user, the time, the kind and the reason.
view::GivenOrder headOf(const view::BulkAction& press, const view::GivenOrder& first) {
    view::GivenOrder head = first;
    head.node = {};
    head.xid = {};
    std::map<base::Currency, std::int64_t> money;
    for (const base::Amount& amount : press.money) money[amount.currency] = amount.minor;
    const QString listed = feed::countText(press.payments), sum = feed::amountsText(money);
    head.payment = (press.all > press.payments ? Audit::tr("%1 payments, %2 listed: %3").arg(feed::countText(press.all), listed, sum)
                                               : Audit::tr("%1 payments, %2").arg(listed, sum))
                       .toStdString();
    if (press.results.size() == 1) return head;
    QStringList results;
    for (const auto& [result, count] : press.results) results << Audit::tr("%1: %2").arg(feed::localized(result), feed::countText(count));
    head.result = base::verbatim(feed::listed(results).toStdString());
    return head;
}

view::GivenOrder headAgain(const view::GivenOrder& head, const std::vector<view::GivenOrder>& orders) {
    std::vector<view::GivenOrder> its;
    std::copy_if(orders.begin(), orders.end(), std::back_inserter(its),
                 [&](const view::GivenOrder& order) { return order.press == head.press && order.action == head.action; });
    return headOf(view::bulk_actions_in(its).front(), its.front());
}

void putAuditInOrder(AuditList& list, AuditSort sort) {
    struct Row {
        std::uint32_t place;
        const std::vector<std::uint32_t>* orders;  // null: the row is a single action
    };
    const std::vector<view::BulkAction> bulk_actions = view::bulk_actions_in(list.orders);
    std::vector<Row> rows;
    list.heads.clear();
    for (const view::BulkAction& press : bulk_actions) {
        if (press.payments == 0) {
            rows.push_back({press.orders.front(), nullptr});
            continue;
        }
        rows.push_back({static_cast<std::uint32_t>(list.orders.size() + list.heads.size()), &press.orders});
        list.heads.push_back(headOf(press, list.orders[press.orders.front()]));
    }
    std::vector<std::string> keys(list.orders.size() + list.heads.size());
    if (sort.column != AuditColumn::Time && sort.column != AuditColumn::Node)
        for (const Row& row : rows) keys[row.place] = auditKey(auditOrderAt(list, row.place), sort.column);
    const auto less = [&](const Row& a, const Row& b) {
        if (sort.column != AuditColumn::Node) return keys[a.place] < keys[b.place];
        return view::node_of(auditOrderAt(list, a.place)) < view::node_of(auditOrderAt(list, b.place));
    };
    if (sort.column != AuditColumn::Time)  // among equal rows, the newest stays first
        std::stable_sort(rows.begin(), rows.end(), [&](const Row& a, const Row& b) { return sort.down ? less(b, a) : less(a, b); });
    else if (!sort.down)
        std::reverse(rows.begin(), rows.end());
    list.sort = sort;
    list.shown.clear();
    for (const Row& row : rows) {
        list.shown.push_back(row.place);
        if (row.orders && list.opened.contains(auditHeadKey(auditOrderAt(list, row.place))))
            list.shown.insert(list.shown.end(), row.orders->begin(), row.orders->end());
    }
}

}  // namespace

AuditListPtr auditJoined(const AuditList& before, const client::OrderList& answer, bool older, AuditSort sort) {
    auto list = std::make_shared<AuditList>();
    // If there is a gap between the answer and the previous list, the list restarts from the answer.
    const bool gap = !older && answer.more && !answer.orders.empty() && !before.orders.empty() &&
                     newerOrder(answer.orders.back(), before.orders.front());
    const bool anew = gap || before.orders.empty();
    list->more = older || anew ? answer.more : before.more;
    list->completeUntil = anew ? answer.complete_until : view::earlier_of(before.completeUntil, answer.complete_until);
    list->opened = before.opened;
    std::set<std::pair<base::NodeId, std::uint64_t>> known;
    for (const auto& order : answer.orders) known.insert({order.node, order.lsn});
    list->orders = answer.orders;
    if (!anew)
        for (const auto& order : before.orders)
            if (!known.contains({order.node, order.lsn})) list->orders.push_back(order);
    std::sort(list->orders.begin(), list->orders.end(), newerOrder);
    if (list->orders.size() > auditPageSize) {
        list->orders.resize(auditPageSize);
        list->more = true;
    }
    putAuditInOrder(*list, sort);
    return list;
}

AuditListPtr auditRefreshed(const AuditList& shown, const AuditList& next) {
    constexpr std::size_t newest = 200;  // older ones finished long ago
    std::shared_ptr<AuditList> now;
    std::set<std::string> changed;  // group rows, which summarise the states of their payments
    for (std::size_t i = 0; i < std::min(newest, next.orders.size()); ++i) {
        const view::GivenOrder& reported = next.orders[i];
        const auto at = std::lower_bound(shown.orders.begin(), shown.orders.end(), reported, newerOrder);
        if (at == shown.orders.end() || newerOrder(reported, *at) || (at->outcome == reported.outcome && at->result == reported.result))
            continue;
        if (!now) now = std::make_shared<AuditList>(shown);
        now->orders[static_cast<std::size_t>(at - shown.orders.begin())] = reported;
        if (!reported.press.empty()) changed.insert(auditHeadKey(reported));
    }
    if (now && !changed.empty())
        for (view::GivenOrder& head : now->heads)
            if (changed.contains(auditHeadKey(head))) head = headAgain(head, now->orders);
    return now;
}

int auditRowsAfter(const AuditList& list, std::int64_t hlc) {
    std::set<std::string> heads, counted;
    for (const auto& head : list.heads) heads.insert(auditHeadKey(head));
    int rows = 0;
    for (const auto& order : list.orders) {
        if (order.hlc <= hlc) break;
        const std::string key = auditHeadKey(order);
        if (order.press.empty() || !heads.contains(key) || counted.insert(key).second) ++rows;
    }
    return rows;
}

AuditListPtr auditOpened(const AuditList& before, const std::set<std::string>& heads, AuditSort sort) {
    auto list = std::make_shared<AuditList>(before);
    list->opened = heads;
    putAuditInOrder(*list, sort);
    return list;
}

AuditColumns auditColumns() {
    using Order = view::GivenOrder;
    using widgets::Tone;
    constexpr auto left = Qt::AlignLeft;
    const auto payment = [](const Order& order, const AuditLook& look) {
        if (!order.payment.empty() && (order.xid.empty() || !feed::isGeneratedKey(order.payment))) return qs(order.payment);
        if (!order.xid.empty()) return qs(order.xid.short_text());
        return look.unmasked ? qs(order.account) : qs(events::mask_account(order.account));
    };
    return {{{"time", Audit::tr("time"), 146, left, Tone::Muted},
             [](const Order& order, const AuditLook& look) { return feed::datedText(order.hlc, look.zone); }},
            {{"person", Audit::tr("user"), 136, left, Tone::Text, false, true},
             [](const Order& order, const AuditLook&) { return feed::actorText(order.facts, order.actor); }},
            {{"action", Audit::tr("action"), 150, left, Tone::Text, false, true},
             [](const Order& order, const AuditLook&) { return feed::localized(order.action); }},
            {{"payment", Audit::tr("payment"), 110, left, Tone::Text, false, true}, payment},
            {{"reason", Audit::tr("reason"), -1},
             [](const Order& order, const AuditLook& look) {
                 QString reason = feed::reasonText(order.facts, order.reason);
                 if (order.look_again_ns <= 0) return reason;
                 const QString again = Audit::tr("reminder %1").arg(feed::datedText(order.look_again_ns, look.zone));
                 return reason.isEmpty() ? again : Audit::tr("%1; %2").arg(reason, again);
             }},
            {{"ticket", Audit::tr("ticket"), 56, left, Tone::Text, false, true},
             [](const Order& order, const AuditLook&) { return qs(order.ticket); }},
            {{"node", Audit::tr("node"), 52}, [](const Order& order, const AuditLook&) { return qs(view::node_of(order).name()); }},
            {{"outcome", Audit::tr("outcome"), 90, left, Tone::Muted, false, true}, [](const Order& order, const AuditLook&) {
                 // The reported outcome of opening several accounts only repeats the action.
                 const Text result = view::as_status(view::shown_result(order));
                 return result == "several accounts" ? Audit::tr("done") : feed::localized(result);
             }}};
}

view::CsvCells auditHeads() {
    view::CsvCells cells;
    for (const auto& column : auditColumns()) cells.emplace_back(column.title.toStdString());
    cells.at(1) = Audit::tr("person").toStdString();  // the name that earlier versions export
    cells.emplace_back("xid");
    return cells;
}

view::CsvCells auditCells(const AuditColumns& columns, const view::GivenOrder& order, const AuditLook& look) {
    view::CsvCells cells{base::csv_time(view::utc_text(order.hlc))};  // UTC, because a file is read on another day and in another zone
    for (qsizetype i = 1; i < columns.size(); ++i) cells.emplace_back(widgets::withoutIsolates(columns[i].text(order, look)).toStdString());
    cells.emplace_back(order.xid.empty() ? std::string() : order.xid.text());
    return cells;
}

}  // namespace indoubt::console::log
