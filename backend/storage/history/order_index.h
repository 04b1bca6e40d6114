// SPDX-License-Identifier: GPL-3.0-or-later
// Where people's orders stand in the nodes' logs, in a file of its own beside them. It holds places only, and all of it can be made anew
// from the records, which it follows through a connection that only reads: no commit ever waits for it, no file needs a migration, and
// no backup has it. Where a log is not the one that it knows, it begins anew.
//
// One thread at a time.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/result.h"
#include "storage/tables/log_reader.h"

namespace indoubt::storage {

struct OrderPlace {
    base::NodeId node;
    std::uint64_t lsn = 0;
    std::int64_t hlc = 0;
    std::string agreed;  // events/order_record.h
    base::Xid xid = {};  // last_said() knows of which payment it is
};

class OrderIndex {
  public:
    // Makes the file where there is none that can be used. Where the disk allows none, it lives in memory, and is made anew at each start.
    static base::Result<OrderIndex> open(const std::string& path);
    OrderIndex(OrderIndex&&) noexcept;
    OrderIndex& operator=(OrderIndex&&) noexcept;
    ~OrderIndex();

    struct Known {
        std::uint64_t lsn = 0;  // the orders up to this record are known
        std::int64_t hlc = 0;   // when it was written
        bool all = false;       // it is the last one
        bool damaged = false;   // some record could not be read, perhaps an order
        bool looked = false;    // last_said() knows of all these orders; an earlier version did not ask what they say
    };
    // Reads on in that node's log, by at most so many records.
    base::Result<Known> follow(base::NodeId node, LogReader& log, std::size_t most);

    // Places from `from_hlc` up to and with `until_hlc`, the newest first.
    base::Result<std::vector<OrderPlace>> newest(base::NodeId node, std::int64_t from_hlc, std::int64_t until_hlc, std::size_t most);
    bool has(base::NodeId node, const std::string& agreed);

    // Of each payment that people have something left to do for: their last claim, release, reminder and word to its customer in that log,
    // however old they are. Those of payments that are settled are here until somebody says so.
    base::Result<std::vector<OrderPlace>> last_said(base::NodeId node);
    base::Result<> settled(const std::vector<base::Xid>& xids);

  private:
    struct Parts;
    explicit OrderIndex(std::unique_ptr<Parts> parts);
    static base::Result<std::unique_ptr<Parts>> try_open(const std::string& path);
    struct Order;
    base::Result<> forget(base::NodeId node);
    base::Result<> keep(base::NodeId node, const std::vector<Order>& orders, const Known& known);
    bool put_said(const std::string& node, const Order& order);
    // Reads on in the orders that an earlier version has indexed, by at most so many. True: none is left.
    base::Result<bool> look_through(base::NodeId node, LogReader& log, std::size_t most);
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::storage
