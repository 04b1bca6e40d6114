// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_run.h"

#include <QFile>
#include <QFileInfo>
#include <QThreadPool>
#include <chrono>
#include <mutex>
#include <thread>

#include "base/output_file.h"
#include "client/api/operator_client.h"
#include "client/import/saved_answers.h"
#include "client/import/status_report.h"
#include "feed/text/wording.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/iso_status.h"

namespace indoubt::console::imports {

namespace {

constexpr int drain_every_ms = 100;  // results arrive by the thousand, and faster updates would be unreadable

std::int64_t nowNs() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

struct Read {
    base::Result<std::shared_ptr<const workload::PaymentFile>> file;
    workload::FileRefusal refusal;
    workload::Readings readings;
    base::Result<> saved = base::Ok{};
};

// New answers are saved only if the file can be read with them.
Read readFile(const std::string& path, workload::Readings readings, const std::optional<workload::Readings>& answers) {
    workload::Readings chosen;
    chosen.answers.encoding = readings.answers.encoding;
    workload::FileRefusal refusal;
    if (answers) workload::add_answers(readings, *answers);
    auto file =
        answers ? workload::read_payment_file(path, &refusal, readings) : workload::read_with_saved_answers(path, refusal, readings);
    if (!file) return {file.error(), refusal, readings};
    if (answers) workload::add_answers(chosen, *answers);
    const auto saved = answers || !chosen.answers.encoding.empty() ? workload::save_answers(file->layout, chosen) : base::Ok{};
    return {std::make_shared<const workload::PaymentFile>(std::move(*file)), refusal, readings, saved};
}

bool isOpen(const workload::OrderResult& result) { return result.outcome == workload::OrderOutcome::committed && !result.booked; }

void complete(workload::OrderResult& result, const view::Transaction& transaction) {
    result.booked = view::ended_paid(transaction);
    result.decided_ns = transaction.decided_hlc;
}

// Looks up the payments that the console has not seen, or has not seen booked. Those still open are polled only briefly, because a branch
// that is down may stay down.
void completeAll(std::vector<workload::OrderResult>& results, client::OperatorClient& client) {
    using Clock = std::chrono::steady_clock;
    const auto until = Clock::now() + std::chrono::seconds(2);
    std::vector<workload::OrderResult*> open;
    for (auto& result : results)
        if (isOpen(result)) open.push_back(&result);
    while (!open.empty()) {
        for (auto* result : open) {
            const auto shown = client.show(result->xid);
            if (!shown && shown.error().code == base::ErrorCode::unavailable) return;
            if (shown && *shown) complete(*result, **shown);
        }
        std::erase_if(open, [](const auto* result) { return !isOpen(*result); });
        if (open.empty() || Clock::now() >= until) return;
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

// Frees them in the background, because the rows of a large file are millions of small allocations.
template <class... Parts>
void letGo(Parts... parts) {
    QThreadPool::globalInstance()->start([... gone = std::move(parts)] {});
}

}  // namespace

// Filled by the import thread.
struct FileRun::Hand {
    std::mutex mutex;
    std::vector<std::pair<std::size_t, workload::OrderResult>> results;
    bool paying = false;
};

FileRun::FileRun(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    m_drain.setInterval(drain_every_ms);
    connect(&m_drain, &QTimer::timeout, this, &FileRun::takeResults);
    connect(context.feed, &feed::Feed::connectionChanged, this, [this] {
        if (m_stage == Stage::NoAnswer && m_context.feed->connected()) ask();
    });
}

FileRun::~FileRun() { m_stop.request_stop(); }

QString FileRun::name() const { return feed::qs(QFileInfo(m_path).fileName().toStdString()); }

void FileRun::setStage(Stage stage) {
    m_stage = stage;
    emit changed();
}

void FileRun::forget() {
    ++m_round;
    letGo(std::exchange(m_file, nullptr), std::exchange(m_preview, nullptr), std::exchange(m_report, nullptr),
          std::exchange(m_results, {}));
    m_standings.clear();
    m_totals = {};
    m_allowed.clear();
    m_opensPayees = false;
    m_answered.clear();
    m_refusal = {};
    m_error = {};
    m_done = m_uncertain = 0;
}

void FileRun::open(const QStringList& paths) {
    if (paths.isEmpty()) return;
    if (busy()) {
        m_waiting << paths;
        emit changed();
        emit opened();
        return;
    }
    m_waiting = paths.mid(1) + m_waiting;
    m_path = paths.first();
    m_asksAll = false;
    m_given = m_readings = {};
    read();
    emit opened();
}

void FileRun::answer(const workload::Readings& readings) {
    if (m_stage != Stage::Refused && !canMap()) return;
    m_given = m_readings = readings;
    read();
}

void FileRun::cover(const workload::Readings& answers) {
    if (m_stage == Stage::Uncovered) read(answers);
}

void FileRun::forgetAnswers() {
    if (!m_file || !canMap()) return;
    workload::forget_answers(m_file->layout);
    m_given.answers = {};
    m_asksAll = true;
    answer(m_given);
}

void FileRun::answerDoubt(base::DoubtKind kind, bool pay) {
    if (m_stage != Stage::Ready) return;
    if (pay ? m_answered.insert(kind).second : m_answered.erase(kind) > 0) ask();
}

std::vector<workload::IgnoredPart> FileRun::uncovered() const { return workload::uncovered_parts(*m_file, m_asksAll); }

void FileRun::read(const std::optional<workload::Readings>& answers) {
    forget();
    setStage(Stage::Reading);
    m_context.executor->background(
        this, tr("read %1").arg(name()),
        [path = QFile::encodeName(m_path).toStdString(), readings = m_readings, answers] { return readFile(path, readings, answers); },
        [this, round = m_round](const Read& read) {
            if (round != m_round) return;
            m_readings = read.readings;
            if (!read.saved) m_context.navigator->say(feed::errorText(read.saved.error()), true);
            if (!read.file.ok()) {
                m_refusal = read.refusal;
                m_error = read.file.error();
                return setStage(Stage::Refused);
            }
            m_file = *read.file;
            ask();
        });
}

void FileRun::ask() {
    if (!m_file || busy()) return;
    if (!uncovered().empty()) return setStage(Stage::Uncovered);
    ++m_round;
    letGo(std::exchange(m_report, nullptr));
    setStage(Stage::Asking);
    using Answer = base::Result<std::shared_ptr<const workload::Preview>>;
    auto work = [file = m_file, opensPayees = m_opensPayees, answered = m_answered](client::OperatorClient& client) -> Answer {
        const auto mapping = workload::mapping_of(client);
        if (!mapping) return mapping.error();
        workload::ImportOptions options;
        options.open_payees = opensPayees;
        options.answered = answered;
        options.now_ns = nowNs();
        auto preview = workload::preview_file(client, *file, *mapping, options);
        if (!preview) return preview.error();
        return std::make_shared<const workload::Preview>(std::move(*preview));
    };
    m_context.executor->run(this, tr("check %1").arg(name()), work, [this, round = m_round](const Answer& answer) {
        if (round != m_round) return;
        if (answer.ok()) return take(*answer);
        m_error = answer.error();
        setStage(Stage::NoAnswer);
    });
}

void FileRun::take(std::shared_ptr<const workload::Preview> preview) {
    m_preview = std::move(preview);
    const std::size_t rows = m_file->orders.size();
    m_standings.resize(rows);
    m_uncertain = 0;
    for (std::size_t i = 0; i < rows; ++i) {
        m_standings[i] = standingOf(m_preview->rows[i]);
        m_uncertain += m_preview->rows[i].attempted;
    }
    tally();
    std::erase_if(m_allowed, [this](std::size_t i) { return i >= m_standings.size() || m_standings[i] != Standing::Suspected; });
    setStage(Stage::Ready);
}

const workload::OrderResult* FileRun::result(std::size_t order) const {
    if (m_report) return &m_report->results[order];
    return order < m_results.size() && m_results[order].position != 0 ? &m_results[order] : nullptr;
}

const std::optional<client::EarlierPayment>& FileRun::earlier(std::size_t order) const {
    static const std::optional<client::EarlierPayment> none;
    if (const auto* known = result(order)) return known->earlier;
    const auto* row = foreseen(order);
    return row ? row->earlier : none;
}

void FileRun::allow(std::size_t order, bool pay) {
    if (m_stage != Stage::Ready || order >= m_standings.size() || m_standings[order] != Standing::Suspected) return;
    if (pay ? !m_allowed.insert(order).second : m_allowed.erase(order) == 0) return;
    emit allowedChanged();
}

void FileRun::allowAll(bool pay) {
    if (m_stage != Stage::Ready) return;
    m_allowed.clear();
    for (std::size_t i = 0; pay && i < m_standings.size(); ++i)
        if (m_standings[i] == Standing::Suspected) m_allowed.insert(m_allowed.end(), i);
    emit allowedChanged();
}

void FileRun::openPayees(bool open) {
    if (m_stage != Stage::Ready || m_opensPayees == open) return;
    m_opensPayees = open;
    ask();
}

Doing FileRun::doing() const {
    Doing doing;
    doing.now = in(m_totals, Standing::Now).payments;
    doing.ahead = in(m_totals, Standing::Ahead).payments;
    doing.suspected = m_allowed.size();
    doing.uncertain = m_uncertain;
    doing.review = in(m_totals, Standing::NeedsReview).payments;
    doing.accounts = m_preview ? m_preview->accounts_to_open : 0;
    if (!m_preview || doing.ahead == 0) return doing;
    bool one = true;
    for (const auto& row : m_preview->rows) {
        if (row.fate != workload::Fate::ahead || row.waits) continue;
        if (doing.day.empty()) doing.day = row.paid_on;
        if (!(one = doing.day == row.paid_on)) break;
    }
    if (!one) doing.day.clear();
    return doing;
}

std::uint64_t FileRun::toDo() const {
    if (m_stage != Stage::Ready) return m_toDo;
    return in(m_totals, Standing::Now).payments + in(m_totals, Standing::Ahead).payments + in(m_totals, Standing::NeedsReview).payments +
           m_uncertain + m_allowed.size();
}

std::uint64_t FileRun::left() const {
    std::uint64_t left = 0;
    for (const Standing standing : {Standing::Refused, Standing::Unclear, Standing::Suspected, Standing::NotBegun})
        left += in(m_totals, standing).payments;
    return left;
}

// Computes the counts and sums for each row status.
void FileRun::tally() {
    m_totals = {};
    for (std::size_t i = 0; i < m_standings.size(); ++i) {
        Total& total = in(m_totals, m_standings[i]);
        ++total.payments;
        events::add(total.sums, m_file->orders[i].amount);
    }
}

void FileRun::pay() {
    if (m_stage != Stage::Ready || toDo() == 0) return;
    m_results.assign(m_file->orders.size(), {});
    m_toDo = toDo();
    m_done = 0;
    m_stop = {};
    m_hand = std::make_shared<Hand>();
    workload::ImportOptions options;
    options.actor = m_context.session->actor();
    options.now_ns = nowNs();
    options.open_payees = m_opensPayees;
    options.answered = m_answered;
    options.stop = m_stop.get_token();
    for (const std::size_t i : m_allowed) options.allowed.insert(m_file->orders[i].position);
    options.progress = [hand = m_hand, file = m_file](const workload::PaymentOrder& order, const workload::OrderResult& result) {
        const std::lock_guard lock(hand->mutex);
        hand->results.emplace_back(&order - file->orders.data(), result);
    };
    options.stage = [hand = m_hand](workload::ImportStage stage, std::size_t) {
        const std::lock_guard lock(hand->mutex);
        hand->paying = stage >= workload::ImportStage::paying;
    };
    m_comparing = true;
    using Answer = base::Result<std::shared_ptr<const workload::ImportReport>>;
    auto work = [file = m_file, options](client::OperatorClient& client) -> Answer {
        const auto mapping = workload::mapping_of(client);
        if (!mapping) return mapping.error();
        auto report = workload::import_payments(client, *file, *mapping, options);
        if (!report) return report.error();
        return std::make_shared<const workload::ImportReport>(std::move(*report));
    };
    setStage(Stage::Paying);
    m_drain.start();
    m_context.executor->run(this, tr("pay %1").arg(name()), work, [this](const Answer& answer) {
        m_drain.stop();
        if (answer.ok()) return finish(*answer);
        // The importer reports that nothing was paid. The rows are known only as of the preview.
        m_error = answer.error();
        m_results.clear();
        m_stage = Stage::NoAnswer;
        emit changed();
    });
}

void FileRun::takeResults() {
    std::vector<std::pair<std::size_t, workload::OrderResult>> results;
    {
        const std::lock_guard lock(m_hand->mutex);
        results.swap(m_hand->results);
        if (m_comparing != !m_hand->paying) {
            m_comparing = !m_hand->paying;
            if (results.empty()) emit rowsChanged();
        }
    }
    if (results.empty()) return;
    for (auto& [order, result] : results) {
        const Standing before = m_standings[order];
        m_done += before == Standing::Now || before == Standing::Ahead || before == Standing::NeedsReview ||
                  m_preview->rows[order].attempted || m_allowed.contains(order);
        m_standings[order] = standingOf(result);
        m_results[order] = std::move(result);
    }
    emit rowsChanged();
}

void FileRun::finish(std::shared_ptr<const workload::ImportReport> report) {
    m_report = std::move(report);
    letGo(std::exchange(m_results, {}), std::exchange(m_hand, nullptr));
    for (std::size_t i = 0; i < m_standings.size(); ++i) m_standings[i] = standingOf(m_report->results[i]);
    tally();
    m_done = m_toDo;
    setStage(Stage::Done);
    emit finished();
}

void FileRun::stop() {
    if (!busy() || stopping()) return;
    m_stop.request_stop();
    emit changed();
}

void FileRun::close() {
    if (busy()) return;
    forget();
    m_path.clear();
    m_asksAll = false;
    m_given = m_readings = {};
    if (m_waiting.isEmpty()) return setStage(Stage::None);
    m_path = m_waiting.takeFirst();
    read();
}

void FileRun::saveReport(const QString& path) {
    if (!canReport()) return;
    using Answer = base::Result<QString>;  // what went wrong
    const auto write = [path](const std::string& text) {
        const auto saved = base::write_output(path.toStdString(), text, {.interactive = true});
        return saved ? QString() : feed::errorText(saved.error());
    };
    const auto done = [this, path](const QString& problem) { emit reportSaved(path, problem); };
    if (m_stage == Stage::Refused)
        return m_context.executor->background(
            this, tr("save the status report"),
            [write, refusal = m_refusal, why = m_error.message.english()] { return write(workload::status_report(refusal, why, nowNs())); },
            done);
    // A decided payment may not be booked yet. The report looks that up, and waits briefly for it.
    auto work = [write, file = m_file, done = m_report, view = m_context.feed->newest()](client::OperatorClient& client) -> Answer {
        workload::ImportReport report = *done;
        for (auto& result : report.results)
            if (isOpen(result))
                if (const auto known = view.find(result.xid)) complete(result, *known);
        completeAll(report.results, client);
        return write(workload::status_report(*file, report, nowNs()));
    };
    m_context.executor->run(this, tr("save the status report"), work,
                            [done](const Answer& answer) { done(answer.ok() ? *answer : feed::errorText(answer.error())); });
}

}  // namespace indoubt::console::imports
