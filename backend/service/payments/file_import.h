// SPDX-License-Identifier: GPL-3.0-or-later
// What one import knows of earlier payments: it judges its rows, the whole file at once or some at a time, and never holds one
// payment against two of them. One thread at a time.
#pragma once
#include <memory>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include "base/text.h"
#include "service/host/host.h"
#include "service/payments/duplicates.h"

namespace indoubt::operators {

struct Judged {
    DuplicateKind repeat = DuplicateKind::none;
    std::shared_ptr<const events::EarlierPayment> earlier;  // that it repeats
    const char* why = "";                                   // of a suspicion, in words
};
// The answer to the sender of the row. Of a row that may be paid: `applied`, and no outcome.
Progress answer_of(const Judged& judged);
Text withdrawn_words(const events::Record& over);  // "withdrawn by ana on 2026-12-20: paid in cash"

class FileImport {
  public:
    using Earlier = std::vector<events::EarlierPayment>;

    // The rows of the whole file, and every payment that they could repeat. Rows that come later, one by one, keep what is found now.
    // `remapped` was paid from the same file with another column mapping, and makes its rows suspected whatever they say now.
    std::vector<Judged> judge_file(const std::vector<events::Likeness>& file, Earlier&& earlier, events::Day today,
                                   const Earlier& remapped = {});
    // Earlier payments are looked up where the payer's account is. Of rows that nobody has looked up yet nothing is known.
    void looked_up(const std::string& money, base::NodeId payer) { m_looked_up[money].insert(payer); }
    bool knows(const std::string& money, base::NodeId payer) const;
    void heard_of(Earlier&& paid);  // found now, or paid by other imports meanwhile
    // `allowed`: beside the rows, whether a suspicion is to be overlooked.
    std::vector<Judged> judge(const std::vector<events::Likeness>& rows, const std::vector<bool>& allowed, events::Day today);
    // The comparison of the whole file found that it may be paid, whatever others do meanwhile.
    bool may_be_paid(const std::string& key, bool allowed) const;

  private:
    bool m_whole_file = false;
    RepeatedFiles m_repeated_files;
    std::unordered_map<std::string, Judged> m_judged;                     // rows of the whole file, by key
    std::unordered_map<std::string, std::set<base::NodeId>> m_looked_up;  // by money
    std::unordered_map<std::string, Earlier> m_left;                      // by money: payments that no row has repeated yet
    std::unordered_set<base::Xid, base::IdHash> m_known;                  // every payment that was ever among them
    std::unordered_set<std::string> m_known_scheduled, m_known_over;      // those that had no XID then, by key
    bool is_news(const events::EarlierPayment& one);
};

}  // namespace indoubt::operators
