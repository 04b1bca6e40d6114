// SPDX-License-Identifier: GPL-3.0-or-later
// The texts for a selection of payments, in the terms that the Desk uses for one: the safe actions, the skipped payments and the results.
#pragma once
#include <QList>
#include <QString>

#include "feed/actions/many_orders.h"
#include "places/desk/selection_facts.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::desk {

// One button, for all payments that the same action resolves.
struct ManyAction {
    QString words;                     // "Roll back %1": the label without its count
    std::vector<batch::Group> groups;  // of the summary
    bool aborts() const;               // at the coordinator
    bool asks() const;                 // whether it decides the outcome, and so needs a confirmation with a reason
    std::size_t payments() const;
    QString label() const;   // "Roll back 24"
    QString button() const;  // the label, with an ellipsis if it asks
};
QList<ManyAction> actionsOf(const batch::Summary& summary);
// If one of the actions aborts, a sentence to append: the coordinator times out by itself, so there is no hurry.
QString byItselfText(const QList<ManyAction>& actions, const feed::Session& session);

// The nodes that must be restarted when no action helps.
QStringList toStartFirst(const batch::Summary& summary);

// Count, sum, verdict and reason for each group: first those with an action, then the skipped ones. `older` is the number of further
// payments that are only in the cluster's logs. A row's key is the first payment that it counts, if one is known.
QList<widgets::CellRow> verdictRows(const batch::Summary& summary, std::size_t older, const SelectionFacts& facts = {});
// Wraps a reason that does not fit in the last column into the next row, which may also hold a further currency.
QList<widgets::CellRow> readWhole(const QList<widgets::CellRow>& rows, int width);

// "24 of 24 done."
QString resultText(const feed::ManyOrders::Results& results, const feed::ManyOrders::LeftOut& leftOut);

// When no action is left: how many payments have finished, have been acted on, and were skipped. `came` holds the results of the last
// action, or is null. `older` is as for verdictRows, and those payments count as finished.
QString nothingLeftText(const batch::Summary& summary, const feed::ManyOrders::Results* came, std::size_t older = 0);

// One row per payment, keyed by its XID, with its verdict and reason or the result of its action. `came` holds the results of the last
// action, or is null. `order` is the previous row order. If it is empty, failures come first, then skipped payments as in verdictRows, then
// the rest.
QList<widgets::CellRow> paymentRows(const batch::Summary& summary, const std::vector<base::Xid>& all, const feed::ManyOrders::Results* came,
                                    std::vector<base::Xid>& order, const SelectionFacts& facts = {});

}  // namespace indoubt::console::desk
