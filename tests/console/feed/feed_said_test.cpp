// SPDX-License-Identifier: GPL-3.0-or-later
// What the backend says, said in Chinese: whole sentences, gaps within gaps, and every sentence that random lives of a cluster bring.
#include "feed/text/localized.h"

#include <QMap>

#include "engine/commit/machine.h"
#include "console/support/english_left.h"
#include "events/notes.h"
#include "feed/text/reasons.h"
#include "places/log/facts.h"
#include "shell/startup/language.h"
#include "verify/simulation/seed.h"
#include "support/test_main.h"
#include "view/timeline/timeline_model.h"
#include "view/fold/rejections.h"
#include "view/fold/view.h"

using namespace indoubt;
using console::feed::said;
using console::shell::Language;

class FeedSaidTest : public QObject {
    Q_OBJECT

    // text -> what is English in it
    QMap<QString, QString> m_left;
    void hear(const std::string& text) {
        QString rest = localized(text);
        // A person's own words stay: those of the simulation's operators.
        for (const char* own : {"the customer waits", "the decision was the other way", "the customer has changed his mind", "ana", "ben"}) rest.remove(QLatin1String(own));
        if (const QString words = tests::englishLeft(rest).join(u' '); !words.isEmpty()) m_left.insert(words, QString::fromStdString(text) + QStringLiteral("  ->  ") + rest);
    }
    // The simulation crashes and suspends in words of its own.
    static bool ownWords(events::EventKind kind) { return kind == events::EventKind::crash || kind == events::EventKind::suspend || kind == events::EventKind::resume || kind == events::EventKind::fault_on; }

  private slots:
    void init() { console::shell::speak(Language::Chinese); }
    void cleanup() { console::shell::speak(Language::English); }

    // The audit lists when a rule rang, and that is nobody's own word.
    void what_a_rule_says_is_said_too() {
        const events::OperatorNote fired = events::note_of(events::Alert{"Spät", 1'700'000'000'000'000'000, true, "63 % of 412 payments were refused within 5 min", "is:refused"});
        for (const QString& shown : {console::feed::orderText(fired.action), console::feed::actorText(fired.facts, fired.actor),
                                     console::feed::reasonText(fired.facts, fired.reason).remove(QStringLiteral("is:refused"))})
            QVERIFY2(tests::englishLeft(shown).isEmpty(), qPrintable(shown));
        const QString refused =
            console::feed::reasonText({.kind = events::NoteKind::rejection}, "no vote from C within 2000 ms");
        QVERIFY2(tests::englishLeft(refused).isEmpty(), qPrintable(refused));  // so the service said, and no person
        const events::OperatorNote approval_expiry = events::with_facts({}, {.kind = events::NoteKind::expiry, .expiry = {1, "T came back"}});
        QCOMPARE(console::feed::actorText(approval_expiry.facts, approval_expiry.actor), QStringLiteral("集群"));
        QCOMPARE(console::feed::reasonText(approval_expiry.facts, approval_expiry.reason), QStringLiteral("T 恢复了运行"));
        for (const char* order : {"add person ana: act, approve", "set person ben: administer", "add person ben: look only"})
            QCOMPARE(tests::englishLeft(console::feed::orderText(order)), QStringList{QString::fromLatin1(order).mid(11, 3)});
        QVERIFY(console::feed::reasonText({.kind = events::NoteKind::remark, .comment = "alert"}, "alert").contains(QStringLiteral("alert")));
    }

    void sentences_are_said_whole_data() {
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("chinese");
        const auto row = [](const char* english, const char* chinese) { QTest::newRow(english) << QString::fromUtf8(english) << QString::fromUtf8(chinese); };
        row("send PREPARE to A", "向 A 发送 PREPARE");
        row("vote NO: insufficient funds", "投 NO：余额不足");
        row("ask to force ROLLBACK at A", "请求在 A 强制 ROLLBACK");
        row("ask to force COMMIT", "请求强制 COMMIT");
        row("no vote from C within 2000 ms", "2000 ms 内没有收到 C 的投票");
        row("B's clock is 2.5 s behind", "B 的时钟慢 2.5 秒");
        row("node B (Hafenbank) is down; start it first: the order goes to the node that owns the branch", "节点 B (Hafenbank) 已宕机；请先启动它：指令要发给拥有该分支的节点");
        row("node T (Coordinator) is down; start it first (nobody reads the file of a node that is not up)", "节点 T (协调者) 已宕机；请先启动它（没有人读取未运行节点的文件）");
        row("node A (Hafenbank) is suspended; resume it first (nobody reads the file of a node that is not up)", "节点 A (Hafenbank) 已挂起；请先恢复它（没有人读取未运行节点的文件）");
        row("fault-on crash after force COMMIT at T by Ana", "设置故障：T 在 COMMIT 落盘后崩溃（由 Ana 设置）");
        row("crash after force COMMIT at T", "T 在 COMMIT 落盘后崩溃");
        row("crash before force HEURISTIC COMMIT at T", "T 在 HEURISTIC COMMIT 落盘前崩溃");
        row("crash after send COMMIT 1 of 3 at T", "T 在发出第 1 条 COMMIT 后崩溃");
        row("crash before receive any at B", "B 在任一报文到达时崩溃");
        row("drop COMMIT from T to B", "T 发往 B 的下一条 COMMIT 丢失");
        row("drop COMMIT to B always", "发往 B 的所有 COMMIT 丢失");
        row("drop COMMIT to B", "丢失发往 B 的 COMMIT");  // so an event says that one was lost
        row("hold any from C times 3", "C 发出的接下来 3 条报文被扣住");
        row("delay 2s COMMIT from T to B", "T 发往 B 的所有 COMMIT 迟到 2 秒");
        row("drop YES from A to T for T.1.7 always", "A 发往 T 的所有 YES 丢失（仅限支付 T.1.7）");
        row("cut T and A", "T 与 A 之间的链路切断");
        row("cut T to A", "从 T 到 A 的链路切断");
        row("fault begins: drop COMMIT to B always", "故障开始：发往 B 的所有 COMMIT 丢失");
        row("add fault: drop COMMIT to B always", "添加故障：发往 B 的所有 COMMIT 丢失");
        row("line 3: Betrag: \"12x\" is not an amount such as 120.00", "第 3 行：Betrag：“12x”不是像 120.00 这样的金额");
        row("line 1: the file is a PDF document, not text; save it as CSV in the program that made it, and import that", "第 1 行：该文件是PDF 文档，不是文本；请在生成它的程序中另存为 CSV，再导入");
        row("it is done already; somebody was first: Mara delivered it 0.4 s before you", "已经完成；有人更早：Mara 比您早 0.4 秒送达");
        row("no branch of the payment is in doubt; there is nothing to force; somebody was first: Ana resolved it to COMMIT 12.0 s before you",
            "该支付没有存疑的分支；无可强制；有人更早：Ana 比您早 12.0 秒将其强制为 COMMIT");
        row("Hafenbank", "Hafenbank");
    }
    void sentences_are_said_whole() {
        QFETCH(QString, english);
        QFETCH(QString, chinese);
        QCOMPARE(localized(english), chinese);
        console::shell::speak(Language::English);
        QCOMPARE(localized(english), english);
    }

    // The reason stands in the column beside it.
    void payments_that_were_turned_away_are_said_without_their_reason() {
        for (const std::uint64_t payments : {1, 11})
            QCOMPARE(console::log::kindText(view::rejected_at(base::NodeId::of("T"), payments, "T was down", 1)),
                     QStringLiteral("拒收 %1 笔支付").arg(payments));
    }

    void random_lives_of_a_cluster_say_nothing_that_is_not_known() {
        std::size_t heard = 0;
        for (const auto& protocol : commit::protocols()) {
            if (!protocol.payments) continue;
            for (std::uint64_t seed = 1; seed <= 12; ++seed) {
                simulation::SeedOptions options;
                options.protocol = std::string(protocol.name);
                options.keep_trace = true;
                const auto life = simulation::run_seed(seed, options);
                view::View view;
                for (const auto& event : life.trace) {
                    if (!ownWords(event.kind)) hear(events::title(event));
                    view.fold(event);
                    if (const auto t = view.find(event.xid)) {
                        hear(t->last_event);
                        hear(t->reason);
                    }
                    ++heard;
                }
            }
        }
        QVERIFY(heard > 10'000);
        QVERIFY2(m_left.isEmpty(), qPrintable(QStringLiteral("\n%1\nAdd the sentence to resources/i18n/said_zh_CN.ts: see resources/docs/internals/translations.md").arg(m_left.values().mid(0, 60).join(u'\n'))));
    }
};

INDOUBT_TEST(FeedSaidTest);
#include "feed_said_test.moc"
