// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace indoubt::storage {

// The storage schema that this program writes. schema.cpp migrates every older one to it.
inline constexpr int schema_version = 10;

}  // namespace indoubt::storage
