// SPDX-License-Identifier: GPL-3.0-or-later
// The table of a payment's references. It drives the storage index, the search, the `ref:` filter, the hashes, and the lists in the console
// and on the command line. For how each is read from a payment file, see payments/files/csv_names.h and payments/files/pain001.cpp.
#pragma once
#include <algorithm>
#include <array>
#include <string_view>

#include "base/limits.h"
#include "events/payment.h"

namespace indoubt::events {

struct ReferenceKind {
    std::string References::*text;
    std::string_view id;     // as in fields.h
    std::string_view title;  // for display
    bool of_one = false;     // identifies one payment, as opposed to a file or a batch
    // Whether payments that differ in it are distinct. Digests are stored, so this must not change, and must be false for a new reference.
    bool identifies = false;
    std::size_t bytes_most = base::limits::text_bytes_max;
};

// Hashes depend on this order, so add new references at the end.
inline constexpr std::array reference_kinds{
    ReferenceKind{&References::reference, "reference", translatable("reference"), true, true, base::limits::reference_bytes_max},
    ReferenceKind{&References::end_to_end_id, "end_to_end_id", translatable("end-to-end id"), true, true},
    ReferenceKind{&References::instruction_id, "instruction_id", translatable("instruction id"), true, true},
    ReferenceKind{&References::uetr, "uetr", translatable("UETR"), true},
    ReferenceKind{&References::message_id, "message_id", translatable("message id")},
    ReferenceKind{&References::payment_information_id, "payment_information_id", translatable("payment information id")},
    ReferenceKind{&References::file, "file", translatable("file")},
};
static_assert(sizeof(References) == reference_kinds.size() * sizeof(std::string), "a reference is not described here");

// Whether a name that a user has entered matches one of these references.
inline bool is_named(const References& references, std::string_view name) {
    return !name.empty() && std::any_of(reference_kinds.begin(), reference_kinds.end(),
                                        [&](const ReferenceKind& kind) { return kind.of_one && references.*kind.text == name; });
}

}  // namespace indoubt::events
