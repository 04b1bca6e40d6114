// SPDX-License-Identifier: GPL-3.0-or-later
// The alerts that fired in a time range, with their start and end. Each transition of a rule is logged as an operator note.
#pragma once
#include <vector>

#include "view/summary/source.h"

namespace indoubt::summary {

base::Result<std::vector<CauseTotal>> alerts_in(Source& source, Span span, const std::function<bool(const events::Alert&)>& wanted);

}  // namespace indoubt::summary
