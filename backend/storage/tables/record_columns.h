// SPDX-License-Identifier: GPL-3.0-or-later
// Splits encoded events into one column per field, and reassembles them. It knows the protobuf wire format and which fields are nested
// messages, but not their meaning. An unknown field is stored whole, which only takes more space. Internal to storage/.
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
// Encodes the difference between two numbers, so that it is small if they are close.
constexpr std::uint64_t step_between(std::uint64_t last, std::uint64_t value) {
    const std::uint64_t step = value - last;
    return step << 1 ^ (0 - (step >> 63));
}
constexpr std::uint64_t step_from(std::uint64_t last, std::uint64_t step) { return last + (step >> 1 ^ (0 - (step & 1))); }

class RecordColumns {
  public:
    RecordColumns();                                                // for splitting
    explicit RecordColumns(std::vector<std::string_view> columns);  // for reassembling
    ~RecordColumns();
    RecordColumns(const RecordColumns&) = delete;
    RecordColumns& operator=(const RecordColumns&) = delete;

    // Returns false, and changes no column, if the bytes could not be reproduced exactly.
    bool add(std::string_view event);
    const std::vector<std::string>& columns() const { return m_written; }
    // Appends the next event to `out`. False: the columns do not hold it.
    bool take(std::string& out);
    // Skips the next event, in a third of the time of take().
    bool pass_over();

  private:
    struct Field;
    struct Message;
    std::size_t new_column();
    Field& field_of(Message& message, std::uint64_t tag, const struct FieldShape& shape);
    void split(std::string_view bytes, const struct FieldShape& shape, Message& message);
    bool join(std::string& out, const struct FieldShape& shape, Message& message);
    bool pass_over(const struct FieldShape& shape, Message& message);
    bool catch_up(Field& field);

    std::vector<std::string> m_written;
    std::vector<std::string_view> m_left;
    std::size_t m_next = 0;  // columns are numbered in order of first use, in both directions
    std::unique_ptr<Message> m_event;
};

}  // namespace indoubt::storage
