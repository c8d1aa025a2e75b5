// Links a service account to the bindings that give it roles, and to those that were meant for it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Link } from '../model-types.ts';
import { unknownLink, wholeLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { accountsOf, bindingsIn, meantAccount } from './binding-subjects.ts';

export const accountBindings = defineRule<Link>({
  kinds: ['ServiceAccount'],
  find: (account, around) => around.index(linksByAccount).get(account) ?? [],
});

function linksByAccount(around: Surroundings): ReadonlyMap<KubeObject, readonly Link[]> {
  const links = new Map<KubeObject, Link[]>();
  for (const binding of bindingsIn(around)) {
    const wants = { kind: binding.kind, namespace: binding.metadata.namespace, name: binding.metadata.name };
    for (const subject of binding.subjects ?? []) {
      const accounts = accountsOf(binding, subject, around);
      const meant = accounts.length > 0 ? undefined : meantAccount(binding, subject, around);
      for (const from of meant === undefined ? accounts : [meant]) {
        const need = { from, path: ['metadata', 'name'], role: 'grants', wants } as const;
        const known = links.get(from) ?? [];
        links.set(from, known);
        // The mistake belongs to the binding.
        known.push(
          meant
            ? unknownLink(need, `${wants.kind} ${wants.name} probably means this account`, [binding])
            : wholeLink(need, [binding]),
        );
      }
    }
  }
  return links;
}
