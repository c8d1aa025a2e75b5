// Paints the programs of a node, and the four numbered steps in which they build a pod.
import { type Area, at, walk } from '../../architecture/area.ts';
import type { Point } from '../../layout-types.ts';
import { paintArrow, paintNumber } from '../../paint/marks.ts';
import { type Canvas, inFull, MUTED, STRONG, toned } from '../kit/canvas.ts';
import { type NamedBox, paintNamed } from '../kit/shapes.ts';
import type { Words } from '../lane-types.ts';
import type { NodeLayout } from './node-layout.ts';
import type { BuildStep, NodeBox, ProgramState, StepState } from './node-types.ts';

interface Program extends Pick<NamedBox, 'icon' | 'name'> {
  readonly id: 'kubelet' | 'adapter' | 'runtime' | 'proxy' | 'plugin' | 'handler';
  readonly job: Words;
  readonly state: ProgramState | 'absent';
  readonly steps: readonly BuildStep[];
}

const STEPS: readonly BuildStep[] = ['sandbox', 'address', 'image', 'process'];
const STEP_STATES: Readonly<Record<StepState, string>> = {
  open: 'no call',
  running: 'under way',
  done: 'done',
  skipped: 'not needed',
  failed: 'failed',
};
const TROUBLES = { running: undefined, paused: 'paused', stopped: 'not running', absent: 'not installed' };
const RUNTIMES = { containerd: 'containerd', 'cri-o': 'CRI-O', docker: ['Docker Engine', 'Docker'] };

function programsOf({ kubelet, proxy, plugin, runtime: { product, state, handler } }: NodeBox): readonly Program[] {
  const isDocker = product === 'docker';
  const adapter: Program = {
    id: 'adapter',
    icon: 'swap',
    name: 'cri-dockerd',
    job: ['translates for Docker', 'translates'],
    state,
    steps: [],
  };
  const giving = ['gives the pod its IP', 'gives the IP'];
  return [
    {
      id: 'kubelet',
      icon: 'kubelet',
      name: 'kubelet',
      job: ['says what must run', 'gives orders'],
      state: kubelet,
      steps: [],
    },
    ...(isDocker ? [adapter] : []),
    {
      id: 'runtime',
      icon: 'runtime',
      name: RUNTIMES[product],
      job: isDocker ? 'uses containerd' : 'the runtime',
      state,
      steps: ['sandbox', 'image'],
    },
    {
      id: 'plugin',
      icon: 'plug',
      name: plugin && plugin !== 'bridge' ? `CNI: ${plugin}` : 'CNI plugin',
      job: giving,
      state: plugin ? 'running' : 'absent',
      steps: ['address'],
    },
    {
      id: 'handler',
      icon: 'play',
      name: handler,
      job: ['starts the process', 'starts it'],
      state: 'running',
      steps: ['process'],
    },
    {
      id: 'proxy',
      icon: 'proxy',
      name: 'kube-proxy',
      job: ['writes the rules', 'writes rules'],
      state: proxy,
      steps: [],
    },
  ];
}

export function paintPrograms(canvas: Canvas, node: NodeBox, layout: NodeLayout): void {
  for (const { id, icon, name, job, state, steps } of programsOf(node)) {
    const box = layout[id];
    const isLit = steps.some((step) => step === node.lit);
    const hasFailed = isLit && node.lit !== undefined && node.steps[node.lit] === 'failed';
    const trouble = node.isOff ? 'off' : (TROUBLES[state] ?? (hasFailed ? 'a call failed' : undefined));
    const isAbsent =
      node.isOff ||
      (trouble !== undefined && (node.capacity.length === 0 || (id === 'proxy' && node.rules === 'none')));
    const tone = isAbsent
      ? 'idle'
      : state === 'paused'
        ? 'warn'
        : trouble
          ? 'bad'
          : isLit
            ? 'lit'
            : id === 'proxy'
              ? 'traffic'
              : 'run';
    const progress = steps
      .map((step) => `. Step ${STEPS.indexOf(step) + 1}, ${step}: ${STEP_STATES[node.steps[step]]}`)
      .join('');
    const hasLegend = id === 'runtime' && node.runtime.product !== 'docker' && state === 'running';
    const detail =
      hasLegend && box.height < 28 ? undefined : trouble ? ({ words: trouble, tone } as const) : { words: job };
    canvas.part({ id, box, label: `${inFull(name)}: ${trouble ?? inFull(job)}${progress}` }, () => {
      paintNamed(canvas, box, {
        icon: trouble && box.height < 28 ? 'cross' : icon,
        name,
        tone,
        detail,
        isComponent: true,
        form: isLit ? 'acting' : 'plain',
      });
      if (hasLegend) paintLegend(canvas, node, box);
    });
  }
  paintCalls(canvas, node, layout);
}

function paintStep({ pen }: Canvas, { steps, lit }: NodeBox, step: BuildStep, centre: Point): void {
  const state = step === lit ? 'now' : steps[step] === 'open' || steps[step] === 'skipped' ? 'next' : 'done';
  paintNumber(pen, STEPS.indexOf(step) + 1, centre, {
    ink: steps[step] === 'failed' ? 'bad' : 'lit',
    state,
    radius: 8,
  });
}

function paintLegend(canvas: Canvas, node: NodeBox, box: Area): void {
  const isTall = box.height >= 40;
  for (const [index, step] of (['sandbox', 'image'] as const).entries()) {
    const state = node.steps[step];
    const centre = isTall
      ? at(box.right - 130, box.midY - 9.5 + 19 * index)
      : at(box.right - 140 + 80 * index, box.midY);
    const activity =
      step === 'sandbox' ? 'makes the sandbox' : state === 'skipped' ? 'has the image' : 'pulls the image';
    paintStep(canvas, node, step, centre);
    canvas.text(
      isTall ? activity : step,
      centre.x + 13,
      centre.y,
      115,
      state === 'failed' ? toned('bad') : state === 'open' ? MUTED : {},
    );
  }
}

function paintCalls(
  canvas: Canvas,
  node: NodeBox,
  { kubelet, adapter, runtime, plugin, handler, pods }: NodeLayout,
): void {
  const { pen } = canvas;
  const isUp = node.kubelet === 'running' && node.runtime.state === 'running';
  const hop = (from: Area, to: Area, words: string): void => {
    paintArrow(pen, walk(from.right, from.midY + 4, { x: to.x }), { ink: isUp ? 'lit' : 'quiet' });
    canvas.text(words, (from.right + to.x) / 2, from.midY - 6, 40, { ...STRONG, anchor: 'middle' });
  };
  const y = (runtime.bottom + handler.y) / 2;
  hop(kubelet, adapter, 'CRI');
  if (node.runtime.product === 'docker') {
    hop(adapter, runtime, 'API');
    paintStep(canvas, node, 'sandbox', at(runtime.x - 31.5, runtime.midY + 17));
    paintStep(canvas, node, 'image', at(runtime.x - 12.5, runtime.midY + 17));
  }
  const calls = [
    ['address', 'CNI', plugin.right - 34],
    ['process', 'OCI', handler.midX],
  ] as const;
  for (const [step, words, x] of calls) {
    const state = isUp ? node.steps[step] : 'open';
    paintArrow(pen, walk(x, runtime.bottom, { y: handler.y }), {
      ink: state === 'open' || state === 'skipped' ? 'quiet' : 'lit',
    });
    canvas.text(words, x - 8, y, 40, { ...STRONG, anchor: 'end' });
    paintStep(canvas, node, step, at(x + 16, y));
    const style =
      state !== 'done'
        ? ({ ink: 'quiet', line: 'dotted' } as const)
        : ({ ink: 'lit', ...(step === node.lit && { width: 2.6, head: 7 }) } as const);
    if (node.podCount > 0) paintArrow(pen, walk(x, handler.bottom, { y: pods.y }), style);
  }
}
