// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the problem that Watch's banner names, and words it. It is always about the present, also while the panes show the past.
#pragma once
#include "places/watch/acknowledgements.h"
#include "places/watch/banner.h"

namespace indoubt::console::watch {

class ProblemBanner : public Banner {
    Q_OBJECT
  public:
    ProblemBanner(const feed::Context& context, const feed::RequestReader& reader, QWidget* parent);
    void showAlert();
    QString alerted() const { return m_alerted; }  // the key of the cause; empty if all are acknowledged

  signals:
    void causeNamed(const QString& key);  // after each refresh
    void paymentsWanted(const QString& filter);

  private:
    bool showProblem();  // Returns whether it affects customers.
    void showCalm(int acknowledged);
    QString ofNow(const QString& words) const;

    Acknowledgements m_acknowledgements;
    QString m_alerted;
};

}  // namespace indoubt::console::watch
