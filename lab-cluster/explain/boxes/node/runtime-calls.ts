// The kubelet's calls through CRI for one pod, from the spans of the runtime, and how far they have built the pod.
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { outcomeOf } from '../../../base/sim/decision.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { SpanRecord } from '../../../base/sim/span-ring.ts';
import type { BuildStep, NodeBox, StepState } from '../../../pictures/inside/node/node-types.ts';
import { callFailed } from '../../../components/node/runtime/decisions.ts';
import { endOfRun } from '../machine-source.ts';
import { type NodeSource, processesOf } from './node-source.ts';

export interface RuntimeCall {
  readonly method: string;
  readonly step: BuildStep;
  readonly span: SpanRecord;
  /** Infinite while it lasts. A call also ends with its runtime. */
  readonly endUs: Micros;
  readonly hasFailed: boolean;
}

const METHODS: Readonly<Record<string, readonly [string, BuildStep]>> = {
  sandbox: ['RunPodSandbox', 'sandbox'],
  pull: ['PullImage', 'image'],
  create: ['CreateContainer', 'process'],
  start: ['StartContainer', 'process'],
  stop: ['StopContainer', 'process'],
};

export function callsFor(source: NodeSource, pod: Pod): readonly RuntimeCall[] {
  const prefix = `pods/${keyOf(pod)}/`;
  // The kubelet knows a static pod by another UID than its mirror pod has.
  const uid = pod.metadata.annotations?.['kubernetes.io/config.mirror'] ?? pod.metadata.uid;
  return source.spans.flatMap((span) => {
    const [method, step] = METHODS[span.verb] ?? [];
    // The span of a pull names only the image. The kubelet's pass names the pod.
    const named = step === 'image' ? source.span(span.cause) : span;
    if (!method || !step || !named || !`${named.object}/`.startsWith(prefix) || (named.end.uid ?? uid) !== uid)
      return [];
    const endUs = span.endUs >= 0 ? span.endUs : endOfRun(source, processesOf(source).runtime, span.startUs);
    return {
      method,
      step,
      span,
      endUs,
      hasFailed: span.endUs >= 0 ? outcomeOf(span.end) === 'failed' : endUs < Infinity,
    };
  });
}

export function isPluginFailure({ span }: RuntimeCall): boolean {
  return callFailed.factsOf(span.end)?.isOfPlugin === true;
}

/** `begun` are the calls up to the moment. */
export function stepsOf(
  begun: readonly RuntimeCall[],
  pod: Pod | undefined,
  atUs: Micros,
): Pick<NodeBox, 'steps' | 'lit'> {
  const calls = begun.slice(
    Math.max(
      0,
      begun.findLastIndex(({ step }) => step === 'sandbox'),
    ),
  );
  const stateOf = (step: BuildStep): StepState => {
    const call = calls.findLast((each) => each.step === step);
    if (call === undefined) return 'open';
    return call.endUs > atUs ? 'running' : call.hasFailed ? 'failed' : call.span.verb === 'create' ? 'running' : 'done';
  };
  const [sandbox, image, process] = [stateOf('sandbox'), stateOf('image'), stateOf('process')];
  const isOfPlugin = sandbox === 'failed' && calls.some(isPluginFailure);
  const address =
    pod?.spec.hostNetwork === true ? 'skipped' : isOfPlugin ? 'failed' : sandbox === 'done' ? 'done' : 'open';
  return {
    steps: { sandbox, address, image: image === 'open' && process !== 'open' ? 'skipped' : image, process },
    lit: isOfPlugin ? 'address' : calls.at(-1)?.step,
  };
}
