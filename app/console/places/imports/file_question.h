// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the user to resolve an ambiguity in a payment file: two buttons with both readings of a date or an amount, a field for the
// payer's account, or a list of encodings.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "payments/files/payment_file.h"
#include "ui/widgets/fwd.h"

class QComboBox;
class QPushButton;

namespace indoubt::console::imports {

class AccountBox;

class FileQuestion : public QWidget {
    Q_OBJECT
  public:
    FileQuestion(const feed::Context& context, QWidget* parent);
    // `said` holds the earlier answers, which are included in the next one.
    void ask(const workload::Question& question, const workload::Readings& said);

  signals:
    void answered(const indoubt::workload::Readings& readings);

  private:
    void read(bool first);
    void choosePayer();
    void askEncoding();
    feed::Context m_context;
    workload::Question m_question;
    workload::Readings m_said;
    std::vector<view::AccountRow> m_accounts;
    widgets::TextLabel *m_title, *m_words;
    QPushButton *m_first, *m_second, *m_take;
    AccountBox* m_payer;
    QComboBox* m_encoding;
};

}  // namespace indoubt::console::imports
