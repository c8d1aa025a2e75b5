// The fields that an Application's `ignoreDifferences` keeps out of a sync.
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { globTest } from '../../../base/text/glob.ts';
import type { IgnoredField } from './delivery-types.ts';

const EACH_ITEM = '[]';
const JQ_STEP = /(?:\.(\w+)|\."([^"]*)"|\.?\["([^"]*)"\]|\.?\[(\d*)\])\??/gy;

/** `rule` is one entry of `ignoreDifferences`. Simplified: other managers own only `spec.replicas`. */
export function ignoredFieldsOf(rule: unknown): readonly IgnoredField[] {
  const texts = (field: string): readonly string[] =>
    [valueAt(rule, [field])].flat().filter((each) => typeof each === 'string');
  const [group = '', kind = '', name, namespace] = ['group', 'kind', 'name', 'namespace'].map((field) =>
    stringAt(rule, field),
  );
  const unescaped = (step: string): string => step.replaceAll('~1', '/').replaceAll('~0', '~');
  return [
    ...texts('jsonPointers').map((pointer) => ({
      path: pointer.split('/').slice(1).map(unescaped),
      isExact: pointer.startsWith('/'),
    })),
    ...texts('jqPathExpressions').map((text) => jqPath(text.trim())),
    ...texts('managedFieldsManagers').map(() => ({ path: ['spec', 'replicas'], isExact: false })),
  ].map((field) => ({ ...field, group, kind, name, namespace }));
}

function jqPath(text: string): Pick<IgnoredField, 'path' | 'isExact'> {
  const steps = [...text.matchAll(JQ_STEP)];
  const rest = text.slice(steps.map(([whole]) => whole).join('').length);
  const path = steps.map((step) => step.slice(1).join('') || EACH_ITEM);
  return { path: /^\s*(?:\||$)/.test(rest) ? path : [], isExact: rest === '' && path.length > 0 };
}

/** The manifest with the values that `live` has in these fields. */
export function withValuesOf<T>(live: unknown, manifest: T, fields: readonly IgnoredField[]): T {
  return fields.reduce(
    (result, field) => (isAbout(field, manifest) ? (copied(live, result, field.path) as T) : result),
    manifest,
  );
}

function isAbout({ group, kind = '', name, namespace }: IgnoredField, manifest: unknown): boolean {
  const matches = (pattern: string, text = ''): boolean =>
    pattern === '*' || pattern === text || (pattern.includes('*') && globTest(pattern)(text));
  const metadata = valueAt(manifest, ['metadata']);
  return (
    matches(group, stringAt(manifest, 'apiVersion')?.replace(/\/?[^/]*$/, '')) &&
    matches(kind, stringAt(manifest, 'kind')) &&
    (!name || name === stringAt(metadata, 'name')) &&
    (!namespace || namespace === (stringAt(metadata, 'namespace') ?? namespace))
  );
}

function copied(from: unknown, to: unknown, [step, ...rest]: readonly string[]): unknown {
  if (step === undefined || (step === EACH_ITEM && rest.length === 0)) return from;
  if (Array.isArray(to)) {
    const old: readonly unknown[] = Array.isArray(from) ? from : [];
    return to.flatMap((item: unknown, index) => {
      const name = stringAt(item, 'name');
      const twin = name === undefined ? old[index] : old.find((each) => stringAt(each, 'name') === name);
      const value = step === EACH_ITEM || step === String(index) ? copied(twin, item, rest) : item;
      return value === undefined ? [] : [value];
    });
  }
  if (to !== undefined && !isMap(to)) return to;
  const { [step]: own, ...others } = to ?? {};
  const value = copied(isMap(from) ? from[step] : undefined, own, rest);
  return value === undefined ? to && others : { ...to, [step]: value };
}
