// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/cluster.h"

#include <malloc.h>

#include "base/time_zone.h"
#include "base/utf8.h"
#include "cluster/config/copies.h"
#include "cluster/config/known_clusters.h"
#include "cluster/payment_host.h"
#include "cluster/config/plan.h"
#include "cluster/xa/xa_host.h"
#include "engine/commit/declared.h"
#include "storage/disk/directory_files.h"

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

static base::Result<> check_runs_in_one_process(const ClusterOptions& options) {
    if (!options.protocol || !commit::declared_of(options.protocol->name).uses_store) return base::Ok{};
    return base::invalid_argument(msg("protocol: '%1' needs etcd; create a cluster with `indoubtctl cluster init --etcd`, or try `indoubtctl cluster demo`", options.protocol->name));
}

base::Result<std::string> name_as_restored(const std::filesystem::path& data_directory) {
    const auto directory = DataDirectory::lock(data_directory);
    if (!directory) return directory.error();
    ClusterOptions options;
    if (auto completed = complete(options, *directory); !completed) return completed.error();
    if (!check_runs_in_one_process(options))
        return base::failed_precondition(msg("this backup needs etcd; restore it on each host with `indoubtctl restore`"));
    constexpr std::string_view suffix = " (restored)";
    options.name = std::string(base::beginning(options.name, base::limits::text_bytes_max - suffix.size())).append(suffix);
    if (auto stored = directory->store(overridden({}, options)); !stored) return stored.error();
    return options.name;
}

base::Result<std::unique_ptr<Cluster>> Cluster::start(ClusterOptions options) {
    keep_memory();
    if (auto valid = validate(options); !valid) return valid.error();
    if (auto local = check_runs_in_one_process(options); !local) return local.error();
    if (auto data = check_no_backup(options.data_directory); !data) return data.error();
    if (auto data = check_no_host(options.data_directory); !data) return data.error();
    if (auto data = check_no_known_cluster_is_missing(options.data_directory); !data) return data.error();
    auto directory = DataDirectory::lock(options.data_directory);
    if (!directory) return directory.error();
    // A move may have finished just before the lock was taken. An interrupted one has left a marker that must not take effect later.
    if (auto data = check_no_backup(options.data_directory); !data) return data.error();
    std::error_code ignored;
    std::filesystem::remove(directory->path() / storage::retired_file, ignored);
    if (auto completed = complete(options, *directory); !completed) return completed.error();
    if (auto local = check_runs_in_one_process(options); !local) return local.error();
    if (auto zone = base::set_business_zone(options.time_zone); !zone) return zone.error();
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
void Cluster::prepare_restart(ClusterOptions& options) const {
    if (options.listen != "unix") options.listen = address();
    options.metrics = metrics_address();
    options.token = m_impl->host->token();
    options.participants.reset();
    options.banks.clear();
    options.accounts.clear();
    options.accept_loss.clear();
    options.attach_accounts = false;
}
void Cluster::stop() { m_impl->host->stop(); }

}  // namespace indoubt::cluster
