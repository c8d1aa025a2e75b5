// `fault`: a fault is active, or has been repaired.
import { hasTarget, unknownFault } from '../../../cluster/faults/order.ts';
import { faultKinds } from '../../../cluster/faults/registry.ts';
import { listed } from '../../../base/text/phrases.ts';
import { defineCheck } from '../check.ts';
import { verdictOf } from '../misses/shown.ts';

export const fault = defineCheck({
  key: 'fault',
  read(reader) {
    const name = reader.requiredText('fault') ?? 'any';
    if (name !== 'any' && !faultKinds.some((kind) => kind.name === name))
      reader.addProblem('fault', `is wrong: ${unknownFault(name)}`);
    return { name, target: reader.text('target'), state: reader.choice('is', ['active', 'repaired']) ?? 'active' };
  },
  test(fields, { cluster, marks }) {
    const { name, target, state } = fields;
    const records = cluster.faults.records.filter(
      (each) => ['any', each.kind.name].includes(name) && hasTarget(each, target),
    );
    // After a reload, the cluster knows only its active faults.
    if (records.length > 0 && !marks.has(fields))
      marks.set(fields, { eventCount: cluster.eventCount, timeUs: cluster.nowUs, text: '' });
    const active = records.filter(({ endedUs }) => endedUs === undefined);
    const words = `${name === 'any' ? 'fault' : `fault ${name}`}${target === undefined ? '' : ` on ${target}`}`;
    if (active.length > 0)
      return verdictOf(
        state === 'active',
        `Active: ${listed(active.map(({ plan }) => plan.title))}.`,
        `no active ${words}`,
      );
    if (!marks.has(fields))
      return verdictOf(
        false,
        `The cluster has had no ${words}.`,
        `${state === 'active' ? 'an active' : 'a repaired'} ${words}`,
      );
    return verdictOf(state === 'repaired', `The ${words} is repaired.`, `an active ${words}`);
  },
});
