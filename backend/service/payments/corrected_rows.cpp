// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/corrected_rows.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <unordered_map>
#include <unordered_set>

#include "base/text.h"

namespace indoubt::operators {
namespace {

using events::CorrectionKeys;
using events::EarlierPayment;
using events::has_number;
using events::Likeness;

// The same number can name different accounts at two participants or banks.
bool may_be_one_account(const Likeness::Account& a, const Likeness::Account& b) {
    if (!a.bank.empty() && !b.bank.empty()) return a.bank == b.bank;
    return a.node.empty() || b.node.empty() || a.node == b.node;
}

bool have_other_ids(const Likeness& a, const Likeness& b) {
    return events::identifies_payment(a.end_to_end_id) && events::identifies_payment(b.end_to_end_id) && a.end_to_end_id != b.end_to_end_id;
}

class CorrectionSearch {
  public:
    CorrectionSearch(std::span<const Likeness> rows, std::span<const EarlierPayment> paid, events::Day today,
                     std::vector<Verdict>& verdicts)
        : m_rows(rows), m_paid(paid), m_today(today), m_verdicts(verdicts), m_taken(paid.size()) {
        for (const Verdict& verdict : verdicts) {
            if (verdict.repeat == DuplicateKind::none) continue;
            m_taken[verdict.earlier] = true;
            if (const std::string& file = paid[verdict.earlier].like.message_id; !file.empty()) m_repeated_files.insert(file);
        }
        for (std::size_t i = 0; i < paid.size(); ++i) {
            const CorrectionKeys keys = events::correction_keys(paid[i].like);
            note_payee(keys, paid[i].like.message_id, paid[i].like);
            for (const std::string* key : keys.all())
                if (!key->empty() && !m_taken[i] && !paid[i].over) m_candidates[*key].push_back(i);
        }
    }

    void run() {
        // An answer lifts a suspicion, but must not pay a UETR again.
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            Verdict& verdict = m_verdicts[i];
            if (verdict.repeat != DuplicateKind::suspected || m_rows[i].uetr.empty()) continue;
            if (const EarlierPayment& one = m_paid[verdict.earlier]; !one.over && one.like.uetr == m_rows[i].uetr)
                verdict.repeat = DuplicateKind::paid_before;
        }
        if (m_candidates.empty()) return;
        for (const Likeness& row : m_rows) note_payee(m_keys.emplace_back(events::correction_keys(row)), {}, row);
        pair(&CorrectionKeys::uetr, translatable("the same UETR"), [](std::size_t, const EarlierPayment&) { return true; });
        pair(&CorrectionKeys::id, translatable("the same payer and id within 5 days, with another amount or account"),
             [this](std::size_t row, const EarlierPayment& one) { return is_recent(m_rows[row], one) && has_own_id(row, one); });
        pair(&CorrectionKeys::purpose, translatable("the same accounts and reference within 5 days, with another amount"),
             [this](std::size_t row, const EarlierPayment& one) { return has_same_purpose(m_rows[row], one); });
        const char* moved = translatable("the same id or reference, and that payment is still scheduled for another date");
        pair(&CorrectionKeys::id, moved,
             [this](std::size_t row, const EarlierPayment& one) { return one.scheduled && has_own_id(row, one); });
        pair(&CorrectionKeys::purpose, moved, [this](std::size_t row, const EarlierPayment& one) {
            const Likeness& like = m_rows[row];
            return one.scheduled && !one.like.message_id.empty() && has_number(like.reference) && !have_other_ids(like, one.like) &&
                   may_be_one_account(like.payee, one.like.payee);
        });
    }

  private:
    using IdInFile = std::pair<std::string, std::string_view>;  // The file that is being imported has no name.

    void note_payee(const CorrectionKeys& keys, std::string_view file, const Likeness& like) {
        if (keys.id.empty()) return;
        const std::string_view accounts = std::string_view(like.money).substr(0, like.money.rfind(' '));
        if (m_payees.try_emplace({keys.id, file}, accounts).first->second != accounts) m_shared_ids.insert({keys.id, file});
    }

    bool has_own_id(std::size_t row, const EarlierPayment& one) const {
        const std::string& id = m_keys[row].id;
        return !m_shared_ids.contains({id, {}}) && !m_shared_ids.contains({id, one.like.message_id});
    }

    bool is_recent(const Likeness& row, const EarlierPayment& one) const {
        return std::abs(row.date.value_or(m_today) - one.like.date.value_or(one.paid)) <= events::repeat_days;
    }

    bool has_same_purpose(const Likeness& row, const EarlierPayment& one) const {
        const Likeness& earlier = one.like;
        const bool dates_differ = row.date && earlier.date && row.date != earlier.date;
        if (!is_recent(row, one) || dates_differ || row.money == earlier.money || !may_be_one_account(row.payee, earlier.payee))
            return false;
        const bool reference_identifies = !row.reference.empty() && (!have_other_ids(row, earlier) || has_number(row.reference) ||
                                                                     (row.date && row.date == earlier.date));
        return reference_identifies || m_repeated_files.contains(earlier.message_id);
    }

    template <class Fits>
    void pair(std::string CorrectionKeys::*key, const char* why, const Fits& fits) {
        constexpr std::size_t tried_max = 16;  // keeps many rows with one key cheap
        for (std::size_t row = 0; row < m_rows.size(); ++row) {
            const DuplicateKind before = m_verdicts[row].repeat;
            const auto found = m_candidates.find(m_keys[row].*key);
            if (found == m_candidates.end() || before == DuplicateKind::paid_before || before == DuplicateKind::suspected) continue;
            std::vector<std::size_t>& left = found->second;
            for (std::size_t at = left.size(), tried = 0; at-- > 0 && tried++ < tried_max;) {
                const std::size_t i = left[at];
                if (m_taken[i] || !may_be_one_account(m_rows[row].payer, m_paid[i].like.payer) || !fits(row, m_paid[i])) continue;
                const bool is_same = key == &CorrectionKeys::uetr && m_rows[row].money == m_paid[i].like.money;
                m_verdicts[row] = {is_same ? DuplicateKind::paid_before : DuplicateKind::suspected, i, why};
                m_taken[i] = true;
                left.erase(left.begin() + static_cast<std::ptrdiff_t>(at));
                break;
            }
        }
    }

    const std::span<const Likeness> m_rows;
    const std::span<const EarlierPayment> m_paid;
    const events::Day m_today;
    std::vector<Verdict>& m_verdicts;
    std::vector<bool> m_taken;
    std::vector<CorrectionKeys> m_keys;  // of the rows
    std::unordered_set<std::string_view> m_repeated_files;
    std::unordered_map<std::string, std::vector<std::size_t>> m_candidates;  // by key, oldest first
    std::map<IdInFile, std::string_view> m_payees;
    std::set<IdInFile> m_shared_ids;
};

}  // namespace

void find_corrections(std::span<const Likeness> rows, std::span<const EarlierPayment> paid, events::Day today,
                      std::vector<Verdict>& verdicts) {
    CorrectionSearch(rows, paid, today, verdicts).run();
}

}  // namespace indoubt::operators
