// SPDX-License-Identifier: GPL-3.0-or-later
// A fake cluster with stuck payments, sufficient for bulk actions and their summaries. T is down. Thread-safe.
#pragma once
#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <set>

#include "client/fake_cluster.h"
#include "events/notes.h"
#include "support/typed_note.h"
#include "view/filter/filter.h"
#include "view/fold/view.h"

namespace indoubt::tests {

class StuckCluster : public FakeCluster {
  public:
    enum class Known { commit, abort, nothing };
    static constexpr std::int64_t now_hlc = 1;

    // Adds a payment of 1.00 EUR. Either T's decision is on disk, or no reachable node knows it.
    base::Xid add(int number, Known known, const std::string& claimed_by = {}) {
        view::Transaction payment;
        payment.xid = {called("T"), 1, static_cast<std::uint64_t>(number)};
        events::Payment what;
        what.refs.reference = "INV-" + std::to_string(number);
        what.amount = {100, base::Currency::of("EUR")};
        payment.payment = std::make_shared<const events::Payment>(std::move(what));
        payment.state = view::PaymentState::in_doubt;
        payment.claimed_by = claimed_by;
        if (known != Known::nothing) {
            payment.decision = known == Known::commit ? events::Outcome::commit : events::Outcome::abort;
            payment.decision_durable = payment.decision_on_disk = true;
            payment.decided_at = called("T");
            payment.decision_lsn = 10 + static_cast<std::uint64_t>(number);
        }
        for (const char* name : {"A", "B"}) {
            view::Branch branch;
            branch.node = called(name);
            branch.enrolled = true;
            branch.vote = events::Vote::yes;
            branch.phase = view::BranchPhase::prepared;
            branch.prepared_lsn = static_cast<std::uint64_t>(number);
            payment.branches.push_back(std::move(branch));
        }
        const std::lock_guard lock(m_mutex);
        m_payments[payment.xid] = payment;
        return payment.xid;
    }

    static base::NodeId called(const char* name) { return base::NodeId::of(name); }
    static view::View nodes() {
        view::View known;
        const auto tell = [&](base::NodeId which, events::EventKind kind, events::Payload payload = {}) {
            events::Event event;
            event.node = which;
            event.kind = kind;
            event.incarnation = 1;
            event.hlc = ++m_time;
            event.payload = std::move(payload);
            known.fold(event);
        };
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::shape;
        record->shape = std::make_shared<const events::ClusterShape>(shape());
        tell(called("T"), events::EventKind::append, events::RecordPtr(std::move(record)));
        for (const char* name : {"A", "B", "C"}) tell(called(name), events::EventKind::resume);
        tell(called("T"), events::EventKind::crash);
        return known;
    }

    // An operator resolves the payment, here or elsewhere. Returns false if it had already finished.
    bool settle(const base::Xid& xid, const std::string& by) {
        const std::lock_guard lock(m_mutex);
        return settle_locked(xid, by);
    }
    // The payment was released with a remark and finished before it was claimed again.
    void end_handed_over(const base::Xid& xid) {
        const std::lock_guard lock(m_mutex);
        settle_locked(xid, "ana");
        m_payments.at(xid).look_again_ns = now_hlc;
    }
    // The payment finishes without an operator action.
    void end(const base::Xid& xid, const std::string& why) {
        const std::lock_guard lock(m_mutex);
        settle_locked(xid, {});
        m_payments.at(xid).reason = why;
    }
    // Adds a note, which becomes the payment's last operator action.
    void remark(const base::Xid& xid, const std::string& by) {
        const std::lock_guard lock(m_mutex);
        note_locked(xid, by, "note");
    }
    // The cluster logs the expiry of an approval request. This never counts as a payment's last operator action.
    void approval_expiry(const base::Xid& xid) {
        const std::lock_guard lock(m_mutex);
        tell_locked(xid, std::make_shared<const events::OperatorNote>(
                             events::with_facts({}, {.kind = events::NoteKind::expiry, .expiry = {1, "COMMIT decided"}})));
    }
    // The payment was committed after this branch had been rolled back by force.
    void force_against(const base::Xid& xid, const char* branch) {
        const std::lock_guard lock(m_mutex);
        settle_locked(xid, "ben");
        for (auto& one : m_payments.at(xid).branches)
            if (one.node == called(branch)) {
                one.heuristic = events::Heuristic::rollback;
                one.phase = view::BranchPhase::aborted;
                one.damage = true;
            }
        m_payments.at(xid).damage = true;
    }
    std::size_t open() const {
        const std::lock_guard lock(m_mutex);
        std::size_t count = 0;
        for (const auto& [xid, payment] : m_payments) count += payment.open();
        return count;
    }
    std::vector<client::OrderRequest> given() const {
        const std::lock_guard lock(m_mutex);
        return m_orders;
    }

    std::function<std::optional<base::Error>(const client::OrderRequest&)> refuses;  // any thread
    std::atomic<bool> gone = false;
    std::size_t rows_of_a_page = 1000;

    base::Result<client::ClusterInfo> info() override {
        if (gone) return base::unavailable("nobody answers");
        client::ClusterInfo info;
        info.shape = shape();
        for (const char* name : {"T", "A", "B", "C"}) {
            client::NodeStatus status;
            status.node = called(name);
            status.incarnation = 1;
            status.state = std::string(name) == "T" ? "down" : "up";
            info.nodes.push_back(std::move(status));
        }
        return info;
    }
    base::Result<client::TransactionList> page(const client::PageRequest& request, std::stop_token) override {
        const auto filter = view::Filter::parse(request.filter);
        if (!filter) return filter.error();
        client::TransactionList page;
        view::FilterContext now;
        now.now_hlc = now_hlc;
        const std::lock_guard lock(m_mutex);
        std::size_t at = 0, from = request.from.empty() ? 0 : std::stoul(request.from);
        for (auto one = m_payments.rbegin(); one != m_payments.rend(); ++one) {
            if (!filter->matches(one->second, now)) continue;
            if (at++ < from) continue;
            if (page.transactions.size() < std::min(request.limit, rows_of_a_page))
                page.transactions.push_back(std::make_shared<const view::Transaction>(one->second));
            else if (page.next.empty())
                page.next = std::to_string(at - 1);
        }
        page.matched = at;
        page.complete_until = complete_until;
        return page;
    }
    base::Result<client::TransactionList> export_payments(const client::PageRequest& request, const client::TakePayments& take,
                                                          std::stop_token stop) override {
        client::PageRequest next = request;
        next.limit = rows_of_a_page;
        for (;;) {
            auto rows = page(next, stop);
            if (!rows || !take(rows->transactions) || rows->next.empty()) return rows;
            next.from = rows->next;
        }
    }
    view::CompleteUntil complete_until;
    base::Result<view::TransactionPtr> show(const base::Xid& xid, client::Coverages*) override {
        if (gone) return base::unavailable("nobody answers");
        const std::lock_guard lock(m_mutex);
        const auto found = m_payments.find(xid);
        if (found == m_payments.end()) return base::not_found("no such payment");
        return std::make_shared<const view::Transaction>(found->second);
    }
    base::Result<client::OrderReply> order(const client::OrderRequest& request) override {
        if (gone) return base::unavailable("nobody answers");
        if (refuses)
            if (auto error = refuses(request)) return *error;
        const std::lock_guard lock(m_mutex);
        if (!m_keys.insert(request.idempotency_key).second) return client::OrderReply{"done: as before", {}, {}};
        if (!events::is_remark(request.action) && !settle_locked(request.xid, request.actor))
            return base::failed_precondition("no branch of the payment is in doubt");
        m_orders.push_back(request);
        return client::OrderReply{"done", {}, {}};
    }

    base::Result<std::vector<events::Event>> timeline(const base::Xid& xid, client::Coverages*) override {
        if (gone) return base::unavailable("nobody answers");
        const std::lock_guard lock(m_mutex);
        const auto delivered = m_delivered.find(xid);
        return delivered == m_delivered.end() ? std::vector<events::Event>() : delivered->second;
    }

  private:
    void note_locked(const base::Xid& xid, const std::string& by, const std::string& action) {
        auto note = std::make_shared<events::OperatorNote>();
        note->actor = by;
        note->action = action;
        *note = typed(*note);
        m_payments.at(xid).order = note;
        tell_locked(xid, std::move(note));
    }
    void tell_locked(const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->order = std::move(note);
        events::Event event;
        event.node = called("T");
        event.xid = xid;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(std::move(record));
        m_delivered[xid].push_back(std::move(event));
    }
    bool settle_locked(const base::Xid& xid, const std::string& by) {
        view::Transaction& payment = m_payments.at(xid);
        if (!payment.open()) return false;
        const bool commits = payment.decision != events::Outcome::abort;
        payment.state = commits ? view::PaymentState::committed : view::PaymentState::aborted;
        payment.ended_hlc = 1;
        for (auto& branch : payment.branches) branch.phase = commits ? view::BranchPhase::committed : view::BranchPhase::aborted;
        if (!by.empty()) note_locked(xid, by, commits ? "deliver COMMIT" : "deliver ABORT");
        return true;
    }
    mutable std::mutex m_mutex;
    std::map<base::Xid, view::Transaction> m_payments;
    std::map<base::Xid, std::vector<events::Event>> m_delivered;  // operator actions
    std::set<std::string> m_keys;
    std::vector<client::OrderRequest> m_orders;
    static inline std::int64_t m_time = 0;
};

}  // namespace indoubt::tests
