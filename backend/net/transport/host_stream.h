// SPDX-License-Identifier: GPL-3.0-or-later
// HostService over mutual TLS, as blocking calls that carry opaque messages of any size.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "net/security/tls.h"

namespace indoubt::transport {

// One thread may read while another writes. Both return false once the stream has ended, and any thread may cancel it.
class HostStream {
  public:
    virtual ~HostStream() = default;
    virtual bool read(std::string& message) = 0;
    virtual bool write(std::string_view message) = 0;
    virtual void cancel() = 0;
};

class HostServer {
  public:
    // They run on gRPC's threads and may block. `names` are those in the caller's certificate. Streams end when it expires.
    struct Handlers {
        std::function<base::Result<>(const std::vector<std::string>& names, HostStream&)> follow;
        std::function<std::string()> probe;
    };
    static base::Result<std::unique_ptr<HostServer>> start(const std::string& address, const security::TlsFiles& tls, Handlers handlers);
    virtual ~HostServer() = default;  // cancels the streams and waits for the handlers
};

// One connection, which carries at most one stream. Replace it after an error, so that a renewed certificate is used.
class HostClient : public HostStream {
  public:
    static std::unique_ptr<HostClient> make(const std::string& address, const security::TlsTarget& tls);
    virtual base::Result<std::string> probe() = 0;  // waits for at most a second
    virtual void follow() = 0;                      // opens the stream
    virtual Text finish() = 0;                      // after the last read and write; the host's reason if it refused the stream
};

}  // namespace indoubt::transport
