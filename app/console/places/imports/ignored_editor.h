// SPDX-License-Identifier: GPL-3.0-or-later
// Asks about each column and title that the import would ignore.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "payments/files/payment_file.h"
#include "ui/widgets/fwd.h"

class QCheckBox;
class QComboBox;
class QGridLayout;
class QScrollArea;

namespace indoubt::console::imports {

class IgnoredEditor : public QWidget {
    Q_OBJECT
  public:
    IgnoredEditor(const feed::Context& context, QWidget* parent);
    void ask(const std::vector<workload::IgnoredPart>& parts);

  signals:
    void answered(const indoubt::workload::Readings& answers);

  private:
    enum Use { Ignore, ByValue, AsAmount, MinorUnits };
    struct Line {
        workload::IgnoredPart part;
        QComboBox* use;
        QList<QCheckBox*> values = {};
    };
    QComboBox* makeUseBox(const workload::IgnoredPart& part, QWidget* parent);
    void addLine(const workload::IgnoredPart& part, QGridLayout& layout);
    QString valueText(const workload::IgnoredPart::Value& value) const;
    void finish();

    feed::Context m_context;
    QScrollArea* m_list;
    widgets::TextLabel* m_problem;
    std::vector<Line> m_lines;
};

}  // namespace indoubt::console::imports
