// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/users_reader.h"

#include "client/api/operator_client.h"

namespace indoubt::console::feed {

namespace {

constexpr int usersEverySeconds = 5;

}  // namespace

UsersReader::UsersReader(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::secondPassed, this, [this] {
        if (++m_secondsSince >= usersEverySeconds) read();
    });
}

void UsersReader::read() {
    if (m_underWay || !m_context.executor->hasClient()) return;
    m_underWay = true;
    m_secondsSince = 0;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.people(); },
        [this, before = m_context.session->people()](const base::Result<view::Users>& people) {
            m_underWay = false;
            if (m_context.session->people() != before) return;      // A dialog has saved a change, which this answer may lack.
            if (people.ok()) m_context.session->setUsers(*people);  // an older cluster has no users except its owner
        });
}

}  // namespace indoubt::console::feed
