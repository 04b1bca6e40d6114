// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/file_import.h"

#include <utility>

#include "service/payments/corrected_rows.h"
#include "service/payments/submission.h"

namespace indoubt::operators {

using events::EarlierPayment;
using events::Likeness;

namespace {

Progress applied_answer(const Judged& judged) {
    return {.stage = Progress::Stage::applied, .xid = {}, .text = {}, .earlier = judged.earlier};
}

Progress suspected_answer(const Judged& judged, Text why) {
    Progress progress = aborted_with(events::Refusal::suspected_duplicate, std::move(why));
    progress.earlier = judged.earlier;
    progress.suspicion = judged.earlier->over ? judged.earlier->over->text : base::term(judged.why);
    return progress;
}

// The row repeats a scheduled payment, which is still waiting or was never paid.
Progress answer_of_scheduled(const Judged& judged) {
    const EarlierPayment& earlier = *judged.earlier;
    const std::string day = events::date_text(earlier.paid);
    const std::string& name = earlier.like.reference.empty() ? earlier.like.key : earlier.like.reference;
    if (earlier.over && judged.repeat == DuplicateKind::tried_before)
        return {.stage = Progress::Stage::applied,
                .xid = {},
                .text = msg("retry of a payment that was not paid on %1: %2", day, earlier.over->text)};
    if (earlier.over)
        return suspected_answer(judged, msg("suspected duplicate of \"%1\" for %2, %3", name, day, withdrawn_words(*earlier.over)));
    if (judged.repeat == DuplicateKind::paid_before) {
        Progress progress = applied_answer(judged);
        progress.parked_until = day;
        progress.duplicate = true;
        progress.held = earlier.held;
        progress.text = earlier.held ? msg("held for review") : msg("already accepted: scheduled for %1", day);
        return progress;
    }
    const Text why = base::term(judged.why);
    if (earlier.file.empty()) return suspected_answer(judged, msg("suspected duplicate of \"%1\", scheduled for %2: %3", name, day, why));
    return suspected_answer(judged, msg("suspected duplicate of \"%1\", scheduled for %2, from %3: %4", name, day, earlier.file, why));
}

}  // namespace

Text withdrawn_words(const events::Record& over) {
    if (!over.order) return msg("which may have been cancelled: %1", over.text);
    return msg("cancelled by %1 on %2: %3", over.order->actor, events::date_text(events::day_of_ns(over.at_ns)), over.text);
}

// If the row is a suspected duplicate too, the answer keeps that earlier payment.
static Progress answer_of_cancelled(Judged judged) {
    const auto cancelled = std::exchange(judged.cancelled, nullptr);
    Progress progress = judged.is_new() ? aborted_with(events::Refusal::cancelled, {}) : answer_of(judged);
    if (progress.outcome != events::Outcome::abort) return progress;
    const std::string& name = cancelled->like.reference.empty() ? cancelled->like.key : cancelled->like.reference;
    const Text why = msg("it repeats \"%1\" for %2, %3", name, events::date_text(cancelled->paid), withdrawn_words(*cancelled->over));
    progress.refusal = events::Refusal::cancelled;
    progress.text = progress.text.empty() ? why : msg("%1; %2", why, progress.text);
    return progress;
}

Progress answer_of(const Judged& judged) {
    if (judged.cancelled) return answer_of_cancelled(judged);
    Progress progress = applied_answer(judged);
    if (judged.repeat == DuplicateKind::none) return progress;
    const EarlierPayment& earlier = *judged.earlier;
    if (earlier.over || earlier.scheduled) return answer_of_scheduled(judged);
    const std::string name = earlier.xid.short_text() + (earlier.like.reference.empty() ? "" : " \"" + earlier.like.reference + "\"");
    if (!earlier.decided) {
        progress.stage = Progress::Stage::failed;
        progress.code = base::ErrorCode::unavailable;
        progress.text = msg("possible duplicate of %1, which is still in progress; no new payment was made", name);
    } else if (judged.repeat == DuplicateKind::paid_before) {
        progress.xid = earlier.xid;
        progress.outcome = events::Outcome::commit;
        progress.duplicate = true;
        progress.text = msg("this payment was already made");
    } else {
        const std::string day = events::date_text(earlier.paid);
        const Text why = base::term(judged.why);
        if (earlier.file.empty()) return suspected_answer(judged, msg("suspected duplicate of %1, paid on %2: %3", name, day, why));
        return suspected_answer(judged, msg("suspected duplicate of %1, paid on %2 from %3: %4", name, day, earlier.file, why));
    }
    return progress;
}

std::vector<Judged> FileImport::judge_file(const std::vector<Likeness>& file, Earlier&& earlier, events::Day today,
                                           const Earlier& remapped) {
    auto verdicts = find_duplicates(file, earlier, today, m_repeated_files);
    find_corrections(file, earlier, today, verdicts);
    m_whole_file = true;
    for (const EarlierPayment& one : earlier) is_news(one);
    std::unordered_map<std::uint32_t, const EarlierPayment*> by_row;
    for (const EarlierPayment& one : remapped) by_row.emplace(one.like.source.row, &one);
    std::vector<Judged> result(file.size());
    for (std::size_t i = 0; i < file.size(); ++i) {
        result[i].repeat = verdicts[i].repeat;
        result[i].why = verdicts[i].why;
        if (verdicts[i].repeat != DuplicateKind::none)
            result[i].earlier = std::make_shared<const EarlierPayment>(std::move(earlier[verdicts[i].earlier]));
        if (const auto same = by_row.find(file[i].source.row);
            result[i].is_new() && same != by_row.end() && same->second->like.source.is_remapped_by(file[i].source))
            result[i] = {DuplicateKind::suspected, std::make_shared<const EarlierPayment>(*same->second),
                         translatable("the same row of the same file, imported with another column mapping")};
        if (verdicts[i].cancelled != Verdict::npos)
            result[i].cancelled = std::make_shared<const EarlierPayment>(earlier[verdicts[i].cancelled]);
        m_judged.insert_or_assign(file[i].key, result[i]);
    }
    return result;
}

// A payment that was scheduled when it was first seen may have started since. One that failed may have been scheduled again under the same
// key.
bool FileImport::is_news(const EarlierPayment& one) {
    if (one.over) return m_known_over.insert(one.like.key).second;
    if (one.scheduled) return m_known_scheduled.insert(one.like.key).second;
    return m_known.insert(one.xid).second && !m_known_scheduled.contains(one.like.key);
}

bool FileImport::knows(const std::string& money, base::NodeId payer) const {
    const auto found = m_looked_up.find(money);
    return found != m_looked_up.end() && found->second.contains(payer);
}

void FileImport::heard_of(Earlier&& paid) {
    for (EarlierPayment& one : paid) {
        if (m_whole_file && !m_looked_up.contains(one.like.money)) continue;  // no row will ask for it
        if (is_news(one)) m_left[one.like.money].push_back(std::move(one));
    }
}

std::vector<Judged> FileImport::judge(const std::vector<Likeness>& rows, const std::vector<Allowed>& allowed, events::Day today) {
    std::vector<Judged> result(rows.size());
    std::vector<std::size_t> places;
    std::vector<Likeness> open;
    Earlier earlier;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto known = m_judged.find(rows[i].key);
        if (known != m_judged.end() && !may_be_paid(rows[i].key, allowed[i])) {
            result[i] = known->second;
            continue;
        }
        places.push_back(i);
        open.push_back(rows[i]);
        if (const auto left = m_left.extract(rows[i].money))
            std::move(left.mapped().begin(), left.mapped().end(), std::back_inserter(earlier));
    }
    if (earlier.empty()) return result;
    const auto verdicts = find_duplicates(open, earlier, today, m_repeated_files);
    std::vector<bool> repeated(earlier.size());
    for (std::size_t i = 0; i < open.size(); ++i) {
        if (verdicts[i].cancelled != Verdict::npos) {
            repeated[verdicts[i].cancelled] = true;
            if (!allowed[places[i]].cancelled)
                result[places[i]].cancelled = std::make_shared<const EarlierPayment>(earlier[verdicts[i].cancelled]);
        }
        if (verdicts[i].repeat == DuplicateKind::none || verdicts[i].repeat == DuplicateKind::tried_before) continue;
        repeated[verdicts[i].earlier] = true;
        if (verdicts[i].repeat == DuplicateKind::suspected && allowed[places[i]].duplicate && earlier[verdicts[i].earlier].decided)
            continue;
        result[places[i]] = {verdicts[i].repeat, std::make_shared<const EarlierPayment>(earlier[verdicts[i].earlier]), verdicts[i].why,
                             result[places[i]].cancelled};
    }
    for (std::size_t i = 0; i < earlier.size(); ++i)
        if (!repeated[i]) m_left[earlier[i].like.money].push_back(std::move(earlier[i]));
    return result;
}

bool FileImport::may_be_paid(const std::string& key, Allowed allowed) const {
    const auto found = m_judged.find(key);
    if (found == m_judged.end()) return false;
    const Judged& judged = found->second;
    if (judged.cancelled && !allowed.cancelled) return false;
    return judged.is_new() || (judged.repeat == DuplicateKind::suspected && allowed.duplicate && judged.earlier->decided);
}

}  // namespace indoubt::operators
