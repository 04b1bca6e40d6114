// SPDX-License-Identifier: GPL-3.0-or-later
// Text copied from a PDF equals the text shown, including complete references and all symbols. It is read with pdftotext (poppler-utils).
#include <QApplication>
#include <QPainter>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include "client/report/report.h"
#include "feed/text/wording.h"
#include "support/test_main.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/paper.h"

using namespace indoubt;
using report::Of;

namespace {

const std::string uetr = "7f3a91c2-5b1e-4a53-9c41-0e3f5d2b91c2", end_to_end = "E2E/2026-12/KUNDE-0004711-RATE-03-B",
                  reference = "INV-2026-12-0004711";

// As wide as the tables of an incident, with the reference between other columns.
report::Report full_report() {
    report::Report made{"Payment", reference + ", 1,120.00 EUR", {"300 payments of 60.00 EUR had to wait."}, {}, {}};
    made.facts = {{"begun at", base::verbatim("2026-12-21 10:29:21.849 +01:00")},
                  {"next step, which forces nothing", "indoubtctl tx deliver " + reference},
                  {"end-to-end id", end_to_end},
                  {"UETR", uetr}};
    report::Table one{
        "One by one",
        {{"Payment", Of::as_is}, {"From", Of::as_is}, {"To", Of::as_is}, {"Amount", Of::number}, {"Begun", Of::as_is}, {"Now"}, {"After"}},
        {}};
    report::Table orders{"Who did what",
                         {{"Time", Of::as_is},
                          {"Who", Of::as_is},
                          {"What"},
                          {"Payment", Of::as_is},
                          {"Why", Of::reason},
                          {"Ticket", Of::as_is},
                          {"What became of it"}},
                         {}};
    for (const std::string& paid : {reference, end_to_end}) {
        one.rows.push_back({paid, "Mara Lindholm", "Offizin Waffelfluss", "-1,120.00 EUR", "10:29:31.840", "in doubt", "2 min 5 s"});
        orders.rows.push_back({"10:29:31.840", "Ana Ruiz", "force ROLLBACK at B (Banque du Lac)", paid, "customer waits", "OPS-4711-B",
                               "damage of 120.00 EUR"});
    }
    made.tables = {one, orders};
    return made;
}

}  // namespace

class CopiedPdfTest : public QObject {
    Q_OBJECT

    QString m_text;

    static QString copied(const QString& pdf) {
        QProcess reader;
        reader.start(QStringLiteral("pdftotext"), {QStringLiteral("-layout"), pdf, QStringLiteral("-")});
        reader.waitForFinished();
        return QString::fromUtf8(reader.readAllStandardOutput());
    }

  private slots:
    void initTestCase() {
        if (QStandardPaths::findExecutable(QStringLiteral("pdftotext")).isEmpty()) QSKIP("pdftotext is not installed (poppler-utils)");
        QTemporaryDir directory;
        const QString pdf = directory.filePath(QStringLiteral("report.pdf"));
        const QFont before = QApplication::font();
        QApplication::setFont(console::theme::font(console::theme::TextRole::Body));
        console::widgets::Paper paper;
        paper.setPage(console::feed::exact(report::html(full_report(), report::Pictures::named)), {});
        QVERIFY(paper.saveAsPdf(pdf, QStringLiteral("report")).ok);
        QApplication::setFont(before);
        if (const QString keep = qEnvironmentVariable("INDOUBT_SHOTS"); !keep.isEmpty()) {
            QFile::remove(keep + QStringLiteral("/report-copied.pdf"));
            QFile::copy(pdf, keep + QStringLiteral("/report-copied.pdf"));
        }
        m_text = copied(pdf);
    }

    void references_are_copied_whole_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("times");
        QTest::newRow("in the heading, the next step and both tables") << QString::fromStdString(reference) << 4;
        QTest::newRow("as long as a bank allows") << QString::fromStdString(end_to_end) << 3;
        QTest::newRow("UETR") << QString::fromStdString(uetr) << 1;
        QTest::newRow("ticket") << QStringLiteral("OPS-4711-B") << 2;
    }
    void references_are_copied_whole() {
        QFETCH(QString, text);
        QFETCH(int, times);
        QVERIFY2(m_text.count(text) == times, qPrintable(text + QStringLiteral(" in\n") + m_text));
    }

    void symbols_and_ligatures_are_copied() {
        for (const char* text : {"2026-12-21 10:29:21.849 +01:00", "-1,120.00 EUR", "10:29:31.840", "Offizin", "Waffelfluss", "(Banque"})
            QVERIFY2(m_text.contains(QString::fromUtf8(text)), qPrintable(QString::fromUtf8(text) + u'\n' + m_text));
    }

    // A timeline, for example.
    void symbols_in_a_picture_are_copied_too() {
        QTemporaryDir directory;
        const QString pdf = directory.filePath(QStringLiteral("picture.pdf")), text = QStringLiteral("INV-2042 10:29:31 (-120.00)");
        const auto paint = [&](QPainter& painter, const console::theme::Tokens& tokens) {
            painter.setPen(tokens.text);
            painter.setFont(console::theme::font(console::theme::TextRole::Reference));
            painter.drawText(QPointF(10, 20), text);
        };
        QVERIFY(console::widgets::exportPdf(pdf, {300, 40}, QStringLiteral("picture"), paint).ok);
        QVERIFY2(copied(pdf).contains(text), qPrintable(copied(pdf)));
    }
};

INDOUBT_TEST(CopiedPdfTest);
#include "copied_pdf_test.moc"
