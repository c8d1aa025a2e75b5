// Says what kept a pod off a node, with the label, taint or request that the scheduler's filter compared.
import type { NodeSelectorTerm, PodAffinityTerm } from '../../../api/core/pod/spec/affinity.ts';
import type { PodInfo } from '../../../components/scheduler/pod-info.ts';
import { shortTaint } from '../../../api/core/node/taint-text.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { matchesNodeTerm, toleratesAny } from '../../../api/core/pod/placement.ts';
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { FilterCause, PluginVerdict } from '../../../components/scheduler/table-types.ts';
import { requestText } from '../../../pictures/architecture/subjects/scheduling-record.ts';

export interface Obstacle {
  /** What follows the name of one node, and of several. */
  readonly one: string;
  readonly many: string;
  /** Short wordings that still name the label or the taint, the longest first. */
  readonly headings?: readonly string[];
  /** For a narrow column. */
  readonly short: string;
  /** For the heading of a narrow node. */
  readonly word: string;
  /** It is about the pod, so it follows no name. */
  readonly isOfPod?: boolean;
  /** It keeps nearly all pods away, like the taint of the control plane. */
  readonly isUsual?: boolean;
}

type Wordings = Omit<Obstacle, 'word'>;

interface Refused {
  readonly info: PodInfo;
  readonly node: KubeNode | undefined;
  readonly cause: FilterCause | undefined;
}

const VERBS = {
  has: 'have',
  is: 'are',
  lacks: 'lack',
  runs: 'run',
  does: 'do',
  uses: 'use',
  cannot: 'cannot',
  would: 'would',
} as const;

function phrase(verb: keyof typeof VERBS, rest: string, short: string): Wordings {
  return { one: `${verb} ${rest}`, many: `${VERBS[verb]} ${rest}`, short };
}

function ofPod(text: string, short: string): Wordings {
  return { one: text, many: text, short, isOfPod: true };
}

const FILTERS: Readonly<Record<string, (refused: Refused) => Wordings | undefined>> = {
  NodeUnschedulable: () => phrase('is', 'cordoned', 'cordoned'),
  NodePorts: ({ info }) =>
    phrase('uses', `its hostPort ${info.hostPorts.map(({ port }) => port).join(' or ')} already`, 'hostPort in use'),
  NodeResourcesFit: lackOfRoom,
  NodeVolumeLimits: () => phrase('cannot', 'attach more volumes', 'too many volumes'),
  VolumeRestrictions: () => ofPod('another pod uses its ReadWriteOncePod claim', 'claim in use'),
  VolumeZone: () => phrase('is', 'outside the zone of its volume', 'wrong zone'),
  VolumeBinding({ cause }) {
    if (cause?.name === 'missing-claim') return ofPod(`its claim ${cause.claim} does not exist`, 'no such claim');
    if (cause?.name === 'volume-out-of-reach')
      return phrase('cannot', 'reach its volume (nodeAffinity)', 'cannot reach the volume');
    if (cause?.name === 'no-volume') return phrase('has', 'no free volume for its claim', 'no volume');
    return cause?.name === 'unbound-claim' ? ofPod('its claim is not bound to a volume', 'claim not bound') : undefined;
  },
  TaintToleration({ info, node }) {
    const taint = node?.spec.taints?.find(
      (each) => each.effect !== 'PreferNoSchedule' && !toleratesAny(info.pod.spec.tolerations ?? [], each),
    );
    return (
      taint && {
        ...phrase('has', `the untolerated taint ${shortTaint(taint)}`, 'untolerated taint'),
        headings: [
          `untolerated taint ${shortTaint(taint)}`,
          `taint ${shortTaint(taint)}`,
          ...labelHeadings('taint', taint.key, taint.value),
          ...labelHeadings('taint', taint.key),
        ],
        isUsual: taint.key === 'node-role.kubernetes.io/control-plane',
      }
    );
  },
  NodeAffinity({ info, node, cause }) {
    if (cause?.name === 'enforced-affinity') return undefined;
    const { nodeSelector = {}, affinity } = info.pod.spec;
    const label = Object.entries(nodeSelector).find(([key, value]) => node?.metadata.labels?.[key] !== value);
    if (label)
      return {
        ...phrase('lacks', `the label ${label.join('=')} of its nodeSelector`, 'lacks the label'),
        headings: labelHeadings('lacks', ...label),
      };
    const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
    return {
      ...phrase('does', `not match its node affinity ${nodeTermsText(terms)}`, 'node affinity'),
      headings: affinityHeadings(terms, node),
    };
  },
  InterPodAffinity({ info, cause }) {
    if (cause?.name === 'other-anti-affinity')
      return phrase('is', 'ruled out by the anti-affinity of another pod', 'anti-affinity');
    if (cause?.name === 'own-anti-affinity')
      return phrase(
        'has',
        `a pod with ${podTermsText(info.requiredAntiAffinity)}, which its anti-affinity forbids`,
        'anti-affinity',
      );
    const terms = info.pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return phrase('has', `no pod with ${podTermsText(terms)}, which its pod affinity requires`, 'pod affinity');
  },
  PodTopologySpread({ info, node }) {
    const rules =
      info.pod.spec.topologySpreadConstraints?.filter(
        ({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule',
      ) ?? [];
    const unknown = rules.find(({ topologyKey }) => node?.metadata.labels?.[topologyKey] === undefined);
    if (unknown) return phrase('lacks', `the label ${unknown.topologyKey} of its topology spread`, 'lacks the label');
    const limits = rules.map(({ maxSkew, topologyKey }) => `maxSkew ${maxSkew} per ${domainOf(topologyKey)}`);
    return limits.length > 0
      ? phrase('would', `break its topology spread of ${limits.join(' or ')}`, 'exceeds maxSkew')
      : undefined;
  },
};

const WORDS: Readonly<Record<string, string>> = {
  NodeUnschedulable: 'cordoned',
  NodePorts: 'port in use',
  NodeResourcesFit: 'no room',
  TaintToleration: 'tainted',
  NodeAffinity: 'no match',
  InterPodAffinity: 'affinity',
  PodTopologySpread: 'spread',
  VolumeBinding: 'no volume',
};

export function obstacleOf(
  { plugin, cause, reason = '' }: PluginVerdict,
  info: PodInfo,
  node: KubeNode | undefined,
): Obstacle {
  const wordings = FILTERS[plugin]?.({ info, node, cause }) ?? ofPod(`${plugin} reports: ${reason}`, reason);
  return { ...wordings, word: WORDS[plugin] ?? 'ruled out' };
}

/** `lacks example.com/gpu=true`, and then the same without the prefix of the key. */
function labelHeadings(word: string, key: string, value = ''): readonly string[] {
  return [key, key.slice(key.lastIndexOf('/') + 1)].map((name) => `${word} ${name}${value && `=${value}`}`);
}

/**
 * Names the first expression that the node fails. Empty if the affinity has alternatives, since no single label is then
 * to blame.
 */
function affinityHeadings(
  [term, ...others]: readonly NodeSelectorTerm[],
  node: KubeNode | undefined,
): readonly string[] {
  if (node === undefined || others.length > 0) return [];
  const unmet = term?.matchExpressions?.find((each) => !matchesNodeTerm({ matchExpressions: [each] }, node.metadata));
  if (unmet === undefined) return [];
  const { key, operator, values = [] } = unmet;
  const own = node.metadata.labels?.[key];
  const isLacking = operator === 'In' || own === undefined;
  return isLacking
    ? labelHeadings('lacks', key, operator === 'In' ? values.join(' or ') : '')
    : labelHeadings('has', key, own);
}

function lackOfRoom({ info, cause }: Refused): Wordings {
  const requests: Readonly<Record<string, number>> = {
    ...info.others,
    cpu: info.milliCpu,
    memory: info.memoryBytes * 1000,
  };
  const scarce = Object.entries(requests).filter(
    ([name]) => cause?.name === 'insufficient' && cause.resources.includes(name),
  );
  if (scarce.length === 0) return phrase('runs', 'the maximum number of pods', 'too many pods');
  const short = `too little free ${listed(scarce.map(([name]) => (name === 'cpu' ? 'CPU' : name)))}`;
  const amounts = scarce.map(([name, milli]) => (name === 'cpu' ? requestText(name, milli) : spellMilli(name, milli)));
  return phrase('has', `${short} for its request of ${listed(amounts)}`, short);
}

const OPERATORS: Readonly<Record<string, string>> = {
  In: 'in',
  NotIn: 'not in',
  Exists: 'exists',
  DoesNotExist: 'is absent',
  Gt: '>',
  Lt: '<',
};

export function nodeTermsText(terms: readonly NodeSelectorTerm[]): string {
  const texts = terms.map(({ matchExpressions = [], matchFields = [] }) =>
    [...matchExpressions, ...matchFields]
      .map(({ key, operator, values = [] }) => `${key} ${OPERATORS[operator] ?? operator} ${values.join(', ')}`.trim())
      .join(' and '),
  );
  return `(${texts.join(' or ')})`;
}

export function podTermsText(terms: readonly PodAffinityTerm[]): string {
  const place = (domain: string): string => (domain === 'node' ? '' : ` in the same ${domain}`);
  return terms
    .map(
      ({ labelSelector, topologyKey }) =>
        `${selectorText(labelSelector) || 'any labels'}${place(domainOf(topologyKey))}`,
    )
    .join(' or ');
}

function domainOf(topologyKey: string): string {
  return topologyKey === 'kubernetes.io/hostname' ? 'node' : topologyKey.slice(topologyKey.lastIndexOf('/') + 1);
}
