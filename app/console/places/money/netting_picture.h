// SPDX-License-Identifier: GPL-3.0-or-later
// A diagram of the effect of netting. The left side shows the customer payments between banks, each arrow as wide as its sum. The right
// side shows the net amounts, paid through the accounts at one bank. The title reads "2,900.00 EUR become 400.00 EUR".
#pragma once
#include <QWidget>

#include "payments/clearing/netting.h"

namespace indoubt::console::money {

struct NettingScene {
    base::Currency currency;
    base::NodeId agent;
    std::vector<clearing::Flow> flows;  // empty: not known, or there are none
    clearing::Positions owes;
    bool example = false;
};

class NettingPicture : public QWidget {
    Q_OBJECT
  public:
    explicit NettingPicture(QWidget* parent = nullptr);
    void setScene(NettingScene scene);
    QString asText() const;
    QSize sizeHint() const override { return {460, 300}; }
    QSize minimumSizeHint() const override { return {320, 220}; }

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    QString headline() const;
    NettingScene m_scene;
};

}  // namespace indoubt::console::money
