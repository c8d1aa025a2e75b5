// Applies the config's `needs` to those that were found.
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { nearMisses } from '../../application/near-miss.ts';
import type { Need } from '../needs/need-types.ts';
import type { NeedSetting, ProjectConfig } from './config-types.ts';

/** An object of these kinds is complete with its name, so the config can add one. */
const ADDABLE = ['Namespace', 'Secret', 'ConfigMap', 'ServiceAccount'];

export function correctedNeeds(
  found: readonly Need[],
  corrections: ProjectConfig['needs'],
  fallback: string,
): readonly Need[] {
  let needs = found;
  for (const [key, value] of Object.entries(corrections ?? {})) {
    const { kind, name, namespace: given } = nameIn(key);
    const isMeant = (need: Need): boolean =>
      need.kind === kind && need.name === name && (given ?? need.namespace) === need.namespace;
    if (!needs.some(isMeant) && ADDABLE.includes(kind)) {
      const namespace = kind === 'Namespace' ? undefined : (given ?? fallback);
      const added = {
        kind,
        namespace,
        name,
        neededBy: [],
        standIn: { manifests: [{ apiVersion: 'v1', kind, metadata: { name, namespace } }] },
      };
      needs = kind === 'Namespace' ? [added, ...needs] : [...needs, added];
    }
    if (value === false) needs = needs.filter((need) => !isMeant(need));
    else needs = needs.map((need) => (isMeant(need) ? confirmed(need, value) : need));
  }
  const present = Object.entries(corrections ?? {}).flatMap(([key, value]) => (value === false ? [] : nameIn(key)));
  return needs.map((need) => withMeantName(need, present));
}

function nameIn(key: string): ObjectName {
  const [kind = '', ...rest] = key.split('/');
  const [name = '', namespace] = rest.reverse();
  return { kind, namespace, name };
}

function withMeantName(need: Need, present: readonly ObjectName[]): Need {
  if (need.confirmed !== undefined) return need;
  const alike = present.filter(
    ({ kind, namespace = need.namespace }) => kind === need.kind && namespace === need.namespace,
  );
  const [near] = nearMisses(
    need.name,
    alike.map(({ name }) => name),
  );
  return near === undefined ? need : { ...need, meant: near.name };
}

function confirmed(need: Need, entry: Exclude<NeedSetting, false>): Need {
  const settled = { ...need, doubt: undefined };
  if (entry === true) return { ...settled, confirmed: { keys: need.confirmed?.keys ?? [], coversOtherKeys: true } };
  if (Array.isArray(entry)) return { ...settled, confirmed: withKeys(need, entry) };
  const data = Object.entries(entry).filter((pair): pair is [string, string] => pair[1] !== null);
  const supplied = data.length === 0 ? settled : withData(settled, Object.fromEntries(data));
  return { ...supplied, confirmed: withKeys(need, Object.keys(entry)) };
}

/**
 * Two entries can mean the same object, one with its namespace and one without. Together they cover the keys of both.
 */
function withKeys({ confirmed: earlier }: Need, keys: readonly string[]): NonNullable<Need['confirmed']> {
  return {
    keys: [...new Set([...(earlier?.keys ?? []), ...keys])],
    coversOtherKeys: earlier?.coversOtherKeys === true,
  };
}

function withData(need: Need, data: Readonly<Record<string, string>>): Need {
  const field = need.kind === 'Secret' ? 'stringData' : 'data';
  const manifests = (need.standIn.manifests ?? []).map((manifest) => ({
    ...manifest,
    [field]: { ...(valueAt(manifest, [field]) as object), ...data },
  }));
  // A SOPS file gets its values by an edit.
  const edits = Object.entries(data).map(([key, value]) => ({ op: 'set', path: [field, key], value }) as const);
  const neededBy = need.neededBy.map((use) =>
    use.edits === undefined ? use : { ...use, edits: [...use.edits, ...edits] },
  );
  const keys = [...new Set([...(need.keys ?? []), ...Object.keys(data)])];
  return {
    ...need,
    keys,
    neededBy,
    standIn: { behaviour: 'with values from the config', isInvented: keys.length > edits.length, manifests },
  };
}
