// SPDX-License-Identifier: GPL-3.0-or-later
// Transactions of other managers, at databases of the user's own. How one is to end stands in the log of this program's own node, before
// any server is instructed: a person said so, its manager has written it down, or one of its branches has ended. From then on it is a
// decision like any other, and is only delivered. What a person has said can be said anew for as long as every server surely has its
// branches still.
#pragma once
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "cluster/node/members.h"
#include "service/hub/hub.h"
#include "xa/databases/server.h"

namespace indoubt::cluster {

struct DecidedAt {
    base::NodeId ended = {};    // a branch has ended so at this server, which has carried out nothing else
    base::NodeId to_tell = {};  // this server gets the outcome next: it no longer surely has its branches
    bool stays = false;         // an order to carry out what is decided, whatever that was when it was given: it changes nothing
    bool by_word = false;       // no server knows it: it is written down again who has said so, if it was decided already
};

class ForeignTransactions {
  public:
    ForeignTransactions(const Members& members, operators::Hub& hub) : m_members(members), m_hub(hub) {}
    // As this cluster names it: equal on all servers, and another one when an id is used again after its transaction was over.
    // A branch that comes back where it had ended gets another one, too: after a failover, say.
    base::Xid name(const std::string& server, const databases::Branch& branch);
    void forget(const base::Xid& xid);  // its branch at one server is gone

    struct Decision {
        events::Outcome outcome = events::Outcome::none;
        std::uint64_t lsn = 0;
        base::NodeId node;
    };
    Decision decision(const base::Xid& xid);
    // On disk when it returns. One that is there already stays, whatever is asked for, unless only a person has said it and no server has
    // carried it out: then this one takes its place. `by` has an action if a person decides.
    base::Result<Decision> decide(const base::Xid& xid, events::Outcome outcome, const events::OperatorNote& by, DecidedAt at = {});
    void has_all(const base::Xid& xid, base::NodeId server);                // it surely has its branches still
    bool is_over(const base::Xid& xid, base::NodeId server) const;          // there, as that node's log says: nothing is left to write down
    bool carried_out(const base::Xid& xid, events::Outcome outcome) const;  // at some server, as its node's log says

    // The transaction that had this one's id before, and was over when this one was found.
    struct Earlier {
        events::Outcome outcome = events::Outcome::none;
        std::int64_t ended_ns = 0;
        std::int64_t prepared_ns = 0;  // of its branch at this server, else of its first branch; 0: not known
        bool had_branch = false;       // at this server
    };
    std::optional<Earlier> earlier(const base::Xid& xid) const;

    // Reads now what this transaction's manager has decided. A person is about to say something else, and nobody may settle against it.
    events::Outcome consult(const base::Xid& xid) const { return m_consults ? m_consults(xid) : events::Outcome::none; }
    using Consults = std::function<events::Outcome(const base::Xid&)>;
    void set_consults(Consults consults) { m_consults = std::move(consults); }  // before the first order

  private:
    std::optional<Earlier> over(const base::Xid& xid, base::NodeId server, const databases::Branch& found);
    bool may_change(const base::Xid& xid, const Decision& known, base::NodeId ended, bool from_log) const;

    const Members& m_members;
    operators::Hub& m_hub;
    Consults m_consults;
    mutable std::mutex m_mutex;
    std::mutex m_deciding;
    std::map<std::pair<base::NodeId, std::string>, base::Xid> m_known;  // by server, and what the branches have in common
    std::map<base::Xid, Earlier> m_earlier;
    std::map<base::Xid, std::set<base::NodeId>> m_whole;  // servers that surely have their branches still
};

}  // namespace indoubt::cluster
