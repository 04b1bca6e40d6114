// SPDX-License-Identifier: GPL-3.0-or-later
// Answers queries over all payments from the read model plus the live set: the payments in the hub's view that are open, or have changed
// since the read model's watermark. The two are split by XID, so no payment is missed or counted twice. Any thread.
#pragma once
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "service/history/key_reading.h"
#include "storage/read_model/snapshot.h"
#include "view/fold/view.h"
#include "view/queries/complete_until.h"

namespace indoubt::operators {

class Host;
class Keyframes;
struct FollowerStatus;
struct HistoryRun;

// One consistent state of the history. One thread at a time.
class HistoryReading {
  public:
    const view::View& view() const { return m_view; }
    std::int64_t now_hlc() const { return m_now_hlc; }  // the hub's watermark; ages are measured against it
    const view::CompleteUntil& complete_until() const { return m_complete_until; }
    bool caught_up() const { return m_caught_up; }  // it lacks only what cannot be read from the logs
    // Every payment and its decision are known. Records of participants may be unreadable.
    bool has_every_payment() const { return m_has_every_payment; }
    // Every payment that has moved money at one of these banks, or is prepared to, is known. A coordinator may be unreachable.
    bool has_payments_at(const std::set<base::NodeId>& banks) const;
    // If caught_up(): the nodes that are unreachable or whose logs cannot be read, unless every payment is known all the same.
    const std::set<base::NodeId>& incomplete_nodes() const { return m_incomplete_nodes; }

    // From now on the live set has the facts of its payments, and scan() and count() list the rows of `scope`. Requests have no live set,
    // so the reading must have been made with Needs::actions.
    base::Result<> group(view::Scope scope = view::Scope::payments);
    // After group(): the rows that have this idempotency key or follow it.
    base::Result<view::Rows> related(const std::string& key);

    // After group(): the other listed rows that repeat this one (view::repeats). Nothing if they are too many for a look-up.
    base::Result<std::optional<view::Rows>> repetitions(const view::Transaction& payment);

    // Each matching payment once, in the order of the query. `query.context` must refer to view().
    base::Result<> scan(const view::PaymentQuery& query, std::uint64_t limit, const read_model::VisitPayment& visit);
    base::Result<std::uint64_t> count(const view::Filter& filter, const view::FilterContext& context);
    base::Result<view::TransactionPtr> find(const base::Xid& xid);  // null: there is none

    // For totals and operator actions. The snapshot excludes the live set, and is null while there is no readable file.
    const std::vector<view::TransactionPtr>& live() const { return m_live; }
    read_model::Snapshot* file() { return m_file ? &*m_file : nullptr; }
    std::int64_t file_hlc() const { return m_file_hlc; }  // file() has every readable record that was on disk at this time
    // Pass the results of queries on file() through this, so that a damaged file is rebuilt.
    template <class T>
    base::Result<T> checked(base::Result<T> result) const {
        if (!result) report(result.error());
        return result;
    }

  private:
    friend class PaymentHistory;
    base::Result<> open(const FollowerStatus& status, bool needs_actions, const read_model::Cancelled& cancelled);
    void report(const base::Error& error) const;

    std::vector<base::NodeId> m_coordinators;
    std::shared_ptr<HistoryRun> m_run;  // null: the follower was never started
    std::uint64_t m_generation = 0;
    view::View m_view;
    std::int64_t m_now_hlc = 0, m_file_hlc = 0;
    std::int64_t m_changed_hlc = 0;  // nothing has happened between this time and m_now_hlc
    view::CompleteUntil m_complete_until;
    view::Scope m_scope = view::Scope::attempts;
    bool m_caught_up = false;
    bool m_has_every_payment = false, m_coordinators_readable = false;
    std::set<base::NodeId> m_incomplete_nodes;
    std::vector<view::TransactionPtr> m_live;
    std::optional<read_model::Snapshot> m_file;
};

class PaymentHistory {
  public:
    explicit PaymentHistory(Host& host);
    ~PaymentHistory();
    void start();  // starts the follower; until then only the hub's view is read
    void stop();
    // Follows the logs for as long as it exists.
    class Running {
      public:
        explicit Running(PaymentHistory& history) : m_history(history) { history.start(); }
        ~Running() { m_history.stop(); }
        Running(const Running&) = delete;
        Running& operator=(const Running&) = delete;

      private:
        PaymentHistory& m_history;
    };

    enum class Needs : std::uint8_t {
        payments,  // waits for the follower only if a payment has left the hub before the file has it
        actions,   // waits until the file has every record that is on disk now, because operator actions have no live set
    };
    // Waits for at most `patience`, and never for a long rebuild. The reading then says how far it is complete.
    base::Result<HistoryReading> read(Needs needs, const read_model::Cancelled& cancelled = {},
                                      std::chrono::milliseconds patience = std::chrono::seconds(3));

    // It has everything that happened before `asked`. It is empty unless the history has every payment, and needs no time to catch up.
    std::optional<KeyReading> read_keys(std::chrono::steady_clock::time_point asked = std::chrono::steady_clock::now());

    // These two are as in Follower, and quick.
    std::optional<std::int64_t> lag_ns() const;
    bool overloaded() const;
    std::map<std::string, Text> unwritable() const;  // why each of its files cannot be written, by name; quick

    Keyframes& keyframes();  // only after start()

  private:
    std::shared_ptr<HistoryRun> current() const;

    Host& m_host;
    mutable std::mutex m_mutex;
    std::shared_ptr<HistoryRun> m_run;
};

}  // namespace indoubt::operators
