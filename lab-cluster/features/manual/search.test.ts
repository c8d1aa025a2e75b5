// Tests the search on a small manual.
import { expect, test } from 'vitest';
import type { Manual } from './manual-types.ts';
import { createSearch, storedIndexesOf } from './search.ts';

const manual: Manual = {
  introduction: '',
  parts: [{ title: 'Use', topics: [{ title: 'chaos', entries: [{ place: 'use/faults', label: 'faults' }] }] }],
  pictures: {},
  pages: [
    {
      id: 'teach/homework',
      title: 'Homework',
      markdown: 'Collect files.\n\n## Grading\n\nDrop the files of your **learners** here.',
    },
    {
      id: 'use/faults',
      title: 'Faults',
      markdown: 'How do I do it?\n\n```sh\n## no heading\nkubelab fault inject\n```',
    },
    {
      id: 'use/network',
      title: 'Networks',
      markdown: `${'Filler text. '.repeat(30)}A NetworkPolicy works since 1.35. See [the marking scheme](teach/homework#grading).

## Errors

| what | why |
|---|---|
| \`refused\` | no listener |
| \`timed out\` | a firewall |`,
    },
  ],
};
const search = createSearch(manual);

test.each([
  ['How do I grade what my students did?', 'teach/homework#grading'],
  ['homewrok', 'teach/homework'],
  ['home work', 'teach/homework'],
  ['firew', 'use/network#errors'],
  ['policies', 'use/network'],
  ['1.35', 'use/network'],
  ['chaos', 'use/faults'],
  ['heading', 'use/faults'],
])('"%s" finds %s first', (query, place) => expect(search(query)[0]?.place).toBe(place));

test('a synonym has the full weight if the manual lacks the word itself', () => {
  const pages = [
    { id: 'use/pods', title: 'One', markdown: 'Pods.' },
    { id: 'use/jobs', title: 'Two', markdown: 'Pods.' },
    { id: 'teach/homework', title: 'Three', markdown: 'Learners.' },
  ];
  expect(createSearch({ ...manual, pages })('students pods')[0]?.place).toBe('teach/homework');
});

test('the text of a link finds its target', () => {
  expect(search('scheme').map(({ place }) => place)).toContain('teach/homework#grading');
});

test.each(['', ' ?! ', 'how do I', 'zzzz', 'constructor __proto__'])('"%s" finds nothing', (query) =>
  expect(search(query)).toEqual([]),
);

test('an excerpt is the row or the part of a paragraph with the words, without Markdown', () => {
  expect(search('firewalls')[0]?.excerpt).toEqual(['timed out · a ', 'firewall', '']);
  expect(search('works')[0]?.excerpt).toEqual([
    '…Filler text. A NetworkPolicy ',
    'works',
    ' since 1.35. See the marking scheme.',
  ]);
});

/** The rival is first in the manual, so it would win a tie. */
function winner(query: string, rival: string, answer: string): string | undefined {
  const pages = Object.entries({ rival, answer }).map(([id, markdown]) => ({ id, title: 'Page', markdown }));
  return createSearch({ ...manual, pages })(query)[0]?.place;
}

test('a passage wins if it has the query word for word, with its fillers', () => {
  expect(winner('job has no pods', 'A Job has its pods.', 'A Job has no pods.')).toBe('answer');
});

test('the first cell of a row counts more than the others', () => {
  expect(winner('disk is full', '| slow start | full disk |', '| full disk | slow start |')).toBe('answer');
});

test.each([
  ['--dry-run', 'A dry run.'],
  ['--port', 'A port, or `--port-file`.'],
  ['--all', 'All allowed.'],
])('the flag %s wins over its words', (flag, rival) => {
  expect(winner(`what is ${flag}?`, rival, `Some commands of this long list also take \`${flag}\`.`)).toBe('answer');
});

test('stored indexes give the same hits as new ones', () => {
  const stored = createSearch(manual, JSON.parse(JSON.stringify(storedIndexesOf(manual))));
  const queries = manual.pages.flatMap(({ title }) => [title, title.slice(0, -1)]);
  expect(queries.flatMap(search)).not.toEqual([]);
  expect(queries.map(stored)).toEqual(queries.map(search));
});
