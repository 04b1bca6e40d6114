// SPDX-License-Identifier: GPL-3.0-or-later
// In Chinese: what people have written stays as they wrote it, and why an invariant is broken is said whole.
#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include "view/advice/remedy.h"
#include "verify/checks/check.h"
#include "console/support/broken_life.h"
#include "console/support/english_left.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/said_sentences.h"
#include "shell/startup/language.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "view/fold/cause_text.h"

using namespace indoubt;
using console::feed::said;
using console::shell::Language;

class FeedSaidOwnTest : public QObject {
    Q_OBJECT

    static void whole(const std::string& text) {
        const QStringList left = tests::englishLeft(localized(text));
        QVERIFY2(left.isEmpty(), qPrintable(QString::fromStdString(text) + QStringLiteral("  ->  ") + localized(text)));
    }

  private slots:
    void init() { console::shell::speak(Language::Chinese); }
    void cleanup() { console::shell::speak(Language::English); }

    void references_names_and_reasons_are_not_translated_data() {
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("chinese");
        const auto row = [](const char* english, const char* chinese) { QTest::newRow(english) << QString::fromUtf8(english) << QString::fromUtf8(chinese); };
        row("submit payment", "提交申请 payment");
        row("submit check, again", "提交申请 check, again");
        row("order claim by test", "指令 认领，由 test 下达");
        row("order claim by test: payment, again", "指令 认领，由 test 下达：payment, again");
        row("append ORDER: claim by Ana: check", "追加 ORDER：认领，由 Ana 下达：check");
        row("append HEURISTIC ROLLBACK by test", "追加 HEURISTIC ROLLBACK，由 test");
        row("aborted by test: timeout", "由 test 中止：timeout");
        row("lock fee", "加锁 fee");
        row("test: claim", "test：认领");
        // The console's own reasons are no person's.
        row("order retry by Ana: asked again from the Desk", "指令 再次询问，由 Ana 下达：从处置台再次询问");
    }
    void references_names_and_reasons_are_not_translated() {
        QFETCH(QString, english);
        QFETCH(QString, chinese);
        QCOMPARE(localized(english), chinese);
    }

    void a_reason_is_shown_as_it_was_given_or_in_the_language_of_the_console() {
        using namespace console::feed;
        QCOMPARE(reasonText("payment"), QStringLiteral("payment"));
        QCOMPARE(reasonText(reason::unmasked), QString::fromUtf8("在控制台中完整显示姓名和账号"));
    }

    void a_broken_invariant_says_why_in_chinese() {
        for (const char* protocol : {"x-premature-end", "x-majority-2pc", "x-pc-unforced-collecting", "x-unfenced-backup", "x-quorum-commit-3pc"}) {
            const auto life = tests::broken_life(protocol);
            QVERIFY(!life.trace.empty());
            int broken = 0;
            for (const auto& result : checks::check_all(life.trace, {})) {
                if (result.holds) continue;
                ++broken;
                QVERIFY2(tests::englishLeft(localized(result.why)).isEmpty(), qPrintable(QString::fromStdString(result.why) + QStringLiteral("  ->  ") + localized(result.why)));
            }
            QVERIFY(broken > 0);
        }
    }

    // With its record and without, of one node and of two: a sentence may be made of pieces that are not always there.
    void every_ground_of_the_advice_is_said_whole() {
        const auto T = base::NodeId::of("T"), B = base::NodeId::of("B"), C = base::NodeId::of("C");
        for (int ground = 0; ground <= static_cast<int>(commit::Ground::ended_apart); ++ground)
            for (int verdict = 0; verdict < commit::verdict_kinds; ++verdict)
                for (const std::uint64_t lsn : {0, 14})
                    for (const auto& nodes : {std::vector{B}, std::vector{B, C}}) {
                        commit::Advice advice;
                        advice.ground = static_cast<commit::Ground>(ground);
                        advice.verdict = static_cast<commit::Verdict>(verdict);
                        advice.node = T;
                        advice.lsn = lsn;
                        advice.rests_on = advice.would_settle = nodes;
                        advice.toward = lsn == 0 ? events::Outcome::none : events::Outcome::commit;
                        for (const std::string& text : {advice::reason_of(advice, true), advice::settled_by(advice)}) whole(text);
                    }
    }

    void every_cause_is_said_whole() {
        using Kind = view::Cause::Kind;
        for (auto kind = Kind::node_down; kind < Kind::rule; kind = static_cast<Kind>(static_cast<int>(kind) + 1))
            for (const bool repaired : {false, true})
                for (const bool over : {false, true})
                    for (const bool other : {false, true}) {
                        view::Cause cause;
                        cause.kind = kind;
                        cause.node = base::NodeId::of("T");
                        if (kind == Kind::cut_link) cause.peer = base::NodeId::of("B");
                        cause.both_ways = cause.late = cause.in_time = other;
                        cause.mended_hlc = repaired || over ? 17 : 0;
                        cause.leaves_hlc = over ? 18 : 0;
                        whole(view::text({}, cause));
                    }
    }

    // Most of them no run can show: no protocol here breaks them.
    void every_sentence_of_the_checkers_is_known() {
        QString known;
        for (const auto& sentence : *console::feed::saidSentences(QStringLiteral("zh_CN")))
            if (sentence.group == QLatin1String("checks")) known += QString(sentence.english).replace(QRegularExpression(QStringLiteral("%L?\\d")), QStringLiteral("%")) + u'\n';
        // What stands in quotes within a call of broken(...), and what log_order.cpp misses on disk.
        static const QRegularExpression call(QStringLiteral("broken\\((.*?)\\);"), QRegularExpression::DotMatchesEverythingOption), quoted(QStringLiteral("\"((?:[^\"\\\\]|\\\\.)*)\"")),
            missing(QStringLiteral("\"((?:a|the) durable [^\"]*)\""));
        const QDir folder(tests::in_source(QStringLiteral("backend/verify/checks")));
        QStringList unknown;
        int found = 0;
        const auto look = [&](const QString& text, const QRegularExpression& pattern) {
            for (auto at = pattern.globalMatch(text); at.hasNext();) {
                const QString piece = at.next().captured(1);
                ++found;
                if (!known.contains(piece.trimmed())) unknown << piece;
            }
        };
        for (const QString& name : folder.entryList({QStringLiteral("*.cpp")})) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QString text = QString::fromUtf8(file.readAll());
            for (auto at = call.globalMatch(text); at.hasNext();) look(at.next().captured(1), quoted);
            look(text, missing);
        }
        QVERIFY(found > 80);
        QVERIFY2(unknown.isEmpty(), qPrintable(QStringLiteral("\n%1\nAdd the sentence to resources/i18n/said_zh_CN.ts: see resources/docs/internals/translations.md").arg(unknown.join(u'\n'))));
    }
};

INDOUBT_TEST(FeedSaidOwnTest);
#include "feed_said_own_test.moc"
