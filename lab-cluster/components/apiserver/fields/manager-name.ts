// The name under which a client owns fields: the one in the request, or the beginning of its user agent.
// Models apiserver/pkg/endpoints/handlers/create.go managerOrUserAgent and ValidateFieldManager.
import { invalid, tooLong, type FieldError } from '../../../api/shared/errors/field-errors.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';

/** In bytes. */
const NAME_LIMIT = 128;
const UNKNOWN = 'unknown';

/** Caches the names of user agents, because a few clients send nearly all writes. */
const fromAgents = new Map<string, string>();
const CACHE_LIMIT = 1024;
const CACHED_LENGTH = 512;

export function managerName(fieldManager: string, userAgent: unknown): string {
  if (fieldManager !== '') return fieldManager;
  if (typeof userAgent !== 'string') return UNKNOWN;
  let name = fromAgents.get(userAgent);
  if (name === undefined) {
    name = fromAgent(userAgent);
    if (userAgent.length > CACHED_LENGTH) return name;
    if (fromAgents.size >= CACHE_LIMIT) fromAgents.clear();
    fromAgents.set(userAgent, name);
  }
  return name;
}

function fromAgent(userAgent: string): string {
  let name = '';
  let bytes = 0;
  for (const character of userAgent.split('/')[0] ?? '') {
    if (!isPrintable(character)) continue;
    bytes += utf8Bytes(character).length;
    if (bytes > NAME_LIMIT) break;
    name += character;
  }
  return name === '' ? UNKNOWN : name;
}

export function checkManagerName(name: string): readonly FieldError[] {
  if (name === '') return [];
  const errors: FieldError[] = utf8Bytes(name).length > NAME_LIMIT ? [tooLong('fieldManager', NAME_LIMIT)] : [];
  let position = 0;
  for (const character of name) {
    if (!isPrintable(character)) {
      const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
      errors.push(invalid('fieldManager', name, `invalid character U+${code} (at position ${position})`));
    }
    position += utf8Bytes(character).length;
  }
  return errors;
}

/** Nearly all names are ASCII, and V8 needs several milliseconds to compile the pattern. */
function isPrintable(character: string): boolean {
  return (character >= ' ' && character <= '~') || /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u.test(character);
}
