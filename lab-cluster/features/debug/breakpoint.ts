// Reads the text of a breakpoint, and tests whether a write hits it. docs/use/time.md describes the texts.
import type { Catalog } from '../../api/catalog.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { type FieldPattern, readFieldPattern, valuesAt, valueText } from '../../api/shared/object/field-pattern.ts';
import { fieldsAt } from '../../api/shared/schema/schema-lookup.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { parseObject } from '../../explain/view-model/titles.ts';
import { componentNames, isWriter, type Write } from './write.ts';

export type Breakpoint = (write: Write) => boolean;

type ObjectTest = (plural: string, namespace: string, name: string) => boolean;

const FORMS = '"event REASON [OBJECT]", "change OBJECT [FIELD [= VALUE]]" or "write COMPONENT"';

class InvalidText extends Error {}

/** Returns the breakpoint, or a sentence that says what is wrong with the text. */
export function readBreakpoint(text: string, cluster: Cluster): Breakpoint | string {
  try {
    return breakpointOf(text, cluster);
  } catch (error) {
    if (error instanceof InvalidText) return error.message;
    throw error;
  }
}

function breakpointOf(text: string, cluster: Cluster): Breakpoint {
  const [, word = '', first = '', rest = ''] = /^(\S*)\s*(\S*)\s*(.*)$/s.exec(text.trim()) ?? [];
  const { catalog } = cluster.parts.store;
  if (word === 'event' && first !== '' && !/\s/.test(rest)) return eventBreakpoint(first, rest, catalog);
  if (word === 'change' && first !== '') return changeBreakpoint(first, rest, catalog);
  if (word === 'write' && first !== '' && rest === '') return writeBreakpoint(first, cluster);
  throw new InvalidText(`a breakpoint has the form ${FORMS}`);
}

/** Throws an error unless the whole text is the path of a field. */
export function readField(text: string): FieldPattern {
  const { pattern, rest } = readFieldPattern(text);
  if (rest !== '') throw fieldError(text);
  return pattern;
}

export function hasChanged(before: unknown, after: unknown, field: FieldPattern): boolean {
  return !deepEqual(valuesAt(before, field), valuesAt(after, field));
}

function eventBreakpoint(reason: string, object: string, catalog: Catalog): Breakpoint {
  const isObject: ObjectTest = object === '' ? () => true : readObject(object, catalog);
  return ({ plural, after }) => {
    if (plural !== 'events' || after === undefined) return false;
    const text = (...path: FieldPattern): string => valuesAt(after, path).map(valueText).join('');
    if (!matches(reason.toLowerCase(), text('reason').toLowerCase())) return false;
    const named = text('involvedObject', 'kind');
    return isObject(
      (catalog.kindOf(text('involvedObject', 'apiVersion'), named) ?? catalog.findKind(named))?.collection ?? '',
      text('involvedObject', 'namespace'),
      text('involvedObject', 'name'),
    );
  };
}

function changeBreakpoint(object: string, condition: string, catalog: Catalog): Breakpoint {
  const isObject = readObject(object, catalog);
  const { pattern, rest } = readFieldPattern(condition);
  const wanted = /^\s*==?\s*(["']?)(.*)\1$/s.exec(rest)?.[2];
  if (rest !== '' && (wanted === undefined || pattern.length === 0)) throw fieldError(condition);
  checkFieldExists(object, pattern, catalog);
  const hasValue = (root: unknown): boolean =>
    valuesAt(root, pattern).some((value) => matches(wanted ?? '', valueText(value)));
  return (write) => {
    const { plural, namespace, name } = parseObject(write.object);
    if (!isObject(plural, namespace, name)) return false;
    return wanted === undefined
      ? hasChanged(write.before, write.after, pattern)
      : hasValue(write.after) && !hasValue(write.before);
  };
}

function writeBreakpoint(component: string, cluster: Cluster): Breakpoint {
  const names = componentNames(cluster);
  if (!names.some((name) => name === component || name.startsWith(`${component}/`)))
    throw new InvalidText(
      `no component is named ${component}. Examples are kube-scheduler, deployment-controller, kubelet/node-1 and kubectl`,
    );
  return (write) => !write.isHeartbeat && isWriter(component, write.sender);
}

/** `KIND`, `KIND/NAME` or `KIND/NAMESPACE/NAME`. */
function readObject(text: string, catalog: Catalog): ObjectTest {
  const [word = '', ...parts] = text.split('/');
  const kind = catalog.findKind(word);
  if (kind === undefined)
    throw new InvalidText(`the cluster has no kind ${word}. Name an object like pod/web or pods/default/web-*`);
  if (parts.length > (kind.namespaced ? 2 : 1) || parts.includes(''))
    throw new InvalidText(
      `${text} must have the form ${word}/NAME${kind.namespaced ? ` or ${word}/NAMESPACE/NAME` : ''}`,
    );
  const [wantedName = '*', wantedNamespace = '*'] = parts.toReversed();
  return (plural, namespace, name) =>
    plural === kind.collection && matches(wantedName, name) && matches(wantedNamespace, namespace);
}

/** A breakpoint on a mistyped field would never be hit. */
function checkFieldExists(object: string, pattern: FieldPattern, catalog: Catalog): void {
  const kind = catalog.findKind(object.split('/')[0] ?? '');
  if (kind === undefined) return;
  const path = pattern.map((step) => (typeof step === 'string' ? step : 0));
  for (const [index, step] of path.entries()) {
    const fields = typeof step === 'string' ? (fieldsAt(kind, path.slice(0, index)) ?? []) : [];
    if (fields.length > 0 && !fields.some(({ name }) => name === step))
      throw new InvalidText(`a ${kind.kind} has no field ${path.slice(0, index + 1).join('.')}`);
  }
}

function fieldError(text: string): Error {
  return new InvalidText(
    `${text} is not a field. Examples are spec.replicas, status.conditions[type=Ready].status and metadata.labels["a.b/c"]`,
  );
}

/** `*` in the pattern stands for any text. */
function matches(pattern: string, text: string): boolean {
  const [start = '', ...parts] = pattern.split('*');
  const end = parts.pop();
  if (end === undefined) return text === start;
  let at = start.length;
  for (const part of parts) {
    at = text.indexOf(part, at);
    if (at < 0) return false;
    at += part.length;
  }
  return text.startsWith(start) && text.endsWith(end) && at <= text.length - end.length;
}
