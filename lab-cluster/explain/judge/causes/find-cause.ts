// Goes from a symptom to its cause: the mistake of the model that explains it, or else what the error message says about the manifest.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { containerOf, nearbyMistakes, ownMistakes } from '../mistakes.ts';
import type { Ask, Finding, Symptom, WhySource } from '../question.ts';
import { examinedCauses } from '../wording/examined.ts';
import { isAtOtherField, isQuotedIn, isShownAs } from './confirmed-mistakes.ts';
import type { Reading } from './failure.ts';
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

export function withCause(finding: Finding, object: KubeObject, source: WhySource, ask: Ask): Finding {
  const { symptom } = finding;
  if (symptom === undefined || finding.isExamined === true) return finding;
  const { lines = [] } = symptom;
  const read = object.kind === 'Pod' ? causeInErrors(object as Pod, symptom, source, ask) : undefined;
  // The other mistakes of a program that ended on a gap of the simulation are only remarks.
  const known = read?.endsAtLimit === true ? [] : [...ownMistakes(object, source), ...nearbyMistakes(object, source)];
  const field = read?.field ?? finding.field ?? [];
  const fitting = known.filter((mistake) => fits(mistake, symptom) && !isAtOtherField(mistake, field, source));
  const isCertain = (mistake: Mistake): boolean => mistake.outcome === 'fails' && mistake.stopsPod !== undefined;
  const quoted = fitting.filter((mistake) => isQuotedIn(mistake, read?.line === undefined ? lines : [read.line]));
  const isOwn = read?.isAssumed !== true && read?.behind === undefined;
  const isConfirmed = (mistake: Mistake): boolean =>
    symptom.suspects !== undefined || isShownAs(mistake, read?.cause ?? finding.cause, lines);
  const alike = isOwn ? fitting.filter(isConfirmed) : [];
  const shown = [...quoted.filter((mistake) => read?.cause !== 'not-simulated' || isCertain(mistake)), ...alike];
  const sure = shown.find(isCertain) ?? shown[0];
  const certain = read === undefined || read.isAssumed === true ? fitting.find(isCertain) : undefined;
  const mistake = sure ?? certain ?? (read === undefined && finding.hasCause !== true ? fitting.find(mayExplain) : undefined);
  const cause: Reading | undefined = mistake === undefined ? read : examinedCauses.mistake({ mistake, object });
  if (cause === undefined) return { ...finding, isExamined: true };
  const isGuess = mistake !== undefined && sure === undefined && certain === undefined;
  // The message about a missing object or a LimitRange adds nothing to the mistake.
  const isRepeated =
    symptom.kind === 'config' || symptom.kind === 'mount' || mistake?.name === 'missing-claim' || mistake?.name === 'limit-range-violated';
  return {
    ...finding,
    ...(read?.cause && (mistake === undefined || isOwn) && { cause: read.cause }),
    field: finding.field ?? cause.field ?? [],
    mistake: mistake ?? cause.mistake,
    behind: cause.behind,
    ...examinedCauses.explained({ finding, cause, isGuess, isRepeated }),
    isExamined: true,
    ...(cause.isAssumed === true && { isAssumed: true }),
  };
}

function mayExplain(mistake: Mistake): boolean {
  return mistake.outcome !== 'can-hang';
}

function fits(mistake: Mistake, { kind, container, suspects }: Symptom): boolean {
  if (suspects !== undefined) return suspects.some(({ name, field }) => name === mistake.name && mistake.path.includes(field));
  // Such a program runs well.
  if (mistake.name === 'data-outside-volume') return false;
  // A container that has run had its ConfigMaps and Secrets, even if they are gone now.
  if (kind === 'crash' && (mistake.name === 'missing-config-map' || mistake.name === 'missing-secret')) return false;
  if (workloadOf(mistake.object) === undefined) return KINDS[kind]?.includes(mistake.object.kind) === true;
  const own = containerOf(mistake);
  if (own !== undefined && container !== undefined && own !== container) return false;
  const steps = mistake.path.filter((step) => typeof step === 'string');
  // A probe has a command, too.
  if (steps.some((step) => step.endsWith('Probe'))) return kind === 'probe';
  // A program that cannot call its server may never become ready.
  if (kind === 'probe' && mistake.outcome === 'fails' && isShownAs(mistake, 'call-fails')) return true;
  const isOfContainer = own !== undefined && typeof mistake.path.at(-1) === 'number' && steps.at(-1)?.endsWith('ontainers') === true;
  return steps.some((step) => FIELDS[kind]?.test(step)) || (isOfContainer && (kind === 'crash' || kind === 'refused'));
}
