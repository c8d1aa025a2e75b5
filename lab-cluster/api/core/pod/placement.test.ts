// Tests which taints a pod tolerates, on which nodes it can run, and which pods its affinity selects.
import { describe, expect, test } from 'vitest';
import type { Taint } from '../node/types.ts';
import type { Affinity, NodeSelectorTerm } from './spec/affinity.ts';
import type { Toleration } from './spec/pod-spec.ts';
import { groupOfTerm, isInGroup, mayRunOn, tolerates } from './placement.ts';

const gpu: Taint = { key: 'gpu', value: 'yes', effect: 'NoSchedule' };

describe('a toleration', () => {
  test.each<[Toleration, boolean]>([
    [{ key: 'gpu', value: 'yes' }, true],
    [{ key: 'gpu', operator: 'Equal', value: 'no' }, false],
    [{ key: 'gpu', operator: 'Exists' }, true],
    [{ operator: 'Exists' }, true],
    [{ key: '', operator: 'Exists', effect: 'NoSchedule' }, true],
    [{ key: 'gpu', operator: 'Exists', effect: 'NoExecute' }, false],
    [{ key: 'cpu', operator: 'Exists' }, false],
  ])('%j covers gpu=yes:NoSchedule: %s', (toleration, covers) => {
    expect(tolerates(toleration, gpu)).toBe(covers);
  });

  test('with an empty effect covers every effect', () => {
    const toleration = { key: 'gpu', operator: 'Exists', effect: '' } as unknown as Toleration;
    expect(tolerates(toleration, gpu)).toBe(true);
  });
});

describe('a pod with node affinity', () => {
  const node = { name: 'node-1', labels: { zone: 'a', cores: '8' } };
  const needs = (...nodeSelectorTerms: readonly NodeSelectorTerm[]): { affinity: Affinity } => ({
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
  });

  test.each([
    ['may run anywhere without requirements', {}, true],
    ['needs every label of its nodeSelector', { nodeSelector: { zone: 'a', cores: '4' } }, false],
    [
      'needs one term to match',
      needs({}, { matchExpressions: [{ key: 'cores', operator: 'Gt', values: ['4'] }] }),
      true,
    ],
    ['is not satisfied by an empty term', needs({}), false],
    ['can name its node', needs({ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['node-1'] }] }), true],
    [
      'needs all expressions of a term',
      needs({
        matchExpressions: [
          { key: 'zone', operator: 'Exists' },
          { key: 'gpu', operator: 'Exists' },
        ],
      }),
      false,
    ],
  ])('%s', (_, spec, may) => {
    expect(mayRunOn({ containers: [], ...spec }, node)).toBe(may);
  });
});

describe('a term of pod affinity', () => {
  const labelSelector = { matchLabels: { app: 'web' } };
  const web = (namespace: string): { namespace: string; labels: Record<string, string> } => ({
    namespace,
    labels: { app: 'web' },
  });

  test('selects pods of the same namespace unless it names others', () => {
    const own = groupOfTerm({ topologyKey: 'zone', labelSelector }, 'shop');
    const named = groupOfTerm({ topologyKey: 'zone', labelSelector, namespaces: ['blog'] }, 'shop');
    const every = groupOfTerm({ topologyKey: 'zone', labelSelector, namespaceSelector: {} }, 'shop');
    const found = [own, named, every].map((group) =>
      ['shop', 'blog', 'bank'].filter((namespace) => isInGroup(group, web(namespace))),
    );
    expect(found).toEqual([['shop'], ['blog'], ['shop', 'blog', 'bank']]);
    expect(isInGroup(every, { namespace: 'shop', labels: { app: 'db' } })).toBe(false);
  });
});
