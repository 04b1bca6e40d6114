// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Forces and closes a selection of payments on a live cluster, and reads the timeline of a closed case.
#include <QComboBox>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <algorithm>

#include "client/api/payment_calls.h"
#include "console/feed/feed_support.h"
#include "console/support/pictures.h"
#include "console/support/usability.h"
#include "places/desk/many_pane.h"
#include "places/desk/words.h"
#include "places/timeline/scene_builder.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

// T has crashed before it decided twelve payments of 10.00 EUR, which are selected in a pane as large as the Desk's at 1280 x 720.
struct TwelveInDoubt {
    static constexpr std::size_t count = 12;
    tests::FedCluster fed;
    std::vector<base::Xid> xids;
    std::unique_ptr<desk::ManyPane> pane;

    client::OperatorClient& client() { return fed.cluster().client(); }
    void start() {
        QVERIFY(fed.start(cluster::TraceLevel::all, true));
        QVERIFY(client().add_fault("drop YES from B to T always", "Ana").ok());
        for (std::size_t i = 0; i < count; ++i) {
            const auto reply = client().submit(tests::story_payment("INV-" + std::to_string(3000 + i), 1000, 10), {}, client::Wait::none);
            QVERIFY(reply.ok());
            xids.push_back(reply->xid);
        }
        QTRY_VERIFY(
            all([](const view::Transaction& payment) { return std::ranges::count_if(payment.branches, &view::Branch::in_doubt) == 3; }));
        QVERIFY(client().node(base::NodeId::of("T"), client::NodeAction::crash, "Ana").ok());
        QVERIFY(client().clear_faults(std::nullopt, "Ana").ok());
        QTRY_VERIFY(fed.feed().view().is_away(base::NodeId::of("T")));
        pane = std::make_unique<desk::ManyPane>(fed.context(), nullptr);
        pane->resize(943, 664);
        pane->show();
        pane->setPayments(xids);
    }
    bool all(const std::function<bool(const view::Transaction&)>& holds) {
        return std::ranges::all_of(xids, [&](const base::Xid& xid) {
            const auto payment = fed.feed().view().find(xid);
            return payment && holds(*payment);
        });
    }
    template <class Widget>
    Widget* find(const char* name) const {
        return pane->findChild<Widget*>(QLatin1String(name));
    }
    QString text(const char* name) const { return find<QLabel>(name)->text(); }
    bool offers(const char* button) const {
        pane->refresh();
        return find<QPushButton>(button)->isEnabled();
    }
    void preview(const char* button) {
        QTRY_VERIFY(offers(button));
        QTest::mouseClick(find<QPushButton>(button), Qt::LeftButton);
        QTRY_VERIFY(find<QLineEdit>("bulkCount"));
    }
    void confirm(const QString& typedCount) {
        const QPointer<QPushButton> button = find<QPushButton>("bulkConfirm");
        find<QLineEdit>("bulkReason")->setText(QStringLiteral("T is lost"));
        if (auto* choice = find<QComboBox>("rollbackChoice")) choice->setCurrentIndex(1);  // only the attempt
        find<QLineEdit>("bulkCount")->setText(typedCount + u'0');
        QVERIFY(!button->isEnabled());
        find<QLineEdit>("bulkCount")->setText(typedCount);
        QTest::mouseClick(button, Qt::LeftButton);
        QTRY_VERIFY(!button);
    }
    void claim(std::size_t index) {
        QVERIFY(client().order({xids.at(index), client::Action::claim, {}, "Ben", {}, {}, feed::newKey()}).ok());
    }
    std::int64_t payerBalance() { return client().accounts("DE37900000010000471108", 1)->accounts.at(0).posted_minor; }
};

void checkPicture(QWidget& widget, const char* name) {
    QTRY_VERIFY2(tests::cutTexts(widget).isEmpty(), qPrintable(tests::cutTexts(widget).join(u'\n')));
    QVERIFY(widget.height() <= 664);
    widget.grab();  // Painting the rows gives them their heights.
    QCoreApplication::processEvents();
    tests::keepPicture(widget.grab().toImage(), QLatin1String(name));
}

}  // namespace

class DeskBulkForceTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void two_dialogs_force_and_close_a_selection() {
        TwelveInDoubt desk;
        desk.start();
        const std::int64_t before = desk.payerBalance();
        desk.claim(0);
        QTRY_VERIFY(desk.offers("manyRollBack") && desk.offers("manyCommit"));
        QVERIFY(!desk.offers("manyClosePaid") && !desk.offers("manyCloseUnpaid"));
        checkPicture(*desk.pane, "bulk-selection");
        const QPoint closeButton = desk.find<QPushButton>("manyClosePaid")->mapTo(desk.pane.get(), QPoint());

        desk.preview("manyCommit");
        QCOMPARE(desk.text("bulkStake"), QStringLiteral("Worst case, if every unknown decision is ABORT: heuristic damage of 110.00 EUR."));
        QCOMPARE(desk.find<widgets::DataTable>("bulkPayments")->model()->rowCount(), 12);
        checkPicture(*desk.find<QWidget>("bulkDialog"), "bulk-preview");
        QTRY_COMPARE(tests::pageFaults(*desk.find<QWidget>("bulkDialog")).join('\n'), QString());
        desk.claim(1);  // It changes after the preview.
        desk.confirm(QStringLiteral("11"));
        QTRY_COMPARE(desk.text("manyResult"),
                     QStringLiteral("Commit at all banks: 10 of 12 done. 1 skipped. 1 skipped because the state changed."));
        QTRY_COMPARE(desk.payerBalance(), before - 10'000);
        QCOMPARE(desk.find<widgets::DataTable>("manyResults")->model()->rowCount(), 12);
        checkPicture(*desk.pane, "bulk-forced");

        QVERIFY(desk.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Ana").ok());
        QTRY_VERIFY(desk.all([](const view::Transaction& payment) { return !payment.open(); }));
        desk.preview("manyCloseUnpaid");
        QCOMPARE(desk.find<QPushButton>("manyClosePaid")->mapTo(desk.pane.get(), QPoint()), closeButton);
        QCOMPARE(desk.text("bulkStake"), QStringLiteral("Correcting entries of 100.00 EUR will be booked."));
        checkPicture(*desk.find<QWidget>("bulkDialog"), "bulk-closing");
        desk.confirm(QStringLiteral("10"));
        QTRY_VERIFY2(desk.text("manyResult").startsWith(QStringLiteral("Close as unpaid: 10 of 12 done.")),
                     qPrintable(desk.text("manyResult")));
        QTRY_COMPARE(desk.payerBalance(), before);
        QTRY_VERIFY(!desk.offers("manyCloseUnpaid"));
        checkPicture(*desk.pane, "bulk-closed");
    }

    void advice_names_banks_in_the_order_of_the_lanes() {
        commit::Advice advice;
        advice.ground = commit::Ground::quorum_in_reach;
        advice.rests_on = {base::NodeId::of("A"), base::NodeId::of("C"), base::NodeId::of("B")};
        QVERIFY(advice::reason_of(advice).english().find("(A, B and C)") != std::string::npos);
        QCOMPARE(desk::joinedWithAnd(desk::namesOf(advice.rests_on)), QStringLiteral("A, B and C"));
    }

    void the_timeline_attributes_a_closing_to_the_operator() {
        TwelveInDoubt desk;
        desk.start();
        const base::Xid xid = desk.xids.front();
        client::WholeRequest request{xid, true, false, true, "Ana", "T is lost", {}, feed::newKey()};
        QVERIFY(client::resolve_whole(desk.client(), request).ok());
        QVERIFY(desk.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Ana").ok());
        QTRY_VERIFY(desk.all([](const view::Transaction& payment) { return !payment.open(); }));
        request.closes = true;
        request.idempotency_key = feed::newKey();
        QVERIFY(client::resolve_whole(desk.client(), request).ok());

        const view::TimelineModel model = view::make_timeline(xid, desk.client().timeline(xid).value());
        const auto scene = timeline::buildScene(model, nullptr, nullptr);
        QStringList verdicts;
        for (const timeline::SceneMark& mark : scene->marks)
            if (mark.kind == timeline::SceneMark::Kind::Decide) verdicts << mark.text;
        QCOMPARE(verdicts.first(), QStringLiteral("closed as paid by Ana"));
        QCOMPARE(scene->lanes.at(1).state.sign, theme::Glyph::Heuristic);  // It no longer says "damage".
        // T has forced nothing but the closing, and the label of its decision must not move over that write.
        const auto writesAtT = [&scene](bool logsAction) {
            return std::ranges::count_if(scene->spans, [logsAction](const timeline::SceneSpan& span) {
                return span.kind == timeline::SceneSpan::Kind::Sync && span.lane == 0 && span.logsAction == logsAction;
            });
        };
        QVERIFY(writesAtT(true) > 0 && writesAtT(false) == 0);
    }
};

INDOUBT_TEST(DeskBulkForceTest);
#include "desk_bulk_force_test.moc"
