// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/books.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "base/time_zone.h"
#include "base/wide_sum.h"
#include "events/compensation.h"
#include "service/accounts/statement_page.h"
#include "service/history/log_cursor.h"
#include "service/history/past.h"
#include "service/host/barrier.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t books_records_per_fold = 8192;
constexpr std::size_t books_part_entries = 1000, books_part_balances = 4000;  // A part stays below gRPC's limit.

// A time shortly before this day. Midnight is ambiguous where the clocks change at that time.
std::int64_t before_day(events::Day day) {
    constexpr std::int64_t day_s = 86'400, margin_s = 7'200, second_ns = 1'000'000'000, last_day = 100'000;
    return (base::business_time_to_utc(std::clamp<std::int64_t>(day, 0, last_day) * day_s) - margin_s) * second_ns;
}

struct BooksPeriod {
    events::Day first = 0, last = 0;
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool postings = false;

    bool is_after(std::int64_t hlc) const { return hlc > until_hlc || events::day_of_ns(hlc) > last; }
    bool lists(std::int64_t hlc) const { return postings && hlc >= from_hlc && events::day_of_ns(hlc) >= first && !is_after(hlc); }
    std::int64_t first_needed_hlc() const {
        const std::int64_t end_hlc = events::day_of_ns(until_hlc) <= last ? until_hlc : before_day(last + 1);
        return postings ? std::min(end_hlc, std::max(from_hlc, before_day(first))) : end_hlc;
    }
};

bool may_post(const events::Record& record) {
    const bool commits = record.kind == events::RecordKind::decision && record.outcome == events::Outcome::commit;
    return !record.coordinator && (commits || record.kind == events::RecordKind::heuristic || events::compensates(record));
}

class BankBooks {
  public:
    // The bank's log must have every record that `now` has.
    BankBooks(Host& host, const view::View& now, const view::NodeRow& bank, const BooksPeriod& period, const TakeBooksPart& take)
        : m_host(host), m_now(now), m_bank(bank), m_period(period), m_take(take) {}

    Result<> read() {
        LogCursor cursor(m_host);
        cursor.go_behind(m_period.first_needed_hlc() - 1);
        if (std::ranges::contains(cursor.unread(), m_bank.node)) return unreadable();
        for (std::uint64_t lsn = std::min(lsn_at(cursor.places(), m_bank.node), m_bank.synced_lsn + 1);;) {
            auto read = m_host.records(m_bank.node, lsn, books_records_per_fold);
            if (!read) return read.error();
            std::erase_if(read->events, [this](const events::Event& event) { return event.hlc > m_now.last_hlc(); });
            if (read->events.empty()) return send_balances();
            lsn = read->events.back().lsn + 1;
            if (auto added = add(read->events); !added) return added;
            if (auto sent = send(); !sent) return sent;  // Even an empty part shows whether the caller is still there.
        }
    }

  private:
    struct Moved {
        base::WideSum all = 0, after_period = 0;
        base::WideSum unsynced = 0;  // The view applies a forced record only when it is on disk.
        std::int64_t opened_hlc = 0, opening_minor = 0;
    };

    base::Error unreadable() const { return base::unavailable(msg("the log of node %1 cannot be read now", m_bank.node.name())); }

    // A record that posts has no legs, so a branch that was prepared before these records needs its earlier ones.
    Result<std::vector<events::Event>> earlier_records(const std::vector<events::Event>& records) {
        std::unordered_set<Xid, base::IdHash> known;
        std::vector<events::Event> earlier;
        for (const events::Event& event : records) {
            if (event.xid.empty() || !event.record()) continue;
            if (event.record()->kind == events::RecordKind::prepared) known.insert(event.xid);
            if (!may_post(*event.record()) || !known.insert(event.xid).second) continue;
            Host::Past past = m_host.past_payment(event.xid, true);
            if (std::ranges::contains(past.missing, m_bank.node)) return unreadable();
            for (events::Event& other : past.events)
                if (other.node == m_bank.node && other.lsn < records.front().lsn) earlier.push_back(std::move(other));
        }
        std::ranges::sort(earlier, {}, &events::Event::lsn);
        return earlier;
    }

    void fold(events::Event& event, view::View& folded, std::set<std::string>& accounts) const {
        if (event.xid.empty() || !event.record()) return;
        if (const events::PaymentPtr& payment = event.record()->payment)
            for (const events::Leg& leg : payment->legs)
                if (leg.node == m_bank.node && !leg.amount.currency.is_instrument() && accounts.insert(leg.name()).second)
                    folded.fold(assumed_opening({.node = leg.node, .account = leg.name(), .holder = {}, .currency = leg.amount.currency}));
        event.durable = false;  // No sync will follow.
        folded.fold(event);
    }

    Result<> add(std::vector<events::Event>& records) {
        auto earlier = earlier_records(records);
        if (!earlier) return earlier.error();
        view::View folded;
        std::set<std::string> accounts;
        std::set<std::pair<std::int64_t, Xid>> unsynced;
        for (events::Event& event : *earlier) fold(event, folded, accounts);
        for (events::Event& event : records) {
            fold(event, folded, accounts);
            if (!event.record()) continue;
            if (event.lsn > m_bank.synced_lsn && event.record()->forced) unsynced.emplace(event.hlc, event.xid);
            if (event.record()->kind != events::RecordKind::account) continue;
            for (const events::AccountLine& line : event.record()->accounts)
                m_moved.try_emplace(line.name(), Moved{.opened_hlc = event.hlc, .opening_minor = line.posted_minor});
        }
        for (const std::string& account : accounts)
            for (const view::Posting& posting : folded.postings(m_bank.node, account)) {
                if (posting.hlc < records.front().hlc) continue;
                count(posting, unsynced.contains({posting.hlc, posting.xid}), m_moved[account]);
                if (m_period.lists(posting.hlc))
                    if (auto listed = list(folded, account, posting); !listed) return listed;
            }
        return base::Ok{};
    }

    void count(const view::Posting& posting, bool unsynced, Moved& moved) const {
        if (posting.hlc < moved.opened_hlc) moved.opened_hlc = 0;  // Its opening was lost, and was written again.
        moved.all += posting.amount_minor;
        if (unsynced) moved.unsynced += posting.amount_minor;
        if (m_period.is_after(posting.hlc)) moved.after_period += posting.amount_minor;
    }

    Result<> list(const view::View& folded, const std::string& account, const view::Posting& posting) {
        auto& postings = m_part.postings;
        const auto continues = [&] { return !postings.empty() && postings.back().account == account; };
        const bool joins_last_entry = continues() && postings.back().entries.back().hlc == posting.hlc;
        if (!joins_last_entry && ++m_entries % books_part_entries == 0)
            if (auto sent = send(); !sent) return sent;
        if (!continues()) postings.push_back({m_bank.node, account});
        add_statement_entry(m_host, folded, {m_bank.node, account}, posting, postings.back().entries);
        return base::Ok{};
    }

    Result<> send_balances() {
        Result<> done = base::Ok{};
        m_now.visit_accounts(m_bank.node, {}, [&](const view::AccountRow& row) {
            if (row.node != m_bank.node) return false;
            if (!row.currency.is_instrument()) done = add_balance(row);
            if (done && m_part.balances.size() == books_part_balances) done = send();
            return done.ok();
        });
        return done ? send() : done;
    }

    Result<> add_balance(const view::AccountRow& row) {
        if (row.unopened)
            return base::failed_precondition(msg("the opening balance of account %1 was lost; open the account again first", row.account));
        const auto found = m_moved.find(row.account);
        Moved moved = found == m_moved.end() ? Moved() : found->second;
        const base::WideSum current = row.posted_minor + moved.unsynced;
        if (moved.opened_hlc != 0 && moved.opening_minor + moved.all != current) {
            if (auto checked = check_statement(row); !checked) return checked;
            moved.opened_hlc = 0;  // It was written again, after postings that the pass has not seen.
        }
        if (moved.opened_hlc != 0 && m_period.is_after(moved.opened_hlc)) return base::Ok{};
        statements::BookedAccount& balance = m_part.balances.emplace_back(row.node, row.account);
        balance.closing_minor = static_cast<std::int64_t>(current - moved.after_period);
        if (moved.opened_hlc == 0 || !m_period.lists(moved.opened_hlc)) return base::Ok{};
        balance.opened_on = events::date_text(events::day_of_ns(moved.opened_hlc));
        balance.opening_minor = moved.opening_minor;
        return base::Ok{};
    }

    // Fails if the postings since the account's opening do not add up to its balance.
    Result<> check_statement(const view::AccountRow& row) {
        const std::string day = events::date_text(m_period.first);
        for (statements::StatementQuery query{row.account, row.node.name(), day, day};;) {
            const auto page = statement_page(m_host, query);
            if (!page) return page.error();
            if (page->next_page_token.empty()) return base::Ok{};
            query.page_token = page->next_page_token;
        }
    }

    Result<> send() { return m_take(std::exchange(m_part, {})); }

    Host& m_host;
    const view::View& m_now;
    const view::NodeRow& m_bank;
    const BooksPeriod& m_period;
    const TakeBooksPart& m_take;
    std::unordered_map<std::string, Moved> m_moved;  // by account
    statements::BooksPart m_part;
    std::size_t m_entries = 0;
};

}  // namespace

Result<> read_books(Host& host, const statements::BooksQuery& query, const TakeBooksPart& take) {
    const auto first = events::day_of(query.first_day), last = events::day_of(query.last_day);
    if (!first || !last || *first > *last)
        return base::invalid_argument(msg("the days must have the form YYYY-MM-DD, and the first must not be after the last"));
    const auto now = current_view(host);
    if (!now) return now.error();
    if (const auto readable = host.await_records(); !readable) return readable.error();
    const BooksPeriod period{*first, *last, query.from_hlc, query.until_hlc > 0 ? query.until_hlc : now->last_hlc(), query.postings};
    const events::ClusterShape& shape = host.facts().shape;
    for (const view::NodeRow& bank : now->nodes()) {
        if (!shape.participates(bank.node) || shape.has_external_accounts(bank.node)) continue;
        if (bank.state == view::NodeState::unreachable) return unreachable_error(bank);
        if (auto read = BankBooks(host, *now, bank, period, take).read(); !read) return read;
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
