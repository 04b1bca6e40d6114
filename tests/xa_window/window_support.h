// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and operates the XA window as a user does.
#pragma once
#include <QAbstractButton>
#include <QLineEdit>
#include <QTableView>
#include <QTest>

#include "places/xa/fact_list.h"
#include "places/xa/transactions_model.h"
#include "support/waiting.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/segmented_control.h"
#include "xa/databases/attached.h"

#define EVENTUALLY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 30'000)

namespace indoubt::tests {

using Field = console::xa::TransactionsModel::Field;

inline bool attachServer(const databases::AttachedServer& server) {
    auto attached = databases::Attached::read(databases::Attached::file());
    return attached && attached->add(server) && attached->write();
}

struct XaUser {
    QWidget* window;

    template <class Widget = QWidget>
    Widget* visible(const char* name) const {
        for (auto* widget : window->findChildren<Widget*>(QLatin1String(name)))
            if (widget->isVisible()) return widget;
        return nullptr;
    }
    bool enabled(const char* name) const { return visible(name) && visible(name)->isEnabled(); }
    bool press(const char* name) const {
        if (!QTest::qWaitFor([&] { return enabled(name) && !visible(name)->rect().isEmpty(); }, wait_limit_ms)) return false;
        QTest::mouseClick(visible(name), Qt::LeftButton);
        return true;
    }
    void type(const char* name, const QString& text) const { visible<QLineEdit>(name)->setText(text); }
    // The text of a FactList, with "label: text" on each line.
    QString text(const char* name) const {
        QStringList lines;
        if (const auto* list = visible<console::xa::FactList>(name))
            for (const auto& line : list->lines()) lines << (line.label.isEmpty() ? line.text : line.label + ": " + line.text);
        return lines.join('\n');
    }
    QStringList column(int column, const char* table = "xa.table") const {
        QStringList cells;
        if (const auto* view = visible<QTableView>(table))
            for (int row = 0; row < view->model()->rowCount(); ++row) cells << view->model()->index(row, column).data().toString();
        return cells;
    }
    int rows() const { return window->findChild<QTableView*>("xa.table")->model()->rowCount(); }
    bool filter(const QString& filter, int expected) const {
        type("xa.filter", filter);
        return QTest::qWaitFor([&] { return rows() == expected && (expected == 0 || enabled("xa.resolveAll")); }, wait_limit_ms);
    }

    // In the resolve dialog.
    enum Choice { AsAdvised, Commit, RollBack };
    void choose(Choice choice) const { visible<console::widgets::SegmentedControl>("resolve.resolution")->setCurrentIndex(choice); }
    bool summaryIs(const QString& expected) const {
        if (QTest::qWaitFor([&] { return text("resolve.summary").section('\n', 0, 0) == expected; }, wait_limit_ms)) return true;
        qWarning() << text("resolve.summary") << column(3, "resolve.table").mid(0, 8);
        return false;
    }
    // A branch that was only just found is skipped for a few seconds.
    bool previewIs(const QString& expected) const {
        for (int attempt = 0; attempt < 20; ++attempt) {
            if (QTest::qWaitFor([&] { return text("resolve.summary").section('\n', 0, 0) == expected; }, 1000)) break;
            press("resolve.again");
        }
        return summaryIs(expected);
    }
    bool resolve(const QString& reason, const QString& result) const {
        type("resolve.reason", reason);
        return press("dialog.act") && summaryIs(result) && press("dialog.safe");
    }
};

}  // namespace indoubt::tests
