// SPDX-License-Identifier: GPL-3.0-or-later
// Applies the operator actions and notes of one payment. Each action is in the log of one node, and a node that was unavailable reports its
// actions late. An older action is therefore inserted in time order and the derived state is recomputed: the latest action wins, not the
// last one received.
#include <algorithm>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "events/notes.h"
#include "events/order.h"
#include "view/fold/apply/folds.h"
#include "view/fold/xa.h"

namespace indoubt::view {

namespace {

// Only the last of several consecutive notes of this kind matters, and a program may write thousands.
bool is_plain_note(const events::OperatorNote& order) {
    return order.facts.kind == events::NoteKind::remark && order.look_again_ns == 0 && order.facts.informed.empty();
}

// Sets the payment's owner, reminder and label, and when its customer was informed. Returns true if it was released with a hand-over
// remark and has not been claimed since.
bool follow(Transaction& tx, const std::vector<Said>& all) {
    bool handed_over = false;
    tx.claimed_by.clear();
    tx.look_again_ns = tx.informed_hlc = 0;
    tx.label = events::FraudLabel::none;
    const auto end = [&] {  // it ended during a hand-over, and its customer may expect a call
        if (handed_over && tx.look_again_ns == 0) tx.look_again_ns = tx.ended_hlc;
        handed_over = false;
    };
    for (const Said& said : all) {
        const events::OperatorNote& order = *said.order;
        const events::NoteKind kind = order.facts.kind;
        if (kind == events::NoteKind::expiry) continue;  // not an operator's action
        const bool in_time = tx.open() || said.hlc < tx.ended_hlc;
        if (!in_time) end();
        const bool releases = kind == events::NoteKind::release;
        if (releases || kind == events::NoteKind::claim) {
            tx.claimed_by = releases ? std::string() : order.actor;
            // A release after the payment's end leaves nothing to hand over.
            handed_over = releases && in_time && !order.facts.comment.empty() && order.look_again_ns == 0;
        }
        if (order.look_again_ns != 0)
            tx.look_again_ns = order.look_again_ns == events::OperatorNote::look_no_more ? 0 : order.look_again_ns;
        else if (said.hlc >= tx.look_again_ns && (releases || kind == events::NoteKind::remark))
            tx.look_again_ns = 0;  // the reminder was due, and an operator has acted on it
        if (!order.facts.informed.empty()) tx.informed_hlc = said.hlc;
        if (kind == events::NoteKind::label && std::exchange(tx.label, order.facts.label) != order.facts.label) tx.labelled_hlc = said.hlc;
    }
    if (!tx.open()) end();
    return handed_over;
}

// Such a note serves only the repair of a lost log (service/history/forgotten_branches.h).
bool is_witness(const events::OperatorNote& note) { return note.facts.kind == events::NoteKind::remark && note.facts.request.closes; }

}  // namespace

void order_given(Transaction& tx, std::shared_ptr<const events::OperatorNote> order, std::int64_t hlc) {
    if ((tx.order && hlc < tx.order_hlc) || is_witness(*order)) return;
    tx.order = std::move(order);
    tx.order_hlc = hlc;
}

void take_order(PaymentTable& payments, Slot slot, const std::shared_ptr<const events::OperatorNote>& written, std::int64_t hlc) {
    if (events::is_refused(*written) || is_witness(*written)) return;  // it had no effect
    FoldedTransaction& tx = payments.edit(slot);
    tx.written_off = tx.written_off || written->facts.action_kind == events::ActionKind::write_off;
    std::vector<Said> said = tx.said ? *tx.said : std::vector<Said>();
    const auto place = std::upper_bound(said.begin(), said.end(), hlc, [](std::int64_t when, const Said& one) { return when < one.hlc; });
    for (auto same = place; same != said.begin() && std::prev(same)->hlc == hlc; --same)
        if (*std::prev(same)->order == *written) return;  // a duplicate
    const bool late = place != said.end();
    if (!late && !said.empty() && is_plain_note(*written) && is_plain_note(*said.back().order))
        said.back() = {hlc, written};
    else
        said.insert(place, {hlc, written});
    // Every change re-evaluates a request, so it is kept unless an older action about it arrives.
    if (take_request(tx, *written, hlc) && late) {
        tx.request = nullptr;
        for (const Said& one : said) take_request(tx, *one.order, one.hlc);
    }
    if (written->facts.kind != events::NoteKind::expiry) {
        order_given(tx, events::as_given(written), hlc);
        if (tx.order_hlc == hlc) tx.last_event = msg("%1: %2", tx.order->actor, tx.order->action);
    }
    // What the log of an XA transaction's manager says about it.
    if (tx.decision == Outcome::none && is_xa(tx.xid) && written->actor == tx.xid.coordinator.name()) {
        tx.reason = written->reason;
        tx.set_manager_log(written->facts.manager_log);
    }
    payments.set_handed_over(slot, follow(tx, said));
    tx.said = std::make_shared<const std::vector<Said>>(std::move(said));
}

}  // namespace indoubt::view
