// Compares the small table of built-in kinds with the registry.
import { expect, test } from 'vitest';
import { kinds } from '../../api/registry.ts';
import { resourceByKind, resourceByPlural, usualApiVersion } from './resources.ts';

/** All kinds except metrics: users do not write them, and their plurals equal those of pods and nodes. */
const writable = kinds.filter(({ group }) => group !== 'metrics.k8s.io');

test.each(writable.map((kind) => [`${kind.apiVersion}/${kind.kind}`, kind] as const))(
  'knows %s without discovery',
  (_, kind) => {
    const { group, version, plural, namespaced } = kind;
    expect(resourceByKind(kind.apiVersion, kind.kind)).toEqual({ group, version, kind: kind.kind, plural, namespaced });
    expect(resourceByPlural(plural)?.kind).toBe(kind.kind);
  },
);

test('prefers the usual version and group when several have the same name', () => {
  expect(kinds.length).toBeGreaterThan(50);
  expect(usualApiVersion('Event')).toBe('v1');
  expect(resourceByPlural('events')?.group).toBe('');
  expect(usualApiVersion('HorizontalPodAutoscaler')).toBe('autoscaling/v2');
  expect(resourceByPlural('horizontalpodautoscalers')?.version).toBe('v2');
});
