// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/key_admission.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <iterator>
#include <string>
#include <utility>

#include "base/limits.h"
#include "base/text.h"
#include "engine/runtime/digest.h"
#include "events/likeness.h"

namespace indoubt::cluster {

namespace {

constexpr std::size_t keys_asked_at_once = 512;
constexpr std::chrono::seconds key_answer_most{5};

base::Digest128 key_at_bank(const base::Digest128& key, base::NodeId bank) {
    const std::uint64_t salt = base::mix64(bank.packed());
    return {key.high ^ salt, key.low ^ base::mix64(salt)};
}

// A question to one incarnation of a node.
template <class Answer>
class NodeQuestion {
  public:
    template <class Input>
    NodeQuestion(const Member& node, Input input) : m_node(&node) {
        auto owner = std::make_shared<std::promise<Answer>>();
        m_future = owner->get_future();
        input.answer = [promise = std::move(owner)](Answer answer) { promise->set_value(std::move(answer)); };
        if (const auto life = node.reach(); life && (*life)->post(std::move(input))) m_incarnation = (*life)->incarnation();
    }
    base::NodeId node() const { return m_node->id(); }

    // Returns nothing if the node is down or suspended, if the question was rejected, or if `give_up` returns true first.
    std::optional<Answer> wait(const std::function<bool()>& give_up) {
        for (std::chrono::milliseconds pause{0}; m_future.wait_for(pause) != std::future_status::ready; pause = poll_every) {
            const auto life = m_node->reach();
            if (!life || (*life)->incarnation() != m_incarnation || give_up()) return std::nullopt;
        }
        try {
            return m_future.get();
        } catch (const std::future_error&) {  // The callback was destroyed without a call.
            return std::nullopt;
        }
    }

  private:
    static constexpr std::chrono::milliseconds poll_every{20};
    const Member* m_node;
    base::Incarnation m_incarnation = 0;
    std::future<Answer> m_future;
};

// Whether `bank` votes on this payment now. If so, it rejects a key that it knows for another transaction by itself.
bool votes_now(base::NodeId bank, const events::Payment& payment, bool scheduled) {
    return !scheduled && std::any_of(payment.legs.begin(), payment.legs.end(), [&](const events::Leg& leg) { return leg.node == bank; });
}

base::Xid open_xid(const runtime::KeyUse& use) { return use.undecided ? use.undecided->xid : use.branch; }

base::Error key_unknown_without(const std::string& key, base::NodeId node) {
    return base::unavailable(
        msg("idempotency_key: \"%1\" may belong to an earlier payment, and node %2 is not responding; no new payment was made. Retry with "
            "the same key when the node is up again",
            key, node.name()));
}

base::Error key_undecided(const std::string& key) {
    return base::unavailable(
        msg("idempotency_key: \"%1\" belongs to a payment whose outcome is not yet known; no new payment was made. Retry with the same key",
            key));
}

}  // namespace

std::vector<bool> keys_are_unused_at(const Member& coordinator, const std::vector<std::string>& keys) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    const auto too_late = [&] { return std::chrono::steady_clock::now() > deadline; };
    std::vector<NodeQuestion<runtime::KeyUse>> questions;
    questions.reserve(keys.size());
    for (const std::string& key : keys) questions.emplace_back(coordinator, runtime::KeyQuery{key, {}});
    std::vector<bool> unused;
    unused.reserve(keys.size());
    for (auto& question : questions) {
        const auto use = question.wait(too_late);
        unused.push_back(use && !use->paid && !use->undecided && !use->scheduled);
    }
    return unused;
}

KeyAdmission::KeyAdmission(const Roster& members, const HostClock& clock, Begin begin)
    : m_members(members), m_clock(clock), m_begin(std::move(begin)) {
    const std::lock_guard lock(m_mutex);
    for (const auto& node : m_members) m_unloaded.insert(node->id());
    plan_loading();
}

KeyAdmission::~KeyAdmission() { stop(); }

void KeyAdmission::stop() {
    m_stopping = true;
    m_checker.stop();
    m_loader.stop();
}

void KeyAdmission::add_keys(base::NodeId node, const std::vector<base::Digest128>& keys) {
    const bool is_bank = m_members.shape().participates(node);
    const std::lock_guard lock(m_mutex);
    for (const base::Digest128& key : keys) {
        if (!is_bank) m_coordinated.add(key);
        if (m_coordinated.may_hold(key)) continue;
        m_unconfirmed.add(key);
        m_unconfirmed.add(key_at_bank(key, node));
    }
}

bool KeyAdmission::filters_exclude(const base::Digest128& key) const {
    return m_unloaded.empty() && !m_coordinated.may_hold(key) && !m_unconfirmed.may_hold(key);
}

bool KeyAdmission::is_unused(const std::string& key) const {
    const base::Digest128 digest = runtime::key_digest(key);
    const std::lock_guard lock(m_mutex);
    return !m_claims.contains(digest) && filters_exclude(digest);
}

bool KeyAdmission::bypasses_group(const std::optional<events::ProtocolChoice>& protocol) const {
    return protocol && m_members.replicated(m_members.shape().protocol.name) && !m_members.replicated(protocol->name);
}

base::Result<> KeyAdmission::submit(RoutedPayment submission) {
    const auto day = events::day_of(submission.payment->execution_date);
    const base::Digest128 key = runtime::key_digest(submission.payment->idempotency_key);
    const bool scheduled = events::is_stored_first(*submission.payment) || (day && *day > m_clock.today());
    Request request{std::move(submission), key, scheduled};
    auto& protocol = request.submission.protocol;

    std::unique_lock lock(m_mutex);
    if (m_queue.size() >= base::limits::mailbox_inputs_max)
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("too many payments are waiting for the idempotency check; try again in a second")};
    const auto [at, is_first] = m_claims.try_emplace(key, Claim{protocol});
    Claim& claim = at->second;
    if (bypasses_group(protocol) != bypasses_group(claim.protocol)) {
        if (request.scheduled) return key_undecided(request.submission.payment->idempotency_key);  // Only the group can schedule it.
        protocol = claim.protocol;
    }
    ++claim.requests;
    request.interruptions = claim.interruptions;

    // Scheduled payments all take the queue, so that they keep their order of entry.
    const bool is_new = is_first && filters_exclude(key);
    // If all its banks are unreachable, their stale mirrors cannot show that the key is new.
    const auto is_reachable = [this](const events::Leg& leg) { return m_members.reach(leg.node).ok(); };
    const bool is_certain = !m_members.coordinator().mirror() || std::ranges::any_of(request.submission.payment->legs, is_reachable);
    if (is_new && is_certain && !request.scheduled && !bypasses_group(protocol)) {
        lock.unlock();
        return pass_on(request);
    }
    if (!m_checking) m_checking = m_checker.run([this] { check_queued(); });
    if (!m_checking) {
        release(key);
        return base::unavailable(msg("the cluster is stopping"));
    }
    m_queue.push_back(std::move(request));
    return base::Ok{};
}

base::Result<> KeyAdmission::pass_on(const Request& request) {
    RoutedPayment watched = request.submission;
    watched.progress = [this, key = request.key, payment = watched.payment, progress = std::move(watched.progress),
                        ended = std::make_shared<bool>(false)](const operators::Progress& step) {
        if (step.stage != operators::Progress::Stage::accepted && !std::exchange(*ended, true)) record_outcome(key, *payment, step);
        progress(step);
    };
    auto begun = m_begin(std::move(watched));
    if (!begun) {
        const std::lock_guard lock(m_mutex);
        release(request.key);
    }
    return begun;
}

void KeyAdmission::release(const base::Digest128& key) {
    const auto claim = m_claims.find(key);
    if (--claim->second.requests == 0) m_claims.erase(claim);
}

void KeyAdmission::record_outcome(const base::Digest128& key, const events::Payment& payment, const operators::Progress& progress) {
    const std::lock_guard lock(m_mutex);
    if (progress.outcome == events::Outcome::commit || !progress.parked_until.empty()) m_coordinated.add(key);
    if (progress.code == base::ErrorCode::unavailable && progress.refusal != events::Refusal::not_leader) {
        ++m_claims.at(key).interruptions;
        m_unconfirmed.add(key);
        for (const events::Leg& leg : payment.legs) m_unconfirmed.add(key_at_bank(key, leg.node));
    }
    release(key);
}

// ---- asking the nodes ----

void KeyAdmission::check_queued() {
    for (;;) {
        std::vector<Request> requests;
        {
            const std::lock_guard lock(m_mutex);
            m_checking = !m_queue.empty();
            if (!m_checking) return;
            const auto end = m_queue.begin() + static_cast<std::ptrdiff_t>(std::min(m_queue.size(), keys_asked_at_once));
            requests.assign(std::make_move_iterator(m_queue.begin()), std::make_move_iterator(end));
            m_queue.erase(m_queue.begin(), end);
            for (Request& request : requests) request.coordinated = m_coordinated.may_hold(request.key);
            plan_loading();
        }
        const std::vector<Answers> answers = ask(requests);
        for (std::size_t i = 0; i < requests.size(); ++i) {
            Request& request = requests[i];
            base::Result<> begun = base::Ok{};
            if (auto paid = judge(request, answers[i])) {
                request.submission.paid = *paid;
                for (const auto& [node, use] : answers[i]) {
                    if (use.scheduled) request.submission.scheduled_at.push_back(node);
                    if (const base::Xid open = open_xid(use); !open.empty()) request.submission.running_at = open.coordinator;
                }
                // Only the group is sure to know whether a stored payment is held or was rejected.
                const auto is_stored = [](const auto& answer) {
                    return answer.second.scheduled && events::is_stored_first(*answer.second.scheduled->payment);
                };
                if (bypasses_group(request.submission.protocol) && std::ranges::any_of(answers[i], is_stored))
                    request.submission.protocol.reset();
                begun = pass_on(request);
            } else if (paid.error().code == base::ErrorCode::unavailable && requeue_if_outdated(request)) {
                continue;
            } else {
                begun = paid.error();
                const std::lock_guard lock(m_mutex);
                release(request.key);
            }
            if (!begun) request.submission.progress(operators::rejected_with(begun.error()));
        }
    }
}

// A concurrent submission may commit after the nodes have answered. The filter then holds a key that none of them has reported as paid,
// as if only a silent node knew it, so they are asked again. That happens at most once, because keys never leave the filter.
bool KeyAdmission::requeue_if_outdated(Request& request) {
    const std::lock_guard lock(m_mutex);
    if (m_stopping || request.coordinated || !m_coordinated.may_hold(request.key)) return false;
    m_queue.push_back(std::move(request));
    return true;
}

std::vector<KeyAdmission::Answers> KeyAdmission::ask(const std::vector<Request>& requests) const {
    std::vector<std::vector<NodeQuestion<runtime::KeyUse>>> questions(requests.size());
    for (const auto& node : m_members)
        for (std::size_t i = 0; i < requests.size(); ++i)
            questions[i].emplace_back(*node, runtime::KeyQuery{requests[i].submission.payment->idempotency_key, {}});
    const auto deadline = std::chrono::steady_clock::now() + key_answer_most;
    const std::function<bool()> give_up = [&] { return m_stopping || std::chrono::steady_clock::now() > deadline; };
    std::vector<Answers> answers(requests.size());
    for (std::size_t i = 0; i < requests.size(); ++i)
        for (auto& question : questions[i])
            if (auto use = question.wait(give_up)) answers[i].emplace(question.node(), std::move(*use));
    return answers;
}

base::Result<std::optional<ports::Paid>> KeyAdmission::judge(const Request& request, const Answers& answers) const {
    if (m_stopping) return base::unavailable(msg("the cluster is stopping"));
    std::optional<ports::Paid> paid;
    for (const auto& [node, use] : answers)
        if (use.paid && (!paid || paid->payment == base::Digest128{})) paid = use.paid;
    if (paid) {
        // Branches of earlier versions kept the key without the digest. Only the coordinator can tell whether this is the same payment.
        if (paid->payment == base::Digest128{} && !answers.contains(paid->xid.coordinator))
            return key_unknown_without(request.submission.payment->idempotency_key, paid->xid.coordinator);
        return paid;
    }
    // A redelivery starts no attempt, so an open branch or a silent bank does not matter.
    const events::Payment& payment = *request.submission.payment;
    for (const auto& [node, use] : answers)
        if (request.scheduled && use.scheduled && events::is_stored_first(*use.scheduled->payment) &&
            runtime::repeats_stored(*use.scheduled->payment, payment))
            return paid;
    if (auto free = check_open_payments(request, answers); !free) return free.error();
    if (auto certain = check_other_hosts(request, answers); !certain) return certain.error();
    // The key was unused when it was scheduled, and the owner of the schedule knows the rest.
    const auto is_replicated = [](const auto& answer) { return answer.second.scheduled && answer.second.scheduled->proof_lsn != 0; };
    if (std::ranges::any_of(answers, is_replicated) && !bypasses_group(request.submission.protocol)) return paid;
    if (auto certain = check_silent_nodes(request, answers); !certain) return certain.error();
    return paid;
}

base::Result<> KeyAdmission::check_open_payments(const Request& request, const Answers& answers) const {
    const events::Payment& payment = *request.submission.payment;
    const bool has_leader = std::any_of(answers.begin(), answers.end(), [](const auto& answer) { return answer.second.leads; });
    std::set<base::Xid> open, guarded;
    for (const auto& [node, use] : answers) {
        if (const auto& other = use.undecided; other && !runtime::is_payment(other->payment, payment, other->ended_s))
            return runtime::key_used_by(payment.idempotency_key, other->xid);
        if (!use.branch.empty()) (votes_now(node, payment, request.scheduled) ? guarded : open).insert(use.branch);
        if (!use.scheduled) continue;
        // A follower may not have heard of a withdrawal yet, so what the group has scheduled is judged by its leader where possible.
        const bool of_group = use.scheduled->proof_lsn != 0;
        const bool counts = !of_group || (bypasses_group(request.submission.protocol) && (use.leads || !has_leader));
        if (counts && !runtime::repeats_stored(*use.scheduled->payment, payment)) return runtime::key_stored_for(*use.scheduled);
    }
    if (!std::includes(guarded.begin(), guarded.end(), open.begin(), open.end())) return key_undecided(payment.idempotency_key);
    return base::Ok{};
}

// A host fails with a coordinator and a bank at once. A second attempt elsewhere would then abort for lack of that bank's vote, and its
// client would take the payment for aborted, although the first attempt can still commit.
base::Result<> KeyAdmission::check_other_hosts(const Request& request, const Answers& answers) const {
    if (!m_members.coordinator().mirror()) return base::Ok{};
    const events::Payment& payment = *request.submission.payment;
    for (const auto& [node, use] : answers) {
        const base::Xid first = open_xid(use);
        if (first.empty()) continue;
        const auto coordinator = answers.find(first.coordinator);
        if (coordinator == answers.end() || (m_members.all_coordinate() && !coordinator->second.leads))
            return key_undecided(payment.idempotency_key);
    }
    const std::lock_guard lock(m_mutex);
    const auto is_silent = [&](const events::Leg& leg) { return m_members.find(leg.node) && !answers.contains(leg.node); };
    const bool may_mislead = filters_exclude(request.key) ? !request.scheduled && std::ranges::all_of(payment.legs, is_silent)
                                                          : std::ranges::any_of(payment.legs, is_silent);
    for (const Member* manager : m_members.beginners()) {
        if (answers.contains(manager->id())) continue;
        if (may_mislead || manager->mirror()->schedules_alone(request.key))
            return key_unknown_without(payment.idempotency_key, manager->id());
    }
    return base::Ok{};
}

// No node that answered knows the key. Could one of the others?
base::Result<> KeyAdmission::check_silent_nodes(const Request& request, const Answers& answers) const {
    const events::Payment& payment = *request.submission.payment;
    const auto coordinators = m_members.all_coordinate() ? m_members.managers() : std::vector{&m_members.coordinator()};
    const std::lock_guard lock(m_mutex);
    // A concurrent submission of the key was interrupted, perhaps after the nodes had answered.
    if (m_claims.at(request.key).interruptions != request.interruptions) return key_undecided(payment.idempotency_key);

    // Every bank that moved money knows the key, and so does the coordinator unless the key is unconfirmed.
    const bool coordinated = m_coordinated.may_hold(request.key);
    const bool coordinator_may_know = std::ranges::any_of(coordinators, [&](const Member* node) {
        return !answers.contains(node->id()) && (coordinated || m_unloaded.contains(node->id()));
    });
    for (const auto& node : m_members) {
        const base::NodeId bank = node->id();
        if (!m_members.shape().participates(bank) || answers.contains(bank) || votes_now(bank, payment, request.scheduled)) continue;
        if (coordinator_may_know || m_unconfirmed.may_hold(key_at_bank(request.key, bank)))
            return key_unknown_without(payment.idempotency_key, bank);
    }
    // No bank knows a payment that the group has only scheduled.
    const bool has_leader = std::any_of(answers.begin(), answers.end(), [](const auto& answer) { return answer.second.leads; });
    if (coordinated && !has_leader && bypasses_group(request.submission.protocol))
        for (const base::NodeId manager : m_members.shape().managers())
            if (!answers.contains(manager)) return key_unknown_without(payment.idempotency_key, manager);
    return base::Ok{};
}

// ---- loading the filters ----

void KeyAdmission::plan_loading() {
    if (m_loading || m_unloaded.empty()) return;
    std::vector<Member*> nodes = m_members.all();
    std::erase_if(nodes, [this](const Member* node) { return !m_unloaded.contains(node->id()) || (!node->reach() && !node->mirror()); });
    if (nodes.empty()) return;
    // Managers come first: a key of a bank is unconfirmed if none of them has it.
    std::stable_partition(nodes.begin(), nodes.end(), [this](const Member* node) { return !m_members.shape().participates(node->id()); });
    m_loading = m_loader.run([this, nodes] {
        for (const Member* node : nodes) {
            if (!load(*node)) continue;
            const std::lock_guard lock(m_mutex);
            m_unloaded.erase(node->id());
        }
        const std::lock_guard lock(m_mutex);
        m_loading = false;
    });
}

// False: the node went down before it had listed all its keys.
bool KeyAdmission::load(const Member& node) {
    for (std::optional<base::Digest128> after; !m_stopping;) {
        const auto keys =
            node.mirror()
                ? node.mirror()->keys(after)
                : NodeQuestion<std::vector<base::Digest128>>(node, runtime::KeyScan{after, {}}).wait([this] { return m_stopping.load(); });
        if (!keys) return false;
        if (after && keys->empty()) return true;
        after = after ? keys->back() : base::Digest128{};
        add_keys(node.id(), *keys);
    }
    return false;
}

}  // namespace indoubt::cluster
