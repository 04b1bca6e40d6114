// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Shift handover at the Desk: own claims, unclaimed payments, and passing on a claim with a remark.
#include <QLabel>
#include <QPushButton>
#include <QSettings>

#include "console/feed/feed_support.h"
#include "console/support/pictures.h"
#include "places/desk/desk_place.h"
#include "places/desk/hand_over_dialog.h"
#include "places/desk/queue_model.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskHandOverTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;
    static constexpr QSize small{1208, 648};  // the size of a view in a window of 1280 x 720
    const std::string m_longNote =
        "The customer called twice, the second time with her bank on the line. They see the hold on her account since this morning and "
        "cannot release it themselves. She needs the money before the shop closes at six, and has been promised a call at half past "
        "four, whatever comes of it until then. Ask for Mrs Lindholm, not for her husband: he does not know that the wheel is a present.";

    bool claim(const base::Xid& xid, const std::string& actor) {
        client::OrderRequest request;
        request.xid = xid;
        request.action = client::Action::claim;
        request.actor = actor;
        request.idempotency_key = "claim " + std::to_string(++m_claims);
        return m_fed.cluster().client().order(request).ok();
    }
    base::Xid stuckPayment(const char* reference, std::int64_t dueIn) {
        events::Payment payment = tests::story_payment(reference, 100, 10);
        if (dueIn) payment.due_at_ns = m_fed.feed().liveHlc() + dueIn;
        const auto paid = m_fed.cluster().client().submit(payment, std::nullopt, client::Wait::decided);
        return paid.ok() ? paid->xid : base::Xid();
    }
    static QStringList references(const desk::DeskPlace& place) {
        const auto* model = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model();
        QStringList all;
        for (int row = 0; row < model->rowCount(); ++row) all << model->index(row, desk::QueueModel::Reference).data().toString();
        return all;
    }
    static widgets::SegmentedControl* whose(const desk::DeskPlace& place) {
        return place.findChild<widgets::SegmentedControl*>(QStringLiteral("deskWhose"));
    }
    // Presses the button beside the claim and enters a remark in its dialog.
    static bool handOver(const desk::DeskPlace& place, const QString& does, const QString& remark) {
        auto* button = place.findChild<QPushButton*>(QStringLiteral("claim"));
        if (!QTest::qWaitFor([&] { return button->isEnabled() && button->text() == does; }, tests::wait_limit_ms)) return false;
        QTest::mouseClick(button, Qt::LeftButton);
        auto* dialog = place.findChild<desk::HandOverDialog*>();
        if (!dialog) return false;
        if (!tests::cutTexts(*dialog).isEmpty()) return false;
        QTest::keyClicks(dialog->focusWidget(), remark);  // the remark field has the initial focus
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        return true;
    }

    bool write(const base::Xid& xid, client::Action action, const std::string& reason) {
        client::OrderRequest request;
        request.xid = xid;
        request.action = action;
        request.actor = "Ben Okafor";
        request.reason = reason;
        request.idempotency_key = "written " + std::to_string(++m_claims);
        return m_fed.cluster().client().order(request).ok();
    }

    // Selects the payment once the console has received the note.
    bool selectNoted(const desk::DeskPlace& place, const base::Xid& xid, const char* reference) {
        if (!QTest::qWaitFor([&] { return m_fed.feed().view().find(xid) != nullptr; }, tests::wait_limit_ms)) return false;
        m_fed.selection().selectPayment(xid);
        return QTest::qWaitFor(
            [&] { return place.findChild<widgets::ElidedLabel*>(QStringLiteral("caseReference"))->text() == QLatin1String(reference); },
            tests::wait_limit_ms);
    }

    // The rows of the history that need no scrolling.
    static QString inSight(const QWidget& place) {
        const auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("historyTable"));
        QString rows;
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            const QModelIndex what = table->model()->index(row, table->columnOf("what"));
            if (table->viewport()->rect().contains(table->visualRect(what)))
                rows += what.data().toString() + " | " + what.siblingAtColumn(table->columnOf("who")).data().toString() + '\n';
        }
        return rows;
    }

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        QSettings().clear();
        QVERIFY(m_fed.start());
    }
    void cleanupTestCase() { QSettings().clear(); }  // so that the next test's Desk lists all payments

    void a_shift_sees_what_is_its_own_and_hands_it_over() {
        QVERIFY(m_fed.cluster().client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        QVERIFY(!stuckPayment("WHENEVER", 0).empty());
        const base::Xid later = stuckPayment("LATER", 7200 * second), next = stuckPayment("NEXT", 3600 * second);
        const std::string me = m_fed.session().actor();
        QVERIFY(claim(later, me) && claim(next, "ben"));
        const std::int64_t claimed = m_fed.feed().liveHlc();
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        QTRY_COMPARE_WITH_TIMEOUT(references(place), (QStringList{"NEXT", "LATER", "WHENEVER"}), 20'000);
        QTRY_COMPARE(whose(place)->tabToolTip(0), QStringLiteral("All: 3"));
        QTRY_COMPARE(whose(place)->tabToolTip(1), QStringLiteral("Mine: 1"));
        QTRY_COMPARE(whose(place)->tabToolTip(2), QStringLiteral("Unclaimed: 1"));

        whose(place)->setFocus();
        QTest::keyClick(whose(place), Qt::Key_Right);
        QCOMPARE(references(place), QStringList{"LATER"});
        QCOMPARE(m_fed.selection().xid(), later);
        QVERIFY(handOver(place, QStringLiteral("Release..."), QStringLiteral("my shift ends")));
        auto* chip = place.findChild<widgets::Chip*>(QStringLiteral("claimedBy"));
        QTRY_COMPARE(chip->text(), QStringLiteral("released by %1").arg(QString::fromStdString(me)));
        QCOMPARE(chip->toolTip(), QStringLiteral("my shift ends"));
        QTRY_COMPARE(whose(place)->tabToolTip(2), QStringLiteral("Unclaimed: 2"));
        QTest::keyClick(whose(place), Qt::Key_Right);
        QCOMPARE(references(place), (QStringList{"LATER", "WHENEVER"}));

        m_fed.selection().selectPayment(next);
        QTRY_VERIFY_WITH_TIMEOUT(m_fed.feed().liveHlc() - claimed > 3 * second, 10'000);  // concurrent claims must not both succeed
        QVERIFY(handOver(place, QStringLiteral("Take over..."), QStringLiteral("Ben is at lunch")));
        QTRY_COMPARE(chip->text(), QStringLiteral("claimed by you"));
        QCOMPARE(chip->toolTip(), QStringLiteral("taken over from ben: Ben is at lunch"));
        const auto reported = m_fed.cluster().client().show(next);
        QVERIFY(reported.ok());
        QCOMPARE((*reported)->order->facts.previous_owner, std::string("ben"));

        desk::DeskPlace again(m_fed.context());
        QCOMPARE(whose(again)->currentIndex(), 2);
    }

    void a_payment_is_claimed_and_released_by_command_name() {
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        whose(place)->setCurrentIndex(0);
        QTRY_COMPARE_WITH_TIMEOUT(references(place).size(), 3, 20'000);
        const auto free = m_fed.cluster().client().resolve_reference("WHENEVER");
        QVERIFY(free.ok());
        m_fed.selection().selectPayment(*free);
        auto& commands = *m_fed.context().commands;
        QVERIFY(!commands.run(QStringLiteral("payment.release")) && !commands.run(QStringLiteral("payment.take")));  // unclaimed
        QVERIFY(commands.run(QStringLiteral("payment.claim")));
        auto* chip = place.findChild<widgets::Chip*>(QStringLiteral("claimedBy"));
        QTRY_COMPARE(chip->text(), QStringLiteral("claimed by you"));
        QCOMPARE(m_fed.selection().xid(), *free);
        QVERIFY(!commands.run(QStringLiteral("payment.claim")));
        QVERIFY(commands.run(QStringLiteral("payment.release")));
        auto* dialog = place.findChild<desk::HandOverDialog*>();
        QVERIFY(dialog);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY(chip->text().startsWith(QStringLiteral("released by")));
    }

    // A short remark does not change the layout, a long one wraps, and a claim without a remark keeps the previous one.
    void an_opened_payment_shows_the_latest_remark_in_full() {
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        const auto xid = m_fed.cluster().client().resolve_reference("WHENEVER");
        QVERIFY(xid.ok());
        m_fed.selection().selectPayment(*xid);
        const auto order = [&](client::Action action, const std::string& reason) {
            client::OrderRequest request;
            request.xid = *xid;
            request.action = action;
            request.actor = "Mia";
            request.reason = reason;
            request.idempotency_key = "remark " + std::to_string(++m_claims);
            return m_fed.cluster().client().order(request).ok();
        };
        const auto* head = place.findChild<QWidget*>(QStringLiteral("paymentHead"));
        QTRY_VERIFY_WITH_TIMEOUT(
            place.findChild<widgets::ElidedLabel*>(QStringLiteral("caseReference"))->text() == QStringLiteral("WHENEVER"), 20'000);
        QVERIFY(!inSight(place).contains(QStringLiteral("Mia")));
        const int plain = head->height();
        QVERIFY(order(client::Action::note, "bank called"));
        QTRY_VERIFY(inSight(place).contains(QStringLiteral("bank called | Mia")));
        QCOMPARE(head->height(), plain);
        QVERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));

        const std::string whole =
            "The customer has called twice and wants to hear from us before five; the bank of the shop looks for the "
            "credit, ask for Ms Aydin there, and see https://example.org/a/case/with/a/very/long/address/that/has/no/blank";
        const auto both = [&] {
            return inSight(place).contains(QString::fromStdString(whole)) && inSight(place).contains(QStringLiteral("bank called"));
        };
        QVERIFY(order(client::Action::claim, "") && order(events::OrderKind::release_claim, whole));
        QTRY_VERIFY2(both(), qPrintable(inSight(place)));
        QVERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));
        tests::keepPicture(place.grab().toImage(), QStringLiteral("remark-long"));
        QVERIFY(order(client::Action::claim, ""));
        QTRY_COMPARE(place.findChild<widgets::Chip*>(QStringLiteral("claimedBy"))->text(), QStringLiteral("claimed by Mia"));
        QTRY_VERIFY2(both(), qPrintable(inSight(place)));
        QVERIFY(order(events::OrderKind::release_claim, ""));
        QTRY_COMPARE(place.findChild<widgets::Chip*>(QStringLiteral("claimedBy"))->text(), QStringLiteral("released by Mia"));
    }

    // Hands over all own claims with one remark.
    void a_shift_ends_with_one_button() {
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        whose(place)->setCurrentIndex(0);
        QTRY_COMPARE_WITH_TIMEOUT(references(place).size(), 3, 20'000);
        const std::string me = m_fed.session().actor();
        const auto owned = [&] { return m_fed.cluster().client().list("claimed:\"" + me + "\"", 10)->matched.value(); };
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        auto* claimAll = place.findChild<QPushButton*>(QStringLiteral("manyClaim"));
        QTRY_VERIFY(claimAll->isVisible() && claimAll->isEnabled());
        QTest::mouseClick(claimAll, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(owned(), std::uint64_t{3}, 10'000);
        auto* release = place.findChild<QPushButton*>(QStringLiteral("manyRelease"));
        QTRY_VERIFY_WITH_TIMEOUT(release->isVisible() && release->isEnabled(), 10'000);
        QVERIFY2(tests::cutTexts(place).isEmpty(), qPrintable(tests::cutTexts(place).join(u'\n')));
        QTRY_COMPARE_WITH_TIMEOUT(whose(place)->tabToolTip(1), QStringLiteral("Mine: 3"), 10'000);
        QTest::mouseClick(release, Qt::LeftButton);
        auto* dialog = place.findChild<widgets::DialogFrame*>(QStringLiteral("manyWhy"));
        QVERIFY(dialog);
        QTest::keyClicks(dialog->focusWidget(), QStringLiteral("my shift ends"));
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(owned(), std::uint64_t{0}, 10'000);

        // The next morning "Mine" is still selected, but the user has no claims.
        QTRY_COMPARE(whose(place)->label(1), QStringLiteral("Mine"));
        place.hide();  // otherwise it selects a payment again
        QSettings().setValue(QStringLiteral("desk/whose"), int(desk::Whose::Mine));
        m_fed.selection().clear();
        desk::DeskPlace next(m_fed.context());
        QCOMPARE(whose(next)->currentIndex(), int(desk::Whose::Mine));
        next.resize(1224, 640);
        next.show();
        next.activate();
        QTRY_COMPARE(whose(next)->currentIndex(), int(desk::Whose::All));  // once the service has answered
        QCOMPARE(references(next).size(), 3);
        QVERIFY(!m_fed.selection().xid().empty());
        QCOMPARE(QSettings().value(QStringLiteral("desk/whose")).toInt(), int(desk::Whose::Mine));  // the user's choice is kept
        // Choosing "Mine" now shows that there are none, also after returning to the Desk.
        m_fed.selection().clear();
        whose(next)->setCurrentIndex(int(desk::Whose::Mine));
        emit m_fed.feed().secondPassed();
        QCOMPARE(whose(next)->currentIndex(), int(desk::Whose::Mine));
        next.activate();
        QCOMPARE(whose(next)->currentIndex(), int(desk::Whose::Mine));
    }

    // Actions apply to the selected payment, so the Desk must not select another one instead.
    void a_resolved_payment_stays_selected_when_mine_is_empty() {
        const auto refused =
            m_fed.cluster().client().submit(tests::story_payment("REFUSED", 900'000'000, 10), std::nullopt, client::Wait::applied);
        QVERIFY(refused.ok());
        QVERIFY(m_fed.untilKnown(refused->xid, view::PaymentState::aborted));
        QSettings().setValue(QStringLiteral("desk/whose"), int(desk::Whose::Mine));
        m_fed.selection().selectPayment(refused->xid);
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 640);
        place.show();
        place.activate();
        QCOMPARE(m_fed.selection().xid(), refused->xid);
        QCOMPARE(place.findChild<widgets::ElidedLabel*>(QStringLiteral("caseReference"))->text(), QStringLiteral("REFUSED"));
    }

    // This holds whichever queue is open, and a selected payment among them stays selected.
    void mine_lists_all_claims_of_the_user() {
        desk::DeskPlace place(m_fed.context());
        place.resize(1224, 828);
        place.show();
        place.activate();
        whose(place)->setCurrentIndex(0);
        QTRY_COMPARE_WITH_TIMEOUT(references(place).size(), 3, 20'000);
        const auto free = m_fed.cluster().client().resolve_reference("WHENEVER"),
                   later = m_fed.cluster().client().resolve_reference("LATER");
        QVERIFY(free.ok() && later.ok());
        QVERIFY(claim(*free, m_fed.session().actor()) && claim(*later, m_fed.session().actor()));
        QTRY_COMPARE(whose(place)->tabToolTip(1), QStringLiteral("Mine: 2"));
        auto* damage = place.findChild<QAbstractButton*>(QStringLiteral("queue.%1").arg(int(desk::Queue::Damage)));
        QTest::mouseClick(damage, Qt::LeftButton);
        QTRY_COMPARE(references(place), QStringList());
        QCOMPARE(whose(place)->tabToolTip(1), QStringLiteral("Mine: 2"));
        m_fed.selection().selectPayment(*free);
        whose(place)->setCurrentIndex(1);
        QCOMPARE(references(place), (QStringList{"LATER", "WHENEVER"}));
        QCOMPARE(m_fed.selection().xid(), *free);
        QVERIFY(!damage->isChecked());
        QTest::mouseClick(damage, Qt::LeftButton);
        QVERIFY(damage->isChecked() && references(place).isEmpty());
    }

    // A colleague's note can be read in full, also with the keyboard and in a small window.
    void a_long_note_is_reachable_by_keyboard_and_fully_visible() {
        QVERIFY(m_fed.cluster().client().add_fault("drop COMMIT from T to A always", "Ana").ok());
        const auto paid = m_fed.cluster().client().submit(tests::story_payment("NOTED", 100, 10), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        m_xid = paid->xid;
        QVERIFY(write(m_xid, client::Action::claim, {}));
        QVERIFY(write(m_xid, client::Action::note, m_longNote));
        QVERIFY(write(m_xid, events::OrderKind::release_claim, "my shift ends"));
        m_fed.feed().wantTrace(m_xid);
        desk::DeskPlace place(m_fed.context());
        place.resize(small);
        place.show();
        place.activate();
        QVERIFY(selectNoted(place, m_xid, "NOTED"));
        auto* history = place.findChild<widgets::DataTable*>(QStringLiteral("historyTable"));
        const QAbstractItemModel* rows = history->model();
        const auto byBen = [&] { return rows->match(rows->index(0, history->columnOf("who")), Qt::DisplayRole, "Ben Okafor", -1); };
        QTRY_COMPARE(byBen().size(), 3);
        const auto note = [&] { return byBen().at(1).siblingAtColumn(history->columnOf("what")); };
        QVERIFY2(note().data().toString().endsWith(QStringLiteral("present.")), qPrintable(note().data().toString()));
        QTRY_VERIFY(history->rowHeight(note().row()) > history->verticalHeader()->defaultSectionSize());  // it wraps
        QTRY_VERIFY(history->viewport()->rect().contains(history->visualRect(note())));
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-note"));
    }

    // Otherwise the handover remark would hide the note.
    void the_last_note_is_in_sight_with_the_handover() {
        m_fed.feed().wantTrace(m_xid);
        desk::DeskPlace place(m_fed.context());
        place.resize(small);
        place.show();
        place.activate();
        QVERIFY(selectNoted(place, m_xid, "NOTED"));
        QTRY_VERIFY(inSight(place).contains(QStringLiteral("my shift ends | Ben Okafor")));
        QTRY_VERIFY2(inSight(place).contains(QString::fromStdString(m_longNote)), qPrintable(inSight(place)));
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-remark"));
    }

    void no_chip_of_the_head_is_cut_in_a_small_window() {
        auto payment = tests::story_payment("REFUND-11105-ZM7Q4K", 150'000, 10);
        payment.due_at_ns = m_fed.feed().liveHlc() + 1'800'000'000'000;
        const auto paid = m_fed.cluster().client().submit(payment, std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        QVERIFY(write(paid->xid, client::Action::claim, {}));
        desk::DeskPlace place(m_fed.context());
        place.resize(small);
        place.show();
        QTRY_VERIFY(m_fed.feed().newest().find(paid->xid) && !m_fed.feed().newest().find(paid->xid)->claimed_by.empty());
        place.activate();
        QVERIFY(selectNoted(place, paid->xid, "REFUND-11105-ZM7Q4K"));
        QCoreApplication::processEvents();
        tests::keepPicture(place.grab().toImage(), QStringLiteral("desk-chips"));
        const QWidget* head = place.findChild<QWidget*>(QStringLiteral("caseDue"))->parentWidget();
        QList<QWidget*> chips;
        for (auto* chip : head->findChildren<QWidget*>())
            if (chip->isVisible() && (qobject_cast<widgets::Chip*>(chip) || qobject_cast<widgets::StateChip*>(chip))) chips << chip;
        QVERIFY(chips.size() >= 3);
        const auto* claim = place.findChild<QWidget*>(QStringLiteral("claim"));
        QTRY_VERIFY2(claim->width() >= claim->sizeHint().width(), "the reference takes the room of the buttons");
        for (const auto* chip : std::as_const(chips)) {
            QTRY_VERIFY2(chip->width() >= chip->sizeHint().width() && head->rect().contains(chip->geometry()),
                         qPrintable(chip->accessibleName()));
            for (const auto* other : std::as_const(chips)) QVERIFY(other == chip || !other->geometry().intersects(chip->geometry()));
        }
    }

  private:
    int m_claims = 0;
    tests::FedCluster m_fed;
    base::Xid m_xid;  // of the payment with the long note
};

INDOUBT_TEST(DeskHandOverTest);
#include "desk_hand_over_test.moc"
