// SPDX-License-Identifier: GPL-3.0-or-later
// The style sheet and the script of an exported lesson. Without the script, all pages are shown in sequence and questions still work.
#pragma once
#include <string_view>

namespace indoubt::lessons {

// The figure's layout assumes Arial's metrics (estimated_width in lettering.h).
inline constexpr std::string_view lesson_style = R"css(
:root { color-scheme: light dark; --background: #fff; --panel: #f3f5f7; --text: #1b2128; --muted: #5a6472; --grid: #d3d9e0; --current: #2447b8;
  --commit: #0b7a56; --abort: #a8430f; --doubt: #946000; --blocked: #b3160f; --fault: #ad1fa9; }
@media screen and (prefers-color-scheme: dark) {
  :root { --background: #14181d; --panel: #1c2229; --text: #e6eaee; --muted: #9aa5b1; --grid: #39434f; --current: #9dbdff;
    --commit: #7fe6c4; --abort: #ffa071; --doubt: #f2b640; --blocked: #ff6a5a; --fault: #ee8ae8; }
}
* { box-sizing: border-box; }
[hidden] { display: none !important; }
body { max-width: 1400px; margin: 0 auto; padding: 8px 20px 0; background: var(--background); color: var(--text);
  font: 18px/1.35 system-ui, sans-serif; overflow-wrap: break-word; }
header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; margin-bottom: 6px; }
header p { width: 100%; margin: 0; font-size: 16px; }
h1 { margin: 0; font-size: 24px; line-height: 1.25; }
a { color: var(--current); }
.contents { columns: 440px; column-gap: 56px; }
.contents li, .topic { break-inside: avoid; }
.topic { display: flow-root; }
.topic ol { margin: 0; }
.topic .remark { margin-left: 8px; font-weight: 400; }
.contents p { margin: 0 0 10px; font-size: 16px; }
.figures { display: flex; flex-wrap: wrap; column-gap: 24px; }
.figures p { margin: 4px 0 0; font-size: 16px; }
.number { margin-right: 8px; }
h2, h3 { margin: 12px 0 6px; font-size: 18px; }
p { margin: 8px 0; }
header p, h2, .contents p, .number, .remark, .totals, .hint, .legend { color: var(--muted); }
h2, .number, .remark, .totals, .hint, .legend { font-size: 16px; }
.page { margin-bottom: 36px; }
.paged .page { margin-bottom: 0; }
.paged main { min-height: calc(100vh - 66px); }
.paged .page:has(.caption) .figure svg { width: 100%; max-height: max(300px, 100vh - 300px); }
.figure { overflow-x: auto; border: 1px solid var(--grid); border-radius: 8px; }
svg { display: block; font-family: Arial, "Liberation Sans", Helvetica, "Nimbus Sans", Roboto, sans-serif; stroke-linejoin: round;
  text-rendering: geometricPrecision; }
.caption { font-size: 19px; white-space: pre-line; }
.violation { color: var(--blocked); font-weight: 600; }
.hint { display: none; }
.after, .page:has(details[open]) .before { display: none; }
.page:has(details[open]) .after { display: block; }
.question h3 { margin: 6px 0 0; }
.question { margin: 6px 0; padding: 1px 16px 4px; border-radius: 8px; background: var(--panel); }
.question ol { margin: 8px 0; padding-left: 28px; }
.question li { margin: 6px 0; }
.paged ol.before { margin: 0; padding: 0; }
.paged details:not([open]), .paged summary { display: none; }
.paged ol.before li { display: inline-block; margin: 4px 10px 4px 0; }
.question li p { margin: 0; }
.correct .verdict { color: var(--commit); }
.verdict { color: var(--abort); font-weight: 600; }
.yours { color: var(--current); }
li:not(.chosen) .yours { display: none; }
summary { padding: 6px 0; color: var(--current); cursor: pointer; }
button { min-height: 44px; padding: 6px 18px; border: 1px solid var(--muted); border-radius: 8px; background: var(--background); color: inherit;
  font: inherit; text-align: left; cursor: pointer; }
button:hover:enabled { border-color: var(--current); color: var(--current); }
button:disabled { opacity: .4; cursor: default; }
nav { position: sticky; bottom: 0; display: flex; gap: 12px; align-items: center; padding: 6px 0; border-top: 1px solid var(--grid);
  background: var(--background); }
nav progress { flex: 1; min-width: 0; accent-color: var(--current); }
html { scroll-padding-bottom: 72px; }
table { width: 100%; margin: 8px 0; border-collapse: collapse; }
th, td { padding: 6px 8px; border-bottom: 1px solid var(--grid); text-align: left; vertical-align: top; }
.differs td { font-weight: 700; }
.legend ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(300px, 1fr)); gap: 2px 16px; margin: 8px 0 16px; padding: 0; }
.legend li { display: flex; gap: 10px; align-items: center; }
.legend svg { flex: none; width: 48px; }
@media (max-width: 820px) {
  body { padding: 12px 12px 0; font-size: 16px; }
  h1 { font-size: 22px; }
  .caption { font-size: 18px; }
  .hint { display: block; }
}
@media print {
  article[hidden], .page[hidden] { display: block !important; }
  .page { break-inside: avoid; }
  .figure div { min-width: 0 !important; }
  nav, .hint { display: none; }
}
)css";

inline constexpr std::string_view lesson_script = R"js(
const pages = [...document.querySelectorAll('.page')];
const [back, next] = document.querySelectorAll('nav button');
const progress = document.querySelector('progress');
let current = 0;

const closedAnswer = () => pages[current].querySelector('details:not([open])');
function updateButtons() {
  back.disabled = current === 0;
  next.disabled = current === pages.length - 1 && !closedAnswer();
  next.textContent = closedAnswer() ? next.dataset.reveal : next.dataset.next;
}
function show(index) {
  current = Math.max(0, Math.min(pages.length - 1, index));
  pages.forEach((page, i) => { page.hidden = i !== current; });
  const lesson = pages[current].closest('article'), own = [...lesson.querySelectorAll('.page')];
  document.querySelectorAll('article').forEach(article => { article.hidden = article !== lesson; });
  lesson.querySelectorAll('header p').forEach(summary => { summary.hidden = pages[current] !== own[0]; });
  progress.max = own.length;
  progress.value = own.indexOf(pages[current]) + 1;
  updateButtons();
  scrollTo(0, 0);
}
const firstPageOf = id => pages.findIndex(page => page.closest('article').id === id);
function reveal(answer) {
  answer.open = true;
  updateButtons();
  answer.scrollIntoView({block: 'nearest'});
}
const forward = () => closedAnswer() ? reveal(closedAnswer()) : show(current + 1);

for (const question of document.querySelectorAll('.question')) {
  const answer = question.querySelector('details');
  answer.addEventListener('toggle', updateButtons);
  question.querySelectorAll('.before li').forEach((item, choice) => {
    const button = document.createElement('button');
    button.append(...item.childNodes);
    item.append(button);
    button.addEventListener('click', () => {
      answer.querySelectorAll('li').forEach((reason, i) => reason.classList.toggle('chosen', i === choice));
      reveal(answer);
    });
  });
}
back.addEventListener('click', () => show(current - 1));
next.addEventListener('click', forward);
document.addEventListener('keydown', event => {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key === 'PageDown' || event.key === 'ArrowRight') forward();
  else if (event.key === 'PageUp' || event.key === 'ArrowLeft') show(current - 1);
  else return;
  event.preventDefault();
});
for (const link of document.querySelectorAll('a'))
  link.addEventListener('click', event => {
    event.preventDefault();
    show(firstPageOf(link.hash.slice(1)));
  });
document.body.classList.add('paged');
document.querySelector('nav').hidden = false;
show(firstPageOf(location.hash.slice(1)));
)js";

}  // namespace indoubt::lessons
