// Tests what Apply means for a file of a chart or a kustomization.
import { expect, test } from 'vitest';
import { type Choice, type Installed, planOf } from './plan.ts';
import type { Membership } from './source-protocol.ts';

const [dev, prod] = ['/shop/dev.yaml', '/shop/prod.yaml'];

function installed(name: string, valueFiles: readonly string[]): Installed {
  const summary = {
    name,
    namespace: 'team',
    revision: 1,
    status: 'deployed',
    chart: 'shop',
    version: '1.0.0',
    values: {},
    manifest: '',
  };
  return { ...summary, folder: '/shop', valueFiles, otherKeys: [], objects: [] };
}

function planned(
  own: readonly string[],
  choice: Choice,
  releases: readonly Installed[],
  options = [dev, prod],
): string {
  const member: Membership = {
    source: { type: 'chart', path: '/shop', valueFiles: own },
    home: '/shop',
    options,
    chartName: 'shop',
    releaseName: 'shop',
  };
  const { target, installed: upgraded, open } = planOf(member, choice, releases, 'default');
  const files = target.source.type === 'chart' ? target.source.valueFiles : [];
  return [
    upgraded ? 'upgrade' : 'install',
    `${target.namespace}/${target.release}`,
    ...files,
    ...(open ? [`after asking for ${open}`] : []),
  ].join(' ');
}

const [a, b] = [installed('a', [dev]), installed('b', [prod])];
const named = (name: string): Choice => ({ release: { name, namespace: 'team' } });

test.each<[string, string, string]>([
  ['a chart without other values files needs no question', planned([], {}, [], []), 'install default/shop'],
  ['a template asks for the values', planned([], {}, []), 'install default/shop after asking for values'],
  ['a template uses the chosen values', planned([], { valueFiles: [dev] }, []), `install default/shop ${dev}`],
  ['a values file means itself', planned([prod], { valueFiles: [dev] }, []), `install default/shop ${prod}`],
  [
    'a values file keeps the files that it was chosen with',
    planned([prod], { valueFiles: [dev, prod] }, []),
    `install default/shop ${dev} ${prod}`,
  ],
  ['the only release is upgraded with its values', planned([], named('gone'), [a]), `upgrade team/a ${dev}`],
  ['two releases need a question', planned([], {}, [a, b]), `upgrade team/a ${dev} after asking for release`],
  ['the chosen release counts', planned([], named('b'), [a, b]), `upgrade team/b ${prod}`],
  ['a values file means the release that has it', planned([dev], named('b'), [a, b]), `upgrade team/a ${dev}`],
  [
    'a new name counts more than a release',
    planned([dev], { ...named('c'), valueFiles: [dev], isPlanned: true }, [a]),
    `install team/c ${dev}`,
  ],
  [
    'newly chosen values count more than the installed ones',
    planned([], { ...named('a'), valueFiles: [], isPlanned: true }, [a]),
    'upgrade team/a',
  ],
])('%s', (_, found, expected) => expect(found).toBe(expected));

test('a base asks for its overlay until one that still exists is chosen', () => {
  const member: Membership = {
    source: { type: 'overlay', path: '/base' },
    home: '/base',
    options: ['/base', '/prod'],
    chartName: '',
    releaseName: '',
  };
  const plans = [{}, { overlay: '/gone' }, { overlay: '/prod' }].map((choice) => planOf(member, choice, [], 'default'));
  expect(plans.map(({ target, open }) => [target.source.path, open])).toEqual([
    ['/base', 'overlay'],
    ['/base', 'overlay'],
    ['/prod', undefined],
  ]);
});
