// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/threshold_row.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

#include "alerts/rules/book.h"
#include "client/api/call.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "rpcs/request_health.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::watch {

ThresholdRow::ThresholdRow(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    m_text = new widgets::TextLabel({}, theme::TextRole::Body, widgets::Ink::Text, this);
    m_text->setObjectName(QStringLiteral("rules.threshold"));
    m_change = widgets::secondaryButton(tr("Change the threshold..."), this, true);
    m_change->setObjectName(QStringLiteral("rules.threshold.change"));
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(theme::grid::pad, 6, theme::grid::pad, 6);
    line->addWidget(m_text, 1);
    line->addWidget(m_change);
    setFocusProxy(m_change);
    connect(m_change, &QPushButton::clicked, this, &ThresholdRow::askChange);
    connect(context.session, &feed::Session::clusterChanged, this, [this] { showPercent(std::nullopt); });
    showPercent(std::nullopt);
}

void ThresholdRow::ask() {
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return client::call(c, rpcs::RequestHealthQuery{}); },
        m_poller.call([this](const base::Result<rpcs::RequestHealth>& answer) {
            showPercent(answer.ok() ? std::optional(answer->threshold_percent) : std::nullopt);
        }));
}

void ThresholdRow::showPercent(std::optional<std::uint32_t> percent) {
    m_percent = percent;
    m_text->setText(percent ? tr("A built-in alert fires when %1 % of the requests of a minute fail.").arg(*percent)
                            : tr("The threshold for failed requests is unknown."));
    showActions();
}

void ThresholdRow::showActions() {
    const QString whyNot = feed::whyNoOrder(m_context);
    feed::allow(m_change, m_percent || !whyNot.isEmpty() ? whyNot : m_text->text());
}

void ThresholdRow::askChange() {
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(),
                                            tr("Change the threshold for failed requests"), window());
    dialog->setObjectName(QStringLiteral("changeThreshold"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(tr("The alert needs at least %1 requests in a minute. It is only a warning if a lack of funds causes it.")
                         .arg(rpcs::RequestHealth::requests_min));
    auto* percent = dialog->addField(tr("Threshold in percent"));
    percent->setObjectName(QStringLiteral("threshold.percent"));
    auto* reason = dialog->addField(tr("Reason (for the audit log)"), false);
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(tr("Change the threshold"), false);
    const auto typed = [percent] { return percent->text().remove(u'%').trimmed().toUInt(); };
    connect(percent, &QLineEdit::textChanged, dialog, [dialog, percent, typed] {
        const auto allowed = rules::check_failed_requests_percent(typed());
        dialog->setBlockedWhy(allowed ? QString() : feed::errorText(allowed.error()), percent);
    });
    percent->setText(QString::number(m_percent.value_or(rules::default_failed_requests_percent)));
    percent->selectAll();
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, typed] {
        change(typed(), reason->text().trimmed());
        dialog->accept();
    });
    dialog->open();
}

void ThresholdRow::change(std::uint32_t percent, const QString& reason) {
    const rpcs::RequestThresholdChange request{percent, m_context.session->actor(), reason.toStdString(), feed::newKey()};
    m_context.executor->run(
        this, tr("change an alert threshold"), [request](client::OperatorClient& c) { return client::call(c, request); },
        [this](const base::Result<rpcs::RequestHealth>& answer) {
            if (!answer.ok()) m_context.navigator->say(tr("Cannot change the threshold. %1").arg(feed::errorText(answer.error())), true);
            refresh();
        });
}

}  // namespace indoubt::console::watch
