// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a bulk action (backend/batch) on a worker, with progress, cancellation and a result for each payment. GUI thread.
#pragma once
#include <QObject>
#include <QPointer>
#include <QTimer>
#include <atomic>
#include <functional>
#include <memory>
#include <unordered_map>
#include <utility>
#include <vector>

#include "client/batch/resolution_run.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

// Finished payments that the view has evicted, and that have a reminder or an uninformed customer.
using Awaited = std::unordered_map<base::Xid, view::TransactionPtr, base::IdHash>;
// Those among `payments`. It calls the service only if the view lacks one of them. Worker thread.
base::Result<Awaited> awaitedAmong(client::OperatorClient& client, const view::View& view, const std::vector<base::Xid>& payments);
view::TransactionPtr findPayment(const view::View& view, const Awaited& awaited, const base::Xid& xid);

// What is safe to do about these payments. Those that neither `view` nor `awaited` has are finished and in no group, unless the action is
// a note. Any thread; 5,000 payments take longer than a frame.
batch::Summary summaryOf(const view::View& view, const std::vector<base::Xid>& payments, const batch::Wanted& wanted,
                         const Awaited& awaited = {});

class ManyOrders : public QObject {
    Q_OBJECT
  public:
    struct Result {
        batch::Member payment;
        batch::Outcome outcome;
    };
    using Results = std::vector<Result>;
    // The selected payments that were skipped, so that they are not mistaken for done. Finished payments need no action and are not
    // counted.
    struct LeftOut {
        std::size_t payments = 0;
        std::vector<std::pair<Text, std::size_t>> reasons;  // each with its number of payments
        void add(const Text& reason, std::size_t count);
        QString why() const;  // "Ben has claimed it (2); T is down (1)"
    };

    explicit ManyOrders(const Context& context, QObject* parent = nullptr);
    ~ManyOrders() override;  // as cancel()

    // Runs the action of each group that has one. `what` is its label in the list of running calls.
    void start(const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups, const batch::Intent& intent);
    void start(const QString& what, const batch::ResolutionPlan& plan, const batch::Intent& intent);  // a rollback, commit or closing
    void start(const QString& what, const batch::ApprovalBatch& requests, client::Action answer, const batch::Intent& intent);
    void cancel();  // waits for the actions in progress and starts no more
    bool running() const { return m_state != nullptr; }
    std::size_t over() const { return m_state ? m_state->over.load() : m_results.size(); }
    std::size_t all() const { return m_all; }
    const Results& results() const { return m_results; }  // of the last completed run
    const LeftOut& leftOut() const { return m_leftOut; }

  signals:
    void progressed();  // several times a second while it runs
    void finished();

  private:
    void countDown(std::size_t over);
    struct State {
        std::atomic<bool> cancelled = false;
        std::atomic<std::size_t> over = 0;
        std::size_t counted = 0;  // how many of them have been reported to the executor
    };
    using Work = std::function<Results(client::OperatorClient& client, State& state)>;
    using Progress = std::function<void(std::size_t, const batch::Outcome&)>;
    using PlanRun = std::function<std::vector<batch::Outcome>(client::OperatorClient&, const Progress&, const std::function<bool()>& goOn)>;
    void launch(const QString& what, const batch::ResolutionPlan& plan, const PlanRun& run);
    void launch(const QString& what, std::vector<batch::Member> payments, Work work);
    Context m_context;
    QPointer<Executor> m_executor;  // may be destroyed first
    QTimer m_look;
    std::shared_ptr<State> m_state;  // null: nothing runs
    std::size_t m_all = 0;
    Results m_results;
    LeftOut m_leftOut;
};

}  // namespace indoubt::console::feed
