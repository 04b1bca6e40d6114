// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a log ends too soon for what the others say of it. What they rest on was on its node's disk before they heard of it. One rule,
// for a start, which reads the end of every log (cluster/repair/witnesses.h), and for `log verify`, which reads all of them
// (storage/backup/cross_check.h).
#pragma once
#include <map>
#include <string>

#include "base/text.h"
#include "events/record.h"

namespace indoubt::runtime {

// How a log stands to a payment in which its node took part.
enum class Stands : std::uint8_t { unheard, in_doubt, over };
// What it lacks of one that was committed on its vote. `ended`: and its coordinator has heard from all that they had booked it. Empty:
// nothing, as far as this shows.
Text lacking(const base::Xid& xid, Stands stands, bool ended);
// Is the END of a coordinator proof that every branch had booked the commit? Not where nobody acknowledges it.
bool proves_bookings(const events::Record& end);

// The lives and records of each node that others name.
class Expected {
  public:
    void hear(base::NodeId writer, const events::Record& record);
    base::Incarnation life(base::NodeId node) const;  // the last that was heard of; 0: none
    // Of a log that ends with record `last_lsn`, while the last life of its node that is known to have begun is `life`.
    Text lacking(base::NodeId node, std::uint64_t last_lsn, base::Incarnation life) const;

  private:
    struct Named {
        base::Incarnation life = 0;
        std::uint64_t lsn = 0;
        base::NodeId by;  // who rests on it
    };
    std::map<base::NodeId, Named> m_named;
};

}  // namespace indoubt::runtime
