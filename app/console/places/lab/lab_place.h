// SPDX-License-Identifier: GPL-3.0-or-later
// The Lab has three pages. Lessons, Protocols and Explore run the cluster's state machines in simulations and touch no payment. The Lab is
// absent in production, and it is the trainer's start page.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;

namespace indoubt::console::lab {

class ExplorePage;
class LessonsPage;
class ProtocolPage;

class LabPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit LabPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("lab"); }
    QString title() const override { return tr("Lab"); }
    void activate() override;
    QList<QWidget*> regions() const override;

    enum Page { Lessons, Protocols, Explore };
    void openPage(Page page);

  private:
    void addCommands();
    void pageChanged();
    widgets::SegmentedControl* m_pages;
    QStackedWidget* m_stack;
    LessonsPage* m_lessons;
    ProtocolPage* m_protocols;
    ExplorePage* m_explore;
};

}  // namespace indoubt::console::lab
