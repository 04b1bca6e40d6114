// SPDX-License-Identifier: GPL-3.0-or-later
// The page layout of a report. Qt renders some HTML differently from browsers.
#include "ui/widgets/paper.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QPaintEngine>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextDocument>

#include "client/report/report.h"
#include "support/test_main.h"

using namespace indoubt;
using console::widgets::Paper;
using report::Of;

namespace {

// A PDF writer that records the text of each page.
class ReadPages : public QPdfWriter {
    class Engine : public QPaintEngine {
      public:
        explicit Engine(QStringList& texts) : QPaintEngine(AllFeatures), m_texts(texts) {}
        bool begin(QPaintDevice*) override { return true; }
        bool end() override { return true; }
        void updateState(const QPaintEngineState&) override {}
        void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
        void drawPath(const QPainterPath&) override {}
        void drawTextItem(const QPointF&, const QTextItem& item) override { m_texts.last() += item.text() + u'|'; }
        Type type() const override { return User; }

      private:
        QStringList& m_texts;
    };

  public:
    ReadPages() : QPdfWriter(&m_nowhere) {
        m_nowhere.open(QIODevice::WriteOnly);
        setPageSize(QPageSize(QPageSize::A4));
        setPageMargins({});
    }
    const QStringList& pages() const { return m_pages; }
    bool newPage() override {
        m_pages << QString();
        return true;
    }

  protected:
    QPaintEngine* paintEngine() const override { return &m_engine; }

  private:
    QBuffer m_nowhere;
    QStringList m_pages{QString()};
    mutable Engine m_engine{m_pages};
};

}  // namespace

class WidgetsPaperTest : public QObject {
    Q_OBJECT

    static void lay(Paper& paper, const report::Report& report) {
        paper.resize(820, 600);
        paper.show();
        paper.setPage(QString::fromStdString(report::html(report, report::Pictures::named)), {});
    }
    static QTextBlock blockOf(const Paper& paper, const QString& text) {
        for (auto block = paper.document()->begin(); block.isValid(); block = block.next())
            if (block.text().replace(QChar::Nbsp, u' ') == text) return block;
        return {};
    }
    static QRectF placeOf(const Paper& paper, const QTextBlock& block) {
        return paper.document()->documentLayout()->blockBoundingRect(block);
    }

  private slots:
    void every_heading_stands_apart_from_the_table_above_it() {
        report::Report report{"Payment", "INV-7", {}, {}, {}};
        report.tables = {{"What happened", {{"Time"}, {"Record", Of::number}}, {{"09:15:30.221", "4"}, {"09:15:30.224", ""}}},
                         {"Evidence", {{"Node"}, {"Says"}}, {{"A", "prepared"}}},
                         {"Money", {{"Account"}}, {{"DE37"}}}};
        Paper paper;
        lay(paper, report);
        const auto above = [&](const char* heading, const char* last) {
            const auto at = blockOf(paper, QLatin1String(heading)), before = blockOf(paper, QLatin1String(last));
            return at.isValid() && before.isValid() ? placeOf(paper, at).top() - placeOf(paper, before).bottom() : -1;
        };
        QVERIFY(above("Money", "prepared") > 10);
        QCOMPARE(above("Evidence", "09:15:30.224"), above("Money", "prepared"));
    }

    void a_chart_is_smooth_on_screen_and_printed_at_full_resolution() {
        QImage stripes(300, 300, QImage::Format_RGB32);  // every third column is black
        for (int y = 0; y < stripes.height(); ++y)
            for (int x = 0; x < stripes.width(); ++x) stripes.setPixelColor(x, y, x % 3 == 0 ? Qt::black : Qt::white);
        Paper paper;
        paper.resize(400, 300);
        paper.show();
        paper.setPage(QStringLiteral(R"(<p><img src="plot0" width="100" height="100"></p>)"), {stripes});
        const int grey = qGray(paper.grab().toImage().pixel(74, 84));
        QVERIFY2(grey > 150 && grey < 190, qPrintable(QString::number(grey)));
        QBuffer pdf;
        pdf.open(QIODevice::WriteOnly);
        QPdfWriter writer(&pdf);
        paper.printOn(writer);
        QVERIFY(pdf.data().contains("/Width 300"));
    }

    // In print, Qt would scale the page margin and an additional margin differently.
    void text_has_no_margin_other_than_the_page_margin() {
        Paper paper;
        lay(paper, {"Incident", "", {"Nothing was wrong."}, {{"at its end", Text("nothing was wrong")}}, {}});
        for (const char* text : {"Incident", "Nothing was wrong.", "At its end"})
            QCOMPARE(placeOf(paper, blockOf(paper, QLatin1String(text))).left(), paper.document()->documentMargin());
    }

    void no_heading_is_left_alone_at_the_foot_of_a_page() {
        int broken = 0;  // page breaks between the two tables
        for (int rows = 20; rows < 50; ++rows) {
            report::Report report{"Incident", "", {}, {}, {}};
            report.tables = {{"What happened", {{"What"}}, std::vector<std::vector<Text>>(static_cast<std::size_t>(rows), {"it went on"})},
                             {"Evidence", {{"Node"}}, {{"Hafenbank"}, {"Kestrel"}}}};
            Paper paper;
            lay(paper, report);
            ReadPages read;
            paper.printOn(read);
            const auto pageOf = [&](const char* text) {
                for (qsizetype i = 0; i < read.pages().size(); ++i)
                    if (read.pages()[i].contains(QLatin1String(text))) return i;
                return qsizetype{-1};
            };
            QVERIFY2(pageOf("Evidence") >= 0, qPrintable(read.pages().join(u'\n')));
            QVERIFY2(pageOf("Evidence") == pageOf("Hafenbank"), qPrintable(QString::number(rows)));
            broken += read.pages().first().contains(QStringLiteral("Evidence")) ? 0 : 1;
        }
        QVERIFY(broken > 0 && broken < 30);
    }

    void a_row_stays_on_one_page_below_its_table_header() {
        report::Report report{"Incident", "", {}, {}, {}};
        std::vector<std::vector<Text>> rows;
        for (int row = 0; row < 120; ++row) {
            const std::string name = "r" + std::to_string(row) + "x";
            std::string long_text;
            for (int word = 0; word < 3 + row % 7 * 12; ++word) long_text += name + " ";
            rows.push_back({name, long_text + "end" + name, "why" + name});
        }
        report.tables = {{"What happened", {{"Step"}, {"Words"}, {"Reason"}}, rows}};
        Paper paper;
        lay(paper, report);
        ReadPages read;
        paper.printOn(read);
        QVERIFY(read.pages().size() > 4);
        for (const QString& page : read.pages()) QCOMPARE(page.count(QStringLiteral("Reason")), 1);
        for (const auto& row : rows) {
            const QString name = QString::fromStdString(row.front());
            int pages = 0;
            qsizetype words = 0;
            for (const QString& page : read.pages()) {
                pages += page.contains(name) ? 1 : 0;
                words += page.count(QStringLiteral("why") + name);
            }
            QVERIFY2(pages == 1 && words == 1, qPrintable(QStringLiteral("%1: %2 pages, %3 times").arg(name).arg(pages).arg(words)));
        }
    }

    void a_row_longer_than_a_page_is_split_between_lines() {
        report::Report report{"Incident", "", {}, {}, {}};
        std::string words;
        for (int word = 0; word < 1500; ++word) words += "w" + std::to_string(word) + "x ";
        report.tables = {{"What happened", {{"Step"}, {"Words"}}, {{"first", "short"}, {"long", words}, {"last", "short"}}}};
        Paper paper;
        lay(paper, report);
        ReadPages read;
        paper.printOn(read);
        QVERIFY(read.pages().size() > 1);
        const QString all = read.pages().join(u'\n');
        for (int word = 0; word < 1500; ++word) QVERIFY(all.contains(QStringLiteral("w%1x").arg(word)));
        QVERIFY(read.pages().last().contains(QStringLiteral("last")));
    }

    // In a table that is too wide, long texts wrap but times do not.
    void no_time_is_broken_in_the_middle() {
        const std::string time = "2026-12-21 09:15:30.221", why = "the customer has called twice and wants to know whether it is paid";
        report::Report report{"Incident", "", {}, {}, {}};
        report.tables = {{"Who did what",
                          {{"Time", Of::as_is},
                           {"Who", Of::as_is},
                           {"What"},
                           {"Payment", Of::as_is},
                           {"Why", Of::reason},
                           {"Ticket", Of::as_is},
                           {"What became of it"}},
                          {{time, "Ana Ruiz-Fernandez", "deliver COMMIT to everybody who is in doubt", "E2E-2026-1221-000047110815", why,
                            "INCIDENT-20261221-0815", "done: the proved decision was delivered to A, B and C"}}}};
        Paper paper;
        lay(paper, report);
        for (const double width : {820.0, 640.0, 560.0}) {
            paper.document()->setTextWidth(width);
            const QTextBlock block = blockOf(paper, QString::fromStdString(time));
            QVERIFY(block.isValid());
            QStringList lines;
            for (int i = 0; i < block.layout()->lineCount(); ++i) {
                const auto line = block.layout()->lineAt(i);
                lines << block.text().mid(line.textStart(), line.textLength());
            }
            QVERIFY2(lines.size() == 1, qPrintable(QStringLiteral("%1: %2").arg(width).arg(lines.join(u'|'))));
        }
    }
};

INDOUBT_TEST(WidgetsPaperTest);
#include "widgets_paper_test.moc"
