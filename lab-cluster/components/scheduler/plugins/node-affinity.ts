// Applies nodeSelector and node affinity: required nodes and preferred ones. The configuration can add an affinity for
// all pods.
// Models pkg/scheduler/framework/plugins/nodeaffinity.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { NodeAffinity, NodeSelector, NodeSelectorTerm } from '../../../api/core/pod/spec/affinity.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { matchesNodeTerm, mayRunOn } from '../../../api/core/pod/placement.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { definePlugin, type Refusal, scaleByHighest, type SchedulerPlugin, SKIP } from '../framework.ts';

const refusal: Refusal = { reasons: ["node(s) didn't match Pod's node affinity/selector"], resolvable: false };
const enforced: Refusal = {
  reasons: ["node(s) didn't match scheduler-enforced node affinity"],
  cause: { name: 'enforced-affinity' },
  resolvable: false,
};
const conflict: Refusal = { reasons: ['pod affinity terms conflict'], resolvable: false, epilogue: 'not found' };

export interface NodeAffinityArgs {
  /** Applies to all pods, in addition to their own affinity. */
  readonly addedAffinity?: NodeAffinity;
}

interface Preference {
  readonly weight: number;
  readonly preference: NodeSelectorTerm;
}

interface Node {
  readonly name: string;
  readonly labels: Labels;
}

export function createNodeAffinity({ addedAffinity }: NodeAffinityArgs = {}): SchedulerPlugin {
  const added = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const addedPreferences = addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const accepts = (spec: PodSpec, node: Node): boolean => matchesAdded(added, node) && mayRunOn(spec, node);
  return definePlugin<PodSpec, readonly Preference[]>({
    name: 'NodeAffinity',
    isLocal: true,
    weight: 2,
    retriedAfter: ['node-added', 'node-changed'],
    mayHelp({ spec }, { node }) {
      if (node?.after === undefined || !accepts(spec, factsOf(node.after))) return false;
      return node.before === undefined || !accepts(spec, factsOf(node.before));
    },
    beforeFilter({ pod: { pod } }) {
      const required = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
      if (required === undefined && pod.spec.nodeSelector === undefined && added === undefined) return SKIP;
      const names = namedNodes(required);
      if (names === undefined) return { state: pod.spec };
      return names.size === 0 ? { refusal: conflict } : { state: pod.spec, only: names };
    },
    filter(spec, node) {
      if (!matchesAdded(added, node)) return enforced;
      return mayRunOn(spec, node) ? undefined : refusal;
    },
    explain({ nodeSelector = {}, affinity = {} }, node) {
      if (!matchesAdded(added, node)) return [];
      const rules = { nodeSelector: { nodeSelector }, affinity: { affinity } };
      const fields = (['nodeSelector', 'affinity'] as const).filter((field) => !mayRunOn(rules[field], node));
      return fields.map((field) => ({ type: 'node-labels', field }));
    },
    beforeScore({ pod }) {
      const own = pod.pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
      const preferences = [...addedPreferences, ...own];
      return preferences.length === 0 ? SKIP : { state: preferences };
    },
    score: (preferences, node) =>
      preferences.reduce((sum, { weight, preference }) => sum + (matchesNodeTerm(preference, node) ? weight : 0), 0),
    normalize: (scores) => scaleByHighest(scores, 'straight'),
  });
}

function matchesAdded(added: NodeSelector | undefined, node: Node): boolean {
  return added === undefined || added.nodeSelectorTerms.some((term) => matchesNodeTerm(term, node));
}

function factsOf({ metadata: { name, labels = {} } }: KubeNode): Node {
  return { name, labels };
}

/** The nodes that the terms name, as those of a DaemonSet's pods do. Undefined if a term also allows other nodes. */
function namedNodes(required: NodeSelector | undefined): ReadonlySet<string> | undefined {
  if (required === undefined || required.nodeSelectorTerms.length === 0) return undefined;
  const names = new Set<string>();
  for (const { matchFields = [] } of required.nodeSelectorTerms) {
    const lists = matchFields
      .filter(({ key, operator }) => key === 'metadata.name' && operator === 'In')
      .map(({ values = [] }) => values);
    const [first, ...others] = lists;
    if (first === undefined) return undefined;
    for (const name of first) if (others.every((values) => values.includes(name))) names.add(name);
  }
  return names;
}
