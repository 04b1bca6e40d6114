// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/users_reader.h"

#include "client/api/operator_client.h"

namespace indoubt::console::feed {

UsersReader::UsersReader(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::secondPassed, this, [this] { m_poller.poll(); });
}

void UsersReader::read() {
    m_poller.restart();
    ask();
}

void UsersReader::ask() {
    if (!m_context.executor->hasClient()) return;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.people(); },
        m_poller.call([this, before = m_context.session->people()](const base::Result<view::Users>& people) {
            if (m_context.session->people() != before) return;  // A dialog has saved a change, which this answer may lack.
            if (people.ok()) m_context.session->setUsers(*people);
        }));
}

}  // namespace indoubt::console::feed
