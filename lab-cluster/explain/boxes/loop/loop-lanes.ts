// The lanes of a loop: the changes, passes and waits of the followed object's latest burst.
import { periodText } from '../../../pictures/inside/amounts.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Lane, LaneBar, LaneMark, LaneMoment, Lanes } from '../../../pictures/inside/lane-types.ts';
import { scaleAround } from '../machine-source.ts';
import { outageLanes } from '../outage-lanes.ts';
import { SCHEDULER } from './choose-run.ts';
import { eventsOf, passOf, storedUsOf } from './pass.ts';
import type { Story } from './story.ts';
import { isFailure } from './turns.ts';

export function loopLanes(story: Story): Lanes {
  const { source, run, burst, topic } = story;
  const { atUs, nowUs } = source;
  const [first] = burst;
  if (first === undefined || (topic === 'down' && !story.isAhead))
    return outageLanes(source, [{ name: 'Process', process: run.process }]);
  const events = burst.flatMap((turn) => eventsOf(source, turn, nowUs)).map((event) => storedUsOf(source, event));
  const passes = timedPasses(story);
  const waits = waitBars(story);
  const fromUs = Math.min(first.queuedUs ?? atUs, ...events);
  const toUs = Math.max(fromUs, ...[...passes, ...waits].map((bar) => bar.toUs ?? nowUs));
  const failed = passes.filter((pass) => pass.hasFailed && pass.toUs <= atUs).length;
  const begun = passes.filter((pass) => pass.fromUs <= atUs).length;
  const isScheduler = run.component === SCHEDULER;
  const isLong = isScheduler || waits.length > 2;
  const unlisted = burst.reduce((sum, turn) => sum + ((turn.leftUs ?? nowUs) <= atUs ? turn.unlisted : 0), 0);
  const changes: Lane = {
    id: 'changes',
    name: 'Changes',
    summary: { words: counted(events.filter((us) => us <= atUs).length + unlisted, 'change') },
    marks: events.map((us) => ({ atUs: us, kind: 'event' })),
  };
  const tries: Lane = {
    id: 'passes',
    name: isLong ? 'Tries' : 'Passes',
    need: isLong && waits.length > 0 ? undefined : 'needed',
    summary:
      failed > 0 ? { words: `${failed} failed`, tone: isLong ? 'bad' : 'warn' } : { words: counted(begun, 'pass') },
    marks: passes
      .filter((pass) => isLong || pass.toUs === pass.fromUs)
      .map((pass): LaneMark => ({ atUs: pass.fromUs, kind: pass.hasFailed ? 'kill' : 'pass' })),
    bars: passes
      .filter((pass) => !isLong && pass.toUs > pass.fromUs)
      .map(
        ({ hasFailed, turn, ...times }): LaneBar => ({
          ...times,
          tone: hasFailed ? 'warn' : 'decide',
          words: hasFailed
            ? passOf({ ...source, atUs: nowUs }, turn)?.conflict
              ? 'conflict'
              : 'failed'
            : periodText(times.toUs - times.fromUs),
          form: turn === story.shown?.turn ? 'solid' : undefined,
        }),
      ),
  };
  const waiting: Lane = {
    id: 'waits',
    name: isScheduler ? 'Waiting' : 'Back-off',
    need: isLong ? 'needed' : 'spare',
    summary: waitSummary(story),
    bars: waits,
  };
  const open = burst.find(({ wait, queuedUs, leftUs }) => isFailure(wait) && (queuedUs ?? leftUs) === undefined)?.wait;
  const last = passes.at(-1);
  const moments: LaneMoment[] = [
    { atUs: fromUs, words: events.length > 0 && !isScheduler ? ['first change', 'change'] : 'queued', tone: 'store' },
  ];
  if (last && (passes.length > 1 || !last.hasFailed))
    moments.push({
      atUs: last.fromUs,
      words: `${isLong ? 'try' : 'pass'} ${passes.length}`,
      tone: last.hasFailed ? 'bad' : 'decide',
    });
  if (open && open.dueUs < run.endUs) moments.push({ atUs: open.dueUs, words: 'next try', tone: 'warn' });
  const lanes = [
    ...(isLong && waits.length > 0 ? [] : [changes]),
    { ...tries, bars: [...pauses(story, fromUs, toUs), ...(tries.bars ?? [])] },
    ...(waits.length > 0 ? [waiting] : []),
  ];
  return { ...scaleAround(fromUs, toUs), atUs, nowUs, lanes, moments };
}

function timedPasses({ source, run, burst }: Story) {
  return burst.flatMap((turn, index) => {
    if (turn.pass === 0 || turn.leftUs === undefined) return [];
    const { endUs = turn.leftUs } = source.span(turn.pass) ?? {};
    return {
      fromUs: turn.leftUs,
      toUs: endUs < 0 ? Math.min(source.nowUs, run.endUs) : endUs,
      hasFailed: isFailure(burst[index + 1]?.wait),
      turn,
    };
  });
}

function pauses({ source, run }: Story, fromUs: number, toUs: number): readonly LaneBar[] {
  return source.changesOf('process', run.process).flatMap(({ to, atUs }, index, changes) => {
    const endUs = changes[index + 1]?.atUs ?? source.nowUs;
    return to === 'paused' && atUs < toUs && endUs > fromUs
      ? { fromUs: atUs, toUs: endUs, tone: 'idle', words: 'paused' }
      : [];
  });
}

/** A change ends a wait early. */
function waitBars({ burst, run }: Story): readonly LaneBar[] {
  return burst.flatMap(({ wait, queuedUs, leftUs }) => {
    if (!isFailure(wait)) return [];
    const toUs = Math.min(queuedUs ?? leftUs ?? wait.dueUs, run.endUs);
    const period = periodText(toUs - wait.sinceUs);
    return toUs <= wait.sinceUs
      ? []
      : {
          fromUs: wait.sinceUs,
          toUs,
          tone: 'warn',
          words: wait.reason === 'unschedulable' ? wait.reason : [`waits ${period}`, period],
        };
  });
}

function waitSummary({ wait, shown }: Story): Lane['summary'] {
  if (!isFailure(wait)) return undefined;
  if (wait.reason === 'unschedulable') return { words: 'Pending', tone: 'warn' };
  const before = shown?.turn.wait;
  return {
    words:
      isFailure(before) && before.dueUs - before.sinceUs === wait.dueUs - wait.sinceUs ? 'at its limit' : 'doubles',
  };
}
