// SPDX-License-Identifier: GPL-3.0-or-later
// If payments can be resolved only after a branch refuses, the first step is labelled as such, and the second step takes its position.
#include <QComboBox>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <atomic>

#include "client/fake_cluster.h"
#include "places/desk/many_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

class RefusingCluster : public tests::FakeCluster {
  public:
    explicit RefusingCluster(const std::vector<events::Event>& log) : m_view(tests::fold(log)) {}
    std::atomic<int> refused = 0;

    base::Result<view::TransactionPtr> show(const base::Xid& xid, client::Coverages*) override { return m_view.find(xid); }
    base::Result<client::OrderReply> order(const client::OrderRequest& request) override {
        refused += request.action == client::Action::refuse;
        return client::OrderReply{"done: C has refused it", {}};
    }

  private:
    const view::View m_view;
};

// T is down, and C was never asked about three payments: as soon as it refuses, the others can be rolled back.
struct ThreeToRefuse {
    static constexpr int payments = 3;
    tests::Script s;
    std::vector<base::Xid> xids;
    std::shared_ptr<RefusingCluster> cluster;
    std::atomic<std::int64_t> now = 0;
    shell::Parts parts;
    std::unique_ptr<desk::ManyPane> pane;

    base::Xid inDoubt(std::uint64_t number) {
        const base::Xid xid = s.xid(number);
        const auto pay = s.payment("MANY-" + std::to_string(number));
        s.begin(xid, pay);
        s.prepare_all(xid, pay);
        for (const auto node : {s.A, s.B}) s.vote_yes(xid, pay, node);
        return xid;
    }
    void refuse(const base::Xid& xid) {
        events::Record record;
        record.kind = events::RecordKind::refused;
        record.xid = xid;
        record.refusal = events::Refusal::asked_to_refuse;
        s.append(s.C, record);
        s.sync(s.C);
    }
    void show(const std::vector<base::Xid>& others = {}) {
        s.crash(s.T);
        cluster = std::make_shared<RefusingCluster>(s.log);
        now = s.now + 10'000'000'000;
        parts.feed.setWallClock([this] { return now.load(); });
        parts.executor.setClient(cluster);
        parts.feed.inject(std::exchange(s.log, {}));
        QTRY_COMPARE(parts.feed.view().size(), xids.size() + others.size());
        pane = std::make_unique<desk::ManyPane>(parts.context, nullptr);
        pane->resize(1000, 600);
        pane->show();
        std::vector<base::Xid> all = xids;
        all.insert(all.end(), others.begin(), others.end());
        pane->setPayments(all);
    }
    QPushButton* button(int place = 0) const { return pane->findChild<QPushButton*>(QStringLiteral("manyAct.%1").arg(place)); }
    bool offers(const QString& words, int place = 0) const {
        return button(place) && button(place)->isVisible() && button(place)->isEnabled() && button(place)->text() == words;
    }
    QString advice() const { return pane->findChild<widgets::TextLabel*>(QStringLiteral("manyAdvice"))->text(); }
    void press() {
        QTRY_VERIFY2(offers(QStringLiteral("Ask C to vote NO on 3...")), qPrintable(advice()));
        const QPointer<QPushButton> main = button();
        QTest::mouseClick(main, Qt::LeftButton);
        auto* confirm = pane->findChild<QPushButton*>(QStringLiteral("manyConfirm"));
        QVERIFY(confirm && !confirm->isEnabled());
        pane->findChild<QLineEdit*>(QStringLiteral("manyReason"))->setText(QStringLiteral("T is down"));
        pane->findChild<QComboBox*>(QStringLiteral("rollbackChoice"))->setCurrentIndex(1);
        QTest::keyClick(confirm, Qt::Key_Return);
        QVERIFY(cluster->refused == 0 && parts.executor.ordersToGo() == 0);
        QTest::mouseClick(confirm, Qt::LeftButton);
        QTRY_VERIFY(cluster->refused == payments && parts.executor.ordersToGo() == 0);
        QTRY_VERIFY(!main->isEnabled());
        s.now = now;
    }
    void tell() {
        parts.feed.inject(std::exchange(s.log, {}));
        now += 20'000'000'000;  // by then the console has received the events, or never will
    }
};

}  // namespace

class DeskTwoStepsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void the_second_step_is_the_main_button_where_the_first_one_was() {
        ThreeToRefuse at;
        for (std::uint64_t i = 1; i <= ThreeToRefuse::payments; ++i) at.xids.push_back(at.inDoubt(i));
        at.show();
        at.press();
        const QPointer<QPushButton> main = at.button();
        for (const auto& xid : at.xids) at.refuse(xid);
        at.tell();
        QTRY_VERIFY2((at.pane->refresh(), at.offers(QStringLiteral("Roll back 3"))), qPrintable(at.advice()));
        QCOMPARE(at.button(), main.data());
        QVERIFY2(at.advice().startsWith(QStringLiteral("Step 1 of 2")), qPrintable(at.advice()));
        QCOMPARE(at.pane->findChildren<QPushButton*>(QRegularExpression(QStringLiteral("^manyAct"))).size(), 1);
    }

    void a_restart_button_does_not_appear_where_a_bulk_button_was_clicked() {
        ThreeToRefuse at;
        for (std::uint64_t i = 1; i <= ThreeToRefuse::payments; ++i) at.xids.push_back(at.inDoubt(i));
        at.show();
        at.press();
        const auto place = [&](const QWidget* button) { return QRect(button->mapTo(at.pane.get(), QPoint()), button->size()); };
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const QRect clicked = place(at.button());
        at.s.crash(at.s.C);
        at.tell();
        const auto restarts = [&] { return at.pane->findChildren<QPushButton*>(QRegularExpression(QStringLiteral("^bringBack"))); };
        QTRY_VERIFY2((at.pane->refresh(), !restarts().isEmpty()), qPrintable(at.advice()));
        QTest::qWait(0);
        for (const auto* button : restarts()) QVERIFY(place(button).top() > clicked.bottom());
    }

    // The payments finished by themselves after the first step. The remaining action is for another payment and gets its own button.
    void an_action_for_other_payments_does_not_appear_under_the_pointer() {
        ThreeToRefuse at;
        for (std::uint64_t i = 1; i <= ThreeToRefuse::payments; ++i) at.xids.push_back(at.inDoubt(i));
        const base::Xid other = at.inDoubt(9);
        at.refuse(other);
        at.show({other});
        QTRY_VERIFY2(at.offers(QStringLiteral("Roll back 1"), 1), qPrintable(at.advice()));
        at.press();
        const QPointer<QPushButton> main = at.button(), second = at.button(1);
        for (const auto& xid : at.xids) {
            at.refuse(xid);
            for (const auto node : {at.s.A, at.s.B})
                at.s.take_abort(xid, at.s.payment("MANY"), node, at.s.send_decision(xid, node, tests::MessageKind::abort));
        }
        at.tell();
        QTRY_VERIFY2((at.pane->refresh(), at.advice().contains(QStringLiteral("1 can be resolved safely"))), qPrintable(at.advice()));
        QVERIFY(second && second->isEnabled());
        QCOMPARE(second->text(), QStringLiteral("Roll back 1"));
        QVERIFY2(!at.advice().contains(QStringLiteral("Step 1 of 2")), qPrintable(at.advice()));
        QVERIFY(!main->isVisible());
    }
};

INDOUBT_TEST(DeskTwoStepsTest);
#include "desk_two_steps_test.moc"
