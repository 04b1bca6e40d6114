// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/rejections.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/majority.h"
#include "view/fold/history_gaps.h"
#include "view/fold/view.h"

namespace indoubt::view {

bool turns_payments_away(const View& view, const Cause& cause) {
    const auto* shape = view.shape();
    const bool away = cause.kind == Cause::Kind::node_down || cause.kind == Cause::Kind::node_suspended;
    if (!shape || !away || cause.repaired_hlc != 0 || !shape->manages(cause.node)) return false;
    const commit::Declared& protocol = commit::declared_of(shape->protocol.name);
    if (protocol.replicates && lost_majority(view, cause)) return true;
    if (protocol.acceptors) return cause.node == shape->coordinator;  // The other acceptors only finish its open payments.
    const auto managers = shape->managers();
    return std::ranges::all_of(managers, [&](NodeId node) { return view.is_away(node); });
}

Text text_at_the_door(const View& view, const Cause& cause) {
    return turns_payments_away(view, cause) ? msg("%1; new payments are rejected", text(view, cause)) : text(view, cause);
}

bool is_failure(events::Refusal refusal) {
    using enum events::Refusal;
    constexpr std::array failures{none,       lock_timeout,  wrong_incarnation, already_finished,    asked_to_refuse,  injected,
                                  timeout,    deposed,       operator_order,    coordinator_restart, too_many_waiters, not_leader,
                                  terminated, accounts_error};
    return std::ranges::count(failures, refusal) > 0;
}

events::Event rejected_at(NodeId node, std::uint64_t payments, const Text& why, std::int64_t hlc, events::Amount sum) {
    events::Event event = synthetic_event(events::EventKind::refuse, node, hlc, why, {}, payments);
    auto note = std::make_shared<events::Note>(*event.note());
    note->amount = sum;
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

std::uint64_t turned_away(const events::Event& event) {
    const bool of_nobody = event.kind == events::EventKind::refuse && event.xid.empty() && event.note();
    return of_nobody ? event.note()->count : 0;
}

TransactionPtr rejected_payment(PaymentPtr payment, const events::ProtocolChoice& protocol, NodeId node, const Text& why,
                                std::int64_t hlc) {
    auto refused = std::make_shared<Transaction>();
    refused->xid.coordinator = node;
    refused->protocol = protocol;
    refused->state = PaymentState::aborted;
    refused->reason = why;
    refused->begun_hlc = refused->ended_hlc = refused->last_hlc = hlc;
    refused->ended = refused->whole_payment = true;
    for (const auto& leg : payment->legs) {
        if (leg.node.empty() || refused->branch(leg.node)) continue;
        refused->branches.emplace_back().node = leg.node;
    }
    refused->payment = std::move(payment);
    return refused;
}

void join_rejected(std::vector<events::Event>& marks, std::size_t most) {
    const auto tells = [](const events::Event& mark) { return turned_away(mark) != 0; };
    const auto all = static_cast<std::size_t>(std::ranges::count_if(marks, tells));
    if (all <= most || most == 0) return;
    struct Run {
        std::size_t length = 0;
        events::Event* last = nullptr;
    };
    const std::size_t together = (all + most - 1) / most;
    std::map<std::pair<NodeId, Text>, Run> runs;
    for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
        if (!tells(*mark)) continue;
        Run& run = runs[{mark->node, mark->note()->text}];
        if (run.length++ % together == 0) {
            run.last = &*mark;
            continue;
        }
        auto sum = std::make_shared<events::Note>(*run.last->note());
        sum->count += mark->note()->count;
        sum->amount = {};
        run.last->payload = std::shared_ptr<const events::Note>(std::move(sum));
        mark->payload = {};  // marks it for removal
    }
    std::erase_if(marks, [](const events::Event& mark) {
        return mark.kind == events::EventKind::refuse && std::holds_alternative<std::monostate>(mark.payload);
    });
}

}  // namespace indoubt::view
