// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/run.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <thread>

#include "client/api/operator_client.h"
#include "client/batch/side_by_side.h"
#include "events/notes.h"

namespace indoubt::batch {

namespace {

Outcome outcome_of_error(End end, const base::Error& error) { return {.end = end, .text = error.message, .error = error}; }

using base::ErrorCode;

constexpr std::chrono::seconds delivered_within{10};
constexpr std::chrono::milliseconds between_questions{20};

bool aborts(client::Action order) { return order == client::Action::abort || order == client::Action::refuse; }

// Notes, claims and approval steps do not resolve a payment.
bool ends_no_payment(const events::OperatorNote& order) {
    return order.facts.kind >= events::NoteKind::remark && order.facts.kind <= events::NoteKind::expiry;
}

using OrderPtr = std::shared_ptr<const events::OperatorNote>;

OrderPtr order_in(const events::Event& event) {
    if (const auto* record = event.record()) return record->kind == events::RecordKind::order ? record->order : nullptr;
    return event.kind == events::EventKind::order && event.note() ? event.note()->order : nullptr;
}

// Returns the last operator action that resolves payments, or null if there is none. A payment stores only its last action of any kind, so
// its history is read if that is, for example, a note.
base::Result<OrderPtr> last_order(client::OperatorClient& client, const view::Transaction& payment) {
    if (!payment.order || !ends_no_payment(*payment.order)) return payment.order;
    const auto history = client.timeline(payment.xid);
    if (!history) return history.error();
    for (auto event = history->rbegin(); event != history->rend(); ++event)
        if (auto order = events::as_given(order_in(*event)); order && !events::is_refused(*order) && !ends_no_payment(*order)) return order;
    return OrderPtr();
}

Outcome changed(client::OperatorClient& client, const view::Transaction& payment, const Judgement& now, client::Action order,
                const std::string& actor) {
    Outcome outcome{End::changed, now.reason};
    // A decided payment cannot be aborted, even if some branches have not received the decision.
    outcome.ended = (now.left == Left::over && !payment.open()) || (aborts(order) && payment.decision != events::Outcome::none);
    const auto ordered = last_order(client, payment);
    if (!ordered) return outcome;  // it is unknown whether an operator resolved it
    if (const OrderPtr& first = *ordered) {
        if (first->actor != actor) outcome.text = msg("%1; %2 acted first: %3", outcome.text, first->actor, first->action);
    } else if (outcome.ended) {
        const bool committed = payment.decision == events::Outcome::commit || payment.state == view::PaymentState::committed;
        outcome.by_itself = committed ? events::Outcome::commit : events::Outcome::abort;
        outcome.text = committed                ? msg("it had already committed")
                       : payment.reason.empty() ? msg("it had already aborted")
                                                : msg("it had already aborted: %1", payment.reason);
    }
    return outcome;
}

class Run {
  public:
    Run(client::OperatorClient& client, Surroundings& nodes, const Wanted& wanted, const Group& group, const Intent& intent)
        : m_client(client), m_nodes(nodes), m_wanted(wanted), m_group(group), m_intent(intent) {}

    // The error that prevents all remaining actions, or empty.
    Text gone() const {
        const std::lock_guard lock(m_mutex);
        return m_gone;
    }

    // `unsure`: the action was rejected, perhaps because another operator was first. look_anew() decides once the view has caught up.
    Outcome order(const Member& member, bool& unsure) {
        // A payment that has aborted by itself since the preview must still be cancelled.
        if (auto changed = look_again(member);
            changed && (changed->end != End::changed || m_intent.after_rollback != events::AfterRollback::cancel))
            return std::move(*changed);
        client::OrderRequest request{
            member.xid, m_group.order->order, {}, m_intent.actor, m_intent.reason, m_intent.ticket, m_intent.key + "/" + member.xid.text()};
        if (!m_group.order->branch.empty()) request.branch = m_group.order->branch;
        request.informed = m_intent.informed;
        if (request.action == client::Action::abort || request.action == client::Action::refuse)
            request.after_rollback = m_intent.after_rollback;
        request.look_again_ns = m_intent.look_again_ns;
        auto reply = m_client.order(request);
        // The connection may have dropped while the action ran. Repeating it with the same key returns its result.
        if (!reply && reply.error().code == ErrorCode::unavailable && !is_gone(reply.error())) reply = m_client.order(request);
        if (reply) return {reply->missed.empty() ? End::done : End::in_part, reply->text};
        const base::Error& error = reply.error();
        if (error.code == ErrorCode::deadline_exceeded) return outcome_of_error(End::not_known, error);
        if (error.code == ErrorCode::unavailable && is_gone(error)) return outcome_of_error(End::not_known, error);
        unsure = error.code == ErrorCode::failed_precondition;
        return outcome_of_error(End::refused, error);
    }

    // Under load, the service's view lags its nodes by seconds. Waits until it has caught up to the current time, once for all rejected
    // actions.
    void wait_until_delivered(const std::function<bool()>& go_on) {
        const auto now = m_client.clock();
        if (!now) return;
        const auto is_delivered = [&] {
            const auto clock = m_client.clock();
            return clock && clock->watermark_hlc >= now->now_hlc;
        };
        const auto until = std::chrono::steady_clock::now() + delivered_within;
        while (go_on() && !is_delivered() && std::chrono::steady_clock::now() < until) std::this_thread::sleep_for(between_questions);
    }

    void look_anew(const Member& member, Outcome& refused) {
        if (auto changed = look_again(member); changed && changed->end == End::changed) refused = std::move(*changed);
    }

  private:
    // Returns the current outcome if the payment no longer matches the summary.
    std::optional<Outcome> look_again(const Member& member) {
        const auto payment = m_client.show(member.xid);
        if (!payment) {
            const base::Error& error = payment.error();
            const bool no_answer = error.code == ErrorCode::unavailable || error.code == ErrorCode::deadline_exceeded;
            return outcome_of_error(no_answer && is_gone(error) ? End::not_tried : End::refused, error);
        }
        const Judgement now = judge(m_nodes.now(m_client), **payment, m_wanted);
        if (now.order == m_group.order && now.verdict == m_group.verdict) return std::nullopt;
        return changed(m_client, **payment, now, m_group.order->order, m_intent.actor);
    }

    // A node that is down is a normal cluster state. If the cluster itself does not respond, all remaining actions would time out too.
    bool is_gone(const base::Error& error) {
        if (m_client.info()) return false;
        const std::lock_guard lock(m_mutex);
        m_gone = error.message;
        return true;
    }

    client::OperatorClient& m_client;
    Surroundings& m_nodes;
    const Wanted& m_wanted;
    const Group& m_group;
    const Intent& m_intent;
    mutable std::mutex m_mutex;
    Text m_gone;
};

}  // namespace

bool is_settled(const Outcome& outcome, client::Action order) {
    if (outcome.end == End::done) return true;
    return aborts(order) ? outcome.by_itself == events::Outcome::abort : outcome.by_itself != events::Outcome::none;
}

std::string_view word(End end) {
    constexpr std::array words{"not tried",     "done",      "done in part",      "refused",
                               "changed since", "not known", "awaiting approval", "skipped"};
    return words.at(static_cast<std::size_t>(end));
}

Text label(End end) {
    constexpr std::array labels{translatable("not attempted"),     translatable("done"),          translatable("partly done"),
                                translatable("rejected"),          translatable("state changed"), translatable("unknown"),
                                translatable("sent for approval"), translatable("skipped")};
    return base::term(labels.at(static_cast<std::size_t>(end)));
}

std::vector<Outcome> run(client::OperatorClient& client, Surroundings& nodes, const Wanted& wanted, const Group& group,
                         const Intent& intent, const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                         const std::function<bool()>& go_on) {
    std::vector<Outcome> outcomes(group.payments.size());
    if (!group.order) return outcomes;
    Run orders(client, nodes, wanted, group, intent);
    std::atomic<std::size_t> next{0};
    std::mutex telling;
    std::vector<std::size_t> unsure;  // guarded by `telling`
    const auto goes_on = [&] { return orders.gone().empty() && go_on(); };
    const auto work = [&] {
        while (goes_on()) {
            const std::size_t index = next++;
            if (index >= outcomes.size()) return;
            bool once_more = false;
            outcomes[index] = orders.order(group.payments[index], once_more);
            const std::lock_guard lock(telling);
            if (once_more)
                unsure.push_back(index);
            else
                on_progress(index, outcomes[index]);
        }
    };
    side_by_side(outcomes.size(), work);
    if (!unsure.empty() && goes_on()) orders.wait_until_delivered(goes_on);
    std::atomic<std::size_t> looked{0};
    side_by_side(unsure.size(), [&] {
        for (std::size_t i = looked++; i < unsure.size(); i = looked++) {
            const std::size_t index = unsure[i];
            // otherwise the service's rejection is reported unchanged
            if (goes_on()) orders.look_anew(group.payments[index], outcomes[index]);
            const std::lock_guard lock(telling);
            on_progress(index, outcomes[index]);
        }
    });
    for (Outcome& outcome : outcomes)
        if (outcome.end == End::not_tried && outcome.text.empty()) outcome.text = orders.gone();
    return outcomes;
}

}  // namespace indoubt::batch
