// SPDX-License-Identifier: GPL-3.0-or-later
// Before a payment is made: who pays what, who gets what, and each fee. The legs of a type are made by the code that the service makes them
// with (payments/types/fill.h). GUI thread.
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
    // It is as high as so many legs, whatever it shows: the buttons below stand still while somebody types.
    void keepRoomFor(std::size_t legs);
    void showLegs(const events::Payment& payment);  // without legs: nothing yet

  private:
    feed::Context m_context;
    widgets::CellsModel* m_model;
    widgets::DataTable* m_table;
};

std::int64_t feesOf(const events::Payment& payment);

}  // namespace indoubt::console::timeline
