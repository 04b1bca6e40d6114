// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/session/executor.h"

#include <sys/resource.h>
#include <unistd.h>

#include "client/api/operator_client.h"

namespace indoubt::console::feed {

Executor::Executor(QObject* parent) : QObject(parent), m_pool(this) {
    // Few threads: a call mostly waits. Long calls (an import, an export, two for each list) must not hold up an action.
    m_pool.setMaxThreadCount(10);
    m_pool.setObjectName(QStringLiteral("executor"));
}

Executor::~Executor() {
    setClient(nullptr);  // a call may have most of a minute left, and this is the GUI thread
    for (auto& scan : m_underWay) scan.request_stop();
    m_pool.waitForDone();
    m_scans.waitForDone();
}

std::stop_source Executor::beginScan() {
    constexpr std::size_t remembered_most = 64;  // those that are over need no stop, and the newest are the ones that may not be
    if (m_underWay.size() >= remembered_most) m_underWay.erase(m_underWay.begin(), m_underWay.begin() + remembered_most / 2);
    std::erase_if(m_underWay, [](const std::stop_source& scan) { return scan.stop_requested(); });
    return m_underWay.emplace_back();
}

// Linux keeps this for each thread; elsewhere it would be the whole process.
void Executor::giveWay() {
#ifdef __linux__
    constexpr int polite = 5;
    static thread_local const int once = setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), polite);
    (void)once;
#endif
}

void Executor::setClient(std::shared_ptr<client::OperatorClient> client) {
    if (m_client && m_client != client) m_client->end_calls();
    m_client = std::move(client);
}

void Executor::addOrders(std::size_t payments) {
    m_ordersToGo += payments;
    if (payments != 0) emit ordersChanged();
}

void Executor::endOrders(std::size_t payments) {
    m_ordersToGo -= payments;
    if (payments != 0) emit ordersChanged();
}

void Executor::begin(const QString& what) {
    if (!what.isEmpty()) emit started(what);  // a pane's own housekeeping has no name
}

void Executor::finish(const QString& what) {
    if (!what.isEmpty()) emit finished(what);
}

void Executor::deliver(QObject* context, const QString& what, std::function<void()> call) {
    // Also without a cluster the answer comes later, never from within run(): callers need only one order of things.
    begin(what);
    QMetaObject::invokeMethod(this, [this, what, guard = QPointer<QObject>(context), call = std::move(call)] {
        finish(what);
        if (guard) call();
    }, Qt::QueuedConnection);
}

}  // namespace indoubt::console::feed
