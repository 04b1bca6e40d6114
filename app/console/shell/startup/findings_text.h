// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of `indoubtctl doctor`, in the console's language.
#pragma once
#include <QString>

#include "rpcs/examination.h"

namespace indoubt::console::shell {

QString findingsText(const rpcs::Findings& findings, const Text& alreadyShown = {});

}  // namespace indoubt::console::shell
