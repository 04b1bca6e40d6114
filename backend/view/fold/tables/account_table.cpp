// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/account_table.h"

#include <algorithm>
#include <utility>

#include "base/account_number.h"
#include "view/fold/accounts/account_line.h"
#include "view/fold/tables/balance_at.h"

namespace indoubt::view {

namespace {

std::uint64_t hash_of(NodeId node, std::string_view account) { return base::Hasher().add(node.packed()).add(account).value(); }
std::uint64_t alias_hash(std::string_view alias) { return base::Hasher().add(alias).value(); }

}  // namespace

std::uint64_t AccountTable::slot_of(NodeId node, std::string_view account) const {
    return m_index.find(hash_of(node, account), [&](std::uint64_t slot) {
        const AccountRow& row = m_entries[slot]->row;
        return row.node == node && row.account == account;
    });
}

void AccountTable::read(std::uint64_t slot, AccountRow& row) const {
    const Activity& activity = m_activity[slot];
    row = m_entries[slot]->row;
    row.posted_minor = m_posted[slot];
    row.held_minor = activity.held_minor;
    row.changed_hlc = activity.changed_hlc;
    row.known_hlc = activity.known_hlc;
    row.known_minor = activity.known_minor;
    row.opened = activity.opened;
}

AccountRow AccountTable::row_at(std::uint64_t slot) const {
    AccountRow row;
    read(slot, row);
    return row;
}

void AccountTable::store(std::uint64_t slot, AccountRow row) {
    Entry& entry = own(m_entries.edit(slot));
    m_sums[entry.row.currency] -= std::exchange(m_posted.edit(slot), row.posted_minor);
    m_sums[row.currency] += row.posted_minor;
    Activity& activity = m_activity.edit(slot);
    activity = {row.held_minor, row.changed_hlc, row.known_hlc, row.known_minor, row.opened, std::move(activity.postings)};
    entry.row = std::move(row);
}

AccountTable AccountTable::without_activity() const {
    AccountTable copy = *this;
    copy.m_activity = decltype(m_activity)(size());
    return copy;
}

void AccountTable::set(NodeId node, const events::AccountLine& line, std::int64_t hlc, Line kind) {
    const std::uint64_t known = slot_of(node, line.name());
    const std::int64_t known_hlc = kind == Line::told ? 0 : hlc;
    if (known == CowIndex::none) {
        AccountRow row{node, line.name(), line.holder, line.currency, line.posted_minor, line.posted_minor, 0, line.limit_minor, hlc, known_hlc, line.posted_minor, kind == Line::opening, line.alone, line.bank};
        const std::uint64_t slot = m_entries.size();
        m_index.insert(hash_of(node, line.name()), slot);
        if (const auto parts = base::parts_of(row.account); !parts.bank.empty()) m_at_banks.insert(hash_of(node, parts.number), slot);
        auto entry = std::make_shared<Entry>();
        entry->row.currency = line.currency;
        m_entries.push_back(std::move(entry));
        m_posted.push_back(0);
        m_activity.push_back({});
        take_settings(slot, row, line);
        store(slot, std::move(row));
        m_order.insert(node, static_cast<AccountOrder::Slot>(slot), [this](AccountOrder::Slot other) { return std::string_view(m_entries[other]->row.account); });
        return;
    }
    if (kind == Line::opening) return;
    if (m_entries[known]->before) {  // the node has it still
        AccountRow before = *std::exchange(own(m_entries.edit(known)).before, nullptr);
        before.held_minor = m_activity[known].held_minor;
        store(known, std::move(before));
    }
    AccountRow row = row_at(known);
    const bool as_known = row.posted_minor == line.posted_minor && row.currency == line.currency && row.known_hlc != 0;
    if (as_known && has_settings(row, line)) return;
    take_settings(known, row, line);
    row.currency = line.currency;
    row.posted_minor = line.posted_minor;
    row.changed_hlc = hlc;
    if (!as_known) {  // something was not seen: what the account held before is not known
        row.known_hlc = known_hlc;
        row.known_minor = line.posted_minor;
        row.opened = false;
    }
    store(known, std::move(row));
}

std::map<Currency, std::int64_t> AccountTable::sums() const {
    std::map<Currency, std::int64_t> sums;
    for (const auto& [currency, sum] : m_sums)
        if (!currency.is_instrument()) sums[currency] = base::saturated(sum);
    return sums;
}

void AccountTable::settle(NodeId node, std::string_view account, const events::AccountLine& line, std::int64_t hlc) {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return;
    AccountRow row = row_at(slot);
    take_settings(slot, row, line);
    row.bank = line.bank;
    row.changed_hlc = hlc;
    store(slot, std::move(row));
}

void AccountTable::take_settings(std::uint64_t slot, AccountRow& row, const events::AccountLine& line) {
    if (row.aliases != line.aliases)
        for (const std::string_view alias : aliases_of(line.aliases))
            if (const auto hash = alias_hash(alias); m_aliases.find(hash, [&](std::uint64_t other) { return other == slot; }) == CowIndex::none) m_aliases.insert(hash, slot);
    set_line(row, line);
}

std::vector<AccountRow> AccountTable::by_alias(std::string_view alias) const {
    std::vector<AccountRow> found;
    (void)m_aliases.find(alias_hash(alias), [&](std::uint64_t slot) {
        const AccountRow& row = m_entries[slot]->row;
        const auto aliases = aliases_of(row.aliases);
        if (std::find(aliases.begin(), aliases.end(), alias) != aliases.end()) found.push_back(row_at(slot));
        return false;  // there may be another one
    });
    return found;
}

void AccountTable::lose(NodeId node, std::int64_t hlc) {
    std::vector<std::uint64_t> slots;
    m_order.visit(node, {}, [this](AccountOrder::Slot slot) { return std::string_view(m_entries[slot]->row.account); },
                  [&](AccountOrder::Slot slot) {
                      if (m_entries[slot]->row.node != node) return false;
                      if (!m_entries[slot]->before) slots.push_back(slot);
                      return true;
                  });
    for (const std::uint64_t slot : slots) {
        AccountRow row = row_at(slot);
        own(m_entries.edit(slot)).before = std::make_shared<const AccountRow>(row);
        row.opening_minor = row.posted_minor = row.known_minor = 0;
        row.known_hlc = row.changed_hlc = hlc;
        row.opened = false;
        row.unopened = true;
        store(slot, std::move(row));
    }
}

void AccountTable::set_unopened(NodeId node, const events::AccountLine& line, std::int64_t hlc) {
    set(node, line, hlc, Line::opening);
    set(node, line, hlc, Line::balance);  // the node no longer has what this view had seen of it
    AccountRow& row = own(m_entries.edit(slot_of(node, line.name()))).row;
    row.opening_minor = line.posted_minor;
    row.unopened = true;
}

bool AccountTable::reopen(NodeId node, const events::AccountLine& line, std::int64_t hlc) {
    const std::uint64_t slot = slot_of(node, line.name());
    if (slot == CowIndex::none || !m_entries[slot]->row.unopened) return false;
    events::AccountLine now = line;
    const std::int64_t opening = m_entries[slot]->row.opening_minor;
    now.posted_minor += m_posted[slot];
    set(node, now, hlc, Line::balance);
    AccountRow& row = own(m_entries.edit(slot)).row;
    row.opening_minor = opening + line.posted_minor;
    row.unopened = false;
    return true;
}

void AccountTable::post(NodeId node, std::string_view account, const Xid& xid, std::int64_t amount_minor, std::int64_t hlc) {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return;
    const std::int64_t posted_minor = m_posted.edit(slot) += amount_minor;
    Activity& activity = m_activity.edit(slot);
    activity.changed_hlc = hlc;
    activity.postings.push_back({hlc, xid, amount_minor, posted_minor});
    m_sums[m_entries[slot]->row.currency] += amount_minor;
}

void AccountTable::hold(NodeId node, std::string_view account, std::int64_t change_minor, std::int64_t hlc) {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return;
    Activity& activity = m_activity.edit(slot);
    activity.held_minor += change_minor;
    activity.changed_hlc = hlc;
}

void AccountTable::forget(NodeId node, std::string_view account, const Xid& xid) {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return;
    const auto& postings = m_activity[slot].postings;
    // Payments leave about in the order in which they posted: the front is the only place worth looking at. One that is
    // overtaken (it sat in doubt) goes when the one before it goes.
    bool within = false;
    for (std::size_t i = 0; i < std::min<std::size_t>(postings.size(), 8); ++i) within = within || postings[i].xid == xid;
    if (!within) return;
    Activity& activity = m_activity.edit(slot);
    while (!activity.postings.empty()) {
        const Posting& oldest = activity.postings[0];
        const bool last = oldest.xid == xid;
        if (activity.known_hlc != 0 && oldest.hlc >= activity.known_hlc) {
            activity.known_hlc = oldest.hlc;
            activity.known_minor = oldest.balance_minor;
            activity.opened = false;
        }
        activity.postings.pop_front();
        if (last) break;
    }
    if (activity.postings.empty()) activity.postings = {};  // frees its last chunk
}

std::optional<AccountRow> AccountTable::find(NodeId node, std::string_view account) const {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return std::nullopt;
    return row_at(slot);
}

std::vector<Posting> AccountTable::postings(NodeId node, std::string_view account, std::size_t newest) const {
    std::vector<Posting> all;
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return all;
    const auto& seen = m_activity[slot].postings;
    newest = std::min(newest, seen.size());
    all.reserve(newest);
    for (std::size_t i = seen.size() - newest; i < seen.size(); ++i) all.push_back(seen[i]);
    return all;
}

std::optional<std::int64_t> AccountTable::balance_at(NodeId node, std::string_view account, std::int64_t hlc) const {
    const std::uint64_t slot = slot_of(node, account);
    if (slot == CowIndex::none) return std::nullopt;
    return view::balance_at(row_at(slot), m_activity[slot].postings, hlc);
}

std::vector<AccountRow> AccountTable::at_banks(NodeId node, std::string_view number) const {
    std::vector<AccountRow> found;
    (void)m_at_banks.find(hash_of(node, number), [&](std::uint64_t slot) {
        const AccountRow& row = m_entries[slot]->row;
        if (row.node == node && base::parts_of(row.account).number == number) found.push_back(row_at(slot));
        return false;  // there may be another one
    });
    std::sort(found.begin(), found.end(), [](const AccountRow& a, const AccountRow& b) { return a.account < b.account; });
    return found;
}

void AccountTable::visit(NodeId node, std::string_view after, const std::function<bool(const AccountRow&)>& visit) const {
    AccountRow row;
    m_order.visit(node, after, [this](AccountOrder::Slot slot) { return std::string_view(m_entries[slot]->row.account); },
                  [&](AccountOrder::Slot slot) { return read(slot, row), visit(row); });
}

}  // namespace indoubt::view
