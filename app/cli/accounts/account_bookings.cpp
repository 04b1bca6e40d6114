// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/accounts/account_bookings.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <type_traits>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::cli {

static_assert(std::is_trivially_copyable_v<view::Posting>);  // postings are written as raw bytes, and only this process reads them

void AccountBookings::read(client::OperatorClient& client, const view::AccountRow& row, std::int64_t before_hlc, std::int64_t balance_minor,
                           std::size_t most, const std::function<void()>& takes_long) {
    constexpr std::size_t very_many = 10'000;
    m_before_minor = balance_minor;
    m_file.reset(std::tmpfile());
    const auto no_room = [this] { m_trouble = std::string("cannot write older postings to a temporary file: ") + std::strerror(errno); };
    if (!m_file) return no_room();
    while (before_hlc != 0 && !m_more) {
        auto page = client.older_bookings(row.node, row.account, before_hlc);
        if (!page) {
            m_trouble = page.error().message;
            return;
        }
        auto& postings = page->postings;
        std::reverse(postings.begin(), postings.end());
        m_more = postings.size() > most - m_size;
        if (m_more) postings.resize(most - m_size);
        for (auto& posting : postings) {
            posting.balance_minor = m_before_minor;
            m_before_minor -= posting.amount_minor;
            m_first_hlc = posting.hlc;
        }
        if (std::fwrite(postings.data(), sizeof(view::Posting), postings.size(), m_file.get()) != postings.size()) return no_room();
        if (takes_long && m_size < very_many && m_size + postings.size() >= very_many) takes_long();
        m_size += postings.size();
        m_whole = page->complete && !m_more;
        before_hlc = page->older_hlc < before_hlc ? page->older_hlc : 0;
    }
    if (std::fflush(m_file.get()) != 0) no_room();
}

bool AccountBookings::each(const std::function<void(const view::Posting&)>& take) const {
    constexpr std::size_t at_once = 4096;
    std::vector<view::Posting> some;
    for (std::size_t left = m_size; left > 0; left -= some.size()) {
        some.resize(std::min(left, at_once));
        const auto place = static_cast<long>((left - some.size()) * sizeof(view::Posting));
        if (std::fseek(m_file.get(), place, SEEK_SET) != 0) return false;
        if (std::fread(some.data(), sizeof(view::Posting), some.size(), m_file.get()) != some.size()) return false;
        std::for_each(some.rbegin(), some.rend(), take);
    }
    return true;
}

}  // namespace indoubt::cli
