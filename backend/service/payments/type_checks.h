// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a file of payment types against the cluster before it is loaded. The first payment of a type opens the bank accounts that the
// type names, so a typing error would otherwise open an account. Types that are already stored are not checked again.
#pragma once
#include "base/result.h"
#include "events/record.h"
#include "payments/types/type.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

// Every bank must be a participant, and every bank account must exist or have a standard purpose.
base::Result<> check_type_accounts(const types::Book& book, const events::ClusterShape& shape, const view::View& view);

}  // namespace indoubt::operators
