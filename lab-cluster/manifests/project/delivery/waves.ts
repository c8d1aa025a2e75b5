// Puts the writes, hooks and deletions of one unit into its tool's order. Pure.
import { INSTALL_ORDER } from '../../../clients/rendering/install-order.ts';
import { definedBy, definitionsUsedBy } from './batches.ts';
import type { Action } from './delivery-types.ts';
import type { Item } from './items.ts';
import type { ToolRules } from './tool-rules.ts';

/** Its fields are carried out in this order. A wave that fails stops the later ones. */
interface Wave {
  readonly prunes?: readonly Item[];
  readonly writes?: readonly Item[];
  /** Of the hooks among the writes. */
  readonly event?: string;
  readonly awaitsDeletions?: boolean;
  readonly awaits?: readonly Item[];
  /** The hooks so far are deleted by their policies. That also happens at the end. */
  readonly cleansUp?: boolean;
}

export interface Work {
  readonly action: Action;
  readonly objects: readonly Item[];
  readonly hooks: readonly Item[];
  /** The objects that have left the files. */
  readonly stale: readonly Item[];
}

const FLUX_ORDER =
  `CustomResourceDefinition Namespace ClusterRole ClusterRoleBinding ResourceQuota ServiceAccount Role RoleBinding ConfigMap
  Secret Service LimitRange Deployment StatefulSet CronJob PodDisruptionBudget * MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/);

const SYNC_PHASES = ['PreSync', 'Sync', 'PostSync'];
const OTHER_PHASES: Partial<Record<Action, readonly string[]>> = {
  delete: ['PreDelete', 'Delete', 'PostDelete'],
  fail: ['SyncFail'],
};

export function wavesOf(work: Work, rules: ToolRules): readonly Wave[] {
  return { kubectl, helm, argocd, flux }[rules.family](work, rules);
}

/**
 * Simplified: Namespaces and CRDs come first. The real kubectl needs a second run if they come late, which `try` warns
 * of.
 */
function kubectl({ objects, stale }: Work): readonly Wave[] {
  const rank = ({ sent }: Item): number => Number(definedBy(sent) === undefined);
  return [{ prunes: stale, writes: objects.toSorted((a, b) => rank(a) - rank(b)) }];
}

/** The rendering has sorted the objects. */
function helm({ action, objects, hooks, stale }: Work, { waits }: ToolRules): readonly Wave[] {
  const run = (event: string): readonly Wave[] => [
    ...hooksOf(hooks, event)
      .toSorted((a, b) => waveOf(a) - waveOf(b) || byName(a, b))
      .map((hook) => ({ event, writes: [hook] })),
    { cleansUp: true },
  ];
  const deletions = action === 'delete' ? { prunes: stale.toReversed(), awaitsDeletions: waits } : { prunes: stale };
  return [
    ...run(`pre-${action}`),
    { writes: objects },
    { ...deletions, awaits: waits ? objects : [] },
    ...run(`post-${action}`),
  ];
}

function flux({ objects, stale }: Work, { waits }: ToolRules): readonly Wave[] {
  const stageOf = ({ sent, object: { kind } }: Item): number =>
    definedBy(sent) !== undefined || kind === 'ClusterRole' ? 0 : kind.endsWith('Class') ? 1 : 2;
  return [
    ...[0, 1, 2].map((stage) => ({ writes: sorted(objects, FLUX_ORDER).filter((item) => stageOf(item) === stage) })),
    { prunes: sorted(stale, FLUX_ORDER).toReversed(), awaits: waits ? objects : [] },
  ];
}

/** Simplified: Argo CD has a PriorityClass among the other kinds, so a Pod that needs it succeeds only in a retry. */
function argocd({ action, objects, hooks, stale }: Work): readonly Wave[] {
  const phases = OTHER_PHASES[action] ?? SYNC_PHASES;
  const pruned = distinct(stale.map(waveOf));
  const last = Math.max(0, ...distinct([...objects, ...hooksOf(hooks, 'Sync'), ...stale].map(waveOf))) + 1;
  const pruneWaveOf = (item: Item): number | undefined =>
    item.options.isPrunedLast && action !== 'delete' ? last : pruned.at(-1 - pruned.indexOf(waveOf(item)));
  const waves = phases.flatMap((event, index) => {
    const [own, gone] = index === 1 ? [objects, stale] : [[], []];
    const writes = sorted([...own, ...hooksOf(hooks, event)], [...INSTALL_ORDER, '*']);
    return distinct([...writes.map(waveOf), ...pruned, last]).map((wave) => ({
      event,
      prunes: gone.filter((item) => pruneWaveOf(item) === wave),
      writes: writes.filter((item) => waveOf(item) === wave),
    }));
  });
  // A Namespace or a CRD moves up to the wave of its first user.
  for (const definition of objects) {
    const defined = definedBy(definition.sent);
    if (defined === undefined) continue;
    const first = waves.find(({ writes }) =>
      writes.some((item) => item === definition || definitionsUsedBy(item.id).includes(defined)),
    );
    for (const wave of waves) wave.writes = wave.writes.filter((item) => item !== definition);
    first?.writes.unshift(definition);
  }
  const used = waves.filter(({ prunes, writes }) => prunes.length + writes.length > 0);
  // The last of several waves is awaited only if it has a hook.
  return used.map((wave) =>
    wave !== used.at(-1) || (used.length > 1 && wave.writes.some(({ options }) => options.hook))
      ? { ...wave, awaitsDeletions: true, awaits: wave.writes }
      : wave,
  );
}

function hooksOf(hooks: readonly Item[], event: string): readonly Item[] {
  return hooks.filter(({ options }) => options.hook?.events.includes(event));
}

function waveOf({ options }: Item): number {
  return options.wave ?? 0;
}

function distinct(waves: readonly number[]): readonly number[] {
  return [...new Set(waves)].sort((a, b) => a - b);
}

function byName({ object: a }: Item, { object: b }: Item): number {
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

/** `*` stands for all other kinds. */
function sorted(items: readonly Item[], kinds: readonly string[]): readonly Item[] {
  const rank = ({ object: { kind } }: Item): number => kinds.indexOf(kinds.includes(kind) ? kind : '*');
  return items.toSorted((a, b) => rank(a) - rank(b) || byName(a, b));
}
