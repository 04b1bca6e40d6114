// SPDX-License-Identifier: GPL-3.0-or-later
// Answers branches that ask about a transaction of another coordinator or incarnation, from what etcd holds.
// What a reply proves stays true, so a late or repeated reply is as good as a fresh one.
#pragma once
#include <map>
#include <utility>

#include "engine/commit/etcd/store.h"
#include "engine/commit/identity.h"

namespace indoubt::commit::etcd {

class Inquiries {
  public:
    void ask(const Identity& self, const Message& inquiry, Effects& effects);
    void answer(const Identity& self, const Reply& reply, Effects& effects);  // `reply` is to a read or a close.
    std::uint64_t hash() const;
    friend bool operator==(const Inquiries&, const Inquiries&) = default;

  private:
    using Askers = std::map<std::pair<Xid, NodeId>, bool>;  // Whether the branch requests a takeover.
    std::map<HeadId, Askers> m_waiting;
};

}  // namespace indoubt::commit::etcd
