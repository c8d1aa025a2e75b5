// Describes namespaces, and the kinds that limit or scale what runs in them.
import { type Describer, type Lines, readList } from './describer.ts';
import type { Fields } from './fields.ts';
import { created, dateText, head, indented, names, optional, pairs, section, selectorOf, table } from './lines.ts';

const SCOPES: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

export const limitDescribers: readonly Describer[] = [
  {
    kind: 'Namespace',
    omitsEvents: true,
    *lines(namespace) {
      const quotas = yield* readList('resourcequotas', namespace.name);
      const ranges = yield* readList('limitranges', namespace.name);
      const conditions = namespace
        .list('status.conditions')
        .map((one) =>
          [
            one.text('type'),
            one.text('status'),
            dateText(one.text('lastTransitionTime')),
            one.text('reason'),
            one.text('message'),
          ].join('\t'),
        );
      return [
        ...head(namespace),
        `Status:\t${namespace.text('status.phase')}`,
        ...(conditions.length === 0
          ? []
          : section('Conditions', table('Type\tStatus\tLastTransitionTime\tReason\tMessage', conditions))),
        quotas.length === 0 ? '\nNo resource quota.' : '\nResource Quotas',
        ...indented(
          quotas.flatMap((quota) => [
            `Name:\t${quota.name}`,
            ...quotaLines(quota, '--------\t---\t---').map((line) => line.trimStart()),
          ]),
        ),
        ...(ranges.length === 0
          ? ['\nNo LimitRange resource.']
          : ['\nResource Limits', ...indented(rangeLines(ranges), ' ')]),
      ];
    },
  },
  {
    kind: 'ResourceQuota',
    omitsEvents: true,
    lines: (quota) => [...names(quota), ...quotaLines(quota, '--------\t----\t----')],
  },
  { kind: 'LimitRange', omitsEvents: true, lines: (range) => [...names(range), ...rangeLines([range])] },
  {
    kind: 'PodDisruptionBudget',
    lines: (budget) => [
      ...names(budget),
      ...optional('Min available', budget.text('spec.minAvailable')),
      ...optional('Max unavailable', budget.text('spec.maxUnavailable')),
      `Selector:\t${budget.has('spec.selector') ? selectorOf(budget, 'spec.selector') : '<unset>'}`,
      'Status:',
      `    Allowed disruptions:\t${budget.number('status.disruptionsAllowed')}`,
      `    Current:\t${budget.number('status.currentHealthy')}`,
      `    Desired:\t${budget.number('status.desiredHealthy')}`,
      `    Total:\t${budget.number('status.expectedPods')}`,
    ],
  },
  {
    kind: 'PriorityClass',
    lines: (priority) => [
      `Name:\t${priority.name}`,
      `Value:\t${priority.number('value')}`,
      `GlobalDefault:\t${priority.flag('globalDefault')}`,
      `PreemptionPolicy:\t${priority.text('preemptionPolicy')}`,
      `Description:\t${priority.text('description')}`,
      `Annotations:\t${pairs(priority, 'metadata.annotations').join(',') || '<none>'}`,
    ],
  },
  { kind: 'HorizontalPodAutoscaler', lines: autoscalerLines },
];

function quotaLines(quota: Fields, dashes: string): Lines {
  const scopes = quota.texts('spec.scopes').toSorted();
  return [
    ...optional('Scopes', scopes.join(', ')),
    ...scopes.flatMap((scope) => (SCOPES[scope] === undefined ? [] : [` * ${SCOPES[scope]}`])),
    'Resource\tUsed\tHard',
    dashes,
    ...quota
      .entries('status.hard')
      .map(([name, hard]) => `${name}\t${quota.entry('status.used', name) ?? '0'}\t${hard}`),
  ];
}

function rangeLines(ranges: readonly Fields[]): Lines {
  const fields = ['min', 'max', 'defaultRequest', 'default', 'maxLimitRequestRatio'];
  const rows = ranges
    .flatMap((range) => range.list('spec.limits'))
    .flatMap((limit) => {
      const resources = new Set(fields.flatMap((field) => limit.entries(field).map(([name]) => name)));
      return [...resources].map((name) =>
        [limit.text('type'), name, ...fields.map((field) => limit.entry(field, name) ?? '-')].join('\t'),
      );
    });
  return table('Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio', rows);
}

function autoscalerLines(autoscaler: Fields): Lines {
  const [spec, status] = [autoscaler.at('spec'), autoscaler.at('status')];
  const kind = spec.text('scaleTargetRef.kind');
  const conditions = status
    .list('conditions')
    .map((one) => ['type', 'status', 'reason', 'message'].map((field) => one.text(field)).join('\t'));
  return [
    ...head(autoscaler),
    created(autoscaler),
    `Reference:\t${kind}/${spec.text('scaleTargetRef.name')}`,
    'Metrics:\t( current / target )',
    ...indented(spec.list('metrics').map((metric, at) => metricLine(metric, status.list('currentMetrics')[at]))),
    `Min replicas:\t${spec.text('minReplicas', '<unset>')}`,
    `Max replicas:\t${spec.text('maxReplicas')}`,
    ...section('Behavior', [
      ...behaviorLines('Scale Up', spec.at('behavior.scaleUp')),
      ...behaviorLines('Scale Down', spec.at('behavior.scaleDown')),
    ]),
    `${kind} pods:\t${status.number('currentReplicas')} current / ${status.number('desiredReplicas')} desired`,
    ...(conditions.length === 0 ? [] : section('Conditions', table('Type\tStatus\tReason\tMessage', conditions))),
  ];
}

function metricLine(metric: Fields, status: Fields | undefined): string {
  const field = metric.text('type').replace(/^./, (letter) => letter.toLowerCase());
  const source = metric.at(field);
  const current = (path: string): string => status?.text(`${field}.current.${path}`) || '<unknown>';
  const measure = source.has('target.averageValue') ? 'averageValue' : 'value';
  const values = `${current(measure)} / ${source.text(`target.${measure}`)}`;
  const [name, target] = [
    JSON.stringify(source.text('metric.name')),
    measure === 'value' ? '(target value)' : '(target average value)',
  ];
  if (field === 'pods') return `${name} on pods:\t${values}`;
  if (field === 'external') return `${name} ${target}:\t${values}`;
  if (field === 'object')
    return `${name} on ${source.text('describedObject.kind')}/${source.text('describedObject.name')} ${target}:\t${values}`;
  const title = `resource ${source.text('name')}${source.has('container') ? ` of container "${source.text('container')}"` : ''} on pods`;
  if (measure === 'averageValue') return `${title}:\t${values}`;
  const used =
    current('averageUtilization') === '<unknown>'
      ? '<unknown>'
      : `${current('averageUtilization')}% (${current('averageValue')})`;
  return `${title}  (as a percentage of request):\t${used} / ${source.text('target.averageUtilization')}%`;
}

function behaviorLines(title: string, rules: Fields): Lines {
  const policies = rules
    .list('policies')
    .map(
      (one) => `- Type: ${one.text('type')}\tValue: ${one.text('value')}\tPeriod: ${one.text('periodSeconds')} seconds`,
    );
  return section(title, [
    ...(rules.has('stabilizationWindowSeconds')
      ? [`Stabilization Window: ${rules.text('stabilizationWindowSeconds')} seconds`]
      : []),
    ...(policies.length === 0
      ? []
      : [`Select Policy: ${rules.text('selectPolicy', 'Max')}`, ...section('Policies', policies)]),
  ]);
}
