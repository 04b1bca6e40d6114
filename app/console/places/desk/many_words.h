// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments in the words that the Desk has for one: what is safe to do about which of them, who is left out, what became of each.
#pragma once
#include <QList>
#include <QString>

#include "feed/actions/many_orders.h"
#include "places/desk/selection_facts.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::desk {

// One button: all payments that can be ended in this way.
struct ManyAction {
    QString words;                     // "Roll back %1": what the button does, however many there are
    std::vector<batch::Group> groups;  // of the summary
    bool asks() const;                 // for a reason first
    std::size_t payments() const;
    QString label() const;   // "Roll back 24"
    QString button() const;  // the same, with dots where it asks
};
QList<ManyAction> actionsOf(const batch::Summary& summary);
// Behind other words, where one of them aborts: the coordinator gives up by itself, so nobody need hurry.
QString byItselfText(const QList<ManyAction>& actions, const feed::Session& session);

// Where no order helps: who has to come back.
QStringList toStartFirst(const batch::Summary& summary);

// How many, how much money, the verdict and why: first those with an order, then who is left out. `older`: so many more that only the
// cluster's logs know. Each row's key is the first payment it counts, as far as one is known.
QList<widgets::CellRow> verdictRows(const batch::Summary& summary, std::size_t older, const SelectionFacts& facts = {});
// A reason is read to its end: what has no room in the last column goes on in a row below, where one for a further currency may stand.
QList<widgets::CellRow> readWhole(const QList<widgets::CellRow>& rows, int width);

// "24 of 24 done."
QString resultText(const feed::ManyOrders::Results& results, const feed::ManyOrders::LeftOut& leftOut);

// Where no order is left to give: how many are over, how many have had theirs, and how many are left out. `came`: of the last order, or
// null. `older`: as for verdictRows; they are over.
QString nothingLeftText(const batch::Summary& summary, const feed::ManyOrders::Results* came, std::size_t older = 0);

// Every payment of a selection: its verdict and why, or what became of its order. The key of a row is its xid. `came`: of the last order,
// or null. `order`: of the rows, as before; empty: what failed, then those that nothing was ordered for, as verdictRows has them, then the
// rest.
QList<widgets::CellRow> paymentRows(const batch::Summary& summary, const std::vector<base::Xid>& all, const feed::ManyOrders::Results* came,
                                    std::vector<base::Xid>& order, const SelectionFacts& facts = {});

}  // namespace indoubt::console::desk
