// SPDX-License-Identifier: GPL-3.0-or-later
// Translates the requests of the decision store into transactions of etcd, and their results into replies. No I/O.
//
// Each field of a head is a key, so that every request is a single transaction that needs no earlier read:
//   incarnations/T.7/head/batch    the number of the last append
//   incarnations/T.7/head/mark     the decided mark
//   incarnations/T.7/head/closed   the fence, which is absent while the incarnation is open
//   incarnations/T.7/batches/N     a line for each COMMIT: the XID, and then NODE:INCARNATION:UPDATER for each branch
#pragma once
#include "engine/commit/etcd/store.h"
#include "net/etcd/transaction.h"

namespace indoubt::etcd {

namespace store = commit::etcd;

Transaction transaction_for(const store::Request& request);
// Keys that cannot be read give a failure, because a COMMIT that is left out would mean ABORT.
store::Reply reply_for(const store::Request& request, const Reply& result);

std::vector<Operation> put_head(const store::HeadId& id, const store::Head& head);
Operation put_batch(const store::HeadId& id, std::uint64_t batch, const std::vector<events::LogEntry>& commits);

}  // namespace indoubt::etcd
