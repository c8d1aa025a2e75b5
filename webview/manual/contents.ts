// Draws the ways through the manual: its front page, the list of all pages, a page's outline and its neighbours.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { upperFirst } from '../../lab-cluster/base/text/phrases.ts';
import type { Manual, ManualPage, ManualPart } from '../../lab-cluster/features/manual/manual-types.ts';
import { plainText, sectionsOf } from '../../lab-cluster/features/manual/sections.ts';
import { icon, type IconName } from '../theme/icons.ts';

export interface Reading {
  readonly manual: Manual;
  /** Undefined on the front page. */
  readonly page: ManualPage | undefined;
  readonly href: (place: string) => string;
}

type Topic = ManualPart['topics'][number];

const PART_ICONS: readonly IconName[] = ['play', 'flag', 'terminal', 'text', 'search'];
const TILE_COLOURS = 4;

export function partCards(reading: Reading): TemplateResult {
  const topic = (each: Topic) =>
    html`<div class=${each.title === '' ? 'topic is-untitled' : 'topic'}>
      ${each.title === '' ? nothing : html`<h3>${upperFirst(each.title)}</h3>`}${pageLinks(reading, each)}
    </div>`;
  return html`${reading.manual.parts.slice(1).map(
    ({ title, topics }, at) => html`<section class="part">
      <h2><span class="tile tile-${at % TILE_COLOURS}">${icon(PART_ICONS[at] ?? 'text')}</span>${title}</h2>
      <div class="topics">${topics.map(topic)}</div>
    </section>`,
  )}`;
}

export function pageList(reading: Reading): TemplateResult {
  const { manual, page, href } = reading;
  const [first, ...parts] = manual.parts;
  const topic = (each: Topic) =>
    html`${each.title === '' ? nothing : html`<p>${each.title}</p>`}${pageLinks(reading, each)}`;
  const current = partOf(manual, page) ?? parts[0];
  const folded = (part: ManualPart) =>
    html`<details .open=${live(part === current)}><summary>${part.title}${icon('next')}</summary>${part.topics.map(topic)}</details>`;
  return html`<a href=${href('')} data-place="" aria-current=${page === undefined ? 'page' : nothing}>Overview</a>
    ${first?.topics.map(topic)}${parts.map(folded)}`;
}

export function partOf({ parts }: Manual, page: ManualPage | undefined): ManualPart | undefined {
  return parts
    .slice(1)
    .find(({ topics }) => topics.some(({ entries }) => entries.some(({ place }) => place === page?.id)));
}

/** `current`: the anchor of the section that the user reads. */
export function outline({ page, href }: Reading, current: string): TemplateResult | typeof nothing {
  const sections = page === undefined ? [] : sectionsOf(page).filter(({ level }) => level === 2 || level === 3);
  if (sections.length < 2) return nothing;
  return html`<ul>${sections.map(({ anchor, heading, level }) => {
    const place = `${page?.id}#${anchor}`;
    return html`<li class="level-${level}"><a href=${href(place)} data-place=${place} aria-current=${anchor === current ? 'location' : nothing}>${heading}</a></li>`;
  })}</ul>`;
}

export function neighbours({ manual: { pages }, page, href }: Reading): TemplateResult {
  const at = pages.findIndex((each) => each === page);
  const link = (other: ManualPage | undefined, word: string) =>
    other &&
    html`<a class=${word.toLowerCase()} href=${href(other.id)} data-place=${other.id}><small>${word}</small>${other.title}</a>`;
  return html`<nav class="neighbours" aria-label="Previous and next page">${link(pages[at - 1], 'Previous')}${link(pages[at + 1], 'Next')}</nav>`;
}

/** A list has room only for what stands before the colon. A question stays whole. */
export function titleParts(title: string): readonly (string | undefined)[] {
  return title.endsWith('?') ? [title] : title.split(/: (.*)/);
}

function pageLinks({ manual, page, href }: Reading, { entries }: Topic): TemplateResult {
  return html`<ul>${entries.map(({ place, label }) => {
    const [name, more] = titleParts(manual.pages.find(({ id }) => id === place)?.title ?? plainText(label));
    return html`<li><a href=${href(place)} data-place=${place} aria-current=${place === page?.id ? 'page' : nothing}>${name}</a>${more && html`<small>${more}</small>`}</li>`;
  })}</ul>`;
}
