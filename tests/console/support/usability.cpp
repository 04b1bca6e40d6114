// SPDX-License-Identifier: GPL-3.0-or-later
#include "console/support/usability.h"

#include <QAccessible>
#include <QComboBox>
#include <QDialog>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTableView>
#include <QTest>

#include "console/support/contrast.h"
#include "console/support/painted_text.h"
#include "console/support/pictures.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::tests {

namespace {

constexpr QSize small_screen(1280, 720);
constexpr int title_bar_height = 32;

template <class Widget>
QList<Widget*> shownIn(QWidget& window) {
    QList<Widget*> widgets = window.findChildren<Widget*>();
    widgets.removeIf([&window](const Widget* widget) { return !widget->isVisible() || widget->window() != &window; });
    return widgets;
}

QString described(const QWidget& widget) {
    const QWidget* named = &widget;
    while (named->objectName().isEmpty() && named->parentWidget()) named = named->parentWidget();
    return QStringLiteral("%1 in %2").arg(QLatin1String(widget.metaObject()->className()), named->objectName());
}

bool isControl(const QWidget& widget) {
    if (qobject_cast<const QScrollBar*>(&widget) || widget.objectName().startsWith(QLatin1String("qt_"))) return false;
    if (qobject_cast<const QComboBox*>(widget.parentWidget())) return false;  // The box has the name.
    return widget.focusPolicy() != Qt::NoFocus || qobject_cast<const QAbstractButton*>(&widget) ||
           qobject_cast<const QHeaderView*>(&widget);
}

bool hasName(QWidget& widget) {
    const auto* accessible = QAccessible::queryAccessibleInterface(&widget);
    return accessible && !accessible->text(QAccessible::Name).trimmed().isEmpty();
}

bool isHighlighted(const QPushButton* button) { return console::theme::buttonKind(button) == console::theme::ButtonKind::Primary; }

bool isWhollyInView(const QWidget& widget) {
    for (const QWidget* around = widget.parentWidget(); around; around = around->isWindow() ? nullptr : around->parentWidget())
        if (!around->rect().contains(QRect(widget.mapTo(around, QPoint()), widget.size()))) return false;
    return true;
}

QStringList conventionFaults(QWidget& window) {
    static const QRegularExpression capitalised(QStringLiteral("^[A-Z][a-z][ -~]*$"));
    static const QRegularExpression otherDate(
        QStringLiteral(R"(\b\d{1,2} (Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\b|\d+/\d+/(20)?\d\d\b|\d+月\d+日)"));
    QStringList faults;
    for (const auto* table : shownIn<QTableView>(window))
        for (int column = 0; table->horizontalHeader()->isVisible() && column < table->model()->columnCount(); ++column)
            if (const QString heading = table->model()->headerData(column, Qt::Horizontal).toString(); heading.contains(capitalised))
                faults << QStringLiteral("the heading '%1' of %2 is capitalised").arg(heading, table->objectName());
    for (const PaintedText& painted : paintedTexts(window))
        if (painted.text.contains(otherDate)) faults << QStringLiteral("'%1' is not written as 2027-01-04").arg(painted.text);
    for (auto* empty : shownIn<console::widgets::EmptyState>(window))
        for (const PaintedText& painted : paintedTexts(*empty))
            if (painted.text.contains(QLatin1String("indoubtctl")))
                faults << QStringLiteral("'%1' sends the user to the command line").arg(painted.text);
    return faults;
}

}  // namespace

bool showsPages(const QTabBar& tabs) { return tabs.objectName() != QLatin1String("trafficRate"); }

QStringList pageFaults(QWidget& window) {
    QStringList faults = cutTexts(window) + spoiltTexts(window) + conventionFaults(window);
    for (auto* field : shownIn<QLineEdit>(window)) field->deselect();  // A selection is a second ground within one text.
    faults << faintTexts(window, console::theme::tokensOf(&window));
    for (auto* widget : shownIn<QWidget>(window))
        if (isControl(*widget) && !hasName(*widget)) faults << QStringLiteral("%1 has no accessible name").arg(described(*widget));
    for (const auto* button : shownIn<QPushButton>(window))
        if (isHighlighted(button) && !isWhollyInView(*button)) faults << QStringLiteral("'%1' is out of view").arg(button->text());
    for (const auto* tabs : shownIn<QTabBar>(window))
        for (int tab = 0; tab < tabs->count() && showsPages(*tabs); ++tab)
            if (!tabs->isTabVisible(tab)) faults << QStringLiteral("tab %1 of %2 is hidden").arg(tab).arg(described(*tabs));
    return faults;
}

QStringList dialogFaults(QDialog& dialog) {
    QStringList faults = pageFaults(dialog);
    const auto* frame = qobject_cast<console::widgets::DialogFrame*>(&dialog);
    if (!frame) return faults << QStringLiteral("%1 is outside the dialog frame").arg(described(dialog));
    if (dialog.width() > small_screen.width() || dialog.height() > small_screen.height() - title_bar_height)
        faults << QStringLiteral("%1 x %2 is too large").arg(dialog.width()).arg(dialog.height());
    QList<QPushButton*> highlighted = shownIn<QPushButton>(dialog);
    highlighted.removeIf([](const QPushButton* button) { return !isHighlighted(button); });
    if (highlighted.size() != 1) return faults << QStringLiteral("%1 buttons are highlighted").arg(highlighted.size());

    QPushButton* button = highlighted.first();
    QObject::disconnect(button, &QPushButton::clicked, nullptr, nullptr);
    const QSignalSpy clicks(button, &QPushButton::clicked);
    dialog.activateWindow();
    if (!QTest::qWaitForWindowActive(&dialog)) return faults << QStringLiteral("the dialog does not take the keyboard");
    button->setEnabled(true);
    QTest::keyClick(dialog.focusWidget() ? dialog.focusWidget() : &dialog, Qt::Key_Return, Qt::ControlModifier);
    if (clicks.size() != 1) faults << QStringLiteral("Ctrl+Enter does not press '%1'").arg(button->text());
    return faults;
}

}  // namespace indoubt::tests
