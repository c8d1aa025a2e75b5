// Recognises the fields outside a Secret that may hold a login, so that a report names them without their values.
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';

/** The directives of nginx that pass a request on are no passwords. */
const NAME =
  /pass(?!(?<=(?:proxy|cgi|wsgi|grpc)_pass)\s)|pwd|pw\b|secret(?!Name|\w*Ref)|token|key(?!Ref|cloak)|credential|auth|salt|hook|dsn|license|checksum/i;
/** A URL with a login or a query, an encrypted value, a long random word, or a password as a short flag. */
const VALUE = /:\S*@(?!sha256)|\?.*=|ENC\[|\w{24}|(?:^|[\s"])-p/;
const MAX_WORD = 200;

export function looksPrivate(text: string): boolean {
  return NAME.test(text) || VALUE.test(text);
}

/**
 * By what stands around it: the manifest of a Secret among a chart's values, the name of its variable, or the flag
 * before it.
 */
export function isPrivateField(tree: unknown, path: Path): boolean {
  const isInSecret = path.some(
    (step, depth) => step === 'secrets' || valueAt(tree, [...path.slice(0, depth), 'kind']) === 'Secret',
  );
  const [parent, last] = [path.slice(0, -1), path.at(-1)];
  const variable = last === 'value' ? parent : path;
  const name = valueAt(tree, [...variable, 'value']) === undefined ? undefined : valueAt(tree, [...variable, 'name']);
  const flag = typeof last === 'number' && last > 0 ? valueAt(tree, [...parent, last - 1]) : undefined;
  return isInSecret || [name, flag].some((word) => typeof word === 'string' && looksPrivate(word.slice(0, MAX_WORD)));
}
