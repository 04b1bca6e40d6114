// SPDX-License-Identifier: GPL-3.0-or-later
// The current alerts with their severity and acknowledgement, the silences, and the built-in rules.
#pragma once
#include <QWidget>
#include <functional>
#include <optional>

#include "client/api/rule_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/column.h"
#include "ui/widgets/fwd.h"

class QLineEdit;
class QPushButton;

namespace indoubt::console::widgets {
class DialogFrame;
}

namespace indoubt::console::watch {

class AlertsPage : public QWidget {
    Q_OBJECT
  public:
    AlertsPage(const feed::Context& context, QWidget* parent);
    void setList(const std::optional<client::RuleList>& list, const QString& problem);
    void showActions();
    QList<QWidget*> regions() const;

  signals:
    void changed();

  private:
    struct Section {
        widgets::PaneHead* head = nullptr;
        widgets::CellsModel* rows = nullptr;
        widgets::DataTable* table = nullptr;
        QString selected() const;  // the key of the current row, or empty
    };
    using Call = std::function<base::Result<>(client::RuleCalls&, const client::By&)>;

    Section addSection(const char* name, const QString& title, const QList<widgets::Column>& columns, int stretch);
    QPushButton* addButton(const Section& section, const char* name, const QString& text, void (AlertsPage::*action)());
    QString moment(std::int64_t ns) const;
    void showCauses(bool known);
    widgets::DialogFrame* makeDialog(const QString& title, const QString& words, const QString& action);
    void submit(widgets::DialogFrame* dialog, const QLineEdit* reason, const Call& call);
    void askAcknowledge();
    void askSilence();
    void askEndSilence();

    feed::Context m_context;
    client::RuleList m_list;
    Section m_alerts, m_silences, m_builtIn;
    QPushButton *m_acknowledge, *m_silence, *m_endSilence;
};

}  // namespace indoubt::console::watch
