// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/server.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/resource.h>

#include <algorithm>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/post.hpp>
#include <thread>

#include "base/text.h"
#include "base/turn.h"
#include "net/http/connection.h"
#include "net/security/host_port.h"

namespace indoubt::http {
namespace {

using asio::ip::tcp;

constexpr std::size_t worker_threads = 4;
constexpr std::size_t refused_at_once_max = 32;  // Further connections wait in the kernel's queue.
constexpr int handlers_per_turn_max = 256;
constexpr std::chrono::milliseconds accept_pause{10};

// Raises the soft limit on descriptors, which is often only 1,024. Under a low hard limit, the logs and gRPC keep a reserve.
std::size_t affordable_connections(std::size_t wanted) {
    constexpr rlim_t reserve = 512, usual = 1024;
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return wanted;
    const rlimit raised{std::clamp<rlim_t>(usual + wanted, limit.rlim_cur, limit.rlim_max), limit.rlim_max};
    if (::setrlimit(RLIMIT_NOFILE, &raised) == 0) limit = raised;
    return std::min<rlim_t>(wanted, std::max(limit.rlim_cur / 8, limit.rlim_cur - std::min(limit.rlim_cur, reserve)));
}

class LoopServer final : public Server {
  public:
    explicit LoopServer(Site site) : m_site(std::move(site)) { m_site.dispatcher = std::make_shared<Dispatcher>(m_loop, m_workers); }
    ~LoopServer() override {
        asio::post(m_loop, [this] {
            m_site.dispatcher->close();
            boost::system::error_code ignored;
            std::ignore = m_acceptor.close(ignored);
            while (!m_site.connections.empty()) (*m_site.connections.begin())->close();
        });
        if (m_thread.joinable()) m_thread.join();
    }

    base::Result<> listen_at(security::HostPort place) {
        boost::system::error_code error;
        const auto addresses = tcp::resolver(m_loop).resolve(security::listening_interface(place.host), std::to_string(place.port),
                                                             tcp::resolver::passive, error);
        if (std::none_of(addresses.begin(), addresses.end(), [this](const auto& one) { return listens_at(one.endpoint()); }))
            return base::failed_precondition(
                msg("%1: cannot listen on %2; the address may be in use", m_site.options.option, place.text()));
        place.port = m_acceptor.local_endpoint(error).port();
        m_url = (m_site.tls ? "https://" : "http://") + place.text();
        accept();
        m_thread = std::thread([this] { run(); });
        return base::Ok{};
    }

    const std::string& url() const override { return m_url; }

  private:
    bool listens_at(const tcp::endpoint& address) {
        boost::system::error_code error, ignored;
        std::ignore = m_acceptor.close(ignored);
        if (m_acceptor.open(address.protocol(), error); error) return false;
        ::fcntl(m_acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
        std::ignore = m_acceptor.set_option(tcp::acceptor::reuse_address(true), ignored);
        if (address.address().is_v6()) std::ignore = m_acceptor.set_option(asio::ip::v6_only(false), ignored);
        if (m_acceptor.bind(address, error); !error) std::ignore = m_acceptor.listen(tcp::acceptor::max_listen_connections, error);
        return !error;
    }

    void accept() {
        if (!m_acceptor.is_open()) return;
        if (m_site.connections.size() - m_site.admitted >= refused_at_once_max) return accept_later();
        m_acceptor.async_accept([this](boost::system::error_code error, tcp::socket socket) {
            if (!m_acceptor.is_open()) return;
            if (error) return accept_later();
            std::make_shared<Connection>(m_site, std::move(socket))->start();
            accept();
        });
    }

    void accept_later() {
        m_pause.expires_after(accept_pause);
        m_pause.async_wait([this](boost::system::error_code) { accept(); });
    }

    // The requests that are ready together share one turn, and so wake the coordinator once.
    void run() {
        ::pthread_setname_np(::pthread_self(), "http");
        for (base::Turn turn; m_loop.run_one() > 0; turn.end()) {
            int handlers = 1;
            while (handlers < handlers_per_turn_max && m_loop.poll_one() > 0) ++handlers;
        }
    }

    Site m_site;
    asio::io_context m_loop{1};
    asio::thread_pool m_workers{worker_threads};
    tcp::acceptor m_acceptor{m_loop};
    asio::steady_timer m_pause{m_loop};
    std::string m_url;
    std::thread m_thread;
};

base::Result<> load_identity(asio::ssl::context& tls, const std::string& file, const std::string& option) {
    SSL_CTX_set_min_proto_version(tls.native_handle(), TLS1_2_VERSION);
    SSL_CTX_set_default_passwd_cb(tls.native_handle(), [](char*, int, int, void*) { return 0; });  // The default prompts on the terminal.
    boost::system::error_code error;
    if (tls.use_certificate_chain_file(file, error); !error) std::ignore = tls.use_private_key_file(file, asio::ssl::context::pem, error);
    if (error) return base::invalid_argument(msg("%1-tls: cannot read a private key and its certificate from %2", option, file));
    return base::Ok{};
}

}  // namespace

base::Result<std::unique_ptr<Server>> Server::start(const std::string& listen, const std::string& identity_file, Handlers handlers,
                                                    const ServerOptions& options) {
    const std::string& option = options.option;
    // HostPort knows only real ports.
    const bool any_port = listen.ends_with(":0");
    auto place = security::HostPort::parse(any_port ? listen.substr(0, listen.size() - 1) + "1" : listen);
    if (!place) return base::invalid_argument(msg("%1: %2", option, place.error().message));
    if (any_port) place->port = 0;
    if (options.requires_tls && identity_file.empty() && !security::is_loopback(place->host))
        return base::invalid_argument(msg("%1: %2 is not a loopback address, so it needs --%1-tls", option, place->host));
    Site site{std::move(handlers), options, std::nullopt};
    site.options.connections = affordable_connections(options.connections);
    try {
        if (!identity_file.empty())
            if (auto loaded = load_identity(site.tls.emplace(asio::ssl::context::tls_server), identity_file, option); !loaded)
                return loaded.error();
        auto server = std::make_unique<LoopServer>(std::move(site));
        if (const auto listening = server->listen_at(*place); !listening) return listening.error();
        return {std::move(server)};
    } catch (const std::exception& error) {  // Asio throws if no descriptor or thread is left.
        return base::unavailable(msg("%1: %2", option, error.what()));
    }
}

}  // namespace indoubt::http
