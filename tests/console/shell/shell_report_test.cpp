// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Reports from the window: on a payment, on an incident whose range is dragged on the time bar, and on a shift. They are read, saved,
// copied and shown in Chinese.
#include <QClipboard>
#include <QComboBox>
#include <QPrintDialog>
#include <QPrinter>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBrowser>
#include <QThread>
#include <atomic>

#include "client/report/recorded_cluster.h"
#include "console/support/english_left.h"
#include "console/support/story_support.h"
#include "feed/actions/reports.h"
#include "places/watch/report_view.h"
#include "shell/frame/time_bar_link.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using console::watch::ReportView;

namespace {

// A report blocks until it is stopped or the cluster is no longer busy.
class Busy : public tests::FakeCluster {
  public:
    base::Result<summary::RangeSummary> summarise(const summary::Request& request, const std::stop_token& stop) override {
        while (!request.incidents && !quiet && !stop.stop_requested()) QThread::msleep(1);
        if (stop.stop_requested()) stopped = true;
        return summary::RangeSummary();
    }
    void end_calls() override { quiet = true; }
    std::atomic<bool> quiet = false, stopped = false;
};

}  // namespace

class ShellReportTest : public QObject {
    Q_OBJECT

    static QByteArray bytes(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static int pages(const QByteArray& pdf) {
        int count = 0;
        for (auto at = pdf.indexOf("/Type /Page"); at >= 0; at = pdf.indexOf("/Type /Page", at + 1))
            count += pdf.at(at + 11) == 's' ? 0 : 1;
        return count;
    }
    // In its window, or else on the Reports tab.
    static ReportView* shown(tests::ConsoleUnderTest& console) {
        const auto* window = console.find<QWidget>(QStringLiteral("reportWindow"));
        return window ? window->findChild<ReportView*>() : console.find<ReportView>(QStringLiteral("shiftReport"));
    }
    static void leave(tests::ConsoleUnderTest& console, ReportView& report) {
        if (report.window() == &console.window())
            console.context().navigator->run(QStringLiteral("watch.overview"));
        else
            report.window()->close();
    }
    static ReportView* made(tests::ConsoleUnderTest& console) {
        ReportView* window = nullptr;
        const bool there = QTest::qWaitFor([&] { return (window = shown(console)) && window->report(); }, tests::wait_limit_ms);
        return there ? window : nullptr;
    }
    // T crashes with a decision that no other node knows.
    static base::Xid stuck(tests::ConsoleUnderTest& console, const std::string& reference) {
        if (!console.client().add_fault("crash before force COMMIT at T", "Ana").ok()) return {};
        const auto reply = console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::none);
        if (!reply) return {};
        const bool seen = console.until(
            reply->xid, [&](const view::Transaction& t) { return t.long_in_doubt(console.feed().liveHlc()); }, 20'000);
        return seen ? reply->xid : base::Xid{};
    }
    static QString textOf(const report::Report& report) { return QString::fromStdString(report::plain_text(report)); }
    static void keep(ReportView& window, const QString& name) {
        const QString directory = qEnvironmentVariable("INDOUBT_SHOTS");
        if (directory.isEmpty()) return;
        tests::keepPicture(window.grab().toImage(), name);
        window.saveAs(directory + u'/' + name + QStringLiteral(".pdf"));
    }

  private slots:
    void a_payment_is_reported_from_the_desk_and_the_timeline() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const base::Xid xid = stuck(console, "<b>INV-7</b>");
        QVERIFY(!xid.empty());
        console.context().selection->selectPayment(xid);
        for (const int place : {3, 2}) {
            console.go(place);
            QVERIFY(console.press(QStringLiteral("report")));
            ReportView* window = made(console);
            QVERIFY(window);
            const QString page = window->findChild<QTextBrowser*>()->toPlainText();
            QVERIFY2(page.contains(QStringLiteral("<b>INV-7</b>")) && page.contains(QStringLiteral("Please do not pay again")),
                     qPrintable(page));
            QVERIFY(console.press(QStringLiteral("reportCopy")));
            QCOMPARE(QApplication::clipboard()->text(), textOf(*window->report()));
            // The main window also has a notice area, which this window covers.
            const auto* notice = window->findChild<console::widgets::Notice*>(QStringLiteral("reportNotice"));
            QVERIFY(notice && notice->isVisible() && notice->text().contains(QStringLiteral("copied to the clipboard")));
            QVERIFY(!console.find<console::widgets::Notice>(QStringLiteral("notice")));
            if (place == 2) keep(*window, QStringLiteral("report-payment"));
            for (const int width : {780, 805, 820, 861}) {
                window->window()->resize(width, 600);
                QTRY_COMPARE(window->findChild<QTextBrowser*>()->horizontalScrollBar()->maximum(), 0);
            }
            QTemporaryDir directory;
            window->saveAs(directory.filePath(QStringLiteral("case.pdf")));
            const QByteArray pdf = bytes(directory.filePath(QStringLiteral("case.pdf")));
            QVERIFY2(pdf.startsWith("%PDF-") && pages(pdf) >= 1 && pages(pdf) <= 2, qPrintable(QString::number(pages(pdf))));
            window->saveAs(directory.filePath(QStringLiteral("case.html")));
            const QByteArray html = bytes(directory.filePath(QStringLiteral("case.html")));
            QVERIFY(html.startsWith("<!DOCTYPE html>") && html.contains("&lt;b&gt;INV-7") && !html.contains("<b>"));
            QVERIFY(console.press(QStringLiteral("reportPrint")));
            QPrintDialog* dialog = nullptr;
            QTRY_VERIFY((dialog = window->findChild<QPrintDialog*>()) && dialog->isVisible());
            const QString paper = directory.filePath(QStringLiteral("paper.pdf"));
            auto* printers = dialog->findChild<QComboBox*>(QStringLiteral("printers"));
            QVERIFY(printers);
            printers->setCurrentIndex(printers->count() - 1);  // "Print to File (PDF)" follows the installed printers.
            auto* file = dialog->findChild<QLineEdit*>(QStringLiteral("filename"));
            QVERIFY(file && file->isEnabled());
            file->setText(paper);
            dialog->accept();
            QTRY_VERIFY(bytes(paper).startsWith("%PDF-"));
            QCOMPARE(pages(bytes(paper)), pages(pdf));
            QTRY_VERIFY(!window->findChild<QPrintDialog*>());
            QVERIFY(console.press(QStringLiteral("reportClose")));
            QTRY_VERIFY(!shown(console));
        }
        // Account numbers are masked in everything that is exported.
        const std::string payer = console.feed().view().find(xid)->payment->debtor.account;
        QVERIFY(console.context().session->unmasked() && payer.size() > 10);
        QVERIFY(!QApplication::clipboard()->text().contains(QString::fromStdString(payer)));
        // Ctrl+Shift+C immediately copies the same text, as far as the console has the data.
        const auto now = console::feed::reportNow(console.context(), xid);
        QVERIFY(now);
        console.keys(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(QApplication::clipboard()->text().contains(QStringLiteral("Customer message:")));
        QCOMPARE(QApplication::clipboard()->text().section(u'\n', 0, 0), textOf(*now).section(u'\n', 0, 0));
        QCOMPARE(now->tables.size(), std::size_t{4});
        QVERIFY(!textOf(*now).contains(QString::fromStdString(payer)));
    }

    void an_incident_is_proposed_by_the_alert_and_its_ends_are_dragged() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (int i = 0; i < 20; ++i)
            QVERIFY(console.client()
                        .submit(tests::story_payment("OK-" + std::to_string(i), 1000, 10), std::nullopt, client::Wait::applied)
                        .ok());
        QVERIFY(!stuck(console, "INV-8").empty());
        const auto causes = console.feed().view().causes(console.feed().nowHlc());
        QVERIFY(!causes.empty());
        QVERIFY(console.context().commands->run(QStringLiteral("report.incident")));
        ReportView* window = made(console);
        QVERIFY(window);
        const QString text = textOf(*window->report());
        QVERIFY2(text.contains(QStringLiteral("T is down")) && text.contains(QStringLiteral("INV-8")) &&
                     text.contains(QStringLiteral("Payments by outcome")),
                 qPrintable(text));
        QVERIFY2(window->report()->summary.front().english().starts_with("Cause: Coordinator T is down"), qPrintable(text));
        keep(*window, QStringLiteral("report-incident"));

        // Drags the start to the middle of the bar, long before the first event.
        auto* strip = console.find<QWidget>(QStringLiteral("timebar.strip"));
        QVERIFY(strip);
        const QString before = window->findChild<QLineEdit*>(QStringLiteral("reportFrom"))->text();
        const auto grabbed = [&] {
            for (int x = 0; x < strip->width(); ++x) {
                QTest::mouseMove(strip, {x, 12});
                if (strip->cursor().shape() == Qt::SizeHorCursor) return x + 6;
            }
            return -1;
        };
        const int x = grabbed();
        QVERIFY(x >= 0);
        QTest::mousePress(strip, Qt::LeftButton, {}, {x, 12});
        QTest::mouseMove(strip, {strip->width() / 2, 12});
        QTest::mouseRelease(strip, Qt::LeftButton, {}, {strip->width() / 2, 12});
        QTRY_VERIFY(window->findChild<QLineEdit*>(QStringLiteral("reportFrom"))->text() != before);
        QVERIFY2(console.feed().isLive(), "the view has not moved");
        QVERIFY(made(console));
        // Moves the end back to a time before the incident.
        auto* until = window->findChild<QLineEdit*>(QStringLiteral("reportUntil"));
        const QString began = window->findChild<QLineEdit*>(QStringLiteral("reportFrom"))->text(), ended = until->text();
        int end = strip->width() - 1;
        for (; end > x; --end) {
            QTest::mouseMove(strip, {end, 12});
            if (strip->cursor().shape() == Qt::SizeHorCursor) break;
        }
        QVERIFY2(end > x, "nothing to grab at the end");
        QTest::mousePress(strip, Qt::LeftButton, {}, {end, 12});
        QTest::mouseMove(strip, {strip->width() * 5 / 8, 12});
        QTest::mouseRelease(strip, Qt::LeftButton, {}, {strip->width() * 5 / 8, 12});
        QTRY_VERIFY(until->text() != ended);
        QCOMPARE(window->findChild<QLineEdit*>(QStringLiteral("reportFrom"))->text(), began);
        QVERIFY(made(console));
        QVERIFY2(!textOf(*window->report()).contains(QStringLiteral("INV-8")), "that came later");
        // By keyboard.
        auto* from = window->findChild<QLineEdit*>(QStringLiteral("reportFrom"));
        const QString typed = from->text();
        from->setText(QStringLiteral("soon"));
        emit from->editingFinished();
        QVERIFY(!window->report());
        QVERIFY(window->findChild<QTextBrowser*>()->toPlainText().contains(QStringLiteral("is not a valid time")));
        // Entering the previous time again also requests a report.
        from->setText(typed);
        emit from->editingFinished();
        QVERIFY(made(console));
        from->setText(QStringLiteral("20 min"));
        emit from->editingFinished();
        QVERIFY(made(console));
        auto* bar = console.window().findChild<console::shell::TimeBarLink*>();
        QVERIFY(bar);
        QCOMPARE(bar->range(), 60);  // the bar had to widen its range
        // Closing the report removes its time range and handles from the bar.
        QVERIFY(grabbed() >= 0);
        QVERIFY(console.press(QStringLiteral("reportClose")));
        QTRY_VERIFY(!shown(console));
        QVERIFY(!strip->isVisible());
        QVERIFY(console.press(QStringLiteral("band.pause")));
        strip->unsetCursor();
        QCOMPARE(grabbed(), -1);
        QCOMPARE(bar->range(), 15);  // as before

        // If there is no report, Enter requests it again.
        QVERIFY(console.press(QStringLiteral("timebar.report")));
        window = made(console);
        QVERIFY(window);
        console.context().executor->setClient(nullptr);
        from = window->findChild<QLineEdit*>(QStringLiteral("reportFrom"));
        from->setText(QStringLiteral("21 min"));
        emit from->editingFinished();
        QTRY_VERIFY(window->findChild<QTextBrowser*>()->toPlainText().contains(QStringLiteral("Cannot create the report")));
        QSignalSpy asked(console.context().executor, &console::feed::Executor::started);
        emit from->editingFinished();
        QCOMPARE(asked.size(), 1);
    }

    void consecutive_failures_are_one_incident() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* node : {"B", "C"})
            for (const auto action : {client::NodeAction::crash, client::NodeAction::restart})
                QVERIFY(console.client().node(base::NodeId::of(node), action, "test").ok());
        const auto seen = [&] {
            const auto& marks = console.feed().marks();
            return !marks.empty() && marks.back().node == base::NodeId::of("C") &&
                   marks.back().kind == console::feed::TimeBarMark::Kind::Restart;
        };
        QTRY_VERIFY_WITH_TIMEOUT(seen(), 20'000);
        QVERIFY(console.context().commands->run(QStringLiteral("report.incident")));
        const ReportView* window = made(console);
        QVERIFY(window);
        const QString text = textOf(*window->report());
        QVERIFY2(text.contains(QStringLiteral("Banque du Lac is down")) && text.contains(QStringLiteral("Kestrel Pay is down")),
                 qPrintable(text));
    }

    void a_past_incident_is_chosen_from_a_list() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const std::int64_t now = console.feed().liveHlc(), hour = 3'600'000'000'000;
        const auto recorded = std::make_shared<tests::RecordedCluster>();
        recorded->now_hlc = now;
        recorded->marks = {view::outage_event(base::NodeId::of("T"), {now - 5 * hour, now - 4 * hour, false}),
                           view::outage_event(base::NodeId::of("T"), {now - 2 * hour, now - hour, false})};
        console.context().executor->setClient(recorded);
        console.context().navigator->run(QStringLiteral("report.list"));
        QTRY_VERIFY(console.rows(QStringLiteral("incidentsTable")).size() == 2);
        QVERIFY(console.rows(QStringLiteral("incidentsTable")).first().startsWith(QStringLiteral("daemon failed | ")));
        auto* list = console.find<QTableView>(QStringLiteral("incidentsTable"));
        const auto* head = console.find<QPushButton>(QStringLiteral("incident.report"))->parentWidget();
        const auto range = [head] { return qobject_cast<const console::widgets::PaneHead*>(head)->remark(); };
        const QString newest = range();
        QTest::keyClick(list, Qt::Key_Down);
        QTRY_VERIFY(range() != newest);
        QVERIFY(console.press(QStringLiteral("incident.report")));
        const ReportView* window = made(console);
        QVERIFY(window);
        QVERIFY(window->report()->figures->span.until_hlc < now - 3 * hour);
        QCOMPARE(window->report()->summary.front().english(), std::string("Cause: the daemon crashed or was killed."));
        console.context().executor->setClient(nullptr);
    }

    void the_shift_is_on_the_reports_tab_and_has_its_range_on_the_time_bar() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().submit(tests::story_payment("OK"), std::nullopt, client::Wait::applied).ok());
        console.window().resize(1280, 720);
        console.go(2);
        QVERIFY(console.context().commands->run(QStringLiteral("report.shift")));
        const ReportView* shift = made(console);
        QVERIFY(shift && shift->window() == &console.window());
        tests::keepPicture(console.window().grab().toImage(), QStringLiteral("reports-shift"));
        auto* bar = console.window().findChild<console::shell::TimeBarLink*>();
        QVERIFY(bar->needed());
        const std::int64_t until = console.feed().liveHlc() - 1'000'000'000;
        emit bar->spanChosen(until - 60'000'000'000, until);
        QVERIFY(made(console));
        QCOMPARE(shift->report()->figures->span.until_hlc, until);
        QVERIFY(console.press(QStringLiteral("reportNow")) && made(console));
        QVERIFY(shift->report()->figures->span.until_hlc > until);
        QVERIFY(console.context().commands->run(QStringLiteral("report.day")));
        QVERIFY(console.find<QWidget>(QStringLiteral("dayPage")) && !shown(console) && !bar->needed());
        QVERIFY(console.context().commands->run(QStringLiteral("report.shift")));  // The console ends with the range on the bar.
    }

    void a_slow_report_can_be_stopped_and_asked_for_again() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto busy = std::make_shared<Busy>();
        console.context().executor->setClient(busy);
        console.context().navigator->run(QStringLiteral("report.incident"));
        ReportView* window = nullptr;
        QTRY_VERIFY((window = shown(console)) != nullptr);
        QTRY_VERIFY(window->findChild<QPushButton*>(QStringLiteral("reportStop"))->isVisible());
        QVERIFY(!window->report() && !console.find<QPushButton>(QStringLiteral("reportSave"))->isEnabled());
        QVERIFY(console.press(QStringLiteral("reportStop")));
        QTRY_VERIFY(busy->stopped);
        QVERIFY(!window->report());
        busy->quiet = true;
        QVERIFY(console.press(QStringLiteral("reportStop")));  // "Retry"
        QVERIFY(made(console) && textOf(*window->report()).contains(QStringLiteral("Causes")));
        console.context().executor->setClient(nullptr);
        // The console ends with its report open, and the focus in a field.
        auto* from = window->findChild<QLineEdit*>(QStringLiteral("reportFrom"));
        from->setFocus();
        QTRY_VERIFY(from->hasFocus());
    }

    // Set INDOUBT_PAYMENTS=5000 to report on that many payments.
    void hundreds_of_payments_fit_on_two_pages() {
        const int count = qEnvironmentVariableIsSet("INDOUBT_PAYMENTS") ? qEnvironmentVariableIntValue("INDOUBT_PAYMENTS") : 300;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        {
            const auto session = console.client().submit_session();
            std::atomic<int> decided = 0;
            for (int i = 0; i < count; ++i)
                session->submit(tests::story_payment("INV-" + std::to_string(i), 20, 10), client::Wait::decided,
                                [&](const auto&) { ++decided; });
            QTRY_COMPARE_WITH_TIMEOUT(decided.load(), count, 60'000);
        }
        const auto waiting = [&] {
            std::size_t all = 0;
            for (const auto& cause : console.feed().newest().causes(console.feed().liveHlc())) all += cause.payments.size();
            return all;
        };
        QTRY_COMPARE_WITH_TIMEOUT(waiting(), static_cast<std::size_t>(count), 60'000);
        for (const char* command : {"report.incident", "report.shift"}) {
            QElapsedTimer clock;
            clock.start();
            console.context().navigator->run(QLatin1String(command));
            ReportView* window = made(console);
            QVERIFY2(window, command);
            qInfo("%s of %d payments: %lld ms", command, count, clock.elapsed());
            const QString text = textOf(*window->report());
            QVERIFY2(text.contains(QStringLiteral("%1 payments totalling ").arg(count)), qPrintable(text));
            keep(*window, QStringLiteral("%1-%2").arg(QLatin1String(command)).arg(count).replace(u'.', u'-'));
            QTemporaryDir directory;
            window->saveAs(directory.filePath(QStringLiteral("report.pdf")));
            const int needs = pages(bytes(directory.filePath(QStringLiteral("report.pdf"))));
            QVERIFY2(needs == 1 || needs == 2, qPrintable(QString::number(needs)));
            leave(console, *window);
            QTRY_VERIFY(!shown(console));
        }
    }

    void a_chinese_report_contains_no_english() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (int i = 0; i < 20; ++i)  // so that there are charts
            QVERIFY(console.client()
                        .submit(tests::story_payment("OK-" + std::to_string(i), 1000, 10), std::nullopt, client::Wait::applied)
                        .ok());
        const base::Xid xid = stuck(console, "INV-9");
        QVERIFY(!xid.empty());
        console.window().speak(console::shell::Language::Chinese);
        console.context().selection->selectPayment(xid);
        for (const char* command : {"report.payment", "report.incident", "report.shift"}) {
            console.context().navigator->run(QLatin1String(command));
            ReportView* window = made(console);
            QVERIFY2(window, command);
            QStringList left;
            for (const QString& line : textOf(*window->report()).split(u'\n'))
                if (!line.contains(QStringLiteral("indoubtctl")) && !tests::englishLeft(line).isEmpty()) left << line;
            QVERIFY2(left.isEmpty(), qPrintable(left.join(u'\n')));
            keep(*window, QStringLiteral("%1-zh").arg(QLatin1String(command)).replace(u'.', u'-'));
            leave(console, *window);
            QTRY_VERIFY(!shown(console));
        }
        console.window().speak(console::shell::Language::English);
    }
};

INDOUBT_TEST(ShellReportTest);
#include "shell_report_test.moc"
