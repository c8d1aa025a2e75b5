// Makes the link of a selector that matches no pod, for Services, budgets and policies.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { counted } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { hasMistypedNamespace } from '../look-up.ts';
import type { Finding, Link, Note } from '../model-types.ts';
import { brokenLink, type Need, unknownLink } from '../named-link.ts';
import { differingLabels } from '../nearest-labels.ts';
import { bestRepair, moving } from '../repairs/best-repair.ts';
import { canMove, usersOf } from '../repairs/name-repairs.ts';
import {
  candidatesFor,
  type NearWorkload,
  nearWorkloads,
  selectionOf,
  selectorRepair,
  servedWorkloads,
  unseenPods,
} from '../selection.ts';
import type { Surroundings } from '../surroundings.ts';
import type { Workload } from '../workload.ts';

const MAX_SHOWN = 20;

const causes = defineWording({
  unmatched: ({ need, selector }: { need: Need; selector: Readonly<Record<string, string>> }) => ({
    note: selectorNote(need, selector),
  }),
  podsElsewhere: ({
    other,
    from,
    namespace,
  }: {
    other: string | undefined;
    from: KubeObject;
    namespace: string | undefined;
  }) => ({
    because: `the pods with its labels are in the namespace ${other}, and a ${from.kind} reaches only its own namespace`,
    note: {
      title: 'The pods are in another namespace.',
      wrong: { label: from.kind, value: namespace ?? 'default' },
      near: { label: 'Pods', value: other ?? 'default' },
    },
  }),
  noPods: ({ namespace }: { namespace: string | undefined }) => ({
    because: `the namespace ${namespace} has no pods`,
    repair: safe('Apply the workload that the Service belongs to'),
  }),
  noWorkload: ({ selector }: { selector: Labels }) => ({
    because: differingLabels(selector, [], 'pod'),
    repair: safe(
      'Apply the workload that the Service belongs to. If it is running already, make spec.selector match the labels of its pods',
    ),
  }),
  labelsDiffer: (evidence: {
    selector: Readonly<Record<string, string>>;
    labels: Readonly<Record<string, string>>[];
    near: NearWorkload | undefined;
    path: readonly string[];
    need: Need;
    meant: Workload | undefined;
  }) => {
    const { selector, labels, near, path, need, meant } = evidence;
    return {
      because: differingLabels(selector, labels, 'pod'),
      repair:
        near === undefined
          ? safe(`Make ${path.join('.')} match the labels of the pods`)
          : selectorRepair(path, selector, near),
      note: selectorNote(need, selector, meant),
    };
  },
  moveAlone: ({ from, there }: { from: KubeObject; there: string | undefined }) => ({
    repair: safe(`Create the ${from.kind} in ${there}`),
  }),
  moveOwner: ({ owner, here }: { owner: KubeObject; here: string | undefined }) => ({
    repair: safe(`Create ${owner.kind} ${owner.metadata.name} in the namespace ${here}`),
  }),
  moveWithUsers: ({ from, there }: { from: KubeObject; there: string | undefined }) => ({
    repair: safe(`Create the ${from.kind} in ${there}, together with the objects that refer to it`),
  }),
});

/** `may-fail`: a selector without pods is harmless, so only a near miss makes it a mistake, also in the cluster. */
export function unmatchedLink(
  need: Need,
  selector: Labels,
  effect: Pick<Finding, 'state' | 'outcome'>,
  around: Surroundings,
): Link {
  const { from } = need;
  const { namespace } = from.metadata;
  const path = need.path.map(String);
  const near = bestRepair(
    nearWorkloads(from, selector, around),
    (each) => [{ object: from, edits: selectorRepair(path, selector, each).edits ?? [] }],
    around,
  );
  const unseen = near?.isTypo === true ? undefined : unseenPods(from, selector, around);
  if (unseen !== undefined) return unknownLink(need, unseen);
  const broken = (cause: Pick<Finding, 'because' | 'repair' | 'other' | 'note'>): Link =>
    brokenLink(need, {
      name: 'selector-matches-nothing',
      about: [namespace, need.wants.name],
      ...effect,
      ...causes.unmatched({ need, selector }),
      ...cause,
    });
  const isCertain = around.scope === 'cluster' && effect.outcome === 'fails';
  const [elsewhere] = selectionOf(undefined, { matchLabels: selector }, around).owners;
  if (elsewhere !== undefined && [from, elsewhere].some((end) => hasMistypedNamespace(end, around)))
    return unknownLink(need, 'the namespace of this object or of its pods is mistyped');
  if (
    elsewhere !== undefined &&
    near?.isTypo !== true &&
    (isCertain || !hasTwinIn(elsewhere.metadata.namespace, need, around))
  ) {
    const other = elsewhere.metadata.namespace;
    return broken({
      ...causes.podsElsewhere({ other, from, namespace }),
      ...bestMove(from, elsewhere, around),
      other: elsewhere,
    });
  }
  if (near === undefined && !isCertain)
    return unknownLink(need, `no workload ${around.scope === 'files' ? 'in these files ' : ''}has its labels`);
  const others = selectionOf(namespace, {}, around).samples.slice(0, MAX_SHOWN);
  const shown = near === undefined ? [...candidatesFor(from, selector, around), ...others] : [near.workload];
  if (shown.length === 0) return broken(causes.noPods({ namespace }));
  const isServed = ({ object }: Workload): boolean => around.index(servedWorkloads).has(around.topOwner(object));
  // The selector is not to blame if nothing resembles it, and all pods have their Services.
  const isAlone = from.kind === 'Service' && near === undefined && candidatesFor(from, selector, around).length === 0;
  if (isAlone && others.every(isServed)) return broken(causes.noWorkload({ selector }));
  const labels = shown.map((workload) => workload.labels);
  const meant =
    near?.workload ??
    candidatesFor(from, selector, around).find(({ object }) => !around.index(servedWorkloads).has(object));
  return broken({ ...causes.labelsDiffer({ selector, labels, near, path, need, meant }), other: meant?.object });
}

function bestMove(from: KubeObject, owner: KubeObject, around: Surroundings): Pick<Finding, 'repair'> {
  const [here, there] = [from.metadata.namespace, owner.metadata.namespace];
  const alone = { ...causes.moveAlone({ from, there }), changes: [moving(from, there)] };
  const users = usersOf({ kind: from.kind, ...from.metadata }, around);
  const ofOwner = { ...causes.moveOwner({ owner, here }), changes: [moving(owner, here)] };
  const ofAll = {
    ...causes.moveWithUsers({ from, there }),
    changes: [from, ...users].map((each) => moving(each, there)),
  };
  const candidates = [
    alone,
    ...(canMove(owner) ? [ofOwner] : []),
    ...(users.length > 0 && users.every(canMove) ? [ofAll] : []),
  ];
  return { repair: (bestRepair(candidates, ({ changes }) => changes, around) ?? alone).repair };
}

/** The labels of the selector that the meant pods lack, above those that they have instead. */
function selectorNote({ from, path }: Need, selector: Labels, meant?: Workload): Note {
  const { kind } = from;
  const labels = meant?.labels ?? {};
  const differing = Object.keys(selector).filter((key) => labels[key] !== selector[key]);
  const values = differing.map((key) => selector[key]);
  const similar = Object.keys(labels).filter(
    (key) => differing.includes(key) || (values.includes(labels[key]) && !Object.hasOwn(selector, key)),
  );
  const pairs = (keys: readonly string[], of: Labels): string => keys.map((key) => `${key}=${of[key]}`).join(', ');
  const replicas = valueAt(meant?.object, ['spec', 'replicas']);
  const label =
    typeof replicas === 'number' && replicas > 0
      ? counted(replicas, 'pod')
      : meant?.object.kind === 'Pod'
        ? '1 pod'
        : 'Pods';
  const value = pairs(similar.length > 0 ? similar : Object.keys(labels).slice(0, 2), labels);
  return {
    title: kind === 'Service' ? undefined : `The ${kind === 'NetworkPolicy' ? 'policy' : 'budget'} matches no pod.`,
    wrong: { label: 'Selector', value: pairs(differing, selector) },
    near: value === '' ? undefined : { label, value },
    field: differing.length === 1 ? { object: from, path: [...path, ...differing] } : undefined,
  };
}

/** Then the files have the application once for each namespace. */
function hasTwinIn(namespace: string | undefined, { from }: Need, around: Surroundings): boolean {
  return around.named({ kind: from.kind, namespace, name: from.metadata.name }).length > 0;
}
