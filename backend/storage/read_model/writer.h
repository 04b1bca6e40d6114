// SPDX-License-Identifier: GPL-3.0-or-later
// The only connection that writes or checkpoints the read model. One thread.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "storage/read_model/rows.h"

namespace indoubt::read_model {

class Writer {
  public:
    // Replaces a file that is missing, damaged, of another version or of another cluster with an empty one. If only some of its parts are
    // outdated (parts.h), it keeps the others.
    static Result<Writer> open(const std::string& path, std::uint64_t cluster);
    Writer(Writer&&) noexcept;
    Writer& operator=(Writer&&) noexcept;
    ~Writer();

    const Progress& progress() const;
    bool replaced_file() const;  // open() has found a file that it could not use

    // While a part is being rebuilt, call only rebuild_parts(), and open no snapshot. Each call adds `most` payments, and is kept.
    struct Rebuild {
        std::uint64_t done = 0, all = 0;  // payments
    };
    std::optional<Rebuild> rebuilding_parts() const;
    Result<> rebuild_parts(std::uint64_t most);
    bool totals_behind() const;  // Queries are exact but slower until further commits, which may be empty, have computed the totals.

    Result<std::optional<PaymentRow>> find(const Xid& xid);
    Result<std::vector<PaymentRow>> open_payments();
    // All or nothing. DATA_LOSS means that the file is damaged.
    Result<> commit(const Batch& batch);
    // Starts an empty file. Snapshots that are open keep reading the old one.
    Result<> reset();

  private:
    struct Parts;
    explicit Writer(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::read_model
