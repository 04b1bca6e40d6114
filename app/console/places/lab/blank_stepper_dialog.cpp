// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/blank_stepper_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <QVBoxLayout>

#include "base/limits.h"
#include "engine/commit/machine.h"
#include "lessons/course/lesson.h"
#include "places/lab/protocol_page.h"

namespace indoubt::console::lab {

BlankStepperDialog::BlankStepperDialog(QWidget* parent) : DialogFrame(tr("Blank stepper"), parent) {
    setObjectName(QStringLiteral("blankStepperDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    addWords(tr("Step through a payment under any protocol, on a simulated cluster and without a lesson."));
    QComboBox* protocol = addControl(tr("&Protocol"), protocolBox(this));
    protocol->setObjectName(QStringLiteral("blank.protocol"));
    setFirstFocus(protocol);
    beginRow();
    const auto addNumber = [&](const char* name, const QString& label, int least, int most) {
        auto* box = addControl(label, new QSpinBox(this));
        box->setObjectName(QLatin1String(name));
        box->setRange(least, most);
        return box;
    };
    QSpinBox* participants = addNumber("blank.participants", tr("P&articipants"), 2, base::limits::participants_max);
    QSpinBox* faults = addNumber("blank.faults", tr("Fa&ults tolerated, F"), 0, 2);
    faults->setToolTip(tr("Faults tolerated, with 2F+1 acceptors or replicas"));
    auto* cooperative = new QCheckBox(tr("&Cooperative termination"), this);
    body()->addWidget(cooperative);
    setActButton(tr("Open"), false);
    setEnterActs(true);

    const auto fitToProtocol = [=] {
        const commit::Protocol& chosen = **commit::find_protocol(protocol->currentData().toString().toStdString());
        const bool replicated = lessons::has_managers(chosen);
        faults->setEnabled(replicated);
        faults->setValue(replicated ? 1 : 0);
        cooperative->setEnabled(lessons::can_cooperate(chosen));
    };
    fitToProtocol();
    connect(protocol, &QComboBox::currentIndexChanged, this, fitToProtocol);
    connect(this, &DialogFrame::acted, this, &QDialog::accept);
    connect(this, &QDialog::accepted, this, [=, this] {
        emit chosen({protocol->currentData().toString().toStdString(), cooperative->isEnabled() && cooperative->isChecked()},
                    static_cast<unsigned>(participants->value()), static_cast<unsigned>(faults->value()));
    });
}

}  // namespace indoubt::console::lab
