// SPDX-License-Identifier: GPL-3.0-or-later
// Precompiled once for all test executables without a window: Qt Test brings most of what a test file has to read.
#pragma once
#include <QtTest>
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <unordered_map>
#include <variant>
#include <vector>

// It comes last, because the assertions of Debian's Abseil need <cstdint> and do not include it.
#include <absl/container/flat_hash_map.h>
