// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/file_drop.h"

#include <QApplication>
#include <QDropEvent>
#include <QMimeData>
#include <QPainter>
#include <QUrl>
#include <QWindow>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::shell {

namespace {

class Hint : public QWidget {
  public:
    Hint(const QString& words, QWidget* window) : QWidget(window), m_words(words) {
        setObjectName(QStringLiteral("dropHint"));
        setAccessibleName(words);
        setAttribute(Qt::WA_TransparentForMouseEvents);
        const int wide =
            std::min(window->width() - 48, static_cast<int>(theme::tabularWidth(theme::font(theme::TextRole::Name), words)) + 64);
        setGeometry((window->width() - wide) / 2, (window->height() - 72) / 2, wide, 72);
        show();
        raise();
    }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        p.setRenderHint(QPainter::Antialiasing);
        p.setPen(QPen(t.accent, 2));
        p.setBrush(t.surface);
        p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), theme::grid::cardRadius, theme::grid::cardRadius);
        p.setFont(theme::font(theme::TextRole::Name));
        p.setPen(t.text);
        p.drawText(rect().adjusted(12, 4, -12, -4), Qt::AlignCenter | Qt::TextWordWrap, m_words);
    }

  private:
    QString m_words;
};

// Only the windows of places accept drops, because a dialog should be answered first. A modal dialog blocks the other windows anyway.
QWidget* placeWindow(QWindow* window) {
    for (auto* widget : QApplication::topLevelWidgets())
        if (widget->windowHandle() == window) return widget->windowType() == Qt::Window ? widget : nullptr;
    return nullptr;
}

}  // namespace

FileDrop::FileDrop(std::function<QString()> whyNot, QObject* parent) : QObject(parent), m_whyNot(std::move(whyNot)) {
    qApp->installEventFilter(this);
}

FileDrop::~FileDrop() { delete m_hint.data(); }

QStringList FileDrop::filesOf(const QDropEvent& event) {
    QStringList paths;
    for (const QUrl& url : event.mimeData()->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

bool FileDrop::eventFilter(QObject* watched, QEvent* event) {
    const auto type = event->type();
    if (type != QEvent::DragEnter && type != QEvent::DragMove && type != QEvent::DragLeave && type != QEvent::Drop) return false;
    auto* window = qobject_cast<QWindow*>(watched);
    if (!window || !placeWindow(window)) return false;
    if (type == QEvent::DragLeave) {
        delete m_hint.data();
        return false;
    }
    auto* drop = static_cast<QDropEvent*>(event);
    const QStringList paths = filesOf(*drop);
    if (paths.isEmpty()) return false;  // leave dragged text to the widgets that accept it
    const QString why = m_whyNot();
    if (type == QEvent::DragEnter)
        hint(window, why.isEmpty() ? tr("Drop the file to open it. Nothing is paid yet.") : tr("Not available: %1.").arg(why));
    if (!why.isEmpty()) {
        drop->ignore();
        return true;
    }
    // Never move the file, whichever action the source program proposes.
    drop->setDropAction(Qt::CopyAction);
    drop->accept();
    if (type == QEvent::Drop) {
        delete m_hint.data();
        // The other program waits until this returns.
        QMetaObject::invokeMethod(
            this, [this, paths] { emit dropped(paths); }, Qt::QueuedConnection);
    }
    return true;
}

void FileDrop::hint(QWindow* window, const QString& words) {
    delete m_hint.data();
    m_hint = new Hint(words, placeWindow(window));
}

}  // namespace indoubt::console::shell
