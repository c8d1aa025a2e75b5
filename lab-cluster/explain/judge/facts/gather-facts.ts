// Step 1 of a question: gathers what the object's status, its events and the cluster's records show, and what the
// simulation assumes.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { withDistinctKind } from '../../view-model/namesake.ts';
import { assumptionsOf } from '../assumptions.ts';
import type { Assumed } from '../records/containers.ts';
import { type Ask, type Finding, hasRecovered, isHarmless, type WhySource } from '../question.ts';
import { questions } from './registry.ts';

export interface GatheredFacts {
  readonly stored: KubeObject;
  /** The object as the rules see it. A custom kind that has the name of a built-in one gets its group as a suffix. */
  readonly object: KubeObject;
  /** Undefined if no rule has anything to report. */
  readonly observation: Finding | undefined;
  readonly assumptions: readonly Assumed[];
}

export function gatherFacts(stored: KubeObject, source: WhySource, ask: Ask): GatheredFacts {
  const object = withDistinctKind(stored);
  return { stored, object, observation: observe(object, source, ask), assumptions: assumptionsOf(stored, source) };
}

/**
 * The first problem that a rule reports. A state that is harmless or over counts only if no later rule finds a problem.
 */
export function observe(object: KubeObject, source: WhySource, ask: Ask): Finding | undefined {
  let minor: Finding | undefined;
  for (const { kinds, cause, answer } of questions) {
    if (kinds !== undefined && !kinds.includes(object.kind)) continue;
    const found = answer(object, source, ask);
    if (found === undefined) continue;
    if (!isHarmless(found) && !hasRecovered(found)) return { cause, ...found };
    minor ??= { cause, ...found };
  }
  return minor;
}
