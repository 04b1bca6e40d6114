// SPDX-License-Identifier: GPL-3.0-or-later
// What Ctrl+K finds: the accounts and payments of feed::PaymentSearch, and every command of the registry.
#pragma once
#include <QHash>
#include <QObject>
#include <memory>

#include "feed/queries/payment_search.h"
#include "feed/text/other_language.h"
#include "ui/widgets/command_palette.h"

namespace indoubt::console::shell {

// The best matches in the whole history. The list says so while it is searching or incomplete, and `changed` announces an answer.
class PaymentProvider : public QObject, public widgets::PaletteProvider {
    Q_OBJECT
  public:
    explicit PaymentProvider(const feed::Context& context);
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    bool ranked() const override { return true; }
    bool searching() const override { return m_found.searching(); }
    void choose(const QString& id) override;
    const feed::PaymentSearch& found(const QString& query);  // starts the search if the query is new
    QList<widgets::PaletteItem> results() const;             // matches or near matches

  signals:
    void changed();

  private:
    widgets::PaletteItem itemOf(const view::Transaction& transaction) const;
    feed::Context m_context;
    QString m_wanted;
    feed::PaymentSearch m_found;
};

// Enter prefers a payment to an account, unless the account's whole number was typed.
class AccountProvider : public widgets::PaletteProvider {
  public:
    AccountProvider(const feed::Context& context, PaymentProvider& payments) : m_context(context), m_payments(payments) {}
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    bool ranked() const override { return true; }
    void choose(const QString& id) override;

  private:
    feed::Context m_context;
    PaymentProvider& m_payments;
    QHash<QString, view::AccountRow> m_listed;  // by the id of the item
};

// Enter leads to the near matches on the Desk and opens none of them. They are listed last, so that Enter prefers a command to a similar name.
class NearMatchProvider : public widgets::PaletteProvider {
  public:
    NearMatchProvider(const feed::Context& context, PaymentProvider& payments) : m_context(context), m_payments(payments) {}
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    bool ranked() const override { return true; }
    void choose(const QString& id) override;

  private:
    feed::Context m_context;
    PaymentProvider& m_payments;
};

// Commands by their names in both languages and by what people call them. The names in the other one are read by a worker: `changed` tells when
// they are known.
class CommandProvider : public QObject, public widgets::PaletteProvider {
    Q_OBJECT
  public:
    explicit CommandProvider(const feed::Context& context);
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    void choose(const QString& id) override;

  signals:
    void changed();

  private:
    QString inOtherLanguage(const QString& text);
    feed::Context m_context;
    std::shared_ptr<const feed::OtherLanguage> m_otherLanguage;
    QHash<QString, QString> m_otherNames;  // asked with each letter typed
};

}  // namespace indoubt::console::shell
