// SPDX-License-Identifier: GPL-3.0-or-later
// The first half of startup: every node's log is opened and read, and failures are classified by what they affect. A damaged, missing or
// foreign file affects only its node, which stays down with the reason while the others serve. A failure that an option or another version
// of this program would fix affects the cluster, and so does a directory in which no log identifies its owner.
#include <algorithm>
#include <future>

#include "base/text.h"
#include "cluster/control/opening.h"
#include "cluster/repair/rehearsed_logs.h"
#include "net/security/token.h"

namespace indoubt::cluster {

namespace {

// Runs in parallel, because each node waits for its own file.
template <class Step>
std::vector<base::Result<>> each(const std::vector<Node*>& nodes, const Step& step) {
    std::vector<std::future<base::Result<>>> running;
    running.reserve(nodes.size());
    for (Node* node : nodes) running.push_back(std::async(std::launch::async, [node, &step] { return step(*node); }));
    std::vector<base::Result<>> results;
    results.reserve(nodes.size());
    for (auto& one : running) results.push_back(one.get());
    return results;
}

const base::Result<>* first_failure(const std::vector<base::Result<>>& results) {
    const auto failed = std::find_if(results.begin(), results.end(), [](const auto& result) { return !result.ok(); });
    return failed == results.end() ? nullptr : &*failed;
}

FoundLogs found_in(const std::vector<Node*>& opened) {
    FoundLogs logs;
    for (Node* node : opened) logs.push_back(node->opening().found());
    return logs;
}

// Participants for which no address is given keep the one of the most recent start.
void keep_addresses(events::ClusterShape& shape, const std::vector<Node*>& opened, const ClusterOptions& options) {
    const auto newest = std::ranges::max_element(opened, {}, [](Node* node) { return node->opening().recovered().last_hlc; });
    const auto last = newest == opened.end() ? nullptr : (*newest)->opening().log_shape().latest;
    if (!last) return;
    for (auto& member : shape.members) {
        const auto stored = std::ranges::find(last->members, member.node, &events::ClusterShape::Member::node);
        if (stored != last->members.end() && !options.accounts.contains(member.node)) member.accounts = stored->accounts;
    }
}

}  // namespace

std::vector<Node*> Opening::opened() const {
    std::vector<Node*> nodes = m_members.all();
    std::erase_if(nodes, [](const Node* node) { return !node->is_open(); });
    return nodes;
}

bool Opening::accepts_loss(const Node& node) const {
    return std::find(m_options.accept_loss.begin(), m_options.accept_loss.end(), node.id()) != m_options.accept_loss.end();
}

base::Result<> Opening::open() {
    const std::vector<Node*> all = m_members.all();
    const auto read = each(all, [&](Node& node) { return node.open(accepts_loss(node), {}, accepts_loss(node)); });
    for (std::size_t i = 0; i < all.size(); ++i)
        if (!read[i] && storage::SqliteLog::is_newer(all[i]->facts().database)) return read[i];
    const auto known = opened();
    m_young = std::none_of(known.begin(), known.end(), [](Node* node) { return node->opening().identity().has_value(); });
    if (const auto* failed = first_failure(read); failed && m_young) {  // no log shows that this directory holds an Indoubt cluster
        if (failed->error().code != base::ErrorCode::data_loss) return *failed;
        Text all_of_them;
        for (const auto& one : read)
            if (!one.ok()) all_of_them = all_of_them.empty() ? one.error().message : msg("%1. %2", all_of_them, one.error().message);
        return base::data_loss(msg(
            "%1. To continue without the lost records: indoubtd --accept-loss NODE --reason TEXT, for each affected node", all_of_them));
    }
    if (auto named = identify(); !named) return named;
    for (Node* node : opened())
        if (auto fits = node->opening().log_shape().fits(m_members.shape(), node->facts().database); !fits) return fits;
    for (const auto& [node, hlc] : foreign_after(found_in(opened())))
        (void)m_members.find(node)->open(false, hlc);  // After a failure, it stays down.
    for (Node* node : opened()) m_lost_records.hear(*node);
    for (Node* node : opened()) m_lost_records.hear_since_end_of(*node);
    m_lost_records.tell_copies(opened());
    for (Node* node : opened()) m_lost_records.tell(*node, accepts_loss(*node) ? &m_options.accept_note : nullptr, accepts_loss(*node));
    const auto begun = each(opened(), [this](Node& node) { return node.begin(m_members.shared_shape()); });
    const bool any = std::any_of(begun.begin(), begun.end(), [](const auto& result) { return result.ok(); });
    if (const auto* failed = first_failure(begun); failed && (m_young || !any)) return *failed;
    for (const auto& node : m_members)
        if (!node->life()) m_log(Remark::trouble, "node " + node->id().name() + " stays down: " + node->facts().problem.english());
    tell_searches(all);
    return base::Ok{};
}

NodeControl::Checks Opening::checks(HistoryReplay& replay) {
    NodeControl::Checks checks;
    checks.refused = [&replay](Node& node) { replay.tell_refused(node); };
    checks.opened = [this](Node& node, const events::OperatorNote* accepted) -> base::Result<> {
        if (const auto hlc = foreign_after(node, m_lost_records.witnesses(), m_members))
            if (auto reopened = node.open(false, hlc); !reopened) return reopened;
        m_lost_records.hear_since_end_of(node);
        m_lost_records.tell(node, accepted);
        return base::Ok{};
    };
    checks.begun = [this, &replay](Node& node) {
        tell_searches({&node});
        replay.tell_books(node);
    };
    return checks;
}

// Only the first start of a copy, or of an older directory, has such logs.
void Opening::tell_searches(const std::vector<Node*>& started) const {
    std::string names;
    for (Node* node : started)
        if (const auto life = node->life(); life && life->searches_log()) names += (names.empty() ? "" : ", ") + node->id().name();
    if (!names.empty())
        m_log(Remark::progress,
              "indexing earlier payments for duplicate detection on these nodes: " + names + ". New payments wait until this finishes");
}

// Determines the cluster's identity from the majority of the logs. A new log adopts the identity of the others, which is empty if they
// predate cluster identities. If all logs are new, the cluster is new.
base::Result<> Opening::identify() {
    const auto common = common_identity(found_in(opened()));
    if (!common) return common.error();
    for (Node* node : opened())
        if (const auto own = node->opening().identity(); own && own != *common) node->put_away(of_another_cluster(node->facts().database));
    auto shape = m_members.shape();
    const auto identity = *common ? **common : security::make_identity();
    if (!identity) return identity.error();
    shape.identity = *identity;
    keep_addresses(shape, opened(), m_options);
    m_members.take_shape(std::make_shared<const events::ClusterShape>(std::move(shape)));
    return base::Ok{};
}

}  // namespace indoubt::cluster
