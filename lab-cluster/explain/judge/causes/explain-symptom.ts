// Goes from a symptom to its cause: the mistake of the model that explains it, or else what the error message says
// about the manifest.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { containerOf, nearbyMistakes, ownMistakes } from '../mistakes.ts';
import type { Ask, Facts, Finding, Symptom, WhySource } from '../question.ts';
import { examinedCauses } from '../wording/examined.ts';
import { isAtOtherField, isCertain, isQuotedIn, isShownAs } from './confirmed-mistakes.ts';
import type { Explanation, Reading } from './failure.ts';
import { causeInErrors } from './read-errors.ts';

const OF_PROGRAM =
  /^(?:command|args|env|envFrom|image|volumeMounts|volumes|securityContext|ports|workingDir|lifecycle|dnsPolicy|hostNetwork|replicas)$/;

/** The fields of a workload whose mistakes can lead to each symptom. */
const FIELDS: Readonly<Partial<Record<Symptom['kind'], RegExp>>> = {
  pull: /^image(?:PullPolicy|PullSecrets)?$/,
  config: /^(?:env|envFrom|securityContext)$/,
  crash: OF_PROGRAM,
  waiting: OF_PROGRAM,
  memory: /^(?:resources|env|args|command)$/,
  probe: /Probe$/,
  mount: /^(?:volumes|volumeMounts|strategy|replicas)$/,
  refused: /^(?:resources|serviceAccountName|securityContext|strategy|replicas|priorityClassName|runtimeClassName)$/,
  forbidden: /^(?:serviceAccountName|automountServiceAccountToken)$/,
};

/** The other objects whose mistakes can lead to it. */
const KINDS: Readonly<Partial<Record<Symptom['kind'], readonly string[]>>> = {
  pull: ['Secret'],
  crash: ['ConfigMap', 'Secret', 'NetworkPolicy'],
  waiting: ['ConfigMap', 'Secret', 'NetworkPolicy'],
  probe: ['ConfigMap', 'Secret'],
  refused: ['ResourceQuota', 'LimitRange'],
};

/** Undefined if neither the messages nor the model say more than the observation does. */
export function explainSymptom(
  observation: Finding,
  object: KubeObject,
  source: WhySource,
  ask: Ask,
): Explanation | undefined {
  const { symptom } = observation;
  if (symptom === undefined || symptom.kind === 'silent' || observation.type === 'long-recovered') return undefined;
  const reading = object.kind === 'Pod' ? causeInErrors(object as Pod, symptom, source, ask) : undefined;
  const candidates = candidateMistakes(observation, symptom, reading, object, source);
  const mistake = confirmedAmong(candidates, observation, symptom, reading);
  if (mistake === undefined) return reading && { facts: factsOf(reading, observation), reason: reading };
  // The warning about the same two lines proves no more than the placeholder does.
  if (reading?.disagreement !== undefined && !isCertain(mistake))
    return { facts: { ...factsOf(reading, observation), mistake }, reason: reading };
  const facts = { mistake, ...(isOfThisPod(reading) && reading?.cause && { cause: reading.cause }) };
  return { facts, reason: examinedCauses.mistake({ mistake, object }) };
}

function factsOf(
  { cause, field = [], mistake, disagreement, behind, isAssumed }: Reading,
  observation: Finding,
): Facts {
  return {
    ...(cause && { cause }),
    field: observation.field ?? field,
    mistake,
    disagreement,
    behind,
    ...(isAssumed && { isAssumed }),
  };
}

/** The mistakes of the model that can lead to this symptom, at the field where it has shown. */
function candidateMistakes(
  observation: Finding,
  symptom: Symptom,
  reading: Reading | undefined,
  object: KubeObject,
  source: WhySource,
): readonly Mistake[] {
  // The other mistakes of a program that ended on a gap of the simulation are only remarks.
  if (reading?.endsAtLimit === true) return [];
  const field = reading?.field ?? observation.field ?? [];
  const known = [...ownMistakes(object, source), ...nearbyMistakes(object, source)];
  return known.filter((mistake) => fits(mistake, symptom) && !isAtOtherField(mistake, field, source));
}

/**
 * A mistake counts if the error quotes its value or is the one that it predicts, or else if it stops the pod in any
 * case.
 */
function confirmedAmong(
  candidates: readonly Mistake[],
  observation: Finding,
  { lines = [], suspects }: Symptom,
  reading: Reading | undefined,
): Mistake | undefined {
  const quoted = candidates
    .filter((mistake) => isQuotedIn(mistake, reading?.line === undefined ? lines : [reading.line]))
    .filter((mistake) => reading?.cause !== 'not-simulated' || isCertain(mistake));
  const isPredicted = (mistake: Mistake): boolean =>
    suspects !== undefined || isShownAs(mistake, reading?.cause ?? observation.cause, lines);
  const shown = [...quoted, ...(isOfThisPod(reading) ? candidates.filter(isPredicted) : [])];
  const isUnexplained = reading === undefined || reading.isAssumed === true;
  return shown.find(isCertain) ?? shown[0] ?? (isUnexplained ? candidates.find(isCertain) : undefined);
}

/** False if the error comes from a gap of the simulation, or from a Service that the pod calls. */
function isOfThisPod(reading: Reading | undefined): boolean {
  return reading?.isAssumed !== true && reading?.behind === undefined;
}

function fits(mistake: Mistake, { kind, container, suspects }: Symptom): boolean {
  if (suspects !== undefined)
    return suspects.some(({ name, field }) => name === mistake.name && mistake.path.includes(field));
  // Such a program runs well.
  if (mistake.name === 'data-outside-volume') return false;
  // A container that has run had its ConfigMaps and Secrets, even if they are gone now.
  if (kind === 'crash' && (mistake.name === 'missing-config-map' || mistake.name === 'missing-secret')) return false;
  if (workloadOf(mistake.object) === undefined) return KINDS[kind]?.includes(mistake.object.kind) === true;
  const own = containerOf(mistake);
  return (own === undefined || container === undefined || own === container) && isInFieldOf(kind, mistake);
}

function isInFieldOf(kind: Symptom['kind'], mistake: Mistake): boolean {
  const steps = mistake.path.filter((step) => typeof step === 'string');
  // A probe has a command, too.
  if (steps.some((step) => step.endsWith('Probe'))) return kind === 'probe';
  // A program that cannot call its server may never become ready.
  if (kind === 'probe' && mistake.outcome === 'fails' && isShownAs(mistake, 'call-fails')) return true;
  const isWholeContainer = typeof mistake.path.at(-1) === 'number' && steps.at(-1)?.endsWith('ontainers') === true;
  return (
    steps.some((step) => FIELDS[kind]?.test(step)) || (isWholeContainer && (kind === 'crash' || kind === 'refused'))
  );
}
