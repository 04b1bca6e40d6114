// SPDX-License-Identifier: GPL-3.0-or-later
// The read-only connection that the queries of a log share. It opens on first use. Thread-safe; internal to storage/.
#pragma once
#include <mutex>
#include <string>
#include <utility>

#include "base/text.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

class ReadConnection {
  public:
    ReadConnection(std::string path, const char* vfs) : m_path(std::move(path)), m_vfs(vfs) {}

    template <class Answer, class Question>
    base::Result<Answer> ask(Question question) {
        const std::lock_guard lock(m_mutex);
        if (m_closed) return base::unavailable(msg("the log %1 is closed; its node is down", m_path));
        if (!m_connection.is_open()) {
            auto opened = Connection::open(m_path, Connection::Mode::read_only, m_vfs);
            if (!opened.ok()) return opened.error();
            m_connection = std::move(*opened);
        }
        return question(m_connection);
    }
    void close() {
        const std::lock_guard lock(m_mutex);
        m_connection.close(false);
        m_closed = true;
    }

  private:
    const std::string m_path;
    const char* const m_vfs;
    std::mutex m_mutex;
    Connection m_connection;
    bool m_closed = false;
};

}  // namespace indoubt::storage
