// SPDX-License-Identifier: GPL-3.0-or-later
// The arrows and votes that a timeline derives from log records alone, against the messages of the same simulated runs.
#include <map>
#include <set>

#include "console/support/protocol_case.h"
#include "support/test_main.h"
#include "view/filter/event_filter.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;

class TimelineInferredTest : public QObject {
    Q_OBJECT

    using Arrow = std::tuple<events::MessageKind, base::NodeId, base::NodeId>;
    struct Payment {
        std::vector<events::Event> records, all;
        std::set<Arrow> received;
    };

    static std::map<base::Xid, Payment> paymentsOf(const std::vector<events::Event>& trace) {
        std::map<base::Xid, Payment> payments;
        for (const events::Event& event : trace) {
            if (event.xid.empty()) continue;
            Payment& payment = payments[event.xid];
            payment.all.push_back(event);
            if (event.kind == events::EventKind::append) payment.records.push_back(event);
            if (event.kind == events::EventKind::receive) payment.received.emplace(event.message()->kind, event.peer, event.node);
        }
        return payments;
    }

    static std::set<Arrow> inferred(const base::Xid& xid, const std::vector<events::Event>& events) {
        const view::TimelineModel model = view::make_timeline(xid, events);
        std::set<Arrow> arrows;
        for (const view::InferredMessage& one : model.inferred)
            arrows.emplace(one.kind, model.lanes.at(static_cast<std::size_t>(one.from)).node,
                           model.lanes.at(static_cast<std::size_t>(one.to)).node);
        return arrows;
    }

    static QString text(const Arrow& arrow) {
        const auto& [kind, from, to] = arrow;
        return QString::fromStdString(std::string(events::word(kind)) + " from " + from.name() + " to " + to.name());
    }

  private slots:
    void every_inferred_message_was_received_data() {
        QTest::addColumn<QByteArray>("protocol");
        for (const char* protocol :
             {"2pc-pa", "2pc", "2pc-pc", "3pc", "3pc-quorum", "3pc-e3pc", "paxos-commit", "paxos-commit-fast", "raft-2pc", "etcd-2pc"})
            QTest::newRow(protocol) << QByteArray(protocol);
    }
    void every_inferred_message_was_received() {
        QFETCH(QByteArray, protocol);
        const int seeds = qEnvironmentVariableIsSet("INDOUBT_ARROW_SEEDS") ? qEnvironmentVariableIntValue("INDOUBT_ARROW_SEEDS") : 10;
        std::set<events::MessageKind> kinds;
        for (int seed = 1; seed <= seeds; ++seed)
            for (const auto& [xid, payment] : paymentsOf(tests::random_run(protocol.toStdString(), static_cast<std::uint64_t>(seed))))
                for (const Arrow& arrow : inferred(xid, payment.records)) {
                    kinds.insert(std::get<0>(arrow));
                    QVERIFY2(payment.received.contains(arrow),
                             qPrintable(QStringLiteral("seed %1: %2 never arrived\n%3")
                                            .arg(seed)
                                            .arg(text(arrow), view::render_text(view::make_timeline(xid, payment.all)).c_str())));
                }
        QVERIFY(kinds.contains(events::MessageKind::prepare) && kinds.contains(events::MessageKind::vote_yes));
    }

    void an_ordinary_commit_gets_all_its_arrows_back() {
        int compared = 0;
        for (const auto& [xid, payment] : paymentsOf(tests::random_run("2pc-pa", 1))) {
            const view::TimelineModel traced = view::make_timeline(xid, payment.all);
            const auto votesYes = [](const view::TimelineLane& lane) {
                return lane.role == view::LaneRole::coordinator || lane.vote == events::Vote::yes;
            };
            const bool ordinary =
                traced.state == view::PaymentState::committed && traced.cost.extra_messages == 0 && traced.cost.extra_forced == 0;
            if (!ordinary || !std::ranges::all_of(traced.lanes, votesYes)) continue;
            QVERIFY(traced.inferred.empty());
            QVERIFY2(inferred(xid, payment.records) == payment.received,
                     view::render_text(view::make_timeline(xid, payment.records)).c_str());
            ++compared;
        }
        QVERIFY(compared > 0);
    }

    void the_filter_finds_each_vote_once_with_or_without_its_trace() {
        const auto trace = tests::random_run("2pc-pa", 2);
        std::multiset<std::pair<base::Xid, base::NodeId>> prepared;
        for (const events::Event& event : trace)
            if (event.kind == events::EventKind::append && event.record()->kind == events::RecordKind::prepared)
                prepared.emplace(event.xid, event.node);
        QVERIFY(prepared.size() > 10);
        for (const bool traced : {true, false}) {
            std::vector<events::Event> stream = trace;
            std::erase_if(stream, [traced](const events::Event& event) { return !traced && events::is_trace(event); });
            auto filter = view::EventFilter::parse("kind:vote vote:yes", {});
            std::multiset<std::pair<base::Xid, base::NodeId>> found;
            for (const events::Event& next : stream)  // One at a time, so that a record arrives before its vote's event.
                for (const events::Event& event : filter->select({next})) found.emplace(event.xid, event.node);
            for (const auto& vote : prepared) QCOMPARE(found.count(vote), prepared.count(vote));
        }
    }
};

INDOUBT_TEST(TimelineInferredTest);
#include "timeline_inferred_test.moc"
