// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/paid_lookup.h"

#include <algorithm>

#include "base/overloaded.h"
#include "engine/runtime/digest.h"

namespace indoubt::runtime {

namespace {

constexpr std::size_t page_keys = 256;  // so that a page fits into one message
constexpr std::size_t scan_page_keys = 8192;

bool by_key(const ports::Paid& a, const ports::Paid& b) { return a.key < b.key; }

events::LogEntry entry_of(const ports::Paid& paid) {
    events::LogEntry entry;
    entry.xid = paid.xid;
    entry.term = static_cast<std::uint64_t>(paid.ended_s);
    entry.end = true;
    entry.idempotency_key = digest_text(paid.key);
    entry.payment_high = paid.payment.high;
    entry.payment_low = paid.payment.low;
    return entry;
}

}  // namespace

bool PaidLookup::must_ask(const KeyTable& recent, const std::string& key) const {
    const base::Digest128 digest = key_digest(key);
    const auto known = recent.find(digest);
    return (!known || known->payment == base::Digest128{}) && m_log->may_know(digest);
}

void PaidLookup::ask(Input&& input) {
    const std::string key = std::visit(base::Overloaded{
                                           [](const Submit& submit) { return submit.payment->idempotency_key; },
                                           [](const WaitingPrepare& prepare) { return prepare.envelope.message->payment->idempotency_key; },
                                           [](const KeyQuery& query) { return query.key; },
                                       },
                                       input);
    const std::uint64_t number = m_next++;
    const ports::PaidQuestion question{number, key_digest(key)};
    m_waiting.emplace(number, Waiting{std::move(input), question.key, std::nullopt});
    m_log->ask(question);
}

void PaidLookup::note(const KeyTable& recent) {
    for (auto& [number, waiting] : m_waiting)
        if (const auto known = recent.find(waiting.key))
            waiting.paid = ports::Paid{waiting.key, known->xid, known->ended_s, known->payment};
}

std::optional<PaidLookup::Answered> PaidLookup::take(const ports::PaidAnswer& answer) {
    const auto found = m_waiting.find(answer.number);
    if (found == m_waiting.end()) return std::nullopt;
    Answered answered{std::move(found->second.input), found->second.paid};
    m_waiting.erase(found);
    if (!answer.found.empty()) answered.paid = answer.found.front();
    return answered;
}

std::uint64_t PaidLookup::request_of(std::uint64_t question) const {
    const auto found = m_waiting.find(question);
    if (found == m_waiting.end()) return 0;
    const auto* submit = std::get_if<Submit>(&found->second.input);
    return submit ? submit->request : 0;
}

void PaidLookup::ask_scan(KeyScan&& scan) {
    const ports::PaidQuestion question{m_next++, *scan.after, scan_page_keys};
    m_scans.emplace(question.number, std::move(scan));
    m_log->ask(question);
}

bool PaidLookup::take_scan(const ports::PaidAnswer& answer) {
    auto scan = m_scans.extract(answer.number);
    if (!scan) return false;
    std::vector<base::Digest128> keys;
    keys.reserve(answer.found.size());
    for (const ports::Paid& paid : answer.found) keys.push_back(paid.key);
    scan.mapped().answer(std::move(keys));
    return true;
}

void PaidLookup::ask_page(const KeyTable& recent, Output&& snapshot) {
    const events::Message& message = *std::get<OutSend>(snapshot.body).message;
    const std::uint64_t page = message.agreement->everywhere;
    auto [at, is_new] = m_replicas.try_emplace(message.to);
    Replica& replica = at->second;
    if (is_new || page == 0 || page > replica.page + 1 || page < replica.page)
        replica = {page, {}, {}, recent.sorted(), {}, {}, 0};
    else if (page == replica.page + 1) {
        replica.from = replica.next;
        replica.scheduled_from = replica.scheduled_next;
    }
    replica.page = page;
    const std::uint64_t number = m_next++;
    m_snapshots.emplace(number, Snapshot{std::move(snapshot), page, replica.from});
    m_log->ask({number, replica.from, page_keys});
}

std::optional<Output> PaidLookup::take_page(const ports::PaidAnswer& answer, const ScheduledPayments& scheduled) {
    const auto found = m_snapshots.find(answer.number);
    if (found == m_snapshots.end()) return std::nullopt;
    Snapshot snapshot = std::move(found->second);
    m_snapshots.erase(found);
    auto& out = std::get<OutSend>(snapshot.output.body);
    const auto at = m_replicas.find(out.message->to);
    if (at == m_replicas.end() || at->second.page != snapshot.page || at->second.from != snapshot.from)
        return std::nullopt;  // superseded by a later send
    Replica& replica = at->second;

    const auto first = std::upper_bound(replica.recent.begin(), replica.recent.end(), ports::Paid{snapshot.from, {}, 0, {}}, by_key);
    const auto last = replica.recent.end() - first > static_cast<std::ptrdiff_t>(page_keys) ? first + page_keys : replica.recent.end();
    std::vector<ports::Paid> keys;
    std::merge(answer.found.begin(), answer.found.end(), first, last, std::back_inserter(keys), by_key);
    keys.erase(std::unique(keys.begin(), keys.end(), [](const auto& a, const auto& b) { return a.key == b.key; }), keys.end());
    keys.resize(std::min(keys.size(), page_keys));
    auto says = std::make_shared<events::Agreement>(*out.message->agreement);
    says->granted = true;
    says->entries.clear();
    if (keys.empty()) {  // a lost snapshot is resent from this point
        replica.recent = {};
        const bool reported = replica.scheduled_end != 0 && snapshot.page >= replica.scheduled_end;
        if (reported || (scheduled.size() == 0 && scheduled.applied() == 0)) return std::move(snapshot.output);
        auto page = scheduled.page(replica.scheduled_from, says->index);
        replica.scheduled_next = page.last;
        if (page.last == base::Digest128{~std::uint64_t{0}, ~std::uint64_t{0}}) replica.scheduled_end = snapshot.page + 1;
        says->entries = std::move(page.entries);
    } else {
        replica.next = keys.back().key;
    }
    for (const ports::Paid& paid : keys) says->entries.push_back(entry_of(paid));
    auto message = std::make_shared<events::Message>(*out.message);
    message->agreement = std::move(says);
    out.message = std::move(message);
    return std::move(snapshot.output);
}

}  // namespace indoubt::runtime
