// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the feed from a position. It holds one page of each log and the undecided payments, however long the logs are. One thread.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "messaging/outbox/facts.h"

namespace indoubt::outbox {

class Reader {
  public:
    // With an application's key prefix, it reads only the facts that this application may see.
    Reader(Logs& logs, const Position& position, Types types, std::string application_prefix = {});

    // Extends the reader to the records that are durable now, and retries the logs that have failed. Call it before the first peek().
    // OUT_OF_RANGE: the logs do not contain the position.
    Result<> refresh();
    // The facts of the oldest unread record, which often has none. Null: no log has a further record that can be read.
    const std::vector<Fact>* peek();
    void advance();  // past the record of the last peek()

    Position position() const;
    std::uint64_t records_left() const;
    std::vector<NodeId> failed_nodes() const;  // The other logs continue without them.
    Result<> intact() const;                   // DATA_LOSS: one of them has stopped at a damaged record.

  private:
    struct Log {
        NodeId node;
        RecordId passed;
        Origins origins;
        std::uint64_t end_lsn = 0;
        Records page = {};
        std::size_t next = 0;  // an index into `page`
        std::optional<base::Error> failure = {};
    };
    bool fill(Log& log);

    Logs& m_source;
    const Types m_types;
    const std::string m_application_prefix;
    std::vector<Log> m_logs;
    std::optional<Position> m_unchecked;
    Log* m_peeked = nullptr;
    std::vector<Fact> m_facts;
};

}  // namespace indoubt::outbox
