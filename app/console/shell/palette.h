// SPDX-License-Identifier: GPL-3.0-or-later
// What Ctrl+K finds: payments by any reference, name, IBAN tail, amount or xid, several words in any order, and every command of
// the registry.
#pragma once
#include <QHash>
#include <QObject>
#include <memory>
#include <stop_token>

#include "feed/queries/payment_pages.h"
#include "feed/text/other_language.h"
#include "ui/widgets/command_palette.h"

namespace indoubt::console::shell {

// The newest matches in the whole history. The list says so while it is searching or incomplete, and `changed` announces an answer.
class PaymentProvider : public QObject, public widgets::PaletteProvider {
    Q_OBJECT
  public:
    explicit PaymentProvider(const feed::Context& context);
    ~PaymentProvider() override { m_scan.request_stop(); }
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    bool ranked() const override { return true; }
    bool searching() const override { return !m_wanted.isEmpty() && !m_found.answered() && !m_found.failed(); }
    void choose(const QString& id) override;
    bool hasOnlyNearMatches() const { return m_found.answered() && m_found.near(); }

  signals:
    void changed();

  private:
    widgets::PaletteItem itemOf(const view::Transaction& transaction) const;
    void begin(const QString& text);
    feed::Context m_context;
    QString m_wanted;
    std::stop_source m_scan;
    feed::PaymentPages m_found;
};

// Leads to the near matches on the Desk. It is listed last, so that Enter prefers a command to a similar name.
class NearMatchProvider : public widgets::PaletteProvider {
  public:
    NearMatchProvider(const feed::Context& context, const PaymentProvider& payments) : m_context(context), m_payments(payments) {}
    QString heading() const override;
    QList<widgets::PaletteItem> search(const QString& query) override;
    bool ranked() const override { return true; }
    void choose(const QString& search) override { m_context.navigator->openFiltered(QStringLiteral("desk"), search); }

  private:
    feed::Context m_context;
    const PaymentProvider& m_payments;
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
