// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/older_events.h"

#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/queries/ask_again.h"
#include "feed/stream/feed.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/store/history.h"

namespace indoubt::console::log {
namespace {

constexpr std::size_t range_events = 20'000;
constexpr std::size_t found_most = 100'000;  // some 20 MB
constexpr int again_ms = 3000;               // retry delay after an error
constexpr qint64 rest_most_ms = 500;

}  // namespace

OlderEvents::OlderEvents(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &OlderEvents::next);
    new feed::AskAgain(
        context.feed, [this] { return !m_missing.isEmpty() && !m_busy && m_gap == 0; }, [this] { askAll(); }, this);
}

std::int64_t OlderEvents::memoryHlc() const {
    return m_context.feed->isFar() ? m_context.feed->stretch().fromHlc : m_context.feed->windowHlc();
}

void OlderEvents::forget() {
    ++m_question;
    m_again.stop();
    m_asked = m_busy = m_whole = false;
    m_wanted = 0;
    m_gap = m_then = 0;
    m_fromTop = false;
    m_trouble.clear();
    m_missing.clear();
    m_payments = std::make_shared<PaymentsByXid>();
    if (count() == 0) return;
    m_found = {};
    emit grown();
}

void OlderEvents::ask(const view::Filter& filter, const QString& written) {
    forget();
    m_written = written;
    m_asked = true;
    m_filter = filter;
    m_top = m_before = memoryHlc();
}

void OlderEvents::follow() {
    const std::int64_t top = memoryHlc();
    if (!m_asked || top <= m_top) return;
    if (m_gap == 0) {
        m_gap = m_top;
        m_then = m_whole ? 0 : m_before;
    }
    m_whole = false;
    m_top = m_before = top;
    next();
}

// Events missing from one log lie between those already found, so search again from the top to the current position. Known events are
// skipped.
void OlderEvents::askAll() {
    m_again.stop();
    m_gap = std::max<std::int64_t>(m_before, 1);
    m_then = m_whole ? 0 : m_before;
    m_before = m_top;
    m_whole = false;
    m_fromTop = true;
    next();
}

void OlderEvents::want(std::size_t events) {
    m_wanted = std::min(std::max(m_wanted, events), found_most);
    next();
}

events::PaymentPtr OlderEvents::payment(const base::Xid& xid) const {
    const auto known = m_payments->find(xid);
    return known == m_payments->end() ? nullptr : known->second;
}

void OlderEvents::next() {
    if (!m_asked || m_busy || m_whole || m_again.isActive() || (count() >= m_wanted && m_gap == 0)) return;
    if (!m_context.executor->hasClient()) return;
    m_busy = true;
    m_since.start();
    client::EventQuestion question;
    question.filter = m_filter;
    question.actor = m_context.session->actor();
    question.zone = feed::clockOf(m_context.session->zone());
    question.until_hlc = m_before;
    m_context.executor->run(
        this, {},
        [question, watched = m_context.session->watched(), now = m_context.feed->nowHlc()](client::OperatorClient& client) {
            client::EventQuestion asked = question;
            asked.watched = watched.get();
            return look(client, asked, now);
        },
        [this, number = m_question](const base::Result<Stretch>& stretch) {
            if (number == m_question) take(stretch);
        });
    emit changed();
}

// Runs on a worker. The time range also includes the state of its payments shortly afterwards, and the filter is applied to that, as in an
// export.
base::Result<OlderEvents::Stretch> OlderEvents::look(client::OperatorClient& client, const client::EventQuestion& question,
                                                     std::int64_t nowHlc) {
    auto moment = client.moment(question.until_hlc - 1, range_events);
    if (!moment) return moment.error();
    const view::History history(moment->state, moment->events);
    const view::EventRows& rows = history.events();
    view::FilterContext context;
    context.view = &history.now();
    context.now_hlc = history.now().last_hlc();
    context.present_hlc = nowHlc;
    context.zone = question.zone;
    context.actor = question.actor;
    context.watched = question.watched;
    view::EventMatcher matcher(question.filter, rows, context);
    Stretch found;
    rows.scan(rows.lower_bound(moment->from_hlc), rows.lower_bound(question.until_hlc),
              [&](std::size_t, view::RowId id, const view::EventRow& row) {
                  if (!matcher.matches(id, row)) return true;
                  found.events.push_back(rows.event(id));
                  const base::Xid& xid = found.events.back().xid;
                  if (const auto payment = xid.empty() ? nullptr : history.now().find(xid); payment && payment->payment)
                      found.payments.emplace_back(xid, payment->payment);
                  return true;
              });
    found.from_hlc = moment->from_hlc;
    found.first = moment->first || moment->from_hlc >= question.until_hlc;
    found.missing = moment->missing;
    return found;
}

void OlderEvents::take(const base::Result<Stretch>& stretch) {
    m_busy = false;
    m_trouble = stretch.ok() ? QString() : feed::errorText(stretch.error());
    if (!stretch.ok()) {
        m_again.start(again_ms);
        emit changed();
        return;
    }
    const std::size_t before = count();
    const view::EventRows& here = m_context.feed->rows();
    for (const auto& event : stretch->events)
        if (here.find(event.ref()) == view::no_row) m_found.append(event);  // all events of open payments are still in memory
    if (m_payments.use_count() > 1) m_payments = std::make_shared<PaymentsByXid>(*m_payments);
    for (const auto& [xid, payment] : stretch->payments) m_payments->emplace(xid, payment);
    if (std::exchange(m_fromTop, false)) m_missing.clear();
    if (!stretch->missing.empty()) m_missing = feed::localized(stretch->missing);
    m_before = stretch->from_hlc;
    if (m_gap != 0 && (m_before <= m_gap || stretch->first)) {
        m_whole = m_then == 0;
        m_before = m_then;
        m_gap = m_then = 0;
    } else {
        m_whole = stretch->first;
    }
    // A long search pauses for a third of the time, to leave capacity for other clients.
    if (!m_whole) m_again.start(static_cast<int>(std::min(m_since.elapsed() / 2, rest_most_ms)));
    if (count() != before) emit grown();
    emit changed();
}

QString OlderEvents::words() const {
    if (!m_asked) return {};
    QStringList words;
    if (!m_trouble.isEmpty())
        words << tr("cannot search the logs: %1").arg(m_trouble);
    else if (searching())
        words << tr("searched back to %1; still searching")
                     .arg(feed::timeText(m_before, m_context.session->zone(), feed::Precision::Minutes));
    else if (count() >= found_most)
        words << tr("showing the %1 most recent older events").arg(feed::countText(count()));
    if (!m_missing.isEmpty()) words << m_missing;
    return words.join(QStringLiteral("; "));
}

}  // namespace indoubt::console::log
