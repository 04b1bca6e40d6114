// SPDX-License-Identifier: GPL-3.0-or-later
// Shown above the advice for a forced outcome that needs four-eyes approval: the requester, the reason, the evidence and the risk. An
// approver approves or declines it here. The requester sees who can approve, and can withdraw it. An invalidated request says what has
// changed. GUI thread.
#pragma once
#include <QWidget>

#include "client/api/operator_client.h"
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
    // `off` is the reason why actions are disabled, or empty.
    void show(const view::Transaction& payment, const QString& off);
    QPushButton* nextStep() const;  // null: no request awaits the current user
    // the advice has a step that may resolve it without forcing, and that is the primary button
    bool hasSaferStep() const { return m_saferStep; }
    // For the commands: why the selected payment's request cannot be answered, and the action of the button.
    QString whyNotAnswer(bool approves) const;
    void answer(bool approves);

  signals:
    // `askedHlc` identifies the request that the user saw, as in ForceRequest.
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

// Bound to one request. If that is no longer pending or has been replaced, the dialog disables confirmation and says why.
class AnswerDialog : public CaseDialog {
    Q_OBJECT
  public:
    struct Request {
        base::Xid xid;
        std::int64_t askedHlc;
        QString about;  // who asks for what, and why
        bool own;       // the requester is withdrawing it
    };
    AnswerDialog(const feed::Context& context, const Request& request, bool approves, QWidget* parent);

  private:
    void review();

    Request m_request;
    bool m_approves;
};

// "force ROLLBACK at Hafenbank".
QString wantedText(const view::View& view, const view::ForceRequest& request);
// Whether the current user made the request and so cannot approve it. This mirrors the service's check, which is authoritative.
bool askedMyself(const feed::Session& session, const view::ForceRequest& request);

// The users who may approve a request by `asker`: "Ben Roth or the owner of the cluster". `by_owner`: it was made with the cluster's own
// token.
QString approversText(const view::Users& people, const std::string& asker, bool by_owner);

}  // namespace indoubt::console::desk
