// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/duplicates.h"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <map>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>

#include "base/text.h"
#include "events/record.h"

namespace indoubt::operators {
namespace {

using events::Day;
using events::EarlierPayment;
using events::Likeness;

constexpr std::int64_t any = std::numeric_limits<Day>::max();

// Pairs rows with payments in steps, strongest evidence first. Each step sorts the unpaired items and walks both lists once, so ten
// thousand equal rows cost no more than distinct ones.
class Pairing {
  public:
    Pairing(std::span<const Likeness> rows, std::span<const EarlierPayment> paid, Day today)
        : m_rows(rows), m_paid(paid), m_today(today), m_verdicts(rows.size()), m_taken(paid.size()) {
        m_payers = survey(&Likeness::payer);
        m_payees = survey(&Likeness::payee);
        std::unordered_set<std::string_view> money;
        for (const EarlierPayment& one : paid) {
            money.insert(one.like.money);
            m_there[static_cast<std::size_t>(made(one))] = true;
            const std::string_view row = events::row_of(one.like.key);
            if (stands_in(one) && !one.like.has_ids()) m_references.emplace(row, one.like.reference);
        }
        for (std::size_t i = 0; i < rows.size(); ++i)
            if (!rows[i].money.empty() && money.contains(rows[i].money)) m_likely.push_back(i);
        m_left = m_likely.size();
    }

    std::vector<Verdict> run(RepeatedFiles& files) {
        for (const Made made : {Made::paid, Made::maybe_cancelled}) {
            m_made = made;
            find_the_same();
        }
        add_matched_files(0, files);
        for (const Made made : {Made::paid, Made::maybe_cancelled}) {
            m_made = made;
            suspect_by_every_match(files);
        }
        m_made = Made::in_vain;
        m_match = Match::exact;
        find_the_same();
        return std::move(m_verdicts);
    }

    // A row that repeats a cancelled payment gets the verdict `suspected`. `known` are the verdicts of run().
    std::vector<Verdict> find_cancelled(const std::vector<Verdict>& known, RepeatedFiles& files) {
        m_left -= std::erase_if(m_likely, [&](std::size_t row) { return known[row].repeat == DuplicateKind::paid_before; });
        m_made = Made::cancelled;
        find_the_same();
        add_matched_files(0, files);
        suspect_by_every_match(files);
        return std::move(m_verdicts);
    }
    bool has_cancelled() const { return m_there[static_cast<std::size_t>(Made::cancelled)]; }

  private:
    enum class By : std::uint8_t { key_and_banks, key, row, row_begun, ids, reference, end_to_end_id, money };
    enum class Made : std::uint8_t { paid, maybe_cancelled, cancelled, in_vain };  // the outcome of the payments that a step considers
    enum class Match : std::uint8_t { exact, any_spelling, any_participant, any_bank };  // how accounts are compared
    // What tells apart the payers, or the payees, of payments with the same Likeness::money.
    struct Side {
        std::unordered_set<std::string_view> unplaced;       // the participant is not known for all of them
        std::unordered_set<std::string_view> several_banks;  // at one participant
        bool several_names = false, several_nodes = false;

        bool needs(Match match) const {
            if (match == Match::any_bank) return !several_banks.empty();
            return match == Match::exact || (match == Match::any_spelling ? several_names : several_nodes);
        }
    };
    struct Window {
        std::int64_t from, to;  // the payment's day minus the row's
    };
    using RowTest = std::function<bool(const Likeness&)>;
    using PaidTest = std::function<bool(const EarlierPayment&)>;

    static Made made(const EarlierPayment& paid) {
        if (!paid.over) return Made::paid;
        if (paid.over->parking->end == events::ParkedEnd::withdrawn) return Made::cancelled;
        return events::is_end_after_loss(*paid.over) ? Made::maybe_cancelled : Made::in_vain;
    }

    static constexpr auto all = [](const auto&) { return true; };
    static bool dated(const Likeness& row) { return row.date.has_value(); }
    static bool undated(const Likeness& row) { return !row.date; }
    static bool with_date(const EarlierPayment& paid) { return paid.like.date || stands_in(paid); }
    static bool without_date(const EarlierPayment& paid) { return !with_date(paid); }

    void find_the_same() {
        const auto recent = [this](const EarlierPayment& paid) {
            return paid.paid >= m_today - events::repeat_days &&
                   paid.paid <= m_today + events::repeat_days;  // or scheduled for the near future
        };
        const auto recent_without_date = [&](const EarlierPayment& paid) { return recent(paid) && without_date(paid); };

        for (const By by : {By::key_and_banks, By::key}) step(DuplicateKind::paid_before, "", {-any, any}, by, all, all);
        for (const By by : {By::row, By::row_begun}) {
            step(DuplicateKind::paid_before, "", {0, any}, by, dated, stands_in);  // older importers never paid a row before its date
            step(DuplicateKind::paid_before, "", {-any, any}, by, undated, stands_in);
        }
        step(DuplicateKind::paid_before, "", {0, 0}, By::ids, dated, with_date);
        step(DuplicateKind::paid_before, "", {-any, any}, By::ids, undated, recent_without_date);
        step(DuplicateKind::paid_before, "", {-any, any}, By::ids, dated, recent_without_date);
        step(DuplicateKind::paid_before, "", {-any, any}, By::ids, undated, recent);
    }

    // Adds the files of the paired payments, starting at index `from`.
    void add_matched_files(std::size_t from, RepeatedFiles& files) const {
        for (std::size_t i = from; i < m_matched.size(); ++i)
            if (const std::string& message = m_paid[m_matched[i]].like.message_id; !message.empty()) files.insert(message);
    }

    void suspect_by_every_match(RepeatedFiles& files) {
        for (const Match match : {Match::exact, Match::any_spelling, Match::any_participant, Match::any_bank}) {
            m_match = match;
            if (m_payers.needs(match) || m_payees.needs(match)) suspect(files);
        }
    }

    void suspect(RepeatedFiles& files) {
        constexpr Window close{-events::repeat_days, events::repeat_days}, whenever{-any, any};

        constexpr const char *other_date = translatable("the same ids, accounts and amount, and execution dates at most 5 days apart"),
                             *late = translatable("the same ids, accounts and amount, and it was due before that payment was made"),
                             *no_date = translatable("the same ids, accounts and amount, and no execution date to distinguish them"),
                             *same_row = translatable("the same row of the same file, and no execution date to distinguish them");
        if (m_match != Match::exact) step(DuplicateKind::suspected, same_row, whenever, By::key, all, all);
        step(DuplicateKind::suspected, other_date, close, By::ids, dated, with_date);
        step(DuplicateKind::suspected, late, {1, any}, By::ids, dated, stands_in);
        step(DuplicateKind::suspected, no_date, whenever, By::ids, all, without_date);
        step(DuplicateKind::suspected, no_date, whenever, By::ids, undated, all);
        for (const By by : {By::row, By::row_begun}) {  // the key identifies the row, even if a date was added since
            step(DuplicateKind::suspected, same_row, {0, any}, by, dated, stands_in);
            step(DuplicateKind::suspected, same_row, whenever, by, dated, without_date);
            step(DuplicateKind::suspected, same_row, whenever, by, undated, all);
        }
        // This message id is the digest of a file. The same row can have another date if day and month, as in 03/04/2027, were read in the
        // other order this time.
        const auto of_digest = [](const Likeness& like) { return like.date && like.message_id.starts_with("csv-"); };
        step(DuplicateKind::suspected, same_row, whenever, By::row, of_digest,
             [&](const EarlierPayment& one) { return of_digest(one.like); });

        // From here on the ids differ or are missing. A regenerated file has new instruction ids. The end-to-end id substitutes for a
        // missing reference.
        constexpr const char *reference = translatable("the same accounts, amount and reference within 5 days"),
                             *nothing =
                                 translatable("the same accounts and amount within 5 days, and no ids or reference to distinguish them"),
                             *repeated = translatable("the same accounts and amount within 5 days, in a file that repeats an earlier one");
        const auto refers = [](const Likeness& like) { return !like.reference.empty(); };
        const auto no_reference = [](const Likeness& like) { return like.reference.empty(); };
        const auto no_ids = [](const Likeness& like) { return !like.has_ids(); };
        const auto nameless = [&](const Likeness& like) { return no_ids(like) && no_reference(like); };
        const auto paid = [](auto fits) { return [fits](const EarlierPayment& one) { return fits(one.like); }; };
        // Rows without ids are identified by their references. A match on the reference shows that the file is repeated, just as a match on
        // ids does.
        const std::size_t matched = m_matched.size();
        step(DuplicateKind::suspected, reference, close, By::reference, no_ids, paid(no_ids));
        add_matched_files(matched, files);
        step(DuplicateKind::suspected, reference, close, By::reference, all, all);
        step(DuplicateKind::suspected, reference, close, By::end_to_end_id, no_reference, all);
        step(DuplicateKind::suspected, reference, close, By::end_to_end_id, refers, paid(no_reference));
        step(DuplicateKind::suspected, nothing, close, By::money, nameless, paid(nameless));
        // A missing field may have been added or removed since the row was paid from a file. Payments that were entered manually do not
        // count.
        const auto in_file = [](auto fits) { return [fits](const EarlierPayment& one) { return !one.file.empty() && fits(one.like); }; };
        step(DuplicateKind::suspected, nothing, close, By::money, nameless, in_file(no_ids));
        step(DuplicateKind::suspected, nothing, close, By::money, all, in_file(nameless));
        const auto only_remark = [&](const Likeness& like) { return no_ids(like) && !events::has_number(like.reference); };
        step(DuplicateKind::suspected, translatable("the same accounts and amount within 5 days, and no ids or numbered reference"), close,
             By::money, only_remark, in_file(only_remark));
        if (m_left == 0) return;
        // Only the payments of a repeated file count: equal amounts in the files of other days are no sign of a duplicate.
        std::unordered_set<std::string_view> messages;
        for (const Likeness& row : m_rows)
            if (!row.message_id.empty()) messages.insert(row.message_id);
        step(DuplicateKind::suspected, repeated, close, By::money, all,
             [&](const EarlierPayment& one) { return files.contains(one.like.message_id) || messages.contains(one.like.message_id); });
    }

    using Compared = std::tuple<events::NodeId, std::string_view, std::string_view>;  // the participant, name and bank of an account
    struct Item {
        std::string_view money;
        Compared payer, payee;
        std::string_view label, label2;
        std::int64_t day;
        std::size_t index;
        auto who() const { return std::tie(money, payer, payee, label, label2); }
    };

    static bool stands_in(const EarlierPayment& paid) { return !paid.like.date && events::made_before_dates(paid.like.key); }

    // One number can identify two accounts at different banks. A file may omit the bank, so it distinguishes payments only if two banks
    // occur with that number.
    Side survey(Likeness::Account Likeness::*account) const {
        Side side;
        const auto each = [&](const auto& look) {
            for (const Likeness& row : m_rows) look(row.money, row.*account);
            for (const EarlierPayment& paid : m_paid) look(paid.like.money, paid.like.*account);
        };
        std::unordered_map<std::string_view, const Likeness::Account*> first;
        each([&](std::string_view money, const Likeness::Account& one) {
            const Likeness::Account& other = *first.try_emplace(money, &one).first->second;
            if (one.node.empty() != other.node.empty()) side.unplaced.insert(money);
            side.several_names = side.several_names || one.name != other.name;
            side.several_nodes = side.several_nodes || one.node != other.node;
        });
        std::map<std::pair<std::string_view, events::NodeId>, std::string_view> banks;
        each([&](std::string_view money, const Likeness::Account& one) {
            const events::NodeId node = side.unplaced.contains(money) ? events::NodeId() : one.node;
            if (!one.bank.empty() && banks.try_emplace({money, node}, one.bank).first->second != one.bank) side.several_banks.insert(money);
        });
        return side;
    }

    Compared compared(const Side& side, std::string_view money, const Likeness::Account& account) const {
        const bool placed = !side.unplaced.contains(money);
        if (m_match == Match::any_participant && placed && !account.bank.empty()) return {events::NodeId(), "", account.bank};
        const bool by_bank = m_match != Match::any_bank && side.several_banks.contains(money);
        return {placed ? account.node : events::NodeId(), placed && m_match == Match::exact ? std::string_view(account.name) : "",
                by_bank ? std::string_view(account.bank) : ""};
    }

    bool lacks_bank(const Likeness& like) const {
        return (like.payer.bank.empty() && m_payers.several_banks.contains(like.money)) ||
               (like.payee.bank.empty() && m_payees.several_banks.contains(like.money));
    }

    // The part of this reference that an older importer stored, if it paid the same row: nothing, or the text before a comma.
    std::string_view begun_before(std::string_view row, std::string_view reference) const {
        std::string_view longest;
        const auto [from, to] = m_references.equal_range(row);
        for (auto paid = from; paid != to; ++paid)
            if (reference.starts_with(paid->second) && reference.substr(paid->second.size()).starts_with(", ") &&
                paid->second.size() > longest.size())
                longest = paid->second;
        return longest;
    }

    // Returns false if the item has no such label, and so cannot be paired.
    bool fill(Item& item, const Likeness& like, By by, bool made) const {
        item.money = like.money;
        if (by != By::key_and_banks) {
            item.payer = compared(m_payers, like.money, like.payer);
            item.payee = compared(m_payees, like.money, like.payee);
        }
        switch (by) {
            case By::key_and_banks:
                item.label2 = like.written_banks;
                [[fallthrough]];
            case By::key:
                item.label = events::key_without_banks(like.key);
                break;
            case By::row:
                item.label = events::row_of(like.key);
                if (!like.has_ids()) item.label2 = like.reference;
                break;
            case By::row_begun:  // older importers did not read the whole of every reference
                item.label = events::row_of(like.key);
                if (!like.has_ids()) item.label2 = made ? like.reference : begun_before(item.label, like.reference);
                break;
            case By::ids:
                item.label = like.end_to_end_id;
                item.label2 = like.instruction_id;
                return like.has_ids();
            case By::reference:
                item.label = like.reference;
                break;
            case By::end_to_end_id:
                item.label = like.end_to_end_id;
                break;
            case By::money:
                return true;
        }
        return !item.label.empty();
    }

    // Pairs rows and payments that have the same label and whose dates lie within the window. Going in date order gives the most pairs.
    void step(DuplicateKind repeat, const char* why, Window window, By by, const RowTest& row_fits, const PaidTest& paid_fits) {
        if (m_match == Match::any_spelling) why = translatable("the same amount, and account names that differ only in spelling");
        if (m_match == Match::any_participant) why = translatable("the same account numbers, banks and amount, but another participant");
        if (m_match != Match::any_bank) return pair(repeat, why, window, by, row_fits, paid_fits);
        constexpr const char* no_bank = translatable("the same account numbers and amount, and only one of the two specifies the bank");
        pair(repeat, no_bank, window, by, row_fits, [&](const EarlierPayment& paid) { return lacks_bank(paid.like) && paid_fits(paid); });
        pair(
            repeat, no_bank, window, by, [&](const Likeness& row) { return lacks_bank(row) && row_fits(row); }, paid_fits);
    }

    void pair(DuplicateKind repeat, const char* why, Window window, By by, const RowTest& row_fits, const PaidTest& paid_fits) {
        if (m_left == 0 || !m_there[static_cast<std::size_t>(m_made)]) return;
        if (m_made != Made::paid) repeat = m_made == Made::in_vain ? DuplicateKind::tried_before : DuplicateKind::suspected;
        std::vector<Item> rows, paid;
        for (std::size_t i = 0; i < m_paid.size(); ++i) {
            Item item{{}, {}, {}, {}, {}, m_paid[i].like.date.value_or(m_paid[i].paid), i};
            if (!m_taken[i] && made(m_paid[i]) == m_made && paid_fits(m_paid[i]) && fill(item, m_paid[i].like, by, true))
                paid.push_back(item);
        }
        if (paid.empty()) return;
        for (const std::size_t i : m_likely) {
            Item item{{}, {}, {}, {}, {}, m_rows[i].date.value_or(m_today), i};
            if (m_verdicts[i].repeat == DuplicateKind::none && row_fits(m_rows[i]) && fill(item, m_rows[i], by, false))
                rows.push_back(item);
        }
        const auto in_order = [](const Item& a, const Item& b) {
            return std::tuple_cat(a.who(), std::tie(a.day, a.index)) < std::tuple_cat(b.who(), std::tie(b.day, b.index));
        };
        std::sort(rows.begin(), rows.end(), in_order);
        std::sort(paid.begin(), paid.end(), in_order);
        auto next = paid.begin();
        for (const Item& row : rows) {
            while (next != paid.end() && (next->who() < row.who() || (next->who() == row.who() && next->day - row.day < window.from)))
                ++next;
            if (next == paid.end()) return;
            if (next->who() != row.who() || next->day - row.day > window.to) continue;
            m_verdicts[row.index] = {repeat, next->index, why};
            m_taken[next->index] = true;
            m_matched.push_back(next->index);
            --m_left;
            ++next;
        }
    }

    const std::span<const Likeness> m_rows;
    const std::span<const EarlierPayment> m_paid;
    const Day m_today;
    std::vector<Verdict> m_verdicts;
    std::vector<bool> m_taken;
    std::vector<std::size_t> m_likely;  // rows whose accounts and amount are those of a payment
    std::size_t m_left = 0;             // how many of these are still unpaired
    std::array<bool, 4> m_there{};      // which kinds of payments occur
    Made m_made = Made::paid;
    std::vector<std::size_t> m_matched;  // payments, in the order in which they were paired
    Match m_match = Match::exact;
    Side m_payers, m_payees;
    std::unordered_multimap<std::string_view, std::string_view> m_references;  // of payments without ids, by the row that the key names
};

}  // namespace

std::vector<Verdict> find_duplicates(std::span<const Likeness> rows, std::span<const EarlierPayment> paid, Day today,
                                     RepeatedFiles& repeated) {
    Pairing pairing(rows, paid, today);
    std::vector<Verdict> verdicts = pairing.run(repeated);
    if (!pairing.has_cancelled()) return verdicts;
    const std::size_t files = repeated.size();
    const std::vector<Verdict> cancelled = Pairing(rows, paid, today).find_cancelled(verdicts, repeated);
    if (repeated.size() > files) verdicts = Pairing(rows, paid, today).run(repeated);  // The paid rows of those files are suspected too.
    for (std::size_t i = 0; i < verdicts.size(); ++i) verdicts[i].cancelled = cancelled[i].earlier;
    return verdicts;
}

}  // namespace indoubt::operators
