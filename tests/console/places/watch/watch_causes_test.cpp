// SPDX-License-Identifier: GPL-3.0-or-later
// Watch's cause cards: the first advised step works, and a cause's payments can be found by filtering for it.
#include <QDateTime>
#include <QLabel>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QtTest>
#include <algorithm>
#include <utility>

#include "console/places/timeline/timeline_scenes.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/cause_words.h"
#include "feed/text/wording.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "places/watch/watch_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/filter_field.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class WatchCausesTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    struct Open {
        explicit Open(const Script& script, QSize size = {1368, 828})
            : place((all.show(Trace{script.log, script.xid(1), 0}), all.context())) {
            place.resize(size);
            place.show();
            place.activate();
            pane = place.findChild<watch::CausesPane*>();
        }
        QWidget* card() const { return pane->findChild<widgets::CauseCard*>(); }
        QStringList buttons() const {
            QStringList names;
            for (const auto* button : card()->findChildren<QAbstractButton*>())
                if (button->isVisible() && button->objectName().startsWith(QStringLiteral("step."))) names << button->objectName();
            return names;
        }
        Surroundings all;
        watch::WatchPlace place;
        watch::CausesPane* pane;
    };

    static events::Note rule(const std::string& text) {
        events::Note note;
        note.text = text;
        note.count = 7;
        return note;
    }

    // T is down, or A's votes are held back on their way to it; payments in three currencies wait for that, and all are due.
    static Script longCause(bool down = true) {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;  // the date of another day would need a line of its own
        s.start();
        std::uint64_t number = 0;
        for (const char* currency : {"EUR", "JPY", "KWD"}) {
            auto payment = std::make_shared<events::Payment>(*s.payment("INV-" + std::to_string(++number), 1'234'567));
            payment->amount.currency = base::Currency::of(currency);
            for (auto& leg : payment->legs) leg.amount.currency = payment->amount.currency;
            payment->due_at_ns = s.now + 900 * second;
            s.all_yes(s.xid(number), payment);
        }
        if (down) s.crash(s.T);
        for (std::uint64_t each = 1; !down && each <= number; ++each) {
            events::Message yes;
            yes.kind = events::MessageKind::vote_yes;
            yes.xid = s.xid(each);
            yes.from = s.A;
            yes.to = s.T;
            s.message(EventKind::hold, s.T, s.A, yes, {});
        }
        s.wait_ns(3 * second);
        s.ask(s.xid(1), s.A);
        return s;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void the_payments_of_a_cause_are_found_by_its_name() {
        Open watch(longCause());
        QTRY_COMPARE(watch.pane->causes(), 1);
        auto* payments = watch.place.payments();
        QTest::mouseClick(watch.card()->findChild<QAbstractButton*>(QStringLiteral("step.filter")), Qt::LeftButton);
        QCOMPARE(payments->filter(), QStringLiteral("cause:node-down.T"));
        QTRY_COMPARE(payments->model()->matching(), quint64{3});
    }

    // The cause ends when the link is restored, not when its last payment finishes some seconds later.
    void a_cause_ends_at_the_time_of_its_repair() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        const auto payment = s.payment("INV-1");
        s.note(EventKind::fault_on, s.T, {}, rule("cut T and B"));
        s.begin(s.xid(1), payment);
        s.prepare_all(s.xid(1), payment);
        for (const auto node : {s.A, s.B, s.C}) s.vote_yes(s.xid(1), payment, node, node != s.B);
        s.wait_ns(5 * second);
        s.ask(s.xid(1), s.A);
        Open watch(s);
        QTRY_COMPARE(watch.pane->causes(), 1);
        const auto texts = [&] {
            QStringList words;
            for (const auto* label : watch.pane->findChildren<QLabel*>()) words << label->text();
            return words.join(u'\n');
        };
        auto reported = static_cast<std::ptrdiff_t>(s.log.size());
        const auto goOn = [&] {
            watch.all.show(Trace{{s.log.begin() + reported, s.log.end()}, s.xid(1), 0});
            reported = static_cast<std::ptrdiff_t>(s.log.size());
        };
        s.note(EventKind::fault_off, s.T, {}, rule("cut T and B"));
        const QString restored =
            QStringLiteral("restored at ") + feed::timeText(s.now, watch.all.session->zone(), feed::Precision::Seconds);
        s.wait_ns(4 * second);
        s.commit(s.xid(9), s.payment("INV-9"));
        goOn();
        QTRY_VERIFY2(texts().contains(restored), qPrintable(restored + u'\n' + texts()));
        s.decide_abort(s.xid(1), payment, events::Refusal::timeout, "no vote from B within 10000 ms");
        for (const auto node : {s.A, s.B, s.C}) s.take_abort(s.xid(1), payment, node, s.send_decision(s.xid(1), node, MessageKind::abort));
        s.wait_ns(second);
        goOn();
        QTRY_COMPARE(watch.pane->causes(), 0);
    }

    // At the design window size. The earliest due time is on the last line.
    void a_long_cause_is_read_without_scrolling() {
        for (const bool down : {true, false}) {
            const Open watch(longCause(down));
            QTRY_COMPARE(watch.pane->causes(), 1);
            QVERIFY(watch.card()->objectName().contains(down ? QStringLiteral("node-down") : QStringLiteral("held-message")));
            QTRY_COMPARE(watch.pane->findChild<QScrollArea*>()->verticalScrollBar()->maximum(), 0);
        }
    }

    void every_cause_of_an_incident_is_visible_without_scrolling() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        for (const auto& [number, node] : {std::pair{1U, s.A}, {2U, s.B}}) {  // The decision of each payment misses one bank.
            events::Note cut = rule("cut T and " + std::string(node.name()));
            cut.count = number;
            const auto payment = s.payment("INV-" + std::to_string(number));
            s.all_yes(s.xid(number), payment);
            s.decide_commit(s.xid(number));
            for (const auto other : {s.A, s.B, s.C})
                if (other != node) s.take_commit(s.xid(number), payment, other, s.send_decision(s.xid(number), other, MessageKind::commit));
            s.note(EventKind::fault_on, s.T, {}, cut);
        }
        s.wait_ns(5 * second);
        s.ask(s.xid(1), s.A);
        s.ask(s.xid(2), s.B);
        s.all_yes(s.xid(3), s.payment("INV-3"));
        for (const auto node : {s.C, s.T}) s.crash(node);
        s.wait_ns(3 * second);
        Open watch(s, {1208, 648});  // a window of 1280 x 720
        QTRY_COMPARE(watch.pane->causes(), 4);
        const auto visiblePart = [&](const QString& key) -> QWidget* {
            for (const char* prefix : {"cause.", "causeRow."})
                if (auto* part = watch.pane->findChild<QWidget*>(QLatin1String(prefix) + key); part->isVisible())
                    return part->visibleRegion().boundingRect() == part->rect() ? part : nullptr;
            return nullptr;
        };
        QTRY_VERIFY(visiblePart(feed::keyOf(watch.all.feed->causes().front())));
        QString shown;
        for (const auto* label : visiblePart(feed::keyOf(watch.all.feed->causes().front()))->findChildren<QLabel*>())
            if (label->isVisible()) shown += label->text();
        QVERIFY2(shown.contains(QStringLiteral("Next step: ")) && shown.contains(QStringLiteral(" payment")), qPrintable(shown));
        const QString alerted = watch.place.alerted();
        emit watch.place.findChild<widgets::AlertBar*>()->acknowledged();  // the bar goes on to another cause, and so does the card
        QVERIFY(watch.place.alerted() != alerted);
        QTRY_VERIFY(qobject_cast<widgets::CauseCard*>(visiblePart(watch.place.alerted())));
        QStringList keys;
        for (const auto& cause : watch.all.feed->causes()) keys << feed::keyOf(cause);
        for (const QString& key : std::as_const(keys)) {
            QTRY_VERIFY2(visiblePart(key), qPrintable(key));
            QTest::mouseClick(visiblePart(key), Qt::LeftButton, {}, QPoint(4, 4));
            QTRY_VERIFY2(qobject_cast<widgets::CauseCard*>(visiblePart(key)), qPrintable(key));
            QCOMPARE(watch.place.payments()->filter(), feed::filterOf(watch.all.context(), key));
            QTRY_VERIFY2(std::ranges::all_of(keys, visiblePart), qPrintable(key));
            QTRY_COMPARE(watch.pane->findChild<QScrollArea*>()->verticalScrollBar()->maximum(), 0);
        }
    }

    void counters_at_zero_are_hidden() {
        const Open watch(longCause());
        QTRY_COMPARE(watch.pane->causes(), 1);
        QStringList visible;
        for (const auto* row : watch.pane->findChildren<widgets::CountRow*>())
            if (row->isVisible()) visible << row->accessibleName();
        QCOMPARE(visible, QStringList{QStringLiteral("stuck: 3")});
    }

    void a_forced_payment_is_listed_once_and_read_in_full() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        auto payment = std::make_shared<events::Payment>(*s.payment("INV-1"));
        payment->debtor.name = "Kyoto Ceramics Europe GmbH";
        s.all_yes(s.xid(1), payment);
        for (const auto node : {s.A, s.B, s.C}) s.force(s.xid(1), payment, node, events::Outcome::commit);
        Open watch(s, {1768, 648});
        QTRY_VERIFY(watch.pane->causes() > 0);
        for (const auto* row : watch.pane->findChildren<widgets::CountRow*>(QRegularExpression(QStringLiteral("^counter"))))
            QVERIFY2(!row->isVisible(), qPrintable(row->accessibleName()));
        const auto* table = watch.place.payments()->table();
        QTRY_COMPARE(table->model()->rowCount(), 1);
        using M = watch::PaymentsModel;
        for (const int column : {M::State, M::Parties, M::LastEvent})
            QTRY_VERIFY(
                (watch.place.grab(), table->columnWidth(column) + 1 >= widgets::RowDelegate::wholeWidth(table->model()->index(0, column))));
        QCOMPARE(table->model()->index(0, M::OnHold).data().toString(), QStringLiteral("–"));
    }

    void a_payment_with_only_a_generated_key_is_listed_by_its_xid() {
        Script s;
        auto payment = std::make_shared<events::Payment>(*s.payment("INV-1"));
        payment->refs = {};
        s.all_yes(s.xid(1), payment);
        const auto shown = [&](const char* key) {
            payment->idempotency_key = key;
            view::View view;
            for (const auto& event : s.log) view.fold(event);
            return feed::referenceText(*view.find(s.xid(1)));
        };
        const QString xid = QString::fromStdString(s.xid(1).short_text());
        QCOMPARE(shown("ctl-e4f49cc5234aac4fdef09b4065e06e9b"), xid);
        QCOMPARE(shown("0b9f6c1e-52d7-4a80-9c3b-7e1f04a6d5c2"), xid);
        QCOMPARE(shown("order-17"), QStringLiteral("order-17"));
    }

    void no_line_of_many_causes_is_crushed() {
        Script s = longCause();
        for (const auto node : {s.A, s.B, s.C}) s.crash(node);
        s.wait_ns(3 * second);
        const Open watch(s, {1208, 610});
        QTRY_COMPARE(watch.pane->causes(), 4);
        QTRY_COMPARE(watch.pane->findChild<QScrollArea*>()->verticalScrollBar()->maximum(), 0);
        QCoreApplication::processEvents();
        for (const auto* words : watch.pane->findChildren<QLabel*>()) {
            if (!words->isVisible() || words->text().isEmpty()) continue;
            const int needed = words->hasHeightForWidth() ? words->heightForWidth(words->width()) : words->fontMetrics().height();
            QVERIFY2(words->height() + 1 >= needed,
                     qPrintable(QStringLiteral("%1: %2 of %3").arg(words->text()).arg(words->height()).arg(needed)));
        }
    }

    // Three buttons are wider than the narrow pane, so the card needs more height than in a wide one.
    void a_card_with_three_buttons_is_not_crushed_in_a_narrow_window() {
        Script s = longCause(false);
        s.note(EventKind::fault_on, s.T, {}, rule("drop COMMIT from T to B always"));
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.C})
            s.take_commit(s.xid(1), s.payment("INV-1"), node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.crash(s.T);
        s.suspend(s.C);
        s.wait_ns(3 * second);
        for (const int width : {620, 648, 952, 1208}) {
            const Open watch(s, {width, 788});
            QTRY_COMPARE(watch.buttons().size(), 3);
            QTest::qWait(50);
            for (const auto* words : watch.pane->findChildren<QLabel*>())
                if (words->isVisible() && words->hasHeightForWidth())
                    QVERIFY2(words->height() + 1 >= words->heightForWidth(words->width()), qPrintable(words->text()));
            for (const auto* button : watch.card()->findChildren<QAbstractButton*>())
                QVERIFY(!button->isVisible() || watch.card()->rect().contains(button->geometry()));
        }
    }

    // Without a cause, no text wraps. The pane briefly has this height whenever another page is in front.
    void a_pane_without_room_or_causes_asks_for_no_negative_height() {
        QTest::failOnWarning(QRegularExpression(QStringLiteral("Negative sizes")));
        const Script s;
        const Open watch(s);
        QCOMPARE(watch.pane->causes(), 0);
        watch.pane->resize(320, 20);
    }

    // The user can add terms to a generated filter, and a mistake in it must not look as if the cause had ended.
    void adding_terms_to_a_cause_filter_narrows_it() {
        Open watch(longCause());
        QTRY_COMPARE(watch.pane->causes(), 1);
        auto* payments = watch.place.payments();
        auto* field = payments->findChild<widgets::FilterField*>(QStringLiteral("paymentsFilter"));
        QTest::mouseClick(watch.card()->findChild<QAbstractButton*>(QStringLiteral("step.filter")), Qt::LeftButton);
        QTest::mouseClick(field, Qt::LeftButton, {}, QPoint(field->width() - 90, field->height() / 2));
        QTest::keyClicks(field, QStringLiteral("amount>5"));
        QTRY_COMPARE(payments->filter(), QStringLiteral("cause:node-down.T amount>5"));
        QTRY_COMPARE(payments->model()->matching(), quint64{3});
        const auto said = [&] {
            QString words;
            for (const auto* label : payments->findChildren<QLabel*>())
                if (label->isVisible()) words += label->text() + u'\n';
            return words;
        };
        payments->setFilter(QStringLiteral("cause:no-answer.Aamount>5"));
        QVERIFY(!field->verdict().ok);
        payments->setFilter(QStringLiteral("cause:node-down.Z"));
        QTRY_VERIFY(said().contains(QStringLiteral("No matches.")));
        payments->setFilter(QStringLiteral("cause:node-down.A"));
        QTRY_VERIFY(said().contains(QStringLiteral("This cause has not occurred.")));
    }

    // Uses the kind that `alerts --json` prints. A check mark instead of the payments would wrongly suggest that the cause has ended.
    void filtering_by_kind_does_not_show_a_cause_as_ended() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.C}) s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.wait_ns(5 * second);
        s.sync(s.A);
        Open watch(s);
        const auto causes = watch.all.feed->view().causes(watch.all.feed->nowHlc());
        QCOMPARE(causes.size(), std::size_t{1});
        QCOMPARE(causes[0].kind, view::Cause::Kind::not_delivered);
        const QString named = QStringLiteral("cause:not-delivered.B");
        QVERIFY(feed::askedCause(watch.all.context(), named) == feed::CauseAsked::Lasts);
        watch.place.payments()->setFilter(named);
        QTRY_COMPARE(watch.place.payments()->model()->matching(), quint64{1});
    }

    // B missed a COMMIT, the user filtered for that cause, and then B went down. A check mark must not replace the payment.
    void payments_that_wait_for_another_cause_now_are_one_click_away() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.C}) s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.wait_ns(5 * second);
        s.sync(s.A);
        Open watch(s);
        auto* payments = watch.place.payments();
        payments->setFilter(QStringLiteral("cause:not-delivered.B"));
        QTRY_COMPARE(payments->model()->matching(), quint64{1});
        const auto had = static_cast<std::ptrdiff_t>(s.log.size());
        s.crash(s.B);
        s.wait_ns(3 * second);
        s.sync(s.A);
        watch.all.show(Trace{{s.log.begin() + had, s.log.end()}, s.xid(1), 0});
        QTRY_COMPARE(payments->model()->matching(), quint64{0});
        auto* there = payments->findChild<QAbstractButton*>(QStringLiteral("listedNow"));
        QTRY_VERIFY(there && there->isVisible());
        QTest::mouseClick(there, Qt::LeftButton);
        QCOMPARE(payments->filter(), QStringLiteral("cause:node-down.B"));
        QTRY_COMPARE(payments->model()->matching(), quint64{1});
    }

    void a_cause_without_payments_is_not_shown_as_ended_while_its_fault_is_active() {
        Script s;
        s.note(EventKind::fault_on, s.T, {}, rule("drop COMMIT from T to B always"));
        events::Note elsewhere = rule("drop COMMIT from T to C always");
        elsewhere.count = 8;
        s.note(EventKind::fault_on, s.T, {}, elsewhere);
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.C}) s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.wait_ns(5 * second);
        s.sync(s.A);
        s.take_commit(s.xid(1), pay, s.B, s.send_decision(s.xid(1), s.B, events::MessageKind::commit));  // an operator delivered it
        s.wait_ns(60 * second);  // any sooner, it would count as the same cause
        s.sync(s.B);
        Open watch(s);
        watch.place.payments()->setFilter(QStringLiteral("cause:not-delivered.B"));
        const auto says = [&](const char* words) {
            const auto labels = watch.place.payments()->findChildren<QLabel*>();
            return std::any_of(labels.begin(), labels.end(), [&](const QLabel* label) { return label->text() == QLatin1String(words); });
        };
        QTRY_VERIFY(says("This cause no longer affects any payments."));
        QVERIFY(says("Payments may get stuck again. Still active: drop COMMIT from T to B always."));
        // For a past time, it is unknown whether the fault is active.
        watch.all.feed->scrubTo(watch.all.feed->totalEvents());
        QTRY_VERIFY(watch.all.feed->isPast());
        QTRY_VERIFY(!says("Payments may get stuck again. Still active: drop COMMIT from T to B always."));
        QVERIFY(says("This cause no longer affected any payments."));
    }

    // An operator can deliver T's decisions to B despite the cut link. If T has not decided yet, only restoring the link helps.
    void what_is_advised_first_for_a_cut_link_works() {
        for (const bool decided : {true, false}) {
            Script s;
            s.note(EventKind::fault_on, s.T, {}, rule(decided ? "cut T to B" : "cut B to T"));
            const auto pay = s.payment("INV-1");
            if (decided) {
                s.all_yes(s.xid(1), pay);
                s.decide_commit(s.xid(1));
            } else {
                s.begin(s.xid(1), pay);
                s.prepare_all(s.xid(1), pay);
                for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(1), pay, node);
                s.vote_yes(s.xid(1), pay, s.B, false);
            }
            s.wait_ns(5 * second);
            s.ask(s.xid(1), s.A);
            const Open watch(s);
            QTRY_COMPARE(watch.pane->causes(), 1);
            QCOMPARE(watch.buttons().front(), QStringLiteral("step.fault.clear"));
            QCOMPARE(watch.buttons().contains(QStringLiteral("step.cause.deliver")), decided);
            const auto* last = watch.card()->findChildren<QAbstractButton*>().back();
            QVERIFY2(last->visibleRegion().boundingRect() == last->rect(), qPrintable(last->text()));
        }
    }

    // Delivering again helps these payments, but later ones would get stuck in the same way.
    void the_fault_that_drops_the_messages_is_named_and_cleared_first() {
        for (const char* fault : {"drop COMMIT from T to B always", "drop COMMIT to C always"}) {
            Script s;
            s.note(EventKind::fault_on, s.T, {}, rule(fault));
            const auto pay = s.payment("INV-1");
            s.all_yes(s.xid(1), pay);
            s.decide_commit(s.xid(1));
            for (const auto node : {s.A, s.C})
                s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
            s.wait_ns(5 * second);
            s.sync(s.A);
            Open watch(s);
            QTRY_COMPARE(watch.pane->causes(), 1);
            const auto& view = watch.all.feed->view();
            const auto causes = view.causes(watch.all.feed->nowHlc());
            QCOMPARE(causes[0].kind, view::Cause::Kind::not_delivered);
            const auto words = feed::wordsOf(view, causes[0], watch.all.feed->nowHlc(), *watch.all.context().session);
            const bool ofB = QLatin1String(fault).contains(QLatin1String("to B"));
            QCOMPARE(words.remark.contains(QStringLiteral("each COMMIT from T to B is dropped")), ofB);
            QCOMPARE(watch.buttons().front(), ofB ? QStringLiteral("step.fault.clear") : QStringLiteral("step.cause.deliver"));
        }
    }

    // The pointer is already on a button, so additional buttons are added after it.
    void a_button_stays_where_it_was_when_another_one_comes() {
        Script s;
        s.note(EventKind::fault_on, s.T, {}, rule("cut T and B"));
        const auto pay = s.payment("INV-1"), other = s.payment("INV-2");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(1), pay, node);
        s.vote_yes(s.xid(1), pay, s.B, false);
        s.wait_ns(5 * second);
        s.ask(s.xid(1), s.A);
        Open watch(s);
        QTRY_COMPARE(watch.pane->causes(), 1);
        const QStringList before = watch.buttons();
        QCOMPARE(before, (QStringList{QStringLiteral("step.fault.clear"), QStringLiteral("step.filter")}));
        const auto had = static_cast<std::ptrdiff_t>(s.log.size());
        s.all_yes(s.xid(2), other);
        s.decide_commit(s.xid(2));
        s.wait_ns(5 * second);
        s.ask(s.xid(2), s.A);
        watch.all.show(Trace{{s.log.begin() + had, s.log.end()}, s.xid(2), 0});
        watch.pane->refresh();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QCOMPARE(watch.buttons(), before + QStringList{QStringLiteral("step.cause.deliver")});
    }

    // A fourth button would push the last one out of the card.
    void a_new_button_takes_the_place_of_one_that_helps_no_longer() {
        Script s;
        s.note(EventKind::fault_on, s.T, {}, rule("cut T and B"));
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.decide_commit(s.xid(1));
        s.wait_ns(5 * second);
        s.ask(s.xid(1), s.A);
        Open watch(s, {1208, 610});
        QTRY_COMPARE(watch.pane->causes(), 1);
        QCOMPARE(watch.buttons(),
                 (QStringList{QStringLiteral("step.fault.clear"), QStringLiteral("step.cause.deliver"), QStringLiteral("step.filter")}));
        const auto had = static_cast<std::ptrdiff_t>(s.log.size());
        for (const std::uint64_t number : {2, 3, 4}) {  // T never receives B's vote on these, so the decided payments are now the minority
            const auto payment = s.payment("INV-" + std::to_string(number));
            s.begin(s.xid(number), payment);
            s.prepare_all(s.xid(number), payment);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(number), payment, node);
            s.vote_yes(s.xid(number), payment, s.B, false);
        }
        s.wait_ns(5 * second);
        s.ask(s.xid(2), s.A);
        watch.all.show(Trace{{s.log.begin() + had, s.log.end()}, s.xid(2), 0});
        watch.pane->refresh();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QCOMPARE(watch.buttons().size(), 3);
        QVERIFY(!watch.buttons().contains(QStringLiteral("step.cause.deliver")));
        for (const auto* button : watch.card()->findChildren<QAbstractButton*>())
            QVERIFY2(!button->isVisible() || button->visibleRegion().boundingRect() == button->rect(), qPrintable(button->text()));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::WatchCausesTest;
INDOUBT_TEST(WatchCausesTest);
#include "watch_causes_test.moc"
