// SPDX-License-Identifier: GPL-3.0-or-later
// Tests each notification channel against a local endpoint: a server on loopback, a script named sendmail, or a private message bus.
// Nothing else is contacted.
#include <arpa/inet.h>
#include <httplib.h>
#include <sys/socket.h>
#include <systemd/sd-bus.h>
#include <unistd.h>

#include <QDateTime>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QProcess>
#include <QTemporaryDir>
#include <atomic>
#include <thread>

#include "alerts/channels/notifier.h"
#include "service/alerts/metrics_endpoint.h"
#include "support/fake_clock.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace std::chrono_literals;

namespace {

channels::Message alert(const std::string& rule = "many refusals") {
    return {{rule, 1'700'000'000'000'000'000, true, "25 % of 40 payments were aborted within 5 min", "party:\"<b> & Söhne\""},
            "Local sandbox",
            false};
}

// Answers every POST with the next status and records the request.
class Hook {
  public:
    explicit Hook(std::vector<int> statuses, const std::string& retry_after = {}) : m_statuses(std::move(statuses)) {
        m_server.Post("/hook", [this, retry_after](const httplib::Request& request, httplib::Response& response) {
            std::lock_guard lock(m_mutex);
            response.status = m_statuses[std::min(m_bodies.size(), m_statuses.size() - 1)];
            if (!retry_after.empty()) response.set_header("Retry-After", retry_after);
            m_bodies.push_back(request.body);
        });
        m_port = m_server.bind_to_any_port("127.0.0.1");
        m_thread = std::thread([this] { m_server.listen_after_bind(); });
    }
    ~Hook() {
        m_server.stop();
        m_thread.join();
    }
    std::string address() const { return "http://127.0.0.1:" + std::to_string(m_port) + "/hook"; }
    std::vector<std::string> bodies() {
        std::lock_guard lock(m_mutex);
        return m_bodies;
    }

  private:
    httplib::Server m_server;
    int m_port = 0;
    std::mutex m_mutex;
    const std::vector<int> m_statuses;
    std::vector<std::string> m_bodies;
    std::thread m_thread;
};

// A private message bus with a notification service.
class Desktop {
  public:
    explicit Desktop(const QString& directory) {
        m_daemon.start("dbus-daemon",
                       {"--session", "--nofork", "--nopidfile", "--address=unix:path=" + directory + "/bus", "--print-address"});
        m_up = m_daemon.waitForStarted() && m_daemon.waitForReadyRead(indoubt::tests::wait_limit_ms);
        if (!m_up) return;
        qputenv("DBUS_SESSION_BUS_ADDRESS", m_daemon.readLine().trimmed());
        m_thread = std::thread([this] { serve(); });
        while (!m_serves) std::this_thread::yield();
    }
    ~Desktop() {
        m_stops = true;
        if (m_thread.joinable()) m_thread.join();
        m_daemon.kill();
        m_daemon.waitForFinished();
    }
    bool up() const { return m_up; }
    std::string title, body;

  private:
    static int notify(sd_bus_message* call, void* self, sd_bus_error*) {
        const char *program = nullptr, *icon = nullptr, *title = nullptr, *body = nullptr;
        std::uint32_t replaces = 0;
        if (sd_bus_message_read(call, "susss", &program, &replaces, &icon, &title, &body) < 0) return -EINVAL;
        static_cast<Desktop*>(self)->title = title;
        static_cast<Desktop*>(self)->body = body;
        return sd_bus_reply_method_return(call, "u", 1U);
    }
    void serve() {
        static const sd_bus_vtable methods[] = {SD_BUS_VTABLE_START(0),
                                                SD_BUS_METHOD("Notify", "susssasa{sv}i", "u", &Desktop::notify, SD_BUS_VTABLE_UNPRIVILEGED),
                                                SD_BUS_VTABLE_END};
        sd_bus* bus = nullptr;
        sd_bus_open_user(&bus);
        sd_bus_add_object_vtable(bus, nullptr, "/org/freedesktop/Notifications", "org.freedesktop.Notifications", methods, this);
        sd_bus_request_name(bus, "org.freedesktop.Notifications", 0);
        m_serves = true;
        while (!m_stops)
            if (sd_bus_process(bus, nullptr) == 0) sd_bus_wait(bus, 20'000);
        sd_bus_close_unref(bus);
    }
    QProcess m_daemon;
    bool m_up = false;
    std::atomic<bool> m_serves{false}, m_stops{false};
    std::thread m_thread;
};

}  // namespace

class ChannelsTest : public QObject {
    Q_OBJECT
    const std::atomic<bool> m_go_on{false};
    QTemporaryDir m_directory;
    const QByteArray m_path = qgetenv("PATH");

    // Puts a sendmail script first in PATH. It records its input and its arguments.
    void make_sendmail(const char* script) {
        QFile file(m_directory.filePath("sendmail"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(script);
        file.close();
        QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        qputenv("PATH", m_directory.path().toUtf8() + ":" + m_path);
        qputenv("MAIL_FILE", m_directory.filePath("mail").toUtf8());
    }
    QByteArray mail() const {
        QFile file(m_directory.filePath("mail"));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

  private slots:
    void cleanup() { qputenv("PATH", m_path); }

    void a_webhook_gets_the_alert_as_json() {
        Hook hook({204});
        const auto sent = channels::post(hook.address(), channels::as_json(alert()), m_go_on).result;
        QVERIFY2(sent.ok(), sent.ok() ? "" : sent.error().message.c_str());
        const auto json = QJsonDocument::fromJson(QByteArray::fromStdString(hook.bodies().at(0))).object();
        QCOMPARE(json.value("kind").toString(), QString("alert"));
        QCOMPARE(json.value("rule").toString(), QString("many refusals"));
        QCOMPARE(json.value("since").toString(), QString("2023-11-14T22:13:20Z"));
        QCOMPARE(json.value("filter").toString(), QString("party:\"<b> & Söhne\""));
        QVERIFY(json.value("rings").toBool() && !json.value("test").toBool(true));
    }

    // The network itself may be the problem, and for longer than a few attempts take.
    void a_webhook_that_fails_is_retried_with_growing_pauses_until_the_alert_arrives() {
        Hook hook({500, 503, 500, 500, 500, 200});
        tests::FakeClock clock;
        int arrived = 0;
        channels::Notifier notifier(clock, [&](const events::Alert&, rules::ChannelKind) { ++arrived; });
        notifier.use({hook.address(), {}});
        notifier.dispatch(alert(), {rules::ChannelKind::webhook});
        std::size_t attempts = 1;
        for (const auto pause : {2s, 8s, 32s, 128s, 300s}) {
            clock.advance(pause - 1ns);
            QCOMPARE(hook.bodies().size(), attempts);
            QCOMPARE(arrived, 0);
            clock.advance(1ns);
            QCOMPARE(hook.bodies().size(), ++attempts);
        }
        clock.advance(24h);
        QCOMPARE(arrived, 1);
        QCOMPARE(hook.bodies().size(), std::size_t{6});
        QCOMPARE(notifier.trouble(), std::string());
    }

    void retry_after_delays_the_requests_of_all_rules() {
        const auto date = [](int offset_s) {
            return QLocale::c()
                .toString(QDateTime::currentDateTimeUtc().addSecs(offset_s), "ddd, dd MMM yyyy HH:mm:ss 'GMT'")
                .toStdString();
        };
        struct Case {
            std::string header;
            std::chrono::seconds earliest, latest;
        };
        for (const auto& [header, earliest, latest] :
             {Case{date(1800), 1500s, 1801s}, Case{"600", 600s, 600s}, Case{"99999999999999", 1h, 1h}}) {
            Hook hook({429, 200}, header);
            tests::FakeClock clock;
            channels::Notifier notifier(clock);
            notifier.use({hook.address(), {}});
            notifier.dispatch(alert(), {rules::ChannelKind::webhook});
            clock.advance();
            notifier.dispatch(alert("another"), {rules::ChannelKind::webhook});
            notifier.use({hook.address(), {"ops@example.org"}});
            clock.advance(earliest - 1ns);
            QVERIFY2(hook.bodies().size() == 1, header.c_str());
            QVERIFY(notifier.trouble().find("429 and asked for a retry after") != std::string::npos);
            clock.advance(latest - earliest + 1ns);
            QVERIFY2(hook.bodies().size() == 3, header.c_str());
        }
        for (const std::string& header : std::vector<std::string>{date(-60), "0", "-5", "soon"}) {
            Hook hook({503}, header);
            QVERIFY2(channels::post(hook.address(), "{}", m_go_on).retry_after == 0s, header.c_str());
        }
    }

    void retry_after_does_not_apply_to_a_new_url() {
        Hook busy({429}, "600"), good({200});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({busy.address(), {}});
        notifier.dispatch(alert(), {rules::ChannelKind::webhook});
        clock.advance();
        notifier.use({good.address(), {}});
        clock.advance();
        QCOMPARE(good.bodies().size(), std::size_t{1});
    }

    void only_alertmanager_gets_an_alert_every_minute_until_it_resolves() {
        Hook hook({200});
        tests::FakeClock clock;
        int arrived = 0;
        channels::Notifier notifier(clock, [&](const events::Alert&, rules::ChannelKind) { ++arrived; });
        notifier.use({hook.address(), {}});
        notifier.dispatch(alert(), {rules::ChannelKind::webhook});
        notifier.resume(alert("from before a restart"), {rules::ChannelKind::webhook});
        notifier.resume(alert("mail only"), {rules::ChannelKind::mail});
        clock.advance(1h);
        QCOMPARE(hook.bodies().size(), std::size_t{1});
        notifier.use({hook.address(), {}, false, rules::WebhookFormat::alertmanager});
        clock.advance(3min);
        QCOMPARE(hook.bodies().size(), std::size_t{1 + 2 * 4});
        QCOMPARE(arrived, 1);
        channels::Message resolved = alert();
        resolved.alert.firing = false;
        notifier.dispatch(resolved, {rules::ChannelKind::webhook});
        clock.advance(3min);
        QCOMPARE(hook.bodies().size(), std::size_t{9 + 1 + 3});
        notifier.use({hook.address(), {}, false, rules::WebhookFormat::slack});
        clock.advance(1h);
        QCOMPARE(hook.bodies().size(), std::size_t{13});
    }

    void alertmanager_resolves_an_alert_by_the_labels_with_which_it_fired() {
        Hook hook({200});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({hook.address(), {}, false, rules::WebhookFormat::alertmanager});
        const auto send = [&](rules::Severity severity, bool firing) {
            channels::Message message = alert();
            message.severity = severity;
            message.alert.firing = firing;
            notifier.dispatch(message, {rules::ChannelKind::webhook});
            clock.advance();
            QStringList states;
            const QJsonArray alerts = QJsonDocument::fromJson(QByteArray::fromStdString(hook.bodies().back())).array();
            for (qsizetype i = 0; i < alerts.size(); ++i) {
                const QJsonValue one = alerts.at(i);
                const bool ended = QDateTime::fromString(one["endsAt"].toString(), Qt::ISODate) <= QDateTime::currentDateTimeUtc();
                states << one["labels"]["severity"].toString() + (ended ? " resolved" : " firing");
            }
            return states.join(", ");
        };
        QCOMPARE(send(rules::Severity::warning, true), QString("warning firing"));
        QCOMPARE(send(rules::Severity::critical, true), QString("warning resolved, critical firing"));
        QCOMPARE(send(rules::Severity::warning, false), QString("critical resolved"));
    }

    void pending_alerts_are_sent_once_the_address_is_corrected() {
        Hook bad({500}), good({200});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({bad.address(), {}});
        notifier.dispatch(alert("another"), {rules::ChannelKind::webhook});
        clock.advance();
        QVERIFY(QString::fromStdString(notifier.trouble())
                    .contains("\"another\" was not delivered. webhook: the server returned HTTP status 500"));
        notifier.use({good.address(), {}});
        clock.advance();
        QCOMPARE(good.bodies().size(), std::size_t{1});
        QCOMPARE(bad.bodies().size(), std::size_t{1});
    }

    void only_the_newest_message_of_a_rule_waits() {
        Hook bad({500}), good({200});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({bad.address(), {}});
        notifier.dispatch(alert("gone"), {rules::ChannelKind::webhook});
        notifier.dispatch(alert("over"), {rules::ChannelKind::webhook});
        clock.advance();
        QCOMPARE(bad.bodies().size(), std::size_t{2});
        channels::Message over = alert("over");
        over.alert.firing = false;
        notifier.dispatch(alert("gone"), {});
        notifier.dispatch(over, {rules::ChannelKind::webhook});
        clock.advance();
        QCOMPARE(bad.bodies().size(), std::size_t{3});
        notifier.use({good.address(), {}});
        clock.advance(24h);
        QCOMPARE(good.bodies().size(), std::size_t{1});
        QVERIFY(good.bodies().at(0).find("\"rule\":\"over\",\"rings\":false") != std::string::npos);
    }

    void the_message_that_an_alert_has_resolved_is_eventually_dropped() {
        Hook bad({500});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({bad.address(), {}});
        channels::Message over = alert("over");
        over.alert.firing = false;
        notifier.dispatch(over, {rules::ChannelKind::webhook});
        clock.advance(24h);
        QCOMPARE(bad.bodies().size(), std::size_t{channels::Notifier::tries_when_over});
        notifier.dispatch(alert(), {rules::ChannelKind::webhook});
        clock.advance();
        QVERIFY(bad.bodies().back().find("many refusals") != std::string::npos);
    }

    void errors_are_tracked_per_channel() {
        Hook bad({500}), good({200});
        tests::FakeClock clock;
        channels::Notifier notifier(clock);
        notifier.use({good.address(), {}});
        notifier.dispatch(alert("first"), {rules::ChannelKind::mail});
        notifier.dispatch(alert("second"), {rules::ChannelKind::webhook});
        clock.advance();
        QCOMPARE(good.bodies().size(), std::size_t{1});
        QVERIFY(notifier.trouble().find("mail: no recipient is configured") != std::string::npos);
        notifier.use({bad.address(), {}});
        notifier.dispatch(alert("third"), {rules::ChannelKind::webhook});
        clock.advance();
        QVERIFY(notifier.trouble().find("HTTP status 500") != std::string::npos);
        QVERIFY(notifier.trouble().find("mail: no recipient is configured") != std::string::npos);
    }

    void a_hanging_webhook_does_not_delay_mail() {
        make_sendmail("#!/bin/sh\ncat > \"$MAIL_FILE\"\n");
        QFile::remove(m_directory.filePath("mail"));
        const int silent = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);  // accepts the connection and never replies
        sockaddr_in place{};
        place.sin_family = AF_INET;
        place.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof place;
        QVERIFY(::bind(silent, reinterpret_cast<sockaddr*>(&place), size) == 0 && ::listen(silent, 8) == 0);
        QVERIFY(::getsockname(silent, reinterpret_cast<sockaddr*>(&place), &size) == 0);
        {
            channels::Notifier notifier(base::real_clock());
            notifier.use({"http://127.0.0.1:" + std::to_string(ntohs(place.sin_port)) + "/hook", {"ops@example.org"}});
            notifier.dispatch(alert(), {rules::ChannelKind::webhook, rules::ChannelKind::mail});
            QTRY_VERIFY(mail().contains("ops@example.org"));
        }
        ::close(silent);
    }

    void a_channel_without_an_address_says_how_to_set_one() {
        channels::Notifier notifier(base::real_clock());
        for (const auto channel : {rules::ChannelKind::webhook, rules::ChannelKind::mail}) {
            const auto notified = notifier.test(channel, alert());
            QVERIFY(!notified.ok() && notified.error().message.find("`indoubtctl channel set --") != std::string::npos);
        }
    }

    void a_mail_is_complete_and_user_text_cannot_inject_headers() {
        make_sendmail("#!/bin/sh\n{ echo \"$@\"; cat; } > \"$MAIL_FILE\"\n");
        auto message = alert("Zoë\r\nBcc: all@example.org " + std::string(100, 'x'));
        message.alert.text = "line\n.\nBcc: x";
        const auto sent = channels::mail({"ops@example.org", "night@example.org"}, message, m_go_on);
        QVERIFY2(sent.ok(), sent.ok() ? "" : sent.error().message.c_str());
        const QByteArray all = mail().replace("\r\n", "\n");
        QVERIFY2(all.startsWith("-t -i\nTo: ops@example.org,\n night@example.org\nSubject: =?UTF-8?B?"), all);
        const QByteArray head = all.left(all.indexOf("\n\n")), body = QByteArray::fromBase64(all.mid(head.size()).replace("\n", ""));
        QVERIFY2(!head.contains("Bcc") && head.contains("charset=utf-8"), head);
        QVERIFY2(body.startsWith("line\n.\nBcc: x\nSince: 2023-11-14T22:13:20Z\n") && body.contains("Payments: party:\"<b> & Söhne\""),
                 body);
        QByteArray subject;
        for (const auto& word : head.mid(head.indexOf("=?")).split('\n'))
            if (word.trimmed().startsWith("=?UTF-8?B?")) {
                QVERIFY(word.trimmed().size() <= 75);
                subject += QByteArray::fromBase64(word.trimmed().mid(10).chopped(2));
            }
        QCOMPARE(subject, QByteArray::fromStdString(channels::title(message)));
    }

    void a_mail_program_that_refuses_is_named() {
        make_sendmail("#!/bin/sh\ncat > /dev/null\nexit 75\n");
        const auto sent = channels::mail({"ops@example.org"}, alert(), m_go_on);
        QVERIFY(!sent.ok());
        QVERIFY2(sent.error().message.ends_with("failed with exit code 75"), sent.error().message.c_str());
        make_sendmail("#!/bin/sh\nexec sleep 60\n");  // shutdown does not wait for it
        const std::atomic<bool> stops{true};
        const auto stopped = channels::mail({"ops@example.org"}, alert(), stops);
        QVERIFY(!stopped.ok());
        QCOMPARE(stopped.error().message, std::string("mail: the cluster is stopping"));
    }

    void desktop_notifications_do_not_interpret_markup() {
        const Desktop desktop(m_directory.path());
        if (!desktop.up()) QSKIP("there is no dbus-daemon here");
        const auto sent = channels::notify_desktop(alert());
        QVERIFY2(sent.ok(), sent.ok() ? "" : sent.error().message.c_str());
        QCOMPARE(desktop.title, std::string("Indoubt: many refusals"));
        QVERIFY2(desktop.body.find("party:\"&lt;b&gt; &amp; Söhne\"") != std::string::npos, desktop.body.c_str());
    }

    void without_a_session_bus_the_error_names_the_cause() {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=" + m_directory.path().toUtf8() + "/nothing");
        const auto sent = channels::notify_desktop(alert());
        QVERIFY(!sent.ok());
        QVERIFY2(sent.error().message.find("no session bus") != std::string::npos, sent.error().message.c_str());
    }

    void metrics_need_the_token_and_stay_on_this_machine() {
        const auto accepts = [](std::string_view token) { return token == "secret"; };
        const auto handlers = operators::metrics_handlers(accepts, [] { return std::string("up 1\n"); });
        for (const char* listen : {"0.0.0.0:0", "example.org:80", "127.0.0.1", "127.0.0.1:x", "127.0.0.1:70000", ":0"})
            QVERIFY2(!http::Server::start(listen, {}, handlers).ok(), listen);
        const auto server = http::Server::start("127.0.0.1:0", {}, handlers);
        QVERIFY2(server.ok(), server.ok() ? "" : server.error().message.c_str());
        const std::string& url = (*server)->url();
        QVERIFY(!http::Server::start(url.substr(url.rfind('/') + 1), {}, handlers).ok());  // the port is taken
        httplib::Client client(url);
        for (const char* header : {"", "Bearer", "Bearer ", "Bearer secre", "Bearer secrets", "Basic secret"}) {
            const auto refused = client.Get("/metrics", httplib::Headers{{"Authorization", header}});
            QVERIFY2(refused && refused->status == 401 && refused->body.find("up 1") == std::string::npos, header);
        }
        const auto notified = client.Get("/metrics", httplib::Headers{{"Authorization", "Bearer secret"}});
        QVERIFY(notified && notified->status == 200);
        QCOMPARE(notified->body, std::string("up 1\n"));
    }
};

INDOUBT_TEST(ChannelsTest);
#include "channels_test.moc"
