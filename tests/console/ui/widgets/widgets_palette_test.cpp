// SPDX-License-Identifier: GPL-3.0-or-later
// Enter runs the top entry, even if it arrived after the commands.
#include <QImage>
#include <QLineEdit>
#include <QListView>
#include <QtTest>
#include <algorithm>

#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/command_palette.h"

using namespace indoubt::console;

namespace {

class LateItems : public widgets::PaletteProvider {
  public:
    QString heading() const override { return QStringLiteral("Late"); }
    bool ranked() const override { return true; }
    QList<widgets::PaletteItem> search(const QString&) override { return items; }
    bool searching() const override { return late; }
    void choose(const QString& id) override { chosen << id; }
    static widgets::PaletteItem item(const QString& id, bool enabled = true) {
        return {.id = id, .text = id, .detail = {}, .key = {}, .enabled = enabled, .why = {}};
    }
    QList<widgets::PaletteItem> items;
    QStringList chosen;
    bool late = false;
};

// Returns all its items, as the command registry does.
class Commands : public LateItems {
  public:
    bool ranked() const override { return false; }
};

}  // namespace

class WidgetsPaletteTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void enter_runs_the_first_result_even_if_it_arrives_late() {
        QWidget window;
        window.resize(900, 420);
        LateItems payments, actions;
        actions.items = {LateItems::item("parked"), LateItems::item("unclaimed")};
        widgets::CommandPalette palette(&window);
        palette.addProvider(&payments);
        palette.addProvider(&actions);
        window.show();
        auto* query = palette.findChild<QLineEdit*>(QStringLiteral("palette.query"));
        auto* list = palette.findChild<QListView*>(QStringLiteral("palette.list"));
        const auto marked = [&] { return list->currentIndex().data().toString(); };
        const auto find = [&](const QString& text) {
            payments.items = {LateItems::item("Searching...", false)};
            palette.open();
            QTest::keyClicks(query, text);
            QCOMPARE(marked(), QStringLiteral("parked"));
        };
        const auto arrive = [&] {
            payments.items = {LateItems::item("INV-1"), LateItems::item("INV-2")};
            palette.refresh();
        };

        find(QStringLiteral("mara"));
        arrive();
        QCOMPARE(marked(), QStringLiteral("INV-1"));
        QTest::keyClick(query, Qt::Key_Return);
        QCOMPARE(payments.chosen, QStringList{QStringLiteral("INV-1")});
        QVERIFY(actions.chosen.isEmpty());

        // An entry that the user selected with the arrow keys stays selected.
        find(QStringLiteral("lindh"));
        QTest::keyClick(query, Qt::Key_Down);
        arrive();
        QCOMPARE(marked(), QStringLiteral("unclaimed"));
        // Further typing starts a new query.
        payments.items = {LateItems::item("Searching...", false)};
        QTest::keyClicks(query, QStringLiteral("o"));
        arrive();
        QCOMPARE(marked(), QStringLiteral("INV-1"));
    }

    void enter_waits_for_the_answer_unless_a_command_is_named_in_full() {
        QWidget window;
        LateItems payments;
        Commands commands;
        commands.items = {LateItems::item("Claim the payment")};
        payments.late = true;
        widgets::CommandPalette palette(&window);
        palette.addProvider(&payments);
        palette.addProvider(&commands);
        window.show();
        for (const char* typed : {"claim", "clai"}) {
            palette.open(typed);
            QTest::keyClick(palette.findChild<QLineEdit*>(QStringLiteral("palette.query")), Qt::Key_Return);
            QCOMPARE(commands.chosen.size(), 1);
        }
        payments.items = {LateItems::item("Claire")};
        payments.late = false;
        palette.refresh();
        QCOMPARE(payments.chosen, QStringList{"Claire"});
    }

    void a_notice_is_not_dimmed_like_a_disabled_command() {
        QWidget window;
        window.resize(900, 420);
        LateItems payments;
        payments.items = {LateItems::item(QString(), false)};
        payments.items.front().text = QStringLiteral("This result is incomplete.");
        widgets::CommandPalette palette(&window);
        palette.addProvider(&payments);
        window.show();
        palette.open(QStringLiteral("mara"));
        const auto* list = palette.findChild<QListView*>(QStringLiteral("palette.list"));
        const QImage row = list->viewport()->grab(list->visualRect(list->model()->index(1, 0))).toImage();
        int darkest = 255;
        for (int y = 0; y < row.height(); ++y)
            for (int x = 0; x < row.width(); ++x) darkest = std::min(darkest, qGray(row.pixel(x, y)));
        QVERIFY(darkest < qGray(theme::tokensOf(list).onDisabled.rgb()) - 20);
    }

    void a_name_finds_customers_and_runs_no_action_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("taken");
        QTest::newRow("a customer who is not found") << "mara"
                                                     << "";
        QTest::newRow("letters of several words") << "ept"
                                                  << "";
        QTest::newRow("what is only said about it") << "coordinator"
                                                    << "";
        QTest::newRow("half a word that begins a customer's name, too") << "clai"
                                                                        << "INV-1";
        QTest::newRow("half a word") << "expo"
                                     << "Export payments";
        QTest::newRow("its word") << "claim"
                                  << "Claim the payment";
        QTest::newRow("its words in another order") << "payment cla"
                                                    << "Claim the payment";
        QTest::newRow("letters within a word") << "aymen"
                                               << "Export payments";
    }
    void a_name_finds_customers_and_runs_no_action() {
        QFETCH(QString, typed);
        QFETCH(QString, taken);
        QWidget window;
        window.resize(900, 420);
        LateItems payments;
        Commands commands;
        for (const char* text : {"Export payments", "Claim the payment", "Crash T"})
            commands.items << LateItems::item(QString::fromLatin1(text));
        commands.items.back().detail = QStringLiteral("Coordinator");
        if (typed == QStringLiteral("clai") || typed == QStringLiteral("claim")) {
            payments.items = {LateItems::item(QStringLiteral("INV-1"))};
            payments.items.front().detail = QStringLiteral("120.00 EUR  Claire Dupont");
        }
        widgets::CommandPalette palette(&window);
        palette.addProvider(&payments);
        palette.addProvider(&commands);
        window.show();
        palette.open(typed);
        QTest::keyClick(palette.findChild<QLineEdit*>(QStringLiteral("palette.query")), Qt::Key_Return);
        QCOMPARE((payments.chosen + commands.chosen).join(u' '), taken);
    }
};

INDOUBT_TEST(WidgetsPaletteTest);
#include "widgets_palette_test.moc"
