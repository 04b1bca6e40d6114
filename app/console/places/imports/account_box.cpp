// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/account_box.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QIdentityProxyModel>
#include <QKeyEvent>
#include <QLineEdit>

#include "base/spelling.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::console::imports {

using feed::qs;

namespace {

QString spelled(const QString& text) { return QString::fromStdString(base::spelled(text.toStdString())); }

// The item texts, normalised as search and filters compare them.
class Spellings : public QIdentityProxyModel {
  public:
    static constexpr int role = Qt::UserRole + 1;
    using QIdentityProxyModel::QIdentityProxyModel;
    QVariant data(const QModelIndex& index, int asked) const override {
        if (asked != role) return QIdentityProxyModel::data(index, asked);
        return spelled(QIdentityProxyModel::data(index, Qt::DisplayRole).toString());
    }
};

class AccountCompleter : public QCompleter {
  public:
    explicit AccountCompleter(QComboBox* box) : QCompleter(box) {
        auto* spellings = new Spellings(this);
        spellings->setSourceModel(box->model());
        setModel(spellings);
        setCompletionRole(Spellings::role);
        setFilterMode(Qt::MatchContains);
        setCompletionMode(QCompleter::PopupCompletion);
    }
    QStringList splitPath(const QString& path) const override { return {spelled(path)}; }
    QString pathFromIndex(const QModelIndex& index) const override { return index.data(Qt::DisplayRole).toString(); }
};

}  // namespace

AccountBox::AccountBox(const QString& name, QWidget* parent) : QComboBox(parent) {
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    setMaxVisibleItems(12);
    setMinimumWidth(420);
    setAccessibleName(name);
    setCompleter(new AccountCompleter(this));
    lineEdit()->setAccessibleName(name);
    lineEdit()->installEventFilter(this);
    connect(lineEdit(), &QLineEdit::editingFinished, this, [this] {
        const int i = meant();
        if (i < 0) return;
        setCurrentIndex(i);
        setEditText(itemText(i));
    });
}

void AccountBox::addAccounts(const feed::Context& context, const std::vector<view::AccountRow>& accounts) {
    int i = 0;
    for (const auto& row : accounts)
        addItem(QStringLiteral("%1  %2  %3  %4")
                    .arg(qs(row.node.name()), qs(row.holder), feed::accountText(view::full_name(row), *context.session),
                         row.state == events::AccountState::open ? feed::amountText(row.available_minor(), row.currency)
                                                                 : feed::localized(base::term(events::word(row.state)))),
                i++);
}

// The item that equals the field's text, or the only one that contains it. -1 if there are none or several.
int AccountBox::meant() const {
    const QString typed = spelled(currentText());
    int found = -1;
    for (int i = 0; i < count(); ++i) {
        const QString text = itemText(i);
        // Among items with identical text, prefer the selected one.
        if (text == currentText()) return itemText(currentIndex()) == text ? currentIndex() : i;
        if (typed.isEmpty() || !spelled(text).contains(typed)) continue;
        if (found >= 0) return -1;
        found = i;
    }
    return found;
}

// Enter completes the choice and moves on, so that an account is chosen before anything is paid. A click on a completed choice shows the
// other accounts.
void AccountBox::keyPressEvent(QKeyEvent* event) {
    QComboBox::keyPressEvent(event);
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) return;
    event->accept();
    focusNextChild();
}

bool AccountBox::eventFilter(QObject* watched, QEvent* event) {
    if (watched == lineEdit() && event->type() == QEvent::MouseButtonRelease && !unfinished()) {
        lineEdit()->selectAll();
        completer()->setCompletionPrefix({});
        completer()->complete();
    }
    return QComboBox::eventFilter(watched, event);
}

}  // namespace indoubt::console::imports
