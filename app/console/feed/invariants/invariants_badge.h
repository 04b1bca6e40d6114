// SPDX-License-Identifier: GPL-3.0-or-later
// "No violations", or the first violated invariant, by name. Pressed it opens the event that broke it, else the list of
// all of them with what was judged.
#pragma once
#include "feed/invariants/invariants.h"
#include "ui/widgets/chip.h"

namespace indoubt::console::feed {

class InvariantsBadge : public widgets::Chip {
    Q_OBJECT
  public:
    InvariantsBadge(const Context& context, Invariants* invariants, QWidget* parent = nullptr);
    bool isBroken() const { return m_invariants->verdict().broken(); }
    bool known() const { return m_invariants->verdict().known() && (isBroken() || !m_besideDamage); }  // else there is nothing to show
    void setBesideDamage(bool damage);  // A forced outcome violates no invariant, but "No violations" would read as if all were well.
    void setShort(bool isShort);  // omits the number of further violations
    void setOfNow(bool ofNow);    // beside what is past: says that it tells of now
    void openSheet();  // the list, also where one is broken

  signals:
    void refreshed();

  protected:
    QColor edge(const theme::Tokens& tokens) const override;
    bool strongText() const override { return isBroken(); }

  private:
    void tell();
    void press();
    Context m_context;
    Invariants* m_invariants;
    bool m_short = false, m_ofNow = false, m_besideDamage = false;
};

// Summarises a verdict without violations: "No violations (7 checks apply, 3 of them partly traced)".
QString noViolationsText(const checks::Summary& summary);
// The name of an invariant, as the checkers or the explorer call it; what it demands; and what was found, in words.
QString invariantName(const std::string& name);
QString invariantRule(const std::string& name);
QString standingText(const checks::CheckResult& result);

}  // namespace indoubt::console::feed
