// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// Resolves 5,000 stuck payments from the Desk's summary, in a window connected to a daemon. Times are printed but not checked. The test
// checks that each payment has a result or is listed as skipped.
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>

#include "cli/stuck_payments.h"
#include "feed/text/wording.h"
#include "places/watch/report_view.h"
#include "shell/main_window.h"
#include "shell/startup/gui_stats.h"
#include "shell/startup/options.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/labels.h"

using namespace indoubt;

class ShellManyBenchTest : public QObject {
    Q_OBJECT

    template <class T>
    T* find(const char* name) const {
        for (auto* one : m_window->findChildren<T*>(QLatin1String(name)))
            if (one->isVisible()) return one;
        for (auto* top : QApplication::topLevelWidgets())
            for (auto* one : top->findChildren<T*>(QLatin1String(name)))
                if (one->isVisible()) return one;
        return nullptr;
    }
    // Selects all payments that match the filter.
    void choose(const QString& filter, int payments) const {
        auto* field = find<console::widgets::FilterField>("deskFilter");
        QVERIFY(field);
        field->clear();
        QTest::keyClicks(field, filter);
        auto* table = find<console::widgets::DataTable>("queueTable");
        QVERIFY(table);
        QTRY_COMPARE_WITH_TIMEOUT(table->model()->rowCount(), payments, 30'000);
        QTest::mouseClick(find<QPushButton>("deskAll"), Qt::LeftButton);
        QTRY_VERIFY(find<console::widgets::TextLabel>("manyTitle"));
        QCOMPARE(find<console::widgets::TextLabel>("manyTitle")->text().remove(u',').section(u' ', 0, 0).toInt(), payments);
    }
    QPushButton* button(const QString& words) const {
        for (const char* name : {"manyAct.0", "manyAct.1", "manyAct.2"})
            if (auto* one = find<QPushButton>(name); one && one->isEnabled() && one->text().remove(u',') == words) return one;
        return nullptr;
    }
    // Presses the button, waits for the results and adds up the elapsed seconds.
    void press(const QString& words, int payments, const QString& reason = {}) {
        QElapsedTimer clock;
        clock.start();
        QTRY_VERIFY2_WITH_TIMEOUT(button(words), qPrintable(words), 30'000);
        const double summary = static_cast<double>(clock.elapsed()) / 1000;
        QTest::mouseClick(button(words), Qt::LeftButton);
        if (!reason.isEmpty()) {
            QTRY_VERIFY(find<QLineEdit>("manyReason"));
            QTest::keyClicks(find<QLineEdit>("manyReason"), reason);
            if (auto* choice = find<QComboBox>("rollbackChoice")) choice->setCurrentIndex(1);  // only the attempt
            QTest::mouseClick(find<QPushButton>("manyConfirm"), Qt::LeftButton);
        }
        const auto result = [this] {
            auto* label = find<console::widgets::TextLabel>("manyResult");
            return label ? label->text().remove(u',') : QString();
        };
        const QString action = QString(words).remove(QStringLiteral("...")).remove(QStringLiteral(" %1").arg(payments));
        const QString prefix = QStringLiteral("%1: %2 of ").arg(action).arg(payments);
        QTRY_VERIFY2_WITH_TIMEOUT(result().startsWith(prefix) && result().contains(QStringLiteral(" done.")), qPrintable(result()), 90'000);
        const double seconds = static_cast<double>(clock.elapsed()) / 1000;
        m_seconds += seconds;
        QTRY_VERIFY(find<console::widgets::DataTable>("manyResults"));
        const auto done = [model = find<console::widgets::DataTable>("manyResults")->model()] {
            int rows = 0;
            for (int row = 0; row < model->rowCount(); ++row) rows += model->index(row, 2).data().toString() == QStringLiteral("done");
            return rows;
        };
        QTRY_COMPARE_WITH_TIMEOUT(done(), payments, 20'000);
        const auto busy = m_window->guiStats()->summary();
        m_window->guiStats()->clear();
        qInfo("%s: %.1f s, the summary %.1f s of them; window's thread busy p99 %.1f ms, worst %.1f ms", qPrintable(words), seconds,
              summary, busy.p99Ms, busy.worstMs);
    }
    // The rows of the summary, such as "Outcome unknown: 100".
    QStringList verdicts() const {
        QStringList lines;
        if (const auto* table = find<console::widgets::DataTable>("manyVerdicts"))
            for (int row = 0; row < table->model()->rowCount(); ++row) {
                const auto cell = [&](int column) { return table->model()->index(row, column).data().toString(); };
                // An empty first cell continues the text of the previous row.
                if (!cell(0).isEmpty()) lines << cell(0) + QStringLiteral(": ") + cell(1).remove(u',');
            }
        lines.sort();
        return lines;
    }

  private slots:
    void initTestCase() {
        const QString trouble = m_stuck.make();
        QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        console::shell::Options options;
        options.connectTarget = m_stuck.daemon.address();
        options.tokenFile = m_stuck.daemon.token_file();
        m_window = std::make_unique<console::shell::MainWindow>(options);
        m_window->resize(1440, 900);
        m_window->show();
        const auto& feed = *m_window->context().feed;
        QTRY_COMPARE_WITH_TIMEOUT(feed.view().open_transactions().size(), static_cast<std::size_t>(m_stuck.all), 60'000);
        // Until then the newest payments are not overdue.
        const auto newest = feed.view().find(feed.view().open_transactions().back());
        QTRY_VERIFY_WITH_TIMEOUT(newest->age_ns(feed.liveHlc()) > 3'000'000'000, 20'000);
        m_window->context().navigator->open(QStringLiteral("desk"));
        m_window->guiStats()->start();
    }

    void five_thousand_payments_fit_in_a_two_page_report() {
        for (const char* command : {"report.incident", "report.shift"}) {
            m_window->guiStats()->clear();
            QElapsedTimer clock;
            clock.start();
            m_window->context().navigator->run(QLatin1String(command));
            QTRY_VERIFY_WITH_TIMEOUT(find<QWidget>("reportPage"), 5000);
            auto* report = qobject_cast<console::watch::ReportView*>(find<QWidget>("reportPage")->parent());
            QTRY_VERIFY_WITH_TIMEOUT(report->report(), 300'000);
            const double seconds = static_cast<double>(clock.elapsed()) / 1000;
            const auto text = QString::fromStdString(report::plain_text(*report->report()));
            QVERIFY2(
                text.contains(console::feed::countText(static_cast<std::uint64_t>(m_stuck.all)) + QStringLiteral(" payments totalling ")),
                qPrintable(text.left(2000)));
            QTemporaryDir directory;
            QList<qint64> kilobytes;
            for (const char* name : {"report.pdf", "report.html"}) {
                report->saveAs(directory.filePath(QLatin1String(name)));
                kilobytes << QFileInfo(directory.filePath(QLatin1String(name))).size() / 1024;
            }
            QFile pdf(directory.filePath(QStringLiteral("report.pdf")));
            QVERIFY(pdf.open(QIODevice::ReadOnly));
            const auto pages = pdf.readAll().count("/Type /Page\n");
            QVERIFY2(pages == 1 || pages == 2, qPrintable(QString::number(pages)));
            const auto busy = m_window->guiStats()->summary();
            qInfo("%s: %.1f s, %lld KB of PDF on %lld pages, %lld KB of HTML; window's thread busy p99 %.1f ms, worst %.1f ms", command,
                  seconds, kilobytes[0], static_cast<long long>(pages), kilobytes[1], busy.p99Ms, busy.worstMs);
            if (report->window() != m_window.get()) report->window()->close();
            m_window->context().navigator->open(QStringLiteral("desk"));
            QTRY_VERIFY(!find<QWidget>("reportPage"));
        }
        m_window->guiStats()->clear();
    }

    void five_thousand_payments_are_resolved_from_the_desk() {
        const auto& stuck = m_stuck;
        // T is still collecting these votes, and can abort the payments itself.
        choose(QStringLiteral("ref:HELD-"), stuck.held);
        if (QTest::currentTestFailed()) return;
        press(QStringLiteral("Abort %1 at the coordinator...").arg(stuck.held), stuck.held, QStringLiteral("bench"));
        if (QTest::currentTestFailed()) return;

        // While T is down, the outcome is unknown for payments whose votes it had not all received.
        QCOMPARE(stuck.daemon.ctl({"node", "crash", "T"}).code, 0);
        choose(QStringLiteral("is:open"), stuck.all);
        if (QTest::currentTestFailed()) return;
        press(QStringLiteral("Commit %1").arg(stuck.committed), stuck.committed);
        if (QTest::currentTestFailed()) return;
        press(QStringLiteral("Roll back %1").arg(stuck.none + stuck.held), stuck.none + stuck.held);
        if (QTest::currentTestFailed()) return;
        QTRY_COMPARE(verdicts(), (QStringList{QStringLiteral("Finished: %1").arg(stuck.all - stuck.late),
                                              QStringLiteral("Outcome unknown: %1").arg(stuck.late)}));

        // After its restart T has no decision for them, so they were never committed.
        QCOMPARE(stuck.daemon.ctl({"node", "restart", "T"}).code, 0);
        press(QStringLiteral("Roll back %1").arg(stuck.late), stuck.late);
        if (QTest::currentTestFailed()) return;
        QCOMPARE(stuck.daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(stuck.open(), 0, 60'000);
        qInfo("%d stuck payments, none left: %.1f s (wanted: a minute)", stuck.all, m_seconds);
    }

  private:
    tests::StuckPayments m_stuck;
    std::unique_ptr<console::shell::MainWindow> m_window;
    double m_seconds = 0;
};

INDOUBT_TEST(ShellManyBenchTest);
#include "shell_many_bench_test.moc"
