// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/strings.h"
#include "base/text.h"
#include "engine/commit/counterexample/counterexample.h"
#include "engine/commit/etcd/etcd.h"
#include "engine/commit/machine.h"
#include "engine/commit/paxos/paxos.h"
#include "engine/commit/raft/raft.h"
#include "engine/commit/three_phase/three_phase.h"
#include "engine/commit/two_phase/two_phase.h"

namespace indoubt::commit {

const std::vector<Protocol>& protocols() {
    static const std::vector<Protocol> family = {
        two_phase::presumed_abort_protocol(),
        two_phase::basic_protocol(),
        two_phase::presumed_commit_protocol(),
        paxos::paxos_commit(),
        paxos::faster_paxos_commit(),
        raft::raft_two_phase(),
        etcd::etcd_two_phase(),
        three_phase::classic_protocol(),
        three_phase::quorum_protocol(),
        three_phase::e3pc_protocol(),
        counterexample::majority_two_phase(),
        counterexample::premature_end(),
        counterexample::unforced_collecting(),
        counterexample::unfenced_backup(),
        three_phase::quorum_commit_counterexample(),
    };
    return family;
}

const Declared& declared_of(std::string_view name) {
    static const Declared unknown;
    for (const Protocol& protocol : protocols())
        if (protocol.name == name) return protocol.declared;
    return unknown;
}

base::Result<const Protocol*> find_protocol(std::string_view name) {
    for (const Protocol& protocol : protocols())
        if (protocol.name == name) return &protocol;
    const std::string known = base::join(protocols(), ", ", &Protocol::name);
    return base::invalid_argument(msg("unknown protocol \"%1\"; available protocols: %2", name.substr(0, 40), known));
}

}  // namespace indoubt::commit
