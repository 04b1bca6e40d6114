// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/story.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/utf8.h"
#include "events/references.h"
#include "service/history/past.h"
#include "service/history/range_source.h"
#include "service/history/request_notes.h"
#include "service/host/barrier.h"
#include "view/advice/customer.h"
#include "view/advice/payment_advice.h"
#include "view/advice/related_payments.h"
#include "view/filter/lookups.h"
#include "view/filter/order_filter.h"
#include "view/filter/search.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"
#include "view/summary/incident_text.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t story_rows_max = 100, story_follow_ups_max = 200, story_similar_max = 10, story_matches_max = 100;

Result<HistoryReading> read_payments(Host& host, const GivenUp& given_up) {
    auto reading = host.history().read(PaymentHistory::Needs::actions, given_up);
    if (!reading) return reading;
    if (auto grouped = reading->group(); !grouped) return grouped.error();
    return reading;
}

Result<> scan_payments(HistoryReading& reading, const view::Filter& filter, const read_model::VisitPayment& visit) {
    return reading.scan({filter, filter_context(&reading.view(), reading.now_hlc())}, read_model::no_limit, visit);
}

using RelatedRows = std::function<Result<view::Rows>(const std::string& key)>;

Result<> add_follow_ups_from(const RelatedRows& related, view::PaymentStory& story) {
    if (!view::is_paid(*story.payment)) return base::Ok{};
    std::vector<std::string> keys{story.payment->payment->idempotency_key};
    for (std::size_t next = 0; next < keys.size(); ++next) {
        const std::string key = keys[next];
        const auto rows = related(key);
        if (!rows) return rows.error();
        for (const view::TransactionPtr& row : *rows) {
            if (row->payment->follows != key || (view::is_superseded(*row) && (row->stored || !view::ended_paid(*row)))) continue;
            story.follow_ups.push_back(*row);
            const std::string& own = row->payment->idempotency_key;
            if (keys.size() <= story_follow_ups_max && std::ranges::count(keys, own) == 0) keys.push_back(own);
        }
    }
    auto& all = story.follow_ups;
    std::ranges::sort(all, {}, &view::Transaction::begun_hlc);
    if (all.size() > story_follow_ups_max) all.erase(all.begin(), all.end() - story_follow_ups_max);
    return base::Ok{};
}

// A story that says only how complete the reading is.
view::PaymentStory blank_story(const HistoryReading& reading) {
    view::PaymentStory story;
    story.now_hlc = reading.now_hlc();
    story.complete_until = reading.complete_until();
    story.has_every_payment = reading.has_every_payment();
    return story;
}

class StoryReader {
  public:
    StoryReader(Host& host, HistoryReading& reading) : m_host(host), m_reading(reading), m_story(blank_story(reading)) {}

    Result<view::PaymentStory> read(const view::TransactionPtr& row) {
        if (auto done = add_rows(row); !done) return done.error();
        if (m_story.payment->payment && !m_story.payment->payment->idempotency_key.empty())
            for (const auto part : {&StoryReader::add_original, &StoryReader::add_follow_ups, &StoryReader::add_similar})
                if (auto done = (this->*part)(); !done) return done.error();
        for (const view::Transaction& attempt : m_story.rows)
            if (attempt.order && !attempt.stored) add_actions(attempt.xid);
        if (auto done = add_request_notes(); !done) return done.error();
        std::ranges::stable_sort(m_story.actions, {}, &view::GivenOrder::hlc);
        add_advice();
        return std::move(m_story);
    }

  private:
    Result<std::vector<view::PaymentGroup>> payments_with(const std::string& key) {
        const auto rows = m_reading.related(key);
        if (!rows) return rows.error();
        return view::payments_with_key(*rows, key);
    }

    Result<> add_rows(const view::TransactionPtr& row) {
        const auto groups = payments_with(row->payment ? row->payment->idempotency_key : std::string());
        if (!groups) return groups.error();
        view::PaymentGroup own{row, {row}};
        for (const view::PaymentGroup& group : *groups)
            if (std::ranges::any_of(group.rows, [&](const view::TransactionPtr& one) { return one->xid == row->xid; })) own = group;
        m_story.payment = own.lead;
        for (std::size_t i = 0; i < own.rows.size(); ++i)
            if (i == 0 || i + story_rows_max >= own.rows.size()) m_story.rows.push_back(*own.rows[i]);
        return base::Ok{};
    }

    Result<> add_original() {
        const auto groups = payments_with(m_story.payment->payment->follows);
        if (!groups) return groups.error();
        for (const view::PaymentGroup& group : *groups)
            if (view::ended_paid(*group.lead)) m_story.original = group.lead;
        return base::Ok{};
    }

    Result<> add_follow_ups() { return add_follow_ups_from(std::bind_front(&HistoryReading::related, &m_reading), m_story); }

    Result<> add_similar() {
        const view::Transaction& own = *m_story.payment;
        if (advice::is_refund(*own.payment)) return add_other_refunds();
        auto repetitions = m_reading.repetitions(own);
        if (!repetitions) return repetitions.error();
        m_repetitions = std::move(*repetitions);
        if (m_repetitions && m_repetitions->empty()) return base::Ok{};
        const std::string& reference = view::shared_reference(*own.payment);
        view::Filter alike = view::with_account(own.payment->debtor.account);
        const auto amount = own.payment->amount;
        if (const auto exact = view::Filter::parse("amount:" + base::decimal_text(amount.minor, amount.currency.minor_digits(), false));
            exact && !amount.currency.is_instrument())
            alike = alike.with(*exact);
        const std::string unfinished = "state:scheduled,held,in-progress,stuck,forced,damaged,dismissed";
        const std::string paid = "state:paid,partly-refunded,authorised,captured";
        if (auto done = add_replacement(alike, '(' + unfinished + " or " + paid + ')'); !done) return done;
        if (!reference.empty()) alike = alike.with(view::with_reference(reference));
        const auto scan = [&](const std::string& states, bool finished) {
            const auto add = [&](const view::TransactionPtr& other) {
                const bool likely = !finished || view::may_be_same(own, *other);
                if (likely && other->xid != own.xid && view::is_similar(own, *other)) m_story.similar.push_back(*other);
                return m_story.similar.size() < story_similar_max && (likely || other->begun_hlc > own.begun_hlc);
            };
            return scan_repetitions(alike.with(view::Filter::parse(states, view::Scope::payments).value()), add);
        };
        // The list is limited, so those that forbid a repetition come first.
        if (auto done = scan(unfinished, false); !done) return done;
        if (auto done = scan(paid, true); !done) return done;
        return scan("-" + unfinished + " -" + paid, true);
    }

    // `visit` must ignore the payment itself, and those that do not repeat it.
    Result<> scan_repetitions(const view::Filter& filter, const read_model::VisitPayment& visit) {
        if (!m_repetitions) return scan_payments(m_reading, filter, visit);
        for (view::TransactionPtr& row : view::select(*m_repetitions, {filter, filter_context(&m_reading.view(), m_reading.now_hlc())}))
            if (!visit(std::move(row))) break;
        return base::Ok{};
    }

    // After a failure, a customer may have paid under another reference. One such payment is enough to advise against a further one.
    Result<> add_replacement(const view::Filter& alike, const std::string& states) {
        const view::Transaction& own = *m_story.payment;
        if (own.open() || view::is_waiting(view::status_of(own, 0)) || view::is_paid(own)) return base::Ok{};
        const std::int64_t until = std::max(own.begun_hlc, own.ended_hlc) + view::same_within_ns;
        const auto later = view::Filter::parse(states + " at:" + view::utc_text(view::submitted_hlc(own)) + ".." + view::utc_text(until),
                                               view::Scope::payments);
        if (!later) return later.error();
        return scan_repetitions(alike.with(*later), [&](const view::TransactionPtr& other) {
            if (view::may_replace(own, *other) && !view::is_similar(own, *other)) m_story.similar.push_back(*other);
            return m_story.similar.empty();
        });
    }

    // The other refunds of the same payment, whatever their amounts.
    Result<> add_other_refunds() {
        const view::Transaction& own = *m_story.payment;
        const auto rows = m_reading.related(own.payment->follows);
        if (!rows) return rows.error();
        for (const view::TransactionPtr& row : *rows)
            if (row->payment->follows == own.payment->follows && row->xid != own.xid && !view::is_superseded(*row))
                m_story.similar.push_back(*row);
        std::ranges::sort(m_story.similar, std::greater(), &view::Transaction::begun_hlc);
        if (m_story.similar.size() > story_follow_ups_max) m_story.similar.resize(story_follow_ups_max);
        return base::Ok{};
    }

    Result<> add_request_notes() {
        if (const events::PaymentPtr& payment = m_story.payment->payment; payment && !payment->idempotency_key.empty()) {
            const auto asked = support_notes(m_reading, m_story.rows.front().begun_hlc, payment->idempotency_key);
            if (!asked) return asked.error();
            m_story.actions.append_range(*asked);
        }
        for (const view::Transaction& row : m_story.rows) {
            if (!row.stored) continue;
            const auto notes = notes_on_request(m_reading, row.xid);
            if (!notes) return notes.error();
            for (const events::Event& note : *notes)
                if (auto action = view::given_order(note)) m_story.actions.push_back(std::move(*action));
        }
        return base::Ok{};
    }

    // The hub may have the records of a node that is down, whose log cannot be read.
    void add_actions(const Xid& xid) {
        std::map<std::pair<NodeId, std::uint64_t>, events::Event> records;
        for (auto& events : {m_host.past_payment(xid, true).events, m_host.hub().events_of(xid)})
            for (const events::Event& event : events)
                if (event.kind == events::EventKind::append && event.record() && event.record()->kind == events::RecordKind::order &&
                    event.record()->order)
                    records.try_emplace({event.node, event.lsn}, event);
        for (const auto& [place, event] : records) {
            if (auto action = view::given_order(event)) m_story.actions.push_back(std::move(*action));
        }
    }

    void add_advice() {
        const view::Transaction& own = *m_story.payment;
        const view::View& view = m_reading.view();
        m_story.customer = advice::customer_words(view, own, advice::others_in(m_story));
        m_story.advice = advice::payment_advice(view, own, advice::others_in(m_story));
    }

    Host& m_host;
    HistoryReading& m_reading;
    view::PaymentStory m_story;
    std::optional<view::Rows> m_repetitions;
};

Result<view::PaymentStory> with_incident(Host& host, Result<view::PaymentStory> story, const GivenUp& given_up) {
    if (!story) return story;
    const view::Transaction& row = *story->payment;
    const bool failed = row.stored ? row.stored->outage : view::ended_unpaid(row) && view::is_failure(row.refusal);
    if (!failed && !row.stuck(story->now_hlc)) return story;
    const auto listed = summarise_history(host, {{row.begun_hlc, row.begun_hlc + row.age_ns(story->now_hlc)}, true}, given_up);
    if (!listed || listed->incidents.empty()) return story;
    story->incident = summary::title_of(listed->incidents.back());
    story->incident_hlc = listed->incidents.back().from_hlc;
    return story;
}

base::Error no_story(const view::PaymentStory& blank, const Text& what) {
    if (blank.has_every_payment) return base::not_found(what);
    return base::unavailable(msg("%1, but %2; try again in a few seconds", what, view::cause_text(blank.complete_until)));
}

Result<view::TransactionPtr> meant_by_key(const view::PaymentStory& blank, const view::Rows& rows, const std::string& key,
                                          const std::string& user) {
    auto payments = view::payments_with_key(rows, key);
    const auto is_of_others = [&](const view::PaymentGroup& payment) {
        return std::ranges::none_of(payment.rows, [&](const view::TransactionPtr& row) { return row->payment->by == user; });
    };
    if (!user.empty() && !std::ranges::all_of(payments, is_of_others)) std::erase_if(payments, is_of_others);
    view::TransactionPtr meant = view::meant_payment(payments);
    const std::string_view shown = base::beginning(key, base::limits::text_bytes_max);
    if (!meant) return no_story(blank, msg("no payment has the idempotency key \"%1\"", shown));
    if (view::is_unpaid(view::status_of(*meant, 0)) && !blank.has_every_payment)
        return no_story(blank, msg("no known attempt has paid \"%1\"", shown));
    return meant;
}

Result<view::PaymentStory> short_story(view::PaymentStory story, const RelatedRows& related, const std::string& key, KeyExtent extent,
                                       const std::string& user) {
    const auto rows = related(key);
    const auto meant = rows ? meant_by_key(story, *rows, key, user) : rows.error();
    if (!meant) return meant.error();
    story.payment = *meant;
    if (extent == KeyExtent::follow_ups)
        if (auto added = add_follow_ups_from(related, story); !added) return added.error();
    return story;
}

// A follow-up bears the reference of its original payment, so the reference means the original.
Result<view::TransactionPtr> only_payment(view::Rows matches, const std::string& text) {
    constexpr std::size_t named_max = 8;
    const auto by_key =
        std::ranges::find_if(matches, [&](const auto& row) { return row->payment && row->payment->idempotency_key == text; });
    const auto by_xid = std::ranges::find(matches, text, [](const auto& row) { return row->xid.text(); });
    if (by_key != matches.end() || by_xid != matches.end()) return *(by_key != matches.end() ? by_key : by_xid);
    const auto is_spelled_otherwise = [&](const auto& row) { return !row->payment || !events::is_named(row->payment->refs, text); };
    if (!std::ranges::all_of(matches, is_spelled_otherwise)) std::erase_if(matches, is_spelled_otherwise);
    std::set<std::string> keys;
    for (const view::TransactionPtr& row : matches)
        if (row->payment && !row->payment->idempotency_key.empty()) keys.insert(row->payment->idempotency_key);
    std::erase_if(matches, [&](const view::TransactionPtr& row) { return row->payment && keys.contains(row->payment->follows); });
    const view::TransactionPtr& newest = matches.front();
    const auto repeated = [&](const view::TransactionPtr& row) {
        const bool has_same_key = keys.size() == 1 && row->payment && newest->payment && keys.contains(row->payment->idempotency_key) &&
                                  keys.contains(newest->payment->idempotency_key);
        return row == newest || has_same_key || (view::is_similar(*newest, *row) && !view::shared_reference(*row->payment).empty());
    };
    if (std::ranges::all_of(matches, repeated)) return newest;
    std::vector<Text> names;
    for (const view::TransactionPtr& row : matches)
        if (names.size() < named_max) names.push_back(base::verbatim(row->payment ? row->payment->idempotency_key : row->xid.text()));
    return base::failed_precondition(msg("'%1' matches more than one payment; use one of their keys: %2", text,
                                         base::join(names) + (matches.size() > named_max ? " ..." : "")));
}

}  // namespace

Result<view::PaymentStory> story_of(Host& host, const Xid& row, const GivenUp& given_up) {
    auto reading = read_payments(host, given_up);
    if (!reading) return reading.error();
    const auto found = reading->find(row);
    if (!found) return found.error();
    if (!*found) return no_story(blank_story(*reading), unknown_payment(row).message);
    return with_incident(host, StoryReader(host, *reading).read(*found), given_up);
}

Result<view::PaymentStory> story_of_key(Host& host, const std::string& key, const GivenUp& given_up, const std::string& user) {
    auto reading = read_payments(host, given_up);
    if (!reading) return reading.error();
    const auto rows = reading->related(key);
    const auto meant = rows ? meant_by_key(blank_story(*reading), *rows, key, user) : rows.error();
    if (!meant) return meant.error();
    return with_incident(host, StoryReader(host, *reading).read(*meant), given_up);
}

Result<view::PaymentStory> payment_of_key(Host& host, const std::string& key, KeyExtent extent, std::chrono::steady_clock::time_point asked,
                                          const GivenUp& given_up, const std::string& user) {
    if (auto keys = host.history().read_keys(asked)) {
        view::PaymentStory blank;
        blank.now_hlc = keys->now_hlc();
        blank.complete_until = {keys->now_hlc()};
        blank.has_every_payment = true;
        auto story = short_story(std::move(blank), std::bind_front(&KeyReading::related, &*keys), key, extent, user);
        if (story || story.error().code == base::ErrorCode::not_found) return story;
    }
    if (auto current = await_barrier(host); !current) return current.error();
    auto reading = read_payments(host, given_up);
    if (!reading) return reading.error();
    return short_story(blank_story(*reading), std::bind_front(&HistoryReading::related, &*reading), key, extent, user);
}

Result<view::PaymentStory> story_of(Host& host, const std::string& text, const GivenUp& given_up) {
    auto reading = read_payments(host, given_up);
    if (!reading) return reading.error();
    const auto words = view::Filter::parse(view::SearchQuery::as_filter(text));
    if (!words) return words.error();
    view::Rows matches;
    for (const view::Filter& filter : {view::with_reference(text), *words}) {
        if (!matches.empty() || filter.empty()) break;
        const auto scanned = scan_payments(*reading, filter, [&](view::TransactionPtr row) {
            matches.push_back(std::move(row));
            return matches.size() < story_matches_max;
        });
        if (!scanned) return scanned.error();
    }
    if (matches.empty()) return no_story(blank_story(*reading), msg("no payment matches '%1'", text));
    const auto meant = only_payment(std::move(matches), text);
    if (!meant) return meant.error();
    return with_incident(host, StoryReader(host, *reading).read(*meant), given_up);
}

}  // namespace indoubt::operators
