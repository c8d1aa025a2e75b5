// Compares the lanes of a pod's box with recordings of a real kubelet.
// Each pod ran three times on kubelet 1.34.3. Its runtime was a stand-in that ran the commands as processes, and noted
// each pull, start, probe, hook, signal and exit. A watch noted Ready. The stand-in reported a probe's timeout one
// second late. No command in this repository repeats the recording.
import { expect, test } from 'vitest';
import { play, type Scenario, type Step, warmLab } from './play.ts';
import scenarios from './testdata/kubelet-1.34.3.json' with { type: 'json' };

/** A kubelet relists once a second, and a real container takes a moment to start. */
const TOLERANCE_S = 1.5;
/** Hooks and signals wait for neither. */
const STOP_TOLERANCE_S = 0.25;
/**
 * A back-off ends with the next pass. Those come at random, 10 to 15 s apart, and the real queue is polled each second.
 */
const RETRY_S = 17;
const BACK_OFFS_S = [80, 40, 20, 10];
/** Closer steps of different lanes have no order. */
const SAME_TIME_S = 0.1;

interface Timed {
  readonly atS: number;
  readonly what: string;
  /** Since the step before in its lane. */
  readonly waitS: number;
}

function parsed(run: string): readonly Step[] {
  return run.split(', ').map((text) => {
    const [at, lane = '', what = ''] = text.split(' ');
    return [Number(at), lane, what];
  });
}

/** By lane and number. */
function numbered(steps: readonly Step[]): ReadonlyMap<string, Timed> {
  return new Map(
    steps.map(([atS, lane, what], index) => {
      const before = steps.slice(0, index).filter((step) => step[1] === lane);
      return [`${lane} ${before.length + 1}`, { atS, what, waitS: atS - (before.at(-1)?.[0] ?? 0) }];
    }),
  );
}

function backOffBefore({ what, waitS, atS }: Timed): number | undefined {
  return (what === 'start' || what === 'pull') && waitS < atS ? BACK_OFFS_S.find((each) => each <= waitS) : undefined;
}

/**
 * With probes, it ends with the first back-off. Its random length decides whether the next kill is followed by another
 * one.
 */
function comparable(steps: readonly Step[]): ReadonlyMap<string, Timed> {
  const all = [...numbered(steps)];
  const end = steps.some(([, lane]) => lane.includes('/'))
    ? all.findIndex(([, step]) => backOffBefore(step) !== undefined)
    : -1;
  return new Map(end < 0 ? all : all.slice(0, end + 1));
}

/** After the first back-off, the times are random. From there on, only the order and the further back-offs count. */
function differences(
  steps: readonly Step[],
  { runs, forS }: Scenario & { readonly runs: readonly string[] },
): readonly string[] {
  const own = comparable(steps);
  const real = runs.map((run) => comparable(parsed(run)));
  const timesOf = (key: string): readonly number[] => real.flatMap((run) => run.get(key)?.atS ?? []);
  const keys = [...(real[0]?.keys() ?? [])].filter((key) => timesOf(key).length === real.length);
  const found = [...own]
    .filter(([key, { atS }]) => timesOf(key).length === 0 && atS < forS - TOLERANCE_S)
    .map(([key]) => `${key}: not in a real run`);
  let [isRandom, toleranceS] = [false, TOLERANCE_S];
  for (const key of keys) {
    const [step, wanted, times] = [own.get(key), real[0]?.get(key), timesOf(key)];
    if (step === undefined || step.what !== wanted?.what)
      return [...found, `${key}: ${step?.what} instead of ${wanted?.what}`];
    const backOffS = backOffBefore(wanted);
    isRandom ||= backOffS !== undefined;
    if (step.what === 'delete') toleranceS = STOP_TOLERANCE_S;
    const slackS = key.includes('/') ? TOLERANCE_S : toleranceS;
    if (backOffS !== undefined && (step.waitS < backOffS || step.waitS > backOffS + RETRY_S))
      found.push(`${key}: waits ${step.waitS} s in a back-off of ${backOffS} s`);
    if (!isRandom && (step.atS < Math.min(...times) - slackS || step.atS > Math.max(...times) + slackS))
      found.push(`${key}: at ${step.atS} s instead of ${times.join(', ')}`);
    const later = keys.filter((other) => timesOf(other).every((atS, run) => atS > (times[run] ?? 0) + SAME_TIME_S));
    for (const other of later) if ((own.get(other)?.atS ?? Infinity) < step.atS) found.push(`${key}: after ${other}`);
  }
  return found;
}

test.each(Object.entries(scenarios))('the lanes agree with a real kubelet: %s', (name, scenario) => {
  expect(differences(play(warmLab(), name, scenario), scenario)).toEqual([]);
});

test('the box announces each probe for the time at which it then comes', () => {
  const lab = warmLab();
  const probe = { exec: { command: ['true'] }, initialDelaySeconds: 13 };
  const spec = { containers: [{ name: 'app', image: 'nginx:1.27', livenessProbe: probe, readinessProbe: probe }] };
  lab.pod = 'app';
  lab.run(`kubectl run app --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'; sleep 10`);
  const { probes = [] } = lab.box().containers[0] ?? {};
  lab.run('sleep 30');
  const beats = lab.box().history.containers[0]?.probes ?? [];
  const errorsS = probes.map(
    ({ probe: name, nextUs = 0 }) => ((beats.find((beat) => beat.probe === name)?.atUs ?? Infinity) - nextUs) / 1e6,
  );
  expect(errorsS).toEqual([expect.closeTo(0, 1), expect.closeTo(0, 1)]);
});

test('the card says that a preStop hook has failed', () => {
  const lab = warmLab();
  const containers = [{ name: 'app', image: 'nginx:1.27', lifecycle: { preStop: { exec: { command: ['false'] } } } }];
  play(lab, 'app', { spec: { containers }, deleteS: 10, forS: 12 });
  expect(lab.box().point.sentence).toContainEqual({ strong: 'failed' });
});
