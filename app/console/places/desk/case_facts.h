// SPDX-License-Identifier: GPL-3.0-or-later
// What the Desk says of one payment, taken from the fold: durable evidence per node, what would happen to the money, who waits,
// what was ordered. Pure functions of the view, so that the same words stand in tests, on screen and in a ticket. GUI thread
// (translations).
#pragma once
#include <QString>
#include <QStringList>
#include <optional>

#include "view/advice/if_forced.h"
#include "view/advice/evidence.h"
#include "feed/stream/place.h"
#include "feed/text/wording.h"
#include "ui/widgets/cells_model.h"
#include "view/fold/transaction.h"

namespace indoubt::console::desk {

using widgets::Cell;
using widgets::CellRow;

// `past`: as of a moment that is over: nothing was read "now".
QList<CellRow> evidenceRows(const view::View& view, const view::Transaction& transaction, std::int64_t nowHlc, const feed::Session& session, bool past = false);
QList<CellRow> moneyRows(const view::View& view, const view::Transaction& transaction, const feed::Session& session);
QList<CellRow> referenceRows(const view::Transaction& transaction, const feed::Session& session);
QList<CellRow> waitingRows(const view::View& view, const view::Transaction& transaction, std::int64_t nowHlc);

// An outcome one branch might be forced to.
struct Force {
    base::NodeId branch;
    events::Outcome outcome = events::Outcome::abort;
    bool operator==(const Force&) const = default;
};
// Ages of seconds tick in whole seconds.
QString wholeAgeText(std::int64_t ns);
// "2 payments want the lock on Mara Lindholm DE37 .. 1108", and since when it is held; empty: nobody waits.
struct WaitingHead {
    QString wants, since;
};
WaitingHead waitingHead(const view::View& view, const view::Transaction& transaction, const feed::Session& session);

// Which branches may be forced now: prepared and within reach.
std::vector<base::NodeId> forceable(const view::View& view, const view::Transaction& transaction);

// The books after a decision of the coordinator, with what is forced or would be: once per account, and the sum of the legs.
struct WhatIf {
    struct Line {
        events::Leg leg;                          // the first that touches it
        QString holder, bank;
        base::Currency currency;                  // of the account
        std::int64_t now = 0, commit = 0, rollback = 0;
        bool external = false;                    // The balance is unknown, so the three numbers are changes.
    };
    std::vector<Line> lines;
    events::Sums nowSum;                          // of the legs' postings
    base::Currency currency;
    advice::Wrong ifCommit, ifRollback;           // damage, even where the sums agree
    bool known = true;                            // false: an account of this payment is not known here
    std::vector<base::NodeId> toVote, unable;     // a commit needs their YES yet; of those, who has too little money to say it
    bool committable = true;                      // false: an account is of another currency than its leg, and will refuse it
    const advice::Wrong& wrong(events::Outcome decision) const { return decision == events::Outcome::commit ? ifCommit : ifRollback; }
    bool agrees(events::Outcome decision) const { return wrong(decision).none(); }
};
WhatIf whatIf(const view::View& view, const view::Transaction& transaction, const std::optional<Force>& force);
QList<CellRow> whatIfRows(const WhatIf& what);
// That a commit is not sure, or cannot come: a sentence; empty: every branch has voted.
QString toVoteText(const view::View& view, const WhatIf& what);
// "damage at 3 branches": what they have done is not what was decided.
QString againstText(const std::vector<base::NodeId>& against);
// "120.00 EUR too little", "120.00 EUR too much", "all agree, 0.00".
QString differenceText(std::int64_t sum, base::Currency currency);
// As above; but where the sums hide most of it, as between two accounts of one branch, "75.25 EUR at stake", and where they hide all of it,
// "damage at 3 branches".
QString wrongText(const advice::Wrong& wrong, base::Currency currency);
// Who is credited or debited and who is not, in one sentence, if the coordinator decided `decision` and `force` is carried out.
QString consequenceText(const view::View& view, const view::Transaction& transaction, const Force& force, events::Outcome decision);
// What an order to force does, branch by branch: which account gets, gives or keeps what, and who goes on waiting.
QStringList forceEffects(const view::View& view, const view::Transaction& transaction, const Force& force, const feed::Session& session);
// Why an order was refused: "Not carried out. ...", said once.
QString notCarriedOut(const base::Error& error);

// "COMMIT at B, ROLLBACK at A and C"
QString forcedOutcomes(const view::Transaction& transaction);  // empty: nothing was forced

}  // namespace indoubt::console::desk
