// Decides whether an observation confirms a mistake that the model has predicted.
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { causeKey } from '../../../manifests/application/cause-key.ts';
import type { MistakeName } from '../../../manifests/application/mistake-names.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { ObservedName } from '../cause-names.ts';
import { mistakesReportedIn } from '../kubernetes-messages.ts';
import type { WhySource } from '../question.ts';

/** The mistakes that show as each cause. Those about one of several names are left out, because only that name confirms them. */
const SHOWN_AS: Readonly<Partial<Record<ObservedName, readonly MistakeName[]>>> = {
  'access-denied': ['request-forbidden'],
  'call-fails': ['node-resolver', 'lookup-of-short-name', 'egress-blocks-dns'],
  'claim-unbound': ['missing-volume', 'claim-cannot-bind'],
  'container-completes': ['container-ends-at-once'],
  'deadline-exceeded': ['deadline-too-short'],
  'device-claim-invalid': ['missing-claim', 'missing-class'],
  'image-not-pulled': ['image-cannot-be-pulled', 'image-tag-withdrawn'],
  'option-unknown': ['flag-and-value-in-one-item'],
  'out-of-memory': ['memory-limit-too-small', 'wrong-unit'],
  'port-closed': ['port-not-listening', 'loopback-only'],
  'port-taken': ['port-taken'],
  'probe-mismatch': ['probe-misses-container', 'probe-wrong-protocol', 'probe-gives-up-early', 'variable-not-expanded'],
  'program-missing': ['command-not-in-image', 'command-in-one-string', 'flag-as-command'],
  'program-not-executable': ['script-not-executable', 'stray-line-end'],
  'route-rejected': ['route-not-accepted'],
  'runs-as-root': ['root-with-run-as-non-root'],
  'start-condition': ['image-start-fails', 'image-ignores-setting', 'image-rejects-clients'],
  'write-denied': ['write-to-read-only', 'volume-permission', 'command-needs-privilege', 'mount-blocks-token'],
};

/** `lines`: what Kubernetes has reported. */
export function isShownAs({ name }: Mistake, cause: ObservedName = 'note', lines: readonly string[] = []): boolean {
  return [...(SHOWN_AS[cause] ?? []), ...lines.flatMap(mistakesReportedIn)].includes(name);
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
export function isQuotedIn({ object, path, note }: Mistake, lines: readonly string[]): boolean {
  const written = valueAt(object, path);
  const values = [written, valueAt(written, ['mountPath']), note?.wrong?.value]
    .filter((value) => typeof value === 'string' || typeof value === 'number')
    .map(String);
  const isWordOf = (line: string, value: string): boolean =>
    line.split(value).some((after, at, parts) => at > 0 && !/^[\w-]/.test(after) && !/[\w-]$/.test(parts[at - 1] ?? ''));
  return values.some((value) => value.length > 1 && lines.some((line) => isWordOf(line, value)));
}
