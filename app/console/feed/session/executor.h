// SPDX-License-Identifier: GPL-3.0-or-later
// Runs calls to the cluster off the GUI thread and brings the answer back to it. A call may block up to its deadline; the GUI
// thread never does. `done` runs on the GUI thread, and only while `context` still lives.
//
//     executor.run(this, tr("crash T"), [](client::OperatorClient& c) { return c.node(t, NodeAction::crash, actor); },
//                  [this](const base::Result<client::NodeStatus>& answer) { ... });
#pragma once
#include <QObject>
#include <QPointer>
#include <QString>
#include <QThreadPool>
#include <functional>
#include <memory>
#include <stop_token>
#include <type_traits>
#include <utility>
#include <vector>

#include "client/api/replies.h"
#include "feed/session/serial_queue.h"

namespace indoubt::console::feed {

class Executor : public QObject {
    Q_OBJECT
  public:
    explicit Executor(QObject* parent = nullptr);
    ~Executor() override;  // ends the calls under way; their answers are dropped

    // Null: no cluster; every call answers UNAVAILABLE at once, also those under way. The client that goes takes no more calls.
    void setClient(std::shared_ptr<client::OperatorClient> client);
    bool hasClient() const { return m_client != nullptr; }
    // Payments that still get their order, one after another: who closes the window, or builds it anew, leaves them without.
    std::size_t ordersToGo() const { return m_ordersToGo; }
    void addOrders(std::size_t payments);
    void endOrders(std::size_t payments);  // they have theirs, or get none
    void stopOrders() { emit ordersUnwanted(); }  // what is under way ends first: ordersChanged() tells when there are none to go

    // `call(client::OperatorClient&)` returns a base::Result<...>; `done` takes that result.
    template <class Call, class Done>
    void run(QObject* context, const QString& what, Call call, Done done) {
        using Answer = std::invoke_result_t<Call, client::OperatorClient&>;
        if (m_client) return background(context, what, [client = m_client, call] { return call(*client); }, std::move(done));
        deliver(context, what, [done] { done(Answer(base::unavailable(msg("not connected to a cluster")))); });
    }
    // Any other slow work (reading a file, counting; empty `what`: not announced): `work()` on a worker, `done(result)` on the GUI thread.
    template <class Work, class Done>
    void background(QObject* context, const QString& what, Work work, Done done) {
        using Answer = std::invoke_result_t<Work>;
        begin(what);
        m_pool.start([this, what, work, done, guard = QPointer<QObject>(context)] {
            auto answer = std::make_shared<Answer>(work());
            QMetaObject::invokeMethod(this, [this, what, guard, done, answer] {
                finish(what);
                if (guard) done(*answer);
            }, Qt::QueuedConnection);
        });
    }

    // Looks through much that is in memory, and tells what it finds part by part: `look(stop, tell)` on a worker that gives way to everything
    // else, a cluster in this process before all; `take(part)` on the GUI thread, in order. Once the answer is asked to stop nothing more is
    // taken, and the worker, which asks `stop` every few hundred rows, is soon free for the next question.
    template <class Part, class Look, class Take>
    std::stop_source scan(QObject* context, Look look, Take take) {
        const std::stop_source source = beginScan();
        m_scans.start([this, source, look = std::move(look), take = std::move(take), guard = QPointer<QObject>(context)] {
            if (source.stop_requested()) return;
            giveWay();
            const auto tell = [&](Part part) {
                auto delivered = std::make_shared<Part>(std::move(part));
                QMetaObject::invokeMethod(this, [this, source, guard, take, delivered] {
                    if (guard && !source.stop_requested()) take(std::move(*delivered));
                    else m_scans.start([rest = std::make_shared<Part>(std::move(*delivered))] {});  // a large answer is not freed here
                }, Qt::QueuedConnection);
            };
            look(source.get_token(), tell);
        });
        return source;
    }

  signals:
    void started(const QString& what);
    void finished(const QString& what);
    void ordersChanged();   // ordersToGo()
    void ordersUnwanted();  // to whoever gives them: no other is to begin

  private:
    void begin(const QString& what);
    void finish(const QString& what);
    void deliver(QObject* context, const QString& what, std::function<void()> call);
    std::stop_source beginScan();
    static void giveWay();
    std::shared_ptr<client::OperatorClient> m_client;
    QThreadPool m_pool;
    SerialQueue m_scans{"scan"};  // One scan at a time, because payments need the other cores.
    std::vector<std::stop_source> m_underWay;  // scans that were not asked to stop; some are over
    std::size_t m_ordersToGo = 0;
};

}  // namespace indoubt::console::feed
