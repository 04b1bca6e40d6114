// SPDX-License-Identifier: GPL-3.0-or-later
// Reassembles encoded events from one column per field (record_block.h). It knows the protobuf wire format and which fields are nested
// messages, but not their meaning. Internal to storage/.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::storage {

void put_long_varint(std::string& out, std::uint64_t value);
bool take_long_varint(std::string_view& from, std::uint64_t& value);

// A number in groups of seven bits, the lowest first. Nearly all are below 128.
inline void put_varint(std::string& out, std::uint64_t value) {
    if (value < 128)
        out += static_cast<char>(value);
    else
        put_long_varint(out, value);
}
// Removes a varint from the front. Returns false if there is none, or if its encoding is not the shortest.
inline bool take_varint(std::string_view& from, std::uint64_t& value) {
    if (from.empty() || static_cast<unsigned char>(from.front()) >= 128) return take_long_varint(from, value);
    value = static_cast<unsigned char>(from.front());
    from.remove_prefix(1);
    return true;
}
// A step is the zigzag encoding of the difference between two numbers.
constexpr std::uint64_t step_from(std::uint64_t last, std::uint64_t step) { return last + (step >> 1 ^ (0 - (step & 1))); }

class RecordColumns {
  public:
    explicit RecordColumns(std::vector<std::string_view> columns);
    ~RecordColumns();
    RecordColumns(const RecordColumns&) = delete;
    RecordColumns& operator=(const RecordColumns&) = delete;

    // Appends the next event to `out`. False: the columns do not hold it.
    bool take(std::string& out);
    // Skips the next event, in a third of the time of take().
    bool pass_over();

  private:
    struct Field;
    struct Message;
    std::size_t new_column();
    Field& field_of(Message& message, std::uint64_t tag, const struct FieldShape& shape);
    bool join(std::string& out, const struct FieldShape& shape, Message& message);
    bool pass_over(const struct FieldShape& shape, Message& message);
    bool catch_up(Field& field);

    std::vector<std::string_view> m_left;
    std::size_t m_next = 0;  // columns are numbered in order of first use
    std::unique_ptr<Message> m_event;
};

}  // namespace indoubt::storage
