// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/database_nodes.h"

#include <pthread.h>

#include <algorithm>
#include <future>
#include <utility>

#include "base/text.h"
#include "cluster/xa/decision_reader.h"
#include "cluster/xa/server_facts.h"
#include "events/notes.h"
#include "view/fold/foreign.h"
#include "xa/databases/judge.h"

namespace indoubt::cluster {

namespace {

using commit::OrderKind;
using databases::Resolution;
using databases::Settled;
using namespace std::chrono_literals;

constexpr auto between_server_looks = 1s;
constexpr auto settles_itself = 5s;  // a manager that is well has settled its branch by then
constexpr auto check_timeout = 5s;
constexpr int failures_until_down = 2;
constexpr std::chrono::seconds delivered_anew = 1min, waits_delivered_anew = 10s;

events::PaymentPtr described(const databases::Maker& maker) {
    auto payment = std::make_shared<events::Payment>();
    payment->refs.reference = maker.global.empty() ? "(no name)" : maker.global;
    payment->debtor.name = std::string(databases::name(maker.manager));
    if (payment->debtor.name.empty()) payment->debtor.name = "an application";
    if (!maker.instance.empty()) payment->debtor.name += ", " + maker.instance;
    const databases::Keeping kept = databases::keeping(maker);
    payment->remark = kept.where + "\n" + kept.absent + "\n" + kept.by_itself;  // the Desk says them one by one
    return payment;
}

runtime::OutAnswer answer_with(base::ErrorCode code, Text text, const base::Xid& xid = {}) {
    return {.xid = xid, .code = code, .text = std::move(text)};
}

bool commits(OrderKind kind) { return kind == OrderKind::force_commit || kind == OrderKind::deliver_commit; }
bool settles(OrderKind kind) { return commits(kind) || kind == OrderKind::force_rollback || kind == OrderKind::deliver_abort; }

}  // namespace

events::ClusterShape shape_of(const ClusterOptions& options) {
    events::ClusterShape shape;
    shape.name = options.name;
    shape.environment = options.environment;
    shape.coordinator = view::own_node;
    shape.members.push_back({shape.coordinator, "this program", ""});
    for (const auto& server : options.databases->servers) shape.members.push_back({base::NodeId::of(server.name), server.name, ""});
    return shape;
}

DatabaseNode::DatabaseNode(databases::AttachedServer server, Parts parts)
    : m_attached(std::move(server)), m_id(base::NodeId::of(m_attached.name)), m_parts(std::move(parts)), m_thread([this] { run(); }) {}

DatabaseNode::~DatabaseNode() {
    stop();
    m_thread.join();
}

void DatabaseNode::stop() {
    {
        std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_all();
}

void DatabaseNode::enqueue(std::function<void()> job) {
    {
        std::lock_guard lock(m_mutex);
        m_jobs.push_back(std::move(job));
    }
    m_wake.notify_all();
}

void DatabaseNode::order(runtime::OperatorOrder order, operators::AnswerCallback answer) {
    enqueue([this, order = std::move(order), answer = std::move(answer)] { answer(settle(order)); });
}

std::future<DatabaseNode::Checked> DatabaseNode::check(const base::Xid& xid, OrderKind kind, bool listed) {
    auto checked = std::make_shared<std::promise<Checked>>();
    auto answer = checked->get_future();
    enqueue([this, xid, kind, listed, checked] {
        auto found = listed ? objection(xid, kind) : unlisted_branch(xid);
        const auto held = m_held.find(xid);
        const bool alone = held != m_held.end() && !held->second.branches.empty() && held->second.branches.front().maker.alone;
        checked->set_value({std::move(found), alone});
    });
    return answer;
}

void DatabaseNode::look_at(const base::Xid& xid) {
    {
        std::lock_guard lock(m_mutex);
        m_read.insert(xid);
    }
    m_wake.notify_all();
}

// Orders first; then the look that is due, and whoever wants to read of a transaction.
void DatabaseNode::run() {
    pthread_setname_np(pthread_self(), ("db-" + m_attached.name).c_str());
    auto next_look = std::chrono::steady_clock::now();
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        if (!m_jobs.empty()) {
            const auto job = std::move(m_jobs.front());
            m_jobs.pop_front();
            lock.unlock();
            job();
        } else if (std::chrono::steady_clock::now() >= next_look) {
            lock.unlock();
            static_cast<void>(look());
            next_look = std::chrono::steady_clock::now() + between_server_looks;
        } else if (!m_read.empty()) {
            const base::Xid xid = *m_read.begin();
            m_read.erase(m_read.begin());
            lock.unlock();
            explain(xid);
        } else {
            m_wake.wait_until(lock, next_look, [this] { return m_stopping || !m_jobs.empty() || !m_read.empty(); });
            continue;
        }
        lock.lock();
    }
}

base::Result<> DatabaseNode::look() {
    if (!m_server) {
        auto opened = m_parts.open({.uri = m_attached.uri});
        if (!opened) return unreachable(opened.error());
        m_server = std::move(*opened);
    }
    const auto look = m_server->look();
    if (!look) return unreachable(look.error());
    m_now_ms = look->now_ms;
    // What a replica lists belongs to its primary. After a failover it says nothing of what this server held before.
    m_replica = look->replica;
    if (m_replica) {
        tells_nothing(msg("the server is a replica: its primary has the branches"));
        return base::failed_precondition(msg("%1 is now a replica: the branches are on its primary", m_attached.name));
    }
    m_failed = 0;
    const Node* node = m_parts.members.find(m_id);
    if (!node->life()) {
        const events::OperatorNote note{"Indoubt", msg("the server answers again"), {}, {}, {}};
        if (auto started = m_parts.control.control(m_id, operators::NodeAction::start, note, true); !started) return started.error();
    }
    if (!m_recalled) recall();
    if (!m_recalled) return base::unavailable(msg("the log of %1 is still being read", m_attached.name));
    take(look->branches);
    return base::Ok{};
}

void DatabaseNode::tells_nothing(const Text& why) {
    if (++m_failed >= failures_until_down && m_parts.members.find(m_id)->life())
        static_cast<void>(m_parts.control.control(m_id, operators::NodeAction::stop, {"Indoubt", why, {}, {}, {}}, true));
}

base::Error DatabaseNode::unreachable(const base::Error& why) {
    tells_nothing(msg("the server does not answer: %1", why.message));
    return base::unavailable(msg("%1 is not responding: %2", m_attached.name, why.message));
}

void DatabaseNode::take(const std::vector<databases::Branch>& branches) {
    const auto now = std::chrono::steady_clock::now();
    HeldByXid listed;
    for (const auto& branch : branches) {
        HeldBranches& one = listed[m_parts.transactions.name(m_attached.name, branch)];
        one.branches.push_back(branch);
        one.seen = now;
        one.identity = m_server->about().identity;
    }
    std::vector<base::Xid> before;
    for (const auto& [xid, one] : m_held) before.push_back(xid);
    for (const auto& gone : take_listed(m_held, std::move(listed))) end(gone);
    std::vector<base::Xid> found, ended;
    for (const auto& [xid, one] : m_held) {
        if (one.over())
            ended.push_back(xid);
        else if (!one.stands && (now - one.seen >= settles_itself || is_older(one.branches.front())))
            found.push_back(xid);
    }
    for (const auto& [xid, one] : m_held)
        if (one.stands && !one.begun && !one.branches.empty()) m_parts.transactions.has_all(xid, m_id);
    for (const auto& xid : ended) finish(xid, by_server(msg("it was settled at the server")));
    for (const auto& xid : before)
        if (!m_held.contains(xid)) m_parts.transactions.forget(xid);
    if (!found.empty()) write_down(found);
}

// It was prepared for so long before anybody here looked, as its server tells, or its id: nobody has to wait for that again.
bool DatabaseNode::is_older(const databases::Branch& branch) const {
    using std::chrono::milliseconds;
    if (branch.prepared_ms != 0 && m_now_ms != 0) return milliseconds(m_now_ms - branch.prepared_ms) >= settles_itself;
    constexpr auto clocks_differ = 1min;
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return branch.maker.made_ms != 0 && now - milliseconds(branch.maker.made_ms) >= settles_itself + clocks_differ;
}

void DatabaseNode::write_down(const std::vector<base::Xid>& found) {
    std::vector<events::RecordPtr> records;
    for (const auto& xid : found) {
        const HeldBranches& held = m_held.at(xid);
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::prepared;
        record->forced = true;
        record->xid = xid;
        record->protocol = m_parts.members.shape().protocol;
        record->enrolled.push_back({m_id, true, 1});
        record->payment = described(held.branches.front().maker);
        for (const auto& branch : held.branches)
            if (branch.prepared_ms != 0 && (record->at_ns == 0 || branch.prepared_ms * 1'000'000 < record->at_ns))
                record->at_ns = branch.prepared_ms * 1'000'000;
        record->bytes = branches_as_bytes(held);
        records.push_back(std::move(record));
    }
    const auto written = m_parts.members.ask(m_id, runtime::RepairRecords{0, std::move(records), true});
    if (!written || written->wait_for(10s) != std::future_status::ready) return;  // the next look tries again
    for (const auto& xid : found) {
        m_held.at(xid).stands = true;
        join_earlier(xid);
    }
}

// Its other branches were settled, and it was over, before anybody saw this one: its server was down then, or was attached later. So it is
// to end like them, unless an application has used the id for another transaction.
void DatabaseNode::join_earlier(const base::Xid& xid) {
    const auto earlier = m_parts.transactions.earlier(xid);
    if (!earlier || earlier->outcome == events::Outcome::none) return;
    const auto& branches = m_held.at(xid).branches;
    // The earlier transaction is known to have been open for this long; its end may have been noticed much later.
    const std::int64_t open_until_ns = std::min(earlier->prepared_ns + std::chrono::nanoseconds(settles_itself).count(), earlier->ended_ns);
    const auto belongs = [&](const databases::Branch& branch) {
        const bool unique = databases::has_unique_ids(branch.maker.manager);
        if (branch.prepared_ms == 0) return unique;
        return branch.prepared_ms * 1'000'000 <= (unique && !earlier->had_branch ? earlier->ended_ns : open_until_ns);
    };
    const bool committed = earlier->outcome == events::Outcome::commit;
    if (!std::all_of(branches.begin(), branches.end(), belongs))
        return note(xid,
                    committed
                        ? msg("a transaction of the same name was committed before. If this branch belongs to it, it is to end so, too")
                        : msg("a transaction of the same name was rolled back before. If this branch belongs to it, it is to end so, too"));
    const auto by = by_server(committed ? msg("the other branches of this transaction were committed before this one was found")
                                        : msg("the other branches of this transaction were rolled back before this one was found"));
    static_cast<void>(m_parts.transactions.decide(xid, earlier->outcome, by));
}

// Branches that stand in the log of before this start, and may have been settled meanwhile.
void DatabaseNode::recall() {
    const auto life = m_parts.members.reach(m_id);
    if (!life || !m_parts.hub.catch_up()) return;
    std::vector<base::Xid> open;
    m_parts.hub.with_view([&](const view::View& view) {
        for (const auto& xid : view.open_transactions()) {
            const auto payment = view.find(xid);
            const auto* branch = payment ? payment->branch(m_id) : nullptr;
            if (branch && branch->phase == view::BranchPhase::prepared) open.push_back(xid);
        }
    });
    // The index may lack the last records before a stop. Without their transaction numbers, a reused id looks like the old branch.
    if (!open.empty() && !(*life)->log().catch_up(std::chrono::milliseconds(check_timeout).count())) return;
    m_recalled = true;
    for (const auto& xid : open) {
        const auto read = (*life)->log().payment(xid);
        if (!read) continue;
        HeldBranches& held = m_held[xid];
        held.stands = true;
        for (const auto& event : read->events)
            if (const auto* record = event.record(); record && record->kind == events::RecordKind::prepared)
                branches_from_bytes(record->bytes, held);
    }
}

// A branch is no longer listed, and nobody here has settled it.
void DatabaseNode::end(const GoneBranch& gone) {
    HeldBranches& held = m_held.at(gone.xid);
    const bool another = !gone.identity.empty() && gone.identity != m_server->about().identity;
    const Settled ended =
        another ? Settled{Settled::End::before, {}, msg("another server answers at this address now")} : m_server->ended(gone.branch);
    if (ended.end == Settled::End::unknown) return held.branches.push_back(gone.branch);  // asked again at the next look
    const bool begun = std::exchange(held.begun, true);
    if (!ended.resolution) {
        held.unclear = true;
        return note(gone.xid, msg("%1. Look at its data there, and say how it ended", ended.text));
    }
    const auto by = by_server(msg("it was settled at the server: %1", ended.text));
    const auto outcome = *ended.resolution == Resolution::commit ? events::Outcome::commit : events::Outcome::abort;
    const auto decision = m_parts.transactions.decide(gone.xid, outcome, by, {.ended = held.known_end ? base::NodeId{} : m_id});
    if (!decision) {
        held.begun = begun;
        return held.branches.push_back(gone.branch);
    }
    held.known_end = true;
    held.against = held.against || decision->outcome != outcome;
}

// All that it had here has ended, and how is known. Written down as it is: where a branch ended against the decision, money is wrong
// somewhere, and everybody is to see it.
runtime::OutAnswer DatabaseNode::finish(const base::Xid& xid, events::OperatorNote by) {
    const auto decision = m_parts.transactions.decision(xid);
    if (decision.lsn == 0) return answer_with(base::ErrorCode::unavailable, msg("no decision has been made yet"));
    if (m_parts.transactions.is_over(xid, m_id)) {  // nothing is left to write down, and its machine takes no order any more
        m_held.erase(xid);
        m_parts.transactions.forget(xid);
        return answer_with(base::ErrorCode::ok, msg("the branch has finished"));
    }
    if (m_held.at(xid).against) {
        runtime::OperatorOrder forced;
        forced.xid = xid;
        forced.kind = decision.outcome == events::Outcome::commit ? OrderKind::force_rollback : OrderKind::force_commit;
        by.action = base::term(events::word(forced.kind));
        forced.note = std::make_shared<const events::OperatorNote>(by);
        tell(std::move(forced));
    }
    auto answer = deliver(xid, decision, by);
    if (answer.code == base::ErrorCode::ok) {
        m_held.erase(xid);
        m_parts.transactions.forget(xid);
    }
    return answer;
}

runtime::OutAnswer DatabaseNode::deliver(const base::Xid& xid, const ForeignTransactions::Decision& decision,
                                         const events::OperatorNote& by) {
    runtime::OperatorOrder order;
    order.xid = xid;
    order.kind = decision.outcome == events::Outcome::commit ? OrderKind::deliver_commit : OrderKind::deliver_abort;
    order.proof_lsn = decision.lsn;
    order.proof_node = decision.node;
    auto note = by;
    note.action = base::term(events::word(order.kind));  // the outcome, for the audit
    order.note = std::make_shared<const events::OperatorNote>(std::move(note));
    return tell(std::move(order));
}

runtime::OutAnswer DatabaseNode::tell(runtime::OperatorOrder order) {
    auto sent = m_parts.members.ask(m_id, std::move(order));
    if (!sent) return answer_with(sent.error().code, sent.error().message);
    if (sent->wait_for(10s) == std::future_status::ready) return sent->get();
    return answer_with(base::ErrorCode::unavailable, msg("timed out writing to the log"));
}

void DatabaseNode::note(const base::Xid& xid, const Text& text) {
    auto written = events::with_facts(by_server(), {.kind = events::NoteKind::remark, .comment = text});
    static_cast<void>(m_parts.members.ask(m_id, runtime::AuditOrder{0, std::make_shared<events::OperatorNote>(std::move(written)), xid}));
}

void DatabaseNode::explain(const base::Xid& xid) {
    const auto found = m_held.find(xid);
    const auto life = m_parts.members.reach(m_id);
    if (found == m_held.end() || !m_server || m_replica || !life) return;
    auto response = ask_about(*m_server, found->second.branches, m_now_ms, [this] {
        std::lock_guard lock(m_mutex);
        return m_stopping;
    });
    if (response.empty()) return;
    for (const auto known : {m_parts.transactions.consult(xid), m_parts.transactions.decision(xid).outcome})
        for (events::AtServer& one : response) {
            if (known == events::Outcome::commit) one.rollback.clear();
            if (known == events::Outcome::abort) one.commit.clear();
        }
    // Whoever looks at one transaction after the other, and back, has read this.
    const auto now = std::chrono::steady_clock::now();
    std::string still = events::without_ages(response);
    const bool waits = std::any_of(response.begin(), response.end(), [](const auto& one) { return !one.waiters.empty(); });
    if (still == found->second.reported_locks && now - found->second.reported_at < (waits ? waits_delivered_anew : delivered_anew)) return;
    found->second.reported_locks = std::move(still);
    found->second.reported_at = now;
    (*life)->post(runtime::Seen{xid, std::make_shared<const events::ServerReport>(events::report_of(std::move(response)))});
}

// Why this server must not be sent the order now. It is asked before anything is decided, so that a rejected order binds nobody.
std::optional<base::Error> DatabaseNode::objection(const base::Xid& xid, OrderKind kind) {
    if (xid.coordinator == base::NodeId::of(databases::node_name(databases::Manager::subscription)))
        return base::failed_precondition(msg(
            "do not resolve this branch: its subscription resolves it automatically, and stops permanently if it is resolved manually"));
    if (const auto looked = look(); !looked)
        return base::Error{looked.error().code, msg("%1. No command was sent to it", looked.error().message)};
    const auto found = m_held.find(xid);
    if (found == m_held.end()) return std::nullopt;
    HeldBranches& held = found->second;
    if (held.unclear && !held.reported_unclear) {
        held.reported_unclear = true;
        return base::failed_precondition(
            msg("%1 no longer has this branch, and its outcome is unknown. Check the data on that server, then commit or roll back to "
                "record what you found",
                m_attached.name));
    }
    if (!held.hidden.empty())
        return base::failed_precondition(
            msg("%1 reported success but did nothing: the branch keeps its locks and will be listed again after the server restarts. "
                "Resolve it then",
                m_attached.name));
    for (const auto& branch : held.branches)
        if (const auto why = m_server->refuses(branch)) return base::failed_precondition(msg("%1: %2", m_attached.name, *why));
    const auto outcome = commits(kind) ? events::Outcome::commit : events::Outcome::abort;
    const auto logged = m_parts.transactions.consult(xid);
    const bool as_data_say = held.unclear && held.branches.empty();
    if (logged == events::Outcome::none || logged == outcome || as_data_say || m_parts.transactions.decision(xid).outcome == logged ||
        m_parts.transactions.carried_out(xid, outcome))
        return std::nullopt;
    return base::failed_precondition(logged == events::Outcome::commit
                                         ? msg("its transaction manager decided to commit it, but an operator chose to roll it back, and "
                                               "no server is known to have done so. Check its data on every server that is not responding")
                                         : msg("its transaction manager decided to roll it back, and no server is known to have committed "
                                               "it. Check its data on every server that is not responding"));
}

// The order does not cover this server, so it must not hold a branch of the transaction.
std::optional<base::Error> DatabaseNode::unlisted_branch(const base::Xid& xid) {
    const auto looked = look();
    if (!looked && m_replica) return std::nullopt;  // its primary has the branches
    if (!looked) return base::Error{looked.error().code, msg("%1. It may hold a branch of this transaction", looked.error().message)};
    const auto found = m_held.find(xid);
    if (found == m_held.end() || found->second.branches.empty()) return std::nullopt;
    return base::failed_precondition(
        msg("%1 has a branch that was only just found, so its transaction manager may still be running. Try again in a few seconds",
            m_attached.name));
}

runtime::OutAnswer DatabaseNode::settle(const runtime::OperatorOrder& order) {
    const auto fail = [&](base::ErrorCode code, const Text& text) { return answer_with(code, text, order.xid); };
    if (!settles(order.kind)) return tell(order);
    const base::Xid xid = order.xid;
    if (const auto why = objection(xid, order.kind)) return fail(why->code, why->message);
    const auto found = m_held.find(xid);
    if (found == m_held.end()) return tell(order);  // it has ended here, as the node's log says
    HeldBranches& held = found->second;

    const events::OperatorNote by = order.note ? *order.note : events::OperatorNote{};
    const Resolution resolution = commits(order.kind) ? Resolution::commit : Resolution::rollback;
    const auto outcome = resolution == Resolution::commit ? events::Outcome::commit : events::Outcome::abort;
    const bool as_data_say = held.unclear && held.branches.empty();
    const bool delivers = order.kind == OrderKind::deliver_commit || order.kind == OrderKind::deliver_abort;
    events::OperatorNote says = by;
    if (as_data_say) {
        says.facts.unconfirmed_at = m_id;
        says.reason += events::unconfirmed_suffix(m_id);
    }
    const DecidedAt at{as_data_say && !held.known_end ? m_id : base::NodeId{}, m_id, delivers, as_data_say};
    const auto decision = m_parts.transactions.decide(xid, outcome, says, at);
    if (!decision) return fail(decision.error().code, decision.error().message);
    if (decision->outcome != outcome && !as_data_say)
        return fail(base::ErrorCode::failed_precondition, msg("the opposite decision is already logged: %1, in record %2 at %3",
                                                              events::word(decision->outcome), decision->lsn, decision->node.name()));
    bool untouched = !std::exchange(held.begun, true);
    for (; !held.branches.empty(); untouched = false) {
        const databases::Branch branch = held.branches.front();
        const Settled settled = m_server->settle(branch, resolution);
        const Text said = msg("%1: %2", m_attached.name, settled.text);
        if (settled.end == Settled::End::refused) {
            held.begun = !untouched;
            if (untouched) m_parts.transactions.has_all(xid, m_id);
            return fail(base::ErrorCode::failed_precondition, said);
        }
        if (settled.end == Settled::End::unknown) return fail(base::ErrorCode::unavailable, said);
        held.branches.erase(held.branches.begin());
        if (settled.end == Settled::End::hidden) {
            held.hidden.push_back(branch);
            return fail(base::ErrorCode::failed_precondition, said);
        }
        if (!settled.resolution) {
            held.unclear = held.reported_unclear = true;
            return fail(base::ErrorCode::failed_precondition,
                        msg("%1. Check the data on that server, then commit or roll back to record what you found", said));
        }
        held.known_end = true;
        if (*settled.resolution == resolution) continue;
        held.against = true;
        if (held.over()) static_cast<void>(finish(xid, by));
        return fail(base::ErrorCode::failed_precondition,
                    msg("%1 had already resolved it with the opposite outcome: %2", m_attached.name, settled.text));
    }
    held.against = held.against || decision->outcome != outcome;
    held.unclear = false;  // a person has looked
    return finish(xid, by);
}

DatabaseNodes::DatabaseNodes(const ClusterOptions& options, const Members& members, operators::Hub& hub, NodeControl& control)
    : m_transactions(members, hub), m_reader(std::make_unique<DecisionReader>(members, hub, m_transactions)) {
    m_transactions.set_consults([this](const base::Xid& xid) { return m_reader->read_for(xid); });
    const auto open = options.databases->open;
    for (const auto& server : options.databases->servers)
        m_nodes.push_back(std::make_unique<DatabaseNode>(server, DatabaseNode::Parts{members, hub, control, m_transactions, open}));
}

DatabaseNodes::~DatabaseNodes() {
    for (const auto& node : m_nodes) node->stop();  // each may be waiting for its server: all wait at once
}

void DatabaseNodes::look_at(const base::Xid& xid) const {
    for (const auto& node : m_nodes) node->look_at(xid);
}

base::Result<> DatabaseNodes::check(const base::Xid& xid, OrderKind kind, const std::vector<base::NodeId>& servers) const {
    if (!settles(kind)) return base::Ok{};
    // A new decision also binds branches that have not been found yet, so it needs an answer from every server.
    const bool decides = kind == OrderKind::force_commit || kind == OrderKind::force_rollback;
    struct Asked {
        base::NodeId server;
        bool listed;
        std::future<DatabaseNode::Checked> answer;
    };
    std::vector<Asked> asked;
    for (const bool listed : {true, false})
        for (const auto& node : m_nodes)
            if (listed == (std::find(servers.begin(), servers.end(), node->id()) != servers.end()) && (listed || decides))
                asked.push_back({node->id(), listed, node->check(xid, kind, listed)});
    const auto until = std::chrono::steady_clock::now() + check_timeout;
    std::optional<base::Error> objections;
    bool alone = false;
    for (Asked& one : asked) {
        if (alone && !one.listed) break;
        const auto checked = one.answer.wait_until(until) == std::future_status::ready
                                 ? one.answer.get()
                                 : DatabaseNode::Checked{base::unavailable(msg("%1 did not respond in time", one.server.name()))};
        alone = alone || checked.alone;
        if (!checked.objection) continue;
        if (!objections)
            objections = checked.objection;
        else if (objections->message != checked.objection->message)
            objections->message = msg("%1; %2", objections->message, checked.objection->message);
    }
    if (!objections) return base::Ok{};
    return base::Error{objections->code, msg("no branch was resolved: %1", objections->message)};
}

DatabaseNode* DatabaseNodes::find(base::NodeId id) const {
    const auto found = std::find_if(m_nodes.begin(), m_nodes.end(), [id](const auto& node) { return node->id() == id; });
    return found == m_nodes.end() ? nullptr : found->get();
}

}  // namespace indoubt::cluster
