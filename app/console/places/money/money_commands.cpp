// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/money_commands.h"

#include <QCoreApplication>

#include "feed/actions/may_order.h"
#include "places/money/books_reports.h"
#include "places/money/securities_dialogs.h"
#include "places/money/statement_dialogs.h"
#include "ui/widgets/controls.h"

namespace indoubt::console::money {

struct MoneyCommands {
    Q_DECLARE_TR_FUNCTIONS(MoneyCommands)
};

void addDialogCommands(const feed::Context& context, QObject* owner, QWidget* window, const std::function<client::Connection()>& cluster) {
    const auto add = [&](const char* id, const QString& text, const std::function<QDialog*()>& make) {
        const auto whyNot = [context] { return feed::insideSentence(feed::whyNoAnswer(context)); };
        context.commands->add(owner, {QLatin1String(id), text, {}, {}, theme::Glyph::None, [make] { make()->open(); }, whyNot});
    };
    add("statement.export", MoneyCommands::tr("Export a statement..."), [=] { return new StatementDialog(context, cluster(), window); });
    add("statement.reconcile", MoneyCommands::tr("Reconcile a statement..."),
        [=] { return new ReconcileDialog(context, cluster(), {}, window); });
    add("books.journal", MoneyCommands::tr("Export the journal..."), [=] { return new JournalDialog(context, cluster(), window); });
    add("trade.settle", MoneyCommands::tr("Settle a trade..."), [=] { return new TradesDialog(context, cluster(), false, window); });
    add("trade.import", MoneyCommands::tr("Import trades..."), [=] { return new TradesDialog(context, cluster(), true, window); });
    add("margin.run", MoneyCommands::tr("Run variation margin..."), [=] { return new MarginDialog(context, cluster(), window); });
}

QPushButton* addCommandButton(const feed::Context& context, const char* id, const QString& text, widgets::PaneHead* head) {
    auto* button = widgets::headButton(id, text, head);
    QObject::connect(button, &QPushButton::clicked, button, [=] { context.navigator->run(button->objectName()); });
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::secondPassed})
        QObject::connect(context.feed, signal, button, [=] { feed::allow(button, feed::whyNotRun(context, button->objectName())); });
    return button;
}

}  // namespace indoubt::console::money
