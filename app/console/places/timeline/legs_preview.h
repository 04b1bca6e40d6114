// SPDX-License-Identifier: GPL-3.0-or-later
// Previews the debits, credits and fees of a payment. The legs of a type are built by the same code as in the service
// (payments/types/fill.h). GUI thread.
#pragma once
#include <QWidget>

#include "client/api/type_calls.h"
#include "feed/stream/place.h"
#include "payments/types/fill.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::timeline {

base::Result<types::Type> readType(const client::PaymentType& type);

class LegsPreview : public QWidget {
    Q_OBJECT
  public:
    LegsPreview(const feed::Context& context, QWidget* parent);
    // Reserves the height for this many legs, so that the buttons below do not move while the user types.
    void keepRoomFor(std::size_t legs);
    void showLegs(const events::Payment& payment);  // without legs: nothing yet

  private:
    feed::Context m_context;
    widgets::CellsModel* m_model;
    widgets::DataTable* m_table;
};

std::int64_t feesOf(const events::Payment& payment);

}  // namespace indoubt::console::timeline
