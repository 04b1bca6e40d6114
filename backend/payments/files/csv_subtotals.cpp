// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_subtotals.h"

#include <algorithm>
#include <array>
#include <unordered_set>

#include "payments/files/letters.h"

namespace indoubt::workload {

namespace {

// As folded() returns them, without blanks.
constexpr std::string_view unmistakable_totals =
    " subtotal subtotals grandtotal runningtotal zwischensumme zwischentotal teilergebnis gesamtergebnis "
    "soustotal totalgeneral totalgeral subtotale totaleparziale totalecomplessivo subtotaal tussentotaal eindtotaal 小计 合计 总计 ";
constexpr std::string_view other_totals =
    " total totals totalamount totaldue sum summe gesamt gesamtbetrag insgesamt ergebnis ubertrag uebertrag carriedforward broughtforward "
    "teilsumme gesamtsumme endsumme totale totali totaux totais totaal suma soma somme somma 汇总 总额 共计 ";
constexpr std::array<std::string_view, 4> chinese_totals{"小计", "合计", "总计", "汇总"};

bool is_total_word(std::string_view word) {
    static const auto all = [] {
        std::unordered_set<std::string_view> words;
        for (const std::string_view list : {unmistakable_totals, other_totals})
            for (const std::string_view one : words_of(list.substr(1, list.size() - 2))) words.insert(one);
        return words;
    }();
    return all.contains(word);
}

// The words of a folded text up to the one after its last word for a total, without numbers.
std::string wording_of(std::string_view text) {
    std::string words;
    std::size_t end = std::string::npos;
    bool after_total = false;
    for (const std::string_view word : words_of(text)) {
        if (word.find_first_not_of("0123456789") == word.npos) continue;
        words += word;
        if (after_total || is_total_word(word)) end = words.size();
        after_total = is_total_word(word);
    }
    return words.substr(0, end);
}

// "Balance due", "2 invoices": these can also describe a payment, so they count only if the row is the sum of several others.
bool is_summary(std::string text) {
    if (const std::size_t word = text.find_first_not_of("0123456789"); word != 0 && word != text.npos) text.replace(0, word, "all");
    std::erase(text, ' ');
    return lists_word(" balance balancedue amountdue saldo allinvoices allbills allpayments allsuppliers allrechnungen allerechnungen ",
                      text);
}

bool has_own_id(const PaymentOrder& order, const PaymentOrder& neighbour) {
    return order.refs.end_to_end_id != neighbour.refs.end_to_end_id && order.refs.end_to_end_id != "NOTPROVIDED";
}

// The row has no reference or id of its own, and lacks something that describes its neighbour.
bool is_blank_beside(const PaymentOrder& order, const PaymentOrder& neighbour) {
    if (!order.refs.reference.empty() || has_own_id(order, neighbour)) return false;
    return !neighbour.refs.reference.empty() || has_own_id(neighbour, order) ||
           (order.creditor.name.empty() && !neighbour.creditor.name.empty());
}

// A total may include or exclude the rows that the file marks as cancelled or paid.
struct RowSum {
    std::size_t rows = 0;
    std::uint64_t listed = 0, payable = 0;

    void add(const PaymentOrder& order) {
        const auto minor = static_cast<std::uint64_t>(order.amount.minor);
        ++rows;
        listed += minor;
        if (order.withheld.empty()) payable += minor;
    }
    bool equals(const PaymentOrder& order, std::size_t rows_min = 1) const {
        const auto minor = static_cast<std::uint64_t>(order.amount.minor);
        return rows >= rows_min && (listed == minor || payable == minor);
    }
    // Each of several rows, and their total, may have been rounded by half a minor unit.
    bool rounds_to(const PaymentOrder& order) const {
        const auto minor = static_cast<std::uint64_t>(order.amount.minor);
        const auto is_near = [&](std::uint64_t sum) { return std::max(sum, minor) - std::min(sum, minor) <= (rows + 1) / 2; };
        return rows > 1 && (is_near(listed) || (payable > 0 && is_near(payable)));
    }
};

class RowClassifier {
  public:
    RowClassifier(const std::vector<PaymentOrder>& orders, const std::vector<TotalSigns>& signs) : m_orders(orders), m_signs(signs) {}

    // Call it for each row in order.
    RowKind next(std::size_t i) {
        const RowKind kind = continues(i) ? within_group(i) : first_of_group(i);
        if (!continues(i)) m_group = m_run = {};
        if (kind != RowKind::payment) {
            m_run = m_since_total = {};
            return kind;
        }
        for (RowSum* sum : {&m_all, &m_since_total, &m_group, &m_run}) sum->add(m_orders[i]);
        m_previous = m_signs[i];
        return kind;
    }

  private:
    // A group consists of consecutive rows with one account.
    bool continues(std::size_t i) const {
        return i > 0 && i < m_orders.size() && m_orders[i].creditor.account == m_orders[i - 1].creditor.account;
    }

    bool equals_sum_above(const PaymentOrder& order, std::size_t rows_min) const {
        return m_run.equals(order, rows_min) || m_group.equals(order, rows_min) || m_since_total.equals(order, rows_min) ||
               m_all.equals(order, rows_min);
    }

    RowKind within_group(std::size_t i) const {
        const TotalSigns& signs = m_signs[i];
        // A word that the previous payment has in the same column is a name or a purpose.
        const bool mentioned = (signs.mentions & ~m_previous.mentions) != 0;
        const bool labelled = m_group.rows > 0 && (signs.labels & ~m_previous.labels) != 0;
        const bool adds_up = equals_sum_above(m_orders[i], 1);
        if (signs.formula || signs.unmistakable) return adds_up ? RowKind::total : RowKind::possible_total;
        if (labelled) return equals_sum_above(m_orders[i], signs.merged ? 1 : 2) ? RowKind::total : RowKind::possible_total;
        if (mentioned && m_group.rows > 0 && is_blank_beside(m_orders[i], m_orders[i - 1])) return RowKind::possible_total;
        return (mentioned && adds_up) || is_unlabelled_total(i) ? RowKind::possible_total : RowKind::payment;
    }

    // The row equals those above it and has no reference of its own.
    bool is_unlabelled_total(std::size_t i) const {
        const events::References &own = m_orders[i].refs, &above = m_orders[i - 1].refs;
        if (has_own_id(m_orders[i], m_orders[i - 1])) return false;
        if (own.reference == above.reference) return m_signs[i].merged && m_run.equals(m_orders[i], 2);
        return own.reference.empty() && m_run.equals(m_orders[i], m_signs[i].merged && !continues(i + 1) ? 1 : 2);
    }

    RowKind first_of_group(std::size_t i) const {
        const TotalSigns& signs = m_signs[i];
        // Pivot tables put the total above its rows.
        RowSum below;
        for (std::size_t k = i + 1; continues(k) && !m_signs[k].formula; ++k) below.add(m_orders[k]);
        if (below.equals(m_orders[i])) {
            if (signs.formula || signs.unmistakable || (below.rows > 1 && (signs.labels & ~m_signs[i + 1].labels) != 0))
                return RowKind::total;
            if ((signs.mentions & ~m_signs[i + 1].mentions) != 0) return RowKind::possible_total;
        }
        const bool suspected = signs.formula || signs.unmistakable || (signs.in_account && equals_sum_above(m_orders[i], 1)) ||
                               ((signs.labels & ~m_previous.labels) != 0 && equals_sum_above(m_orders[i], 2));
        return suspected ? RowKind::possible_total : RowKind::payment;
    }

    const std::vector<PaymentOrder>& m_orders;
    const std::vector<TotalSigns>& m_signs;
    TotalSigns m_previous;                        // of the latest payment
    RowSum m_all, m_since_total, m_group, m_run;  // A run is the part of a group since its latest total.
};

// Marks the rows that are blank or mention a total, and that are the rounded sum of the payments on one side of them. With `single_rows`,
// a blank row can also be the total of one payment. Returns whether it found a blank total.
bool mark_possible_totals(const std::vector<PaymentOrder>& orders, const std::vector<TotalSigns>& signs, bool upwards, bool single_rows,
                          std::vector<RowKind>& kinds) {
    RowSum all, since_total, group, run, since_blank;
    std::size_t previous = 0;  // the latest payment
    bool found = false, one_wording = true;
    for (std::size_t step = 0; step < orders.size(); ++step) {
        const std::size_t i = upwards ? orders.size() - 1 - step : step;
        const PaymentOrder& order = orders[i];
        if (order.creditor.account != orders[previous].creditor.account) group = run = since_blank = {};
        // Words that all rows of a group share are a name or a purpose.
        const bool same_wording = group.rows == 0 || (one_wording && signs[i].wording == signs[previous].wording);
        const bool blank = group.rows > 0 && is_blank_beside(order, orders[previous]);
        const std::array sums{&all, &since_total, &group, &run, &since_blank};
        const bool adds_up = std::ranges::any_of(sums, [&](const RowSum* sum) { return sum->rounds_to(order); }) ||
                             (single_rows && blank && since_blank.equals(order));
        found = found || (blank && adds_up);
        if (kinds[i] == RowKind::payment && adds_up && (blank || (signs[i].wording != 0 && !same_wording)))
            kinds[i] = RowKind::possible_total;
        if (kinds[i] != RowKind::payment) {
            since_total = run = since_blank = {};
            continue;
        }
        for (RowSum* sum : sums) sum->add(order);
        if (blank) since_blank = {};
        one_wording = same_wording;
        previous = i;
    }
    return found;
}

}  // namespace

TotalSigns total_signs(const CsvRow& row, const workbook::Sheet* sheet, std::size_t account_at, std::size_t amount_at) {
    TotalSigns signs;
    if (sheet) {
        const workbook::Cell* cell = sheet->find(*row.source, amount_at);
        signs.formula = cell && cell->sums_column;
        signs.merged = sheet->merged_from_above(*row.source, static_cast<std::uint32_t>(account_at)) != nullptr;
    }
    for (std::size_t column = 0; column < row.fields.size(); ++column) {
        if (column == amount_at || row.fields[column].empty()) continue;
        if (column == account_at && row.fields[column].find(' ') == std::string::npos) continue;
        std::string text = folded(row.fields[column]);
        const bool mentioned = std::ranges::any_of(words_of(text), is_total_word) ||
                               std::ranges::any_of(chinese_totals, [&](std::string_view word) { return text.find(word) != text.npos; });
        const bool qualified = mentioned && lists_word(unmistakable_totals, text.substr(0, text.find(' ')));
        if (mentioned || is_summary(text)) signs.wording = (signs.wording * 31) + std::hash<std::string>{}(wording_of(text));
        std::erase(text, ' ');
        const bool labelled = qualified || is_total_word(text);
        if (!mentioned && !labelled) continue;
        const std::uint64_t bit = std::uint64_t{1} << (column % 64);
        signs.mentions |= bit;
        if (labelled) signs.labels |= bit;
        signs.unmistakable = signs.unmistakable || lists_word(unmistakable_totals, text);
        signs.in_account = signs.in_account || column == account_at;
    }
    return signs;
}

std::vector<RowKind> classify_rows(const std::vector<PaymentOrder>& orders, const std::vector<TotalSigns>& signs) {
    RowClassifier classifier(orders, signs);
    std::vector<RowKind> kinds;
    for (std::size_t i = 0; i < orders.size(); ++i) kinds.push_back(classifier.next(i));
    for (const bool upwards : {false, true})
        if (mark_possible_totals(orders, signs, upwards, false, kinds)) mark_possible_totals(orders, signs, upwards, true, kinds);
    return kinds;
}

// "Invoice 17" and "Invoice 18", but not "January 2027".
static bool are_numbered_alike(std::string one, std::string other) {
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    return std::erase_if(one, is_digit) > 0 && std::erase_if(other, is_digit) > 0 && one == other;
}

std::vector<std::size_t> rows_equal_to_sums(const std::vector<PaymentOrder>& orders) {
    std::vector<std::size_t> found;
    RowSum all, run;
    std::unordered_set<std::string_view> accounts, references;
    for (std::size_t i = 0; i < orders.size(); ++i) {
        if (i > 0 && orders[i].creditor.account != orders[i - 1].creditor.account) run = {};
        const std::string& reference = orders[i].refs.reference;
        const bool is_new_payee = accounts.insert(orders[i].creditor.account).second,
                   is_new_reference = references.insert(reference).second;
        const bool is_labelled = (i > 0 && has_own_id(orders[i], orders[i - 1])) ||
                                 (is_new_reference && i > 0 && are_numbered_alike(reference, orders[i - 1].refs.reference)) ||
                                 (is_new_payee && (!reference.empty() || !orders[i].creditor.name.empty()));
        if (orders[i].withheld.empty() && !is_labelled && (run.equals(orders[i], 2) || all.equals(orders[i], 2))) {
            found.push_back(i);
            run = {};
        } else {
            for (RowSum* sum : {&all, &run}) sum->add(orders[i]);
        }
    }
    return found;
}

}  // namespace indoubt::workload
