// SPDX-License-Identifier: GPL-3.0-or-later
// The advisor's verdict in plain words: what it is, why, what would settle it, what to tell the customer, what may be done.
#pragma once
#include <QString>
#include <QStringList>

#include "engine/commit/advisor.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"
#include "view/advice/customer.h"

namespace indoubt::console::desk {

enum class Act { None, AskCoordinator, Restart, TellMe, Deliver, AbortAtCoordinator, AskToRefuse, ShowRecord, Forget, ReadLog, Compensate, ClosePaid, CloseUnpaid, ShowBanks };

struct AdviceAction {
    Act act = Act::None;
    QString label;
    base::NodeId node;
    QString whyNot = {};  // why it cannot be done yet; empty: it can
    std::uint64_t lsn = 0;  // ShowRecord: which of the node's
    bool mayHarm = false;   // it can make damage of what was forced: never the main button, and no key comes to it by itself
};

struct AdviceWords {
    theme::Glyph glyph = theme::Glyph::Undetermined;
    QString verdict;    // "Outcome unknown"
    QString title;      // the step of the main button if that restarts a node or delivers the decision; otherwise the verdict
    widgets::Markup reason;
    QString settles;    // "Would settle it: an answer from T, or a refusal at C."; may be empty
    QList<AdviceAction> actions;  // the first is the primary one
    QString rule;       // why these facts allow no other verdict
    QString customer;   // what to tell the customer, in quotes
};

bool isSuspended(const view::View& view, base::NodeId node);  // it is resumed, and not restarted
QString startLabel(const view::View& view, base::NodeId node);  // "Resume C"
// What happens by itself, and when: who asks again, what is sent, the cut-off. Words and a time or an age.
QList<QPair<QString, QString>> nextSteps(const view::View& view, const view::Transaction& transaction, std::int64_t nowHlc, const feed::Session& session);
// What else of the same payer is not settled, each a link with its xid, of many the rest as one with a filter; empty: nothing.
widgets::Markup alsoOpen(const view::View& view, const view::Transaction& transaction, std::int64_t nowHlc, const QColor& ink);
AdviceWords wordsOf(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice, bool faultsAllowed, const advice::OtherAttempts& others = {});
AdviceWords wordsOfRequest(const view::View& view, const view::Transaction& request, const advice::OtherAttempts& others);
QString statusTitle(const view::Transaction& finished);  // "Paid"

}  // namespace indoubt::console::desk
