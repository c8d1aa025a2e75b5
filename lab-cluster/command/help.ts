// `kubelab help`: prints the contents of the manual, one of its pages, or the sections that answer a question.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../base/text/file-text.ts';
import { MANUAL_FILE, type Manual } from '../features/manual/manual-types.ts';
import { createSearch } from '../features/manual/search.ts';
import { replaceLinks, sectionsOf } from '../features/manual/sections.ts';
import type { Output, Tone } from '../host/node/terminal-output.ts';
import { packageFolder } from './lesson-folder.ts';
import { RunScreen } from './run-screen.ts';

const MAX_HITS = 6;

export interface Line {
  readonly text: string;
  readonly tone?: Tone;
  /** A terminal may break it between words. */
  readonly isProse?: boolean;
}

/** Returns the exit code. */
export function showManual(query: string, output: Output, root = packageFolder()): number {
  const file = path.join(root, MANUAL_FILE);
  if (!existsSync(file)) {
    output.err(`error: this installation lacks ${MANUAL_FILE}. In a checkout, run "npm run build"`);
    return 1;
  }
  const { terminal } = output;
  for (const { text, tone = 'plain', isProse } of manualLines(JSON.parse(decodeText(readFileSync(file))) as Manual, query)) {
    if (terminal === undefined) output.out(text);
    else if (isProse === true) new RunScreen(terminal).say(text, tone);
    else terminal.write([{ text, tone }]);
  }
  return 0;
}

export function manualLines(manual: Manual, query: string): readonly Line[] {
  if (query === 'manual') return contentLines(manual);
  // A page's path in the repository works too.
  const [id, anchor] = query.replace(/^docs\/(.*)\.md/, '$1').split('#');
  const page = manual.pages.find((each) => each.id === id);
  if (page === undefined) return hitLines(manual, query);
  const sections = sectionsOf(page);
  const start = Math.max(
    0,
    sections.findIndex((section) => section.anchor === anchor),
  );
  const end = sections.findIndex(({ level }, at) => at > start && level <= (sections[start]?.level ?? 1));
  return sections
    .slice(start, end < 0 ? undefined : end)
    .flatMap(({ heading, level, markdown }) => [
      { text: `${'#'.repeat(level)} ${heading || page.title}`, tone: 'strong' },
      { text: '' },
      ...bodyLines(markdown),
      { text: '' },
    ]);
}

/** Markdown, without the pictures. A link names what to type after `kubelab help`. */
function bodyLines(markdown: string): readonly Line[] {
  const body = replaceLinks(markdown, ({ text, target, isPicture }) => {
    if (isPicture) return '';
    return /^https?:/.test(target) ? `${text} (${target})` : `${text} (kubelab help ${target || 'manual'})`;
  });
  let isCode = false;
  return body
    .replace(/\n{3,}/g, '\n\n')
    .trim()
    .split('\n')
    .map((text) => {
      const isFence = text.trimStart().startsWith('```');
      if (isFence) isCode = !isCode;
      return isFence ? { text, tone: 'faint' } : isCode ? { text, tone: 'actor' } : { text, isProse: text !== '' };
    });
}

function contentLines({ pages }: Manual): readonly Line[] {
  const width = Math.max(...pages.map(({ id }) => id.length));
  return [
    ...pages.map(({ id, title }) => ({ text: `${id.padEnd(width)}  ${title}` })),
    { text: '' },
    { text: '"kubelab help PAGE" prints a page, and "kubelab help WORDS" searches them all.', tone: 'faint' },
  ];
}

function hitLines(manual: Manual, query: string): readonly Line[] {
  const hits = createSearch(manual)(query).slice(0, MAX_HITS);
  if (hits.length === 0)
    return [{ text: `The manual has nothing on "${query}". "kubelab help manual" lists its pages, and "kubelab help" the commands.` }];
  return hits.flatMap(({ place, title, heading, excerpt }, at) => [
    ...(at === 0 ? [] : [{ text: '' }]),
    { text: heading === '' ? title : `${title} > ${heading}`, tone: 'strong' },
    { text: `  ${excerpt.join('')}`, isProse: true },
    { text: `  kubelab help ${place}`, tone: 'actor' },
  ]);
}
