// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/accessible.h"

#include <QAbstractButton>
#include <QAccessibleWidget>
#include <QTabBar>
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

class DescribedTab : public QAccessibleInterface, public QAccessibleActionInterface {
  public:
    DescribedTab(QTabBar* bar, int index) : m_bar(bar), m_index(index) {}
    bool isValid() const override { return m_index < m_bar->count(); }
    QObject* object() const override { return nullptr; }
    QAccessibleInterface* parent() const override { return QAccessible::queryAccessibleInterface(m_bar); }
    QAccessibleInterface* child(int) const override { return nullptr; }
    QAccessibleInterface* childAt(int, int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
    QAccessible::Role role() const override { return QAccessible::PageTab; }
    QRect rect() const override { return m_bar->tabRect(m_index).translated(m_bar->mapToGlobal(QPoint())); }
    QString text(QAccessible::Text kind) const override {
        if (kind == QAccessible::Name) return m_bar->tabText(m_index).replace(QLatin1String("&&"), QLatin1String("&"));
        return kind == QAccessible::Description ? m_bar->tabToolTip(m_index) : QString();
    }
    void setText(QAccessible::Text, const QString&) override {}
    QAccessible::State state() const override {
        QAccessible::State state;
        state.focusable = state.selectable = true;
        state.selected = m_index == m_bar->currentIndex();
        state.focused = state.selected && m_bar->hasFocus();
        state.invisible = !m_bar->isVisible() || !m_bar->isTabVisible(m_index);
        state.disabled = !m_bar->isEnabled() || !m_bar->isTabEnabled(m_index);
        return state;
    }
    void* interface_cast(QAccessible::InterfaceType type) override {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this) : nullptr;
    }
    QStringList actionNames() const override { return {pressAction()}; }
    QStringList keyBindingsForAction(const QString&) const override { return {}; }
    void doAction(const QString& name) override {
        if (name == pressAction() && !state().disabled) m_bar->setCurrentIndex(m_index);
    }

  private:
    QTabBar* m_bar;
    int m_index;
};

// Qt's own interface names a tab bar after its current tab, and ignores accessibleName().
class DescribedTabBar : public DescribedWidget {
  public:
    using DescribedWidget::DescribedWidget;
    ~DescribedTabBar() override {
        for (const QAccessible::Id tab : m_tabs) QAccessible::deleteAccessibleInterface(tab);
    }
    int childCount() const override { return bar()->count(); }
    QAccessibleInterface* child(int index) const override {
        if (index < 0 || index >= childCount()) return nullptr;
        while (m_tabs.size() <= index)
            m_tabs << QAccessible::registerAccessibleInterface(new DescribedTab(bar(), static_cast<int>(m_tabs.size())));
        return QAccessible::accessibleInterface(m_tabs[index]);
    }
    int indexOfChild(const QAccessibleInterface* tab) const override {
        for (int index = 0; index < childCount(); ++index)
            if (child(index) == tab) return index;
        return -1;
    }
    QAccessibleInterface* focusChild() const override { return bar()->hasFocus() ? child(bar()->currentIndex()) : nullptr; }

  private:
    QTabBar* bar() const { return static_cast<QTabBar*>(object()); }
    mutable QList<QAccessible::Id> m_tabs;
};

QAccessibleInterface* describedInterface(const QString&, QObject* object) {
    const QVariant description = object->property(description_property);
    if (!description.isValid()) return nullptr;
    if (auto* bar = qobject_cast<QTabBar*>(object)) return new DescribedTabBar(bar, description.value<Description>());
    return new DescribedWidget(static_cast<QWidget*>(object), description.value<Description>());
}

}  // namespace

void describe(QWidget* widget, QAccessible::Role role, std::function<QString()> description) {
    QAccessible::installFactory(describedInterface);  // Qt ignores a repeated installation.
    widget->setProperty(description_property, QVariant::fromValue(Description{role, std::move(description)}));
    // Qt caches the interface that it made first, which may be a generic one.
    QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(QAccessible::queryAccessibleInterface(widget)));
}

}  // namespace indoubt::console::widgets
