// SPDX-License-Identifier: GPL-3.0-or-later
// The search index in parts of some ten thousand payments, in the order of the log. For each sequence of three bytes a part keeps which of
// its payments have it in a text. What is looked for can only be in those that have all of its sequences; whether it is, their texts tell,
// which the part keeps too, packed. Three bytes are a letter of Chinese, or some of another script, so parts of words are found in each.
// Internal to storage/.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "events/record.h"
#include "events/search_terms.h"
#include "storage/search/payment_set.h"

namespace indoubt::storage {

// Three bytes as a number; so sequences that begin alike stand together. What is no text has numbers that begin with a byte of no text.
using Sequence = std::uint32_t;

// All that is searched in a payment, in one string: its texts and amounts, with a sign before and behind each.
std::string searched_in(const events::Payment& payment);
std::string searched_in_reason(const events::Record& refusal);
// In which lists it is, each once; and, when it was aborted, for that and for the reason.
std::vector<Sequence> sequences_of(std::string_view searched);
std::vector<Sequence> sequences_of_abort(const events::Record& decision);

// Whether a payment fits, by what is known of it alone.
struct OnePayment {
    const base::Xid& xid;
    std::string_view searched;
    bool aborted = false;
    bool reason_elsewhere = false;  // of its abort: any text may stand there
    std::int64_t begun_ns = 0;      // 0: that was asked before
};
bool holds(const events::SearchTerms& terms, const OnePayment& payment);

// The lists of a part, in memory or on disk.
class PartLists {
  public:
    virtual ~PartLists() = default;
    // Adds the payments that have one of these sequences, both ends included. False: the disk says why.
    virtual bool add(Sequence first, Sequence last, PaymentSet& into) = 0;
    // searched_in() of the payment in this place, until the next call; nothing: the disk says why.
    virtual std::optional<std::string_view> searched(std::size_t place) = 0;
};

// Who the payments of a part are, and about when they began.
struct PartPayments {
    static constexpr std::size_t between_times = 256;
    std::vector<base::Xid> xids;
    std::vector<std::int64_t> begun_ns;  // of the first of each 256, and of the last
    void add(const base::Xid& xid, std::int64_t begun);
    std::optional<std::size_t> place_of(const base::Xid& xid) const;

    std::string packed_xids() const;
    std::string packed_times() const;
    static bool unpack(std::string_view xids, std::string_view times, PartPayments& into);
};

// The payments of a part that fit, from the newest on, until `take(place)` says false. False: the part could not be read.
bool each_fitting(const events::SearchTerms& terms, const PartPayments& payments, PartLists& lists,
                  const std::function<bool(std::size_t)>& take);

// The same where there are no lists any more: all that fit by their XIDs and times, whatever their texts say.
void each_possible(const events::SearchTerms& terms, const PartPayments& payments, const std::function<bool(std::size_t)>& take);

// The part that still grows, in memory.
class GrowingPart final : public PartLists {
  public:
    using Lists = std::unordered_map<Sequence, PlaceList>;
    GrowingPart() = default;
    // Of what was read from disk, to go on with.
    GrowingPart(PartPayments payments, std::vector<std::string> searched, Lists lists)
        : m_payments(std::move(payments)), m_searched(std::move(searched)), m_lists(std::move(lists)) {}
    void add(const base::Xid& xid, std::int64_t begun, std::string searched, const std::vector<Sequence>& sequences);
    // Of one that it has. False: it is in an older part.
    bool add_later(const base::Xid& xid, const std::vector<Sequence>& sequences);
    bool add(Sequence first, Sequence last, PaymentSet& into) override;
    std::optional<std::string_view> searched(std::size_t place) override { return m_searched[place]; }
    const PartPayments& payments() const { return m_payments; }
    const std::vector<std::string>& all_searched() const { return m_searched; }
    std::size_t size() const { return m_payments.xids.size(); }
    // Each list as it is to lie on disk, in the order of its sequences, until `put` says false.
    bool each(const std::function<bool(Sequence, const std::string&)>& put) const;

  private:
    PartPayments m_payments;
    std::vector<std::string> m_searched;
    Lists m_lists;
};

}  // namespace indoubt::storage
