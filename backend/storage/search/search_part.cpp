// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/search_part.h"

#include <algorithm>

#include "base/hash.h"
#include "storage/tables/archive.h"

namespace indoubt::storage {

namespace {

using events::SearchTerms;

constexpr char before_text = '\x01', behind_text = '\0',
               before_amount = '\x02';  // a text that holds them is found once too often, and then looked at
constexpr Sequence amounts = 0xff0000;  // no UTF-8 begins so; equal amounts share one of 4096 lists with few others
constexpr std::uint64_t amount_lists = 4096;
constexpr Sequence aborted_payments = 0xfe0000;

Sequence sequence_at(std::string_view text, std::size_t at) {
    const auto byte = [&](std::size_t i) { return static_cast<Sequence>(static_cast<unsigned char>(text[at + i])); };
    return byte(0) << 16 | byte(1) << 8 | byte(2);
}

Sequence list_of_amount(std::string_view key) { return amounts | static_cast<Sequence>(base::Hasher().add(key).value() % amount_lists); }

std::string looked_for(const SearchTerms& term);

std::vector<Sequence> each_once(std::vector<Sequence> sequences) {
    std::sort(sequences.begin(), sequences.end());
    sequences.erase(std::unique(sequences.begin(), sequences.end()), sequences.end());
    return sequences;
}

bool fit_list(Sequence list, PartLists& lists, PaymentSet& found) {
    PaymentSet have;
    if (!lists.add(list, list, have)) return false;
    found &= have;
    return true;
}

bool fit_text(const SearchTerms& term, PartLists& lists, PaymentSet& found) {
    const std::string text = looked_for(term);
    if (text.size() < 2) return true;  // one letter or digit: nearly every payment has it
    if (text.size() == 2) {
        PaymentSet have;
        const Sequence first = sequence_at(text + behind_text, 0);
        if (!lists.add(first, first | 0xff, have)) return false;
        found &= have;
        return true;
    }
    // What tells one reference from the next stands at its end.
    for (std::size_t at = text.size() - 2; at-- > 0 && !found.empty();)
        if (!fit_list(sequence_at(text, at), lists, found)) return false;
    return true;
}

void fit_xid(const SearchTerms& term, const PartPayments& payments, PaymentSet& found) {
    // All that a coordinator has made begin alike, up to the last 16 digits.
    constexpr std::size_t own_digits = 16;
    PaymentSet fit;
    std::string alike;
    const base::Xid* before = nullptr;
    for (std::size_t place = 0; place < payments.xids.size(); ++place) {
        const base::Xid& xid = payments.xids[place];
        if (!before || before->coordinator != xid.coordinator || before->cluster != xid.cluster) alike = xid.text();
        before = &xid;
        const std::size_t sure = std::min(term.text.size(), alike.size() - own_digits);
        if (alike.compare(0, sure, term.text, 0, sure) != 0) continue;
        if (sure == term.text.size() && term.tail.empty()) {
            fit.add(place);
            continue;
        }
        const std::string text = xid.text();
        if (text.starts_with(term.text) && text.ends_with(term.tail)) fit.add(place);
    }
    found &= fit;
}

void fit_time(const SearchTerms& term, const PartPayments& payments, PaymentSet& found) {
    PaymentSet fit;
    for (std::size_t i = 0; i * PartPayments::between_times < payments.xids.size(); ++i) {
        const std::size_t from = i * PartPayments::between_times, to = std::min(from + PartPayments::between_times, payments.xids.size());
        if (payments.begun_ns[i] <= term.until_ns && payments.begun_ns[i + 1] >= term.from_ns) fit.add(from, to);
    }
    found &= fit;
}

// Leaves in `found` what fits.
bool fit(const SearchTerms& term, const PartPayments& payments, PartLists& lists, PaymentSet& found) {
    switch (term.op) {
        case SearchTerms::Op::anything:
            return true;
        case SearchTerms::Op::text:
            return fit_text(term, lists, found);
        case SearchTerms::Op::xid:
            return fit_xid(term, payments, found), true;
        case SearchTerms::Op::begun:
            return fit_time(term, payments, found), true;
        case SearchTerms::Op::aborted:
            return fit_list(aborted_payments, lists, found);
        case SearchTerms::Op::amount:
            return fit_list(list_of_amount(term.text), lists, found);
        case SearchTerms::Op::all_of:
            return std::all_of(term.parts.begin(), term.parts.end(),
                               [&](const SearchTerms& part) { return found.empty() || fit(part, payments, lists, found); });
        case SearchTerms::Op::any_of: {
            PaymentSet any;
            for (const SearchTerms& part : term.parts) {
                PaymentSet one = found;
                if (!fit(part, payments, lists, one)) return false;
                any |= one;
            }
            found = any;
            return true;
        }
    }
    return true;
}

void add_text(std::string_view text, std::string& searched) {
    const std::string key = events::search_key(text);
    if (key.empty()) return;
    const std::string one = before_text + key + behind_text;
    if (searched.find(one) == std::string::npos) searched += one;
}

void add_amount(const events::Amount& amount, std::string& searched) {
    const std::string one = before_amount + events::amount_key(amount) + behind_text;
    if (searched.find(one) == std::string::npos) searched += one;
}

// As it stands in searched_in().
std::string looked_for(const SearchTerms& term) {
    if (term.op == SearchTerms::Op::amount) return before_amount + term.text + behind_text;
    return (term.from_start ? std::string(1, before_text) : std::string()) + term.text +
           (term.to_end ? std::string(1, behind_text) : std::string());
}

void put_number(std::string& bytes, std::uint64_t number) {
    for (; number >= 128; number >>= 7) bytes += static_cast<char>(number | 128);
    bytes += static_cast<char>(number);
}

bool take_number(std::string_view& bytes, std::uint64_t& number) {
    number = 0;
    for (int shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
        const auto byte = static_cast<unsigned char>(bytes.front());
        bytes.remove_prefix(1);
        number |= std::uint64_t{byte & 127u} << shift;
        if (byte < 128) return true;
    }
    return false;
}

bool follows(const base::Xid& xid, const base::Xid& before) {
    return xid.coordinator == before.coordinator && xid.incarnation == before.incarnation && xid.cluster == before.cluster &&
           xid.counter > before.counter;
}

}  // namespace

bool holds(const SearchTerms& term, const OnePayment& payment) {
    const auto one = [&](const SearchTerms& part) { return holds(part, payment); };
    switch (term.op) {
        case SearchTerms::Op::anything:
            return true;
        case SearchTerms::Op::begun:
            return payment.begun_ns == 0 || (term.from_ns <= payment.begun_ns && payment.begun_ns <= term.until_ns);
        case SearchTerms::Op::aborted:
            return payment.aborted;
        case SearchTerms::Op::amount:
            return payment.searched.find(looked_for(term)) != std::string_view::npos;
        case SearchTerms::Op::text:
            return payment.reason_elsewhere || payment.searched.find(looked_for(term)) != std::string_view::npos;
        case SearchTerms::Op::xid: {
            const std::string text = payment.xid.text();
            return text.starts_with(term.text) && text.ends_with(term.tail);
        }
        case SearchTerms::Op::all_of:
            return std::all_of(term.parts.begin(), term.parts.end(), one);
        case SearchTerms::Op::any_of:
            return std::any_of(term.parts.begin(), term.parts.end(), one);
    }
    return true;
}

bool each_fitting(const SearchTerms& terms, const PartPayments& payments, PartLists& lists, const std::function<bool(std::size_t)>& take) {
    PaymentSet found = PaymentSet::all(payments.xids.size()), aborted;
    if (!fit(terms, payments, lists, found)) return false;
    if (terms.op == SearchTerms::Op::anything) return found.backwards(take), true;
    if (found.empty()) return true;
    if (!lists.add(aborted_payments, aborted_payments, aborted)) return false;
    bool good = true;
    found.backwards([&](std::size_t place) {
        const auto searched = lists.searched(place);
        good = searched.has_value();
        if (!good) return false;
        const bool was_aborted = aborted.has(place);
        return !holds(terms, {payments.xids[place], *searched, was_aborted, was_aborted}) || take(place);
    });
    return good;
}

namespace {

SearchTerms without_lists(SearchTerms term) {
    for (SearchTerms& part : term.parts) part = without_lists(std::move(part));
    const bool known = term.op == SearchTerms::Op::xid || term.op == SearchTerms::Op::begun || !term.parts.empty();
    return known ? term : SearchTerms{};
}

class NoLists final : public PartLists {
    bool add(Sequence, Sequence, PaymentSet&) override { return false; }
    std::optional<std::string_view> searched(std::size_t) override { return std::nullopt; }
};

}  // namespace

void each_possible(const SearchTerms& terms, const PartPayments& payments, const std::function<bool(std::size_t)>& take) {
    PaymentSet found = PaymentSet::all(payments.xids.size());
    NoLists none;
    if (fit(without_lists(terms), payments, none, found)) found.backwards(take);
}

std::string searched_in(const events::Payment& payment) {
    std::string searched;
    events::each_searched_text(payment, [&](std::string_view text) { add_text(text, searched); });
    add_text(payment.amount.currency.code(), searched);
    add_amount(payment.amount, searched);
    for (const events::Leg& leg : payment.legs) add_amount(leg.amount, searched);
    return searched;
}

std::vector<Sequence> sequences_of(std::string_view searched) {
    std::vector<Sequence> sequences;
    while (!searched.empty()) {
        const std::string_view one = searched.substr(0, std::min(searched.find(behind_text), searched.size() - 1) + 1);
        searched.remove_prefix(one.size());
        if (one.front() == before_amount)
            sequences.push_back(list_of_amount(one.substr(1, one.size() - 2)));
        else
            for (std::size_t at = 0; at + 3 <= one.size(); ++at) sequences.push_back(sequence_at(one, at));
    }
    return each_once(std::move(sequences));
}

std::string searched_in_reason(const events::Record& refusal) {
    std::string why;
    add_text(refusal.text.english(), why);
    add_text(events::word(refusal.refusal), why);
    return why;
}

std::vector<Sequence> sequences_of_abort(const events::Record& decision) {
    std::vector<Sequence> sequences = sequences_of(searched_in_reason(decision));
    sequences.push_back(aborted_payments);
    return sequences;
}

void PartPayments::add(const base::Xid& xid, std::int64_t begun) {
    if (xids.size() % between_times == 0) {
        if (!xids.empty())
            begun_ns.back() = begun;  // the end of those before
        else
            begun_ns.push_back(begun);
        begun_ns.push_back(begun);
    }
    begun_ns.back() = std::max(begun_ns.back(), begun);
    xids.push_back(xid);
}

// What is decided began a moment ago.
std::optional<std::size_t> PartPayments::place_of(const base::Xid& xid) const {
    const auto found = std::find(xids.rbegin(), xids.rend(), xid);
    return found == xids.rend() ? std::nullopt : std::optional(static_cast<std::size_t>(xids.rend() - found) - 1);
}

// How far each counter is from the one before; 0, and the whole XID, where that does not tell.
std::string PartPayments::packed_xids() const {
    std::string bytes;
    const base::Xid* before = nullptr;
    for (const base::Xid& xid : xids) {
        if (before && follows(xid, *before)) {
            put_number(bytes, xid.counter - before->counter);
        } else {
            const std::string key = xid_key(xid);
            put_number(bytes, 0);
            put_number(bytes, key.size());
            bytes += key;
        }
        before = &xid;
    }
    return bytes;
}

std::string PartPayments::packed_times() const {
    std::string bytes;
    std::int64_t before = 0;
    for (const std::int64_t time : begun_ns) put_number(bytes, static_cast<std::uint64_t>(time - before)), before = time;
    return bytes;
}

bool PartPayments::unpack(std::string_view xids, std::string_view times, PartPayments& into) {
    into = {};
    std::uint64_t number = 0;
    while (!xids.empty()) {
        if (!take_number(xids, number)) return false;
        if (number != 0) {
            if (into.xids.empty()) return false;
            base::Xid xid = into.xids.back();
            xid.counter += number;
            into.xids.push_back(xid);
        } else {
            if (!take_number(xids, number) || number > xids.size()) return false;
            into.xids.push_back(xid_of(xids.substr(0, number)));
            xids.remove_prefix(number);
        }
    }
    std::int64_t time = 0;
    while (!times.empty()) {
        if (!take_number(times, number)) return false;
        into.begun_ns.push_back(time += static_cast<std::int64_t>(number));
    }
    return into.xids.size() <= part_payments && into.begun_ns.size() == (into.xids.size() + between_times - 1) / between_times + 1;
}

void GrowingPart::add(const base::Xid& xid, std::int64_t begun, std::string searched, const std::vector<Sequence>& sequences) {
    const auto place = static_cast<std::uint16_t>(size());
    for (const Sequence sequence : sequences) m_lists[sequence].push_back(place);
    m_payments.add(xid, begun);
    m_searched.push_back(std::move(searched));
}

bool GrowingPart::add_later(const base::Xid& xid, const std::vector<Sequence>& sequences) {
    const auto place = m_payments.place_of(xid);
    if (!place) return false;
    for (const Sequence sequence : sequences) {
        PlaceList& list = m_lists[sequence];
        const auto at = std::lower_bound(list.begin(), list.end(), *place);
        if (at == list.end() || *at != *place) list.insert(at, static_cast<std::uint16_t>(*place));
    }
    return true;
}

bool GrowingPart::add(Sequence first, Sequence last, PaymentSet& into) {
    const auto put = [&](const PlaceList& list) {
        for (const std::uint16_t place : list) into.add(place);
    };
    if (first == last) {
        if (const auto found = m_lists.find(first); found != m_lists.end()) put(found->second);
        return true;
    }
    for (const auto& [sequence, list] : m_lists)
        if (sequence >= first && sequence <= last) put(list);
    return true;
}

bool GrowingPart::each(const std::function<bool(Sequence, const std::string&)>& put) const {
    std::vector<Sequence> sequences;
    sequences.reserve(m_lists.size());
    for (const auto& [sequence, list] : m_lists) sequences.push_back(sequence);
    std::sort(sequences.begin(), sequences.end());
    return std::all_of(sequences.begin(), sequences.end(), [&](Sequence one) { return put(one, pack_places(m_lists.at(one), size())); });
}

}  // namespace indoubt::storage
