// Hides the values of Secrets in text that kubelab has not written: what a container printed, or what the kubelet says
// about it. Any value counts there, however short or ordinary. Never pass one of our own sentences: a gap would garble
// it, and give the value away.
import type { KubeEvent } from '../../api/core/event/types.ts';
import { allContainers } from '../../api/core/pod/spec/used-features.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { PlaceholderPorts } from '../../components/node/runtime/gap-types.ts';
import { type Diagnosed, withShownEvidence } from './diagnosis.ts';
import { missingConfigIn, reports } from './kubernetes-messages.ts';
import type { WhySource } from './question.ts';
import { secretTextsOf } from './secret-texts.ts';
import { replaceSpans, spansOf, withWholeWords } from './value-spans.ts';

export const HIDDEN = '***';

/** Kubernetes words these events from the fields of objects alone. */
const EVENTS_WITHOUT_OUTPUT: ReadonlySet<string | undefined> = new Set([
  'BackOff',
  'BackoffLimitExceeded',
  'Evicted',
  'FailedAttachVolume',
  'FailedCreate',
  'FailedMount',
  'FailedScheduling',
]);
/** The parts of a cause's evidence that its rule has cut out of a program's line. */
const READ_FROM_LINE: readonly string[] = ['file', 'path', 'port', 'program'];
const FREE_TEXT_FIELDS: ReadonlySet<unknown> = new Set([
  'annotations',
  'args',
  'command',
  'data',
  'env',
  'httpHeaders',
]);

/** Only for showing a line: the rules read the original. */
export function withoutSecretValues(line: string, subject: KubeObject, source: WhySource): string {
  return withoutValuesOf(secretsNear(subject, source), line);
}

/** A container can also get a value from a neighbour or from the API server, so all Secrets of its namespace count. */
export function secretsNear(subject: KubeObject, source: WhySource): readonly KubeObject[] {
  return source.secretsAround?.(subject) ?? source.list('secrets', subject.metadata.namespace);
}

export function shownEventMessage({ reason, message = '' }: KubeEvent, subject: KubeObject, source: WhySource): string {
  if (EVENTS_WITHOUT_OUTPUT.has(reason)) return message;
  return reason === 'Failed'
    ? shownStartFailure(message, subject, source)
    : withoutSecretValues(message, subject, source);
}

/**
 * For the kubelet's reason why it cannot create a container. It expands no variable until it has the image and all
 * Secrets.
 */
export function shownStartFailure(message: string, subject: KubeObject, source: WhySource): string {
  const isBeforeExpansion = reports(message, 'pull-failed') || missingConfigIn(message) !== undefined;
  return isBeforeExpansion ? message : withoutSecretValues(message, subject, source);
}

/** A cause that was read from a line must not repeat the path, port or program that is hidden in that line. */
export function withoutSecretEvidence<T extends Diagnosed>(
  cause: T,
  line: string,
  subject: KubeObject,
  source: WhySource,
): T {
  const shown = withoutSecretValues(line, subject, source);
  if (shown === line) return cause;
  return withShownEvidence(cause, READ_FROM_LINE, (text) => {
    const own = withoutSecretValues(text, subject, source);
    // The text may be only a part of a value.
    return shown.includes(own) ? own : HIDDEN;
  });
}

/**
 * Whether a field of a manifest repeats the value of a Secret. An image, a port or a name that happens to equal one
 * does not.
 */
export function repeatsValueOf(objects: readonly KubeObject[], path: Path, value: unknown): boolean {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).some(([name, child]) => repeatsValueOf(objects, [...path, name], child));
  return isFreeText(path) && hasValueOf(objects, value);
}

/** Whether any text or number in `data` contains the value of a Secret. */
export function hasValueOf(objects: readonly KubeObject[], data: unknown): boolean {
  if (typeof data === 'object' && data !== null) return Object.values(data).some((child) => hasValueOf(objects, child));
  const text = typeof data === 'string' ? data : (JSON.stringify(data) ?? '');
  return withoutValuesOf(objects, text) !== text;
}

/**
 * Such a field takes any text, so a user may have pasted a value into it. Kubernetes defines what the other fields
 * mean.
 */
export function isFreeText(path: Path): boolean {
  const isName = path.includes('valueFrom') || (path.at(-1) === 'name' && path.at(-3) === 'env');
  return !isName && path.some((step) => FREE_TEXT_FIELDS.has(step));
}

/** The Secrets among `objects` have the values. The name, images and mount paths of a pod among them stay whole. */
export function withoutValuesOf(objects: readonly KubeObject[], line: string): string {
  const found = [...hiddenInOutput(objects).flatMap((value) => spansOf(value, line)), ...hostSpans(objects, line)];
  if (found.length === 0) return line;
  const names = objects.flatMap(publicNamesOf).flatMap((name) => spansOf(name, line));
  const isPartOfName = ({ start, end }: (typeof found)[number]): boolean =>
    names.some((name) => name.start <= start && end <= name.end && end - start < name.end - name.start);
  const hidden = found.filter((span) => !isPartOfName(span)).map((span) => withWholeWords(span, line));
  return replaceSpans(line, hidden, HIDDEN);
}

/** For a line that may have been cut with `…` in the middle of a value. */
export function withoutCutValuesOf(objects: readonly KubeObject[], line: string): string {
  if (!line.endsWith('…')) return withoutValuesOf(objects, line);
  const values = hiddenInOutput(objects);
  const cut = [...line.slice(0, -1).matchAll(/\w+|\S/g)].find(({ index }) =>
    values.some((value) => value.startsWith(line.slice(index, -1))),
  );
  return cut === undefined
    ? withoutValuesOf(objects, line)
    : withoutValuesOf(objects, line.slice(0, cut.index)) + HIDDEN;
}

/** Whether a value is this host name, port or user, or has it as a part, as a URL does. */
export function hasPart(objects: readonly KubeObject[], part: string): boolean {
  return valuesIn(objects).some((value) =>
    value
      .toLowerCase()
      .split(/[^\w.-]+/)
      .includes(part.toLowerCase()),
  );
}

/** The ports of a placeholder that a report may name. A variable can take one from a Secret. */
export function shownPorts(
  { ports, source: evidence }: PlaceholderPorts,
  pod: Pod,
  source: WhySource,
): readonly number[] {
  if (evidence !== 'settings' && evidence !== 'dockerfile') return ports;
  const names = allContainers(pod.spec).flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
    ...envFrom.map(({ secretRef }) => secretRef?.name),
  ]);
  const values = valuesIn(secretsNear(pod, source).filter(({ metadata }) => names.includes(metadata.name)));
  return ports.filter((port) => !values.some((value) => value.replace(/^(?:0\.0\.0\.0)?:/, '') === String(port)));
}

export function valuesIn(objects: readonly KubeObject[]): readonly string[] {
  return objects.flatMap((object) => secretTextsOf(object).values);
}

function hiddenInOutput(objects: readonly KubeObject[]): readonly string[] {
  return [...valuesIn(objects), ...objects.flatMap((object) => secretTextsOf(object).paths)];
}

function publicNamesOf(object: KubeObject): readonly string[] {
  if (object.kind !== 'Pod') return [];
  const { metadata, spec } = object as Pod;
  const ofContainers = allContainers(spec).flatMap(({ image, volumeMounts = [] }) => [
    image,
    ...volumeMounts.map((each) => each.mountPath),
  ]);
  return [metadata.name, ...ofContainers].filter((name) => name !== undefined && name !== '') as string[];
}

/** A resolver ignores case, and appends its search domains. */
function hostSpans(objects: readonly KubeObject[], line: string): ReturnType<typeof spansOf> {
  const hosts = objects.flatMap((object) => secretTextsOf(object).hosts);
  if (hosts.length === 0) return [];
  return [...line.matchAll(/[\w.-]+/g)].flatMap(({ 0: word, index }) => {
    const name = word.replace(/\.$/, '');
    return hosts.some((host) => `${name.toLowerCase()}.`.startsWith(`${host}.`))
      ? { start: index, end: index + name.length }
      : [];
  });
}
