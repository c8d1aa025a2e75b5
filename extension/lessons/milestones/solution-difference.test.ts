// Tests how the reference solution is compared with files that have other names and another layout.
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { serviceText, siteText } from '../../test/small-project.ts';
import { solutionDifference } from './solution-difference.ts';

const start = { 'site.yaml': siteText('site'), 'service.yaml': serviceText('site') };

test('file names, comments, layout and notes make no difference', () => {
  const own = {
    'all.yml': `# Mine\n${stringify(parse(serviceText('site')))}---\r\n${siteText('site')}---\n`,
    'notes.txt': 'Hello',
  };
  expect(solutionDifference(own, {}, start)).toEqual([]);
});

test('a change is shown in the learner’s own file, apart from the differences of earlier milestones', () => {
  const own = { 'all.yaml': `${siteText('mine')}---\n${serviceText('site')}` };
  const [earlier, asked] = solutionDifference(own, start, { ...start, 'service.yaml': serviceText('site', 81) });
  expect(earlier).toMatchObject({
    change: 'change',
    path: 'all.yaml',
    object: 'Deployment mine',
    isOfMilestone: false,
  });
  expect(asked).toMatchObject({ path: 'all.yaml', object: 'Service site', isOfMilestone: true });
  expect(asked?.hunks.flat().map(({ change }) => change)).toEqual(['kept', 'kept', 'kept', 'removed', 'added']);
});

test('names what the solution moves, adds and removes', () => {
  const solved = { 'base/site.yaml': siteText('site'), 'base/kustomization.yaml': 'resources: [site.yaml]' };
  expect(solutionDifference(start, start, solved)).toMatchObject([
    { path: 'site.yaml', movesTo: 'base/site.yaml', hunks: [] },
    { change: 'add', path: 'base/kustomization.yaml' },
    { change: 'remove', object: 'Service site', isOfMilestone: true },
  ]);
});

test('a file with a syntax error is compared by its lines', () => {
  const own = { ...start, 'service.yaml': serviceText('site').replace('}]', '}') };
  expect(solutionDifference(own, {}, start)).toMatchObject([{ change: 'change', path: 'service.yaml' }]);
});

test('a draft of kubectl differs only in the wrong value, and keeps its indentation, order and comments', () => {
  const draft = stringify(parse(serviceText('site', 81)), { indentSeq: false, sortMapEntries: true });
  const [difference] = solutionDifference({ ...start, 'service.yaml': `# Mine\n${draft}` }, {}, start);
  expect(difference?.hunks.flat().filter(({ change }) => change !== 'kept')).toEqual([
    { change: 'removed', text: '    targetPort: 81' },
    { change: 'added', text: '    targetPort: 80' },
  ]);
});
