// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The window of a person's own databases, page by page: nobody pays there, so nothing in it speaks of payments, customers, banks or money.
#include <QAccessible>
#include <QMenu>
#include <QRegularExpression>
#include <QTextEdit>

#include "console/support/painted_text.h"
#include "console/support/story_support.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "ui/widgets/segmented_control.h"
#include "xa/drill/stuck.h"

using namespace indoubt;

namespace {

const QRegularExpression& of_payments() {
    static const QRegularExpression words(
        QStringLiteral("payment|customer|\\bpa(y|ys|id|yer|yee)\\b|\\bbanks?\\b|money|debtor|creditor|IBAN|"
                       "(?<!TwoPhase)coordinator|"  // TwoPhaseCoordinator is a directory of Narayana's object store
                       "amount|\\bdue\\b|on hold|支付|客户|付款|收款|银行|资金|金额|冻结|到期|协调者"),
        QRegularExpression::CaseInsensitiveOption);
    return words;
}

class Reader {
  public:
    void look(const QString& text, const QString& where) {
        static const QRegularExpression tag(QStringLiteral("<[^>]*>"));
        QString bare = text;
        if (const auto found = of_payments().match(bare.remove(tag)); found.hasMatch())
            m_wrong.insert(QStringLiteral("%1: \"%2\"").arg(where, bare.left(160).replace(u'\n', u'|')));
    }
    void look(QWidget& window, const QString& place) {
        for (const auto& painted : tests::paintedTexts(window)) look(painted.text, place + QStringLiteral(" painted"));
        QList<QWidget*> widgets = window.findChildren<QWidget*>();
        widgets << &window;
        for (auto* widget : std::as_const(widgets)) {
            if (!widget->isVisible() || widget->window() != &window) continue;
            const QString where =
                QStringLiteral("%1 %2 %3").arg(place, QLatin1String(widget->metaObject()->className()), widget->objectName());
            look(widget->toolTip(), where + QStringLiteral(" tip"));
            if (auto* spoken = QAccessible::queryAccessibleInterface(widget))
                for (const auto text : {QAccessible::Name, QAccessible::Description})
                    look(spoken->text(text), where + QStringLiteral(" spoken"));
            if (const auto* label = qobject_cast<QLabel*>(widget)) look(label->text(), where);
            if (const auto* edit = qobject_cast<QLineEdit*>(widget)) look(edit->placeholderText(), where);
            if (const auto* table = qobject_cast<QTableView*>(widget)) look(*table, where);
        }
    }
    void look(const QTableView& table, const QString& where) {
        for (int column = 0; column < table.model()->columnCount(); ++column) {
            if (table.isColumnHidden(column)) continue;
            look(table.model()->headerData(column, Qt::Horizontal).toString(), where + QStringLiteral(" head"));
            for (int row = 0; row < table.model()->rowCount(); ++row)
                for (const int role : {int(Qt::DisplayRole), int(Qt::ToolTipRole)})
                    look(table.model()->index(row, column).data(role).toString(), where);
        }
    }
    QStringList wrong() const {
        QStringList all = m_wrong.values();
        all.sort();
        return all;
    }

  private:
    QSet<QString> m_wrong;
};

}  // namespace

class ShellDatabaseWordsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::Stuck> m_stuck;

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath(QStringLiteral("databases.json")).toUtf8());
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        m_stuck = std::move(*stuck);
        QVERIFY(m_stuck->list());
    }

    void nothing_speaks_of_payments_data() {
        QTest::addColumn<bool>("chinese");
        QTest::newRow("English") << false;
        QTest::newRow("Chinese") << true;
    }
    void nothing_speaks_of_payments() {
        QFETCH(bool, chinese);
        console::shell::Options options;
        options.databases = options.environmentGiven = options.themeGiven = options.languageGiven = true;
        options.environment = QStringLiteral("drill");
        options.theme = console::theme::ThemeChoice::Light;
        options.language = chinese ? console::shell::Language::Chinese : console::shell::Language::English;
        tests::ConsoleUnderTest console(options);
        QTRY_VERIFY_WITH_TIMEOUT(console.window().live() && console.feed().view().open_transactions().size() == 6, 60'000);
        QTest::qWait(6'000);  // the managers' logs are read
        Reader reader;
        for (const char* place : {"watch", "desk", "timeline", "log"}) {
            for (const auto& xid : console.feed().view().open_transactions()) {
                console.context().navigator->openPayment(QString::fromLatin1(place), xid);
                QTest::qWait(400);
                reader.look(console.window(), QString::fromLatin1(place));
                auto* tabs = console.find<console::widgets::SegmentedControl>(QStringLiteral("caseTab"));
                for (int tab = 0; tabs && tab < tabs->count(); ++tab) {
                    tabs->setCurrentIndex(tab);
                    reader.look(console.window(), QStringLiteral("desk, tab %1").arg(tab));
                }
                if (tabs) tabs->setCurrentIndex(1);
            }
            console.shoot(
                QStringLiteral("databases-%1-%2").arg(QString::fromLatin1(place), chinese ? QStringLiteral("zh") : QStringLiteral("en")));
        }
        for (const auto& command : console.context().commands->list()) {
            reader.look(command.text, QStringLiteral("command ") + command.id);
            reader.look(command.detail, QStringLiteral("command ") + command.id);
            if (command.whyNot) reader.look(command.whyNot(), QStringLiteral("command ") + command.id);
        }
        for (const char* opens :
             {"payment.note", "payment.claim", "help.keys", "people.rights", "time.go", "report.payment", "report.shift"}) {
            console.context().navigator->run(QString::fromLatin1(opens));
            QTest::qWait(2'000);
            for (auto* top : QApplication::topLevelWidgets()) {
                if (!top->isVisible() || top == &console.window()) continue;
                reader.look(*top, QString::fromLatin1(opens));
                for (auto* page : top->findChildren<QTextEdit*>()) reader.look(page->toPlainText(), QString::fromLatin1(opens));
                if (!qEnvironmentVariable("INDOUBT_SHOTS").isEmpty())
                    tests::keepPicture(top->grab().toImage(),
                                       QStringLiteral("databases-%1-%2")
                                           .arg(QString::fromLatin1(opens), chinese ? QStringLiteral("zh") : QStringLiteral("en")));
                top->close();
            }
        }
        for (const QString& wrong : reader.wrong()) qWarning("%s", qPrintable(wrong));  // one message would be cut
        QCOMPARE(reader.wrong().size(), 0);
    }
};

INDOUBT_TEST(ShellDatabaseWordsTest);
#include "shell_database_words_test.moc"
