// SPDX-License-Identifier: GPL-3.0-or-later
// A forced outcome that needs a second person, above the advice: who asks, why, on what evidence, and what is at risk. Whoever may approves
// or declines it here; the requester sees who else may, and can withdraw it. One that has lapsed says what has changed. GUI thread.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "places/desk/force_dialog.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::desk {

// A rounded frame on the panel colour.
class FramedBox : public QWidget {
  public:
    using QWidget::QWidget;

  protected:
    void paintEvent(QPaintEvent*) override;
};

class RequestBox : public FramedBox {
    Q_OBJECT
  public:
    RequestBox(const feed::Context& context, QWidget* parent);
    // `off`: why nothing can be acted on; empty: it can.
    void show(const view::Transaction& payment, const QString& off);
    QPushButton* nextStep() const;                     // null: nobody waits for whoever sits here
    bool hasSaferStep() const { return m_saferStep; }  // the advice has one that may settle it without forcing: that is the main button
    // For the commands: what stands in the way, for the selected payment; and what the button does.
    QString whyNotAnswer(bool approves) const;
    void answer(bool approves);

  signals:
    // `askedHlc`: the request that was read, as ForceRequest has it.
    void answered(const indoubt::base::Xid& xid, std::int64_t askedHlc, indoubt::events::OrderKind action, const QString& reason);

  private:
    void ask(events::OrderKind action);
    QString words(const view::Transaction& payment) const;

    feed::Context m_context;
    base::Xid m_xid;
    std::int64_t m_askedHlc = 0;
    bool m_own = false, m_saferStep = false;
    widgets::TextLabel *m_title, *m_words, *m_note;
    QPushButton *m_approve, *m_decline;
};

// Bound to one request: when it no longer stands, or another one has taken its place, nothing can be confirmed, and it says why.
class AnswerDialog : public CaseDialog {
    Q_OBJECT
  public:
    struct Request {
        base::Xid xid;
        std::int64_t askedHlc;
        QString about;  // who asks for what, and why
        bool own;       // whoever has asked withdraws it
    };
    AnswerDialog(const feed::Context& context, const Request& request, bool approves, QWidget* parent);

  private:
    void review();

    Request m_request;
    bool m_approves;
};

// "force ROLLBACK at Hafenbank".
QString wantedText(const view::View& view, const view::ForceRequest& request);
// Whether who sits here has asked for it, and so cannot approve it: as the service judges it, which has the last word.
bool askedMyself(const feed::Session& session, const view::ForceRequest& request);

// Who may approve what `asker` asks for: "Ben Roth or the owner of the cluster". `by_owner`: with the cluster's own token.
QString approversText(const view::Users& people, const std::string& asker, bool by_owner);

}  // namespace indoubt::console::desk
