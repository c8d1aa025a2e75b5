// `kubectl autoscale`: creates a HorizontalPodAutoscaler for an object.
import { isQuantity } from '../../../api/shared/quantities/quantity.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { createObject, requireFlags } from '../create/generator.ts';
import { type JsonMap, valueAt } from '../values.ts';
import { findTargets, forEach } from '../write/targets.ts';
import { fileFlags } from '../cli/builder.ts';
import { createWriter, recordFlag, saveConfigFlag, writeFlags } from '../write/writer.ts';

const DEPRECATED =
  "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n";
const LOAD_ADVICE = 'To see scaling under load, use registry.k8s.io/hpa-example.';

export const autoscale = defineCommand({
  name: 'autoscale',
  summary: 'Auto-scale a deployment, replica set, stateful set, or replication controller',
  usage: '(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]',
  example: 'kubectl autoscale deployment web --min=2 --max=10 --cpu=50%',
  completes: 'objects',
  flags: {
    ...writeFlags,
    ...fileFlags,
    ...saveConfigFlag,
    ...recordFlag,
    name: { type: 'string', help: 'The name of the autoscaler. The default is that of the object.' },
    min: { type: 'int', default: -1, help: 'The lowest number of pods.' },
    max: { type: 'int', default: -1, help: 'The highest number of pods. Required.' },
    cpu: { type: 'string', help: 'The target for each pod: a share of its request (50%) or an amount (500m).' },
    memory: { type: 'string', help: 'The target for each pod: a share of its request (50%) or an amount (200Mi).' },
    'cpu-percent': { type: 'int', default: -1, isHidden: true, help: 'The earlier form of --cpu.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const { min, max, 'cpu-percent': percent } = flags;
    if (line.given.has('cpu-percent')) yield* ctx.complain(DEPRECATED);
    requireFlags(line, ['max']);
    const writer = yield* createWriter(ctx, line, 'kubectl-autoscale');
    if (max < 1) fail(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
    if (max < min) fail(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    if (percent > 0 && flags.cpu !== '') fail('--cpu-percent and --cpu are mutually exclusive');
    const metrics = [...metricOf('cpu', percent > 0 ? `${percent}%` : flags.cpu), ...metricOf('memory', flags.memory)];
    const { targets, errors } = yield* findTargets(ctx, { ...flags, args });
    yield* forEach(targets, errors, function* ({ object, resource, name, namespace = ctx.namespace }) {
      const { apiVersion, kind } = object;
      const type = `${resource.group}/${resource.version}, Resource=${resource.plural}`;
      if (!resource.subresources.includes('scale'))
        fail(`cannot autoscale a ${kind}: could not find scale subresource for ${type} in discovery information`);
      const spec = {
        scaleTargetRef: { apiVersion, kind, name },
        minReplicas: min > 0 ? min : undefined,
        maxReplicas: max,
        metrics,
      };
      const fields = { metadata: { name: flags.name || name }, spec };
      yield* writer.reportTyped(
        yield* createObject(writer, 'horizontalpodautoscalers', fields, { namespace }),
        'autoscaled',
      );
      // Simplified: the placeholder for an unknown image does little work for a request.
      for (const image of imagesOf(object).filter((one) => ctx.link.isUnknownImage?.(one) === true))
        yield* ctx.complain(
          `kubelab does not know the image ${image}, and only assumes its CPU and memory use. ${LOAD_ADVICE}\n`,
        );
    });
  },
});

function imagesOf(workload: unknown): readonly string[] {
  const containers = valueAt(workload, ['spec', 'template', 'spec', 'containers']);
  return Array.isArray(containers)
    ? containers.map((one) => valueAt(one, ['image'])).filter((image) => typeof image === 'string')
    : [];
}

/** A plain number means millicores or mebibytes. */
function metricOf(name: 'cpu' | 'memory', text: string): readonly JsonMap[] {
  if (text === '') return [];
  const metric = (target: JsonMap): readonly JsonMap[] => [{ type: 'Resource', resource: { name, target } }];
  if (text.endsWith('%')) {
    const share = text.slice(0, -1);
    return /^\d+$/.test(share)
      ? metric({ type: 'Utilization', averageUtilization: Number(share) })
      : fail(`invalid percentage value: ${share}`);
  }
  const averageValue = /^[\d.]+$/.test(text) ? `${text}${name === 'cpu' ? 'm' : 'Mi'}` : text;
  return isQuantity(averageValue)
    ? metric({ type: 'AverageValue', averageValue })
    : fail(`invalid resource ${name} value: ${text}`);
}
