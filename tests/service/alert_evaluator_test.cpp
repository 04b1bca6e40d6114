// SPDX-License-Identifier: GPL-3.0-or-later
// Alert notifications must be delivered even while the cluster is failing.
#include "service/alerts/alert_evaluator.h"

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <future>

#include "events/alert_names.h"
#include "service/alert_host.h"
#include "storage/read_model/actions.h"
#include "support/test_main.h"
#include "view/fold/causes/rejections.h"

using namespace indoubt;
using namespace std::chrono_literals;
using operators::AlertEvaluator;
using tests::AlertHost;
using tests::Mailbox;

namespace {

const events::OperatorNote by_mara{"Mara", "it is a test", "", "", "", 0};
constexpr int patience = 30'000;

base::Result<rules::Rule> count_more_than(AlertEvaluator& evaluator, const std::string& name, int count) {
    return evaluator.set({name, "", "count>" + std::to_string(count), 300, {rules::ChannelKind::mail}}, by_mara);
}

bool mails_go(AlertEvaluator& evaluator) {
    return evaluator.set(rules::ChannelsChange{{}, std::vector<std::string>{"ops@example.org"}}, by_mara).ok();
}

// The fake host's hub does not see its records, so a reading cannot tell that it lacks one.
bool history_has_an_alert(AlertHost& host, bool resolved = false) {
    bool found = false;
    auto reading = host.history().read(operators::PaymentHistory::Needs::actions);
    const auto take = [&](const events::Event& event) {
        const auto alert = events::alert_of(*event.record()->order);
        found = found || !resolved || (alert && !alert->firing);
        return true;
    };
    return reading && reading->file() && read_model::scan_actions(*reading->file(), {.topic = read_model::ActionTopic::alert}, take).ok() &&
           found;
}

class SteppedAlertHost : public tests::OnFakeClock<AlertHost> {
  public:
    using OnFakeClock::OnFakeClock;
    // Runs one evaluation, and sends the notifications that it causes.
    void evaluate() {
        until_folded();
        advance(500ms);
    }
};

// The records of a scheduled payment that could not begin in time.
std::vector<events::Event> expired_scheduled_payment(const std::string& key, std::int64_t now_ns) {
    std::vector<events::Event> list;
    for (const auto end : {events::ParkedEnd::none, events::ParkedEnd::expired}) {
        auto record = std::make_shared<events::Record>();
        record->kind = end == events::ParkedEnd::none ? events::RecordKind::scheduled : events::RecordKind::scheduled_over;
        record->idempotency_key = key;
        record->at_ns = now_ns;
        if (end == events::ParkedEnd::none) record->payment = tests::transfer(key, "A", "A-1", "B", "B-1", 100);
        record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", "2023-11-04", end, {}});
        events::Event& event = list.emplace_back();
        event.node = base::NodeId::of("T");
        event.kind = events::EventKind::append;
        event.lsn = list.size();
        event.payload = events::RecordPtr(std::move(record));
    }
    return list;
}

// Accepts the connection and never answers.
class SilentServer {
  public:
    SilentServer() {
        sockaddr_in place{};
        place.sin_family = AF_INET;
        place.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof place;
        if (::bind(m_socket, reinterpret_cast<sockaddr*>(&place), size) == 0 && ::listen(m_socket, 8) == 0 &&
            ::getsockname(m_socket, reinterpret_cast<sockaddr*>(&place), &size) == 0)
            m_port = ntohs(place.sin_port);
    }
    ~SilentServer() { ::close(m_socket); }
    std::string address() const { return "http://127.0.0.1:" + std::to_string(m_port) + "/hook"; }
    int take() const { return ::accept(m_socket, nullptr, nullptr); }

  private:
    const int m_socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int m_port = 0;
};

}  // namespace

class AlertEvaluatorTest : public QObject {
    Q_OBJECT
  private slots:
    void a_rule_fires_once_at_the_next_evaluation() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(evaluator.set({"one", "", "count>0", 300, {}}, by_mara).ok());
        host.pay(1);
        host.until_folded();
        host.advance(500ms - 1ns);
        QCOMPARE(host.written().mid(1), QStringList{});
        host.advance(1ns);
        QCOMPARE(host.written().mid(1), QStringList{"T alert: rule one"});
        host.advance(10s);
        QCOMPARE(host.written().mid(1), QStringList{"T alert: rule one"});
    }

    void failed_scheduled_payments_are_reported_every_two_seconds_until_acknowledged() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        tests::FollowedHistory history(host);
        AlertEvaluator evaluator(host);
        const QString alert = "T alert: rule " + QString::fromStdString(events::schedule_alert_rule);
        host.feed(expired_scheduled_payment("RENT", host.now_ns()));
        host.advance(500ms - 1ns);
        QCOMPARE(host.written(), QStringList{});
        host.advance(1ns);
        QCOMPARE(host.written(), QStringList{alert});
        host.feed(expired_scheduled_payment("WAGES", host.now_ns()));
        host.advance(2s - 1ns);
        QCOMPARE(host.written(), QStringList{alert});
        host.advance(1ns);
        QCOMPARE(host.written(), (QStringList{alert, alert}));
        QVERIFY(evaluator.remove(events::schedule_alert_rule, by_mara).ok());
        host.advance(10s);
        QCOMPARE(host.written().size(), 4);  // with the acknowledgement and the end of the alert
        QCOMPARE(evaluator.remove(events::schedule_alert_rule, by_mara).error().code, base::ErrorCode::not_found);
    }

    void an_acknowledged_failure_does_not_fire_again_after_a_restart() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        tests::FollowedHistory history(host);
        const auto pass_ten_seconds = [&] {
            for (int step = 0; step < 20; ++step) {
                host.evaluate();
                history.catch_up();
            }
        };
        {
            AlertEvaluator evaluator(host);
            host.feed(expired_scheduled_payment("RENT", host.now_ns()));
            host.evaluate();
            QVERIFY(evaluator.remove(events::schedule_alert_rule, by_mara).ok());
            pass_ten_seconds();
        }
        // The history runs on a real thread, so it can appear to lag behind the fake clock.
        const auto written = [&host] {
            QStringList records = host.written();
            records.removeAll("T alert: rule history-lag.cluster");
            return records;
        };
        const QStringList before = written();
        QCOMPARE(before.size(), 3);  // The alert, its acknowledgement and its end.
        QTRY_VERIFY(history_has_an_alert(host, true));
        history.catch_up();
        AlertEvaluator restarted(host);
        pass_ten_seconds();
        QCOMPARE(written().join(';'), before.join(';'));
        host.feed(expired_scheduled_payment("WAGES", host.now_ns()));
        host.evaluate();
        QCOMPARE(written().mid(3), QStringList{before.first()});
    }

    void rules_fire_while_the_history_is_rebuilt_and_earlier_alerts_resume_afterwards() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        const auto since_ns = [](AlertEvaluator& evaluator, std::size_t rule) { return evaluator.list()->rules.at(rule).since_ns; };
        std::int64_t first_since_ns = 0;
        {
            AlertEvaluator evaluator(host);
            QVERIFY(evaluator.set({"a", "ref:INV-1", "count>0", 10, {}}, by_mara).ok());
            QVERIFY(evaluator.set({"b", "ref:INV-2", "count>0", 10, {}}, by_mara).ok());
            host.pay(1);
            host.evaluate();
            first_since_ns = since_ns(evaluator, 0);
            QVERIFY(first_since_ns != 0);
        }
        AlertEvaluator evaluator(host);
        host.pay(2);
        host.evaluate();
        const std::int64_t second_since_ns = since_ns(evaluator, 1);
        QVERIFY(second_since_ns != 0);
        QCOMPARE(since_ns(evaluator, 0), std::int64_t{0});
        const tests::FollowedHistory history(host);
        QTRY_COMPARE_WITH_TIMEOUT((host.evaluate(), since_ns(evaluator, 0)), first_since_ns, patience);
        QCOMPARE(since_ns(evaluator, 1), second_since_ns);
    }

    void every_alert_is_sent_while_all_nodes_are_down() {
        const QTemporaryDir directory;
        const Mailbox mailbox;
        SteppedAlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(mails_go(evaluator) && count_more_than(evaluator, "one", 0).ok() && count_more_than(evaluator, "two", 1).ok());
        const auto orders = host.written().size();
        host.set_all_down(true);
        host.pay(1);
        host.evaluate();
        QCOMPARE(mailbox.subjects(), QStringList{"Indoubt: one"});
        host.pay(2);
        host.evaluate();
        QCOMPARE(mailbox.subjects(), (QStringList{"Indoubt: one", "Indoubt: two"}));
        QCOMPARE(host.written().size(), orders);
        host.set_all_down(false);
        host.evaluate();
        QCOMPARE(host.written().mid(orders), (QStringList{"T alert: rule one", "T alert: rule two"}));
        QCOMPARE(mailbox.subjects().size(), 2);
    }

    void a_critical_alert_is_repeated_until_it_is_acknowledged() {
        const QTemporaryDir directory;
        const Mailbox mailbox;
        SteppedAlertHost host(directory.path());
        QFile book(directory.filePath("rules.json"));
        const auto writeBook = [&book](const std::vector<rules::Acknowledgement>& acknowledgements) {
            const auto rule = [](const char* name, rules::Severity severity) {
                return rules::Rule{name, "", "count>0", 86'400, {rules::ChannelKind::mail}, severity};
            };
            const rules::Book rules{
                {rule("grave", rules::Severity::critical), rule("mild", rules::Severity::warning), rule("seen", rules::Severity::critical)},
                {.webhook = {}, .mail = {"ops@example.org"}},
                {},
                acknowledgements};
            return book.open(QIODevice::WriteOnly) && book.setPermissions(QFile::ReadOwner | QFile::WriteOwner) &&
                   book.write(rules::written(rules).c_str()) > 0 && book.flush();
        };
        QVERIFY(writeBook({{"rule.seen", host.now_ns() + 60'000'000'000, "Mara", {}}, {"rule.grave", 1, "Mara", "of an earlier alert"}}));
        const AlertEvaluator evaluator(host);
        host.evaluate();
        host.pay(1);
        host.evaluate();
        QCOMPARE(mailbox.subjects().size(), 3);
        host.advance(14min);
        QCOMPARE(mailbox.subjects().size(), 3);
        host.advance(2min);
        QCOMPARE(mailbox.subjects().mid(3), QStringList{"Indoubt: grave (still firing)"});
    }

    void unaccepted_payments_fire_as_rejected_even_for_a_rule_added_later() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        const auto refusals = [&](const char* name) { return evaluator.set({name, "", "refused>20%", 300, {}}, by_mara).ok(); };
        QVERIFY(refusals("first"));
        host.feed({view::rejected_at(base::NodeId::of("T"), 30, "T was down", 0)});
        host.pass(3'000'000'000);
        host.evaluate();
        QVERIFY(host.written().contains("T alert: rule first"));
        QCOMPARE(evaluator.totals().refused, std::uint64_t{30});
        QCOMPARE(evaluator.totals().turned_away, std::uint64_t{30});
        QVERIFY(refusals("later"));
        host.pass(3'000'000'000);
        host.evaluate();
        QVERIFY(host.written().contains("T alert: rule later"));
    }

    void a_filtered_rule_is_matched_against_rejected_payments() {
        const QTemporaryDir directory;
        SteppedAlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        const auto refusals = [&](const char* name, const char* filter) {
            return evaluator.set({name, filter, "refused>20%", 300, {}}, by_mara).ok();
        };
        QVERIFY(refusals("first", "party:mara") && refusals("others", "party:yusuf"));
        for (int i = 0; i < 30; ++i) {
            auto payment = std::make_shared<events::Payment>();
            payment->debtor.name = "Mara Lindholm";
            host.hub().turn_away(view::rejected_payment(std::move(payment), {}, base::NodeId::of("T"), "T was down", host.now_ns()));
        }
        host.pass(3'000'000'000);
        host.evaluate();
        QVERIFY(host.written().contains("T alert: rule first"));
        QVERIFY(refusals("later", "party:mara"));
        host.pass(3'000'000'000);
        host.evaluate();
        QVERIFY(host.written().contains("T alert: rule later"));
        QVERIFY(!host.written().contains("T alert: rule others"));
    }

    void a_pending_notification_is_sent_once_after_a_restart() {
        const QTemporaryDir directory;
        Mailbox mailbox;
        AlertHost host(directory.path());
        tests::FollowedHistory history(host);
        mailbox.close();
        {
            AlertEvaluator evaluator(host);
            QVERIFY(mails_go(evaluator) && count_more_than(evaluator, "one", 0).ok());
            host.pay(1);
            QTRY_VERIFY_WITH_TIMEOUT(host.written().contains("T alert: rule one"), patience);
            QTRY_VERIFY_WITH_TIMEOUT(!evaluator.list()->trouble.empty(), patience);
        }
        QVERIFY(mailbox.subjects().isEmpty());
        QTRY_VERIFY_WITH_TIMEOUT(history_has_an_alert(host), patience);
        mailbox.open();
        {
            AlertEvaluator evaluator(host);
            QTRY_COMPARE_WITH_TIMEOUT(mailbox.subjects(), QStringList{"Indoubt: one"}, patience);
            QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(directory.filePath("alerts.json")), patience);
        }
        AlertEvaluator evaluator(host);
        QTRY_VERIFY_WITH_TIMEOUT(evaluator.list()->rules.at(0).since_ns != 0, patience);
        QVERIFY(count_more_than(evaluator, "two", 0).ok());
        host.pay(2);
        QTRY_COMPARE_WITH_TIMEOUT(mailbox.subjects(), (QStringList{"Indoubt: one", "Indoubt: two"}), patience);
    }

    void on_a_stalled_disk_an_alert_goes_to_the_next_node_but_an_action_does_not() {
        const QTemporaryDir directory;
        AlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        host.hang("T");
        QVERIFY(count_more_than(evaluator, "one", 0).ok());
        QCOMPARE(host.written().size(), 1);
        QVERIFY(host.written().at(0).startsWith("T set rule"));
        host.pay(1);
        QTRY_COMPARE_WITH_TIMEOUT(host.written().mid(1), (QStringList{"T alert: rule one", "A alert: rule one"}), patience);
    }

    void a_repaired_file_is_reloaded_without_a_request() {
        const QTemporaryDir directory;
        const Mailbox mailbox;
        AlertHost host(directory.path());
        {
            AlertEvaluator evaluator(host);
            QVERIFY(mails_go(evaluator) && count_more_than(evaluator, "one", 0).ok());
        }
        const QString path = directory.filePath("rules.json"), whole = directory.filePath("whole");
        QVERIFY(QFile::rename(path, whole));
        QFile broken(path);
        QVERIFY(broken.open(QIODevice::WriteOnly) && broken.write("{") == 1);
        broken.close();
        QVERIFY(broken.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
        AlertEvaluator evaluator(host);
        QVERIFY(!evaluator.unreadable().empty());
        QVERIFY(QFile::remove(path) && QFile::rename(whole, path));
        QTRY_VERIFY_WITH_TIMEOUT(evaluator.unreadable().empty(), patience);
        host.pay(1);
        QTRY_COMPARE_WITH_TIMEOUT(mailbox.subjects(), QStringList{"Indoubt: one"}, patience);
    }

    void shutdown_does_not_wait_for_a_webhook() {
        const QTemporaryDir directory;
        const SilentServer server;
        AlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(evaluator.set(rules::ChannelsChange{server.address()}, by_mara).ok());
        auto notified = std::async(std::launch::async, [&] { return evaluator.test(rules::ChannelKind::webhook, "Mara"); });
        const int call = server.take();
        evaluator.stop();
        const auto answer = notified.get();
        ::close(call);
        QVERIFY(!answer.ok());
        QCOMPARE(answer.error().message, std::string("webhook: the cluster is stopping"));
    }

    void a_copy_notifies_nobody_until_its_channels_are_enabled() {
        const QTemporaryDir directory;
        const Mailbox mailbox;
        SteppedAlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(mails_go(evaluator) && count_more_than(evaluator, "one", 0).ok());
        QVERIFY(evaluator.set(rules::ChannelsChange{{}, {}, true}, by_mara).ok());
        host.pay(1);
        host.evaluate();
        QVERIFY(host.written().contains("T alert: rule one"));
        const auto test = evaluator.test(rules::ChannelKind::mail, "Mara");
        QVERIFY(!test.ok() && test.error().message.find("restored from a backup") != std::string::npos);
        host.advance(1min);
        QVERIFY(evaluator.list()->channels.off && mailbox.subjects().isEmpty());
        QVERIFY(evaluator.set(rules::ChannelsChange{{}, {}, false}, by_mara).ok());
        host.evaluate();
        QCOMPARE(mailbox.subjects(), QStringList{"Indoubt: one"});
    }

    void changing_one_address_keeps_the_other() {
        const QTemporaryDir directory;
        AlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(mails_go(evaluator));
        const auto kept = evaluator.set(rules::ChannelsChange{"https://mara:word@hooks.example.org/T1/secret"}, by_mara);
        QVERIFY(kept.ok());
        QCOMPARE(kept->mail, std::vector<std::string>{"ops@example.org"});
        QCOMPARE(host.written(), (QStringList{"T set where alerts go: mail = ops@example.org: Mara",
                                              "T set where alerts go: webhook = https://hooks.example.org/...: Mara"}));
    }

    void the_audit_log_has_the_whole_rule_and_no_rejected_change() {
        const QTemporaryDir directory;
        AlertHost host(directory.path());
        AlertEvaluator evaluator(host);
        QVERIFY(evaluator.set({"many refusals", "party:mara", "refused>20%", 600, {rules::ChannelKind::mail}}, by_mara).ok());
        QCOMPARE(host.written(), QStringList{"T set rule \"many refusals\": refused>20% within 600 s, payments: party:mara, ways: window, "
                                             "mail: Mara"});
        for (std::size_t i = 1; i < rules::rules_max; ++i) QVERIFY(count_more_than(evaluator, "rule " + std::to_string(i), 1000).ok());
        const auto written = host.written().size();
        QVERIFY(!count_more_than(evaluator, "one too many", 1000).ok());
        QCOMPARE(host.written().size(), written);
    }
};

INDOUBT_TEST(AlertEvaluatorTest);
#include "alert_evaluator_test.moc"
