// SPDX-License-Identifier: GPL-3.0-or-later
// Calls wait for each other only under load, and none is lost or served twice.
#include "service/grpc/call_batcher.h"

#include <atomic>
#include <thread>

#include "service/grpc/methods.h"
#include "support/test_main.h"

using namespace indoubt;

class CallBatcherTest : public QObject {
    Q_OBJECT
    struct UnansweredCall : transport::UnaryCall {
        UnansweredCall() : UnaryCall(*operators::operator_service_descriptor().FindMethodByName("Submit"), {}, {}) {}
        void answer(const grpc::Status&) override {}
    };

    // Returns whether the call was served before add() returned.
    bool add() {
        m_batcher->add(m_calls.emplace_back(std::make_shared<UnansweredCall>()));
        return m_served == m_calls.size();
    }

    std::vector<transport::UnaryCallPtr> m_calls;
    std::atomic<std::size_t> m_served = 0;
    std::shared_ptr<operators::CallBatcher> m_batcher =
        std::make_shared<operators::CallBatcher>([this](const transport::UnaryCallPtr&) { ++m_served; });

  private slots:
    void only_recent_calls_delay_others() {
        for (int round = 0; round < 20; ++round) {
            QVERIFY(add());
            m_batcher->call_ended(*m_calls.back());
        }
        bool was_held = false;
        for (int round = 0; round < 1000 && !was_held; ++round) was_held = !add();
        QVERIFY(was_held);
        QTRY_COMPARE(m_served.load(), m_calls.size());               // by the alarm, because no call ends
        std::this_thread::sleep_for(std::chrono::milliseconds(60));  // They are stuck now.
        QVERIFY(add());
    }
};

INDOUBT_TEST(CallBatcherTest);
#include "call_batcher_test.moc"
