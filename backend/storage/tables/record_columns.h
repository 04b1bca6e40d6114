// SPDX-License-Identifier: GPL-3.0-or-later
// Takes encoded events apart into columns, one for each field, and puts them together again. It knows the wire format of protobuf, and
// which fields of a record hold fields of their own, but not what they mean: one that it does not know stays whole, and only takes more
// room. Internal to storage/.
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
// Takes one from the front. False: none is there, or it could be written shorter.
inline bool take_varint(std::string_view& from, std::uint64_t& value) {
    if (from.empty() || static_cast<unsigned char>(from.front()) >= 128) return take_long_varint(from, value);
    value = static_cast<unsigned char>(from.front());
    from.remove_prefix(1);
    return true;
}
// From one number to the next, as one that is small where they are near each other.
constexpr std::uint64_t step_between(std::uint64_t last, std::uint64_t value) {
    const std::uint64_t step = value - last;
    return step << 1 ^ (0 - (step >> 63));
}
constexpr std::uint64_t step_from(std::uint64_t last, std::uint64_t step) { return last + (step >> 1 ^ (0 - (step & 1))); }

class RecordColumns {
  public:
    RecordColumns();                                                // to take apart
    explicit RecordColumns(std::vector<std::string_view> columns);  // to put together
    ~RecordColumns();
    RecordColumns(const RecordColumns&) = delete;
    RecordColumns& operator=(const RecordColumns&) = delete;

    // False: these bytes would not come back as they are, and no column has changed.
    bool add(std::string_view event);
    const std::vector<std::string>& columns() const { return m_written; }
    // Appends the next event to `out`. False: the columns do not hold it.
    bool take(std::string& out);
    // The same for one that nobody wants, in a third of the time.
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
    std::size_t m_next = 0;  // columns are numbered as they are met, in both directions alike
    std::unique_ptr<Message> m_event;
};

}  // namespace indoubt::storage
