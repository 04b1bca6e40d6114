// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/traffic.h"

#include <QThreadPool>
#include <algorithm>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "client/load/traffic_run.h"

namespace indoubt::console::shell {

namespace {
constexpr double rate_least = 1, rate_most = 5000;
}

Traffic::Traffic(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    auto* commands = context.commands;
    const auto sandbox = [this]() -> QString {
        if (!m_client) return tr("not connected");
        if (m_context.session->environment() == theme::Environment::Production) return tr("not available in production");
        return feed::insideSentence(m_context.session->whyNot(&view::Person::act));
    };
    commands->add(this, {QStringLiteral("traffic.start"), tr("Generate traffic"), tr("20 payments per second"), {}, theme::Glyph::Play, [this] { start(m_rate); },
                         [this, sandbox] { return running() ? tr("traffic is already running") : sandbox(); }});
    commands->add(this, {QStringLiteral("traffic.morning"), tr("Generate 2,000 payments"), tr("40 payments per second"), {}, theme::Glyph::Watch, [this] { start(40, 2000); },
                         [this, sandbox] { return running() ? tr("traffic is already running") : sandbox(); }});
    commands->add(this, {QStringLiteral("traffic.stop"), tr("Stop traffic"), {}, {}, theme::Glyph::Pause, [this] { stop(); }, [this] { return running() ? QString() : tr("no traffic is running"); }});
    commands->add(this, {QStringLiteral("traffic.faster"), tr("Double the traffic rate"), {}, {}, theme::Glyph::ChevronUp, [this] { setRate(m_rate * 2); }, [this] { return running() ? QString() : tr("no traffic is running"); }});
    commands->add(this, {QStringLiteral("traffic.slower"), tr("Halve the traffic rate"), {}, {}, theme::Glyph::ChevronDown, [this] { setRate(m_rate / 2); }, [this] { return running() ? QString() : tr("no traffic is running"); }});
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (!m_run) return;
        const auto counts = m_run->counts();
        if (!counts.problem.empty() && !m_saidProblem) m_context.navigator->say(tr("Traffic: %1").arg(feed::localized(counts.problem)), true);
        m_saidProblem = !counts.problem.empty();
        if (!counts.held_up.empty() && !m_saidHeldUp) m_context.navigator->say(tr("Traffic: %1. See Watch for the cause.").arg(feed::localized(counts.held_up)), true);
        m_saidHeldUp = !counts.held_up.empty();
        if (m_run->finished()) {
            m_context.navigator->say(tr("Traffic finished: %1 committed, %2 aborted.").arg(feed::countText(counts.committed), feed::countText(counts.aborted)));
            stop();
        }
    });
}

Traffic::~Traffic() {
    m_run.reset();
}

void Traffic::setClient(std::shared_ptr<client::OperatorClient> client) {
    stop();
    m_client = std::move(client);
}

void Traffic::takeOver(Traffic& before) {
    m_client = std::move(before.m_client);
    m_run = std::move(before.m_run);
    m_rate = before.m_rate;
}

void Traffic::start(double perSecond, quint64 paymentsMost) {
    if (!m_client || m_run) return;
    m_rate = std::clamp(perSecond, rate_least, rate_most);
    workload::TrafficRun::Options options;
    options.per_second = m_rate;
    options.payments_max = paymentsMost;
    m_run = std::make_shared<workload::TrafficRun>(*m_client, options);
    m_saidProblem = m_saidHeldUp = false;
    m_context.navigator->say(tr("Traffic: %1 payments per second.").arg(m_rate));
}

void Traffic::stop() {
    if (!m_run) return;
    // Its destructor waits for its thread; the client must live until then.
    QThreadPool::globalInstance()->start([run = std::move(m_run), client = m_client]() mutable { run.reset(); });
    m_run.reset();
}

void Traffic::setRate(double perSecond) {
    if (!m_run) return;
    m_rate = std::clamp(perSecond, rate_least, rate_most);
    m_run->set_rate(m_rate);
    m_context.navigator->say(tr("Traffic: %1 payments per second.").arg(m_rate));
}

}  // namespace indoubt::console::shell
