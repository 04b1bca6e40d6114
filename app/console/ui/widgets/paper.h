// SPDX-License-Identifier: GPL-3.0-or-later
// A page to read, to print and to save as PDF: black on white in every colouring. Its marks are made in one place that keeps what people
// typed as text (backend/client/report/markup.h); nobody else hands marks to it. GUI thread.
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
