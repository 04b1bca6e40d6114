// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "base/reason_code.h"
#include "base/text.h"
#include "cluster/control/routing_host.h"
#include "engine/commit/machine.h"
#include "engine/runtime/lost_branch.h"

namespace indoubt::cluster {

void RoutingHost::start_routing() {
    m_leaders = std::make_unique<LeaderDesk>(m_roster.managers());
    if (m_roster.shape().managers().size() > 1)
        m_admission = std::make_unique<KeyAdmission>(m_roster, m_clock,
                                                     [this](RoutedPayment admitted) { return begin_or_count(std::move(admitted)); });
}

void RoutingHost::stop_routing() {
    m_key_asker.stop();
    if (m_admission) m_admission->stop();
    if (m_leaders) m_leaders->stop();
}

std::vector<operators::NodeFacts> RoutingHost::nodes() const {
    std::vector<operators::NodeFacts> result;
    for (const auto& node : m_roster) result.push_back(node->facts());
    m_hub.with_view([&](const view::View& view) {
        for (auto& facts : result)
            if (const auto* row = view.node(facts.node)) {
                facts.in_doubt = row->in_doubt;
                facts.leads_term = row->leads_term;
            }
    });
    return result;
}

base::Result<> RoutingHost::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                   operators::ProgressCallback progress) {
    // A replicated group stores a scheduled payment, and its leader at that time starts it, so no other protocol can be requested.
    const auto day = events::day_of(payment->execution_date);
    if ((events::is_stored_first(*payment) || (day && *day > today())) && m_roster.replicated(m_roster.shape().protocol.name))
        protocol.reset();
    RoutedPayment submission{std::move(payment), std::move(protocol), std::move(progress)};
    if (m_admission) return m_admission->submit(std::move(submission));
    if (!accepts_only_retries(*submission.payment)) return begin_or_count(std::move(submission));
    // The coordinator must be asked about the key, and the caller must not wait for that.
    const bool queued = m_key_asker.run([this, submission = std::move(submission)] {
        if (const auto begun = begin_or_count(submission); !begun) submission.progress(operators::rejected_with(begun.error()));
    });
    return queued ? base::Result<>(base::Ok{}) : operators::cluster_stopping();
}

operators::Availability RoutingHost::availability() {
    operators::Availability found;
    bool manager_is_draining = false;
    for (const Member* node : m_roster) {
        const bool is_bank = m_roster.shape().participates(node->id());
        if (node->drain() == view::Drain::requested || node->drain() == view::Drain::restarting) {
            if (is_bank) found.draining.insert(node->id());
            manager_is_draining = manager_is_draining || m_roster.shape().manages(node->id());
        } else if (is_bank && !node->reach()) {
            found.absent.insert(node->id());
        }
    }
    if (!manager_is_draining) return found;
    const std::vector<Member*> beginners = m_roster.beginners();
    const auto is_draining = [](const Member* node) { return node->drain() == view::Drain::restarting; };
    const auto can_serve = [&](const Member* node) { return !is_draining(node) && node->reach(); };
    const auto draining = std::ranges::find_if(beginners, is_draining);
    if (draining != beginners.end() && std::ranges::none_of(beginners, can_serve)) found.coordinator = (*draining)->id();
    return found;
}

bool RoutingHost::accepts_only_retries(const events::Payment& payment) {
    const auto awaits_controls = [this](const events::Leg& leg) {
        const Member* bank = m_roster.find(leg.node);
        return bank && bank->safeguards().awaits_controls();
    };
    return !node_below_reserve(payment).empty() || std::ranges::any_of(payment.legs, awaits_controls);
}

std::vector<bool> RoutingHost::keys_are_unused(const std::vector<std::string>& keys) {
    std::vector<bool> unused = m_admission ? std::vector<bool>(keys.size()) : keys_are_unused_at(m_roster.coordinator(), keys);
    for (std::size_t i = 0; i < keys.size(); ++i)
        unused[i] = (m_admission ? m_admission->is_unused(keys[i]) : unused[i]) && !m_hub.forced_keys().contains(keys[i]);
    return unused;
}

base::NodeId RoutingHost::leader() {
    constexpr std::int64_t recheck_ns = 50'000'000;
    if (const std::int64_t now = now_ns(); now >= m_leader_until_ns) {
        m_leader_until_ns = now + recheck_ns;
        m_leader = m_hub.with_view([](const view::View& view) {
            const auto& rows = view.nodes();
            const auto leads = std::ranges::max_element(rows, {}, &view::NodeRow::leads_term);
            return leads == rows.end() || leads->leads_term == 0 ? base::NodeId{} : leads->node;
        });
    }
    return m_leader;
}

base::NodeId RoutingHost::node_below_reserve(const events::Payment& payment) {
    constexpr std::int64_t recheck_ns = 100'000'000;
    const std::int64_t now = now_ns();
    if (now < m_disks_fine_until_ns) return {};
    const auto& shape = m_roster.shape();
    const bool has_one_starter = !m_roster.replicated(shape.protocol.name);
    bool fine = true;
    std::size_t full_managers = 0;  // A group continues without a minority.
    for (const auto& member : m_roster) {
        const auto node = member->facts();
        if (!node.disk.below_reserve() || node.state != "up") continue;
        if (std::ranges::count(payment.legs, node.node, &events::Leg::node) > 0 || (has_one_starter && node.node == shape.coordinator) ||
            (shape.manages(node.node) && 2 * ++full_managers > m_roster.managers().size()))
            return node.node;
        fine = false;
    }
    if (fine) m_disks_fine_until_ns = now + recheck_ns;
    return {};
}

base::Result<> RoutingHost::begin_or_count(RoutedPayment submission) {
    const events::PaymentPtr asked = submission.payment;
    const auto asked_for = submission.protocol;
    // A retry must get the result of the first attempt. Admission has looked up its key already.
    const bool is_retry = submission.is_retry();
    const auto is_new = [&] { return m_admission ? !is_retry : key_is_unused(asked->idempotency_key); };
    // The reserve lets prepared payments finish. A full disk would stop the node, and leave them in doubt.
    if (const base::NodeId full = node_below_reserve(*asked); !full.empty() && is_new()) {
        if (!asked->queued)
            m_rejections.add(full, msg("the disk of %1 was nearly full", full.name()), asked,
                             asked_for.value_or(m_roster.shape().protocol));
        return base::unavailable(msg("the disk of node %1 is nearly full, so new payments are rejected; free some space", full.name()));
    }
    // The bank would refuse it too, but a stored payment would keep the accounts that its outdated aliases have named.
    for (const events::Leg& leg : asked->legs)
        if (const Member* bank = m_roster.find(leg.node); bank && bank->safeguards().awaits_controls() && is_new())
            return base::Error{base::ErrorCode::unavailable, runtime::awaits_controls_text(leg.node), base::ReasonCode::recovery_pending};
    auto begun = begin(std::move(submission));
    // A queued request stays with the broker, so it does not count as rejected.
    if (!begun && begun.error().code == base::ErrorCode::unavailable && !asked->queued && !is_retry) {
        const auto away = m_roster.coordinator().facts();
        const std::string name = away.node.name();
        const Text why = away.state == "suspended"                   ? msg("%1 was suspended", name)
                         : away.state == "down" || away.host.empty() ? msg("%1 was down", name)
                                                                     : msg("%1 was unreachable", name);
        m_rejections.add(away.node, why, asked, asked_for.value_or(m_roster.shape().protocol));
    }
    return begun;
}

base::Result<> RoutingHost::begin(RoutedPayment submission) {
    events::PaymentPtr& payment = submission.payment;
    std::optional<events::ProtocolChoice>& protocol = submission.protocol;
    const bool is_scheduled = !submission.scheduled_at.empty();
    if (is_scheduled && m_roster.all_coordinate()) protocol.reset();
    // Any manager may lead a protocol whose decision log is replicated; every other one has its coordinator.
    if (m_roster.replicated(protocol ? protocol->name : m_roster.shape().protocol.name)) {
        // With etcd-2pc, only the schedule needs an election. Other payments are refused only during a restart or an outage of etcd.
        constexpr std::int64_t restart_ms = 1000;
        const bool needs_leader = !m_roster.all_coordinate() || is_scheduled || events::is_stored_first(*payment) ||
                                  events::day_of(payment->execution_date) > today();
        const Text why = !m_roster.all_coordinate() ? msg("the replicas had no leader")
                         : needs_leader             ? msg("the schedule had no owner")
                                                    : msg("no coordinator could use etcd");
        // Those that are up may be too few to elect a leader, which shows only after a while.
        auto counted = [this, payment, protocol, why, counts = !payment->queued && !submission.is_retry(),
                        progress = std::move(submission.progress)](const operators::Progress& step) {
            if (step.stage == operators::Progress::Stage::failed && step.refusal == events::Refusal::not_leader && counts)
                m_rejections.add(m_roster.coordinator().id(), why, payment, protocol.value_or(m_roster.shape().protocol));
            progress(step);
        };
        // One coordinator takes all payments, so that it sends large batches to etcd. If that is the owner of the schedule, it also sees
        // the credits that scheduled payments wait for.
        std::optional<std::size_t> place;
        std::vector<base::NodeId> only;
        if (m_roster.all_coordinate()) {
            // A coordinator whose replica lacks the scheduled payment would take this one for a new payment.
            if (!submission.paid) only = std::move(submission.scheduled_at);
            const auto managers = m_roster.shape().managers();
            const auto first = std::ranges::find(managers, submission.running_at.empty() ? leader() : submission.running_at);
            if (first != managers.end()) place = first - managers.begin();
        }
        const std::chrono::milliseconds patience(needs_leader ? m_options.prepare_timeout_ms : restart_ms);
        return m_leaders->submit({std::move(payment), std::move(protocol), std::move(counted), patience, submission.paid, place,
                                  std::move(only), submission.running_at});
    }
    auto life = m_roster.coordinator().reach();
    if (!life && m_roster.shape().managers().size() > 1 &&
        commit::declared_of(protocol ? protocol->name : m_roster.shape().protocol.name).keepers == commit::Keepers::managers)
        return base::Error{life.error().code,
                           msg("%1. The other acceptors finish its open payments, but new payments need this node", life.error().message)};
    if (!life) return life.error();
    return (*life)->submit(std::move(payment), std::move(protocol), std::move(submission.progress), submission.paid);
}

// Scheduled payments are stored by the node that starts payments: the coordinator, or the leader of a group. If the leader is gone, asking
// any other replica triggers the search for a new one.
base::Result<> RoutingHost::withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note,
                                               operators::AnswerCallback answer) {
    Member* keeper = &m_roster.coordinator();
    std::vector<Member*> others;
    if (m_roster.replicated(m_roster.shape().protocol.name)) {
        const auto row = m_hub.with_view([&](const view::View& view) { return view.scheduled(idempotency_key); });
        if (row && !row->over && row->scheduled->proof_lsn == 0) {  // The leader may not know it yet.
            runtime::OutAnswer later;
            later.reject(base::unavailable(
                msg("this scheduled payment is only at %1, which has not copied it to the other coordinators yet; try again",
                    row->node.name())));
            later.refusal = events::Refusal::not_leader;
            answer(later);
            return base::Ok{};
        }
        if (Member* node = m_roster.find(leader())) keeper = node;
        others = m_roster.beginners();
    }
    auto life = keeper->reach();
    for (auto other = others.begin(); !life && other != others.end(); ++other)
        if (auto there = (*other)->reach()) life = std::move(there);
    if (!life) return life.error();
    return (*life)->request(runtime::WithdrawParked{0, idempotency_key, std::make_shared<const events::OperatorNote>(note)},
                            std::move(answer));
}

base::Result<> RoutingHost::order(base::NodeId id, runtime::OperatorOrder order, operators::AnswerCallback answer) {
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    return (*life)->request(std::move(order), notifying_schedule({id, {}}, std::move(answer)));
}

base::Result<> RoutingHost::open_accounts(base::NodeId id, std::vector<events::AccountLine> lines, const events::OperatorNote& note,
                                          operators::AnswerCallback answer) {
    if (m_roster.find(id) && !m_roster.shape().participates(id))
        return base::invalid_argument(msg("node: %1 is a coordinator and has no accounts", id.name()));
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    return (*life)->request(runtime::OpenAccounts{0, std::move(lines), std::make_shared<const events::OperatorNote>(note)},
                            std::move(answer));
}

base::Result<> RoutingHost::review_store(base::NodeId id, events::StoreRequest request, operators::AnswerCallback answer) {
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    return (*life)->request(std::move(request), std::move(answer));
}

base::Result<> RoutingHost::set_account(base::NodeId id, const std::string& account, const events::AccountSettings& settings,
                                        const events::OperatorNote& note, operators::AnswerCallback answer) {
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    // A higher overdraft limit may cover a scheduled payment that lacked funds.
    return (*life)->request(runtime::SetAccount{0, account, settings, std::make_shared<const events::OperatorNote>(note)},
                            notifying_schedule({id, account}, std::move(answer)));
}

operators::AnswerCallback RoutingHost::notifying_schedule(runtime::AccountChanged change, operators::AnswerCallback answer) {
    return [this, change = std::move(change), answer = std::move(answer)](const runtime::OutAnswer& done) {
        if (done.code == base::ErrorCode::ok) notify_schedule(change);
        answer(done);
    };
}

void RoutingHost::notify_schedule(const runtime::AccountChanged& change) const {
    for (const Member* keeper : m_roster.beginners())
        if (const auto there = keeper->endpoint()) there->post(change);
}

base::Result<> RoutingHost::log_safeguards(base::NodeId id, std::vector<events::RecordPtr> records, operators::AnswerCallback answer) {
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    return (*life)->request(runtime::RepairRecords{0, std::move(records)}, notifying_schedule({id, {}}, std::move(answer)));
}

base::Result<> RoutingHost::remark(base::NodeId id, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                                   operators::AnswerCallback answer) {
    auto life = m_roster.reach(id);
    if (!life) return life.error();
    return (*life)->request(runtime::AuditOrder{0, std::move(note), xid}, std::move(answer));
}

}  // namespace indoubt::cluster
