// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/traffic.h"

#include <QThreadPool>
#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "client/load/traffic_run.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

Traffic::Traffic(const Context& context) : m_context(context) { connect(context.feed, &Feed::secondPassed, this, &Traffic::check); }

Traffic::~Traffic() { m_run.reset(); }

QString Traffic::whyNot() const {
    if (!m_client) return tr("not connected");
    if (m_context.session->environment() == theme::Environment::Production) return tr("not available in production");
    return insideSentence(m_context.session->whyNot(&view::Person::act));
}

void Traffic::addCommands(QObject* owner) {
    auto* commands = m_context.commands;
    const auto whyNotStart = [this] { return m_run ? tr("traffic is already running") : whyNot(); };
    const auto whyNotChange = [this] { return m_run ? QString() : tr("no traffic is running"); };
    commands->add(owner, {QStringLiteral("traffic.start"), tr("Generate traffic"), tr("20 payments per second"), {}, theme::Glyph::Play, [this] { setRate(20); }, whyNotStart});
    commands->add(owner, {QStringLiteral("traffic.morning"), tr("Generate 2,000 payments"), tr("40 payments per second"), {}, theme::Glyph::Watch, [this] { setRate(40, 2000); }, whyNotStart});
    commands->add(owner, {QStringLiteral("traffic.stop"), tr("Stop traffic"), {}, {}, theme::Glyph::Pause, [this] { setRate(0); }, whyNotChange});
    commands->add(owner, {QStringLiteral("traffic.faster"), tr("Double the traffic rate"), {}, {}, theme::Glyph::ChevronUp, [this] { setRate(m_rate * 2); }, whyNotChange});
    commands->add(owner, {QStringLiteral("traffic.slower"), tr("Halve the traffic rate"), {}, {}, theme::Glyph::ChevronDown, [this] { setRate(std::max(1, m_rate / 2)); }, whyNotChange});
}

// Failed payments are not reported here, because Watch shows them.
void Traffic::check() {
    if (!m_run) return;
    const auto counts = m_run->counts();
    const bool heldUp = !counts.held_up.empty();
    if (!std::exchange(m_saidHeldUp, heldUp) && heldUp) m_context.navigator->say(tr("Traffic: %1. See Watch for the cause.").arg(localized(counts.held_up)), true);
    if (!m_run->finished()) return;
    if (counts.sent == 0) m_context.navigator->say(tr("Traffic: %1").arg(localized(counts.problem)), true);
    else m_context.navigator->say(tr("Traffic finished: %1 paid, %2 failed.").arg(countText(counts.committed), countText(counts.aborted + counts.failed)));
    setRate(0);
}

void Traffic::setClient(std::shared_ptr<client::OperatorClient> client) {
    setRate(0);
    m_client = std::move(client);
}

void Traffic::setRate(int perSecond, quint64 paymentsMost) {
    constexpr int rate_most = 5000;
    if (perSecond == rate() || (perSecond > 0 && !whyNot().isEmpty())) return;
    m_rate = std::min(perSecond, rate_most);
    if (m_rate == 0) {
        // Its destructor waits for its thread; the client must live until then.
        QThreadPool::globalInstance()->start([run = std::exchange(m_run, nullptr), client = m_client]() mutable { run.reset(); });
    } else if (m_run) {
        m_run->set_rate(m_rate);
    } else {
        workload::TrafficRun::Options options;
        options.per_second = m_rate;
        options.payments_max = paymentsMost;
        m_run = std::make_shared<workload::TrafficRun>(*m_client, options);
        m_saidHeldUp = false;
    }
    emit changed();
}

}  // namespace indoubt::console::feed
