// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's payment types. Loaded types are kept in a file of the data directory. Thread-safe.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "payments/types/file.h"
#include "service/host/host.h"

namespace indoubt::operators {

class TypeRegistry {
  public:
    explicit TypeRegistry(Host& host);

    // The built-in and the loaded types. DATA_LOSS: the file in the data directory cannot be read.
    Result<types::Book> book();
    Result<std::shared_ptr<const types::Book>> shared_book(bool may_wait = true);  // null: it would have to wait for load()
    bool is_loaded(std::string_view type);
    // Logs the change with its author and reason, and then stores the types.
    Result<> load(const std::string& text, events::OperatorNote by);
    void reload();  // reads the file again
    std::int64_t started_ns() const { return m_started_ns; }

  private:
    Result<types::Book> read();  // requires m_mutex

    Host& m_host;
    const std::string m_path;  // empty: nothing is stored
    const std::int64_t m_started_ns;
    std::mutex m_mutex;
    std::optional<types::Book> m_loaded;       // guarded by m_mutex; empty if not read yet, or unreadable
    std::shared_ptr<const types::Book> m_all;  // guarded by m_mutex; null until it is made from m_loaded
};

}  // namespace indoubt::operators
