// Decides whether an observation confirms a mistake that the model has predicted.
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { type ObservedName, showsAs } from '../../../base/causes/catalogue.ts';
import { causeKey } from '../../../manifests/application/cause-key.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { mistakesReportedIn } from '../kubernetes-messages.ts';
import type { WhySource } from '../question.ts';

/** `lines`: what Kubernetes has reported. */
export function isShownAs({ name }: Mistake, cause: ObservedName = 'note', lines: readonly string[] = []): boolean {
  return showsAs(name, cause) || lines.flatMap(mistakesReportedIn).includes(name);
}

/**
 * Whether the symptom has shown at one probe, resource or mount, and the mistake is in another one.
 * `observed` is the field of the container that the symptom points to.
 */
export function isAtOtherField(mistake: Mistake, observed: Path, source: WhySource): boolean {
  // This mistake is in one mount, and makes another one fail.
  if (mistake.name === 'mount-blocks-token') return false;
  // All fields of a mount belong together.
  const field = observed[0] === 'volumeMounts' ? observed.slice(0, 2) : observed;
  if (field.length === 0 || familyOf(fieldInContainer(mistake)) !== familyOf(field)) return false;
  // Probes that repeat a mistake count as one, so any of them may stand for the failing one.
  const all = source.application().mistakesOf(mistake.object);
  const repeats = all.filter((each) => causeKey(each) === causeKey(mistake)).map(fieldInContainer);
  return !repeats.some((path) => field.every((step, index) => step === path[index]));
}

function fieldInContainer({ path }: Mistake): Path {
  const at = path.findIndex((step) => step === 'containers' || step === 'initContainers');
  return at < 0 ? [] : path.slice(at + 2);
}

function familyOf([first]: Path): string {
  return String(first).endsWith('Probe') ? 'probes' : String(first);
}

/** Whether an error has the faulty value as a whole word, or as the beginning of a path. */
export function isQuotedIn({ name, object, path, note }: Mistake, lines: readonly string[]): boolean {
  const written = valueAt(object, path);
  // A mount may only bring the file that names a wrong address. An error about that file is not about the address.
  const isOfCall = showsAs(name, 'call-fails') || name === 'policy-blocks-call';
  const values = [written, isOfCall ? undefined : valueAt(written, ['mountPath']), note?.wrong?.value]
    .filter((value) => typeof value === 'string' || typeof value === 'number')
    .map(String);
  const isWordOf = (line: string, value: string): boolean =>
    line
      .split(value)
      .some((after, at, parts) => at > 0 && !/^[\w-]/.test(after) && !/[\w-]$/.test(parts[at - 1] ?? ''));
  return values.some((value) => value.length > 1 && lines.some((line) => isWordOf(line, value)));
}

/** Whether the mistake stops the pod, whatever its program does. */
export function isCertain({ outcome, stopsPod }: Mistake): boolean {
  return outcome === 'fails' && stopsPod !== undefined;
}
