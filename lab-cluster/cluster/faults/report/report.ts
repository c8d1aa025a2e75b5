// Says what happened since a fault began, from the store and the trace, and holds it against the forecast.
import { listed } from '../../../base/text/phrases.ts';
import type { FaultBoard, FaultRecord } from '../board.ts';
import type { Observation, Prediction, Window, World } from '../fault.ts';
import { observeElections } from '../members.ts';
import { observeObjects } from './objects.ts';
import { observeSteps } from './steps.ts';

/** A report also covers the recovery. Back-offs and the taint of a full disk last up to five minutes. */
const RECOVERY_US = 360_000_000;
const MAX_LINES = 30;

function windowOf({ kernel: { nowUs } }: World, { beganUs, endedUs = nowUs }: FaultRecord): Window {
  return { beganUs, endedUs, untilUs: Math.min(nowUs, endedUs + RECOVERY_US) };
}

/** Oldest first. */
export function observationsOf(world: World, record: FaultRecord): readonly Observation[] {
  const window = windowOf(world, record);
  return [
    ...observeObjects(world, window),
    ...observeSteps(world, window),
    ...observeElections(world, window),
    ...(record.plan.observe?.(window) ?? []),
  ].sort((a, b) => a.atUs - b.atUs);
}

export function fulfils({ sign, names }: Observation, prediction: Prediction): boolean {
  return sign === prediction.sign && (prediction.names?.some((name) => names.includes(name)) ?? true);
}

export function reportLines({ world, records }: FaultBoard, record: FaultRecord): readonly string[] {
  const { beganUs, endedUs, forecast } = record;
  const { untilUs } = windowOf(world, record);
  const observations = observationsOf(world, record);
  const firsts = new Map(
    forecast.map((prediction) => [prediction, observations.find((each) => fulfils(each, prediction))]),
  );
  const timed = observations.slice(0, MAX_LINES).map((each) => {
    const afterS = forecast.find((prediction) => firsts.get(prediction) === each)?.afterS;
    return { atUs: each.atUs, text: `${each.text}${afterS === undefined ? '' : ` (forecast: ${afterS} s)`}` };
  });
  if (endedUs !== undefined) timed.unshift({ atUs: endedUs, text: 'the fault ended' });
  const lines = timed
    .sort((a, b) => a.atUs - b.atUs)
    .map(({ atUs, text }) => `${String(Math.round((atUs - beganUs) / 1_000_000)).padStart(5)} s  ${text}`);
  if (observations.length > MAX_LINES) lines.push(`${observations.length - MAX_LINES} later changes are left out.`);
  if (observations.length === 0)
    lines.push(
      `No node, pod or leader changed and no request failed in ${Math.round((untilUs - beganUs) / 1_000_000)} s.`,
    );
  for (const [{ sign, text }, seen] of firsts) {
    if (sign !== undefined && seen === undefined)
      lines.push(`${endedUs === undefined ? 'Not yet' : 'Not seen'}: ${text}`);
  }
  const others = records.filter(
    (other) => other !== record && other.beganUs < untilUs && (other.endedUs ?? untilUs) > beganUs,
  );
  if (others.length > 0)
    lines.push(
      `Other faults may have caused some of this: ${listed(others.map(({ id, plan }) => `${id} (${plan.title})`))}.`,
    );
  return lines;
}
