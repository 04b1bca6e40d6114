// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/lock_waits.h"

#include <algorithm>

#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

std::shared_ptr<const LockWaits::Known> look(const view::View& view, std::int64_t now) {
    auto known = std::make_shared<LockWaits::Known>();
    known->atHlc = now;
    known->queues = view::lock_queues(view, now);
    for (const auto& queue : known->queues) {
        known->waiters += queue.waiters.size();
        if (queue.head())
            for (const auto& waiter : queue.waiters) known->heads.emplace(waiter.xid, queue.head()->xid);
    }
    return known;
}

}  // namespace

LockWaits::LockWaits(const Context& context, QObject* parent) : QObject(parent), m_context(context) {}

void LockWaits::refresh() {
    if (const std::int64_t moment = m_context.feed->pastHlc(); moment != m_moment) {
        m_moment = moment;
        m_scan.request_stop();
        m_poller.restart();
    }
    m_poller.poll();
}

void LockWaits::compute() {
    using KnownPtr = std::shared_ptr<const Known>;
    auto work = [view = m_context.feed->view(), now = m_context.feed->nowHlc()](const std::stop_token&, const auto& tell) {
        tell(look(view, now));
    };
    m_scan = m_context.executor->scan<KnownPtr>(this, std::move(work), m_poller.call([this](const KnownPtr& known) {
        m_known = known;
        emit changed();
    }));
}

QString LockWaits::behind(const view::Transaction& payment) {
    if (!payment.waiting()) return {};
    refresh();
    const view::View& view = m_context.feed->view();
    const auto head = m_known->heads.find(payment.xid);
    if (head != m_known->heads.end())
        if (const auto holder = view.find(head->second); holder && holder->open()) return referenceText(*holder);
    // The wait began after the last refresh, so use the holders that the payment itself recorded.
    for (const auto& branch : payment.branches)
        for (const auto& xid : branch.waits_for.xids)
            if (const auto holder = view.find(xid); holder && holder->open()) return referenceText(*holder);
    for (const auto& branch : payment.branches)
        if (branch.waiting && !branch.accounts_wait.empty()) return localized(branch.accounts_wait);
    return QStringLiteral("?");
}

}  // namespace indoubt::console::feed
