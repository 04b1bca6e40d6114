// SPDX-License-Identifier: GPL-3.0-or-later
// Looks up payments by their idempotency keys, in the hub's indexes and the read model's. Unlike a HistoryReading, it copies no view and
// does not wait for the follower, so it answers only while nothing is in doubt. After an error, use a HistoryReading. One thread at a time.
#pragma once
#include <map>
#include <string>

#include "storage/read_model/snapshot.h"
#include "view/fold/view.h"

namespace indoubt::operators {

class Hub;

// A trace event can precede the first record. Lists use the record's time, so that a payment keeps its place when it moves to the file.
view::TransactionPtr dated(view::TransactionPtr payment, std::int64_t first_record_hlc);

// The file must have passed this time before it can be combined with the view.
std::int64_t required_hlc(const view::View& view);

class KeyReading {
  public:
    // `file` has every record up to `watermark_hlc`.
    KeyReading(const Hub& hub, read_model::Snapshot file, std::int64_t watermark_hlc);

    std::int64_t now_hlc() const { return m_now_hlc; }
    // All attempts and requests that have this key or follow it, with their facts.
    base::Result<view::Rows> related(const std::string& key);

  private:
    base::Result<view::Rows> without_facts(const std::string& key);

    const Hub* m_hub;
    read_model::Snapshot m_file;
    std::int64_t m_watermark_hlc, m_now_hlc;
    std::map<std::string, view::Rows> m_read;  // so that each key is read once
};

}  // namespace indoubt::operators
