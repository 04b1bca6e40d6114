// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace indoubt::base {

// Such as "0.4.0 (1a2b3c4d)". The commit is left out if the source is not a Git checkout. Only the programs link its definition.
const char* version_text();

}  // namespace indoubt::base
