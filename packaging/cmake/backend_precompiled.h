// SPDX-License-Identifier: GPL-3.0-or-later
// Precompiled once for every folder of backend/: what many of them include, and none of our own headers.
#pragma once
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <thread>
#include <unordered_map>
#include <unordered_set>
#include <variant>
#include <vector>

// It comes last, because the assertions of Debian's Abseil need <cstdint> and do not include it.
#include <absl/container/flat_hash_map.h>
