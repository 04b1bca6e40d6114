// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Reminders with and without a time share one queue, and a claimed payment stays under "Mine" until its customer is informed.
#include <QAbstractButton>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QSettings>

#include "console/feed/feed_support.h"
#include "events/notes.h"
#include "events/order.h"
#include "places/desk/desk_place.h"
#include "places/desk/queue_model.h"
#include "places/desk/queues_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskRemindersTest : public QObject {
    Q_OBJECT
    static QAbstractButton* remindersDue(const desk::DeskPlace& place) {
        return place.findChild<QAbstractButton*>(QStringLiteral("queue.%1").arg(int(desk::Queue::Reminders)));
    }
    static QModelIndex reference(const desk::DeskPlace& place, int row) {
        return place.findChild<desk::QueueModel*>()->index(row, desk::QueueModel::Reference);
    }

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        QSettings().clear();
    }
    void cleanupTestCase() { QSettings().clear(); }

    void a_finished_payment_stays_in_mine_until_the_customer_is_informed() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "Ana").ok());
        const auto paid = client.submit(tests::story_payment("CALL-1"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        client::OrderRequest claim;
        claim.xid = paid->xid;
        claim.action = client::Action::claim;
        claim.actor = fed.session().actor();
        claim.idempotency_key = "claim";
        QVERIFY(client.order(claim).ok());

        desk::DeskPlace place(fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        auto* whose = place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"));
        auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
        QVERIFY(whose && table);
        QTRY_COMPARE_WITH_TIMEOUT(whose->tabToolTip(1), QStringLiteral("Mine: 1"), 15'000);
        QVERIFY(!remindersDue(place)->isVisible());
        fed.selection().selectPayment(paid->xid);
        QTRY_COMPARE(place.findChild<widgets::Chip*>(QStringLiteral("caseDue"))->text(), QStringLiteral("reminder when finished"));
        QVERIFY(client.clear_faults(std::nullopt, "Ana").ok());
        QTRY_VERIFY_WITH_TIMEOUT(!fed.feed().newest().find(paid->xid)->open(), 15'000);
        place.activate();
        QTRY_COMPARE(whose->tabToolTip(1), QStringLiteral("Mine: 1"));  // also while all are listed
        QTRY_VERIFY_WITH_TIMEOUT(remindersDue(place)->isVisible(), 15'000);
        whose->setCurrentIndex(1);
        QCOMPARE(table->model()->rowCount(), 1);
        QCOMPARE(reference(place, 0).data().toString(), QStringLiteral("CALL-1"));
        QTRY_COMPARE(table->model()->index(0, desk::QueueModel::Due).data().toString(), QStringLiteral("now"));

        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(reference(place, 0)).center());
        QCOMPARE(fed.selection().xid(), paid->xid);
        auto* informed = place.findChild<QPushButton*>(QStringLiteral("markCustomerInformed"));
        QTRY_VERIFY(informed->isVisible() && informed->isEnabled());
        QTest::mouseClick(informed, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(whose->label(1), QStringLiteral("Mine"), 15'000);
    }

    void a_reminder_without_a_time_comes_before_later_ones() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        for (const bool open : {false, true}) {
            if (open) QVERIFY(client.add_fault("drop COMMIT from T to B always", "Ana").ok());
            const auto paid = client.submit(tests::story_payment(open ? "TOMORROW" : "NOW", 1000, 10), std::nullopt,
                                            open ? client::Wait::decided : client::Wait::applied);
            QVERIFY(paid.ok());
            client::OrderRequest claim;
            claim.xid = paid->xid;
            claim.action = client::Action::claim;
            claim.actor = fed.session().actor();
            claim.idempotency_key = open ? "later" : "now";
            if (open) claim.look_again_ns = fed.feed().liveHlc() + 86'400'000'000'000;
            QVERIFY(client.order(claim).ok());
        }
        desk::DeskPlace place(fed.context());
        place.resize(1224, 828);
        place.show();
        place.activate();
        place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"))->setCurrentIndex(1);
        QTRY_COMPARE_WITH_TIMEOUT(reference(place, 1).data().toString(), QStringLiteral("TOMORROW"), 15'000);
        QCOMPARE(reference(place, 0).data().toString(), QStringLiteral("NOW"));
    }

    // Ben has gone home. His customer must still appear in other users' lists and counts.
    void all_includes_customers_that_a_colleague_has_yet_to_inform() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const auto paid = client.submit(tests::story_payment("CALL-7"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        client::OrderRequest claim;
        claim.xid = paid->xid;
        claim.action = client::Action::claim;
        claim.actor = "Ben";
        claim.idempotency_key = "claim";
        QVERIFY(client.order(claim).ok());
        desk::DeskPlace place(fed.context());
        place.resize(1224, 828);
        place.show();
        place.activate();
        auto* whose = place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"));
        QTRY_VERIFY_WITH_TIMEOUT(remindersDue(place)->isVisible(), 15'000);
        QTest::mouseClick(remindersDue(place), Qt::LeftButton);
        QTRY_COMPARE(whose->tabToolTip(0), QStringLiteral("All: 1"));
        QCOMPARE(whose->label(1), QStringLiteral("Mine"));
        QCOMPARE(whose->label(2), QStringLiteral("Unclaimed"));
        QCOMPARE(reference(place, 0).data(widgets::TailRole).toString(), QStringLiteral("Ben"));
        QCOMPARE(reference(place, 0).siblingAtColumn(desk::QueueModel::OnHold).data().toString(), QStringLiteral("120.00 EUR"));
        QTRY_COMPARE(place.findChild<widgets::Chip*>(QStringLiteral("caseDue"))->text(), QStringLiteral("reminder: inform the customer"));
        whose->setCurrentIndex(2);
        QCOMPARE(place.findChild<desk::QueueModel*>()->belonging(), 0);
    }

    // Ana promised the customer an update without claiming the payment. It is on every user's Desk until the customer is informed.
    void a_customer_who_awaits_an_update_is_on_every_desk() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "Ana").ok());
        const auto paid = client.submit(tests::story_payment("CALL-6"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        client::OrderRequest note;
        note.xid = paid->xid;
        note.action = client::Action::note;
        note.actor = "Ana";
        note.informed = {"Please do not pay again until we confirm."};
        note.idempotency_key = "told";
        QVERIFY(client.order(note).ok());
        QVERIFY(client.clear_faults(std::nullopt, "Ana").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fed.feed().newest().find(paid->xid) && !fed.feed().newest().find(paid->xid)->open(), 15'000);

        desk::DeskPlace place(fed.context());
        place.resize(1224, 828);
        place.show();
        place.activate();
        const auto* whose = place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"));
        QTRY_VERIFY_WITH_TIMEOUT(remindersDue(place)->isVisible(), 15'000);
        QTest::mouseClick(remindersDue(place), Qt::LeftButton);
        QCOMPARE(whose->tabToolTip(0), QStringLiteral("All: 1"));
        QCOMPARE(whose->label(1), QStringLiteral("Mine"));
        QTRY_COMPARE(whose->tabToolTip(2), QStringLiteral("Unclaimed: 1"));
        QCOMPARE(reference(place, 0).data().toString(), QStringLiteral("CALL-6"));
        auto* informed = place.findChild<QPushButton*>(QStringLiteral("markCustomerInformed"));
        QTRY_VERIFY(informed->isVisible() && informed->isEnabled());
        QTest::mouseClick(informed, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(whose->label(0), QStringLiteral("All"), 15'000);
    }

    // The payments finished after the end of Ana's shift.
    void finished_payments_that_were_handed_over_wait_on_the_colleagues_desk() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "Mia").ok());
        std::vector<base::Xid> payments;
        for (const char* reference : {"CALL-4", "CALL-5"}) {
            const auto paid = client.submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::decided);
            QVERIFY(paid.ok());
            client::OrderRequest order;
            order.xid = paid->xid;
            order.actor = "Mia";
            for (const auto action : {client::Action::claim, events::OrderKind::release_claim}) {
                order.action = action;
                order.reason = action == client::Action::claim ? "" : "she waits for a call";
                order.idempotency_key = reference + std::to_string(int(action));
                QVERIFY(client.order(order).ok());
            }
            payments.push_back(paid->xid);
        }
        QVERIFY(client.clear_faults(std::nullopt, "Mia").ok());
        desk::DeskPlace place(fed.context());
        place.resize(1224, 828);
        place.show();
        place.activate();
        auto* queue = place.findChild<QAbstractButton*>(QStringLiteral("queue.%1").arg(int(desk::Queue::Reminders)));
        QTRY_VERIFY_WITH_TIMEOUT((place.activate(), queue->isVisible() && queue->accessibleName().endsWith(QStringLiteral(": 2"))), 15'000);
        QTest::mouseClick(queue, Qt::LeftButton);
        const auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
        QTRY_COMPARE(table->model()->rowCount(), 2);
        const auto* history = place.findChild<widgets::DataTable*>(QStringLiteral("historyTable"))->model();
        QTRY_VERIFY(!history->match(history->index(0, 2), Qt::DisplayRole, "she waits for a call", 1, Qt::MatchContains).isEmpty());

        // They can be claimed one at a time or together.
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        const auto* words = place.findChild<QLabel*>(QStringLiteral("manyAdvice"));
        QTRY_VERIFY2(words->text().contains(QStringLiteral("some have a reminder")), qPrintable(words->text()));
        auto* claim = place.findChild<QPushButton*>(QStringLiteral("manyClaim"));
        QTRY_VERIFY(claim->isVisible() && claim->isEnabled());
        QTest::mouseClick(claim, Qt::LeftButton);
        for (const auto& xid : payments)
            QTRY_COMPARE_WITH_TIMEOUT(fed.feed().newest().find(xid)->claimed_by, fed.session().actor(), 10'000);
        auto* release = place.findChild<QPushButton*>(QStringLiteral("manyRelease"));
        QTRY_VERIFY_WITH_TIMEOUT(release->isVisible() && release->isEnabled(), 10'000);
        QTest::mouseClick(release, Qt::LeftButton);
        QPushButton* confirm = nullptr;
        QTRY_VERIFY((confirm = place.findChild<QPushButton*>(QStringLiteral("manyConfirm"))) && confirm->isEnabled());
        QTest::mouseClick(confirm, Qt::LeftButton);
        const auto* left = qobject_cast<desk::QueueModel*>(table->model());
        QTRY_VERIFY_WITH_TIMEOUT((place.activate(), left->belonging() == 0), 10'000);
    }

    // Neither the service nor the console has these payments in memory.
    void claims_and_reminders_from_before_a_restart_are_listed_opened_and_released() {
        QSettings().clear();
        tests::LiveCluster cluster;
        auto options = cluster.options();
        options.retold_events_max = 0;
        QVERIFY(cluster.start(options).ok());
        shell::Parts parts;
        std::vector<base::Xid> payments;
        for (const char* reference : {"OLD-1", "OLD-2", "OLD-3", "OLD-4"}) {
            const auto paid = cluster.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            QVERIFY(paid.ok());
            payments.push_back(paid->xid);
            client::OrderRequest claim;
            claim.xid = paid->xid;
            claim.action = client::Action::claim;
            claim.actor = parts.session.actor();
            claim.idempotency_key = reference;
            if (payments.size() == 4) claim.look_again_ns = cluster.client().clock()->now_hlc + 3'600'000'000'000;
            QVERIFY(cluster.client().order(claim).ok());
        }
        cluster.stop();
        QVERIFY(cluster.start(options).ok());
        const std::shared_ptr<client::OperatorClient> service(std::shared_ptr<void>(), &cluster.client());
        parts.executor.setClient(service);
        parts.feed.attach(service);
        const auto detach = qScopeGuard([&] { parts.feed.detach(); });
        QTRY_VERIFY_WITH_TIMEOUT(parts.feed.newest().account_count() >= 5 && !parts.feed.reading(), 15'000);
        QVERIFY(!parts.feed.view().find(payments.front()));

        desk::DeskPlace place(parts.context);
        place.resize(1224, 828);
        place.show();
        place.activate();
        auto* whose = place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"));
        QTRY_COMPARE_WITH_TIMEOUT(whose->tabToolTip(1), QStringLiteral("Mine: 4"), 15'000);
        whose->setCurrentIndex(1);
        const auto* model = place.findChild<desk::QueueModel*>();
        QCOMPARE(model->rowCount(), 4);
        QTRY_COMPARE(model->count(desk::Queue::Reminders), 4);

        parts.selection.selectPayment(payments.front());
        auto* informed = place.findChild<QPushButton*>(QStringLiteral("markCustomerInformed"));
        QTRY_VERIFY_WITH_TIMEOUT(
            parts.feed.view().find(payments.front()) && (place.activate(), informed->isVisible() && informed->isEnabled()), 15'000);
        QCOMPARE(parts.selection.xid(), payments.front());
        QTest::mouseClick(informed, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!parts.feed.view().find(payments.front())->to_tell() && model->belonging() == 3, 15'000);
        QTRY_COMPARE(place.findChild<widgets::ElidedLabel*>(QStringLiteral("deskCount"))->text(),
                     QString("3 payments, and 1 that has left"));

        place.findChild<desk::QueuesPane*>()->showTogether({payments[1], payments[2]});
        auto* release = place.findChild<QPushButton*>(QStringLiteral("manyRelease"));
        QTRY_VERIFY(release->isVisible() && release->isEnabled());
        QTest::mouseClick(release, Qt::LeftButton);
        QPushButton* confirm = nullptr;
        QTRY_VERIFY((confirm = place.findChild<QPushButton*>(QStringLiteral("manyConfirm"))) && confirm->isEnabled());
        QTest::mouseClick(confirm, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(whose->tabToolTip(1), QStringLiteral("Mine: 1"), 15'000);

        // The sum of a selection includes the two released payments, which are in no list and not in the view.
        place.setFilter(QStringLiteral("ref:OLD-"));
        QTRY_COMPARE(place.findChild<desk::QueueModel*>()->matching(), std::size_t{4});
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        const auto* money = place.findChild<QLabel*>(QStringLiteral("manyMoney"));
        QTRY_COMPARE_WITH_TIMEOUT(money->text().replace(QChar::Nbsp, u' '), QStringLiteral("40.00 EUR"), 15'000);
        const auto* rows = place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"))->model();
        QStringList references;
        for (int row = 0; row < rows->rowCount(); ++row) references << rows->index(row, 0).data().toString();
        references.sort();
        QCOMPARE(references.join(u' '), QStringLiteral("OLD-1 OLD-2 OLD-3 OLD-4"));
    }

    // Released either as done, or for a colleague who calls the customers tomorrow.
    void finished_payments_are_released_together_data() {
        QTest::addColumn<QString>("again");
        QTest::newRow("done") << QString();
        QTest::newRow("handed over") << QStringLiteral("tomorrow 9:00");
    }
    void finished_payments_are_released_together() {
        QFETCH(QString, again);
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "Ana").ok());
        std::vector<base::Xid> payments;
        for (const char* reference : {"CALL-2", "CALL-3"}) {
            const auto paid = client.submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::decided);
            QVERIFY(paid.ok());
            client::OrderRequest claim;
            claim.xid = paid->xid;
            claim.action = client::Action::claim;
            claim.actor = fed.session().actor();
            claim.idempotency_key = reference;
            QVERIFY(client.order(claim).ok());
            payments.push_back(paid->xid);
        }
        QVERIFY(client.clear_faults(std::nullopt, "Ana").ok());
        desk::DeskPlace place(fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"))->setCurrentIndex(1);
        const auto* model = place.findChild<desk::QueueModel*>();
        QTRY_VERIFY_WITH_TIMEOUT((place.activate(), model->count(desk::Queue::Reminders) == 2 && model->rowCount() == 2), 15'000);
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        auto* release = place.findChild<QPushButton*>(QStringLiteral("manyRelease"));
        QTRY_VERIFY(release->isVisible() && release->isEnabled());
        QTest::mouseClick(release, Qt::LeftButton);
        QPushButton* confirm = nullptr;
        QTRY_VERIFY((confirm = place.findChild<QPushButton*>(QStringLiteral("manyConfirm"))) && confirm->isEnabled());
        auto* time = place.findChild<QLineEdit*>(QStringLiteral("lookAgain"));
        QVERIFY(time);
        time->setText(again);
        QTest::mouseClick(confirm, Qt::LeftButton);
        for (const auto& xid : payments) QTRY_VERIFY_WITH_TIMEOUT(fed.feed().newest().find(xid)->claimed_by.empty(), 10'000);
        QTRY_VERIFY_WITH_TIMEOUT((place.activate(), model->count(desk::Queue::Reminders) == 0), 15'000);
        QCOMPARE(client.list("is:reminder", 10)->transactions.size(), again.isEmpty() ? std::size_t{0} : payments.size());
    }
};

INDOUBT_TEST(DeskRemindersTest);
#include "desk_reminders_test.moc"
