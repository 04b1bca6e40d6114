// SPDX-License-Identifier: GPL-3.0-or-later
// The bookings of an account, as far back as its first one. There may be millions: memory holds a page of them, a file without a name the
// others.
#pragma once
#include <cstdio>
#include <functional>
#include <limits>
#include <memory>
#include <string>

#include "client/api/operator_client.h"

namespace indoubt::cli {

class AccountBookings {
  public:
    // The last `most` that were booked before that time, from the cluster, page by page, and a look whether there is another one;
    // `balance_minor`: what the account held then. Where it ends too early, `trouble` says why. `takes_long` is called once, if there are
    // very many.
    void read(client::OperatorClient& client, const view::AccountRow& row, std::int64_t before_hlc, std::int64_t balance_minor,
              std::size_t most = everything, const std::function<void()>& takes_long = {});
    static constexpr std::size_t everything = std::numeric_limits<std::size_t>::max();

    bool whole() const { return m_whole; }                        // back to the first one
    bool more() const { return m_more; }                          // there are others before these: they were not wanted
    std::int64_t before_minor() const { return m_before_minor; }  // what the account held before the first of them
    std::int64_t first_hlc() const { return m_first_hlc; }        // of the first of them; 0: there is none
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
