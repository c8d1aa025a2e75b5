// The horizontal pod autoscaler compares a metric with its target, and scales a workload or holds back.
import type { MetricTarget } from '../../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { counted } from '../../../../base/text/phrases.ts';
import {
  type AutoscalerFacts,
  autoscalerSynced,
  type Finding,
  type Reading,
  type ScaleLimit,
} from '../../../../components/controllers/pod-autoscaler/autoscaler-decisions.ts';
import { cell, code, countCell, say, strong } from '../../wording.ts';
import { type Operation, defineWorkloadRule, type Pass } from './workload-rule.ts';

type AutoscalerPass = Pass<AutoscalerFacts>;

export const podAutoscaler = defineWorkloadRule({
  decision: autoscalerSynced,
  operations(pass) {
    const { scaled } = pass.facts;
    const operation = scaled === undefined ? holding(pass) : scaling(pass, scaled.to);
    return operation === undefined ? [] : [operation];
  },
});

function scaling({ span, facts, writes }: AutoscalerPass, to: number): Operation {
  const { name, kind, current, finding } = facts;
  const limit = limitOf(finding);
  const { because, cells } = measurement(finding);
  const isBound = limit?.rule === 'minReplicas' || limit?.rule === 'maxReplicas';
  return {
    rule: to > current ? 'up' : 'down',
    writes: writes.filter(({ object }) => object !== span.object),
    did: `scaled ${name} from ${current} to ${to}${isBound && because ? ` (${limit.rule})` : ''}`,
    because: because ?? (limit && limitText(limit)),
    cells: [...cells, cell('So it sets', say`replicas: ${current} \u2192 ${strong(String(to))}`)],
    note:
      finding.type !== 'measured'
        ? 'The autoscaler overrides a size outside its bounds.'
        : limit
          ? `The metric asks for ${counted(finding.desired, 'pod')}, but ${limitText(limit)}.`
          : 'It multiplies the number of pods by the ratio of metric and target, and rounds up.',
    labels: [`scale ${kind} ${name}`, `scale to ${to}`, 'scale'],
    pace: `to ${to} in all${isBound ? ` (${limit.rule})` : ''}`,
  };
}

/** It looks every 15 s. Only a limit that begins to apply, and the state after the last look, are steps. */
function holding({ facts, all, index }: AutoscalerPass): Operation | undefined {
  const { kind, name, current, finding } = facts;
  const limit = limitOf(finding);
  const { because, cells } = measurement(finding);
  const operation = {
    rule: limit?.rule ?? finding.type,
    did: `kept ${name} at ${counted(current, 'pod')}`,
    cells: [...cells, countCell('Have', current, 'pod')],
    labels: ['change nothing', 'wait'],
  };
  if (limit?.rule === 'stabilizationWindowSeconds')
    return {
      ...operation,
      because: limitText(limit),
      note: 'It follows the metric only after the whole window, so that the size does not flap.',
    };
  const last = all.at(-1)?.finding;
  if (
    last?.type !== finding.type ||
    limitOf(last)?.rule !== limit?.rule ||
    all.some((each) => each.scaled !== undefined)
  )
    return undefined;
  const failure = { ...operation, did: `cannot scale ${name}`, isFailed: true };
  switch (finding.type) {
    case 'no-target':
      return {
        ...failure,
        because: `it cannot read that ${kind}`,
        cells: [cell('scaleTargetRef', code(`${kind} ${name}`), 'failed')],
        note: finding.message,
      };
    case 'no-metric': {
      const unknown = [cell('Metric', '<unknown>'), ...operation.cells];
      if (finding.missingRequest !== undefined)
        return {
          ...failure,
          cells: unknown,
          because: `a container has no ${metricName(finding.missingRequest)} request`,
          note: 'Utilization is a percentage of the request, so every container needs one.',
        };
      return index < all.length - 1
        ? undefined
        : {
            ...operation,
            cells: unknown,
            because: 'it could not compute its metric',
            note: 'It tries again every 15 s. kubectl describe hpa shows the error.',
          };
    }
    case 'zero':
      return { ...operation, because: 'scaling to zero turns autoscaling off' };
    case 'out-of-bounds':
      return undefined;
    case 'measured':
      return {
        ...operation,
        did: limit && limit.rule !== 'rate' ? `${operation.did} (${limit.rule})` : operation.did,
        because: limit?.rule === 'rate' ? limitText(limit) : because,
        note: 'It checks again every 15 s.',
      };
  }
}

function limitOf(finding: Finding): ScaleLimit | undefined {
  return 'limit' in finding ? finding.limit : undefined;
}

function limitText({ rule, value }: ScaleLimit): string {
  if (rule === 'stabilizationWindowSeconds') return `the stabilization window of ${value} s is not over`;
  return rule === 'rate' ? `its scaling policy allows ${value} for now` : `${rule} is ${value}`;
}

function measurement(finding: Finding): Pick<Operation, 'because' | 'cells'> {
  if (finding.type !== 'measured' || finding.reading === undefined) return { cells: [] };
  const { name, now, target } = readingTexts(finding.reading);
  return {
    because: `${name} is at ${now} and the target is ${target}`,
    cells: [cell(name, `${now}, target ${target}`), countCell('Asks for', finding.desired, 'pod')],
  };
}

function readingTexts({ spec, status }: Reading): Readonly<Record<'name' | 'now' | 'target', string>> {
  const source =
    (['resource', 'containerResource', 'pods', 'object'] as const).find((key) => spec[key] !== undefined) ?? 'external';
  const wanted = spec[source];
  const field =
    (['averageValue', 'averageUtilization'] as const).find((key) => wanted?.target[key] !== undefined) ?? 'value';
  const text = (amount: MetricTarget | undefined): string =>
    `${amount?.[field] ?? 0}${field === 'averageUtilization' ? '%' : ''}`;
  const name = wanted === undefined ? spec.type : 'metric' in wanted ? wanted.metric.name : wanted.name;
  return { name: metricName(name), now: text(status[source]?.current), target: text(wanted?.target) };
}

function metricName(name: string): string {
  return name === 'cpu' ? 'CPU' : name;
}
