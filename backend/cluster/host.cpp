// SPDX-License-Identifier: GPL-3.0-or-later
// The running cluster as the operator service sees it: payments and orders to their nodes.
#include <algorithm>

#include "base/text.h"
#include "cluster/payment_host.h"
#include "engine/commit/machine.h"

namespace indoubt::cluster {

std::vector<operators::NodeFacts> PaymentHost::nodes() const {
    std::vector<operators::NodeFacts> result;
    for (const auto& node : m_members) result.push_back(node->facts());
    m_hub.with_view([&](const view::View& view) {
        for (auto& facts : result)
            if (const auto* row = view.node(facts.node)) {
                facts.in_doubt = row->in_doubt;
                facts.leads_term = row->leads_term;
            }
    });
    return result;
}

base::Result<> PaymentHost::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                   operators::ProgressCallback progress) {
    // A group keeps what waits for its day, and begins it with whoever leads then: no other protocol can be asked for.
    const auto day = events::day_of(payment->execution_date);
    if (day && *day > today() && m_members.replicated(m_members.shape().protocol.name)) protocol.reset();
    Submission submission{std::move(payment), std::move(protocol), std::move(progress)};
    return m_admission ? m_admission->submit(std::move(submission)) : begin_or_count(std::move(submission));
}

bool PaymentHost::key_is_unused(const std::string& key) {
    return m_admission ? m_admission->is_unused(key) : key_is_unused_at(m_members.coordinator(), key);
}

base::Result<> PaymentHost::begin_or_count(Submission submission) {
    const events::PaymentPtr asked = submission.payment;
    const auto asked_for = submission.protocol;
    auto begun = begin(std::move(submission));
    if (!begun && begun.error().code == base::ErrorCode::unavailable) {
        const Node& away = m_members.coordinator();
        m_rejections.add(away.id(), away.life() ? msg("%1 was suspended", away.id().name()) : msg("%1 was down", away.id().name()), asked,
                         asked_for.value_or(m_members.shape().protocol));
    }
    return begun;
}

base::Result<> PaymentHost::begin(Submission submission) {
    events::PaymentPtr& payment = submission.payment;
    std::optional<events::ProtocolChoice>& protocol = submission.protocol;
    // Any manager may lead a protocol whose decision log is replicated; every other one has its coordinator.
    if (m_members.replicated(protocol ? protocol->name : m_members.shape().protocol.name)) {
        // Those that are up may be too few to elect a leader, which shows only after a while.
        auto counted = [this, payment, protocol, progress = std::move(submission.progress)](const operators::Progress& step) {
            if (step.stage == operators::Progress::Stage::failed && step.refusal == events::Refusal::not_leader)
                m_rejections.add(m_members.coordinator().id(), msg("the replicas had no leader"), payment,
                                 protocol.value_or(m_members.shape().protocol));
            progress(step);
        };
        return m_desk->submit({std::move(payment), std::move(protocol), std::move(counted), submission.paid});
    }
    auto life = m_members.coordinator().reach();
    if (!life && m_members.shape().managers().size() > 1 &&
        commit::declared_of(protocol ? protocol->name : m_members.shape().protocol.name).keepers == commit::Keepers::managers)
        return base::Error{life.error().code,
                           msg("%1. The other acceptors finish its open payments, but new payments need this node", life.error().message)};
    if (!life) return life.error();
    return (*life)->submit(std::move(payment), std::move(protocol), std::move(submission.progress), submission.paid);
}

// Whoever may begin payments keeps those that wait: the coordinator, or of a group its leader. Where that one is gone, any other manager
// that is asked looks for a new one.
base::Result<> PaymentHost::withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note,
                                               operators::AnswerCallback answer) {
    Node* keeper = &m_members.coordinator();
    std::vector<Node*> others;
    if (m_members.replicated(m_members.shape().protocol.name)) {
        const auto leader = m_hub.with_view([](const view::View& view) {
            const auto& rows = view.nodes();
            const auto leads =
                std::max_element(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.leads_term < b.leads_term; });
            return leads == rows.end() || leads->leads_term == 0 ? base::NodeId{} : leads->node;
        });
        if (Node* node = m_members.find(leader)) keeper = node;
        others = m_members.beginners();
    }
    auto life = keeper->reach();
    for (auto other = others.begin(); !life && other != others.end(); ++other)
        if (auto there = (*other)->reach()) life = std::move(there);
    if (!life) return life.error();
    return (*life)->request(runtime::WithdrawParked{0, idempotency_key, std::make_shared<const events::OperatorNote>(note)},
                            std::move(answer));
}

base::Result<> PaymentHost::order(base::NodeId id, runtime::OperatorOrder order, operators::AnswerCallback answer) {
    auto life = m_members.reach(id);
    if (!life) return life.error();
    return (*life)->request(std::move(order), std::move(answer));
}

base::Result<> PaymentHost::open_accounts(base::NodeId id, std::vector<events::AccountLine> lines, const events::OperatorNote& note,
                                          operators::AnswerCallback answer) {
    if (m_members.find(id) && !m_members.shape().participates(id))
        return base::invalid_argument(msg("node: %1 is a coordinator and has no accounts", id.name()));
    auto life = m_members.reach(id);
    if (!life) return life.error();
    return (*life)->request(runtime::OpenAccounts{0, std::move(lines), std::make_shared<const events::OperatorNote>(note)},
                            std::move(answer));
}

base::Result<> PaymentHost::set_account(base::NodeId id, const std::string& account, const events::AccountSettings& settings,
                                        const events::OperatorNote& note, operators::AnswerCallback answer) {
    auto life = m_members.reach(id);
    if (!life) return life.error();
    // A higher overdraft limit may cover a scheduled payment that lacked funds.
    auto notify = [this, id, account, answer = std::move(answer)](const runtime::OutAnswer& done) {
        if (done.code == base::ErrorCode::ok)
            for (const Node* keeper : m_members.beginners())
                if (const auto there = keeper->life()) there->post(runtime::AccountChanged{id, account});
        answer(done);
    };
    return (*life)->request(runtime::SetAccount{0, account, settings, std::make_shared<const events::OperatorNote>(note)},
                            std::move(notify));
}

base::Result<> PaymentHost::remark(base::NodeId id, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                                   operators::AnswerCallback answer) {
    auto life = m_members.reach(id);
    if (!life) return life.error();
    return (*life)->request(runtime::AuditOrder{0, std::move(note), xid}, std::move(answer));
}

}  // namespace indoubt::cluster
