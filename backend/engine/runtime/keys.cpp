// SPDX-License-Identifier: GPL-3.0-or-later
// Packed form, little-endian words: a mark of 8 bytes, then key (2 words), coordinator, incarnation and cluster (the upper half,
// empty in an older form), counter, ended_s, payment (2 words) for each. The second mark is that of programs without an index; the oldest
// form has neither mark nor payment, and its length tells it apart.
#include "engine/runtime/keys.h"

#include <algorithm>

#include "engine/runtime/bytes.h"

namespace indoubt::runtime {

namespace {

constexpr std::string_view mark = "keys-v3\n", older_mark = "keys-v2\n";
constexpr std::size_t oldest_entry_bytes = 48, entry_bytes = 64;
constexpr std::size_t record_entries = 16384;  // a megabyte each: no record is too large to write or to read
constexpr std::size_t roomy = 1 << 18;

void pack(const base::Digest128& key, const KeyTable::Entry& entry, bool with_payment, std::string& to) {
    put_u64(to, key.high);
    put_u64(to, key.low);
    put_u64(to, entry.xid.coordinator.packed());
    put_u64(to, std::uint64_t{entry.xid.cluster} << 32 | entry.xid.incarnation);
    put_u64(to, entry.xid.counter);
    put_u64(to, static_cast<std::uint64_t>(entry.ended_s));
    if (!with_payment) return;
    put_u64(to, entry.payment.high);
    put_u64(to, entry.payment.low);
}

}  // namespace

void KeyTable::put(const base::Digest128& key, const Entry& entry) {
    const auto [at, is_new] = m_entries.try_emplace(key, entry);
    if (is_new || at->second.handed_over) m_fresh.push_back(key);
    at->second = entry;
    at->second.handed_over = false;
}

std::optional<KeyTable::Entry> KeyTable::find(const base::Digest128& key) const {
    for (const Entries* entries : {&m_entries, &m_older})
        if (const auto found = entries->find(key); found != entries->end()) return found->second;
    return std::nullopt;
}

std::optional<KeyTable::Entry> KeyTable::find_oldest(std::string_view key) const {
    if (m_oldest.empty()) return std::nullopt;
    const auto found = m_oldest.find(base::digest128(key));
    return found == m_oldest.end() ? std::nullopt : std::optional(found->second);
}

std::vector<ports::Paid> KeyTable::hand_over(std::size_t most) {
    const std::size_t count = std::min(most, m_fresh.size());
    std::vector<ports::Paid> list;
    list.reserve(count);
    for (auto key = m_fresh.end() - static_cast<std::ptrdiff_t>(count); key != m_fresh.end(); ++key) {
        Entry& entry = m_entries.at(*key);
        entry.handed_over = true;
        list.push_back({*key, entry.xid, entry.ended_s, entry.payment});
    }
    m_fresh.resize(m_fresh.size() - count);
    return list;
}

// What was learned of a key since then has still to reach the index.
void KeyTable::drop(const std::vector<ports::Paid>& list) {
    for (const ports::Paid& paid : list)
        if (const auto found = m_entries.find(paid.key); found != m_entries.end() && found->second.handed_over) m_entries.erase(found);
    // A table keeps the room that it once had, and that may have been for all keys of a log that was replayed whole.
    if (m_entries.capacity() > roomy && m_entries.size() < m_entries.capacity() / 16) {
        m_entries.rehash(0);
        m_fresh.shrink_to_fit();
    }
}

std::vector<ports::Paid> KeyTable::sorted() const {
    std::vector<ports::Paid> list;
    for (const Entries* entries : {&m_entries, &m_older})
        for (const auto& [key, entry] : *entries) list.push_back({key, entry.xid, entry.ended_s, entry.payment});
    std::sort(list.begin(), list.end(), [](const auto& a, const auto& b) { return a.key < b.key; });
    return list;
}

std::vector<events::RecordPtr> KeyTable::records() const {
    std::vector<events::RecordPtr> list;
    const auto add = [&](const Entries& entries, std::string_view form) {
        std::shared_ptr<events::Record> record;
        std::size_t left = 0;
        for (const auto& [key, entry] : entries) {
            if (entry.handed_over) continue;
            if (left == 0) {
                record = std::make_shared<events::Record>();
                record->kind = events::RecordKind::keys;
                record->bytes = form;
                list.push_back(record);
                left = record_entries;
            }
            pack(key, entry, !form.empty(), record->bytes);
            --left;
        }
    };
    add(m_entries, mark);
    add(m_older, older_mark);
    add(m_oldest, {});
    return list;
}

void KeyTable::make_room(const std::vector<events::RecordPtr>& snapshot) {
    std::size_t bytes = 0;
    for (const auto& record : snapshot)
        if (record->kind == events::RecordKind::keys && record->bytes.starts_with(older_mark)) bytes += record->bytes.size();
    m_older.reserve(bytes / entry_bytes);
}

bool KeyTable::restore(const events::Record& record) {
    std::string_view bytes = record.bytes;
    const bool recent = bytes.starts_with(mark), oldest = !recent && !bytes.starts_with(older_mark);
    if (!oldest) bytes.remove_prefix(mark.size());
    const std::size_t each = oldest ? oldest_entry_bytes : entry_bytes;
    if (bytes.size() % each != 0) return false;
    for (; !bytes.empty(); bytes.remove_prefix(each)) {
        const char* at = bytes.data();
        Entry entry;
        entry.xid.coordinator = base::NodeId::from_packed(get_u64(at + 16));
        entry.xid.incarnation = static_cast<base::Incarnation>(get_u64(at + 24));
        entry.xid.cluster = static_cast<std::uint32_t>(get_u64(at + 24) >> 32);
        entry.xid.counter = get_u64(at + 32);
        entry.ended_s = static_cast<std::int64_t>(get_u64(at + 40));
        if (!oldest) entry.payment = {get_u64(at + 48), get_u64(at + 56)};
        const base::Digest128 key{get_u64(at), get_u64(at + 8)};
        if (recent) put(key, entry);
        else (oldest ? m_oldest : m_older).insert_or_assign(key, entry);
    }
    return true;
}

std::uint64_t KeyTable::hash() const {
    std::uint64_t sum = size();  // order-free: the tables are unordered
    for (const Entries* entries : {&m_entries, &m_older, &m_oldest})
        for (const auto& [key, entry] : *entries) sum += base::mix64(key.low ^ base::hash_value(entry.xid) ^ entry.payment.low);
    return sum;
}

}  // namespace indoubt::runtime
