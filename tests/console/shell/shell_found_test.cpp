// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Ctrl+K finds a command by its name in either language and by its synonyms. For commands that act on a node, a fault or money, Enter
// requires the command's own name.
#include <QListView>
#include <QScopeGuard>

#include "console/support/story_support.h"
#include "feed/session/command_registry.h"
#include "shell/command_words.h"
#include "shell/palette.h"
#include "support/test_main.h"
#include "ui/widgets/command_palette.h"

using namespace indoubt;
using console::shell::Language;

namespace {

// Offers all commands of a console, regardless of whether a node is up or a file is open.
class AllPossible : public console::widgets::PaletteProvider {
  public:
    explicit AllPossible(const console::feed::Context& context) : m_commands(context) {}
    QString heading() const override { return m_commands.heading(); }
    QList<console::widgets::PaletteItem> search(const QString& query) override {
        items = m_commands.search(query);
        for (auto& item : items) item.enabled = true;
        return items;
    }
    void choose(const QString& id) override { chosen = id; }
    QList<console::widgets::PaletteItem> items;
    QString chosen;

  private:
    console::shell::CommandProvider m_commands;
};

bool actsAtOnce(const QString& id) {
    for (const char* one : {"node.", "fault.", "cause.", "traffic.", "drill.", "file.pay", "file.accounts", "parked.withdraw",
                            "payment.retry", "payment.force", "request."})
        if (id.startsWith(QLatin1String(one))) return true;
    return false;
}

// Each synonym of a command, and each pair of adjacent ones, such as "full screen".
QStringList allSynonyms(const console::feed::CommandRegistry& commands) {
    QStringList all;
    for (const auto& command : commands.list()) {
        const QStringList words = console::shell::commandWords(command.id).split(u' ', Qt::SkipEmptyParts);
        all << words;
        for (qsizetype i = 1; i < words.size(); ++i) all << words[i - 1] + u' ' + words[i];
    }
    all.removeDuplicates();
    return all;
}

}  // namespace

class ShellFoundTest : public QObject {
    Q_OBJECT
    static QStringList found(tests::ConsoleUnderTest& console, const QString& typed) {
        auto* palette = console.window().findChild<console::widgets::CommandPalette*>();
        palette->open(typed);
        const auto* rows = palette->findChild<QListView*>(QStringLiteral("palette.list"))->model();
        QStringList texts;
        for (int i = 0; i < rows->rowCount(); ++i) texts << rows->index(i, 0).data().toString();
        return texts;
    }
    static QMap<QString, QString> names(tests::ConsoleUnderTest& console) {
        QMap<QString, QString> texts;
        for (const auto& command : console.context().commands->list()) texts.insert(command.id, command.text);
        return texts;
    }

  private slots:
    void each_command_is_found_in_both_languages_and_by_its_synonyms() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QStringList wrong;
        const auto look = [&](const QMap<QString, QString>& typed, const QMap<QString, QString>& shown) {
            for (auto it = typed.begin(); it != typed.end(); ++it)
                if (shown.contains(it.key()) && !found(console, it.value()).contains(shown[it.key()]))
                    wrong << QStringLiteral("'%1' does not find '%2'").arg(it.value(), shown[it.key()]);
        };
        const auto said = [&](const QString& typed, const QString& first) {
            if (const auto texts = found(console, typed); texts.value(1) != first)  // below the heading
                wrong << QStringLiteral("'%1' finds '%2', not '%3'").arg(typed, texts.value(1), first);
        };
        const auto english = names(console);
        QVERIFY(english.contains(QStringLiteral("node.restart.T")));
        QTRY_COMPARE(found(console, QStringLiteral("重启 T")).value(1), QStringLiteral("Restart T"));  // a worker reads the other names
        for (const auto& [typed, first] :
             {std::pair{"chinese", "简体中文"}, {"中文", "简体中文"}, {"full screen", "Full screen"}, {"zoom in", "Zoom in"}})
            said(QString::fromUtf8(typed), QString::fromUtf8(first));
        QVERIFY(found(console, QStringLiteral("language")).contains(QStringLiteral("简体中文")));

        console.window().speak(Language::Chinese);
        const auto back = qScopeGuard([&] { console.window().speak(Language::English); });
        QVERIFY(console.untilLive());
        QTRY_VERIFY(names(console).contains(QStringLiteral("node.restart.T")));
        const auto chinese = names(console);
        QTRY_COMPARE(found(console, QStringLiteral("restart T")).value(1), chinese[QStringLiteral("node.restart.T")]);
        look(english, chinese);
        said(QStringLiteral("english"), QStringLiteral("English"));
        QVERIFY(found(console, QStringLiteral("restart")).contains(chinese[QStringLiteral("node.restart.A")]));
        QVERIFY(found(console, QStringLiteral("language")).contains(QStringLiteral("English")));

        console.window().speak(Language::English);
        QTRY_VERIFY(names(console).contains(QStringLiteral("node.restart.T")));
        QTRY_COMPARE(found(console, QStringLiteral("重启 T")).value(1), QStringLiteral("Restart T"));
        look(chinese, english);
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    // Loading the names is too slow to do while the user types. The search does not wait, and lists further matches when they arrive.
    void the_names_in_the_other_language_come_from_a_worker() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console::shell::CommandProvider commands(console.context());
        QSignalSpy changed(&commands, &console::shell::CommandProvider::changed);
        const auto known = [&] {
            const auto items = commands.search(QStringLiteral("r"));
            return std::any_of(items.begin(), items.end(), [](const auto& item) { return !item.also.isEmpty(); });
        };
        QVERIFY(!known());
        QTRY_COMPARE(changed.count(), 1);
        QVERIFY(known());
    }

    void enter_runs_an_action_only_by_its_own_name() {
        tests::ConsoleUnderTest console(false);
        const auto back = qScopeGuard([&] { console.window().speak(Language::English); });
        QStringList wrong;
        for (const Language language : {Language::English, Language::Chinese}) {
            console.window().speak(language);
            QVERIFY(console.untilLive());
            QTRY_VERIFY(names(console).contains(QStringLiteral("node.pause.T")));
            const auto shown = names(console);
            AllPossible commands(console.context());
            QWidget window;
            window.resize(900, 420);
            window.show();
            console::widgets::CommandPalette palette(&window);
            palette.addProvider(&commands);
            const auto taken = [&](const QString& typed) {
                commands.chosen.clear();
                palette.open(typed);
                QTest::keyClick(palette.findChild<QLineEdit*>(QStringLiteral("palette.query")), Qt::Key_Return);
                return commands.chosen;
            };
            // The name in either language counts as the command's own.
            QTRY_COMPARE(taken(QStringLiteral("suspend T")), QStringLiteral("node.pause.T"));
            QTRY_COMPARE(taken(QStringLiteral("挂起 T")), QStringLiteral("node.pause.T"));
            for (const char* typed : {"暂停", "halt"}) QCOMPARE(taken(QString::fromUtf8(typed)), QStringLiteral("time.pause"));
            for (const char* typed : {"kill", "杀死", "kill T"}) QCOMPARE(taken(QString::fromUtf8(typed)), QString());
            for (const char* typed : {"end", "spend", "T"}) QVERIFY2(!actsAtOnce(taken(QLatin1String(typed))), typed);

            const QStringList synonyms = allSynonyms(*console.context().commands);
            QVERIFY(synonyms.size() > 100);
            for (const QString& typed : synonyms) {
                const QString id = taken(typed);
                if (!actsAtOnce(id)) continue;
                QString own = shown[id];
                for (const auto& item : std::as_const(commands.items))
                    if (item.id == id) own += u' ' + item.also;
                if (!own.contains(typed, Qt::CaseInsensitive)) wrong << QStringLiteral("'%1' runs '%2'").arg(typed, shown[id]);
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }
};

INDOUBT_TEST(ShellFoundTest);
#include "shell_found_test.moc"
