// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/doubts_bar.h"

#include <QCheckBox>
#include <QVBoxLayout>

#include "feed/actions/doubts.h"
#include "feed/text/wording.h"
#include "places/imports/file_run.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::imports {

DoubtsBar::DoubtsBar(FileRun& run, QWidget* parent) : QWidget(parent) {
    auto* column = theme::padded<QVBoxLayout>(this, {theme::grid::pad, 4, theme::grid::pad, 8}, 4);
    std::map<base::DoubtKind, QCheckBox*> boxes;
    for (const base::DoubtWords& words : base::doubt_table) {
        if (words.kind == base::DoubtKind::duplicate) continue;
        auto* box = boxes[words.kind] = new QCheckBox(feed::doubtButton(words.kind), this);
        box->setObjectName(QStringLiteral("file.doubt.") + feed::qs(std::string(words.name)));
        column->addWidget(box, 0, Qt::AlignLeft);
        connect(box, &QCheckBox::clicked, &run, [&run, kind = words.kind](bool pay) { run.answerDoubt(kind, pay); });
    }
    const auto follow = [this, &run, boxes] {
        bool any = false;
        for (const auto& [kind, box] : boxes) {
            const bool raised = run.stage() == Stage::Ready && run.preview()->doubts.contains(kind);
            any = any || raised;
            box->setVisible(raised);
            box->setChecked(run.answered().contains(kind));
            if (raised)
                box->setText(QStringLiteral("%1 (%2)").arg(feed::doubtButton(kind), feed::countText(run.preview()->doubts.at(kind))));
        }
        setVisible(any);
    };
    connect(&run, &FileRun::changed, this, follow);
    follow();
}

}  // namespace indoubt::console::imports
