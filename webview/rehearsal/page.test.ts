// Tests what the page of a rehearsal claims, and what its buttons send.
import { beforeEach, expect, test } from 'vitest';
import { button, click, draw, openBrowser, texts } from '../testing/browser.ts';
import type { FromRehearsalPage, ReportPage } from './protocol.ts';

const remark = {
  id: 4,
  cause: 'no-prestop',
  scenarios: ['rollout'],
  what: '<i>web</i> fails',
  because: 'it ends',
  place: 'a.yaml:3',
  repair: undefined,
};
const finding = {
  ...remark,
  repair: { text: 'Sleep', proof: 'Proven with others.', state: 'offered', lines: ['+ sleep'] },
} as const;

beforeEach(() => void openBrowser());

async function show(page: Partial<ReportPage>): Promise<readonly FromRehearsalPage[]> {
  // Lit needs the browser when it loads.
  const { rehearsalPage } = await import('./page.ts');
  const sent: FromRehearsalPage[] = [];
  const { outcome = 'passed', state = 'current' } = page;
  const lists = {
    changedFiles: [],
    files: [],
    previousFiles: [],
    findings: [],
    notJudged: [],
    ignored: [],
    unavoidable: [],
    assumptions: [],
  };
  const scenarios = [{ name: 'rollout', summary: '', outcome, runs: 3, seconds: 90 }];
  await draw(
    rehearsalPage(
      { kind: 'report', title: 'a', outcome, state, scenarios, openRepairs: 0, ...lists, ...page },
      (message) => sent.push(message),
    ),
  );
  return sent;
}

test.each<[Partial<ReportPage>, string]>([
  [{}, 'Passed'],
  [{ state: 'stale' }, 'Out of date'],
  [{ outcome: 'not-judged', notJudged: [remark] }, 'Open questions'],
  [
    {
      outcome: 'failed',
      state: 'repaired',
      findings: [{ ...finding, repair: { ...finding.repair, state: 'applied' } }],
    },
    '1 repair applied',
  ],
])('is green only for a current result that has passed: %#', async (page, title) => {
  await show(page);
  expect([texts('h1'), texts('.verdict.passed').length > 0]).toEqual([[title], title === 'Passed']);
});

test('shows the names of a finding as text, and offers its repair only while it fits the file', async () => {
  const sent = await show({ outcome: 'failed', findings: [finding] });
  for (const name of ['a.yaml:3', 'Apply repair', 'Show the moment it fails']) await click(button(name));
  expect(sent).toEqual(['openPlace', 'repair', 'showInstant'].map((type) => ({ type, id: 4 })));
  expect(texts('.proof')).toEqual(['Proven with others.']);
  expect(texts('article h2')).toEqual(['<i>web</i> fails']);
  expect(texts(`#${button('Apply repair').getAttribute('aria-describedby')}`)).toEqual(['<i>web</i> fails']);
  await show({ outcome: 'failed', state: 'stale', findings: [finding] });
  expect(texts('article button')).not.toContain('Apply repair');
});

test('names the cause in the titles of findings with the same effect', async () => {
  const first = { ...finding, what: 'web fails' };
  await show({
    outcome: 'failed',
    findings: [first, { ...first, id: 5, cause: 'no-probe', because: 'it has no probe, so it gets requests early' }],
  });
  expect(texts('article h2')).toEqual(['web fails (no-prestop)', 'web fails (no-probe)']);
  expect(texts('article h2 + p')).toContain('because it has no probe, so it gets requests early.');
});

test('groups the effects of an upgrade, each as text with its line and its replay', async () => {
  const common = { advice: '', isAccepted: false, environment: undefined, hasReplay: true };
  const effects = [
    { ...common, id: 0, kind: 'data-deleted', text: '<b>a</b> is deleted.', fails: true, place: 'a.yaml:2 (before)' },
    { ...common, id: 1, kind: 'created', text: 'b is created.', fails: false, place: 'b.yaml:2', hasReplay: false },
  ] as const;
  const sent = await show({
    outcome: 'failed',
    change: {
      tools: ['Flux'],
      effects,
      sharedMistakes: 0,
      shared: [],
      sharedLosses: [],
      sharedWeaknesses: [],
      notRun: [],
    },
  });
  expect([texts('h1'), texts('.effects h2'), texts('#effect-0')]).toEqual([
    ['1 harmful effect'],
    ['Data deleted', 'Created'],
    ['<b>a</b> is deleted.'],
  ]);
  for (const name of ['b.yaml:2', 'Replay']) await click(button(name));
  expect(sent).toEqual([
    { type: 'openEffect', id: 1 },
    { type: 'replayEffect', id: 0 },
  ]);
});

test.each([
  ['passed', 'changed', '.passed', 'Passed'],
  ['passed', 'may-fail', '.risky', 'Passed, with effects to review'],
  ['not-judged', 'may-fail', '.risky', 'Open questions, with effects to review'],
] as const)('words the outcome %s of an upgrade with an effect of the kind %s', async (outcome, kind, tone, title) => {
  const effect = {
    id: 0,
    kind,
    text: '',
    advice: '',
    fails: false,
    isAccepted: false,
    environment: undefined,
    place: undefined,
  };
  await show({
    outcome,
    change: {
      tools: [],
      effects: [{ ...effect, hasReplay: false }],
      sharedMistakes: 0,
      shared: [],
      sharedLosses: [],
      sharedWeaknesses: [],
      notRun: [],
    },
  });
  expect(texts(`.verdict${tone} h1`)).toEqual([title]);
});
