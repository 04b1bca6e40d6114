// SPDX-License-Identifier: GPL-3.0-or-later
// Texts that the backend composes are shown in Chinese, and what a user typed is shown as it was typed.
#include <QMap>
#include <QTemporaryFile>

#include "base/duration_text.h"
#include "console/support/broken_life.h"
#include "console/support/english_left.h"
#include "engine/commit/machine.h"
#include "events/notes.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "payments/files/payment_file.h"
#include "places/log/facts.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "verify/checks/check.h"
#include "verify/simulation/seed.h"
#include "view/advice/remedy.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/view.h"

using namespace indoubt;
using console::feed::localized;
using console::shell::Language;

class I18nMessagesTest : public QObject {
    Q_OBJECT

    QMap<QString, QString> m_untranslated;  // The English words that remain, and a text that has them.

    // cleanup() fails if the text keeps English words other than those that a user typed.
    void expectChinese(const Text& text, const QStringList& typed = {}) {
        QString rest = localized(text);
        for (const QString& words : typed) rest.remove(words);
        if (const QString words = tests::englishLeft(rest).join(u' '); !words.isEmpty()) m_untranslated.insert(words, localized(text));
    }

    static events::Event eventOf(events::OperatorNote order, const Text& text = {}) {
        events::Note note;
        note.text = text;
        note.order = std::make_shared<const events::OperatorNote>(std::move(order));
        events::Event event;
        event.kind = events::EventKind::order;
        event.payload = std::make_shared<const events::Note>(std::move(note));
        return event;
    }

  private slots:
    void init() { console::shell::speak(Language::Chinese); }
    void cleanup() {
        console::shell::speak(Language::English);
        const QStringList texts = std::exchange(m_untranslated, {}).values();
        QVERIFY2(texts.isEmpty(), qPrintable(u'\n' + texts.mid(0, 60).join(u'\n')));
    }

    void the_parts_of_notes_are_translated() {
        using namespace console::feed;
        const Text reading = msg("%1 % of %2 payments were aborted within %3", 63, 412, base::duration_text(300'000'000'000));
        const auto fired = events::note_of(events::Alert{"Spät", 1'700'000'000'000'000'000, true, reading, "is:refused"});
        expectChinese(fired.action);
        expectChinese(fired.reason, {QStringLiteral("is:refused")});
        QCOMPARE(actorText(fired.facts, fired.actor), QStringLiteral("告警规则 Spät"));

        const auto expired = events::with_facts({}, {.kind = events::NoteKind::expiry, .expiry = {1, msg("%1 came back", "T")}});
        QCOMPARE(actorText(expired.facts, expired.actor), QStringLiteral("集群"));
        QCOMPARE(reasonText(expired.facts, expired.reason), QStringLiteral("T 已恢复"));

        const auto request = events::with_facts({}, {.kind = events::NoteKind::request, .request = {.branch = base::NodeId::of("A")}});
        QCOMPARE(localized(request.action), QStringLiteral("申请在 A 强制 ROLLBACK"));
    }

    void the_console_rewords_a_suspension_and_a_node_that_is_down() {
        using namespace console::feed;
        const Text pause = msg("pause node %1", "B"), down = msg("%1 down after start %2", "T", 3);
        const auto rejected = events::with_facts({}, {.kind = events::NoteKind::rejection, .rejection = {.action = pause}});
        QCOMPARE(localized(pause), QStringLiteral("挂起节点 B"));
        QCOMPARE(localized(down), QStringLiteral("T 宕机"));
        console::shell::speak(Language::English);
        QCOMPARE(localized(rejected.action), QStringLiteral("rejected: suspend node B"));
        QCOMPARE(localized(base::join({msg("%1 prepared", "A"), down})), QStringLiteral("A prepared, T down"));
    }

    void names_and_reasons_that_equal_a_pattern_stay_as_typed() {
        QVERIFY(localized(base::term("claim")) != QLatin1String("claim"));
        const auto claim =
            events::with_facts({"claim", {}, {}, {}, {}}, {.kind = events::NoteKind::claim, .comment = base::verbatim("timeout")});
        QCOMPARE(console::log::titleText(eventOf(claim)), QStringLiteral("认领，操作者 claim：timeout"));
        QCOMPARE(console::log::kindText(eventOf(claim)), QStringLiteral("认领"));
        QCOMPARE(console::feed::reasonText("timeout"), QStringLiteral("timeout"));
    }

    void a_fixed_reason_of_the_console_is_translated_unless_it_is_a_remark() {
        const Text reason = base::verbatim(console::feed::reason::asked_at_desk);
        const auto retry =
            events::with_facts({"Ana", {}, {}, base::term("retry"), {}}, {.kind = events::NoteKind::action, .comment = reason});
        QCOMPARE(console::log::titleText(eventOf(retry)), QStringLiteral("重试，操作者 Ana：从处置台重试"));
        const auto remark = events::as_given(events::with_facts({}, {.kind = events::NoteKind::remark, .comment = reason}));
        QCOMPARE(console::feed::reasonText(remark.facts, remark.reason), QStringLiteral("asked again from the Desk"));
    }

    void only_the_default_names_of_nodes_are_translated() {
        QCOMPARE(localized(events::stored_name("Coordinator")), QStringLiteral("协调者"));
        QCOMPARE(localized(events::stored_name("Manager 2")), QStringLiteral("协调者 2"));
        QCOMPARE(localized(events::stored_name("check")), QStringLiteral("check"));
        QCOMPARE(localized(events::stored_name("test")), QStringLiteral("test"));
        QCOMPARE(localized(events::stored_name("Local sandbox")), QStringLiteral("本地沙箱"));
        for (const char* environment : {"sandbox", "drill", "test", "production"}) expectChinese(base::term(environment));
    }

    void the_stage_of_an_answer_is_translated() {
        for (const auto& [stage, chinese] : {std::pair{"decided", "已决定"}, std::pair{"applied", "已应用"}}) {
            events::Note note;
            note.text = base::verbatim(stage);
            if (note.text == "applied") note.topic = events::NoteTopic::applied;
            events::Event event;
            event.kind = events::EventKind::answer;
            event.payload = std::make_shared<const events::Note>(std::move(note));
            QCOMPARE(console::log::detailText(event, nullptr), QString::fromUtf8(chinese));
        }
    }

    void the_event_column_does_not_repeat_the_details_of_an_order() {
        events::OperatorNote order;
        order.action = msg("add fault: %1", base::fault_rule("cut T and A"));
        QCOMPARE(console::log::kindText(eventOf(order, order.action)), QStringLiteral("操作"));
    }

    void the_timeline_names_the_node_that_crashed_first() {
        QCOMPARE(localized(msg("%2 %1", "T", msg("crash"))), QStringLiteral("T 崩溃"));
    }

    void fault_rules_are_shown_as_sentences_data() {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("chinese");
        const auto row = [](const char* rule, const char* chinese) {
            QTest::newRow(rule) << QString::fromUtf8(rule) << QString::fromUtf8(chinese);
        };
        row("crash after force COMMIT at T", "T 在 COMMIT 写盘后崩溃");
        row("crash before force HEURISTIC COMMIT at T", "T 在 HEURISTIC COMMIT 写盘前崩溃");
        row("crash after send COMMIT 1 of 3 at T", "T 在发送第 1 条 COMMIT 后崩溃");
        row("crash before receive any at B", "B 在任一消息到达时崩溃");
        row("drop COMMIT from T to B", "T 发往 B 的下一条 COMMIT 被丢弃");
        row("drop COMMIT to B", "发往 B 的下一条 COMMIT 被丢弃");
        row("drop COMMIT to B always", "发往 B 的所有 COMMIT 被丢弃");
        row("hold any from C times 3", "C 发出的接下来 3 条消息被暂扣");
        row("delay 2s COMMIT from T to B", "T 发往 B 的所有 COMMIT 延迟 2 秒");
        row("drop YES from A to T for T.1.7 always", "A 发往 T 的所有 YES 被丢弃（仅限支付 T.1.7）");
        row("cut T and A", "T 与 A 之间的链路中断");
        row("cut T to A", "从 T 到 A 的链路中断");
    }
    void fault_rules_are_shown_as_sentences() {
        QFETCH(QString, rule);
        QFETCH(QString, chinese);
        const Text action = msg("add fault: %1", base::fault_rule(rule.toStdString()));
        QCOMPARE(localized(action), QStringLiteral("注入故障：") + chinese);
        console::shell::speak(Language::English);
        QCOMPARE(localized(action), QStringLiteral("add fault: ") + rule);
    }

    void errors_in_a_payment_file_are_translated() {
        QTemporaryFile file;
        QVERIFY(file.open() && file.write("%PDF-1.7\n") > 0 && file.flush());
        const auto read = workload::read_payment_file(file.fileName().toStdString());
        QVERIFY(!read.ok());
        QVERIFY(localized(read.error().message).contains(QStringLiteral("PDF 文档")));
        expectChinese(read.error().message);
    }

    // The reason is shown in the column beside it.
    void rejected_payments_are_listed_without_their_reason() {
        for (const std::uint64_t payments : {1, 11})
            QCOMPARE(console::log::kindText(view::rejected_at(base::NodeId::of("T"), payments, msg("%1 was down", "T"), 1)),
                     QStringLiteral("拒绝了 %1 笔支付").arg(payments));
    }

    void a_broken_invariant_says_why_in_chinese() {
        for (const char* protocol :
             {"x-premature-end", "x-majority-2pc", "x-pc-unforced-collecting", "x-unfenced-backup", "x-quorum-commit-3pc"}) {
            const auto life = tests::broken_life(protocol);
            QVERIFY(!life.trace.empty());
            int broken = 0;
            for (const auto& result : checks::check_all(life.trace, {})) {
                if (result.holds) continue;
                ++broken;
                expectChinese(result.why);
            }
            QVERIFY(broken > 0);
        }
    }

    void every_ground_of_the_advice_is_translated() {
        const auto T = base::NodeId::of("T"), B = base::NodeId::of("B"), C = base::NodeId::of("C");
        for (int ground = 0; ground <= static_cast<int>(commit::Ground::only_store_knows); ++ground)
            for (int verdict = 0; verdict < commit::verdict_kinds; ++verdict)
                for (const std::uint64_t lsn : {0, 14})
                    for (const auto& nodes : {std::vector{B}, std::vector{B, C}}) {
                        commit::Advice advice;
                        advice.ground = static_cast<commit::Ground>(ground);
                        advice.verdict = static_cast<commit::Verdict>(verdict);
                        advice.node = T;
                        advice.lsn = lsn;
                        advice.rests_on = advice.would_settle = nodes;
                        const bool open = lsn == 0 && advice.ground != commit::Ground::one_way_left;
                        advice.toward = open ? events::Outcome::none : events::Outcome::commit;
                        expectChinese(advice::reason_of(advice, true));
                        expectChinese(advice::settled_by(advice));
                    }
    }

    void every_cause_is_translated() {
        using Kind = view::Cause::Kind;
        for (auto kind = Kind::node_down; kind < Kind::rule; kind = static_cast<Kind>(static_cast<int>(kind) + 1))
            for (const bool repaired : {false, true})
                for (const bool over : {false, true})
                    for (const bool other : {false, true}) {
                        view::Cause cause;
                        cause.kind = kind;
                        cause.node = base::NodeId::of("T");
                        if (kind == Kind::cut_link) cause.peer = base::NodeId::of("B");
                        cause.bidirectional = cause.late = cause.in_time = other;
                        cause.repaired_hlc = repaired || over ? 17 : 0;
                        cause.leaves_hlc = over ? 18 : 0;
                        QVERIFY(!view::text({}, cause).empty());
                        expectChinese(view::text({}, cause));
                    }
    }

    void simulated_runs_leave_no_english() {
        const QStringList typed{QStringLiteral("the customer is waiting"), QStringLiteral("the forced outcome contradicts the decision"),
                                QStringLiteral("cancelled at the customer's request"), QStringLiteral("ana"), QStringLiteral("ben")};
        // The simulator explains these events in words that only developers read.
        using Kind = events::EventKind;
        const QList<Kind> simulated{Kind::crash, Kind::suspend, Kind::resume, Kind::fault_on};
        std::size_t checked = 0;
        for (const auto& protocol : commit::protocols()) {
            if (!protocol.payments) continue;
            for (std::uint64_t seed = 1; seed <= 12; ++seed) {
                simulation::SeedOptions options;
                options.protocol = std::string(protocol.name);
                options.keep_trace = true;
                const auto run = simulation::run_seed(seed, options);
                view::View view;
                for (const auto& event : run.trace) {
                    if (!simulated.contains(event.kind)) expectChinese(events::title(event), typed);
                    view.fold(event);
                    if (const auto payment = view.find(event.xid)) {
                        expectChinese(payment->last_event, typed);
                        expectChinese(payment->reason, typed);
                    }
                    ++checked;
                }
            }
        }
        QVERIFY(checked > 10'000);
    }
};

INDOUBT_TEST(I18nMessagesTest);
#include "i18n_messages_test.moc"
