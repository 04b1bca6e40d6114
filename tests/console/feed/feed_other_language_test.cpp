// SPDX-License-Identifier: GPL-3.0-or-later
// A console text is mapped to its name in the other language, whatever fills its placeholders.
#include <QtTest>

#include "feed/text/other_language.h"
#include "support/test_main.h"

using namespace indoubt::console;

class FeedOtherLanguageTest : public QObject {
    Q_OBJECT
  private slots:
    void a_text_is_known_in_the_other_language_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("other");
        const auto row = [](const char* text, const char* other) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(other);
        };
        row("Desk", "工作台");
        row("工作台", "Desk");
        row("Restart T", "重启 T");
        row("重启 T", "Restart T");
        row("Open Desk", "打开 工作台");                               // an argument is translated too
        row("Restart the cluster at Kestrel", "重启 Kestrel 的集群");  // the pattern with more literal text wins
        row("From A to B to C", "到 C，从 A to B");                    // the first placeholder is greedy
        row("到 C，从 A", "From A to C");
        row("Pause", "暂停 挂起");  // one text has several translations
        row("挂起 T", "Suspend T suspended T");
        row("Restart ", "");  // a placeholder cannot be empty
        row("Restart", "");
        row("100 %", "");
        row("anything at all", "");
    }
    void a_text_is_known_in_the_other_language() {
        QFETCH(QString, text);
        QFETCH(QString, other);
        const auto texts = [] {
            QList<feed::Translation> all;
            for (const auto& [english, chinese] : {std::pair{"Desk", "工作台"},
                                                   {"Restart %1", "重启 %1"},
                                                   {"Restart the cluster at %1", "重启 %1 的集群"},
                                                   {"Open %1", "打开 %1"},
                                                   {"From %1 to %2", "到 %2，从 %1"},
                                                   {"Pause", "挂起"},
                                                   {"Pause", "暂停"},
                                                   {"Suspend %1", "挂起 %1"},
                                                   {"suspended %1", "挂起 %1"},
                                                   {"%1 %2", "%2 %1"}})
                all << feed::Translation{QString::fromLatin1(english), QString::fromUtf8(chinese)};
            return all;
        };
        static const feed::OtherLanguage known(texts());
        QCOMPARE(known.of(text), other);
    }
};

INDOUBT_TEST(FeedOtherLanguageTest);
#include "feed_other_language_test.moc"
