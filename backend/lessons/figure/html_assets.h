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
body { max-width: 1080px; margin: 0 auto; padding: 16px 20px 0; background: var(--background); color: var(--text);
  font: 18px/1.45 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { margin: 0; font-size: 26px; line-height: 1.25; }
h2, h3 { margin: 12px 0 6px; font-size: 18px; }
p { margin: 8px 0; }
header p, h2, .totals, .hint, .legend { color: var(--muted); }
h2, .totals, .hint, .legend { font-size: 16px; }
.page { margin-bottom: 36px; }
.paged .page { margin-bottom: 12px; }
.figure { overflow-x: auto; border: 1px solid var(--grid); border-radius: 8px; }
svg { display: block; font-family: Arial, "Liberation Sans", Helvetica, "Nimbus Sans", Roboto, sans-serif; stroke-linejoin: round;
  text-rendering: geometricPrecision; }
.caption { font-size: 20px; white-space: pre-line; }
.violation { color: var(--blocked); font-weight: 600; }
.hint { display: none; }
.after, .page:has(details[open]) .before { display: none; }
.page:has(details[open]) .after { display: block; }
.question { margin: 12px 0; padding: 2px 16px 12px; border-radius: 8px; background: var(--panel); }
.question ol { margin: 8px 0; padding-left: 28px; }
.question li { margin: 6px 0; }
.paged ol.before { padding: 0; }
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
nav { position: sticky; bottom: 0; display: flex; gap: 12px; align-items: center; padding: 10px 0; border-top: 1px solid var(--grid);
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
  .page[hidden] { display: block !important; }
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
  document.querySelector('header p').hidden = current > 0;
  progress.value = current + 1;
  updateButtons();
  if (pages[current].getBoundingClientRect().top < 0) pages[current].scrollIntoView();
}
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
progress.max = pages.length;
document.body.classList.add('paged');
document.querySelector('nav').hidden = false;
show(0);
)js";

}  // namespace indoubt::lessons
