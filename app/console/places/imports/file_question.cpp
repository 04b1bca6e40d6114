// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_question.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QVBoxLayout>

#include "feed/text/days.h"
#include "feed/text/wording.h"
#include "places/imports/account_box.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::console::imports {

using feed::qs;
using workload::Question;
using workload::Readings;

FileQuestion::FileQuestion(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_title(new widgets::TextLabel({}, theme::TextRole::Name, widgets::Ink::Text, this)),
      m_words(new widgets::TextLabel({}, theme::TextRole::Body, widgets::Ink::Muted, this)),
      m_first(widgets::namedButton("fileQuestion.first", {}, this)),
      m_second(widgets::namedButton("fileQuestion.second", {}, this)),
      m_take(widgets::primaryButton({}, this)),
      m_payer(new AccountBox(tr("Debtor account"), this)),
      m_encoding(widgets::comboBox("fileQuestion.encoding", tr("Encoding"), this)) {
    setObjectName(QStringLiteral("fileQuestion"));
    m_title->setObjectName(QStringLiteral("fileQuestion.title"));
    m_take->setObjectName(QStringLiteral("fileQuestion.take"));
    m_payer->setObjectName(QStringLiteral("fileQuestion.payer"));
    m_words->setWordWrap(true);
    auto* outer = theme::padded<QVBoxLayout>(this, {36, 24, 24, 24}, 8);
    outer->addWidget(m_title);
    outer->addWidget(m_words);
    auto* row = theme::tight<QHBoxLayout>(nullptr, 8);
    for (QWidget* one : std::initializer_list<QWidget*>{m_first, m_second, m_payer, m_encoding, m_take}) row->addWidget(one);
    row->addStretch(1);
    outer->addSpacing(4);
    outer->addLayout(row);
    outer->addStretch(1);
    setTabOrder(m_payer, m_take);  // Enter in the field moves to this button
    connect(m_first, &QPushButton::clicked, this, [this] { read(true); });
    connect(m_second, &QPushButton::clicked, this, [this] { read(false); });
    connect(m_take, &QPushButton::clicked, this, [this] {
        if (m_question.about == Question::About::payer) return choosePayer();
        Readings readings = m_said;
        readings.answers.encoding = m_encoding->currentData().toString().toStdString();
        emit answered(readings);
    });
    connect(m_encoding, &QComboBox::currentIndexChanged, this, [this](int index) { m_take->setEnabled(index >= 0); });
    m_encoding->setPlaceholderText(tr("Choose..."));
    m_encoding->setMinimumWidth(420);
    const auto review = [this] { m_take->setEnabled(!m_payer->currentText().trimmed().isEmpty()); };
    connect(m_payer, &QComboBox::editTextChanged, this, review);
    connect(m_payer, &QComboBox::currentIndexChanged, this, review);
}

void FileQuestion::ask(const Question& question, const Readings& said) {
    m_question = question;
    m_said = said;
    const bool payer = question.about == Question::About::payer;
    const bool encoding = question.about == Question::About::encoding;
    for (auto* button : {m_first, m_second}) button->setVisible(!payer && !encoding);
    m_payer->setVisible(payer);
    m_encoding->setVisible(encoding);
    m_take->setVisible(payer || encoding);
    m_take->setText(payer ? tr("Use this account") : tr("Use this encoding"));
    if (encoding) return askEncoding();
    if (payer) {
        constexpr std::size_t most = 500;  // enough for scrolling; any other account can be typed
        m_accounts = m_context.feed->newest().accounts(most);
        m_payer->clear();
        m_payer->addAccounts(m_context, m_accounts);
        m_payer->setCurrentIndex(-1);
        m_payer->clearEditText();
        m_title->setText(tr("Which account pays?"));
        m_words->setText(tr("The file does not name a debtor account. Select one, or type its number."));
        m_take->setEnabled(false);
        m_payer->setFocus();
        return;
    }
    const bool dates = question.about == Question::About::dates;
    const QString column = qs(question.column);
    m_title->setText(dates ? tr("Which date is %1?").arg(qs(question.written)) : tr("Which amount is %1?").arg(qs(question.written)));
    m_words->setText((column.isEmpty() ? QString() : tr("Column \"%1\". ").arg(column)) +
                     (dates ? tr("The date format is ambiguous in every row of the file. Your answer applies to all rows.")
                            : tr("The number format is ambiguous in every row of the file. Your answer applies to all rows.")));
    const auto reading = [dates](const std::string& text) {
        if (dates) return feed::spelledDay(text);
        // "1234.000 KWD", as amounts are written everywhere here.
        const std::size_t blank = std::min(text.find(' '), text.size());
        const auto currency = base::Currency::parse(std::string_view(text).substr(std::min(blank + 1, text.size())));
        const auto amount = currency ? base::parse_amount(text.substr(0, blank), *currency) : base::Result<base::Amount>(currency.error());
        return amount ? feed::amountText(amount->minor, amount->currency) : qs(text);
    };
    m_first->setText(reading(question.first));
    m_second->setText(reading(question.second));
    m_first->setFocus();
}

void FileQuestion::askEncoding() {
    m_title->setText(tr("Which text is correct?"));
    m_words->setText(
        tr("The file is not in Unicode. Choose the encoding that shows its text correctly. Your answer is kept for files with the same "
           "columns."));
    m_encoding->clear();
    for (const auto& [name, preview] : m_question.encodings)
        m_encoding->addItem(QStringLiteral("%1  (%2)").arg(qs(preview), qs(name)), qs(name));
    m_encoding->setCurrentIndex(-1);
    m_take->setEnabled(false);
    m_encoding->setFocus();
}

void FileQuestion::read(bool first) {
    Readings readings = m_said;
    if (m_question.about == Question::About::dates)
        readings.dates = first ? m_question.first_dates : m_question.second_dates;
    else
        readings.decimal = first ? Readings::Decimal::point : Readings::Decimal::comma;
    emit answered(readings);
}

void FileQuestion::choosePayer() {
    Readings readings = m_said;
    const int i = m_payer->unfinished() ? -1 : m_payer->currentData().toInt();
    readings.from = i >= 0 && static_cast<std::size_t>(i) < m_accounts.size() ? view::full_name(m_accounts[static_cast<std::size_t>(i)])
                                                                              : m_payer->currentText().trimmed().toStdString();
    emit answered(readings);
}

}  // namespace indoubt::console::imports
