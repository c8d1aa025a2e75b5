// Builds reports of changes, for the tests of their formats.
import { safe } from '../../../base/text/repair-harm.ts';
import { type ChangeEffect, type EffectKind, effectTitles, type EnvironmentReport } from '../change-types.ts';
import type { Comparison } from './summary.ts';

export const KINDS = Object.keys(effectTitles) as EffectKind[];

export function effectOf(kind: EffectKind, name: string, fields: Partial<ChangeEffect> = {}): ChangeEffect {
  const fails = KINDS.indexOf(kind) <= KINDS.indexOf('unavailable');
  const isQuestion = kind === 'may-fail';
  return {
    kind,
    reason: 'broken',
    object: { kind: 'Deployment', namespace: 'default', name },
    fields: [],
    others: [],
    text: `Deployment ${name} has the effect ${kind}.`,
    advice: safe(fails ? 'Keep it as it was' : ''),
    place: { file: `base/${name}.yaml`, line: 7, side: kind === 'data-deleted' ? 'previous' : 'next' },
    fails,
    isQuestion,
    isAccepted: false,
    acceptWith: fails || isQuestion ? `${kind}:${name}` : undefined,
    ...fields,
  };
}

export function comparisonOf(...given: readonly Partial<EnvironmentReport>[]): Comparison {
  const outcome = given.some(({ effects }) => effects?.some(({ fails }) => fails)) ? 'failed' : 'passed';
  const usual = {
    outcome,
    kubernetes: 'v1.34.1',
    effects: [],
    notJudged: [],
    shared: [],
    sharedQuestions: 0,
    codeNotRun: [],
    notRun: [],
    untriedRoutes: [],
    workloads: [],
    assumptions: [],
  } as const;
  return {
    outcome,
    from: { type: 'revision', name: 'main', commit: '3f2a1bc9'.repeat(5), isMergeBase: true },
    environments: given.map(({ name = 'shop', ...rest }) => ({
      ...usual,
      name,
      applications: [{ name, tool: 'Helm 4' }],
      ...rest,
    })),
    notJudged: [],
    notes: [],
  };
}

const notJudged = [{ text: 'The remote chart redis goes from 19.0.1 to 20.1.0.', objects: [] }];
const shared = ['Deployment api keeps crashing', 'Ingress shop is rejected'];
const common = [effectOf('created', 'cart'), effectOf('pods-replaced', 'web')];
const accepted = effectOf('data-deleted', 'cache', { fails: false, isAccepted: true, acceptWith: undefined });

export const THREE_ENVIRONMENTS = comparisonOf(
  { name: 'dev', effects: [accepted, ...common], shared },
  { name: 'staging', effects: [effectOf('old-configuration', 'api'), ...common], shared, notJudged },
  {
    name: 'prod',
    effects: [effectOf('data-deleted', 'db'), ...common],
    notJudged,
    assumptions: ['Unknown images start.'],
  },
);

/** It has `count` effects of each kind. */
export function crowded(count: number, kinds: readonly EffectKind[] = KINDS): Comparison {
  const effects = kinds.flatMap((kind) => Array.from({ length: count }, (_, index) => effectOf(kind, `web-${index}`)));
  return comparisonOf({ effects, notJudged });
}
