// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of the Audit page: operator actions from the whole history, in the chosen sort order. Built on a worker and immutable
// afterwards.
#pragma once
#include <QString>
#include <memory>
#include <set>
#include <vector>

#include "client/api/replies.h"
#include "feed/session/session.h"
#include "ui/widgets/column.h"
#include "view/export/csv_tables.h"

namespace indoubt::console::log {

enum class AuditColumn { Time, Person, Action, Payment, Reason, Ticket, Node, Outcome };

struct AuditSort {
    AuditColumn column = AuditColumn::Time;
    bool down = true;  // descending
    friend bool operator==(const AuditSort&, const AuditSort&) = default;
};

// The list holds one page of this size. Older actions are on further pages.
inline constexpr std::size_t auditPageSize = 50'000;

struct AuditList {
    std::vector<view::GivenOrder> orders;  // the newest first
    std::vector<view::GivenOrder> heads;   // one group row per bulk action; its count and sum replace the payment
    std::vector<std::uint32_t> shown;      // indices into `orders`, continuing past its end into `heads`
    std::set<std::string> opened;          // the expanded group rows, by auditHeadKey()
    AuditSort sort;                        // the order of `shown`
    bool more = false;                     // there are older ones
    view::CompleteUntil completeUntil;
};
using AuditListPtr = std::shared_ptr<const AuditList>;

inline bool auditIsHead(const AuditList& list, std::uint32_t place) { return place >= list.orders.size(); }
inline const view::GivenOrder& auditOrderAt(const AuditList& list, std::uint32_t place) {
    return auditIsHead(list, place) ? list.heads[place - list.orders.size()] : list.orders[place];
}
inline std::string auditHeadKey(const view::GivenOrder& head) { return head.press + '\n' + head.action.english(); }

// Merges an answer of the cluster into `before`. An action in both is taken from the answer. `older`: the answer continues where `before`
// ends.
AuditListPtr auditJoined(const AuditList& before, const client::OrderList& answer, bool older, AuditSort sort);
// The rows shown, updated from `next`. Null if nothing has changed.
AuditListPtr auditRefreshed(const AuditList& shown, const AuditList& next);
// The number of rows for actions after that time. An expanded group counts once.
int auditRowsAfter(const AuditList& list, std::int64_t hlc);
AuditListPtr auditOpened(const AuditList& list, const std::set<std::string>& heads, AuditSort sort);  // with exactly these groups expanded

struct AuditLook {
    feed::Zone zone{};
    bool unmasked = true;
    std::int64_t now_ns = 0;  // a time in another year is shown with its year
};
// Any thread.
using AuditColumns = QList<widgets::TextColumn<view::GivenOrder, AuditLook>>;
AuditColumns auditColumns();
// The column headers for CSV.
view::CsvCells auditHeads();
view::CsvCells auditCells(const AuditColumns& columns, const view::GivenOrder& order, const AuditLook& look);

}  // namespace indoubt::console::log
