// SPDX-License-Identifier: GPL-3.0-or-later
// What the page Audit lists: orders of the whole history, in the order that a person has chosen. Made on a worker, and never changed after.
#pragma once
#include <QString>
#include <memory>
#include <set>
#include <vector>

#include "client/api/operator_client.h"
#include "feed/session/session.h"
#include "ui/widgets/column.h"
#include "view/export/csv_tables.h"

namespace indoubt::console::log {

enum class AuditColumn { Time, Person, Action, Payment, Reason, Ticket, Node, Outcome };

struct AuditSort {
    AuditColumn column = AuditColumn::Time;
    bool down = true;  // the newest, or the last of the alphabet, first
    friend bool operator==(const AuditSort&, const AuditSort&) = default;
};

// The list holds one page of this size. Older actions are on further pages.
inline constexpr std::size_t auditPageSize = 50'000;

struct AuditList {
    std::vector<view::GivenOrder> orders;  // the newest first
    std::vector<view::GivenOrder> heads;   // what one press ordered for many payments, as one: their count and money stand for a payment
    std::vector<std::uint32_t> shown;      // places in `orders`, and behind its end in `heads`
    std::set<std::string> opened;          // of these heads the orders are shown, too: auditHeadKey()
    bool more = false;                     // there are older ones
    view::CompleteUntil completeUntil;
};
using AuditListPtr = std::shared_ptr<const AuditList>;

inline bool auditIsHead(const AuditList& list, std::uint32_t place) { return place >= list.orders.size(); }
inline const view::GivenOrder& auditOrderAt(const AuditList& list, std::uint32_t place) {
    return auditIsHead(list, place) ? list.heads[place - list.orders.size()] : list.orders[place];
}
inline std::string auditHeadKey(const view::GivenOrder& head) { return head.press + '\n' + head.action.english(); }

// With an answer of the cluster: it may repeat what `before` has, and then it knows better. `older`: it goes on where that ended.
AuditListPtr auditJoined(const AuditList& before, const client::OrderList& answer, bool older, AuditSort sort);
// The rows that are shown with what `next` says of them now; null: the same.
AuditListPtr auditRefreshed(const AuditList& shown, const AuditList& next);
// How many rows there are of what was ordered after that moment; an open one counts once.
int auditRowsAfter(const AuditList& list, std::int64_t hlc);
AuditListPtr auditOpened(const AuditList& list, const std::set<std::string>& heads, AuditSort sort);  // with these heads open, no other

struct AuditLook {
    feed::Zone zone{};
    bool unmasked = true;
    std::int64_t now_ns = 0;  // of another year than this one a time names its own
};
// Any thread.
using AuditColumns = QList<widgets::TextColumn<view::GivenOrder, AuditLook>>;
AuditColumns auditColumns();
// As a table for spreadsheets has them.
view::CsvCells auditHeads();
view::CsvCells auditCells(const AuditColumns& columns, const view::GivenOrder& order, const AuditLook& look);

}  // namespace indoubt::console::log
