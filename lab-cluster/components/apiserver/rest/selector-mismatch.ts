// Names both sides when a workload is refused because its selector does not match the labels of its template. The
// message for clients is that of Kubernetes, which names only the labels. They are for the trace.
import type { Status } from '../../../api/shared/errors/status.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { LabelMismatch } from '../decisions.ts';

const TEMPLATE_LABELS = 'spec.template.metadata.labels';

/** `body` is that of the request. */
export function selectorMismatch(body: unknown, { details }: Status): LabelMismatch | undefined {
  if (details?.causes?.some(({ field }) => field === TEMPLATE_LABELS) !== true) return undefined;
  const object = parsed(body);
  const selector = fieldOf(object, ['spec', 'selector']);
  // A ReplicationController has the labels directly in its selector.
  const wanted = fieldOf(selector, ['matchLabels']) ?? selector;
  const labels = fieldOf(object, TEMPLATE_LABELS.split('.'));
  if (!isPlainObject(wanted)) return undefined;
  const different = Object.entries(wanted).find(([key, value]) => fieldOf(labels, [key]) !== value);
  if (different === undefined) return undefined;
  const [key, value] = different;
  const label = fieldOf(labels, [key]);
  return { key, wanted: String(value), found: typeof label === 'string' ? label : undefined };
}

function parsed(body: unknown): unknown {
  if (typeof body !== 'string') return body;
  try {
    return JSON.parse(body) as unknown;
  } catch {
    return undefined;
  }
}

function fieldOf(value: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (inside, name) => (isPlainObject(inside) && Object.hasOwn(inside, name) ? inside[name] : undefined),
    value,
  );
}
