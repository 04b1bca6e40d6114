// SPDX-License-Identifier: GPL-3.0-or-later
// How reports state the payments that were rejected during an outage.
#pragma once
#include "client/report/words.h"

namespace indoubt::report {

inline Text rejected_sentence(const summary::Count& rejected) {
    return msg("%1.", rejected.count == 1 ? msg("1 payment was rejected: %1", rejected.text)
                                          : msg("%1 payments were rejected: %2", count_text(rejected.count), rejected.text));
}

}  // namespace indoubt::report
