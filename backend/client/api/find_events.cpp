// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/find_events.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <optional>
#include <utility>

#include "client/api/operator_client.h"
#include "view/store/history.h"

namespace indoubt::client {

namespace {

constexpr std::size_t records_at_once = 1'000, batch_events = 10'000, remembered_events = 200'000;

// A log or another sequence of events, with access to its next event.
class Source {
  public:
    explicit Source(std::function<std::vector<events::Event>()> more) : m_more(std::move(more)) {}
    const events::Event* first() {
        if (m_page.empty() && !m_over) {
            auto page = m_more();
            m_over = page.empty();
            std::move(page.begin(), page.end(), std::back_inserter(m_page));
        }
        return m_page.empty() ? nullptr : &m_page.front();
    }
    events::Event take() {
        events::Event event = std::move(m_page.front());
        m_page.pop_front();
        return event;
    }

  private:
    std::function<std::vector<events::Event>()> m_more;
    std::deque<events::Event> m_page;
    bool m_over = false;
};

// Later events determine a payment's state, so a batch is filtered only after the next batch has been folded.
class Judge {
  public:
    Judge(const EventQuestion& question, const EventFound& found, std::int64_t present_hlc)
        : m_question(question), m_found(found), m_present_hlc(present_hlc) {}

    bool add(std::vector<events::Event>&& batch) {
        for (const auto& event : batch) m_history.append(event);
        const bool goes_on = judge();
        m_waiting = std::move(batch);
        if (m_history.size() > remembered_events) m_history = m_history.after(m_history.size() - 2 * batch_events);
        return goes_on;
    }
    bool rest() { return judge(); }

  private:
    bool judge() {
        const view::EventRows& rows = m_history.events();
        view::FilterContext context;
        context.view = &m_history.now();
        context.now_hlc = m_history.now().last_hlc();
        context.present_hlc = m_present_hlc;
        context.zone = m_question.zone;
        context.actor = m_question.actor;
        context.watched = m_question.watched;
        view::EventMatcher matcher(m_question.filter, rows, context);
        for (const auto& event : m_waiting) {
            if (!m_question.filter.empty()) {
                const view::RowId id = rows.find(event.ref());
                if (id == view::no_row || !matcher.matches(id, rows.row(id))) continue;
            }
            const auto payment = event.xid.empty() ? nullptr : m_history.now().find(event.xid);
            if (!m_found(event, payment ? payment->payment : nullptr)) return false;
        }
        m_waiting.clear();
        return true;
    }

    const EventQuestion& m_question;
    const EventFound& m_found;
    const std::int64_t m_present_hlc;
    view::History m_history;
    std::vector<events::Event> m_waiting;
};

}  // namespace

Result<std::vector<Text>> find_events(OperatorClient& client, const EventQuestion& question, const NextEvent& on_event,
                                      const EventFound& found) {
    const auto info = client.info();
    if (!info) return info.error();
    auto span = client.history_span();
    if (!span) return span.error();
    std::vector<Text> missing;
    std::vector<Source> sources;
    for (const auto& node : info->nodes)
        sources.emplace_back([&client, &missing, id = node.node, next = std::uint64_t{1}]() mutable {
            auto page = client.records(id, next, records_at_once);
            if (!page) missing.push_back(msg("cannot read the whole log of %1: %2", id.name(), page.error().message));
            if (!page || page->empty()) return std::vector<events::Event>();
            next = page->back().lsn + 1;
            return std::move(*page);
        });
    sources.emplace_back([marks = std::move(span->marks)]() mutable { return std::exchange(marks, {}); });
    sources.emplace_back([&on_event] {
        std::vector<events::Event> one;
        if (auto event = on_event()) one.push_back(std::move(*event));
        return one;
    });
    const auto clock = client.clock();
    Judge judge(question, found, question.until_hlc != 0 || !clock ? question.until_hlc : clock->now_hlc);
    std::vector<events::Event> batch;
    std::optional<decltype(events::position(batch.front()))> last;
    for (;;) {
        Source* next = nullptr;
        for (Source& source : sources)
            if (source.first() && (!next || events::position(*source.first()) < events::position(*next->first()))) next = &source;
        if (!next || (question.until_hlc != 0 && next->first()->hlc >= question.until_hlc)) break;
        events::Event event = next->take();
        if (last == events::position(event)) continue;  // both a log and the caller supplied it
        last = events::position(event);
        batch.push_back(std::move(event));
        if (batch.size() >= batch_events && !judge.add(std::exchange(batch, {}))) return missing;
    }
    if (judge.add(std::move(batch))) judge.rest();
    return missing;
}

}  // namespace indoubt::client
