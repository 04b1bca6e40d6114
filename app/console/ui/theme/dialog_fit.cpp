// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/dialog_fit.h"

#include <QDialog>
#include <QEvent>
#include <QPointer>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace indoubt::console::theme {

namespace {

class DialogFit : public QObject {
  public:
    explicit DialogFit(QDialog* dialog) : QObject(dialog), m_dialog(dialog) { dialog->installEventFilter(this); }

  protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if ((event->type() == QEvent::Show || event->type() == QEvent::Resize) && m_dialog->height() > room())
            QMetaObject::invokeMethod(
                this, [this] { fit(); }, Qt::QueuedConnection);
        return false;
    }

  private:
    static constexpr int title_bar = 32;

    // A window may span several screens.
    int room() const {
        const QWidget* parent = m_dialog->parentWidget();
        const int screen = m_dialog->screen()->availableGeometry().height();
        return parent != nullptr && parent->window()->height() > screen ? parent->window()->height() : screen - title_bar;
    }

    void fit() {
        if (m_dialog->height() <= room()) return;
        auto* column = qobject_cast<QVBoxLayout*>(m_dialog->layout());
        if (column != nullptr && !m_scrolls &&
            std::max(column->totalMinimumSize().height(), column->totalHeightForWidth(m_dialog->width())) > room())
            makeScrollable(*column);
        m_dialog->resize(m_dialog->width(), room());
        m_dialog->move(m_dialog->x(), m_dialog->screen()->availableGeometry().top());
    }

    // The last item holds the message line and the buttons.
    void makeScrollable(QVBoxLayout& column) {
        const QPointer<QWidget> focused = m_dialog->focusWidget();
        auto* area = new QScrollArea(m_dialog);
        area->setFrameShape(QFrame::NoFrame);
        area->setFocusPolicy(Qt::NoFocus);
        area->setWidgetResizable(true);
        area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        auto* content = new QWidget(area->viewport());
        auto* lines = new QVBoxLayout(content);
        lines->setContentsMargins(0, 0, 4, 0);
        lines->setSpacing(column.spacing());
        while (column.count() > 1) {
            QLayoutItem* item = column.takeAt(0);
            if (QLayout* layout = item->layout()) {
                layout->setParent(nullptr);
                lines->addLayout(layout);
            } else if (QWidget* widget = item->widget()) {
                delete item;
                lines->addWidget(widget);
            } else {
                lines->addItem(item);
            }
        }
        area->setWidget(content);
        content->setAutoFillBackground(false);
        area->viewport()->setAutoFillBackground(false);
        area->setMinimumWidth(content->minimumSizeHint().width() + area->verticalScrollBar()->sizeHint().width());
        column.insertWidget(0, area, 1);
        area->show();
        column.activate();
        if (focused) focused->setFocus();
        m_scrolls = true;
    }

    QDialog* m_dialog;
    bool m_scrolls = false;
};

}  // namespace

void keepOnScreen(QDialog* dialog) {
    constexpr const char* installed = "keptOnScreen";
    if (dialog->property(installed).isValid()) return;
    dialog->setProperty(installed, true);
    new DialogFit(dialog);
}

}  // namespace indoubt::console::theme
