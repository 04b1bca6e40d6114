// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_names.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/plain_text.h"
#include "base/strings.h"
#include "payments/files/csv_vocabulary.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"

namespace indoubt::workload {

namespace {

namespace sense = vocabulary;
using Dates = Readings::Dates;

constexpr std::size_t name_bytes_max = 100;  // longer ones are sentences
constexpr int own_rank = 9;

std::string without_blanks(std::string text) {
    std::erase(text, ' ');
    return text;
}

struct Stem {
    enum class Place { anywhere, whole_word, inside } place;
    std::uint64_t sense;
    std::string_view clearing;
};
struct Stems {
    std::unordered_map<std::string, std::vector<Stem>> all;
    std::size_t longest = 0;
};

const Stems& stems() {
    static const Stems made = [] {
        Stems out;
        const auto add = [&out](std::string_view words, std::uint64_t sense, std::string_view clearing) {
            for (std::string_view word : words_of(words)) {
                const auto place = word.starts_with('=')   ? Stem::Place::whole_word
                                   : word.starts_with('~') ? Stem::Place::inside
                                                           : Stem::Place::anywhere;
                if (place != Stem::Place::anywhere) word.remove_prefix(1);
                std::string typed(word);  // with umlauts spelt ae, oe and ue
                for (const auto& [umlaut, letters] : {std::pair{"ä", "ae"}, std::pair{"ö", "oe"}, std::pair{"ü", "ue"}})
                    for (std::size_t at = 0; (at = typed.find(umlaut)) != typed.npos;) typed.replace(at, 2, letters);
                for (const std::string& key : {without_blanks(folded(word)), typed}) {
                    auto& same = out.all[key];
                    if (same.empty() || same.back().sense != sense || same.back().place != place) same.push_back({place, sense, clearing});
                    out.longest = std::max(out.longest, key.size());
                }
            }
        };
        for (const auto& [sense, words] : sense::words) add(words, sense, {});
        for (const auto& [words, system] : sense::clearings) add(words, sense::number, system);
        return out;
    }();
    return made;
}

struct Meaning {
    int parts = 0;
    std::uint64_t senses = 0;
    std::string_view clearing;
};

// Splits the name into as few known words as possible. Returns nothing if any part is unknown.
std::optional<Meaning> meaning_of(const std::string& words) {
    std::string letters;
    std::vector<bool> begins;  // whether a word begins at this letter
    bool next_begins = true;
    for (const char c : words) {
        if (c != ' ') letters += c, begins.push_back(next_begins);
        next_begins = c == ' ';
    }
    begins.push_back(true);
    std::vector<std::optional<Meaning>> reached(letters.size() + 1);
    reached[0] = Meaning{};
    const auto reach = [&](std::size_t end, const Meaning& so_far, std::uint64_t senses, std::string_view clearing) {
        const Meaning there{so_far.parts + 1, so_far.senses | senses, clearing.empty() ? so_far.clearing : clearing};
        if (!reached[end] || there.parts < reached[end]->parts) reached[end] = there;
    };
    for (std::size_t at = 0; at < letters.size(); ++at) {
        if (!reached[at]) continue;
        const Meaning so_far = *reached[at];
        if (const std::size_t behind = std::min(letters.find_first_not_of("0123456789", at), letters.size()); at > 0 && behind > at)
            reach(behind, so_far, sense::numbered, {});  // "Verwendungszweck 2"
        for (std::size_t end = at + 1; end <= std::min(letters.size(), at + stems().longest); ++end) {
            const auto found = stems().all.find(letters.substr(at, end - at));
            if (found == stems().all.end()) continue;
            for (const Stem& stem : found->second) {
                if (stem.place == Stem::Place::whole_word && !(begins[at] && begins[end])) continue;
                if (stem.place == Stem::Place::inside && begins[at]) continue;
                const bool direction = (stem.sense & (sense::from | sense::to)) != 0;
                reach(end, so_far, direction && at > 0 ? 0 : stem.sense, stem.clearing);
            }
        }
    }
    return reached.back();
}

// Reads a date format in a column name: "DD/MM/YYYY", "TT.MM.JJJJ", "MM/DD/YY".
std::optional<Dates> order_of_dates(std::string_view word) {
    std::vector<std::string> parts(1);
    for (const char c : word) {
        const char small = base::lower(c);
        if (c == '.' || c == '/' || c == '-') {
            parts.emplace_back();
        } else if (std::string_view("dtjgmya").find(small) == std::string_view::npos ||
                   (!parts.back().empty() && parts.back().back() != small)) {
            return std::nullopt;
        } else {
            parts.back() += small;
        }
    }
    if (parts.size() != 3 || parts[0].empty() || parts[1].empty() || parts[2].empty()) return std::nullopt;
    const auto begins_with = [](const std::string& part, std::string_view letters) {
        return letters.find(static_cast<char>(part[0] | 0x20)) != letters.npos;
    };
    // "JJ.MM.TT" begins with the year, "JJ/MM/AA" with the day.
    if (parts[0].size() > 2 || begins_with(parts[0], "ya") || begins_with(parts[2], "dtg")) return Dates::year_first;
    return begins_with(parts[0], "m") ? Dates::month_first : Dates::day_first;
}

// Removes a currency or a date format from the name.
std::string without_details(const std::string& plain, ColumnName& out) {
    const bool chinese =
        std::any_of(plain.begin(), plain.end(), [](char c) { return static_cast<unsigned char>(c) >= 0xe4; });  // U+4000 on
    std::string rest;
    const auto each = [](std::string_view text, std::string_view between, const auto& keep) {
        std::string kept;
        for (std::size_t from = 0, end = 0; from < text.size(); from = end) {
            end = std::min(text.find_first_of(between, from), text.size());
            if (const std::string_view word = text.substr(from, end - from); !word.empty() && keep(word)) kept += word;
            if (end < text.size()) kept += text[end++];
        }
        return kept;
    };
    rest = each(plain, " ()[],:", [&out](std::string_view word) {
        const auto order = order_of_dates(word);
        if (order) out.dates = *order;
        return !order;
    });
    return each(rest, " ()[],:/_-", [&out, chinese](std::string_view word) {
        const base::Currency one = currency_in_heading(word, chinese);
        if (!one.empty()) out.currency = one;
        return one.empty();
    });
}

// Derives the column from the combined meaning of the words in its name.
class Judge {
  public:
    Judge(std::uint64_t senses, std::string_view clearing, ColumnName& out) : m_senses(senses), m_out(out) { m_out.clearing = clearing; }

    void run() {
        using namespace vocabulary;
        if ((has(booked) && !has(purpose)) || (has(payer) && has(payee))) {
            m_out.of_bookings = true;
        } else if (has(end_to_end)) {
            is(end_to_end_id, 3);
        } else if (!m_out.clearing.empty()) {
            is_whose(debtor_branch, creditor_branch, 1);
        } else if (has(branch_name) || has(other)) {
            return;
        } else if (has(bic) || (has(bank) && has(id))) {
            is_whose(debtor_bic, creditor_bic, 1);
        } else if (has(given)) {
            is(first_name, 1);
        } else if (has(family)) {
            is(last_name, 1);
        } else if (has(account | iban) && !has(name | unit | purpose | note | date | money)) {
            is_whose(debtor_account, creditor_account, has(iban) ? 2 : 0);
        } else if (has(bank) && !has(account)) {
            return;
        } else if (has(date)) {
            if (!has(invoice | staff | customer)) is(execution_date, has(execution) ? 4 : has(payment) ? 3 : has(due | value) ? 2 : 1);
        } else {
            judge_the_rest();
        }
    }

  private:
    void judge_the_rest() {
        using namespace vocabulary;
        if (has(unit)) {
            if (!has(account)) is(currency, 2);
            m_out.or_date = has(value);
        } else if (has(money | wages)) {
            is_amount(has(money) && !has(part | invoice) ? 2 : 1);
        } else if (has(customer) && has(purpose)) {
            is(end_to_end_id, 2);
        } else if (has(purpose | invoice)) {
            is(reference, 2);
        } else if (has(note)) {
            is(reference, 1);
        } else if (has(id | number)) {
            if (!has(payee | staff | customer | bank) && (has(id | payment))) is(end_to_end_id, has(payment) ? 2 : 1);
        } else if (has(name)) {
            is_whose(debtor_name, creditor_name, 2);
        } else if (has(execution | due | value)) {
            is(execution_date, has(execution) ? 4 : 2);
        } else if (has(part)) {
            is_amount(1);
        } else if (has(from | to)) {
            is_whose(debtor_account, creditor_account, 0);
        } else if (has(payee) || (has(payer) && !has(payment))) {
            is_whose(debtor_name, creditor_name, -2);
        }
    }

    bool has(std::uint64_t senses) const { return (m_senses & senses) != 0; }
    void is(CsvColumn column, int rank) {
        m_out.column = column;
        m_out.rank = rank;
    }
    void is_amount(int rank) {
        using namespace vocabulary;
        is(amount, rank);
        m_out.paid = has(payment);
        m_out.rival = has(part | payment) && !has(invoice | wages);
    }
    void is_whose(CsvColumn debtors, CsvColumn creditors, int rank) {
        m_out.whose = has(vocabulary::payer | vocabulary::payee | vocabulary::from | vocabulary::to);
        is(has(vocabulary::payer | vocabulary::from) ? debtors : creditors, rank + (m_out.whose ? 2 : 0));
    }

    const std::uint64_t m_senses;
    ColumnName& m_out;
};

}  // namespace

std::string_view own_name(CsvColumn column) {
    return column <= charge_bearer ? own_names[static_cast<std::size_t>(column)].name : std::string_view("name");
}

ColumnName column_named(std::string_view written) {
    ColumnName out;
    if (written.size() > name_bytes_max) return out;
    static const auto ours = [] {
        std::array<std::string, own_names.size()> names;
        std::transform(own_names.begin(), own_names.end(), names.begin(),
                       [](const OwnName& own) { return without_blanks(folded(own.name)); });
        return names;
    }();
    const std::string rest = without_details(base::plain_text(written), out), words = folded(rest);
    if (rest.find("¥") != rest.npos || rest.find("￥") != rest.npos) return {};  // ambiguous: yen or yuan
    if (const auto own = std::find(ours.begin(), ours.end(), without_blanks(words)); own != ours.end()) {
        out.column = static_cast<CsvColumn>(own - ours.begin());
        out.rank = own_rank;
        out.own = out.whose = true;
        out.understood = out.column != currency;
        return out;
    }
    auto meaning = meaning_of(words);
    const auto is_scaled = [&] { return meaning && (meaning->senses & sense::money) != 0 && (meaning->senses & sense::numbered) != 0; };
    if (const std::size_t open = rest.find('('); !meaning && open != rest.npos) {
        // Text in brackets may be ignored, except for an amount, where it could be "in thousands".
        meaning = meaning_of(folded(rest.substr(0, open) + " " + rest.substr(std::min(rest.find(')', open), rest.size()))));
        if (meaning && (meaning->senses & sense::money) != 0) return {};
    }
    if (!meaning || is_scaled() || (meaning->senses & sense::below) != 0) return {};   // "Amount ('000)"
    if (meaning->parts == 0 && !out.currency.empty()) meaning->senses = sense::money;  // a column called "EUR"
    Judge(meaning->senses, meaning->clearing, out).run();
    // "Payment", "From" and "Due" alone say too little, and a further currency may be that of the amount.
    constexpr std::uint64_t vague =
        sense::payment | sense::from | sense::to | sense::due | sense::execution | sense::value | sense::numbered;
    out.understood = (meaning->senses & ~vague) != 0 && (meaning->senses & sense::unit) == 0;
    return out;
}

FooterWords footer_words(std::string_view words, bool counts) {
    if (words.empty() || words.size() > name_bytes_max) return FooterWords::none;
    ColumnName details;
    const auto meaning = meaning_of(folded(without_details(base::plain_text(words), details)));
    const auto has = [&meaning](std::uint64_t senses) { return (meaning->senses & senses) != 0; };
    const std::uint64_t sums = sense::part | sense::money, notes = sense::page | sense::made | sense::note | sense::other | sense::date,
                        people = sense::people | sense::payee | sense::staff, payments = sense::entry | sense::payment | sense::booked,
                        numbers = sense::counted | sense::number;
    if (!meaning || has(~(sums | notes | people | payments | numbers | sense::unit | sense::value | sense::below)))
        return FooterWords::none;
    if (has(notes)) return FooterWords::note;
    if (has(people)) return counts || has(numbers) ? FooterWords::payees : FooterWords::none;
    if (has(sense::counted) || (has(payments) && (has(sense::number) || (counts && !has(sums))))) return FooterWords::payments;
    return has(sums) ? FooterWords::total : FooterWords::none;
}

}  // namespace indoubt::workload
