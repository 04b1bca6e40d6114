// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the postings that Indoubt has made to an external account. GUI thread.
#pragma once
#include "client/api/store_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::shell {

class PostingsDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    PostingsDialog(const feed::Context& context, base::NodeId node, QWidget* parent);

  private:
    void read();
    void showHistory(const client::ExternalHistory& history);

    feed::Context m_context;
    const std::string m_bic;
    widgets::CellsModel* m_postings;
    QLineEdit* m_account;
    widgets::TextLabel* m_words = nullptr;
};

}  // namespace indoubt::console::shell
