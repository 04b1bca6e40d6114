// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/accessible.h"

#include <QAbstractButton>
#include <QAccessibleWidget>
#include <QVariant>
#include <utility>

namespace indoubt::console::widgets {

namespace {

constexpr const char* description_property = "indoubtDescription";

struct Description {
    QAccessible::Role role = QAccessible::Client;
    std::function<QString()> text;
};

// A described button can still be pressed, and is selected while it is checked.
class DescribedWidget : public QAccessibleWidget {
  public:
    DescribedWidget(QWidget* widget, Description description)
        : QAccessibleWidget(widget, description.role), m_text(std::move(description.text)) {}
    QString text(QAccessible::Text kind) const override {
        return kind == QAccessible::Description && m_text ? m_text() : QAccessibleWidget::text(kind);
    }
    QAccessible::State state() const override {
        QAccessible::State state = QAccessibleWidget::state();
        state.selectable = button() && button()->isCheckable();
        state.selected = button() && button()->isChecked();
        return state;
    }
    QStringList actionNames() const override {
        return (button() ? QStringList{pressAction()} : QStringList()) + QAccessibleWidget::actionNames();
    }
    void doAction(const QString& name) override {
        button() && name == pressAction() ? button()->click() : QAccessibleWidget::doAction(name);
    }

  private:
    QAbstractButton* button() const { return qobject_cast<QAbstractButton*>(object()); }
    std::function<QString()> m_text;
};

QAccessibleInterface* describedInterface(const QString&, QObject* object) {
    const QVariant description = object->property(description_property);
    return description.isValid() ? new DescribedWidget(static_cast<QWidget*>(object), description.value<Description>()) : nullptr;
}

}  // namespace

void describe(QWidget* widget, QAccessible::Role role, std::function<QString()> description) {
    QAccessible::installFactory(describedInterface);  // Qt ignores a repeated installation.
    widget->setProperty(description_property, QVariant::fromValue(Description{role, std::move(description)}));
    // Qt caches the interface that it made first, which may be a generic one.
    QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(QAccessible::queryAccessibleInterface(widget)));
}

}  // namespace indoubt::console::widgets
