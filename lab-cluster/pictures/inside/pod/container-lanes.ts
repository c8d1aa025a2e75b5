// The lanes of one container: its memory, its runs, its probes and its back-off.
import { counted } from '../../../base/text/phrases.ts';
import type { Lane, LaneBar, LaneLink, LaneMark, Said } from '../lane-types.ts';
import type { ContainerHistory, ContainerRun, Period, ProbeBeat, RunPhase } from '../pod-history-types.ts';
import type { PodBox, PodContainer, PodProbe } from '../pod-types.ts';
import { amountText, periodText } from '../amounts.ts';
import { containerId, fieldAt, isFailingProbe, ROLE_NAMES } from './states.ts';
import { wordingsOf } from '../kit/canvas.ts';

export type BarLook = Omit<LaneBar, 'fromUs' | 'toUs'>;

export const READY_LANE = 'ready';

const PHASES: Readonly<Record<Exclude<RunPhase, 'running'>, BarLook>> = {
  postStart: { tone: 'run', words: ['postStart hook', 'postStart'], form: 'solid' },
  starting: { tone: 'starting', words: 'starting' },
  broken: { tone: 'bad', words: ['running, but failing', 'failing'] },
  preStop: { tone: 'run', words: ['preStop hook', 'preStop'], form: 'solid' },
  SIGTERM: { tone: 'warn', words: ['SIGTERM: shuts down', 'SIGTERM'] },
  'SIGTERM ignored': { tone: 'warn', words: ['SIGTERM ignored', 'ignored'] },
};

/** A shorter bar has no room for a word. */
const LABELLED_SHARE = 0.15;
const MAX_DUE_FAILURES = 100;
const PROBE_ORDER = ['startup', 'liveness', 'readiness'];

export function barOver({ fromUs, untilUs }: Period, look: BarLook): LaneBar {
  return { fromUs, toUs: untilUs, ...look };
}

export function isOnScale({ history }: PodBox, { fromUs, untilUs = Infinity }: Period): boolean {
  return fromUs <= history.untilUs && untilUs > history.fromUs;
}

export function containerLanes(pod: PodBox, container: PodContainer, history: ContainerHistory): readonly Lane[] {
  const id = containerId(container);
  const isFocus = container.name === pod.focus;
  const { runs, pulls } = history;
  const { limit } = container.memory;
  const lanes: Lane[] = [];
  if (
    isFocus &&
    (pod.point.topic === 'memory' || container.faults.includes('leak')) &&
    runs.some(({ memory }) => memory.length > 0)
  ) {
    const curve = {
      runs: runs.map(({ memory }) => memory.map(({ atUs, bytes }) => ({ atUs, value: bytes }))),
      limit: limit === undefined ? undefined : { value: limit, text: amountText('memory', limit) },
    };
    lanes.push({
      id: `${id}/memory`,
      name: 'Memory',
      need: 'needed',
      place: fieldAt(pod, container.memory.path),
      curve,
    });
  }
  lanes.push({
    id,
    name: pod.containers.length === 1 ? [container.name, 'Container'] : container.name,
    place: fieldAt(pod, container.path),
    need:
      isFocus || container.isFailing
        ? 'needed'
        : pod.point.topic === 'parts' || pod.point.topic === 'starting'
          ? undefined
          : 'spare',
    summary: runSummary(pod, container),
    bars: [
      ...pulls.map((pull) =>
        barOver(
          pull,
          pull.hasFailed
            ? { tone: 'bad', words: 'pull failed' }
            : {
                tone: 'idle',
                words:
                  runs.length === 0 && pull.untilUs !== undefined
                    ? ['image pulled, but not started', 'pulled']
                    : ['pull image', 'pull'],
              },
        ),
      ),
      ...runs.flatMap((run) => phaseBars(pod, container, run)),
    ],
    marks: [
      ...pulls.flatMap(({ hasFailed, untilUs }): LaneMark[] =>
        hasFailed && untilUs !== undefined ? [{ atUs: untilUs, kind: 'fail', label: 'pull failed' }] : [],
      ),
      ...runs.flatMap(exitMarks),
    ],
    notes: absenceNotes(pod, container, history),
  });
  const probes =
    runs.length === 0
      ? []
      : [...container.probes].sort((a, b) => PROBE_ORDER.indexOf(a.probe) - PROBE_ORDER.indexOf(b.probe));
  lanes.push(...probes.map((probe) => probeLane(pod, container, probe, history)).filter(({ marks }) => marks?.length));
  const backOffs = history.backOffs.filter((period) => isOnScale(pod, period));
  if (backOffs.length > 0) {
    const bars = backOffs.map((period) => {
      const wait = periodText(period.untilUs - period.fromUs);
      const next = period.before === 'pull' ? 'the next pull' : 'the restart';
      return barOver(period, {
        tone: 'warn',
        words: [`waits ${wait} before ${next}`, `waits ${wait}`, wait, wait.replace(' ', '')],
      });
    });
    lanes.push({
      id: `${id}/back-off`,
      name: 'back-off',
      isIndented: true,
      need: isFocus ? 'needed' : undefined,
      bars,
    });
  }
  return lanes;
}

/** The failure that reaches the threshold points at its effect. */
export function probeLinks(pod: PodBox, container: PodContainer, { probes }: ContainerHistory): readonly LaneLink[] {
  const id = containerId(container);
  const wasReady = (atUs: number): boolean =>
    pod.history.ready.some(({ fromUs, untilUs = Infinity }) => fromUs < atUs && atUs <= untilUs);
  return probes
    .filter(
      ({ decides, result, probe, atUs }) => decides && result === 'failed' && (probe !== 'readiness' || wasReady(atUs)),
    )
    .map(({ atUs, probe }) => ({
      atUs,
      from: `${id}/${probe}`,
      to: probe === 'readiness' ? READY_LANE : id,
      tone: 'bad',
    }));
}

/** They say why the lane is empty from some point on. */
function absenceNotes(
  { history: { fromUs } }: PodBox,
  { state, restarts }: PodContainer,
  { runs, pulls }: ContainerHistory,
): Lane['notes'] {
  const last = runs.at(-1);

  if (last === undefined)
    return pulls.length === 0 && state === 'waiting' && restarts === 0 ? [{ fromUs, words: 'has not started' }] : [];
  if (last.untilUs === undefined) return [];
  if (last.untilUs < fromUs) return [{ fromUs, words: 'ended earlier' }];
  return exitMarks(last).map(({ atUs }) => ({ fromUs: atUs, words: `exit ${last.exit?.code}`, tone: 'bad' }));
}

function runSummary(
  { containers }: PodBox,
  { restarts, role, state, exit, isFailing }: PodContainer,
): Said | undefined {
  if (restarts > 0) return { words: [counted(restarts, 'restart'), `${restarts}×`], tone: isFailing ? 'bad' : 'warn' };
  if (state === 'terminated' && exit && (role !== 'init' || isFailing))
    return { words: `exit ${exit.code}`, tone: isFailing ? 'bad' : undefined };
  return { words: containers.length > 1 ? ROLE_NAMES[role] : '0 restarts' };
}

/** A short postStart hook is named in the bar of the run that follows it. */
function phaseBars(pod: PodBox, container: PodContainer, run: ContainerRun): readonly LaneBar[] {
  const hook = run.phases.find((period) => period.phase === 'postStart' && isOnScale(pod, period));
  const tookUs = (hook?.untilUs ?? Infinity) - (hook?.fromUs ?? 0);
  const isShort = tookUs < LABELLED_SHARE * (pod.history.untilUs - pod.history.fromUs);
  const next = run.phases.find(({ phase, fromUs }) => phase === 'running' && fromUs >= (hook?.untilUs ?? Infinity));
  return run.phases.map((period) => {
    const look = phaseLook(container, run, period.phase);
    if (!isShort || period !== next) return barOver(period, look);
    const own = wordingsOf(look.words);
    return barOver(period, {
      ...look,
      words: [`postStart hook (${periodText(tookUs)}), then ${own[0]}`, `postStart, then ${own.at(-1)}`, ...own],
    });
  });
}

function phaseLook({ isAssumed, role }: PodContainer, { exit, attempt }: ContainerRun, phase: RunPhase): BarLook {
  if (phase !== 'running')
    return isAssumed && phase === 'starting' ? { ...PHASES.starting, tone: 'assumed' } : PHASES[phase];
  if (isAssumed) return { tone: 'assumed', words: exit?.by === 'itself' ? '≈ ran' : '≈ running' };
  if (exit?.by === 'itself') return { tone: 'run', words: [`ran, exit ${exit.code}`, `exit ${exit.code}`] };
  if (attempt > 0) return { tone: 'run', words: ['new container', 'new'] };
  return { tone: 'run', words: role === 'sidecar' ? ['running beside the app', 'running'] : 'running' };
}

function exitMarks({ exit, untilUs }: ContainerRun): readonly LaneMark[] {
  if (exit === undefined || untilUs === undefined || exit.by === 'stop' || (exit.by === 'itself' && exit.code === 0))
    return [];
  return [{ atUs: untilUs, kind: 'kill', label: `ended with exit code ${exit.code} (${exit.reason})` }];
}

/** The probe failed before its first success in this run, and without any effect. */
function isOrdinaryStart(
  { atUs, probe }: ProbeBeat,
  beats: readonly ProbeBeat[],
  { runs }: ContainerHistory,
  scaleFromUs: number,
): boolean {
  const run = runs.findLast(({ fromUs }) => fromUs <= atUs);
  const own = beats.filter(
    (beat) => run !== undefined && beat.atUs >= run.fromUs && beat.atUs <= (run.untilUs ?? Infinity),
  );
  // A new container is not ready anyway, so its failed readiness probes change nothing.
  const first = own.find(
    ({ decides, result }) => (decides && probe !== 'readiness') || result === 'passed' || result === 'assumed',
  );
  // If the run began before the scale, so may its successes.
  const isFirst = probe === 'startup' || (run?.fromUs ?? 0) >= scaleFromUs;
  return first !== undefined && first.atUs > atUs && first.result !== 'failed' && isFirst;
}

/** The rest of the count, if the probe keeps failing. */
function dueFailures({ failures, failureThreshold, periodS }: PodProbe, decidesUs: number): readonly LaneMark[] {
  return Array.from(
    { length: Math.min(MAX_DUE_FAILURES, failureThreshold - failures) },
    (_, left): LaneMark => ({
      atUs: decidesUs - left * periodS * 1e6,
      kind: 'fail',
      count: failureThreshold - left,
      isDecisive: left === 0,
    }),
  ).reverse();
}

function probeLane(pod: PodBox, container: PodContainer, probe: PodProbe, history: ContainerHistory): Lane {
  const { failureThreshold, nextUs, decidesUs } = probe;
  const beats = history.probes.filter((beat) => beat.probe === probe.probe);
  const marks = beats.map((beat): LaneMark => {
    const { atUs, result, count } = beat;
    if (result === 'passed' || result === 'assumed') return { atUs, kind: result === 'passed' ? 'pass' : 'assumed' };
    if (result === 'errored' || isOrdinaryStart(beat, beats, history, pod.history.fromUs))
      return { atUs, kind: 'miss' };
    return count > failureThreshold
      ? { atUs, kind: 'fail' }
      : { atUs, kind: 'fail', count, isDecisive: count === failureThreshold };
  });
  const hasFailed = isFailingProbe(probe) || marks.some(({ kind }) => kind === 'fail');
  const notes: (Said & { fromUs: number })[] = [];
  if (nextUs !== undefined && nextUs > pod.history.nowUs && decidesUs === undefined)
    marks.push({ atUs: nextUs, kind: 'event' });
  if (decidesUs !== undefined && decidesUs > pod.history.nowUs) {
    marks.push(...dueFailures(probe, decidesUs).filter(({ atUs }) => atUs > pod.history.nowUs));
    if (probe.probe !== 'readiness')
      notes.push({
        fromUs: decidesUs,
        words: pod.restartPolicy === 'Never' ? 'would stop it' : ['would restart it', 'restart'],
        tone: 'bad',
      });
  }
  const [last, before] = [beats.at(-1), beats.at(-2)];
  if (probe.probe === 'startup' && last?.result === 'passed') {
    const passed =
      before?.result === 'failed' && !before.decides
        ? `passed at try ${before.count + 1} of ${failureThreshold}`
        : 'passed';
    notes.push({
      fromUs: last.atUs,
      words: [...(container.probes.length > 1 ? [`${passed}, so the other probes begin`] : []), passed],
    });
  }
  return {
    id: `${containerId(container)}/${probe.probe}`,
    name: probe.probe,
    place: fieldAt(pod, probe.path),
    isIndented: true,
    summary: { words: [`every ${probe.periodS} s`, `${probe.periodS} s`] },
    need:
      hasFailed && pod.history.deletion === undefined ? 'needed' : container.name === pod.focus ? undefined : 'spare',
    passingProbeOf:
      !hasFailed && (probe.result === 'passed' || probe.result === 'assumed') ? container.name : undefined,
    marks,
    notes,
  };
}
