// SPDX-License-Identifier: GPL-3.0-or-later
// The references of a payment, each described once. Storage's index, the search, the filter `ref:`, the hashes, the lists of the console
// and of the command line go through this table. How each is read from a payment file stands in payments/files/csv_names.h and
// payments/files/pain001.cpp.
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
    std::string_view title;  // for people
    bool of_one = false;     // it names one payment; another kind names a file, or a batch in it, and with that many payments
    // Whether payments that differ in it are two payments. Digests are on disk: this never changes, and a new one has none.
    bool identifies = false;
    std::size_t bytes_most = base::limits::text_bytes_max;
};

// Hashes go through it in this order: a new one stands last.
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

// Whether a person who writes this name means the payment with these references.
inline bool is_named(const References& references, std::string_view name) {
    return !name.empty() && std::any_of(reference_kinds.begin(), reference_kinds.end(),
                                        [&](const ReferenceKind& kind) { return kind.of_one && references.*kind.text == name; });
}

}  // namespace indoubt::events
