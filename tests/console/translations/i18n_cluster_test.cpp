// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Message ids reach the console through gRPC, and those in the logs survive a restart.
#include "console/support/english_left.h"
#include "events/notes.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "shell/startup/language.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class I18nClusterTest : public QObject {
    Q_OBJECT

    // Returns the text as the console shows it, or nothing if it is not wholly in Chinese.
    static QString chinese(const Text& text) {
        QString shown = console::feed::localized(text);
        if (shown != QString::fromStdString(text.english()) && tests::englishLeft(shown).isEmpty()) return shown;
        qWarning("not in Chinese: \"%s\"", qUtf8Printable(shown));
        return {};
    }

    // Waits for the newest audit entry of that kind.
    static std::optional<view::GivenOrder> audited(tests::LiveCluster& cluster, events::NoteKind kind, const std::string& actor) {
        std::optional<view::GivenOrder> found;
        const auto look = [&] {
            const auto list = cluster.client().orders({.filter = "by:" + actor});
            if (!list) return false;
            const auto entry = std::ranges::find(list->orders, kind, [](const view::GivenOrder& order) { return order.facts.kind; });
            if (entry != list->orders.end()) found = *entry;
            return found.has_value();
        };
        return QTest::qWaitFor(look, tests::wait_limit_ms) ? found : std::nullopt;
    }

  private slots:
    void init() { console::shell::speak(console::shell::Language::Chinese); }
    void cleanup() { console::shell::speak(console::shell::Language::English); }

    void reasons_and_errors_arrive_in_chinese_also_after_a_restart() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        const auto aborted = cluster.client().submit(tests::story_payment("INV-1", 900'000'000), std::nullopt, client::Wait::applied);
        QVERIFY(aborted.ok());
        QCOMPARE(aborted->outcome, events::Outcome::abort);
        const QString abortReason = chinese(aborted->text);
        QVERIFY2(abortReason.contains(QStringLiteral("9000000.00 EUR")), qPrintable(abortReason));
        QVERIFY(cluster.until(
            aborted->xid, [](const view::Transaction& payment) { return payment.ended; }, 30'000));
        const QString storedReason = chinese(cluster.show(aborted->xid)->reason);
        QVERIFY(!storedReason.isEmpty());

        // The user types what is also the pattern of a message.
        const std::string typed = "insufficient funds";
        QVERIFY(!chinese(base::term(typed)).isEmpty());
        const auto order = [&](client::Action action, const std::string& key) {
            return cluster.client().order({aborted->xid, action, std::nullopt, "Ana", typed, "T-1", key});
        };
        QVERIFY(order(client::Action::note, "note-1").ok());
        const auto rejected = order(client::Action::force_commit, "force-1");
        QVERIFY(!rejected.ok());
        const QString error = chinese(rejected.error().message);
        QVERIFY(!error.isEmpty());

        for (const bool restarted : {false, true}) {
            if (restarted) {
                cluster.stop();
                QVERIFY(cluster.start().ok());
            }
            QVERIFY(cluster.until(
                aborted->xid, [](const view::Transaction& payment) { return !payment.reason.empty(); }, 30'000));
            QCOMPARE(chinese(cluster.show(aborted->xid)->reason), storedReason);
            const auto rejection = audited(cluster, events::NoteKind::rejection, "Ana");
            QVERIFY(rejection);
            QCOMPARE(console::feed::localized(rejection->action), QStringLiteral("被拒绝：强制 COMMIT"));
            QCOMPARE(console::feed::reasonText(rejection->facts, rejection->reason), error);
            const auto remark = audited(cluster, events::NoteKind::remark, "Ana");
            QVERIFY(remark);
            QCOMPARE(console::feed::reasonText(remark->facts, remark->reason), QString::fromStdString(typed));
        }
    }

    void the_permissions_of_a_new_user_are_audited_in_chinese() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        view::UserChange change;
        change.person = {"Ben", true, true};
        change.actor = "Ana";
        change.idempotency_key = "add-1";
        QVERIFY(cluster.client().change_users(change).ok());
        const auto added = audited(cluster, events::NoteKind::action, "Ana");
        QVERIFY(added);
        QVERIFY(chinese(added->action).contains(QStringLiteral("Ben")));
    }
};

INDOUBT_TEST(I18nClusterTest);
#include "i18n_cluster_test.moc"
