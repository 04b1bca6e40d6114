// SPDX-License-Identifier: GPL-3.0-or-later
// A finished payment found with Ctrl+K opens on the payment page, which has the customer message.
#include <QApplication>
#include <QClipboard>
#include <QPushButton>
#include <QSignalSpy>
#include <QtTest>

#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/desk_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

namespace indoubt::tests {

using namespace console;

class TimelineCustomerTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void the_sentence_of_the_desk_is_copied_and_shown() {
        Surroundings s;
        const Trace trace = committed_trace();
        s.show(trace);
        s.selection->selectPayment(trace.xid);
        desk::DeskPlace pane(s.context());
        pane.resize(952, 568);
        pane.show();
        pane.activate();
        auto* tell = pane.findChild<QPushButton*>(QStringLiteral("copyCustomer"));
        QTRY_VERIFY(tell->isEnabled());
        QCoreApplication::processEvents();
        QCOMPARE(tell->visibleRegion().boundingRect(), tell->rect());
        QSignalSpy said(s.navigator.get(), &feed::Navigator::noticeRequested);
        QTest::mouseClick(tell, Qt::LeftButton);
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("Your payment was successful."));
        QCOMPARE(said.first().first().toString(), QStringLiteral("Copied."));
        s.feed->pause();  // a message for a past state is not offered
        QTRY_VERIFY(!tell->isEnabled());
    }

    // The command must not silently leave the clipboard unchanged, or the previous customer's message could be sent to this one.
    void the_command_says_when_there_is_no_text_for_the_customer() {
        Surroundings s;
        const auto* command = "timeline.customer";
        const auto whyNot = [&] {
            for (const auto& one : s.commands->list())
                if (one.id == QLatin1String(command)) return one.whyNot();
            return QStringLiteral("there is no such command");
        };
        desk::DeskPlace pane(s.context());
        pane.resize(952, 568);
        pane.show();
        QApplication::clipboard()->setText(QStringLiteral("of another payment"));
        QVERIFY(!whyNot().isEmpty());
        const Trace trace = committed_trace();
        s.show(trace);
        s.selection->selectPayment(trace.xid);
        pane.activate();
        QCOMPARE(whyNot(), QString());
        s.feed->pause();
        QVERIFY(s.commands->run(QLatin1String(command)));
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("of another payment"));
        s.feed->setLive();
        s.selection->selectPayment(base::Xid{trace.xid.coordinator, trace.xid.incarnation, 999'999});  // its events are yet to come
        QSignalSpy said(s.navigator.get(), &feed::Navigator::noticeRequested);
        QVERIFY(s.commands->run(QLatin1String(command)));
        QCOMPARE(said.size(), 1);
        QVERIFY2(said.first().first().toString().startsWith(QStringLiteral("Nothing copied")), qPrintable(said.first().first().toString()));
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("of another payment"));
        s.selection->selectPayment(trace.xid);
        QVERIFY(s.commands->run(QLatin1String(command)));
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("Your payment was successful."));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::TimelineCustomerTest;
INDOUBT_TEST(TimelineCustomerTest);
#include "timeline_customer_test.moc"
