// SPDX-License-Identifier: GPL-3.0-or-later
// A node whose log misses records: how that is found out, and what it is told when it begins its next life.
//
// The file beside a log remembers how far it went. Where it says that records are gone, the node stays down until somebody decides that it
// goes on without them. Where that file is gone too, somebody has removed or exchanged all of a node's files, which has always been the way
// to begin anew, and the node begins; but the other logs tell that it is not new, and it knows that as well.
//
// Called while a node is open and has not begun, by whoever starts it.
#pragma once
#include <string>
#include <vector>

#include "cluster/config/program_log.h"
#include "cluster/node/members.h"
#include "cluster/repair/witnesses.h"

namespace indoubt::cluster {

class LostRecords {
  public:
    LostRecords(const Members& members, operators::Hub& hub, ProgramLog log) : m_members(members), m_hub(hub), m_log(std::move(log)) {}

    void hear(Node& opened) { m_witnesses.hear(opened.id(), opened.opening().recovered()); }  // when the cluster starts: all, first
    std::vector<Node*> witnesses_of(const Node& lost) const;  // whose logs may prove what it has lost; any thread
    // The program's log says which files are copies, and whether they fit each other.
    void tell_copies(const std::vector<Node*>& opened) const;
    // If records are missing, the node knows it in its next life. `accepted`: who has decided that it goes on all the same; null: nobody.
    void tell(Node& node, const events::OperatorNote* accepted);

  private:
    // What the log of a node that is open does not hold, though it should; empty: it is whole, as far as anybody can tell.
    std::string what_is_missing(Node& node) const;
    base::Xid newest_of(base::NodeId manager, const Node& for_whom);

    const Members& m_members;
    operators::Hub& m_hub;
    const ProgramLog m_log;
    Witnesses m_witnesses;  // as of the start
};

}  // namespace indoubt::cluster
