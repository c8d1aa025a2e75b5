// Holds the boxes of random pods against kubectl and the judge, in the present and later from the past.
import { expect, test } from 'vitest';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import { PodBoxLab, SECRET_VALUE } from '../../testing/fixtures/pod-boxes.ts';
import { randomPodScripts } from '../../testing/fixtures/random-pods.ts';
import { sampleSeeds } from '../../testing/slice.ts';
import { NEWEST_RELEASE, BASE_RELEASE } from '../../api/shared/releases/release.ts';

const SEEDS = 4;
/** This pod is read between a failed start and the status that reports it. */
const UNREPORTED_START_ERROR = 88_591;
/** A probe of this pod fails in more ways than its record holds. */
const DROPPED_OUTPUTS = 82_132;
/** A probe of this pod runs just after its container has ended. */
const PROBE_AFTER_EXIT = 25_628;
const WRITTEN_SEEDS = [DROPPED_OUTPUTS, PROBE_AFTER_EXIT];
/** A probe of this pod fails more often than its record holds times. */
const LONG_FAILURE = 54_574;
const cases = [
  ...new Set([...sampleSeeds('pod boxes', SEEDS), ...WRITTEN_SEEDS, UNREPORTED_START_ERROR, LONG_FAILURE]),
].map((seed) => ({
  seed,
  kubernetes: (seed % 2 ? NEWEST_RELEASE : BASE_RELEASE).minor,
}));

const DEFAULT_PERIOD_SECONDS = 10;

test.each(cases)(
  'pod $seed on $kubernetes agrees with kubectl, and reading it changes no hash',
  ({ seed, kubernetes }) => {
    const [lab, unread] = [new PodBoxLab({ kubernetes }), new PodBoxLab({ kubernetes })];
    const scripts = randomPodScripts(lab, seed);
    unread.pod = lab.pod;
    const boxes = scripts.map((script) => {
      for (const each of [lab, unread]) each.run(`${script}\nsleep 0.01`);
      const box = lab.box();
      const before = lab.cluster.objectAt(box.key);
      const verdict = lab.cluster.why(box.key)?.verdict;
      if (verdict !== undefined && box.point.topic !== 'race')
        expect([box.verdict, box.point.tone === 'bad']).toEqual([verdict, verdict === 'broken']);
      expect(JSON.stringify(box)).not.toContain(SECRET_VALUE);
      const [text = ''] = [lab, unread].map((each) =>
        each.run('kubectl get pod $POD --no-headers && kubectl describe pod $POD || true'),
      );
      // kubectl takes a few milliseconds, in which the pod may change.
      if (before === lab.cluster.objectAt(box.key)) expectDescribed(lab, box, text);
      return box;
    });
    // The present forecasts the next probe, and the past knows it. In a random pod, a later pass of the kubelet may
    // move it by a period, or first plan it.
    const forecast = (us: number): unknown => {
      if (WRITTEN_SEEDS.includes(seed)) return expect.closeTo(us / 1e6, 1);
      return us === 0
        ? expect.any(Number)
        : expect.toSatisfy((seconds: number) => Math.abs(seconds - us / 1e6) <= DEFAULT_PERIOD_SECONDS);
    };
    for (const box of boxes) {
      const past = lab.box(box.atUs);
      const isKept = (past.history.forgottenUs ?? 0) <= box.history.createdUs;
      expect(momentOf(withExactCounts(past, box), isKept, (us) => us / 1e6)).toEqual(momentOf(box, isKept, forecast));
    }
    expect([lab.cluster.traceHash, lab.cluster.eventCount]).toEqual([
      unread.cluster.traceHash,
      unread.cluster.eventCount,
    ]);
  },
);

/** A count that the past marks as an estimate must be near the true one, and is then replaced by it. */
function withExactCounts(past: PodBox, present: PodBox): PodBox {
  const containers = past.containers.map((container, index) => ({
    ...container,
    probes: container.probes.map(({ isEstimate, ...probe }, place) => {
      const failures = present.containers[index]?.probes[place]?.failures ?? 0;
      if (!isEstimate) return probe;
      expect(Math.abs(probe.failures - failures)).toBeLessThanOrEqual(Math.max(2, failures / 5));
      return { ...probe, failures };
    }),
  }));
  return { ...past, containers };
}

function expectDescribed({ cluster }: PodBoxLab, box: PodBox, text: string): void {
  if (box.life === 'deleted') return expect(text).toContain('NotFound');
  expect(text.split(/\s+/).slice(0, 4)).toEqual([
    box.name,
    `${box.ready}/${box.total}`,
    box.status,
    String(box.restarts),
  ]);
  expect([/^IP: *(\S+)/m.exec(text)?.[1], /^Node: *([\w-]+)/m.exec(text)?.[1]]).toEqual([box.ip, box.node]);
  expect(box.history.ready.some(({ untilUs }) => untilUs === undefined)).toBe(/^ {2}Ready +True/m.test(text));
  const second = (us: number | undefined): number | undefined =>
    us && Date.parse(cluster.parts.kernel.calendar.timestamp(us));
  for (const { name, state, reason, isReady, restarts, startedUs, exit, probes, memory, image } of box.containers) {
    const block = new RegExp(`^ {2}${name}:\n(?: {4}.*\n)+`, 'm').exec(text)?.[0] ?? '';
    const present = /^ {4}State:.*\n(?: {6}.*\n)*/m.exec(block)?.[0] ?? '';
    const field = (label: string, from = block): string | undefined =>
      new RegExp(`^ +${label}: +(.*)`, 'm').exec(from)?.[1];
    const time = (label: string, from = block): number | undefined => Date.parse(field(label, from) ?? '') || undefined;
    const started = reason === 'StartError' ? undefined : second(startedUs);
    expect(
      { image, state, reason, isReady, restarts, started, code: exit?.code.toString(), finished: second(exit?.atUs) },
      text,
    ).toEqual({
      image: field('Image'),
      state: field('State')?.toLowerCase() ?? 'waiting',
      reason: field('Reason', present) ?? '',
      isReady: field('Ready') === 'True',
      restarts: Number(field('Restart Count') ?? 0),
      started: time('Started', present),
      code: field('Exit Code'),
      finished: time('Finished'),
    });
    expect(memory.limit && `${memory.limit / 2 ** 20}Mi`).toBe(field('memory'));
    for (const { probe, periodS, failureThreshold } of probes)
      expect(block.toLowerCase()).toMatch(
        new RegExp(`${probe}: .*period=${periodS}s .*failure\\w*=${failureThreshold}`),
      );
  }
}

/**
 * Logs go with their containers. The records have only larger changes of memory, and the exact times of recent probes.
 */
function momentOf(
  { status, ready, restarts, life, ip, volumes, sources, services, containers }: PodBox,
  isKept: boolean,
  about: (us: number) => unknown,
): object {
  if (!isKept)
    return {
      status,
      ready,
      restarts,
      life,
      ip,
      states: containers.map((each) => [each.state, each.reason, each.restarts]),
    };
  const rest = containers.map(({ lastLine: _, memory: { used, ...memory }, ...container }) => ({
    ...container,
    memory,
    probes: container.probes.map((probe) => ({
      ...probe,
      nextUs: about(probe.nextUs ?? 0),
      decidesUs: about(probe.decidesUs ?? 0),
    })),
    runs: used !== 'none',
  }));
  return {
    status,
    ready,
    restarts,
    life,
    ip,
    volumes: volumes.map(({ mounts }) => mounts),
    sources,
    services,
    containers: rest,
  };
}
