// SPDX-License-Identifier: GPL-3.0-or-later
// When a coordinator sends its waiting decisions to etcd.
#include "engine/commit/etcd/decision_log.h"
#include "support/test_main.h"

using namespace indoubt;

class BatchingTest : public QObject {
    Q_OBJECT
    static constexpr base::NodeId self = base::NodeId::of("T");
    using Sizes = std::vector<std::size_t>;

    std::optional<commit::etcd::DecisionLog> m_log;
    commit::etcd::Store m_store;
    Sizes m_batches;
    bool m_timer_set = false;

    void step(const commit::Input& input) {
        commit::Effects effects;
        m_log->step(input, effects);
        for (const auto& effect : effects) {
            if (const auto* timer = std::get_if<commit::SetTimer>(&effect); timer && timer->kind == commit::TimerKind::prepare)
                m_timer_set = true;
            const auto* send = std::get_if<commit::Send>(&effect);
            if (!send) continue;
            const auto request = commit::etcd::request_in(send->message).value();
            if (request.operation == commit::etcd::Operation::append) m_batches.push_back(request.commits.size());
            step(commit::etcd::message_of(m_store.apply(request), self, 1));
        }
    }

    void vote(std::uint64_t begun, std::uint64_t complete) {
        for (const auto kind : {commit::ToldKind::undecided, commit::ToldKind::propose})
            for (std::uint64_t number = 1; number <= (kind == commit::ToldKind::propose ? complete : begun); ++number) {
                commit::Told notice{kind, {}};
                notice.entry.xid = {self, 1, number};
                step(notice);
            }
    }

  private slots:
    void init() {
        commit::Context context;
        context.self = self;
        context.incarnation = 1;
        m_log.emplace(context, events::ProtocolChoice{"etcd-2pc", false});
        m_store = {};
        m_batches.clear();
        m_timer_set = false;
        step(commit::Restart{});
    }

    void few_payments_do_not_wait() {
        vote(3, 2);
        QCOMPARE(m_batches, (Sizes{1, 1}));
    }

    void concurrent_payments_share_an_append() {
        vote(10, 10);
        QCOMPARE(m_batches, Sizes{10});
    }

    void a_missing_vote_delays_the_others_only_until_the_timer() {
        vote(10, 9);
        QVERIFY(m_batches.empty() && m_timer_set);
        step(commit::Timeout{commit::TimerKind::prepare});
        QCOMPARE(m_batches, Sizes{9});
    }
};

INDOUBT_TEST(BatchingTest);
#include "batching_test.moc"
