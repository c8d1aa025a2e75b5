// The lanes of a node: the calls of the latest attempt to build, restart or stop the followed pod.
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { Lane, LaneBar, LaneMoment, Lanes } from '../../../pictures/inside/lane-types.ts';
import type { BuildStep } from '../../../pictures/inside/node/node-types.ts';
import { sandboxMade } from '../../../components/node/runtime/decisions.ts';
import { distinct } from '../../request-flow/wording.ts';
import { type MachineSource, scaleAround } from '../machine-source.ts';
import { isPluginFailure, type RuntimeCall } from './runtime-calls.ts';

/** Less than the shortest back-off. */
const ATTEMPT_GAP_US = 8_000_000;
const NAMES: Readonly<Record<BuildStep, string>> = {
  sandbox: '1 Sandbox',
  address: '2 Address',
  image: '3 Image',
  process: '4 Process',
};

export function callLanes({ atUs, nowUs }: MachineSource, all: readonly RuntimeCall[], latest: RuntimeCall): Lanes {
  const continues = (index: number): boolean =>
    (all[index]?.span.startUs ?? Infinity) - (all[index - 1]?.endUs ?? -Infinity) < ATTEMPT_GAP_US;
  let from = all.indexOf(latest);
  let to = from + 1;
  while (continues(from)) from--;
  while (continues(to)) to++;
  const calls = all.slice(from, to);
  const fromUs = calls[0]?.span.startUs ?? atUs;
  const toUs = Math.min(nowUs, Math.max(...calls.map(({ endUs }) => endUs)));
  const callsOf = (step: BuildStep): readonly RuntimeCall[] => calls.filter((call) => call.step === step);
  const laneOf = (step: BuildStep, otherwise: string | undefined): Lane => {
    const own = callsOf(step);
    const tookUs = own.reduce((sum, { span, endUs }) => sum + Math.max(0, Math.min(endUs, atUs) - span.startUs), 0);
    const last = own.findLast(({ endUs }) => endUs <= atUs);
    return {
      id: step,
      name: NAMES[step],
      need: latest.step === step ? 'needed' : own.length === 0 ? 'spare' : undefined,
      summary: last?.hasFailed
        ? { words: 'failed', tone: 'bad' }
        : tookUs > 0
          ? { words: periodText(tookUs) }
          : undefined,
      bars: own.map((call) => barOf(call, call === latest)),
      notes:
        own.length === 0 && otherwise !== undefined
          ? [{ fromUs, words: otherwise }]
          : shortCallNotes(own, fromUs, toUs),
    };
  };
  const moments = (['sandbox', 'image', 'process'] as const).flatMap((step) =>
    callsOf(step)
      .slice(0, 1)
      .map(({ span }): LaneMoment => ({ atUs: span.startUs, words: NAMES[step].toLowerCase(), tone: 'run' })),
  );
  const sandbox = all.slice(0, to).findLast(({ step }) => step === 'sandbox');
  const lanes = [
    laneOf('sandbox', 'exists already'),
    { ...laneOf('address', undefined), ...(sandbox && addressLane(sandbox, calls.includes(sandbox), fromUs)) },
    laneOf('image', calls.some(({ span }) => span.verb === 'create') ? 'already on the node' : undefined),
    laneOf('process', undefined),
  ];
  return { ...scaleAround(fromUs, toUs), atUs, nowUs, lanes, moments };
}

/** Short calls at the end of the scale have no room for their names, so these stand before them. */
function shortCallNotes(calls: readonly RuntimeCall[], fromUs: number, toUs: number): Lane['notes'] {
  const lengthUs = toUs - fromUs;
  const startUs = calls[0]?.span.startUs ?? fromUs;
  if (toUs - startUs >= lengthUs * 0.15) return [];
  const methods = distinct(calls.map(({ method }) => method));
  return [{ fromUs: startUs - lengthUs * 0.62, words: [methods.join(', '), ...methods.slice(-1)] }];
}

function barOf({ method, step, span, endUs, hasFailed }: RuntimeCall, isLatest: boolean): LaneBar {
  const subject = step === 'image' ? span.object : span.object.split('/')[3];
  return {
    fromUs: span.startUs,
    toUs: endUs < Infinity ? endUs : undefined,
    tone: hasFailed ? 'bad' : 'run',
    words: [
      ...(subject === undefined ? [] : [`${method} ${subject}`]),
      method,
      ...(step === 'process' ? [span.verb] : []),
    ],
    form: isLatest ? 'solid' : undefined,
  };
}

/** Simplified: the plugin takes no time of its own, so it is a mark at the end of RunPodSandbox. */
function addressLane(sandbox: RuntimeCall, isShown: boolean, fromUs: number): Partial<Lane> {
  const atUs = sandbox.endUs;
  if (isPluginFailure(sandbox))
    return {
      need: 'needed',
      marks: [{ atUs, kind: 'kill', label: 'CNI ADD' }],
      notes: [{ fromUs, words: 'CNI ADD failed', tone: 'bad' }],
    };
  const made = sandboxMade.factsOf(sandbox.span.end);
  if (made === undefined) return {};
  if (made.address === undefined) return { notes: [{ fromUs, words: 'hostNetwork: no CNI call' }] };
  if (!isShown) return { notes: [{ fromUs, words: `has ${made.address}` }] };
  return {
    summary: { words: 'part of 1' },
    marks: [{ atUs, kind: 'event' }],
    notes: [{ fromUs: atUs, words: [`CNI ADD: ${made.address}`, made.address] }],
  };
}
