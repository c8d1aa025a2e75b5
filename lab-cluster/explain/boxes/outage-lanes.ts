// Lanes that show when processes ran, around their latest change.
import type { RunState } from '../../base/sim/process-history.ts';
import type { Lane, LaneBar, Lanes, Tone } from '../../pictures/inside/lane-types.ts';
import type { MachineSource } from './machine-source.ts';

const TONES: Readonly<Record<RunState, Tone>> = { running: 'run', paused: 'warn', stopped: 'bad' };
const BEFORE_US = 10_000_000;

export function outageLanes(
  source: MachineSource,
  processes: readonly { readonly name: string; readonly process: string }[],
): Lanes {
  const { atUs, nowUs } = source;
  const latest = processes
    .flatMap(({ process }) => source.changesOf('process', process).findLast((change) => change.atUs <= atUs) ?? [])
    .sort((one, other) => other.atUs - one.atUs)[0];
  const fromUs = Math.max(0, (latest?.atUs ?? atUs) - BEFORE_US);
  const lanes = processes.map(({ name, process }): Lane => {
    const changes = source.changesOf('process', process);
    const state = source.stateOf('process', process);
    const periods = changes.length > 0 ? changes : [{ atUs: fromUs, to: state }];
    const bars = periods.map(
      (change, index): LaneBar => ({
        fromUs: change.atUs,
        toUs: periods[index + 1]?.atUs,
        tone: TONES[change.to],
        words: change.to,
      }),
    );
    return {
      id: process,
      name,
      need: state === 'running' ? 'spare' : 'needed',
      bars: bars.filter(({ toUs = nowUs }) => toUs >= fromUs),
    };
  });
  const moments = latest ? [{ atUs: latest.atUs, words: latest.to, tone: TONES[latest.to] }] : [];
  return { fromUs, toUs: Math.max(nowUs, fromUs + 3 * BEFORE_US), atUs, nowUs, lanes, moments };
}
