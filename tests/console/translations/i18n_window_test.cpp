// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// The console in Simplified Chinese: every place speaks it, nothing is looked up in vain or cut off, and the language changes while
// the cluster runs. With INDOUBT_SHOTS the pictures are kept.
#include <QAccessible>
#include <QFontDatabase>
#include <QHeaderView>
#include <QMutex>
#include <QTableView>
#include <QTranslator>

#include "console/support/english_left.h"
#include "console/support/story_support.h"
#include "shell/tour/first_run.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/filter_field.h"

using namespace indoubt;
using console::shell::Language;

namespace {

// Hears what is looked up, and keeps what is not there: a text made in another context than the one lupdate saw.
class Listener : public QTranslator {
  public:
    Listener() {
        if (!m_texts.load(QStringLiteral(":/i18n/indoubt_zh_CN.qm"))) qWarning("no translations in the program");
        QCoreApplication::installTranslator(this);
    }
    ~Listener() override { QCoreApplication::removeTranslator(this); }
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* comment, int n) const override {
        // Qt's own words have a class of Qt for their context.
        const bool own = context && (context[0] != 'Q' || qstrcmp(context, "QObject") == 0);
        if (own && source && *source && m_texts.translate(context, source, comment, n).isEmpty()) {
            const QMutexLocker lock(&m_mutex);
            m_vain.insert(QStringLiteral("%1: \"%2\"").arg(QString::fromUtf8(context), QString::fromUtf8(source)));
        }
        return {};
    }
    QStringList vain() const {
        const QMutexLocker lock(&m_mutex);
        return m_vain.values();
    }

  private:
    QTranslator m_texts;
    mutable QMutex m_mutex;
    mutable QSet<QString> m_vain;
};

// The system's language while one of these lives.
class System {
  public:
    explicit System(const char* locale) {
        for (const char* name : names) m_before << qgetenv(name);
        qputenv("LC_ALL", locale);
        qputenv("LANG", locale);
        qunsetenv("LANGUAGE");
    }
    ~System() {
        for (int i = 0; i < 3; ++i) m_before[i].isEmpty() ? qunsetenv(names[i]) : qputenv(names[i], m_before[i]);
        console::shell::speak(Language::English);
    }

  private:
    static constexpr const char* names[] = {"LC_ALL", "LANG", "LANGUAGE"};
    QList<QByteArray> m_before;
};

// A filter, a rule and the fields of a record are languages of their own.
bool machineWords(const QWidget& widget) {
    for (const QWidget* at = &widget; at; at = at->parentWidget())
        if (QStringList{QStringLiteral("recordTextView"), QStringLiteral("hexView")}.contains(at->objectName())) return true;
    return qobject_cast<const QLineEdit*>(&widget) || qobject_cast<const QComboBox*>(&widget);
}

QString spoken(QWidget& widget) {
    auto* accessible = QAccessible::queryAccessibleInterface(&widget);
    return accessible ? accessible->text(QAccessible::Name) : QString();
}

// English that is left, a full stop of the Latin script, and numbers that stick to the words before them; only a day sticks to its month.
QStringList badTextsIn(QWidget& window) {
    QSet<QString> found;
    static const QRegularExpression stuck(QStringLiteral("[\\x{4e00}-\\x{9fff}](?<!\\x{6708})[0-9]"));
    static const QRegularExpression latinStop(QStringLiteral("[\\x{4e00}-\\x{9fff}]\\.(?:\\s|$)"));
    // What an account, a person's rule or a filter is called is data, in whatever language.
    static const QStringList names{QStringLiteral("due<1h"), QStringLiteral("Kestrel Pay fees"), QStringLiteral("crash after force COMMIT at T"), QStringLiteral("crash after force COMMIT"),
                                   QStringLiteral("times N"), QStringLiteral("always"), QStringLiteral("for XID")};
    const auto look = [&](QString text, const QString& where) {
        for (const QString& name : names) text.remove(name);
        if (!tests::englishLeft(text).isEmpty() || text.contains(stuck) || text.contains(latinStop)) found.insert(QStringLiteral("%1: \"%2\"").arg(where, text.left(160)));
    };
    for (auto* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || machineWords(*widget)) continue;
        const QString where = QStringLiteral("%1 %2").arg(QLatin1String(widget->metaObject()->className()), widget->objectName());
        if (!widget->objectName().startsWith(QLatin1String("qt_"))) look(spoken(*widget), where);
        if (const auto* label = qobject_cast<QLabel*>(widget)) look(label->text(), where);
        if (const auto* button = qobject_cast<QAbstractButton*>(widget)) look(button->text(), where);
        if (const auto* elided = qobject_cast<console::widgets::ElidedLabel*>(widget)) look(elided->text(), where);
        const auto* table = qobject_cast<QTableView*>(widget);
        if (!table) continue;
        for (int column = 0; column < table->model()->columnCount(); ++column) {
            if (table->isColumnHidden(column)) continue;
            look(table->model()->headerData(column, Qt::Horizontal).toString(), where + QStringLiteral(" head"));
            for (int row = 0; row < std::min(table->model()->rowCount(), 200); ++row) look(table->model()->index(row, column).data().toString(), where);
        }
    }
    return found.values();
}

}  // namespace

class I18nWindowTest : public QObject {
    Q_OBJECT
  private slots:
    void every_place_speaks_chinese_whole() {
        if (!QFontDatabase::families(QFontDatabase::SimplifiedChinese).size()) QSKIP("no Chinese font is installed (package fonts-wqy-microhei)");
        const Listener listener;
        const System system("zh_CN.UTF-8");
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().navigator->run(QStringLiteral("traffic.start"));
        QTest::qWait(3000);
        console.context().navigator->run(QStringLiteral("traffic.stop"));
        const auto good = console.client().submit(tests::story_payment("INV-2043"), std::nullopt, client::Wait::applied);
        QVERIFY(good.ok());
        QVERIFY(console.client().add_fault("crash after force COMMIT at T", "Ana Ruiz").ok());
        const auto stuck = console.client().submit(tests::story_payment("INV-2044"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        QVERIFY(console.until(stuck->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::blocked; }));
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().counters(console.feed().liveHlc()).stuck > 0, 8000);

        QStringList wrong;
        const QList<QPair<QString, QString>> places{{QStringLiteral("watch"), QStringLiteral("监控")}, {QStringLiteral("desk"), QStringLiteral("处置台")}, {QStringLiteral("timeline"), QStringLiteral("时间线")},
                                                    {QStringLiteral("log"), QStringLiteral("日志")}, {QStringLiteral("money"), QStringLiteral("资金")}, {QStringLiteral("lab"), QStringLiteral("实验室")}};
        for (const auto& [place, name] : places) {
            QCOMPARE(console.window().places()->place(place)->title(), name);
            for (const QSize size : {QSize(1440, 900), QSize(1280, 720)}) {
                console.window().resize(size);
                console.context().navigator->openPayment(place, stuck->xid);
                QTRY_COMPARE(console.window().places()->current(), place);
                QTest::qWait(1300);
                const QString at = QStringLiteral("%1 at %2: ").arg(place).arg(size.width());
                for (const auto& cut : tests::cutTexts(console.window())) wrong << at + cut;
                tests::keepPicture(console.window().grab().toImage(), QStringLiteral("zh-%1-%2").arg(place).arg(size.width()));
            }
            for (const auto& left : badTextsIn(console.window())) wrong << QStringLiteral("%1: %2").arg(place, left);
        }
        for (const auto& vain : listener.vain()) wrong << QStringLiteral("looked up in vain: ") + vain;
        QVERIFY2(wrong.isEmpty(), qPrintable(u'\n' + wrong.join(u'\n')));
    }

    void what_can_be_named_is_named_in_chinese() {
        const System system("zh_CN.UTF-8");
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto named = [&](const char* place, const char* part, const char* name) {
            console.context().navigator->open(QString::fromLatin1(place));
            auto* widget = console.find<QWidget>(QString::fromLatin1(part));
            const QString is = widget ? spoken(*widget) : QStringLiteral("not there");
            if (is != QString::fromUtf8(name)) qWarning("%s in %s is called '%s'", part, place, qPrintable(is));
            return is == QString::fromUtf8(name);
        };
        QVERIFY(named("watch", "paymentsTable", "支付"));
        QVERIFY(named("watch", "paymentsFilter", "筛选支付"));
        QVERIFY(named("money", "accountsTable", "账户"));
        QVERIFY(named("lab", "lessons.list", "课程"));
        QVERIFY(named("watch", "nodeMenu.B", "B 的操作"));
        QVERIFY(named("log", "logFilter", "日志筛选条件"));
    }

    void the_language_changes_while_the_cluster_runs() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("INV-2041"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QVERIFY(console.until(paid->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        console.context().navigator->openPayment(QStringLiteral("watch"), paid->xid);
        QVERIFY(console.type(QStringLiteral("paymentsFilter"), QStringLiteral("state:committed")));
        QCOMPARE(console.window().places()->place(QStringLiteral("watch"))->title(), QStringLiteral("Watch"));
        const auto* host = console.window().host();
        const auto events = console.feed().totalEvents();

        console.context().navigator->run(QStringLiteral("language.zh_CN"));
        QTRY_COMPARE(console.window().places()->place(QStringLiteral("watch"))->title(), QStringLiteral("监控"));
        QVERIFY(console.window().host() == host);
        QVERIFY(console.feed().totalEvents() >= events);
        QCOMPARE(console.context().selection->xid(), paid->xid);
        QCOMPARE(console.window().places()->current(), QStringLiteral("watch"));
        QTRY_VERIFY(console.find<console::widgets::FilterField>(QStringLiteral("paymentsFilter")));
        QCOMPARE(console.find<console::widgets::FilterField>(QStringLiteral("paymentsFilter"))->text(), QStringLiteral("state:committed"));
        QTRY_VERIFY(console.rows(QStringLiteral("paymentsTable")).join(u'\n').contains(QStringLiteral("INV-2041")));
        QCOMPARE(console::shell::rememberedLanguage(), Language::Chinese);

        // The window still works: a command, another payment, and back again.
        const auto next = console.client().submit(tests::story_payment("INV-2042"), std::nullopt, client::Wait::applied);
        QVERIFY(next.ok());
        QTRY_VERIFY(console.rows(QStringLiteral("paymentsTable")).join(u'\n').contains(QStringLiteral("INV-2042")));
        console.context().navigator->run(QStringLiteral("language.en"));
        QTRY_COMPARE(console.window().places()->place(QStringLiteral("watch"))->title(), QStringLiteral("Watch"));
        console.go(2);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("desk"));
    }

    void the_story_goes_on_in_the_other_language() {
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive());
        QVERIFY(console.press(QStringLiteral("story.act")));
        QTRY_COMPARE_WITH_TIMEOUT(console.window().firstRun()->step(), 2, 8000);
        console.window().speak(Language::Chinese);
        QCOMPARE(console.window().firstRun()->step(), 2);
        QVERIFY(console.window().firstRun()->active());
        QCOMPARE(console.window().places()->current(), QStringLiteral("story"));
        QVERIFY(console.press(QStringLiteral("story.act")));
        QTRY_COMPARE(console.window().firstRun()->step(), 3);
        console.window().speak(Language::English);
    }

    void the_system_decides_where_nobody_has_chosen() {
        const auto speaks = [](const char* locale) {
            const System system(locale);
            return console::shell::resolved(Language::System);
        };
        QCOMPARE(speaks("C.UTF-8"), Language::English);
        QCOMPARE(speaks("zh_CN.UTF-8"), Language::Chinese);
        QCOMPARE(speaks("zh_TW.UTF-8"), Language::English);
        QCOMPARE(speaks("de_DE.UTF-8"), Language::English);
    }
};

INDOUBT_TEST(I18nWindowTest);
#include "i18n_window_test.moc"
