// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/past_window.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "feed/text/localized.h"

namespace indoubt::console::feed {

namespace {
constexpr std::size_t range_events = 20'000;  // some seconds of full load, or a quiet day; a few megabytes
constexpr std::size_t delivered_max = 32;     // as view::History keeps
}  // namespace

PastWindow::PastWindow(std::function<void(PastShown&&)> show) : m_show(std::move(show)) {}

PastWindow::~PastWindow() { forget(); }

void PastWindow::load(std::shared_ptr<client::OperatorClient> client, quint64 number, const PastAim& aim) {
    m_latest = number;
    m_thread.start([this, client = std::move(client), number, aim] {
        if (m_latest != number) return;
        auto moment = client->moment(aim.hlc, range_events);
        if (m_latest != number) return;
        if (!moment.ok()) {
            PastShown none;
            none.number = number;
            none.error = moment.error();
            return m_show(std::move(none));
        }
        m_history.reset();  // never two at once
        m_history.emplace(moment->state, moment->events);
        m_about = std::move(*moment);
        m_about.state = {};
        m_about.events = {};
        for (const auto& [xid, events] : m_delivered) tellHere(xid, events);
        const auto& rows = m_history->events();
        const auto at = aim.event.empty() ? view::no_row : rows.find(aim.event);
        const auto behind = static_cast<std::int64_t>(at != view::no_row ? rows.position_of(at) + 1 : m_history->cut_at(aim.hlc));
        const auto last = static_cast<std::int64_t>(rows.size());
        const auto cut =
            aim.end ? last : std::clamp<std::int64_t>(behind + aim.by, static_cast<std::int64_t>(m_history->first_cut()), last);
        this->show(number, static_cast<std::size_t>(cut), true);
    });
}

void PastWindow::seek(quint64 number, quint64 events) {
    m_latest = number;
    m_thread.start([this, number, events] {
        if (m_latest == number && m_history) this->show(number, static_cast<std::size_t>(events), false);
    });
}

void PastWindow::show(quint64 number, std::size_t cut, bool anew) {
    PastShown shown;
    shown.number = number;
    shown.stretch = {m_history->events(), m_history->first_cut(), m_about.from_hlc,
                     m_about.until_hlc,   m_about.first,          localized(m_about.missing)};
    shown.events = std::clamp<quint64>(cut, shown.stretch.firstCut, m_history->size());
    shown.view = m_history->at(static_cast<std::size_t>(shown.events));
    m_behind = shown.events > 0 ? shown.stretch.rows.at(static_cast<std::size_t>(shown.events) - 1) : view::no_row;
    m_shown = number;
    shown.anew = anew;
    m_show(std::move(shown));
}

// Events after the end of the time range are left out.
void PastWindow::tellHere(const base::Xid& xid, const std::vector<events::Event>& events) {
    std::vector<events::Event> until;
    for (const auto& event : events)
        if (event.hlc <= m_about.until_hlc) until.push_back(event);
    m_history->tell(xid, until);
}

void PastWindow::tell(const base::Xid& xid, std::vector<events::Event> events) {
    m_thread.start([this, xid, events = std::move(events)]() mutable {
        if (m_history) {
            tellHere(xid, events);
            if (m_shown != 0 && m_shown == m_latest)
                this->show(m_shown, m_behind == view::no_row ? 0 : m_history->events().position_of(m_behind) + 1, true);
        }
        std::erase_if(m_delivered, [&](const auto& one) { return one.first == xid; });
        m_delivered.emplace_back(xid, std::move(events));
        if (m_delivered.size() > delivered_max) m_delivered.erase(m_delivered.begin());
    });
}

void PastWindow::forget() {
    m_latest = 0;
    m_thread.start([this] { m_history.reset(); });
}

}  // namespace indoubt::console::feed
