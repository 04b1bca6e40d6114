// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/cluster.h"

#include <malloc.h>

#include "cluster/config/copies.h"
#include "cluster/payment_host.h"
#include "cluster/xa/xa_host.h"
#include "engine/commit/declared.h"

namespace indoubt::cluster {

class Cluster::Impl {
  public:
    std::unique_ptr<ServiceHost> host;
};

// Batches come and go by the megabyte: memory that is given back to the kernel at once is cleared page by page when it returns.
static void keep_memory() {
    ::mallopt(M_MMAP_THRESHOLD, 64 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 512 << 20);
    ::mallopt(M_TOP_PAD, 4 << 20);
}

base::Result<std::unique_ptr<Cluster>> Cluster::start(ClusterOptions options) {
    keep_memory();
    if (auto valid = validate(options); !valid) return valid.error();
    if (options.protocol && commit::declared_of(options.protocol->name).uses_store)
        return base::invalid_argument(msg("protocol: '%1' needs etcd; create a cluster with `indoubtctl cluster init --etcd`, or try `indoubtctl cluster demo`", options.protocol->name));
    if (auto data = check_no_backup(options.data_directory); !data) return data.error();
    auto directory = DataDirectory::lock(options.data_directory);
    if (!directory) return directory.error();
    auto impl = std::make_unique<Impl>();
    if (options.xa) impl->host = std::make_unique<XaHost>(std::move(options), std::move(directory).value());
    else impl->host = std::make_unique<PaymentHost>(std::move(options), std::move(directory).value());
    if (auto started = impl->host->start(); !started) {
        impl->host->stop();
        return started.error();
    }
    return std::unique_ptr<Cluster>(new Cluster(std::move(impl)));
}

Cluster::Cluster(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Cluster::~Cluster() { stop(); }
const std::string& Cluster::address() const { return m_impl->host->facts().address; }
std::string Cluster::metrics_address() const { return m_impl->host->metrics_address(); }
const std::filesystem::path& Cluster::token_file() const { return m_impl->host->token_file(); }
const events::ClusterShape& Cluster::shape() const { return m_impl->host->facts().shape; }
void Cluster::stop() { m_impl->host->stop(); }

}  // namespace indoubt::cluster
