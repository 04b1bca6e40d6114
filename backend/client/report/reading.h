// SPDX-License-Identifier: GPL-3.0-or-later
// For whoever waits for a report: it takes a while where a cluster is busy, or much has happened. The calls come on the thread that makes
// it.
#pragma once
#include <cstddef>
#include <functional>
#include <stop_token>

#include "client/report/report.h"

namespace indoubt::report {

struct Reading {
    std::function<void(const Report&)> begun = {};                         // what is known at once: what befell the nodes, and who did what
    std::function<void(std::size_t looks, std::size_t of_all)> step = {};  // into the logs; more may turn out to be needed
    std::stop_token stop = {};                                             // then it ends soon, with an error
};

}  // namespace indoubt::report
