// Turns the facts that the questions have collected into the cause of an answer, and finds the field that it points to.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { usualOriginOf } from '../../base/causes/catalogue.ts';
import type { CauseOrigin } from '../../base/causes/entry.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { type Cause, mistakeIdentityOf, objectIdentityOf } from './cause.ts';
import { checkedFields } from './checked-fields.ts';
import { shownStartFailure, withoutSecretValues } from './hidden-secrets.ts';
import type { Facts, Symptom, WhySource } from './question.ts';
import type { Why } from './why-types.ts';

export function causeOfFinding(facts: Facts, asked: KubeObject, source: WhySource): Cause {
  const {
    cause: name = 'note',
    subject = asked,
    symptom,
    container = symptom?.container,
    field = [],
    mistake,
    behind,
  } = facts;
  return {
    name,
    origin: provenOrigin(facts) ?? usualOriginOf(name),
    object: objectIdentityOf(subject),
    container,
    field,
    evidence: symptom === undefined ? [] : shownLines(symptom, subject, source),
    checked: checkedFields(facts, subject, source),
    mistake: mistake && mistakeIdentityOf(mistake),
    ...(facts.effect && { effect: facts.effect }),
    ...(facts.disagreement && { disagreement: facts.disagreement }),
    behind: behind && causeOfFinding(behind, asked, source),
  };
}

function shownLines(
  { kind, container, lines = [] }: Symptom,
  subject: KubeObject,
  source: WhySource,
): readonly string[] {
  if (container === undefined) return lines;
  return lines.map((line) => (kind === 'config' ? shownStartFailure : withoutSecretValues)(line, subject, source));
}

function provenOrigin({ isAssumed, mistake, disagreement }: Facts): CauseOrigin | undefined {
  if (isAssumed === true || disagreement !== undefined) return 'gap';
  return mistake && (mistake.isOfCluster === true ? 'cluster' : 'manifest');
}

function faultyFieldOf(object: KubeObject, cause: Cause): Path | undefined {
  const workload = workloadOf(object);
  if (workload === undefined) return undefined;
  if (cause.container === undefined)
    return cause.field.length === 0 ? undefined : [...workload.path, 'spec', ...cause.field];
  const placed = workload.containers.find(({ container }) => container.name === cause.container);
  if (placed === undefined) return undefined;
  const hasEnded =
    cause.field.length === 0 && (cause.name === 'container-crashes' || cause.name === 'container-completes');
  const line = (['command', 'args'] as const).filter((field) => placed.container[field] !== undefined).slice(0, 1);
  return [...placed.path, ...(hasEnded ? line : cause.field)];
}

/** The cause, and where the user has written what it points to. */
export function located(facts: Facts, asked: KubeObject, source: WhySource): Required<Pick<Why, 'cause' | 'place'>> {
  const cause = causeOfFinding(facts, asked, source);
  if (cause.disagreement !== undefined) return { cause, place: cause.disagreement.asking };
  if (cause.mistake !== undefined) return { cause, place: { object: cause.mistake.object, path: cause.mistake.path } };
  const owner = source.application().around.topOwner(facts.subject ?? asked);
  return { cause, place: { object: objectIdentityOf(owner), path: faultyFieldOf(owner, cause) ?? [] } };
}
