// The decisions of an operator that an image file describes.
import { decisionType, defineDecision } from '../../base/sim/decision.ts';
import type { NamedObject } from '../client/pass-decisions.ts';

const PAST = {
  create: 'created',
  apply: 'applied',
  update: 'updated',
  patch: 'patched',
  delete: 'deleted',
  status: 'set the status of',
} as const;

export interface OperatorChange extends NamedObject {
  readonly verb: keyof typeof PAST;
  readonly kind: string;
}

export function operatorChangeText({ verb, kind, name }: OperatorChange): string {
  return `${PAST[verb]} ${kind} ${name}`;
}

export const operatorPaused = decisionType<number>('operator.pause', 'waits', (passes) => ({
  saw: `the last ${passes} passes all changed something`,
  decided: 'pause, because the rule may be in a loop',
}));

/** `kind` is undefined for a rule that runs at the start. */
export const operatorPass = defineDecision<{
  kind: string | undefined;
  key: string;
  changes: readonly OperatorChange[];
  isComplete: boolean;
}>({
  name: 'operator.pass',
  weight: ({ changes }) => (changes[0]?.verb === 'status' ? 'report' : 'stage'),
  outcome: ({ changes, isComplete }) => (changes.length > 0 ? 'acted' : isComplete ? 'unchanged' : 'waits'),
  words: ({ kind, key, changes, isComplete }) => ({
    saw: kind === undefined ? 'its container has started' : `${kind} ${key}`,
    ...(changes.length > 0 && { did: `${changes.map(operatorChangeText).join(', ')} (simulated)` }),
    ...(isComplete && { decided: changes.length === 0 ? 'nothing to change' : 'follow the rules of its image file' }),
  }),
});
