// What `kubelab help` prints, in a real and in the simulated terminal: the contents, a page, or the hits for a
// question.
import { caveatOf, type Hit, type Manual, type ManualPage, NOTHING_FITS } from './manual-types.ts';
import { createSearch, type Search, type StoredIndexes } from './search.ts';
import { replaceLinks, sectionsOf } from './sections.ts';

const MAX_HITS = 6;
const searches = new WeakMap<Manual, Search>();

interface Line {
  readonly text: string;
  readonly tone?: 'strong' | 'faint' | 'actor';
  /** A terminal may break it between words. */
  readonly isProse?: boolean;
}

export function manualLines(manual: Manual, query: string, indexes?: StoredIndexes): readonly Line[] {
  if (query === 'manual') return contentLines(manual);
  // A page's path in the repository works too.
  const [id, anchor] = query.replace(/^docs\/(.*)\.md/, '$1').split('#');
  const page = [...manual.pages, ...(manual.steps ?? [])].find((each) => each.id === id);
  if (page === undefined) return hitLines(manual, query, indexes);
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
      ...answerLines(page),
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
      if (isFence) return { text, tone: 'faint' };
      return isCode ? { text, tone: 'actor' } : { text, isProse: text !== '' };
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

function answerLines({ answer }: ManualPage): readonly Line[] {
  if (answer === undefined) return [];
  return [
    { text: `Documentation: ${answer.docs.url}` },
    {
      text: `To see it run, search for this question on Home in VS Code or the web app, and click Show me.`,
      tone: 'faint',
      isProse: true,
    },
  ];
}

function hitLines(manual: Manual, query: string, indexes: StoredIndexes | undefined): readonly Line[] {
  const search = searches.get(manual) ?? createSearch(manual, indexes);
  searches.set(manual, search);
  const hits = search(query).slice(0, MAX_HITS);
  if (hits.length === 0)
    return [
      {
        text: `${NOTHING_FITS} "kubelab help manual" lists all pages, and "kubelab help" the commands.`,
        isProse: true,
      },
    ];
  const caveat = caveatOf(hits);
  const blocks = [...(caveat === undefined ? [] : [[{ text: caveat, isProse: true }]]), ...hits.map(linesOf)];
  return blocks.flatMap((lines, at) => (at === 0 ? lines : [{ text: '' }, ...lines]));
}

function linesOf(hit: Hit): readonly Line[] {
  const { kind, title, heading, isRelated } = hit;
  const excerpt = hit.excerpt.join('');
  return [
    { text: `${kind}: ${title}${heading && ` > ${heading}`}${isRelated ? ' (related)' : ''}`, tone: 'strong' },
    ...(excerpt === '' ? [] : [{ text: `  ${excerpt}`, isProse: true }]),
    wayTo(hit),
  ];
}

/** The name of a drill can tell its cause. */
function wayTo({ kind, place }: Hit): Line {
  if (kind === 'Answer' || kind === 'Lesson' || kind === 'Manual')
    return { text: `  kubelab help ${place}`, tone: 'actor' };
  return { text: '  Search for this title on Home, in VS Code or the web app.', tone: 'faint' };
}
