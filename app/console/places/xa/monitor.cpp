// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/monitor.h"

#include <algorithm>
#include <utility>

namespace indoubt::console::xa {

namespace {

constexpr int refresh_ms = 1000;
constexpr int overdue_seconds = 12;  // longer than a server may take to connect and to answer

}  // namespace

Monitor::Monitor(feed::Session& session, Opener open) : m_session(session), m_open(std::move(open)) {
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (!m_refreshing) return refresh();
        ++m_secondsWaited;
        emit changed();
    });
    connect(&session, &feed::Session::preferencesChanged, this, &Monitor::changed);
    m_timer.start(refresh_ms);
    refresh();
}

bool Monitor::outdated() const { return m_error || m_secondsWaited >= overdue_seconds; }

bool Monitor::complete() const {
    return m_snapshot && !outdated() && std::ranges::all_of(m_snapshot->servers, &recovery::ServerStatus::checked);
}

const recovery::Transaction* Monitor::listed(const Key& key) const {
    if (!m_snapshot) return nullptr;
    const auto found =
        std::ranges::find_if(m_snapshot->transactions, [&](const auto& one) { return one.id == key.first && one.use == key.second; });
    return found == m_snapshot->transactions.end() ? nullptr : &*found;
}

QString Monitor::whyReadOnly() const {
    return view::allows(m_session.people().you, &view::Person::resolve) ? QString() : tr("Your role is read-only.");
}

QString Monitor::whyNotConfigure() const {
    const QString readOnly = whyReadOnly();
    return readOnly.isEmpty() ? m_session.whyNot(&view::Person::act) : readOnly;
}

void Monitor::post(Queue queue, QObject* receiver, std::function<std::function<void()>()> job) {
    m_queues.at(static_cast<std::size_t>(queue)).start([this, alive = QPointer<QObject>(receiver), job = std::move(job)] {
        const auto deliver = [alive, done = job()] {
            if (alive) done();
        };
        QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
    });
}

void Monitor::refresh() {
    if (m_refreshing) {
        m_again = true;
        return;
    }
    m_refreshing = true;
    if (m_recovery)
        return run(
            Queue::Refresh, this, [](recovery::Recovery& recovery) { return recovery.refresh(); },
            [this](const auto& snapshot) { take(snapshot); });
    post(Queue::Refresh, this, [this]() -> std::function<void()> {
        return [this, recovery = m_open()] {
            if (!recovery) return take(recovery.error());
            m_recovery = *recovery;
            m_refreshing = false;
            refresh();
            emit opened();
        };
    });
}

void Monitor::take(const base::Result<std::shared_ptr<const recovery::Snapshot>>& snapshot) {
    m_refreshing = false;
    m_secondsWaited = 0;
    m_error = snapshot ? std::nullopt : std::optional(snapshot.error());
    if (snapshot) m_snapshot = *snapshot;
    if (std::exchange(m_again, false)) refresh();
    emit changed();
}

}  // namespace indoubt::console::xa
