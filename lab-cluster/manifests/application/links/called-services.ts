// Links a workload to the Services that its settings name, and to those that it was seen to call.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { hintOf, lookUp, type Missing } from '../look-up.ts';
import type { Link, ObjectName } from '../model-types.ts';
import { absenceNote, brokenLink, namedLink, whileActive } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { grouped, type SeenCall, type Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { addressLink, allAddressesOf } from './address-link.ts';

const RANKS = { broken: 0, whole: 1, unknown: 2 } as const;

const causes = defineWording({
  serviceMissing: ({ to, found }: { to: ObjectName; found: Missing }) => ({
    state: `cannot reach ${to.name}`,
    because: `it calls Service ${to.name}, which does not exist${hintOf(found)}`,
    repair: safe('Create the Service, or correct the address'),
    note: absenceNote(to, found),
  }),
});

export const calledServices = defineRule<Link>({
  kinds: kindsWithPods,
  find(from, around) {
    const workload = workloadOf(from);
    if (workload === undefined) return [];
    // One link for each Service, and one more for each further field with a mistake.
    const links = new Map<string, Link[]>();
    for (const address of allAddressesOf(workload, around)) {
      const link = addressLink(workload, address, around);
      if (link === undefined) continue;
      const known = links.get(keyOf(link.wants)) ?? [];
      const [first] = known;
      const isNew =
        link.state === 'broken' &&
        first?.state === 'broken' &&
        !known.some(({ path }) => path.join() === link.path.join());
      if (first === undefined || rankOf(link) < rankOf(first)) links.set(keyOf(link.wants), [link]);
      else if (isNew) known.push(link);
    }
    for (const call of around.index(callsByCaller).get(keyOf({ kind: from.kind, ...from.metadata })) ?? []) {
      const [named, ...others] = links.get(keyOf(call.to)) ?? [];
      if (named === undefined && call.needsSetting === true) continue;
      const evidence: Pick<Link, 'isSeen' | 'isAssumed' | 'isDoubtful'> =
        call.isAssumed === true
          ? { isAssumed: true, ...(named === undefined && { isDoubtful: true }) }
          : { isSeen: true };
      links.set(keyOf(call.to), [{ ...seenLink(from, call, named, around), ...evidence }, ...others]);
    }
    return [...links.values()].flat().map(whileActive);
  },
});

function rankOf({ state, isDoubtful }: Link): number {
  return RANKS[state] + (isDoubtful ? 0.5 : 0);
}

function keyOf({ kind, namespace, name }: ObjectName): string {
  return `${kind}/${namespace}/${name}`;
}

function callsByCaller({ calls }: Surroundings): ReadonlyMap<string, readonly SeenCall[]> {
  return grouped(calls, ({ from }) => [keyOf(from)]);
}

/** A failed call turns a guess into a fact. */
function seenLink(from: KubeObject, { to, hasFailed }: SeenCall, named: Link | undefined, around: Surroundings): Link {
  if (named?.state === 'broken')
    return hasFailed ? { ...named, mistake: { ...named.mistake, outcome: 'fails' } } : named;
  const need = {
    from,
    path: named?.path ?? ['spec'],
    role: 'calls',
    wants: to,
    ...(named?.setting !== undefined && { setting: named.setting }),
  } as const;
  const found = lookUp(to, around);
  if (found.is !== 'missing' || !hasFailed) return named ?? namedLink(need, 'optional', around);
  return brokenLink(need, { name: 'missing-service', outcome: 'fails', ...causes.serviceMissing({ to, found }) });
}
