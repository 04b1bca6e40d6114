// SPDX-License-Identifier: GPL-3.0-or-later
// A page to read, print or save as PDF, black on white in every theme. Its markup must come from backend/client/report/markup.h, which
// escapes user input. GUI thread.
#pragma once
#include <QImage>
#include <QList>
#include <QTextBrowser>

#include "ui/widgets/image_export.h"

class QPagedPaintDevice;

namespace indoubt::console::widgets {

class Paper : public QTextBrowser {
    Q_OBJECT
  public:
    explicit Paper(QWidget* parent = nullptr);
    void setWords(const QString& words);                                      // in place of a page
    void setPage(const QString& marks, const QList<QImage>& pictures);        // <img src="plot0"> is the first of them
    ExportResult saveAsPdf(const QString& path, const QString& title) const;  // A4, with page numbers

    void printOn(QPagedPaintDevice& device) const;  // the same pages

  protected:
    void resizeEvent(QResizeEvent* event) override;
};

}  // namespace indoubt::console::widgets
