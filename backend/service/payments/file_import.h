// SPDX-License-Identifier: GPL-3.0-or-later
// The earlier payments that one import knows. It checks its rows for duplicates, as a whole file or in batches, and never matches one
// payment with two rows. One thread at a time.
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
    std::shared_ptr<const events::EarlierPayment> earlier;              // the payment that the row duplicates
    const char* why = "";                                               // the reason for a suspicion
    std::shared_ptr<const events::EarlierPayment> cancelled = nullptr;  // the cancelled payment that it repeats
    bool is_new() const { return repeat == DuplicateKind::none || repeat == DuplicateKind::tried_before; }
};
// Which doubts the sender of a row has answered.
struct Allowed {
    bool duplicate = false, cancelled = false;
};
// The answer to the sender of the row. For a row that may be paid, it has `applied` set and no outcome.
Progress answer_of(const Judged& judged);
Text withdrawn_words(const events::Record& over);  // "withdrawn by ana on 2026-12-20: paid in cash"

class FileImport {
  public:
    using Earlier = std::vector<events::EarlierPayment>;

    // Takes the rows of the whole file, and every payment that they could duplicate. The verdicts are kept for when the rows are submitted.
    // `remapped` was paid from the same file with another column mapping, which makes its rows suspected regardless of their contents.
    std::vector<Judged> judge_file(const std::vector<events::Likeness>& file, Earlier&& earlier, events::Day today,
                                   const Earlier& remapped = {});
    // Earlier payments are looked up at the payer's participant. Nothing is known about a row until it has been looked up.
    void looked_up(const std::string& money, base::NodeId payer) { m_looked_up[money].insert(payer); }
    bool knows(const std::string& money, base::NodeId payer) const;
    void heard_of(Earlier&& paid);  // found now, or paid by other imports meanwhile
    std::vector<Judged> judge(const std::vector<events::Likeness>& rows, const std::vector<Allowed>& allowed, events::Day today);
    // Whether the check of the whole file allows the row to be paid. It ignores what other imports have done since.
    bool may_be_paid(const std::string& key, Allowed allowed) const;

  private:
    bool m_whole_file = false;
    RepeatedFiles m_repeated_files;
    std::unordered_map<std::string, Judged> m_judged;                     // rows of the whole file, by key
    std::unordered_map<std::string, std::set<base::NodeId>> m_looked_up;  // by Likeness::money
    std::unordered_map<std::string, Earlier> m_left;                      // by Likeness::money: payments that no row has matched yet
    std::unordered_set<base::Xid, base::IdHash> m_known;                  // every payment that was ever in m_left
    std::unordered_set<std::string> m_known_scheduled, m_known_over;      // those that had no XID then, by key
    bool is_news(const events::EarlierPayment& one);
};

}  // namespace indoubt::operators
