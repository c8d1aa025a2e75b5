// The page before a mock exam: what it asks, its rules, and its seed.
import { html, nothing, type TemplateResult } from 'lit';
import { button, heading } from '../lesson/parts.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { bar, type Send } from './parts.ts';
import type { IntroPage } from './protocol.ts';

const RULES: readonly (readonly [IconName, string, string])[] = [
  [
    'node',
    'One cluster for each task',
    'Work in the terminal, with kubectl, ssh and vi. Click a name in the task to copy it.',
  ],
  ['flag', 'Any order', 'Flag a task, and return to it. Its cluster and files are kept, but its ssh sessions end.'],
  [
    'clock',
    'The clock does not stop',
    'It keeps running while the window is closed. A reload keeps your clusters and files.',
  ],
  [
    'check',
    'Results come at the end',
    'There are no hints. Only the final state counts, and each part of a task earns points.',
  ],
];

export function introPage(page: IntroPage, send: Send): TemplateResult {
  const { exam, domains, last, bestPercent } = page;
  const start = (event: SubmitEvent): void => {
    event.preventDefault();
    const { valueAsNumber } = (event.target as HTMLFormElement).elements.namedItem('seed') as HTMLInputElement;
    send({ type: 'start', exam, seed: Number.isNaN(valueAsNumber) ? page.seed : valueAsNumber });
  };
  const other = exam === 'CKA' ? 'CKAD' : 'CKA';
  const heaviest = Math.max(...domains.map(({ weight }) => weight));
  return html`<p class="small">${page.title}</p>${heading(`${exam} mock exam`)}
    <dl class="figures">
      ${figure('tasks', '15 to 20')}${figure('minutes', page.minutes)}${figure('to pass', `${page.passPercent} %`)}
      ${bestPercent === undefined ? nothing : figure('your best', `${bestPercent} %`)}
    </dl>
    <div class="halves">
      <section><h2>How it works</h2><ul class="rules">
        ${RULES.map(([name, title, sentence]) => html`<li>${icon(name)}<span><b>${title}</b><span class="found">${sentence}</span></span></li>`)}
      </ul></section>
      <section><h2>What it covers</h2><ul class="domains">
        ${domains.map(({ title, weight }) => html`<li><span>${title}</span><b>${weight} %</b>${bar((100 * weight) / heaviest)}</li>`)}
      </ul></section>
    </div>
    <p class="note">The clusters simulate ${page.release}. Check which version your real exam uses.</p>
    <form class="begin" @submit=${start}>
      <button class="main">Start the exam</button>
      <label>Seed <input name="seed" type="number" min="0" max=${page.maxSeed} step="1" value=${page.seed} aria-describedby="seed"></label>
      <span class="small" id="seed">Everyone who uses the same seed gets the same exam.</span>
    </form>
    <p class="links">${button(`The ${other} instead`, () => send({ type: 'intro', exam: other }), 'link')}
      ${last === undefined ? nothing : button(`Review your last exam (${last.exam}, ${last.percent} %)`, () => send({ type: 'review' }), 'link')}</p>`;
}

function figure(name: string, value: string | number): TemplateResult {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
}
