// SPDX-License-Identifier: GPL-3.0-or-later
// Why netting helps, as a picture: at the left what customers sent from bank to bank, each arrow as wide as its sum; at the right what is
// left to be paid, over the accounts at one of them. Above it "2,900.00 EUR become 400.00 EUR".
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
