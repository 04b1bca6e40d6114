// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/inquiries.h"

#include <algorithm>

#include "engine/commit/etcd/participant.h"

namespace indoubt::commit::etcd {

using events::MessageKind;

namespace {

Message presumption(Identity self, const Xid& xid, NodeId branch, MessageKind kind) {
    self.xid = xid;
    Message message = self.to(branch, kind);
    message.presumed = true;
    return message;
}

}  // namespace

void Inquiries::ask(const Identity& self, const Message& inquiry, Effects& effects) {
    const HeadId id = head_of(inquiry.xid);
    // An incarnation keeps each of its commits until every branch has acknowledged it.
    if (id == HeadId{self.context.self, self.context.incarnation}) {
        effects.emplace_back(Send{presumption(self, inquiry.xid, inquiry.from, MessageKind::abort)});
        return;
    }
    // One read serves all who wait. If a branch asks twice, that read was probably lost, and the others will ask again too.
    Askers& askers = m_waiting[id];
    if (askers.contains({inquiry.xid, inquiry.from})) askers.clear();
    if (askers.empty()) effects.emplace_back(Send{message_of(Request{Operation::read, id}, self.context.self, self.context.incarnation)});
    askers[{inquiry.xid, inquiry.from}] = requests_takeover(inquiry) || id.coordinator == self.context.self;
}

void Inquiries::answer(const Identity& self, const Reply& reply, Effects& effects) {
    const auto waiting = m_waiting.extract(reply.id);
    if (waiting.empty()) return;
    for (const auto& [asker, takeover] : waiting.mapped()) {
        const auto& [xid, branch] = asker;
        if (const auto stored = std::ranges::find(reply.commits, xid, &events::LogEntry::xid); stored != reply.commits.end()) {
            effects.emplace_back(Tell{xid, {commit::ToldKind::adopt, *stored}});
        } else if (reply.head && (reply.head->closed || xid.counter < reply.head->mark)) {
            // It has aborted, or its batch was deleted because no branch is in doubt. This node cannot tell which, so it logs nothing.
            effects.emplace_back(Send{presumption(self, xid, branch, MessageKind::abort)});
        } else if (reply.head && takeover) {
            m_waiting[reply.id].emplace(asker, true);
        } else {
            Message undecided = presumption(self, xid, branch, MessageKind::undecided);
            undecided.lost = !reply.head;  // etcd has lost data. The branch then asks the other branches.
            effects.emplace_back(Send{std::move(undecided)});
        }
    }
    if (m_waiting.contains(reply.id))
        effects.emplace_back(Send{message_of(Request{Operation::close, reply.id}, self.context.self, self.context.incarnation)});
}

std::uint64_t Inquiries::hash() const {
    base::Hasher hasher;
    for (const auto& [id, askers] : m_waiting)
        for (const auto& [asker, takeover] : askers)
            hasher.add(base::hash_value(asker.first)).add(asker.second.packed()).add(takeover ? 1U : 0U);
    return hasher.value();
}

}  // namespace indoubt::commit::etcd
