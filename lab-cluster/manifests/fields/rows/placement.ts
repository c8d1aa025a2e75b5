// The rows that decide on which node a pod runs.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Sentences } from '../field-types.ts';
import type { Field } from '../field.ts';
import { duration } from '../words/amounts.ts';
import { andTheOthers, label } from '../words/selectors.ts';
import { KUBELET } from './containers.ts';
import { below, byValue, entryOf, evenIfEmpty, type PartialRow, row } from './define.ts';
import { expressionRows } from './expressions.ts';

const SCHEDULER: readonly Actor[] = ['kube-scheduler'];
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const POD_AFFINITY = 'affinity.{podAffinity,podAntiAffinity}';
const DOMAINS = {
  'kubernetes.io/hostname': 'node',
  'topology.kubernetes.io/zone': 'zone',
  'topology.kubernetes.io/region': 'region',
};

function domain(key: string): string {
  return entryOf(DOMAINS, key) ?? `group of nodes (by the label ${key})`;
}

function podTermRows(prefix: string): readonly PartialRow[] {
  return below(prefix, [
    row('topologyKey', SCHEDULER, 'pods', (f) => {
      const isApart = f.isIn('podAntiAffinity');
      const verbs = f.isIn(REQUIRED) ? ['Run', 'must run'] : ['Prefer to run', 'prefers to run'];
      const place = domain(f.text);
      const preposition = place === 'node' ? 'on' : 'in';
      const where = isApart ? `${preposition} a different ${place} from` : `${preposition} the same ${place} as`;
      return [
        `${verbs[0]} ${where} the selected pods.`,
        `${upperFirst(f.pod)} ${verbs[1]} ${where} the pods that this rule selects.`,
      ];
    }),
    row('labelSelector.matchLabels.*', SCHEDULER, 'pods', (f) => {
      const aim = f.isIn('podAntiAffinity') ? 'away from' : 'close to';
      return [
        `Stay ${aim} the pods with ${f.hasSiblings ? 'all these labels' : 'this label'}.`,
        `${upperFirst(f.pod)} wants to stay ${aim} the pods that have the label ${label(f)}${andTheOthers(f)}.`,
      ];
    }),
    ...expressionRows('labelSelector', SCHEDULER, 'pod'),
  ]);
}

const affinityRows = [
  row(`affinity.{nodeAffinity,podAffinity,podAntiAffinity}.{${REQUIRED},${PREFERRED}}`, SCHEDULER, 'pods', (f) =>
    f.key === REQUIRED
      ? [
          'This is required: if no node fits, the pod waits.',
          `${upperFirst(f.pod)} stays Pending until a node meets this rule. A pod that already runs isn’t checked again.`,
        ]
      : [
          'This is only a preference: the pod can also run on other nodes.',
          `For ${f.pod}, the scheduler favours the nodes that meet these rules, but it can choose another.`,
        ],
  ),
  row(`affinity.{nodeAffinity,podAffinity,podAntiAffinity}.${PREFERRED}[].weight`, SCHEDULER, 'pods', (f) => [
    `This preference has a weight of ${f.text}, on a scale from 1 to 100.`,
    `When the scheduler compares nodes for ${f.pod}, this preference has a weight of ${f.text}, on a scale from 1 to 100.`,
  ]),
  ...expressionRows(`affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms[]`, SCHEDULER, 'node'),
  ...expressionRows(`affinity.nodeAffinity.${PREFERRED}[].preference`, SCHEDULER, 'node'),
  ...podTermRows(`${POD_AFFINITY}.${REQUIRED}[]`),
  ...podTermRows(`${POD_AFFINITY}.${PREFERRED}[].podAffinityTerm`),
];

function toleration(f: Field, note: string): Sentences {
  const [key, value, effect] = [f.textAt('key'), f.textAt('value'), f.textAt('effect')];
  const isExact = value !== '' && (f.at('operator') ?? 'Equal') === 'Equal';
  const name = isExact ? `${key}=${value}` : key;
  const taint = key === '' ? 'every taint' : `the taint ${name}`;
  return [
    note,
    `${upperFirst(f.pod)} tolerates ${taint}${effect && ` with the effect ${effect}`}. That lets it onto such a node, but doesn’t send it there.`,
  ];
}

const tolerationRows = below('tolerations[]', [
  row('key', SCHEDULER, 'pods', (f) => toleration(f, `The pod may use nodes with the taint ${f.text}.`)),
  row(
    'operator',
    SCHEDULER,
    'pods',
    byValue((f) => ({
      Exists: toleration(
        f,
        f.textAt('key') === '' ? 'Tolerate taints with any key.' : 'The taint’s value doesn’t matter.',
      ),
      Equal: toleration(f, 'The taint’s value must match, too.'),
    })),
  ),
  row('value', SCHEDULER, 'pods', (f) => toleration(f, `Compare the taint’s value with ${f.text}.`)),
  row(
    'effect',
    SCHEDULER,
    'pods',
    byValue((f) => ({
      NoSchedule: toleration(f, 'This covers taints that keep new pods away.'),
      PreferNoSchedule: toleration(f, 'This covers taints that only discourage new pods.'),
      NoExecute: toleration(f, 'This covers taints that also evict running pods.'),
    })),
  ),
  row('tolerationSeconds', ['taint-eviction-controller'], 'pods', (f) => {
    const when = f.number <= 0 ? 'as soon as' : `${duration(f.number)} after`;
    return [
      `Evict the pod ${when} the taint appears.`,
      `${upperFirst(f.pod)} is evicted ${when} its node gets this taint.`,
    ];
  }),
]);

const spreadRows = below('topologySpreadConstraints[]', [
  row('topologyKey', SCHEDULER, 'pods', (f) => [
    `Spread the pods, so that each ${domain(f.text)} gets its share.`,
    `To place ${f.pod}, the scheduler counts the matching pods for each ${domain(f.text)}, and evens them out.`,
  ]),
  row('maxSkew', SCHEDULER, 'pods', (f) => {
    const verb = f.at('whenUnsatisfiable') === 'ScheduleAnyway' ? 'should' : 'may';
    const gap = counted(f.number, 'pod');
    const rule = `a ${domain(f.textAt('topologyKey'))} ${verb} have at most ${gap} more than the emptiest one`;
    return [`${upperFirst(rule)}.`, `When the scheduler places ${f.pod}, ${rule}.`];
  }),
  row(
    'whenUnsatisfiable',
    SCHEDULER,
    'pods',
    byValue((f) => ({
      DoNotSchedule: [
        'If that isn’t possible, the pod waits.',
        `${upperFirst(f.pod)} stays Pending rather than make the spread too uneven.`,
      ],
      ScheduleAnyway: ['If that isn’t possible, run the pod anyway.', `For ${f.pod}, an even spread is only a goal.`],
    })),
  ),
  row('labelSelector.matchLabels.*', SCHEDULER, 'pods', (f) => [
    `Spread the pods with ${f.hasSiblings ? 'all these labels' : 'this label'}.`,
    `To spread ${f.pod}, the scheduler counts the pods that have the label ${label(f)}${andTheOthers(f)}.`,
  ]),
]);

export const placementRows: readonly PartialRow[] = [
  evenIfEmpty(
    row('nodeSelector.*', SCHEDULER, 'pods', (f) => [
      'Run only on nodes with this label.',
      `${upperFirst(f.pod)} can run only on a node with the label ${label(f)}.`,
    ]),
  ),
  row('nodeName', KUBELET, 'pods', (f) => [
    `Run on the node ${f.text}. The scheduler has no say.`,
    `${upperFirst(f.pod)} is assigned to the node ${f.text}, so the scheduler doesn’t look for one.`,
  ]),
  row('schedulerName', SCHEDULER, 'pods', (f) => [
    `Let the scheduler called ${f.text} choose the node.`,
    `Only the scheduler called ${f.text} chooses a node for ${f.pod}.`,
  ]),
  row('priorityClassName', ['kube-apiserver'], 'pods', (f) => [
    `Give the pod the priority of PriorityClass ${f.text}${f.see('name')}.`,
    `${upperFirst(f.pod)} gets its priority from PriorityClass ${f.text}. When the nodes are full, pods with a higher priority go first.`,
  ]),
  ...affinityRows,
  ...tolerationRows,
  ...spreadRows,
];
