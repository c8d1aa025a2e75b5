// The one filter that keeps the values of Secrets out of our own messages, which end up in CI logs and screenshots.
// Its functions take objects of any kind. The Secrets among them have the values, and the names of the others are public.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { WhySource } from './question.ts';
import { secretTextsOf } from './secret-texts.ts';
import { type Diagnosed, withShownEvidence } from './diagnosis.ts';
import { UNREAD_VALUE } from '../../base/text/quoted-input.ts';

export const HIDDEN = '***';
/** Shorter values would match by chance. */
const MIN_CHARACTERS = 4;
/** Our sentences about logins have these words. A gap in one would garble them, and give the value away. */
const OWN_WORDS = ['password', 'database', 'user', 'root'];

/** Only for showing a line: the rules read the original. */
export function withoutSecretValues(line: string, subject: KubeObject, source: WhySource): string {
  return withoutValuesOf(source.secretsAround?.(subject) ?? source.list('secrets', subject.metadata.namespace), line);
}

/** A cause that was read from a line must not repeat the host, path or option that is hidden in that line. */
export function withoutSecretEvidence<T extends Diagnosed>(cause: T, line: string, subject: KubeObject, source: WhySource): T {
  const shown = withoutSecretValues(line, subject, source);
  if (shown === line) return cause;
  const isPublic = (name: string): boolean =>
    ['Service', 'Namespace'].some((kind) => source.application().around.named({ kind, name }).length > 0);
  return withShownEvidence(cause, (text) => (line.includes(text) && !shown.includes(text) && !isPublic(text) ? HIDDEN : text));
}

export function withoutValuesOf(objects: readonly KubeObject[], line: string): string {
  const images = objects.flatMap((each) => (each.kind === 'Pod' ? (each as Pod).spec.containers.map(({ image = '' }) => image) : []));
  return withoutHosts(objects, without(valuesIn(objects), line, images));
}

/** For a line that may have been cut with `…` in the middle of a value. */
export function withoutCutValuesOf(objects: readonly KubeObject[], line: string): string {
  const shown = withoutValuesOf(objects, line);
  if (!shown.endsWith('…')) return shown;
  const values = valuesIn(objects);
  for (let start = 0; start < shown.length - MIN_CHARACTERS; start++)
    if (values.some((value) => value.startsWith(shown.slice(start, -1)))) return shown.slice(0, start) + HIDDEN;
  return shown;
}

/** For the output of a container, which a sentence has in quotation marks. */
export function hidingSecrets(secrets: readonly KubeObject[]): <T extends { readonly text: string }>(item: T) => T {
  const values = valuesIn(secrets).filter(({ length }) => length >= MIN_CHARACTERS);
  return (item) => ({ ...item, text: hiddenInQuotation(values, item.text) });
}

/** For a whole message. The objects may be manifests that no server has checked. */
export function hidingValuesOf(objects: readonly KubeObject[]): (text: string) => string {
  // A user named like its database is in the report anyway, and a gap in that name would give the value away.
  const names = new Set(objects.flatMap(({ metadata: { name } }) => [name, ...name.split('-')]));
  const values = valuesIn(objects).filter((value) => !names.has(value));
  const outsideQuotation = values.filter((value) => !OWN_WORDS.some((word) => word.includes(value)));
  return (text) => without(outsideQuotation, hiddenInQuotation(values, text.replace(UNREAD_VALUE, HIDDEN)));
}

/** Whether a value is this host name, or has it as a part, as a URL does. `host` is in lower case. */
export function hasHost(objects: readonly KubeObject[], host: string): boolean {
  return valuesIn(objects).some((value) =>
    value
      .toLowerCase()
      .split(/[^\w.-]+/)
      .includes(host),
  );
}

function valuesIn(objects: readonly KubeObject[]): readonly string[] {
  return objects.flatMap((object) => secretTextsOf(object).values);
}

/** A gap in one of the `publicNames` would garble it, and give the value away. */
function without(values: readonly string[], text: string, publicNames: readonly string[] = []): string {
  return values
    .filter((value) => value.length >= MIN_CHARACTERS && text.includes(value))
    .sort((left, right) => right.length - left.length)
    .reduce((rest, value) => {
      const name = publicNames.find((each) => each !== value && each.includes(value) && rest.includes(each));
      return (name === undefined ? [rest] : rest.split(name)).map((part) => part.replaceAll(value, HIDDEN)).join(name);
    }, text);
}

/** The name of a Service is on every screen anyway. */
function withoutHosts(objects: readonly KubeObject[], text: string): string {
  const isService = (host: string): boolean =>
    objects.some(({ kind, metadata }) => kind === 'Service' && `${host}.`.startsWith(`${metadata.name}.`));
  const hosts = objects
    .flatMap((object) => secretTextsOf(object).hosts)
    .filter((host) => host.length >= MIN_CHARACTERS && !isService(host));
  if (hosts.length === 0) return text;
  // A resolver appends its search domains.
  return text.replace(/[\w.-]*\w/g, (word) => (hosts.some((host) => `${word.toLowerCase()}.`.startsWith(`${host}.`)) ? HIDDEN : word));
}

/** A short value counts only as a whole word. A long quotation may be cut in the middle of a value. */
function hiddenInQuotation(values: readonly string[], text: string): string {
  if (values.length === 0) return text;
  return text.replace(/(?<=\u201c).*(?=\u201d)/s, (quotation) =>
    without(values, quotation)
      .replace(/\w+/g, (word) => (values.includes(word) ? HIDDEN : word))
      .replace(/\S*\u2026\S*/g, '…'),
  );
}
