// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/terms.h"

#include <fstream>

#include "net/security/files.h"

namespace indoubt::cluster {

Terms::Terms(const std::filesystem::path& directory, Primacy initial, ProgramLog log)
    : m_file(directory / "term"), m_log(std::move(log)), m_current(std::move(initial)) {
    if (Primacy stored; std::ifstream(m_file) >> stored.term >> stored.host) m_current = std::move(stored);
}

Primacy Terms::current() const {
    const std::lock_guard lock(m_mutex);
    return m_current;
}

Primacy Terms::observe(const Primacy& heard) {
    const std::lock_guard lock(m_mutex);
    if (heard.host.empty() || heard <= m_current) return m_current;
    m_current = heard;
    const std::string term = std::to_string(heard.term);
    if (const auto written = security::write_private_file(m_file, term + " " + heard.host + "\n"); !written)
        m_log(Remark::trouble, written.error().message.english());
    m_log(Remark::progress, "the primary gateway is " + heard.host + " (term " + term + ")");
    return m_current;
}

}  // namespace indoubt::cluster
