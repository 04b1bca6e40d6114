// SPDX-License-Identifier: GPL-3.0-or-later
// The postings of an account, back to its first one. There may be millions, so one page is kept in memory and the rest in an anonymous
// file.
#pragma once
#include <cstdio>
#include <functional>
#include <limits>
#include <memory>
#include <string>

#include "client/api/replies.h"

namespace indoubt::cli {

class AccountBookings {
  public:
    // Reads the last `most` postings before the given time from the cluster, page by page, and checks whether older ones exist.
    // `balance_minor` is the balance at that time. If reading ends early, `trouble` says why. `takes_long` is called once if there are very
    // many postings.
    void read(client::OperatorClient& client, const view::AccountRow& row, std::int64_t before_hlc, std::int64_t balance_minor,
              std::size_t most = everything, const std::function<void()>& takes_long = {});
    static constexpr std::size_t everything = std::numeric_limits<std::size_t>::max();

    bool whole() const { return m_whole; }                        // includes the account's first posting
    bool more() const { return m_more; }                          // older postings exist but were not requested
    std::int64_t before_minor() const { return m_before_minor; }  // the balance before the first posting read
    std::int64_t first_hlc() const { return m_first_hlc; }        // of the first posting read; 0: there is none
    std::size_t size() const { return m_size; }
    const std::string& trouble() const { return m_trouble; }
    // Oldest first, each with the balance after it. False: the file cannot be read.
    bool each(const std::function<void(const view::Posting&)>& take) const;

  private:
    struct Close {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    std::unique_ptr<std::FILE, Close> m_file;  // newest first
    std::size_t m_size = 0;
    std::int64_t m_before_minor = 0, m_first_hlc = 0;
    bool m_whole = false, m_more = false;
    std::string m_trouble;
};

}  // namespace indoubt::cli
