// The rows of autoscalers, disruption budgets, quotas, limit ranges and priorities.
import { counted } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import type { Field } from '../field.ts';
import { amountOf, duration, isZero, podShare } from '../words/amounts.ts';
import { andTheOthers, label } from '../words/selectors.ts';
import { below, byValue, entryOf, row, rowsOf } from './define.ts';
import { expressionRows } from './expressions.ts';

const AUTOSCALER: readonly Actor[] = ['horizontal-pod-autoscaler'];
const DISRUPTION: readonly Actor[] = ['disruption-controller'];
const API_SERVER: readonly Actor[] = ['kube-apiserver'];

function target(f: Field): string {
  return `${f.textAt('/spec/scaleTargetRef/kind')} ${f.textAt('/spec/scaleTargetRef/name')}`;
}

function scaling(f: Field, note: string): Sentences {
  const [min, max] = [Number(f.at('/spec/minReplicas') ?? 1), Number(f.at('/spec/maxReplicas'))];
  const range = min === max ? `at exactly ${counted(max, 'pod')}` : `between ${min} and ${counted(max, 'pod')}`;
  return [note, `${f.owner} keeps ${target(f)} ${range}. ${note}`];
}

function resourceName(name: string): string {
  return name === 'cpu' ? 'CPU' : name;
}

function utilization(f: Field, resource: string): Sentences {
  return scaling(
    f,
    `Aim for the pods to use ${f.text}% of the ${resourceName(resource)} that they request, on average.`,
  );
}

const METRIC_SOURCES = {
  Resource: 'Scale by the CPU or memory that the pods use.',
  ContainerResource: 'Scale by what one container in each pod uses.',
  Pods: 'Scale by a custom metric of the pods.',
  Object: 'Scale by a metric of another object.',
  External: 'Scale by a metric from outside the cluster.',
};

const autoscalerRows = below('spec', [
  row('scaleTargetRef.apiVersion', AUTOSCALER, 'tag', (f) =>
    scaling(f, `The workload to scale is in the API ${f.text}.`),
  ),
  row('scaleTargetRef.kind', AUTOSCALER, 'tag', (f) => scaling(f, `The workload to scale is of the kind ${f.text}.`)),
  row('scaleTargetRef.name', AUTOSCALER, 'tag', (f) =>
    scaling(f, `Adjust the replicas of ${target(f)}${f.see('name')}.`),
  ),
  row('minReplicas', AUTOSCALER, 'tag', (f) =>
    scaling(
      f,
      f.number === 0 ? 'It may scale down to no pods at all.' : `Never scale below ${counted(f.number, 'pod')}.`,
    ),
  ),
  row('maxReplicas', AUTOSCALER, 'tag', (f) => scaling(f, `Never scale above ${counted(f.number, 'pod')}.`)),
  row('targetCPUUtilizationPercentage', AUTOSCALER, 'tag', (f) => utilization(f, 'cpu')),
  row('metrics[].type', API_SERVER, 'tag', (f) => {
    const note = entryOf(METRIC_SOURCES, f.text);
    return note === undefined ? undefined : scaling(f, note);
  }),
  ...below('metrics[].resource', [
    row('name', AUTOSCALER, 'tag', (f) => scaling(f, `Watch how much ${resourceName(f.text)} the pods use.`)),
    row(
      'target.type',
      API_SERVER,
      'tag',
      byValue((f) => ({
        Utilization: scaling(f, 'The target is a percentage of what the pods request.'),
        AverageValue: scaling(f, 'The target is an amount for each pod.'),
      })),
    ),
    row('target.averageUtilization', AUTOSCALER, 'tag', (f) => utilization(f, f.textAt('../name'))),
    row('target.averageValue', AUTOSCALER, 'tag', (f) =>
      scaling(f, `Aim for each pod to use ${amountOf(f.textAt('../name'), f.text)}, on average.`),
    ),
  ]),
  row('behavior.{scaleUp,scaleDown}.stabilizationWindowSeconds', AUTOSCALER, 'tag', (f) => {
    const [way, load] = f.isIn('scaleUp') ? ['up', 'high'] : ['down', 'low'];
    const when =
      f.number === 0
        ? 'without waiting to see whether the change lasts'
        : `only once the load has stayed ${load} for ${duration(f.number)}`;
    return scaling(f, `Scale ${way} ${when}.`);
  }),
]);

function budget(f: Field, rule: string): Sentences {
  return [
    `Allow ${rule}.`,
    `${f.owner} allows ${rule}. A node drain respects that, but a crash, a rollout or kubectl delete doesn’t.`,
  ];
}

const NO_EVICTION = 'no eviction of a ready pod';

const budgetRows = below('spec', [
  row('minAvailable', DISRUPTION, 'tag', (f) => {
    if (isZero(f.text)) return budget(f, 'evictions even if no pod is left');
    if (f.text === '100%') return budget(f, NO_EVICTION);
    return budget(f, `evicting a ready pod only if that leaves at least ${podShare(f.text, 'up')} ready`);
  }),
  row('maxUnavailable', DISRUPTION, 'tag', (f) => {
    if (isZero(f.text)) return budget(f, NO_EVICTION);
    return budget(f, `evicting a ready pod only if that leaves at most ${podShare(f.text, 'up')} unavailable`);
  }),
  row('selector.matchLabels.*', DISRUPTION, 'tag', (f) => [
    `Protect the pods with ${f.hasSiblings ? 'all these labels' : 'this label'}${f.see('label')}.`,
    `${f.owner} protects the pods that have the label ${label(f)}${andTheOthers(f)}.`,
  ]),
  ...expressionRows('selector', DISRUPTION, 'pod'),
]);

function quota(f: Field): Sentences | undefined {
  const [, side = 'requests', resource] =
    /^(?:(requests|limits)\.)?(cpu|memory|storage|ephemeral-storage)$/.exec(f.key) ?? [];
  const isCount = /^(?:count\/.*|pods|services|secrets|configmaps|persistentvolumeclaims|replicationcontrollers)$/.test(
    f.key,
  );
  if (resource === undefined && !isCount) return undefined;
  const isScoped = (f.at('/spec/scopes') ?? f.at('/spec/scopeSelector')) !== undefined;
  const where = isScoped ? 'in this quota’s scope' : 'in the namespace';
  const amount = isZero(f.text) ? '0' : amountOf(resource ?? '', f.text);
  const note =
    resource === undefined
      ? `Limit the number of ${f.key.replace('count/', '')} ${where} to ${f.text}.`
      : `All ${resourceName(resource)} ${side} ${where} may total at most ${amount.replace(/ of (?:memory|storage)$/, '')}.`;
  return [note, `${note} The API server rejects a new object that would exceed ${f.owner}.`];
}

function limitRange(f: Field): Sentences | undefined {
  const [amount, type] = [amountOf(f.key, f.text), f.textAt('../type')];
  const what = entryOf({ Container: 'container', Pod: 'pod', PersistentVolumeClaim: 'claim' }, type);
  const note = entryOf(
    {
      default: `A ${what} without its own limit gets a limit of ${amount}.`,
      defaultRequest: `A ${what} with neither a request nor a limit requests ${amount}.`,
      min: `Reject a ${what} that asks for less than ${amount}.`,
      max: `Reject a ${what} that ${what === 'claim' ? 'asks for' : 'could use'} more than ${amount}.`,
    },
    String(f.path.at(-2)),
  );
  return what === undefined || note === undefined
    ? undefined
    : [note, `${note} ${f.owner} doesn’t change what already exists in its namespace.`];
}

export const capacityRows: readonly Row[] = [
  ...rowsOf(['HorizontalPodAutoscaler'], autoscalerRows),
  ...rowsOf(['PodDisruptionBudget'], budgetRows),
  ...rowsOf(['ResourceQuota'], [row('spec.hard.*', API_SERVER, 'none', quota)]),
  ...rowsOf(
    ['LimitRange'],
    below('spec.limits[]', [
      row('type', API_SERVER, 'none', (f) => [
        `These rules apply to each ${f.text}.`,
        `These rules of ${f.owner} apply to each new ${f.text} in its namespace.`,
      ]),
      row('{default,defaultRequest,min,max}.*', API_SERVER, 'none', limitRange),
    ]),
  ),
  ...rowsOf(
    ['PriorityClass'],
    [
      row('description', [], 'none', (f) => [
        'This text is only for people.',
        `This text tells people when to use ${f.owner}.`,
      ]),
      row(
        'globalDefault',
        API_SERVER,
        'none',
        byValue((f) => ({
          true: [
            'New pods that name no class get this one.',
            `New pods without a priorityClassName get the priority of ${f.owner}.`,
          ],
          false: ['Only pods that name this class get it.', `Only pods that name ${f.owner} get its priority.`],
        })),
      ),
      row('value', API_SERVER, 'none', (f) => [
        `Its pods get the priority ${f.text}. A higher number goes first.`,
        `Pods that use ${f.owner} get the priority ${f.text}, so they’re scheduled before pods with a lower one.`,
      ]),
    ],
  ),
];
