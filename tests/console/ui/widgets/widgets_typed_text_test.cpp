// SPDX-License-Identifier: GPL-3.0-or-later
// The console's shared escaping of user-typed text: in labels, buttons, titles, tooltips, message boxes and tables for spreadsheets.
#include "ui/widgets/typed_text.h"

#include <QClipboard>
#include <QLabel>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QTemporaryDir>
#include <QToolTip>
#include <QXmlStreamReader>

#include "payments/files/payment_file.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/image_export.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using namespace indoubt::console;
using widgets::Markup;

namespace {

const QString wild = QStringLiteral("<b>Bold</b> <img src=x> & Co %1 %2");

QLabel* tipShown() {
    for (auto* top : QApplication::topLevelWidgets())
        if (top->inherits("QTipLabel") && top->isVisible()) return qobject_cast<QLabel*>(top);
    return nullptr;
}

QString csvRowOf(const QStringList& texts) {
    base::CsvCells cells;
    for (const QString& text : texts) cells.emplace_back(text.toStdString());
    return QString::fromStdString(widgets::csvStyle().row(cells));
}

}  // namespace

class WidgetsTypedTextTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void labels_show_a_name_literally() {
        widgets::TextLabel label(wild);
        QCOMPARE(label.textFormat(), Qt::PlainText);
        label.setMarkup(Markup::of(QStringLiteral("<b>%1</b>, %2"), wild, QStringLiteral("two  blanks\nand lines")));
        QCOMPARE(Markup::of(QStringLiteral("<b>%1</b>, %2"), wild, QStringLiteral("x")).plain(), wild + QStringLiteral(", x"));
        QVERIFY(!label.text().contains(QStringLiteral("<img")) && label.text().startsWith(QStringLiteral("<b>&lt;b&gt;")));
        label.setText(wild);  // earlier rich text must not make this text rich
        QCOMPARE(label.textFormat(), Qt::PlainText);
        QCOMPARE(Markup::link(QStringLiteral("ref:\"a\""), wild, Qt::black).plain(), wild);
        QCOMPARE((Markup(wild) += Markup::of(QStringLiteral("<i>%1</i>"), Markup(wild))).plain(), wild + wild);
    }

    void tooltips_and_message_boxes_do_not_interpret_markup() {
        QLabel plain(QStringLiteral("<b>Ana</b>"));
        plain.show();
        QCOMPARE(plain.textFormat(), Qt::PlainText);
        QToolTip::showText({10, 10}, wild, &plain);
        QTRY_VERIFY(tipShown());
        QCOMPARE(tipShown()->textFormat(), Qt::PlainText);
        QCOMPARE(tipShown()->text(), wild);
        QToolTip::hideText();
        QMessageBox question(QMessageBox::Question, QStringLiteral("x"), wild);
        question.show();
        const auto* words = question.findChild<QLabel*>(QStringLiteral("qt_msgbox_label"));
        QVERIFY(words);
        QCOMPARE(words->textFormat(), Qt::PlainText);
    }

    void an_ampersand_is_no_mnemonic_and_a_star_no_modified_marker() {
        std::unique_ptr<QPushButton> button(widgets::secondaryButton(QStringLiteral("Pay Smith & Co")));
        QCOMPARE(button->text(), QStringLiteral("Pay Smith && Co"));
        QCOMPARE(button->accessibleName(), QStringLiteral("Pay Smith & Co"));
        QVERIFY(button->shortcut().isEmpty());
        QCOMPARE(widgets::buttonText(QStringLiteral("ref:\"a\tb\"")),
                 QStringLiteral("ref:\"a␉b\""));  // in a menu, a tab introduces the shortcut
        QCOMPARE(widgets::titleText(QStringLiteral("a[*]b")), QStringLiteral("a[*][*]b"));
    }

    void tables_contain_no_formulas_and_keep_numbers_intact() {
        const QStringList safe{QStringLiteral("-120.00 EUR"),   QStringLiteral("-1,234.50"), QStringLiteral("+5.2 ms"),
                               QStringLiteral("+49 30 123456"), QStringLiteral("-"),         QStringLiteral("+01:00"),
                               QStringLiteral("'t Hoen"),       QStringLiteral("a=1")};
        QCOMPARE(widgets::clipboardRow(safe), safe.join(u'\t'));
        for (const char* formula : {"=1+1", "+1+cmd", "-2+A1", "@SUM(A1)", "\t=1", "＝1+1", "'=1"})
            QVERIFY2(csvRowOf({QString::fromUtf8(formula)}).remove(u'"').startsWith(u'\''), formula);
        QCOMPARE(csvRowOf({QStringLiteral("=HYPERLINK(\"x\",\"y\")"), QStringLiteral("a;b"), QStringLiteral("c")}),
                 QStringLiteral("\"'=HYPERLINK(\"\"x\"\",\"\"y\"\")\",\"a;b\",c"));
        QCOMPARE(widgets::clipboardRow({QStringLiteral("=1+1"), QStringLiteral("a\tb\nc")}), QStringLiteral("'=1+1\ta b c"));
        QCOMPARE(widgets::clipboardRow({QStringLiteral("\"Ana\" & Co"), QStringLiteral("b")}), QStringLiteral("\"\"\"Ana\"\" & Co\"\tb"));
        widgets::copyText(QStringLiteral("a\u2068b\u2069"));
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("ab"));
    }

    // The importer reads the console's CSV export back as it was typed.
    void our_own_import_reads_our_tables_as_typed() {
        const QStringList names{wild,
                                QStringLiteral("=HYPERLINK(\"x\",\"y\")"),
                                QStringLiteral("'=1"),
                                QStringLiteral("+Plus; \"GmbH\""),
                                QStringLiteral("-2+3"),
                                QStringLiteral("@home"),
                                QStringLiteral("007"),
                                QStringLiteral("王小明")};
        QString text = QStringLiteral("debtor_account,creditor_account,amount,currency,creditor_name,reference,xid,idempotency_key\n");
        for (int i = 0; i < names.size(); ++i)
            text += csvRowOf({QStringLiteral("DE24900000010000990001"),
                              QStringLiteral("LU479990000000990002"),
                              QStringLiteral("%1.00").arg(i + 1),
                              QStringLiteral("EUR"),
                              names[i],
                              names[names.size() - 1 - i],
                              {},
                              {}}) +
                    u'\n';
        const auto file = workload::read_csv(text.toStdString(), "table.csv");
        QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
        QCOMPARE(static_cast<qsizetype>(file->orders.size()), names.size());
        for (int i = 0; i < names.size(); ++i) {
            QCOMPARE(QString::fromStdString(file->orders[static_cast<std::size_t>(i)].creditor.name), names[i]);
            QCOMPARE(QString::fromStdString(file->orders[static_cast<std::size_t>(i)].refs.reference), names[names.size() - 1 - i]);
        }
    }

    void a_picture_is_xml_whatever_its_title_holds() {
        QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("picture.svg"));
        QVERIFY(
            widgets::exportSvg(path, {200, 60}, wild, [](QPainter& painter, const theme::Tokens&) { painter.drawText(10, 20, wild); }).ok);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&file);
        QStringList texts;
        while (!xml.atEnd())
            if (xml.readNext() == QXmlStreamReader::StartElement &&
                (xml.name() == QLatin1String("title") || xml.name() == QLatin1String("text")))
                texts << xml.readElementText();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QCOMPARE(texts, QStringList({wild, wild}));
    }
};

INDOUBT_TEST(WidgetsTypedTextTest);
#include "widgets_typed_text_test.moc"
