// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves one or many transactions: it shows a preview, asks for a reason, reports the progress and lists the result of each one.
#pragma once
#include <QTimer>
#include <atomic>
#include <memory>
#include <vector>

#include "places/xa/monitor.h"
#include "places/xa/outcomes.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

class QCheckBox;
class QComboBox;
class QProgressBar;

namespace indoubt::console::xa {

class FactList;

class ResolveDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    ResolveDialog(Monitor& monitor, const std::vector<const recovery::Transaction*>& transactions, QWidget* parent,
                  bool byFilter = false);  // deletes itself
    ~ResolveDialog() override;
    void reject() override;  // while it is resolving, this only stops it

  private:
    enum class Stage : std::uint8_t { Previewing, Ready, Resolving, Finished };
    struct Progress {
        std::atomic<std::size_t> finished = 0;
        std::atomic<bool> stop = false;
    };
    QWidget* makeChoice(const std::vector<const recovery::Transaction*>& transactions);
    recovery::Request request() const;
    void preview();
    void showPreview(const base::Result<Outcomes>& preview);
    void review();
    void resolve();
    void showResult(const base::Result<Outcomes>& result);
    void showOutcomes(const Outcomes& outcomes);

    Monitor& m_monitor;
    const bool m_byFilter;  // This makes even one transaction a bulk action.
    std::vector<recovery::Request::Target> m_targets;
    Stage m_stage = Stage::Previewing;
    bool m_previewRunning = false, m_previewAgain = false;
    Outcomes m_preview;
    std::shared_ptr<Progress> m_progress = std::make_shared<Progress>();
    QTimer m_progressTimer;
    widgets::SegmentedControl* m_resolution = nullptr;
    QComboBox* m_server = nullptr;
    QWidget *m_choice, *m_warning;
    FactList* m_summary;
    widgets::CellsModel* m_rows;
    QCheckBox* m_namesakes;
    QLineEdit *m_reason, *m_ticket, *m_count = nullptr;
    QProgressBar* m_bar;
};

}  // namespace indoubt::console::xa
