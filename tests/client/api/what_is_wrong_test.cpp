// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Current problems are reported without reading the history. The cost depends on the waiting payments, and the result equals that of
// folding all events.
#include "client/api/read_state.h"
#include "client/api/rule_calls.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/rejections.h"

using namespace indoubt;

namespace {

// Everything that `alerts` prints about a cause and its payments, except time-dependent text.
QStringList words_of(const view::View& view, const std::vector<view::Cause>& causes) {
    QStringList words;
    for (const view::Cause& cause : causes) {
        const auto besides = view::waits_besides(view, cause);
        const auto faults = view::faults_behind(view, cause);
        words << QString::fromStdString(cause.id() + ": " + view::text_at_the_door(view, cause)) +
                     QString(", %1 payments, %2 besides, %3 collected, fault %4")
                         .arg(cause.payments.size())
                         .arg(besides.payments)
                         .arg(view::still_collected(view, cause))
                         .arg(!faults.empty() ? QString::fromStdString(faults.front().rule) : QString("none"));
        for (const auto& [currency, minor] : cause.held_minor) words << QString::fromStdString(currency.code()) + QString(" %1").arg(minor);
        for (const base::Xid& xid : cause.payments) {
            const auto payment = view.find(xid);
            if (!payment) {
                words << "not known: " + QString::fromStdString(xid.text());
                continue;
            }
            QString line = QString::fromStdString(xid.text() + " " + payment->claimed_by) + QString(" %1 %2 %3 %4 %5")
                                                                                                .arg(int(payment->state))
                                                                                                .arg(int(payment->decision))
                                                                                                .arg(payment->decision_durable)
                                                                                                .arg(payment->decision_on_disk)
                                                                                                .arg(payment->in_doubt_hlc);
            for (const view::Branch& branch : payment->branches)
                line += QString("; %1 %2 %3 %4 %5 %6")
                            .arg(QString::fromStdString(branch.node.name()))
                            .arg(int(branch.phase))
                            .arg(int(branch.vote))
                            .arg(int(branch.heuristic))
                            .arg(branch.prepared_hlc)
                            .arg(branch.decided_on_disk);
            words << line;
        }
    }
    for (const view::NodeRow& node : view.nodes())
        words << QString::fromStdString(node.node.name() + " " + node.title) +
                     QString(" %1 %2 %3").arg(int(node.state)).arg(node.incarnation).arg(node.synced_lsn);
    return words;
}

}  // namespace

class WhatIsWrongTest : public QObject {
    Q_OBJECT

  private slots:
    void the_reported_problems_match_a_fold_of_all_events() {
        tests::LiveCluster live;
        auto options = live.options();
        options.trace = cluster::TraceLevel::all;
        QVERIFY(live.start(options).ok());
        client::OperatorClient& client = live.client();
        for (int i = 0; i < 150; ++i)
            QVERIFY(client.submit(tests::story_payment("PAID-" + std::to_string(i), 100, 10), std::nullopt, client::Wait::applied).ok());
        const auto calm = client.rules().what_is_wrong();
        QVERIFY2(calm.ok(), calm.ok() ? "" : calm.error().message.c_str());
        QVERIFY(calm->causes.empty());

        QVERIFY(client.add_fault("crash after force COMMIT at T", "Ana").ok());
        QVERIFY(client.submit(tests::story_payment("STUCK", 1000, 10), std::nullopt, client::Wait::none).ok());
        QTRY_VERIFY(client.info()->nodes.front().state != "up");
        QVERIFY(client.add_fault("cut A and B", "Ana").ok());
        QVERIFY(client.node(base::NodeId::of("C"), view::NodeAction::pause, "Ana").ok());
        QTest::qWait(2500);            // until the payment counts as stuck
        const auto has_causes = [&] {  // ages follow the watermark, which lags on a busy machine
            const auto now = client.rules().what_is_wrong();
            return now.ok() && now->causes.size() >= 2;
        };
        QVERIFY(QTest::qWaitFor(has_causes, tests::wait_limit_ms));

        std::uint64_t all = 0;
        view::View whole;
        const auto read = client::read_state(client, 0, [&](events::Event&& event) {
            ++all;
            whole.fold(event);
        });
        QVERIFY(read.ok());
        const auto delivered = client.rules().what_is_wrong();
        QVERIFY(delivered.ok());
        QVERIFY2(delivered->causes.size() >= 2, qPrintable(words_of(delivered->known, delivered->causes).join(u'\n')));
        QCOMPARE(words_of(delivered->known, delivered->causes),
                 words_of(whole, whole.causes(std::max(client.clock()->watermark_hlc, whole.last_hlc()))));
        // The 150 finished payments add no cost.
        QVERIFY2(delivered->known.folded() * 10 < all, qPrintable(QString("%1 of %2").arg(delivered->known.folded()).arg(all)));
    }
};

INDOUBT_TEST(WhatIsWrongTest);
#include "what_is_wrong_test.moc"
