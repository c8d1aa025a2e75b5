// Replaces the contents of Secrets, and tokens, before they reach the audit log. Upstream logs them. Keys, metadata and
// all other fields stay.
import { encodeBase64, bytesOfBase64, isBase64 } from '../../../base/text/base64.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import { LAST_APPLIED } from '../fields/last-applied.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { withoutSecrets } from './secrets-in-text.ts';

/** Valid base64, so that a redacted Secret is still a valid one. */
export const REDACTED = 'REDACTED';

export type KindWithSecrets = 'Secret' | 'TokenRequest' | 'TokenReview';

type Json = Readonly<Record<string, unknown>>;
type Hidden = Set<string>;

/** Fields of a Secret that are not secret. All others are redacted, even misspelt fields of a patch. */
const OPEN_FIELDS = new Set(['apiVersion', 'kind', 'type', 'immutable']);
const OPEN_METADATA = new Set([
  'name',
  'generateName',
  'namespace',
  'finalizers',
  'ownerReferences',
  'resourceVersion',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'generation',
  'managedFields',
  'selfLink',
]);
/** Shorter values can occur in other texts by chance. */
const MIN_SECRET_LENGTH = 4;
/** Longer values are not also searched for in their encoded and decoded base64 forms. */
const MAX_VARIANT = 64 * 1024;

/** Redacts one event. It remembers the redacted values, to find them in messages too. */
export class Redaction {
  readonly #kind: KindWithSecrets;
  readonly #hidden: Hidden = new Set();

  constructor(kind: KindWithSecrets) {
    this.#kind = kind;
  }

  /** Remembers the secrets in a value. */
  learn(value: unknown): void {
    if (this.#kind === 'Secret') hideSecret(value, this.#hidden);
    else if (this.#kind === 'TokenReview' && isPlainObject(value) && isPlainObject(value['spec']))
      remember(this.#hidden, value['spec']['token']);
  }

  /** Redacts an object, a patch, a list or a Table. */
  object(value: unknown): unknown {
    if (this.#kind === 'TokenRequest') return withoutField(value, 'status', 'token');
    if (this.#kind === 'TokenReview') return withoutField(value, 'spec', 'token');
    return secretsIn(value, this.#hidden);
  }

  sentence(text: string): string {
    return withoutSecrets(text, this.#hidden, REDACTED);
  }

  /** Redacts an error, which may quote secrets. */
  status({ message, details, ...rest }: Status): Status {
    const redact = (part: unknown): unknown => {
      if (typeof part === 'string') return this.sentence(part);
      if (Array.isArray(part)) return part.map(redact);
      return isPlainObject(part) ? mapFields(part, redact) : part;
    };
    return {
      ...rest,
      ...(message === undefined ? {} : { message: this.sentence(message) }),
      ...(details === undefined ? {} : { details: redact(details) as NonNullable<Status['details']> }),
    };
  }
}

function secretsIn(value: unknown, known: Hidden): unknown {
  if (isPlainObject(value)) {
    const { items, rows } = value;
    // Each item is searched only for its own secrets.
    if (Array.isArray(items)) return { ...value, items: items.map((item) => hideAll(item, new Set())) };
    if (value['kind'] === 'Table' && Array.isArray(rows)) return { ...value, rows: rows.map(hideRow) };
  }
  return hideAll(value, known);
}

function hideRow(row: unknown): unknown {
  return isPlainObject(row) ? { ...row, object: hideAll(row['object'], new Set()) } : row;
}

/** Redacts twice, because labels and annotations can contain a secret that the first pass finds only after them. */
function hideAll(value: unknown, hidden: Hidden): unknown {
  hideSecret(value, hidden);
  return hideSecret(value, hidden);
}

function hideSecret(value: unknown, hidden: Hidden): unknown {
  if (Array.isArray(value)) return value.map((operation) => hideOperation(operation, hidden));
  if (!isPlainObject(value)) return hideValues(value, hidden);
  return mapFields(value, (part, field) => {
    if (field === 'metadata') return hideMetadata(part, hidden);
    return OPEN_FIELDS.has(field) && typeof part !== 'object' ? part : hideValues(part, hidden);
  });
}

function hideMetadata(metadata: unknown, hidden: Hidden): unknown {
  if (!isPlainObject(metadata)) return hideValues(metadata, hidden);
  return mapFields(metadata, (part, field) => {
    if (field === 'annotations' || field === 'labels') return hideCopies(part, hidden);
    return OPEN_METADATA.has(field) ? part : hideValues(part, hidden);
  });
}

/** Redacts annotations and labels that contain a copy of a secret. */
function hideCopies(entries: unknown, hidden: Hidden): unknown {
  if (!isPlainObject(entries)) return hideValues(entries, hidden);
  return mapFields(entries, (text, name) => {
    if (name === LAST_APPLIED) return hideApplied(text, hidden);
    return typeof text === 'string' &&
      [...hidden].some((secret) => secret.length >= MIN_SECRET_LENGTH && text.includes(secret))
      ? REDACTED
      : text;
  });
}

/** Redacts the annotation of `kubectl apply`, which contains the whole object as a text. */
function hideApplied(text: unknown, hidden: Hidden): unknown {
  if (typeof text === 'string') {
    try {
      hideSecret(JSON.parse(text), hidden);
    } catch {
      // The text is not an object, so all of it may be secret.
    }
  }
  return hideValues(text, hidden);
}

/** Redacts an operation of a JSON patch. The path decides whether its value is secret. */
function hideOperation(operation: unknown, hidden: Hidden): unknown {
  if (!isPlainObject(operation)) return hideValues(operation, hidden);
  const { path } = operation;
  return mapFields(operation, (part, field) => {
    if (field === 'op' || field === 'path' || field === 'from')
      return typeof part === 'string' ? part : hideValues(part, hidden);
    return field === 'value' && typeof path === 'string' ? hideAt(path, part, hidden) : hideValues(part, hidden);
  });
}

function hideAt(path: string, value: unknown, hidden: Hidden): unknown {
  const places = path
    .split('/')
    .slice(1)
    .map((place) => place.replaceAll('~1', '/').replaceAll('~0', '~'));
  const whole = places.reduceRight<unknown>((inner, place) => ({ [place]: inner }), value);
  return places.reduce<unknown>(
    (outer, place) => (isPlainObject(outer) ? outer[place] : outer),
    hideSecret(whole, hidden),
  );
}

/** Redacts all values. Keys stay, and so do null and empty values, because they delete fields in a patch. */
function hideValues(value: unknown, hidden: Hidden): unknown {
  if (value === null || value === undefined || value === '') return value;
  if (Array.isArray(value)) return value.map((part) => hideValues(part, hidden));
  if (isPlainObject(value)) return mapFields(value, (part) => hideValues(part, hidden));
  remember(hidden, value);
  return REDACTED;
}

/** Remembers a secret, and its encoded and decoded base64 forms. */
function remember(hidden: Hidden, value: unknown): void {
  if (typeof value === 'object' || value === undefined) return;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (hidden.has(text)) return;
  hidden.add(text);
  if (text.length > MAX_VARIANT) return;
  hidden.add(encodeBase64(text));
  if (text !== '' && isBase64(text)) hidden.add(decodeUtf8(new Uint8Array(bytesOfBase64(text))));
}

/** Redacts a field without reading it, because reading a token signs it. */
function withoutField(object: unknown, part: string, field: string): unknown {
  const inner = isPlainObject(object) ? object[part] : undefined;
  if (!isPlainObject(inner) || !Object.hasOwn(inner, field)) return object;
  const entries = Object.keys(inner).map((name) => [name, name === field ? REDACTED : inner[name]] as const);
  return { ...(object as Json), [part]: Object.fromEntries(entries) };
}

function mapFields(object: Json, change: (part: unknown, field: string) => unknown): Json {
  return Object.fromEntries(Object.keys(object).map((field) => [field, change(object[field], field)]));
}
