// Tests the steps from the open tabs to a wanted layout. `|` separates the groups, and a name with a dot is a file.
import { expect, test } from 'vitest';
import { type Groups, isSurplus, type OpenTab, plan, type Step, type WantedTab } from './plan.ts';

function groupsOf(text: string): Groups<OpenTab> {
  const tabOf = (name: string): OpenTab => (name.includes('.') ? { file: name } : (name as OpenTab));
  return text.split('|').map((group) => (group.match(/\S+/g) ?? []).map(tabOf));
}

function textOf(step: Step): string {
  if (step.do === 'show') return `${typeof step.tab === 'string' ? step.tab : step.tab.file} in ${step.column}`;
  if (step.do === 'addGroup') return `add ${step.side.toLowerCase()} of ${step.column}`;
  return step.do === 'removeGroup' ? [`remove ${step.column}`, ...step.files].join(' saving ') : step.do;
}

const TOUR = 'page | sample.yaml | cluster';
const LESSON = 'page | cluster | terminal';
const MILESTONE = 'page | web.yaml | cluster | terminal';
const NARROW_MILESTONE = 'page | cluster web.yaml | terminal';

test.each([
  ['the tour in an empty window', '', TOUR, 'closeTerminal, join, page in 1, setGrid, cluster in 3, sample.yaml in 2'],
  [
    'the tour keeps the user’s cluster view',
    'own.yaml | cluster',
    TOUR,
    'closeTerminal, add right of 1, page in 1, setGrid, cluster in 3, sample.yaml in 2',
  ],
  ['a second Get Started moves no group', TOUR, TOUR, 'closeTerminal, page in 1, cluster in 3, sample.yaml in 2'],
  [
    'in a narrow window, the tour’s terminal takes the room of the sample',
    TOUR,
    'sample.yaml page | cluster | terminal',
    'closeTerminal, remove 2 saving sample.yaml, page in 1, setGrid, cluster in 2, page in 1, terminal in 3',
  ],
  [
    'a lesson from Home keeps the cluster view',
    'own.yaml leftover page | cluster',
    LESSON,
    'closeTerminal, page in 1, setGrid, cluster in 2, terminal in 3',
  ],
  [
    'a lesson joins two columns of the user',
    'page a.yaml | b.yaml | cluster',
    LESSON,
    'closeTerminal, join, page in 1, setGrid, cluster in 2, terminal in 3',
  ],
  [
    'a cluster view among files opens anew',
    'page | own.yaml cluster',
    LESSON,
    'closeTerminal, join, page in 1, setGrid, cluster in 2, terminal in 3',
  ],
  ['the next lesson keeps the sizes', LESSON, LESSON, 'page in 1, cluster in 2, terminal in 3'],
  [
    'after a reload, the terminal returns to its empty group',
    'page | cluster |',
    LESSON,
    'page in 1, cluster in 2, terminal in 3',
  ],
  [
    'a milestone adds a column for its file',
    LESSON,
    MILESTONE,
    'add right of 1, page in 1, setGrid, cluster in 3, web.yaml in 2, terminal in 4',
  ],
  [
    'a lesson without a file removes that column',
    'page | leftover | cluster | terminal',
    LESSON,
    'remove 2, page in 1, setGrid, cluster in 2, terminal in 3',
  ],
  [
    'in a narrow window, a milestone’s file joins the cluster view',
    LESSON,
    NARROW_MILESTONE,
    'page in 1, web.yaml in 2, terminal in 3',
  ],
  [
    'the next narrow milestone keeps the cluster view and the terminal',
    'page | cluster api.yaml | terminal',
    NARROW_MILESTONE,
    'page in 1, web.yaml in 2, terminal in 3',
  ],
  ['an exam has no cluster view', LESSON, 'page | terminal', 'closeTerminal, join, page in 1, setGrid, terminal in 2'],
  [
    'a closed exam page returns, and its terminal stays',
    'terminal',
    'page | terminal',
    'add left of 1, page in 1, setGrid, terminal in 2',
  ],
  [
    'leaving a milestone keeps the cluster view',
    'own.yaml | leftover | cluster | terminal',
    'own.yaml | cluster',
    'closeTerminal, remove 4, remove 2, setGrid, cluster in 2, own.yaml in 1',
  ],
  [
    'leaving spreads the user’s files over their columns',
    'a.yaml b.yaml c.yaml d.yaml | cluster | terminal',
    'a.yaml b.yaml | c.yaml d.yaml',
    'closeTerminal, join, setGrid, b.yaml in 1, c.yaml in 2, d.yaml in 2',
  ],
  [
    'a cluster view that was left of the file returns there',
    'own.yaml | cluster | terminal',
    'cluster | own.yaml',
    'closeTerminal, join, setGrid, cluster in 1, own.yaml in 2',
  ],
])('%s', (_, open, wanted, steps) => {
  const planned = plan(groupsOf(open), groupsOf(wanted) as Groups<WantedTab>, { resizes: false });
  expect(planned.map(textOf).join(', ')).toBe(steps);
});

test.each([
  ['a leftover closes', 'leftover page | sample.yaml | cluster', true],
  ['a second tab of the sample closes', 'sample.yaml page | sample.yaml | cluster', true],
  ['the only tab of a file stays, even in the wrong column', 'sample.yaml page | | cluster', false],
  ['a file of the user stays', 'own.yaml page | sample.yaml | cluster', false],
])('%s', (_, text, closes) => {
  const open = groupsOf(text);
  expect(isSurplus(open[0]?.[0] ?? 'other', 1, open, groupsOf(TOUR) as Groups<WantedTab>)).toBe(closes);
});
