// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/people_reader.h"

namespace indoubt::console::feed {

namespace {

constexpr int peopleEverySeconds = 5;

}  // namespace

PeopleReader::PeopleReader(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::secondPassed, this, [this] {
        if (++m_secondsSince >= peopleEverySeconds) read();
    });
}

void PeopleReader::read() {
    if (m_underWay || !m_context.executor->hasClient()) return;
    m_underWay = true;
    m_secondsSince = 0;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.people(); },
        [this](const base::Result<view::People>& people) {
            m_underWay = false;
            if (people.ok()) m_context.session->setPeople(*people);  // an older cluster knows nobody but its owner
        });
}

}  // namespace indoubt::console::feed
