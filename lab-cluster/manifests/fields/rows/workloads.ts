// The rows of the workloads that keep pods running: Deployment, ReplicaSet, StatefulSet and DaemonSet.
import { counted } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, sizeOf } from '../field.ts';
import { duration, isZero, podShare } from '../words/amounts.ts';
import { andTheOthers, label } from '../words/selectors.ts';
import { below, byValue, type PartialRow, row, rowsOf } from './define.ts';
import { expressionRows } from './expressions.ts';

const DEPLOYMENT: readonly Actor[] = ['deployment-controller'];
const STATEFUL_SET: readonly Actor[] = ['statefulset-controller'];
const DAEMON_SET: readonly Actor[] = ['daemon-set-controller'];

function replicas(f: Field): Sentences {
  const pods = counted(f.number, 'pod');
  if (f.number === 0) return ['Run no pods for now.', `${f.owner} runs no pods, and removes any that it has.`];
  const scaler = f.others('reference', ['metadata', 'name']).find((name) => name.startsWith('HorizontalPod'));
  if (scaler !== undefined)
    return [
      `Start with ${pods}. From then on, the autoscaler sets the number.`,
      `${f.owner} starts with ${pods}, and then ${scaler} sets the number. Applying this file again resets it, so most people leave this line out.`,
    ];
  return [
    `Keep ${pods} running. If ${f.number === 1 ? 'it' : 'one'} goes, start another.`,
    `${f.owner} keeps ${pods} running. If you delete ${f.number === 1 ? 'it' : 'one'}, a new one takes its place.`,
  ];
}

function ownSelector(f: Field): Sentences {
  return [
    `Count the pods with this label. It must match ${f.lines('label') || 'the template'}.`,
    `${f.owner} recognises its pods because they have the label ${label(f)}${andTheOthers(f)}. So its template must give them that label.`,
  ];
}

function sharedRows(actors: readonly Actor[]): readonly PartialRow[] {
  return below('spec', [
    row('selector.matchLabels.*', actors, 'labels', ownSelector),
    ...expressionRows('selector', actors, 'pod'),
    row('template', actors, 'pods', (f) => [
      'Each pod is made from what follows.',
      `${f.owner} makes each of its pods from this template.`,
    ]),
    row('minReadySeconds', actors, 'pods', (f) =>
      f.number === 0
        ? ['A pod counts as available as soon as it’s ready.', `${f.owner} counts a pod as available once it’s ready.`]
        : [
            `A new pod counts as available once it has been ready for ${duration(f.number)}.`,
            `${f.owner} counts a new pod as available only after it has stayed ready for ${duration(f.number)}.`,
          ],
    ),
  ]);
}

function historyRow(actors: readonly Actor[]): PartialRow {
  return row('spec.revisionHistoryLimit', actors, 'card', (f) => {
    if (f.number < 0) return undefined;
    return f.number === 0
      ? ['Keep no old versions, so you can’t roll back.', `${f.owner} keeps no old versions to roll back to.`]
      : [
          `Keep up to ${counted(f.number, 'old version')} that you can roll back to.`,
          `${f.owner} keeps up to ${counted(f.number, 'old version')} of its template for kubectl rollout undo.`,
        ];
  });
}

/** If both limits of a Deployment round to 0, its controller takes one pod down all the same. */
function maxUnavailable(f: Field): Sentences {
  if (isZero(f.text))
    return [
      'During an update, remove an old pod only when a new one is available.',
      `While ${f.owner} updates, it waits for a new pod to be available before it removes a working one.`,
    ];
  const hasNoSurge = f.kind === 'Deployment' && isZero(f.textAt('maxSurge')) && f.text.endsWith('%');
  const share = hasNoSurge
    ? `${f.text} of the pods (rounded down, but at least 1)`
    : podShare(f.text, f.kind === 'Deployment' ? 'down' : 'up');
  return [
    `During an update, up to ${share} may be unavailable.`,
    `While ${f.owner} updates, it lets up to ${share} be unavailable at a time.`,
  ];
}

function maxSurge(f: Field): Sentences {
  const extra = f.text.endsWith('%') ? `${f.text} more pods than usual (rounded up)` : counted(f.number, 'extra pod');
  return isZero(f.text)
    ? [
        'During an update, start no extra pods.',
        `While ${f.owner} updates, it removes an old pod before it adds a new one.`,
      ]
    : [`During an update, run up to ${extra}.`, `While ${f.owner} updates, it may run up to ${extra}.`];
}

const updateType = byValue((f) => ({
  RollingUpdate: [
    'When the template changes, replace the pods step by step.',
    `When you change the template of ${f.owner}, it replaces its pods step by step.`,
  ],
  Recreate: [
    'To update, stop all old pods first. That means downtime.',
    `When you change the template of ${f.owner}, it stops all old pods before it starts new ones.`,
  ],
  OnDelete: [
    'A pod gets a new template only when you delete it.',
    `When you change the template of ${f.owner}, its pods stay as they are until you delete them.`,
  ],
}));

const deploymentRows = [
  ...sharedRows(['deployment-controller', 'replicaset-controller']),
  historyRow(DEPLOYMENT),
  ...below('spec', [
    row('replicas', ['deployment-controller', 'replicaset-controller'], 'pods', replicas),
    row('strategy.type', DEPLOYMENT, 'pods', updateType),
    row('strategy.rollingUpdate.maxSurge', DEPLOYMENT, 'pods', maxSurge),
    row('strategy.rollingUpdate.maxUnavailable', DEPLOYMENT, 'pods', maxUnavailable),
    row('progressDeadlineSeconds', DEPLOYMENT, 'card', (f) => [
      `Report a rollout as stuck after ${duration(f.number)} without progress.`,
      `If a rollout of ${f.owner} makes no progress for ${duration(f.number)}, its status says so. It doesn’t roll back by itself.`,
    ]),
    row(
      'paused',
      DEPLOYMENT,
      'card',
      byValue((f) => ({
        true: ['Don’t roll out changes to the template for now.', `${f.owner} rolls out nothing until you resume it.`],
        false: [
          'Roll out changes to the template right away.',
          `${f.owner} isn’t paused, so it rolls out each change.`,
        ],
      })),
    ),
  ]),
];

const statefulSetRows = [
  ...sharedRows(STATEFUL_SET),
  historyRow(STATEFUL_SET),
  ...below('spec', [
    row('replicas', STATEFUL_SET, 'pods', replicas),
    row('serviceName', STATEFUL_SET, 'line', (f) => {
      const host = `${f.name}-${Number(f.at('ordinals/start') ?? 0)}.${f.text}`;
      return [
        `A headless Service ${f.text}${f.see('name')} gives each pod a DNS name, such as ${host}.`,
        `Each pod of ${f.owner} gets a DNS name such as ${host}, if a headless Service ${f.text} selects it. You must create that Service yourself.`,
      ];
    }),
    row(
      'podManagementPolicy',
      STATEFUL_SET,
      'pods',
      byValue((f) => ({
        OrderedReady: [
          'Start the pods in order, each when the one before is ready.',
          `${f.owner} starts its pods one at a time, and waits until each is ready.`,
        ],
        Parallel: [
          'When scaling, start or stop pods without waiting for each other.',
          `When ${f.owner} scales, it doesn’t wait for one pod before it starts or stops the next.`,
        ],
      })),
    ),
    row('updateStrategy.type', STATEFUL_SET, 'pods', updateType),
    row('updateStrategy.rollingUpdate.partition', STATEFUL_SET, 'pods', (f) =>
      f.number === 0
        ? ['An update reaches all pods.', `${f.owner} holds none of its pods back from an update.`]
        : [
            `An update leaves the first ${f.number === 1 ? 'pod' : `${f.number} pods`} on the old version.`,
            `When ${f.owner} updates, it leaves its first ${f.number === 1 ? 'pod' : `${f.number} pods`} on the old version.`,
          ],
    ),
    row('volumeClaimTemplates', STATEFUL_SET, 'line', (f) =>
      sizeOf(f.value) === 0
        ? undefined
        : [
            'Each pod gets its own storage, made from what follows.',
            `${f.owner} creates PersistentVolumeClaims for each pod. A pod that is replaced gets the same ones back.`,
          ],
    ),
    row('persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}', STATEFUL_SET, 'line', (f) => {
      const when = f.key === 'whenDeleted' ? 'the StatefulSet is deleted' : 'scaling down removes their pod';
      const verb = f.text === 'Delete' ? 'Delete' : 'Keep';
      return [
        `${verb} the claims when ${when}.`,
        `The claims of ${f.owner} are ${verb === 'Keep' ? 'kept' : 'deleted'} when ${when}.`,
      ];
    }),
  ]),
];

const daemonSetRows = [
  ...sharedRows(DAEMON_SET),
  historyRow(DAEMON_SET),
  ...below('spec.updateStrategy', [
    row('type', DAEMON_SET, 'pods', updateType),
    row('rollingUpdate.maxSurge', DAEMON_SET, 'pods', maxSurge),
    row('rollingUpdate.maxUnavailable', DAEMON_SET, 'pods', maxUnavailable),
  ]),
];

export const workloadRows: readonly Row[] = [
  ...rowsOf(['Deployment'], deploymentRows),
  ...rowsOf(
    ['ReplicaSet'],
    [...sharedRows(['replicaset-controller']), row('spec.replicas', ['replicaset-controller'], 'pods', replicas)],
  ),
  ...rowsOf(['StatefulSet'], statefulSetRows),
  ...rowsOf(['DaemonSet'], daemonSetRows),
];
