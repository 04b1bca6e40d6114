// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Bulk actions on a live cluster: payments with the same cause get one summary, one button, and a result each.
#include <QComboBox>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QSignalSpy>
#include <atomic>
#include <set>

#include "console/feed/feed_support.h"
#include "console/support/pictures.h"
#include "feed/text/cause_words.h"
#include "places/desk/desk_place.h"
#include "places/desk/queue_model.h"
#include "shell/cluster_commands.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskManyTest : public QObject {
    Q_OBJECT

    // B does not receive T's decisions.
    static bool getStuck(tests::FedCluster& fed, int count) {
        auto& client = fed.cluster().client();
        if (!client.add_fault("drop COMMIT from T to B always", "Ana")) return false;
        std::atomic<int> decided = 0;
        {
            const auto session = client.submit_session();
            for (int i = 0; i < count; ++i)
                session->submit(tests::story_payment("INV-" + std::to_string(3000 + i), 100, 10), client::Wait::decided,
                                [&](const auto& reply) {
                                    if (reply.ok() && reply->outcome == events::Outcome::commit) ++decided;
                                });
            if (!QTest::qWaitFor([&] { return decided == count; }, 60'000)) return false;
        }
        return QTest::qWaitFor([&] { return stuck(fed) == static_cast<std::size_t>(count); }, tests::wait_limit_ms);
    }
    static std::size_t stuck(tests::FedCluster& fed) {
        std::set<base::Xid> all;
        const view::View& view = fed.feed().newest();
        for (const auto& cause : view.causes(fed.feed().liveHlc()))
            for (const auto& xid : cause.payments)
                if (const auto payment = view.find(xid); payment && payment->decision_on_disk)
                    all.insert(xid);  // only those whose decision the console has received
        return all.size();
    }
    static std::uint64_t open(tests::FedCluster& fed) {
        const auto list = fed.cluster().client().list("state:active,preparing,in-doubt,blocked,committing,aborting", 1);
        return list ? list->matched.value() : 1;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void one_button_resolves_all_payments_of_a_cause() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(getStuck(fed, 12));
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto causes = fed.feed().newest().causes(fed.feed().liveHlc());
        QVERIFY(!causes.empty());
        const auto words = feed::wordsOf(fed.feed().newest(), causes.front(), fed.feed().liveHlc(), fed.session());
        QCOMPARE(words.steps.front().command, QStringLiteral("fault.clear"));  // otherwise later payments get stuck too
        auto* card = place.findChild<widgets::CountRow*>(QStringLiteral("deskCause.") + feed::keyOf(causes.front()));
        QVERIFY(card);
        QTest::keyClick(card, Qt::Key_Space);
        auto* commit = [&]() -> QPushButton* {
            QPushButton* button = nullptr;
            return QTest::qWaitFor(
                       [&] { return (button = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && button->isVisible(); },
                       tests::wait_limit_ms)
                       ? button
                       : nullptr;
        }();
        QVERIFY(commit);
        QCOMPARE(commit->text(), QStringLiteral("Commit 12"));
        QCOMPARE(place.findChild<widgets::TextLabel*>(QStringLiteral("manyTitle"))->text(), QStringLiteral("12 payments"));
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-many"));
        QTRY_VERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));
        QTest::mouseClick(commit, Qt::LeftButton);
        auto* result = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        QTRY_COMPARE_WITH_TIMEOUT(result->text(), QStringLiteral("Commit: 12 of 12 done."), 20'000);
        QTRY_COMPARE(place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"))->model()->rowCount(), 12);
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-many-done"));
        QTRY_VERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));
        QTRY_COMPARE_WITH_TIMEOUT(stuck(fed), std::size_t(0), 20'000);
    }

    // The result must not say "3 left out: Ben has claimed it" when Cara has claimed one of them.
    void each_bulk_action_counts_skipped_payments_by_reason() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(getStuck(fed, 5));
        const auto payments = fed.feed().newest().open_transactions();
        for (const std::size_t i : {0, 1, 2}) {
            client::OrderRequest claim;
            claim.xid = payments.at(i);
            claim.action = client::Action::claim;
            claim.actor = i < 2 ? "Ben" : "Cara";
            claim.idempotency_key = feed::newKey();
            QVERIFY(fed.cluster().client().order(claim).ok());
            QTRY_COMPARE(fed.feed().view().find(claim.xid)->claimed_by, claim.actor);
        }
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        fed.context().navigator->openCause(feed::keyOf(fed.feed().causes().at(0)));
        const auto* advice = place.findChild<widgets::TextLabel*>(QStringLiteral("manyAdvice"));
        QTRY_VERIFY2(advice->text().contains(QStringLiteral("3 are skipped")), qPrintable(advice->text()));
        const auto namesBoth = [](const QString& text) {
            return text.contains(QStringLiteral("claimed by Ben (2)")) && text.contains(QStringLiteral("claimed by Cara (1)"));
        };
        const auto* result = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("manyClaim")), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(result->text().contains(QStringLiteral("2 of 5 done. 3 skipped")), 20'000);
        QVERIFY2(namesBoth(result->text()), qPrintable(result->text()));

        // The buttons of a card, on Watch and on the Desk, and the same in Ctrl+K.
        shell::ClusterCommands commands(fed.context(), nullptr);
        QSignalSpy said(fed.context().navigator, &feed::Navigator::noticeRequested);
        for (const char* command : {"cause.retry", "cause.deliver"}) {
            said.clear();
            QVERIFY(fed.context().commands->run(QLatin1String(command)));
            QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), 20'000);
            const QString text = said.last().at(0).toString();
            QVERIFY2(text.contains(QStringLiteral(" 2; 3 not possible")) && namesBoth(text), qPrintable(text));
        }
    }

    void rows_chosen_with_shift_are_shown_together_and_one_row_alone() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(getStuck(fed, 5));
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
        QTRY_COMPARE(table->model()->rowCount(), 5);
        auto* many = place.findChild<QWidget*>(QStringLiteral("manyPane"));
        const auto click = [&](int row, Qt::KeyboardModifiers with) {
            QTest::mouseClick(table->viewport(), Qt::LeftButton, with, table->visualRect(table->model()->index(row, 2)).center());
        };
        click(0, {});
        QVERIFY(!many->isVisible());
        click(2, Qt::ShiftModifier);
        QTRY_VERIFY(many->isVisible());
        auto* title = place.findChild<widgets::TextLabel*>(QStringLiteral("manyTitle"));
        QCOMPARE(title->text(), QStringLiteral("3 payments"));
        QSignalSpy read(place.findChild<desk::QueueModel*>(), &desk::QueueModel::refreshed);
        QVERIFY(read.wait(tests::wait_limit_ms));
        QCOMPARE(title->text(), QStringLiteral("3 payments"));

        // A payment deselected with Ctrl is not the one displayed.
        click(1, Qt::ControlModifier);
        QCOMPARE(title->text(), QStringLiteral("2 payments"));
        QVERIFY(read.wait(tests::wait_limit_ms));
        QVERIFY(many->isVisible());
        click(2, Qt::ControlModifier);
        QTRY_VERIFY(!many->isVisible());
        QCOMPARE(fed.selection().xid(), place.findChild<desk::QueueModel*>()->xidAt(0));
        click(0, {});
        click(2, Qt::ShiftModifier);
        QCOMPARE(title->text(), QStringLiteral("3 payments"));

        // A button offered for three payments must not apply to five.
        QPointer<QPushButton> three;
        QTRY_VERIFY((three = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && three->isVisible());
        QCOMPARE(three->text(), QStringLiteral("Commit 3"));
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        QCOMPARE(title->text(), QStringLiteral("5 payments"));
        QVERIFY(!three || !three->isVisible());
        if (three) three->click();
        QPushButton* five = nullptr;
        QTRY_VERIFY((five = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && five->isVisible());
        QCOMPARE(five->text(), QStringLiteral("Commit 5"));

        // After a new search, actions on the previous selection would reach payments that the list does not show.
        click(1, {});
        QTRY_VERIFY(!many->isVisible());
        const QString reference = table->model()->index(1, desk::QueueModel::Reference).data().toString();
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        place.setFilter(reference);
        QVERIFY(!many->isVisible());
        QTRY_COMPARE(table->model()->rowCount(), 1);
        click(0, {});
        QVERIFY(place.findChild<QPushButton*>(QStringLiteral("deskBack"))->isHidden());
        QVERIFY(!many->isVisible());

        // Opening one payment of a selection shows that payment, even if it is already selected.
        connect(fed.context().navigator, &feed::Navigator::paymentRequested, &place,
                [&](const QString&, const base::Xid& xid) { fed.selection().selectPayment(xid); });  // as the window does
        place.setFilter({});
        QTRY_COMPARE(table->model()->rowCount(), 5);
        for (const int row : {3, 3, 1}) {
            QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
            QVERIFY(many->isVisible());
            const auto xid = place.findChild<desk::QueueModel*>()->xidAt(row);
            fed.context().navigator->openPayment(QStringLiteral("desk"), xid);
            QVERIFY(!many->isVisible());
            QCOMPARE(fed.selection().xid(), xid);
            QCOMPARE(table->selectionModel()->selectedRows().size(), 1);
            QCOMPARE(table->selectionModel()->selectedRows().front().row(), row);
        }

        // The result names the action, because the button above it now does something else.
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("manyClaim")), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"))->text(),
                                  QStringLiteral("Claim: 5 of 5 done."), 20'000);
        const auto* claimed = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        for (int row = 0; row < 5; ++row)
            QTRY_VERIFY(!fed.feed().view().find(place.findChild<desk::QueueModel*>()->xidAt(row))->claimed_by.empty());
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("manyClaim")), Qt::LeftButton);
        QTRY_VERIFY2_WITH_TIMEOUT(claimed->text().startsWith(QStringLiteral("Claim: 0 of 5 done. 5 skipped: ")),
                                  qPrintable(claimed->text()), 20'000);

        // The same pane in the dark theme and in Chinese.
        theme::Theme::installed()->setChoice(theme::ThemeChoice::Dark);
        shell::speak(shell::Language::Chinese);
        desk::DeskPlace chinese(fed.context());
        chinese.resize(1024, 640);
        chinese.show();
        chinese.activate();
        QTest::mouseClick(chinese.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        QPushButton* commit = nullptr;
        QTRY_VERIFY((commit = chinese.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && commit->isVisible());
        QTest::mouseClick(commit, Qt::LeftButton);
        auto* results = chinese.findChild<widgets::DataTable*>(QStringLiteral("manyResults"));
        QTRY_COMPARE_WITH_TIMEOUT(results->model()->rowCount(), 5, 20'000);
        tests::keepPicture(chinese.grab().toImage(), QStringLiteral("desk-many-chinese"));
        const QStringList cut = tests::cutTexts(chinese);
        shell::speak(shell::Language::English);
        theme::Theme::installed()->setChoice(theme::ThemeChoice::Light);
        QVERIFY2(cut.isEmpty(), qPrintable(cut.join(u'\n')));
    }

    // After a stop, the user sees how many payments are done and can continue with the rest.
    void stop_leaves_the_rest_as_it_was_and_a_second_press_goes_on() {
        constexpr int count = 400;
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(getStuck(fed, count));
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* all = place.findChild<QPushButton*>(QStringLiteral("deskAll"));
        QTRY_VERIFY(all->isEnabled());
        QTest::mouseClick(all, Qt::LeftButton);
        QPushButton* commit = nullptr;
        QTRY_VERIFY_WITH_TIMEOUT((commit = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && commit->isVisible(), 20'000);
        QCOMPARE(commit->text(), QStringLiteral("Commit 400"));
        auto* stop = place.findChild<QPushButton*>(QStringLiteral("manyStop"));
        QVERIFY(!stop->isVisible());
        QTest::mouseClick(commit, Qt::LeftButton);
        QVERIFY(stop->isVisible() && stop->isEnabled() && !commit->isEnabled());
        QTest::mouseClick(stop, Qt::LeftButton);
        QVERIFY(!stop->isEnabled());
        auto* result = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        static const QRegularExpression ended(QStringLiteral("^Commit: (\\d+) of 400 done\\. (\\d+) not attempted\\.$"));
        QTRY_VERIFY2_WITH_TIMEOUT(ended.match(result->text()).hasMatch(), qPrintable(result->text()), 60'000);
        const int done = ended.match(result->text()).captured(1).toInt(), left = count - done;
        QVERIFY2(left > 0, qPrintable(result->text()));
        QCOMPARE(ended.match(result->text()).captured(2).toInt(), left);
        QTRY_VERIFY(!stop->isVisible());
        const auto* results = place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"))->model();
        const auto untried = [&] {
            int rows = 0;
            for (int row = 0; row < results->rowCount(); ++row)
                rows += results->index(row, 2).data().toString() == QStringLiteral("not attempted");
            return rows;
        };
        QTRY_COMPARE_WITH_TIMEOUT(untried(), left, 20'000);
        QCOMPARE(results->rowCount(), count);
        QTRY_COMPARE_WITH_TIMEOUT(open(fed), std::uint64_t(left), 20'000);
        QTRY_COMPARE_WITH_TIMEOUT(commit->text(), QStringLiteral("Commit %1").arg(left), 20'000);
        QTRY_VERIFY(commit->isEnabled());
        QTest::mouseClick(commit, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(result->text().startsWith(QStringLiteral("Commit: %1 of 400 done.").arg(left)) &&
                                     !result->text().contains(QStringLiteral("not attempted")),
                                 60'000);
        QTRY_COMPARE_WITH_TIMEOUT(open(fed), std::uint64_t(0), 20'000);
    }

    // B's votes are lost, and C is only suspended. The payments that wait for C finish while the user types the reason for the abort.
    void payments_that_finish_while_a_reason_is_typed_are_not_failures() {
        tests::FedCluster fed;
        QVERIFY(fed.start(cluster::TraceLevel::sampled, true));
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop YES from B to T always", "Ana").ok());
        QVERIFY(client.node(base::NodeId::of("C"), client::NodeAction::pause, "Ana").ok());
        for (const char* other : {"B", "C"})
            for (int i = 0; i < 2; ++i) {
                auto payment = tests::story_payment(std::string("INV-") + other + std::to_string(i), 100, 10);
                std::erase_if(payment.legs, [&](const auto& leg) { return leg.node.name() != "A" && leg.node.name() != other; });
                payment.legs.back().amount.minor = 100;
                payment.creditor.account = payment.legs.back().account;
                QVERIFY(client.submit(payment, std::nullopt, client::Wait::none).ok());
            }
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        place.setFilter(QStringLiteral("ref:INV"));
        QTRY_COMPARE_WITH_TIMEOUT(place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model()->rowCount(), 4, 10'000);
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        const auto abort = [&] { return place.findChild<QPushButton*>(QStringLiteral("manyAct.0")); };
        QTRY_VERIFY_WITH_TIMEOUT(abort() && abort()->text() == QStringLiteral("Abort 4 at the coordinator..."), 10'000);
        abort()->click();
        auto* dialog = place.findChild<widgets::DialogFrame*>(QStringLiteral("manyWhy"));
        QVERIFY(dialog);
        QVERIFY(client.node(base::NodeId::of("C"), client::NodeAction::resume, "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(open(fed), std::uint64_t(2), 20'000);
        QTest::keyClicks(dialog->findChild<QLineEdit*>(QStringLiteral("manyReason")), QStringLiteral("B is cut off"));
        dialog->findChild<QComboBox*>()->setCurrentIndex(1);
        dialog->actButton()->click();
        const auto* result = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        QTRY_COMPARE_WITH_TIMEOUT(result->text(), QStringLiteral("Abort at the coordinator: 2 of 4 done. 2 had already been paid."),
                                  20'000);
        const auto* results = place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"))->model();
        const auto ended = [&] {
            int rows = 0;
            for (int row = 0; row < results->rowCount(); ++row)
                rows += results->index(row, 2).data().toString() == QStringLiteral("already finished");
            return rows;
        };
        QTRY_COMPARE_WITH_TIMEOUT(ended(), 2, 20'000);
        int finished = 0;
        for (int row = 0; row < results->rowCount(); ++row) {
            const bool done = results->index(row, 2).data().toString() == QStringLiteral("done");
            QCOMPARE(results->index(row, 3).data().toString().isEmpty(), done);
            if (!done) finished = row;
        }
        auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"));
        table->scrollTo(results->index(finished, 3));
        table->setColumnWidth(0, table->columnWidth(0) + table->columnWidth(3) - 120);  // too little is left for the reason
        QTRY_VERIFY((place.grab(), table->rowHeight(finished) > table->verticalHeader()->defaultSectionSize()));
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-many-ended"));
        QTRY_VERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));
    }

    // The alert's button must not fetch only the first 1,000 payments each time.
    void deliver_again_reaches_more_than_a_thousand() {
        constexpr int count = 1200;
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(getStuck(fed, count));
        QObject owner;
        shell::ClusterCommands commands(fed.context(), &owner);
        QString said;
        connect(fed.context().navigator, &feed::Navigator::noticeRequested, this, [&](const QString& text) { said = text; });
        QVERIFY(fed.context().commands->run(QStringLiteral("cause.deliver")));
        QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), 180'000);  // accept any message, so that a failure does not wait for the timeout
        QCOMPARE(said, QStringLiteral("Delivered the decisions for 1,200 payments."));
        QTRY_COMPARE_WITH_TIMEOUT(open(fed), std::uint64_t(0), 20'000);
    }

    void deliver_again_on_a_card_is_for_its_cause_alone() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const auto pay = [&](const char* to, int count) {
            QVERIFY(client.add_fault(std::string("drop COMMIT from T to ") + to + " always", "Ana").ok());
            for (int i = 0; i < count; ++i) {
                auto payment = tests::story_payment(std::string(to) + std::to_string(i), 100, 10);
                const bool shop = *to == 'B';
                std::erase_if(payment.legs, [&](const auto& leg) { return leg.node.name() == (shop ? "C" : "B"); });
                payment.legs.back().amount.minor = 100;
                payment.creditor.account = payment.legs.back().account;
                QVERIFY(client.submit(payment, std::nullopt, client::Wait::decided).ok());
            }
        };
        pay("B", 3);
        pay("C", 2);
        QString key;
        const auto bothAreThere = [&] {
            std::size_t found = 0;
            for (const auto& cause : fed.feed().newest().causes(fed.feed().liveHlc())) {
                found += cause.payments.size();
                if (cause.payments.size() == 2) key = feed::keyOf(cause);
            }
            return found == 5 && !key.isEmpty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(bothAreThere(), 20'000);
        QObject owner;
        shell::ClusterCommands commands(fed.context(), &owner);
        QString said;
        connect(fed.context().navigator, &feed::Navigator::noticeRequested, this, [&](const QString& text) { said = text; });
        fed.context().navigator->runFor(QStringLiteral("cause.deliver"), key);
        QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), 20'000);
        QCOMPARE(said, QStringLiteral("Delivered the decisions for 2 payments."));
        QTRY_COMPARE_WITH_TIMEOUT(open(fed), std::uint64_t(3), 20'000);
        said.clear();
        fed.context().navigator->runFor(QStringLiteral("cause.deliver"), QStringLiteral("over"));
        QCOMPARE(said, QStringLiteral("This cause no longer affects any payments."));
    }
};

INDOUBT_TEST(DeskManyTest);
#include "desk_many_test.moc"
