// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The Log's Audit page: finding, sorting, filtering and exporting operator actions.
#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QSettings>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "feed/text/reasons.h"
#include "places/log/audit_model.h"
#include "places/log/audit_page.h"
#include "support/live_cluster.h"
#include "support/midday_zone.h"
#include "support/test_main.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/filter_field.h"

using namespace indoubt;

namespace {

const auto auditTable = QStringLiteral("auditTable");

// Operator actions `from` to `to`, newest first. Those of one bulk action each have their own payment.
client::OrderList given(std::uint64_t from, std::uint64_t to, const char* press, bool more) {
    client::OrderList list;
    for (std::uint64_t i = to; i >= from; --i) {
        view::GivenOrder order;
        order.node = base::NodeId::of("T");
        order.lsn = i;
        order.hlc = static_cast<std::int64_t>(i) * 10;
        order.action = "deliver COMMIT";
        order.xid = {order.node, 1, i};
        order.press = press;
        order.result = "done";
        list.orders.push_back(std::move(order));
    }
    list.more = more;
    return list;
}

}  // namespace

class LogAuditTest : public QObject {
    Q_OBJECT

    static bool order(tests::ConsoleUnderTest& console, const base::Xid& xid, client::Action action, const char* actor,
                      const char* reason) {
        client::OrderRequest request;
        request.xid = xid;
        request.action = action;
        request.actor = actor;
        request.reason = reason;
        request.idempotency_key = std::string(actor) + reason;
        return console.client().order(request).ok();
    }
    static bool noteInBulk(tests::ConsoleUnderTest& console, const base::Xid& xid, const char* actor) {
        client::OrderRequest note;
        note.xid = xid;
        note.action = client::Action::note;
        note.actor = actor;
        note.reason = "the shop was told";
        note.idempotency_key = "one-press/" + xid.text();
        return console.client().order(note).ok();
    }
    static QStringList column(QTableView* table, int column) {
        QStringList texts;
        for (int row = 0; row < table->model()->rowCount(); ++row) texts << table->model()->index(row, column).data().toString();
        return texts;
    }

  private slots:
    void a_page_is_bounded_and_says_that_older_actions_follow() {
        using namespace console::log;
        const auto full = auditJoined({}, given(1, auditPageSize, "", false), false, {});
        QVERIFY(!full->more);
        const auto grown = auditJoined(*full, given(auditPageSize, auditPageSize + 5, "", true), false, {});
        QVERIFY(grown->more);
        QCOMPARE(grown->orders.size(), auditPageSize);
        QCOMPARE(grown->orders.back().lsn, std::uint64_t{6});
    }

    void an_empty_page_explains_itself_and_new_actions_appear() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().navigator->run(QStringLiteral("log.audit"));
        QWidget* empty = nullptr;
        QTRY_VERIFY((empty = console.find<QWidget>(QStringLiteral("audit.empty"))));
        console.shoot(QStringLiteral("audit-empty"));

        const auto paid = console.client().submit(tests::story_payment("INV-7", 12000), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QVERIFY(order(console, paid->xid, client::Action::note, "ana", "=called the customer back"));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(table->model()->rowCount(), 1);
        QVERIFY(!empty->isVisible());
        QAbstractItemModelTester tester(table->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        QVERIFY(order(console, paid->xid, client::Action::claim, "ben", ""));
        QVERIFY(console.client().node(base::NodeId::of("B"), client::NodeAction::restart, "cem").ok());
        QTRY_COMPARE(column(table, 1), (QStringList{"cem", "ben", "ana"}));
        QCOMPARE(column(table, 2), (QStringList{"restart node B", "claim", "note"}));
        QCOMPARE(column(table, 3), (QStringList{QString(), "INV-7", "INV-7"}));
        QCOMPARE(column(table, 6), (QStringList{"B", "T", "T"}));  // the target node, regardless of which node logged it
        QCOMPARE(column(table, 7), (QStringList{"done", "done", "done"}));
        console.shoot(QStringLiteral("audit"));

        // A click on a header sorts, and a second click reverses the order.
        const auto press = [&](int section) {
            auto* head = table->horizontalHeader();
            QTest::mouseClick(head->viewport(), Qt::LeftButton, {}, {head->sectionViewportPosition(section) + 20, head->height() / 2});
        };
        press(1);
        QTRY_COMPARE(column(table, 1), (QStringList{"ana", "ben", "cem"}));
        const QTemporaryDir sortedIn;
        QFile sorted(sortedIn.filePath(QStringLiteral("sorted.csv")));
        console.window().findChild<console::log::AuditPage*>()->exportTo(sorted.fileName());
        QTRY_VERIFY(sorted.exists());
        QVERIFY(sorted.open(QIODevice::ReadOnly));
        QStringList users;
        while (!sorted.atEnd()) users << QString::fromUtf8(sorted.readLine()).section(u',', 1, 1);
        QCOMPARE(users.mid(1), column(table, 1));
        press(1);
        QTRY_COMPARE(column(table, 1), (QStringList{"cem", "ben", "ana"}));

        auto* field = console.find<console::widgets::FilterField>(QStringLiteral("auditFilter"));
        field->setFocus();
        QTest::keyClicks(field, QStringLiteral("ref:INV-7 by:ana"));
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_COMPARE(column(table, 1), QStringList{"ana"});

        // User text must not become a formula in the file.
        QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("audit.csv"));
        console.window().findChild<console::log::AuditPage*>()->exportTo(path);
        QTRY_VERIFY(QFile::exists(path));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList lines = QString::fromUtf8(file.readAll()).trimmed().split(u'\n');
        QCOMPARE(lines.size(), 2);
        QVERIFY2(lines[1].contains(QStringLiteral(",ana,note,INV-7,'=called the customer back,")), qPrintable(lines[1]));

        // A click selects, in every cell of the row; the button, Enter and a double click open.
        console.context().selection->clear();
        table->clearSelection();
        table->setCurrentIndex({});
        const int interval = QApplication::doubleClickInterval();
        const auto restore = qScopeGuard([interval] { QApplication::setDoubleClickInterval(interval); });
        QApplication::setDoubleClickInterval(0);  // an action that waits for a second click is due at once
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(0, 3)).center());
        QTRY_COMPARE(console.context().selection->xid(), paid->xid);
        QVERIFY(tests::drain(*console.context().executor));
        QVERIFY(table->isVisible());
        QVERIFY(console.press(QStringLiteral("audit.open")));
        QTRY_VERIFY(!table->isVisible());  // the timeline is in front
    }

    void a_query_that_began_before_a_sort_does_not_undo_it() {
        using namespace console::log;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("INV-7", 12000), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        for (const char* actor : {"ana", "ben"}) QVERIFY(order(console, paid->xid, client::Action::note, actor, "called"));
        QStringList firstUsers;
        AuditModel model(console.context(), nullptr);
        connect(&model, &AuditModel::listed, this, [&] {
            if (model.rowCount() == 2) firstUsers << model.index(0, 1).data().toString();
        });
        model.setActive(true);
        model.setSort({AuditColumn::Person, false});
        QTRY_VERIFY(!firstUsers.isEmpty());
        QCOMPARE(firstUsers.first(), QString("ana"));

        QVERIFY(tests::drain(*console.context().executor));
        model.setFilter("by:ben");
        model.setSort({AuditColumn::Person, true});
        QTRY_COMPARE(model.rowCount(), 1);
        QCOMPARE(model.index(0, 1).data().toString(), QString("ben"));
    }

    void a_group_that_was_expanded_before_a_sort_does_not_undo_it() {
        using namespace console::log;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        std::vector<base::Xid> xids;
        for (const char* reference : {"MANY-1", "MANY-2"}) {
            const auto paid = console.client().submit(tests::story_payment(reference, 12000), std::nullopt, client::Wait::applied);
            QVERIFY(paid.ok());
            xids.push_back(paid->xid);
        }
        QVERIFY(order(console, xids.front(), client::Action::note, "ana", "called"));
        for (const base::Xid& xid : xids) QVERIFY(noteInBulk(console, xid, "ben"));
        AuditModel model(console.context(), nullptr);
        model.setActive(true);
        QTRY_VERIFY(model.rowCount() == 2 && model.isHead(0));
        QVERIFY(tests::drain(*console.context().executor));

        model.setHeld(true);  // The pointer is over the table, so no later query can correct the order.
        model.toggle(0);
        console.context().executor->findChild<QThreadPool*>()->waitForDone();  // The expanded list is delivered first.
        model.setSort({AuditColumn::Person, false});
        QTRY_COMPARE(model.index(0, 1).data().toString(), QString("ana"));
        QCOMPARE(model.rowCount(), 4);
    }

    void a_bulk_action_is_one_expandable_row() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* reference : {"MANY-1", "MANY-2", "MANY-3"}) {
            const auto paid = console.client().submit(tests::story_payment(reference, 12000), std::nullopt, client::Wait::applied);
            QVERIFY(paid.ok());
            QVERIFY(noteInBulk(console, paid->xid, "ana"));
        }
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(column(table, 3), QStringList{"3 payments, 360.00 EUR"});
        QCOMPARE(column(table, 7), QStringList{"done"});
        console.shoot(QStringLiteral("audit-press"));
        table->setFocus();
        table->setCurrentIndex(table->model()->index(0, 0));
        QTest::keyClick(table, Qt::Key_Return);
        QTRY_COMPARE(column(table, 3), (QStringList{"3 payments, 360.00 EUR", "MANY-3", "MANY-2", "MANY-1"}));
        console.shoot(QStringLiteral("audit-press-open"));
        QVERIFY(console.press(QStringLiteral("audit.open")));  // "Hide payments"
        QTRY_COMPARE(table->model()->rowCount(), 1);

        QTemporaryDir directory;  // every line is in the file
        const QString path = directory.filePath(QStringLiteral("audit.csv"));
        console.window().findChild<console::log::AuditPage*>()->exportTo(path);
        QTRY_VERIFY(QFile::exists(path));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count("the shop was told"), 3);
    }

    // Returning to the page loads the newest 200 actions. The gap between them and the existing list is then fetched.
    void actions_taken_meanwhile_leave_no_gap() {
        using namespace console::log;
        const auto before = auditJoined({}, given(1, 100, "", false), false, {});
        const auto back = auditJoined(*before, given(2'901, 3'100, "k", true), false, {});
        QVERIFY(back->more);
        QCOMPARE(back->orders.size(), std::size_t{200});
        const auto whole = auditJoined(*back, given(1, 2'901, "k", false), true, {});
        QCOMPARE(whole->orders.size(), std::size_t{3'100});
        QVERIFY(!whole->more);
        const auto joined = auditJoined(*before, given(100, 299, "", true), false, {});  // no gap
        QCOMPARE(joined->orders.size(), std::size_t{299});
        QVERIFY(!joined->more);
    }

    void counts_match_the_rows_while_the_list_is_frozen() {
        using namespace console::log;
        auto first = given(1, 3, "k", false);
        for (auto& order : first.orders) order.result = "not settled yet";
        const auto shown = auditJoined({}, first, false, {});
        QCOMPARE(shown->heads.size(), std::size_t{1});
        const auto next = auditJoined(*shown, given(1, 3, "k", false), false, {});
        const auto refreshed = auditRefreshed(*shown, *next);
        QVERIFY(refreshed);
        QCOMPARE(refreshed->heads.front().result, std::string("done"));
        QCOMPARE(refreshed->shown, shown->shown);
        auto later = auditJoined(*shown, given(4, 3'003, "many", false), false, {});
        QCOMPARE(auditRowsAfter(*later, shown->orders.front().hlc), 1);
        later = auditJoined(*later, given(3'004, 3'005, "", false), false, {});
        QCOMPARE(auditRowsAfter(*later, shown->orders.front().hlc), 3);
    }

    void waiting_actions_are_still_mentioned_when_a_row_is_opened() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        std::vector<base::Xid> paid;
        for (const char* reference : {"MANY-1", "MANY-2"}) {
            const auto payment = console.client().submit(tests::story_payment(reference, 12000), std::nullopt, client::Wait::applied);
            QVERIFY(payment.ok());
            paid.push_back(payment->xid);
            client::OrderRequest note;
            note.xid = payment->xid;
            note.action = client::Action::note;
            note.actor = "ana";
            note.reason = "the shop was told";
            note.idempotency_key = "one-press/" + payment->xid.text();
            QVERIFY(console.client().order(note).ok());
        }
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(column(table, 3), QStringList{"2 payments, 240.00 EUR"});
        auto* model = qobject_cast<console::log::AuditModel*>(table->model());
        int waiting = 0;
        connect(model, &console::log::AuditModel::waiting, this, [&waiting](int rows) { waiting = rows; });
        model->setHeld(true);
        QVERIFY(order(console, paid.front(), client::Action::claim, "ben", ""));
        QTRY_COMPARE(waiting, 1);
        model->toggle(0);
        QTRY_COMPARE(table->model()->rowCount(), 3);
        QTRY_COMPARE(waiting, 1);
        waiting = -1;
        model->setSort({console::log::AuditColumn::Person, true});
        QTRY_COMPARE(waiting, 1);
        model->setHeld(false);
        QTRY_COMPARE(table->model()->rowCount(), 4);
        // A row that is collapsed during a sort stays collapsed.
        model->setSort({});
        for (int row = 0; row < model->rowCount(); ++row)
            if (model->isHead(row)) model->toggle(row);
        QTRY_COMPARE(model->rowCount(), 2);
    }

    void manual_payments_name_their_user_and_generated_ones_do_not() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.pay(QStringLiteral("INV-8")));
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(column(table, 3), QStringList{"INV-8"});
        QCOMPARE(column(table, 1), QStringList{QString::fromStdString(console.context().session->actor())});
        QCOMPARE(column(table, 2), QStringList{"pay"});

        // The same holds while the page is visible.
        QVERIFY(console.client().submit(tests::story_payment("GENERATED-1", 12000), std::nullopt, client::Wait::applied).ok());
        auto payment = tests::story_payment("INV-9", 12000);
        payment.by = "cem";
        QVERIFY(console.client().submit(payment, std::nullopt, client::Wait::applied).ok());
        QTRY_COMPARE(column(table, 3), (QStringList{"INV-9", "INV-8"}));
        QTRY_COMPARE(column(table, 7), (QStringList{"paid", "paid"}));
        QCOMPARE(column(table, 1).front(), QStringLiteral("cem"));
        console.shoot(QStringLiteral("audit-by-hand"));
    }

    void a_long_user_is_shown_in_full_and_the_tabs_stay_in_place() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.window().resize(1280, 720);
        const char* user = "alexandra.oberhausen-weissenfels";
        QVERIFY(console.client().add_fault("hold YES from B to T", user).ok());
        console.context().navigator->run(QStringLiteral("log.events"));
        const QWidget* tabs = nullptr;
        QTRY_VERIFY((tabs = console.find<QWidget>(QStringLiteral("logPages"))));
        const QPoint before = tabs->mapToGlobal(QPoint());
        console.shoot(QStringLiteral("log-events"));
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTableView* table = nullptr;
        QTRY_VERIFY((table = console.find<QTableView>(auditTable)));
        QCOMPARE(console.find<QWidget>(QStringLiteral("logPages"))->mapToGlobal(QPoint()), before);
        QTRY_COMPARE(column(table, 1).value(0), QLatin1String(user));
        QTRY_VERIFY(table->columnWidth(1) > table->fontMetrics().horizontalAdvance(QLatin1String(user)));
        QVERIFY(table->horizontalHeader()->length() <= table->viewport()->width());
    }

    void the_stored_name_of_the_sample_traffic_is_not_shown() {
        QCOMPARE(console::feed::actorText({}, "morning traffic"), QStringLiteral("sample traffic"));
    }

    void how_a_payment_ended_is_shown_in_the_row_under_the_pointer() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("hold YES from B to T", "cem").ok());
        auto payment = tests::story_payment("INV-10", 12000);
        payment.by = "cem";
        QVERIFY(console.client().submit(payment, std::nullopt, client::Wait::none).ok());
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(column(table, 3).value(0), QStringLiteral("INV-10"));
        QCOMPARE(column(table, 7).value(0), QStringLiteral("in progress"));
        qobject_cast<console::log::AuditModel*>(table->model())->setHeld(true);
        console.context().navigator->run(QStringLiteral("fault.clear"));
        QTRY_COMPARE(column(table, 7).value(0), QStringLiteral("paid"));
        QCOMPARE(column(table, 3).value(0), QStringLiteral("INV-10"));
    }

    // Pressing Pay in the tour or starting a drill also counts as a manual payment.
    void the_first_payment_and_a_drill_name_who_began_them() {
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive());
        QVERIFY(console.press(QStringLiteral("story.act")));
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        const std::string person = console.context().session->actor();
        QTRY_COMPARE(column(console.find<QTableView>(auditTable), 3), QStringList{"INV-2041"});
        QCOMPARE(column(console.find<QTableView>(auditTable), 1), QStringList{QString::fromStdString(person)});
        console.context().navigator->run(QStringLiteral("drill.stuck"));
        QTRY_VERIFY(!console.feed().newest().search("DRILL-01", 1).empty());
        const auto drill = console.feed().newest().find(console.feed().newest().search("DRILL-01", 1).front());
        QVERIFY(drill && drill->payment);
        QCOMPARE(drill->payment->by, person);
    }

    void a_node_was_suspended_and_not_paused_and_each_time_names_its_day() {
        const tests::MiddayZone zone;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(6);
        console.context().navigator->run(QStringLiteral("log.audit"));
        const auto b = base::NodeId::of("B");
        QVERIFY(console.client().node(b, client::NodeAction::pause, "cem").ok());
        QVERIFY(console.client().node(b, client::NodeAction::resume, "cem").ok());
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(column(table, 2), (QStringList{"resume node B", "suspend node B"}));
        for (const QSize size : {QSize(1440, 900), QSize(1024, 640)}) {
            console.window().resize(size);
            const auto time = table->model()->index(0, 0);
            QVERIFY2(time.data().toString().contains(QDate::currentDate().toString(Qt::ISODate)), qPrintable(time.data().toString()));
            QTRY_VERIFY2(console::widgets::RowDelegate::wholeWidth(time) <= table->columnWidth(0), "and it is not cut off");
        }
    }

    void the_action_text_is_shown_in_full() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {1280, 720});
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash before send COMMIT at T", "cem").ok());
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QTRY_COMPARE(table->model()->rowCount(), 1);
        const auto action = table->model()->index(0, 2);
        QVERIFY2(action.data().toString().contains(QStringLiteral("COMMIT at T")), qPrintable(action.data().toString()));
        QTRY_VERIFY2(console::widgets::RowDelegate::wholeWidth(action) <= table->columnWidth(2), "it is cut off");
        table->setColumnWidth(2, 100);  // as if dragged
        QTRY_VERIFY2(table->rowHeight(0) > table->verticalHeader()->defaultSectionSize(), "it does not wrap");
    }

    void columns_chosen_by_number_are_still_left_out() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QSettings().setValue(QStringLiteral("columns/auditTable"), QStringList{QStringLiteral("5")});
        console.context().navigator->run(QStringLiteral("log.audit"));
        QTRY_VERIFY(console.find<QTableView>(auditTable));
        auto* table = console.find<QTableView>(auditTable);
        QVERIFY(table->isColumnHidden(5));
        QCOMPARE(table->model()->headerData(5, Qt::Horizontal).toString(), QStringLiteral("ticket"));
    }
};

INDOUBT_TEST(LogAuditTest);
#include "log_audit_test.moc"
