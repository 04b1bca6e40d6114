// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers that compare and repair the store of a participant's external accounts. They block.
#pragma once
#include "indoubt/v1/store.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

Result<> compare_store(Host& host, const v1::CompareStoreRequest& request, v1::StoreReply& reply);
Result<> repair_store(Host& host, const v1::RepairStoreRequest& request, v1::StoreReply& reply);

}  // namespace indoubt::operators
