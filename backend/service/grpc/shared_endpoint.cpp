// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/shared_endpoint.h"

#include <grpcpp/server.h>

#include "base/bounded_read.h"
#include "net/security/authority.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/transport/channel.h"
#include "service/actions/user_actions.h"
#include "service/grpc/forwarder.h"
#include "view/fold/xa.h"

namespace indoubt::operators {
namespace {

constexpr const char* shared_address_file = "address";
constexpr std::size_t sharing_file_bytes_max = 64 << 10;
constexpr std::chrono::nanoseconds shared_certificate_lifetime = std::chrono::days(3650), clock_tolerance = std::chrono::days(1);
constexpr std::chrono::seconds sharing_retry_interval{5};

security::TlsFiles shared_tls(const std::filesystem::path& folder) { return {folder / "ca.pem", folder / "server.pem"}; }

// The key of the CA is deleted, so this is the only certificate that it ever issues.
Result<> create_missing_certificate(const std::filesystem::path& folder) {
    const security::TlsFiles files = shared_tls(folder);
    std::error_code error;
    if (std::filesystem::exists(files.identity_file, error) || error) return base::Ok{};
    if (auto made = security::make_private_directory(folder); !made) return made;
    const std::int64_t now_ns = security::system_time_ns();
    const security::Certificate wanted{
        {rpcs::shared_server_name}, now_ns - clock_tolerance.count(), now_ns + shared_certificate_lifetime.count()};
    const security::Authority authority{files.ca_file, folder / "ca.key"};
    auto done = authority.create("Indoubt cluster CA", wanted.valid_from_ns, wanted.expires_ns + clock_tolerance.count());
    if (done) done = authority.issue("Indoubt cluster", wanted, files.identity_file);
    std::filesystem::remove(authority.key_file, error);
    return done;
}

// The reflection plugin would answer without a token. Without it, those calls are relayed like all others.
class WithoutPlugins final : public grpc::ServerBuilderOption {
  public:
    void UpdateArguments(grpc::ChannelArguments* /*arguments*/) override {}
    void UpdatePlugins(std::vector<std::unique_ptr<grpc::ServerBuilderPlugin>>* plugins) override { plugins->clear(); }
};

}  // namespace

class SharedEndpoint::Relay final : public grpc::CallbackGenericService {
  public:
    explicit Relay(const std::string& local) : m_local(local), m_channel(transport::open_channel(local, transport::Use::calls)) {}
    ~Relay() override {
        if (m_server) m_server->Shutdown(std::chrono::system_clock::now());
    }

    // `before` runs when the address and the certificate have been checked, but before anything is served.
    Result<rpcs::Sharing> listen(const std::string& address, const security::TlsFiles& tls, const std::function<Result<>()>& before) {
        grpc::ServerBuilder builder;
        int port = 0;
        if (auto possible = transport::listen_on(builder, address, &port, tls, false); !possible) return possible.error();
        const auto certificate = base::read_file(tls.ca_file, sharing_file_bytes_max);
        if (!certificate) return certificate.error();
        if (auto ready = before(); !ready) return ready.error();
        builder.SetOption(std::make_unique<WithoutPlugins>()).RegisterCallbackGenericService(this);
        m_server = builder.BuildAndStart();
        if (!m_server) return base::unavailable(msg("the operator service cannot listen on %1", address));
        return rpcs::Sharing{transport::bound_address(address, port), *certificate};
    }

    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
        return relay_call(*context, m_channel, m_local);
    }

  private:
    const std::string m_local;
    const std::shared_ptr<grpc::Channel> m_channel;
    std::unique_ptr<grpc::Server> m_server;
};

SharedEndpoint::SharedEndpoint(Host& host)
    : m_host(host), m_retry(host.clock(), "operator-share", base::PeriodicTask::on_request, [this] {
          if (!state().problem.empty()) resume();
      }) {}

SharedEndpoint::~SharedEndpoint() = default;

std::filesystem::path SharedEndpoint::folder() const { return std::filesystem::path(m_host.facts().data_directory) / "sharing"; }

rpcs::Sharing SharedEndpoint::state() const {
    const std::lock_guard lock(m_state_mutex);
    return m_state;
}

void SharedEndpoint::publish(rpcs::Sharing state) {
    if (!state.problem.empty()) m_retry.wake(sharing_retry_interval);
    const std::lock_guard lock(m_state_mutex);
    m_state = std::move(state);
}

void SharedEndpoint::resume() {
    const std::lock_guard lock(m_change_mutex);
    if (!m_relay && !m_stopped) serve_stored();
}

void SharedEndpoint::serve_stored() {
    const auto file = folder() / shared_address_file;
    if (std::error_code error; !std::filesystem::exists(file, error)) return publish({});
    const auto stored = security::read_private_file(file, sharing_file_bytes_max, security::Holds::settings);
    if (!stored) return publish({.problem = stored.error().message});
    if (stored->empty()) return publish({});
    const auto parsed = security::HostPort::parse(stored->substr(0, stored->find('\n')));
    if (!parsed) return publish({.problem = msg("%1 does not contain an address; share the cluster again", file.string())});
    auto relay = std::make_unique<Relay>(m_host.facts().address);
    const auto served = relay->listen(parsed->text(), shared_tls(folder()), [] { return base::Ok{}; });
    if (served) m_relay = std::move(relay);
    publish(served ? *served : rpcs::Sharing{.address = parsed->text(), .problem = served.error().message});
}

Result<> SharedEndpoint::change(const Requester& by, const std::string& address) {
    const std::lock_guard lock(m_change_mutex);
    if (m_stopped) return cluster_stopping();
    if (address.empty()) return stop_sharing(by);
    if (view::has_databases(m_host.facts().shape)) return base::failed_precondition(msg("a daemon for databases cannot be shared"));
    const auto wanted = security::HostPort::parse(address, rpcs::default_shared_port);
    if (!wanted) return wanted.error();
    const bool is_wildcard = wanted->host.find_first_not_of("0.:") == std::string::npos;
    if (is_wildcard)
        return base::invalid_argument(
            msg("colleagues cannot connect to %1; give this machine's name or one of its IP addresses", wanted->host));
    const auto current = security::HostPort::parse(state().address);
    if (m_relay && current && current->host == wanted->host && (current->port == wanted->port || wanted->port == 0)) return base::Ok{};
    m_relay.reset();  // It may hold the port.
    auto shared = share(by, wanted->text());
    if (!shared) serve_stored();
    return shared;
}

Result<> SharedEndpoint::share(const Requester& by, const std::string& address) {
    if (auto created = create_missing_certificate(folder()); !created) return created;
    auto relay = std::make_unique<Relay>(m_host.facts().address);
    const auto served = relay->listen(address, shared_tls(folder()),
                                      [&] { return log_access_change(m_host, by, msg("%1: %2", msg("share cluster"), address)); });
    if (!served) return served.error();
    if (auto stored = security::write_private_file(folder() / shared_address_file, served->address + '\n'); !stored) return stored;
    m_relay = std::move(relay);
    publish(*served);
    return base::Ok{};
}

// The port is closed first, so that neither a full disk nor an outage of all nodes can keep it open.
Result<> SharedEndpoint::stop_sharing(const Requester& by) {
    if (const auto valid = signed_note_of(by, {}); !valid) return valid.error();
    const bool was_shared = m_relay || !state().problem.empty();
    m_relay.reset();
    publish({});
    const auto file = folder() / shared_address_file;
    std::error_code error;
    if (std::filesystem::exists(file, error) && !security::write_private_file(file, "")) std::filesystem::remove(file, error);
    const Result<> logged = was_shared ? log_access_change(m_host, by, msg("stop sharing")) : base::Ok{};
    if (error) return base::unavailable(msg("sharing has stopped, but resumes at the next start unless you delete %1", file.string()));
    if (!logged) return base::unavailable(msg("sharing has stopped, but the audit log could not record it: %1", logged.error().message));
    return base::Ok{};
}

void SharedEndpoint::stop() {
    m_retry.stop();
    const std::lock_guard lock(m_change_mutex);
    m_stopped = true;
    m_relay.reset();
}

}  // namespace indoubt::operators
