// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/first_steps.h"

#include <QBoxLayout>

#include "feed/actions/may_order.h"
#include "places/money/account_list_dialogs.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/demo_accounts.h"

namespace indoubt::console::shell {

FirstSteps::FirstSteps(const feed::Context& context, QWidget* parent)
    : Surface(parent),
      m_context(context),
      m_words(widgets::wrappedLabel("firstSteps.words", theme::TextRole::Body, widgets::Ink::Text, this)),
      m_next(widgets::primaryButton(tr("Open accounts..."), this)),
      m_import(widgets::secondaryButton(tr("Import accounts..."), this)) {
    setObjectName(QStringLiteral("firstSteps"));
    auto* line = theme::padded<QHBoxLayout>(nullptr, {theme::grid::pad, 8, theme::grid::pad, 8}, 8);
    line->addWidget(m_words, 1);
    line->addWidget(m_next);
    line->addWidget(m_import);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addLayout(line);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    hide();

    const auto importAccounts = [this] { (new money::ImportAccountsDialog(m_context, window()))->open(); };
    context.commands->add(this, {QStringLiteral("accounts.import"),
                                 tr("Import accounts..."),
                                 tr("from a CSV file or a workbook"),
                                 {},
                                 theme::Glyph::None,
                                 importAccounts,
                                 [this] { return feed::whyNotNow(m_context, &view::Person::accounts); }});
    widgets::withAction(m_import, "firstSteps.import", this, importAccounts);
    widgets::withAction(m_next, "firstSteps.next", this, [this] {
        if (m_step == Step::Open) return (new money::FirstAccountsDialog(m_context, window()))->open();
        emit paymentWanted(m_step == Step::Fund);
    });
    connect(context.feed, &feed::Feed::arrived, this, &FirstSteps::refresh);
    connect(context.feed, &feed::Feed::secondPassed, this, &FirstSteps::refresh);
}

FirstSteps::Step FirstSteps::currentStep() const {
    constexpr std::size_t firstAttemptsMost = 20;
    const view::View& view = m_context.feed->newest();
    const events::ClusterShape* shape = view.shape();
    const bool isNew = shape && view.size() <= firstAttemptsMost && view.begun() <= firstAttemptsMost && view.omitted_hlc() == 0 &&
                       view.account_count() <= 2 * workload::listed_accounts_max;
    if (!isNew || !m_context.feed->notKnown().isEmpty() || m_context.feed->partly() || view::has_demo_accounts(view)) return Step::None;
    // A bank that is down may have accounts that this view lacks.
    if (std::ranges::any_of(view.nodes(), [](const view::NodeRow& node) { return node.state != view::NodeState::up; })) return Step::None;
    for (std::size_t i = 0; i < view.size(); ++i) {
        const view::Transaction& attempt = view.at(i);
        const bool funds = view::ended_paid(attempt) && attempt.payment && attempt.payment->type == "deposit";
        if (!funds && !view::ended_unpaid(attempt)) return Step::None;
    }
    if (view.scheduled_waiting() > 0) return Step::None;
    int customers = 0;
    bool funded = false;
    for (const auto& member : shape->members)
        if (shape->has_external_accounts(member.node)) return Step::Pay;
    view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
        if (row.kind >= events::AccountKind::loan || row.state == events::AccountState::closed) return true;
        ++customers;
        funded = funded || row.available_minor() > 0;
        return customers < 2 || !funded;
    });
    return customers < 2 ? Step::Open : funded ? Step::Pay : Step::Fund;
}

void FirstSteps::refresh() {
    Step step = currentStep();
    if (step != Step::None && !feed::whyNoOrder(m_context, step == Step::Open ? &view::Person::accounts : &view::Person::submit).isEmpty())
        step = Step::None;
    if (step == std::exchange(m_step, step)) return;
    setVisible(step != Step::None);
    m_import->setVisible(step == Step::Open);
    m_words->setMarkup(
        step == Step::Open ? widgets::Markup::of(tr("<b>Step 1 of 3: open accounts.</b> A payment needs a payer and a payee."))
        : step == Step::Fund
            ? widgets::Markup::of(tr("<b>Step 2 of 3: fund an account.</b> A deposit books money that the bank has received."))
            : widgets::Markup::of(tr("<b>Step 3 of 3: make the first payment.</b> Afterwards, Admin can keep the cluster running in the "
                                     "background and invite colleagues.")));
    m_next->setText(step == Step::Open ? tr("Open accounts...") : step == Step::Fund ? tr("Make a deposit...") : tr("Make a payment..."));
}

}  // namespace indoubt::console::shell
