// Applies the config's `needs` to those that were found.
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { Need } from '../needs/need-types.ts';
import type { ProjectConfig } from './config-types.ts';

/** An object of these kinds is complete with its name, so the config can add one. */
const ADDABLE = ['Namespace', 'Secret', 'ConfigMap', 'ServiceAccount'];

export function correctedNeeds(
  found: readonly Need[],
  corrections: ProjectConfig['needs'],
  fallback: string,
): readonly Need[] {
  let needs = found;
  for (const [key, value] of Object.entries(corrections ?? {})) {
    const [kind = '', ...rest] = key.split('/');
    const [name = '', given] = rest.reverse();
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
  return needs;
}

function confirmed(need: Need, value: true | Readonly<Record<string, string>>): Need {
  if (value === true) return { ...need, doubt: undefined, confirmed: { keys: [] } };
  return { ...withData(need, value), doubt: undefined, confirmed: { keys: Object.keys(value) } };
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
