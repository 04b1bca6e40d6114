// SPDX-License-Identifier: GPL-3.0-or-later
// A window that shows databases speaks of transactions where others speak of payments: one word, in every text that the console makes.
// Where that is not enough another text stands in its place.
#pragma once
#include <QTranslator>

namespace indoubt::console::shell {

class DatabaseWords : public QTranslator {
  public:
    // `others`: asked first, in whose language the word is then exchanged; null: English.
    DatabaseWords(const QTranslator* others, QObject* parent) : QTranslator(parent), m_others(others) {}
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* disambiguation, int n) const override;

  private:
    const QTranslator* m_others;
};

// `text` with "transaction" for "payment" and 事务 for 支付.
QString forDatabases(QString text);

}  // namespace indoubt::console::shell
