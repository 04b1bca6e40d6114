// SPDX-License-Identifier: GPL-3.0-or-later
// The adapter against a real gRPC server whose replies the test chooses byte by byte.
// ctest: timeout=600
#include "accounts/remote/remote_accounts.h"

#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/server.h>

#include <QTemporaryDir>
#include <condition_variable>
#include <deque>
#include <set>

#include "base/utf8.h"
#include "indoubt/v1/accounts_service.pb.h"
#include "net/security/authority.h"
#include "net/transport/channel.h"
#include "support/test_main.h"

namespace indoubt {
namespace {

using Method = ports::AccountsMethod;
using events::Outcome;
using events::Refusal;
using namespace std::string_literals;

const adapter::BranchIds ids{7, base::NodeId::of("B")};
constexpr std::int64_t never_ms = 3'600'000;
base::Xid xid(std::uint64_t number) { return {base::NodeId::of("T"), 1, number, ids.cluster}; }

template <class T>
class Inbox {
  public:
    void put(T value) {
        const std::lock_guard lock(m_mutex);
        m_values.push_back(std::move(value));
        m_changed.notify_all();
    }
    T take() {
        std::unique_lock lock(m_mutex);
        if (!m_changed.wait_for(lock, std::chrono::minutes(2), [this] { return !m_values.empty(); })) qFatal("nothing has arrived");
        T value = std::move(m_values.front());
        m_values.pop_front();
        return value;
    }

  private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<T> m_values;
};

struct Request {
    std::string method, bytes;
};
struct Reply {
    std::string bytes = {};
    grpc::Status status = {};
};

// A method without a scripted reply hangs.
class ScriptedService : public grpc::CallbackGenericService {
  public:
    explicit ScriptedService(int wanted_port = 0, const std::optional<security::TlsFiles>& tls = {}, bool mutual = false) {
        grpc::ServerBuilder builder;
        const std::string local = "127.0.0.1:" + std::to_string(wanted_port);
        (tls ? transport::listen_on(builder, local, &port, *tls, mutual) : transport::listen_on(builder, local, &port)).value();
        script("Recover", {});
        m_server = builder.RegisterCallbackGenericService(this).BuildAndStart();
    }
    ~ScriptedService() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    void script(const std::string& method, Reply reply) {
        const std::lock_guard lock(m_mutex);
        m_replies[method] = std::move(reply);
    }
    std::string address(const std::string& host = "127.0.0.1") const { return "grpc://" + host + ":" + std::to_string(port); }

    int port = 0;
    Inbox<Request> requests;

  private:
    struct Reactor : grpc::ServerGenericBidiReactor {
        Reactor(ScriptedService& owner, std::string name) : service(owner), method(std::move(name)) { StartRead(&buffer); }
        void OnReadDone(bool ok) override {
            grpc::Slice bytes;
            if (!ok || !buffer.DumpToSingleSlice(&bytes).ok()) return;
            const std::lock_guard lock(service.m_mutex);
            service.requests.put({method, {bytes.begin(), bytes.end()}});
            const auto reply = service.m_replies.find(method);
            if (reply == service.m_replies.end() || finished.exchange(true)) return;
            bytes = grpc::Slice(reply->second.bytes);
            buffer = grpc::ByteBuffer(&bytes, 1);
            StartWriteAndFinish(&buffer, {}, reply->second.status);
        }
        void OnCancel() override {
            if (!finished.exchange(true)) Finish(grpc::Status::CANCELLED);
        }
        void OnDone() override { delete this; }

        ScriptedService& service;
        std::string method;
        grpc::ByteBuffer buffer;
        std::atomic<bool> finished = false;
    };
    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
        return new Reactor(*this, context->method().substr("/indoubt.v1.Accounts/"s.size()));
    }

    std::mutex m_mutex;
    std::map<std::string, Reply> m_replies;
    std::unique_ptr<grpc::Server> m_server;
};

struct Client {
    explicit Client(const std::string& address, std::int64_t call_timeout_ms = never_ms, std::int64_t lock_timeout_ms = never_ms)
        : accounts(remote::open({address, ids, lock_timeout_ms, call_timeout_ms, [this](auto answer) { answers.put(std::move(answer)); },
                                 [this](auto wait) { waits.put(std::move(wait)); }})
                       .value()) {}

    void send(Method method, std::uint64_t number = 1) { accounts->call({method, xid(number), payment, {xid(1), xid(2)}}); }
    ports::AccountsAnswer ask(Method method, std::uint64_t number = 1) {
        send(method, number);
        return answers.take();
    }

    std::shared_ptr<events::Payment> payment = std::make_shared<events::Payment>();
    Inbox<ports::AccountsAnswer> answers;
    Inbox<ports::AccountsWait> waits;
    std::unique_ptr<ports::Accounts> accounts;
};

bool connects(const std::string& address) { return !Client(address).ask(Method::recover).failed; }
bool mentions(const Text& text, std::string_view part) { return text.find(part) != std::string::npos; }

Reply listing(const std::vector<std::string>& prepared, const std::vector<std::pair<int, int>>& ended) {
    v1::RecoverReply reply;
    for (const std::string& id : prepared) reply.add_prepared(id);
    for (const auto& [number, outcome] : ended) {
        auto* entry = reply.add_ended();
        entry->set_branch_id(ids.id(xid(static_cast<std::uint64_t>(number))));
        entry->set_outcome(static_cast<v1::BranchOutcome>(outcome));
    }
    return {reply.SerializeAsString()};
}

}  // namespace

class RemoteAccountsTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    std::string file(const std::string& name) const { return m_directory.path().toStdString() + "/" + name; }
    // This reaches the test's own server, but the adapter does not classify it as loopback.
    const std::string m_other_host = "[::ffff:127.0.0.1]";

  private slots:
    void initTestCase() {
        const std::int64_t now = security::system_time_ns(), day = 86'400'000'000'000;
        for (const std::string name : {"own", "system"}) {
            const security::Authority authority{file(name + " ca.pem"), file(name + ".key")};
            QVERIFY(authority.create(name, now - day, now + 2 * day));
            QVERIFY(authority.issue("service", {{"127.0.0.1", "::ffff:127.0.0.1"}, now - day, now + day}, file(name + ".pem")));
        }
        qputenv("GRPC_DEFAULT_SSL_ROOTS_FILE_PATH", file("system ca.pem").c_str());
    }

    void addresses_are_checked_without_repeating_a_password() {
        for (const char* good : {"grpc://localhost:1", "grpc://[::1]:65535/", "grpc://bank.example:443?ca=/a@b&cert=/c&key=/d"})
            QVERIFY2(remote::check_address(good), good);
        for (const char* bad :
             {"", "grpc://", "grpc://host", "grpc://host:0", "grpc://host:65536", "grpc://host:1/path", "http://host:1",
              "grpc://me:secret@host:1", "grpc://me:secret?@host:1", "grpc://host:1?password=secret", "grpc://host:1?key=secret",
              "grpc://host:1?key=/k", "grpc://host:1?ca=", "grpc://host:1?ca=/a&ca=/b", "grpc://host:1?ca=/a\n"}) {
            const auto checked = remote::check_address(bad);
            QVERIFY2(!checked && !mentions(checked.error().message, "secret"), bad);
        }
    }

    void prepare_carries_exact_signed_legs() {
        ScriptedService service;
        service.script("Prepare", {"\x08\x01"});
        Client client(service.address());
        const base::Amount amount{(std::int64_t{1} << 62) - 1, base::Currency::of("JPY")};
        for (int kind = 1; kind <= events::leg_kinds; ++kind)
            client.payment->legs.push_back({ids.node, static_cast<events::LegKind>(kind), "o'hara", amount, "BANKDEFF", kind == 2});
        client.payment->refs.reference = "发票 1";
        const auto answer = client.ask(Method::prepare);
        QVERIFY(!answer.failed && answer.refusal == Refusal::none && answer.xid == xid(1));

        v1::PrepareRequest request;
        QVERIFY(request.ParseFromString(service.requests.take().bytes));
        QCOMPARE(request.branch_id(), ids.id(xid(1)));
        QCOMPARE(request.payment().reference(), "发票 1"s);
        QCOMPARE(request.legs_size(), 6);
        int index = 0;
        for (const int sign : {-1, 1, 1, 0, -1, 1}) {
            const v1::BranchLeg& leg = request.legs(index++);
            QCOMPARE(leg.amount_minor(), sign * amount.minor);
            QCOMPARE(leg.checked_minor(), sign == 0 ? amount.minor : 0);
            QVERIFY(leg.kind() == index && leg.exempt() == (index == 2));
            QCOMPARE(leg.account() + leg.bank() + leg.currency(), "o'haraBANKDEFFJPY"s);
        }
    }

    void each_reason_is_a_different_refusal() {
        ScriptedService service;
        Client client(service.address());
        std::set<Refusal> seen{Refusal::none};
        for (int reason = 1; reason <= v1::PrepareReply::Reason_MAX; ++reason) {
            service.script("Prepare", {"\x08\x02\x10"s + static_cast<char>(reason)});
            const auto answer = client.ask(Method::prepare);
            QVERIFY(!answer.failed && !answer.text.empty() && seen.insert(answer.refusal).second);
        }
    }

    void nonsense_is_a_failure_and_is_not_retried() {
        ScriptedService service;
        Client client(service.address());
        const auto fails = [&](Method method, const std::string& name, const Reply& reply) {
            service.script(name, reply);
            const auto answer = client.ask(method);
            return answer.failed && answer.method == method && !answer.text.empty() && service.requests.take().method == name;
        };
        for (const Reply& reply : std::vector<Reply>{{},
                                                     {"\x08\x03"},
                                                     {"\x08\x01\xff"},
                                                     {"<html>"},
                                                     {std::string(5 << 20, '\x08')},
                                                     {"\x08\x01", {grpc::UNAVAILABLE, "retry"}},
                                                     {"\x08\x01", {grpc::INTERNAL, ""}}}) {
            QVERIFY(fails(Method::prepare, "Prepare", reply));
            QVERIFY(fails(Method::commit, "Commit", reply));
            QVERIFY(fails(Method::abort, "Abort", reply));
        }
        // A YES with a reason, a NO without one, and a NO with an undefined one.
        for (const char* vote : {"\x08\x01\x10\x02", "\x08\x02", "\x08\x02\x10\x63"}) QVERIFY(fails(Method::prepare, "Prepare", {vote}));
        for (const Reply& reply :
             {Reply{"\xff"}, listing({}, {{1, 0}}), listing({}, {{1, 1}, {1, 2}}), listing({ids.id(xid(1))}, {{1, 2}})})
            QVERIFY(fails(Method::recover, "Recover", reply));
    }

    void texts_are_bounded_and_cannot_control_a_terminal() {
        ScriptedService service;
        Client client(service.address());
        std::string text = "closed\x1b[2J\n";
        for (int i = 0; i < 400; ++i) text += "账";
        v1::PrepareReply vote;
        vote.set_vote(v1::PrepareReply::VOTE_NO);
        vote.set_reason(v1::PrepareReply::REASON_DECLINED);
        vote.set_text(text);
        for (const Reply& reply : {Reply{vote.SerializeAsString()}, Reply{"", {grpc::INTERNAL, "\xff" + text}}}) {
            service.script("Prepare", reply);
            const Text shown = client.ask(Method::prepare).text;
            QVERIFY(mentions(shown, "closed") && !mentions(shown, "\x1b") && !mentions(shown, "\n"));
            QVERIFY(shown.size() < 400 && base::valid_utf8(shown.english()));
        }
    }

    void recover_keeps_only_this_participants_branches() {
        ScriptedService service;
        const std::string other_node = adapter::BranchIds{7, base::NodeId::of("C")}.id(xid(5));
        const std::string other_cluster = ids.id({base::NodeId::of("T"), 1, 6, 8});
        service.script("Recover", listing({ids.id(xid(3)), ids.id(xid(3)), other_node, other_cluster, "", "x"}, {{1, 1}, {2, 2}, {4, 1}}));
        const std::vector<ports::AccountsBranch> expected{{xid(1), Outcome::commit}, {xid(2), Outcome::abort}, {xid(3)}};
        QVERIFY(Client(service.address()).ask(Method::recover).branches == expected);
    }

    // The destructor must then cancel calls whose deadline is an hour away.
    void hanging_prepares_are_bounded_and_do_not_block_other_calls() {
        ScriptedService service;
        service.script("Commit", {"\x08\x02"});
        service.script("Abort", {"\x08\x01"});
        Client client(service.address(), never_ms, 1);
        for (std::uint64_t i = 1; i <= remote::calls_in_flight_max; ++i) client.send(Method::prepare, i);
        for (std::uint64_t i = 1; i <= remote::calls_in_flight_max; ++i) {
            QCOMPARE(service.requests.take().method, "Prepare"s);
            QVERIFY(client.waits.take().xid == xid(i));
        }
        QVERIFY(client.ask(Method::prepare, 100).refusal == Refusal::too_many_waiters);
        QVERIFY(client.ask(Method::commit, 101).outcome == Outcome::abort);
        QCOMPARE(service.requests.take().method, "Commit"s);
        QVERIFY(client.ask(Method::abort, 102).outcome == Outcome::commit);
        for (std::uint64_t i = 0; i < 500; ++i) client.send(Method::abort, 200 + i);
        for (int i = 0; i < 500; ++i) QVERIFY(!client.answers.take().failed);
        QVERIFY(!client.ask(Method::recover).failed);
    }

    void every_call_to_a_hanging_service_times_out_once() {
        const ScriptedService service;
        Client client(service.address(), 300);
        for (std::uint64_t i = 1; i <= 300; ++i) client.send(static_cast<Method>(i % 3), i);
        for (std::set<base::Xid> seen; seen.size() < 300;) {
            const auto answer = client.answers.take();
            QVERIFY(answer.failed && seen.insert(answer.xid).second);
            QVERIFY2(mentions(answer.text, "within 300 ms"), answer.text.c_str());
        }
        QVERIFY(client.ask(Method::recover).method == Method::recover);
    }

    void it_opens_while_the_service_is_down_and_reconnects() {
        std::optional<ScriptedService> service(std::in_place);
        const int port = service->port;
        const std::string address = service->address("localhost");
        service.reset();
        Client client(address);
        for (int round = 0; round < 2; ++round) {
            QVERIFY(client.ask(Method::recover).failed);
            service.emplace(port);
            QTRY_VERIFY_WITH_TIMEOUT(!client.ask(Method::recover).failed, 120'000);
            service.reset();
        }
    }

    void a_proxy_in_the_environment_is_ignored() {
        const ScriptedService service, not_a_proxy;
        qunsetenv("no_proxy");
        qputenv("grpc_proxy", "http://127.0.0.1:" + QByteArray::number(not_a_proxy.port));
        QVERIFY(connects(service.address()));
        qunsetenv("grpc_proxy");
    }

    void beyond_loopback_there_is_no_plaintext() {
        QVERIFY(connects(ScriptedService(0, {{file("system ca.pem"), file("system.pem")}}).address(m_other_host)));
        QVERIFY(!connects(ScriptedService(0, {{file("own ca.pem"), file("own.pem")}}).address(m_other_host)));
        QVERIFY(!connects(ScriptedService().address(m_other_host)));
    }

    void the_server_needs_the_right_issuer_and_name() {
        const ScriptedService service(0, {{file("own ca.pem"), file("own.pem")}});
        QVERIFY(connects(service.address() + "?ca=" + file("own%20ca.pem")));
        QVERIFY(!connects(service.address() + "?ca=" + file("system ca.pem")));
        QVERIFY(!connects(service.address("localhost") + "?ca=" + file("own ca.pem")));
        QVERIFY(!connects(service.address()));
    }

    void a_client_certificate_is_presented() {
        const ScriptedService service(0, {{file("system ca.pem"), file("system.pem")}}, true);
        QVERIFY(connects(service.address() + "?cert=" + file("system.pem")));
        QVERIFY(!connects(service.address() + "?cert=" + file("own.pem")));
        QVERIFY(!connects(service.address() + "?ca=" + file("system ca.pem")));
    }

    void unusable_files_are_named() {
        const ScriptedService service;
        const auto problem = [&](const std::string& query) {
            return remote::open({service.address() + query, ids, 1, 1, {}, {}}).error().message;
        };
        QVERIFY(mentions(problem("?ca=" + file("missing.pem")), "missing.pem"));
        QVERIFY(mentions(problem("?cert=" + file("own.pem") + "&key=" + file("system.key")), "does not match"));
    }
};

INDOUBT_TEST(RemoteAccountsTest);

}  // namespace indoubt

#include "remote_accounts_test.moc"
