// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes and decodes, each by itself, the structs that the programs send only within events and batches.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "wire/codec.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::wire {

template <class T>
std::string encode_part(const T& value) {
    std::string bytes;
    Encoder{bytes}.body(value);
    return bytes;
}

template <class T>
Result<T> decode_part(std::string_view bytes) {
    Failure failure;
    T value;
    if (Decoder(bytes, failure, false).body(value)) return value;
    return base::invalid_argument(failure.path + " " + failure.what);
}

inline std::string encode_records(std::span<const events::RecordPtr> records) {
    std::string batch;
    for (const events::RecordPtr& record : records) add_record_to_batch(batch, *record);
    return batch;
}

inline void add_encoded_event_to_batch(std::string& batch, std::string_view event) {
    Encoder{batch}.texts(1, "events", std::vector{std::string(event)});
}

}  // namespace indoubt::wire
