// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/tls_probe.h"

#include <netdb.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "net/security/host_port.h"
#include "net/security/x509.h"

namespace indoubt::security {
namespace {

// A non-blocking socket whose waits end at a deadline or on cancellation.
class ProbeSocket {
  public:
    ProbeSocket(std::chrono::milliseconds timeout, const std::function<bool()>& cancelled)
        : m_deadline(std::chrono::steady_clock::now() + timeout), m_cancelled(cancelled) {}
    ~ProbeSocket() { close(); }
    ProbeSocket(const ProbeSocket&) = delete;
    ProbeSocket& operator=(const ProbeSocket&) = delete;

    // Returns the system's error message, or an empty string.
    std::string connect(const HostPort& server) {
        addrinfo hints{}, *found = nullptr;
        hints.ai_socktype = SOCK_STREAM;
        if (const int code = ::getaddrinfo(server.host.c_str(), std::to_string(server.port).c_str(), &hints, &found))
            return ::gai_strerror(code);
        const x509::Owned<addrinfo, ::freeaddrinfo> addresses(found);
        int error = EHOSTUNREACH;
        for (const addrinfo* address = found; address && error != 0; address = address->ai_next) error = connect(*address);
        return error == 0 ? "" : std::strerror(error);
    }

    // Repeats a TLS operation until it succeeds or fails. Output passes through memory, because OpenSSL's own writes can raise SIGPIPE.
    bool complete(SSL* session, const std::function<int()>& operation) {
        for (;;) {
            const int status = SSL_get_error(session, operation());
            std::array<char, 4096> output{};
            for (int size = 0; (size = BIO_read(SSL_get_wbio(session), output.data(), output.size())) > 0;)
                if (::send(m_descriptor, output.data(), static_cast<std::size_t>(size), MSG_NOSIGNAL) != size) return false;
            if (status != SSL_ERROR_WANT_READ || !wait(POLLIN)) return status == SSL_ERROR_NONE;
        }
    }

    int descriptor() const { return m_descriptor; }
    bool timed_out() const { return m_timed_out; }

  private:
    int connect(const addrinfo& address) {
        close();
        m_descriptor = ::socket(address.ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (m_descriptor < 0 || (::connect(m_descriptor, address.ai_addr, address.ai_addrlen) != 0 && errno != EINPROGRESS)) return errno;
        int error = ETIMEDOUT;
        socklen_t size = sizeof error;
        if (wait(POLLOUT)) ::getsockopt(m_descriptor, SOL_SOCKET, SO_ERROR, &error, &size);
        return error;
    }

    bool wait(short event) {
        pollfd wanted{m_descriptor, event, 0};
        while (std::chrono::steady_clock::now() < m_deadline && !(m_cancelled && m_cancelled()))
            if (::poll(&wanted, 1, 20) > 0) return true;
        m_timed_out = true;
        return false;
    }

    void close() {
        if (m_descriptor >= 0) ::close(m_descriptor);
    }

    const std::chrono::steady_clock::time_point m_deadline;
    const std::function<bool()>& m_cancelled;
    int m_descriptor = -1;
    bool m_timed_out = false;
};

using Session = x509::Owned<SSL, SSL_free>;

// OpenSSL discards a certificate that fails verification, so this keeps its description.
int verify_and_describe(X509_STORE_CTX* context, void* presented) {
    *static_cast<Certificate*>(presented) = x509::describe(X509_STORE_CTX_get0_cert(context));
    return X509_verify_cert(context) == 1 ? 1 : 0;
}

Session make_session(const TlsFiles& files, const std::string& server_name, int descriptor, Certificate& presented) {
    const x509::Owned<SSL_CTX, SSL_CTX_free> context(SSL_CTX_new(TLS_client_method()));
    if (!context || SSL_CTX_load_verify_file(context.get(), files.ca_file.c_str()) != 1) return {};
    if (!files.identity_file.empty() && (SSL_CTX_use_certificate_chain_file(context.get(), files.identity_file.c_str()) != 1 ||
                                         SSL_CTX_use_PrivateKey_file(context.get(), files.identity_file.c_str(), SSL_FILETYPE_PEM) != 1))
        return {};
    constexpr std::array<unsigned char, 3> http2{2, 'h', '2'};
    SSL_CTX_set_alpn_protos(context.get(), http2.data(), http2.size());
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
    SSL_CTX_set_cert_verify_callback(context.get(), verify_and_describe, &presented);
    Session session(SSL_new(context.get()));
    if (!session || SSL_set1_host(session.get(), server_name.c_str()) != 1) return {};
    if (!is_ip_address(server_name)) SSL_set_tlsext_host_name(session.get(), server_name.c_str());
    SSL_set_bio(session.get(), BIO_new_socket(descriptor, BIO_NOCLOSE), BIO_new(BIO_s_mem()));
    return session;
}

// In TLS 1.3, the client's handshake ends before the server has checked the client's certificate. Only a reply proves acceptance.
bool answers_http2(ProbeSocket& socket, SSL* session) {
    using namespace std::string_view_literals;
    constexpr auto preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"sv;  // with an empty SETTINGS frame
    char reply = 0;
    return socket.complete(session, [&] { return SSL_write(session, preface.data(), static_cast<int>(preface.size())); }) &&
           socket.complete(session, [&] { return SSL_read(session, &reply, 1); });
}

Text handshake_problem(ProbeSocket& socket, const std::string& address, const TlsTarget& target, Certificate& presented) {
    const TlsFiles& files = target.files;
    const Session session = make_session(files, target.server_name, socket.descriptor(), presented);
    if (!session) return msg("the TLS handshake with %1 failed: %2", address, x509::take_error());
    const bool anonymous = files.identity_file.empty();
    if (socket.complete(session.get(), [&] { return SSL_connect(session.get()); }) && (anonymous || answers_http2(socket, session.get())))
        return {};

    ERR_clear_error();
    const long verdict = SSL_get_verify_result(session.get());
    if (verdict == X509_V_ERR_HOSTNAME_MISMATCH || verdict == X509_V_ERR_IP_ADDRESS_MISMATCH)
        return msg("the certificate at %1 was not issued for %2; another host may be running at this address", address, target.server_name);
    if (verdict != X509_V_OK) return x509::verification_problem(verdict, presented, address, files.ca_file);
    if (socket.timed_out()) return msg("%1 accepts connections but does not respond", address);
    if (presented.expires_ns == 0)
        return msg("%1 presented no certificate; it does not use TLS, or its certificate file is missing", address);
    if (anonymous) return {};  // A TLS 1.2 server that requires a client certificate ends the handshake here.
    return msg("%1 rejected the certificate in %2; check the CA file and the clock there", address, files.identity_file);
}

}  // namespace

TlsProbe probe_tls(const std::string& address, const TlsTarget& target, std::chrono::milliseconds timeout,
                   const std::function<bool()>& cancelled) {
    const auto server = HostPort::parse(address);
    if (!server) return {server.error().message};
    if (const auto own = verify_files(target.files, system_time_ns()); !own) return {own.error().message};
    ProbeSocket socket(timeout, cancelled);
    if (const std::string error = socket.connect(*server); !error.empty()) return {msg("cannot connect to %1: %2", address, error)};
    Certificate presented;
    Text problem =
        handshake_problem(socket, address, {target.files, target.server_name.empty() ? server->host : target.server_name}, presented);
    return {std::move(problem), presented.expires_ns};
}

}  // namespace indoubt::security
