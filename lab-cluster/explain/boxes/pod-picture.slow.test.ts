// Paints the pods of live clusters: the picture names the cause, hides nothing for good, and clips no text.
import { describe, expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { paintLanes } from '../../pictures/inside/lanes/paint-lanes.ts';
import { lanesOf, paintBox } from '../../pictures/inside/paint-box.ts';
import type { Painted, Room } from '../../pictures/inside/painted-types.ts';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { barePod, POD_STATES, PodBoxLab, SECRET_VALUE } from '../../testing/fixtures/pod-boxes.ts';
import { randomPodBoxes } from '../../testing/fixtures/random-pods.ts';
import { sampleSeeds, sliceOf } from '../../testing/slice.ts';

/** What windows of 500 × 400 and 510 × 660 leave for the picture. */
const SMALL: Room = { width: 500, height: 190, measure: tableMeasure };
const USUAL: Room = { width: 510, height: 350, measure: tableMeasure };

const wordsIn = ({ texts }: Painted): string => texts.map(({ text }) => text).join(' ');
const lanesIn = (pod: PodBox, room: Room): Painted =>
  paintLanes(lanesOf(pod), { ...room, height: Math.max(88, room.height * 0.42), hasAxis: true });
const boxIn = (state: keyof typeof POD_STATES): PodBox => new PodBoxLab().play(POD_STATES[state]);

/** The parts that a user reaches by selecting containers and folds. */
function reachableParts(pod: PodBox): readonly string[] {
  const selections = new Set(['pod']);
  const reached = new Set<string>();
  for (const selected of selections) {
    for (const { id, action } of paintBox(pod, { ...SMALL, selected }).parts) {
      reached.add(id);
      if (action?.kind === 'select') selections.add(action.id);
      if (/^container\/[^/]+$/.test(id)) selections.add(id);
    }
  }
  return [...reached];
}

describe('the picture of a pod', () => {
  test('has no green for an unknown image', () => {
    const [unknown, known] = [boxIn('unknown'), boxIn('plain')].map(
      (pod) => paintBox(pod, USUAL).markup + lanesIn(pod, USUAL).markup,
    );
    expect(known).toMatch(/k[fs]-ok/);
    expect(unknown).not.toMatch(/k[fs]-ok/);
    expect(unknown).toContain('Assumed: how the program of ');
  });

  test('does not call a second port of a known program closed', () => {
    const setup = barePod(
      'web',
      "containers: [{name: web, image: 'nginx:1.27', ports: [{containerPort: 80}, {containerPort: 9113}]}]",
    );
    expect(wordsIn(paintBox(new PodBoxLab().play({ setup }), USUAL))).toContain('80 9113 ?');
  });

  test('invents no port for an unknown program, and keeps long names readable', () => {
    const setup = `kubectl create service clusterip my-mysql-exporter --tcp=80:9104; kubectl set selector svc my-mysql-exporter app=web
${barePod('web', "containers: [{name: prometheus-mysql-exporter, image: 'acme/exporter:1', ports: [{containerPort: 9104}], readinessProbe: {httpGet: {port: 9104}, periodSeconds: 1}}]")}`;
    const pod = new PodBoxLab().play({ setup });
    expect(wordsIn(paintBox(pod, USUAL))).toContain('Service my-mysql-exporter');
    expect(pod.point.cardActions.map(({ label }) => label)).toContain('Make it fail');
    expect(new PodBoxLab().play({ setup: 'kubectl run agent --image=acme/agent:1' }).containers[0]?.ports).toEqual([]);
  });

  test('does not count the failed probes of an ordinary start in red', () => {
    const setup = barePod(
      'web',
      "containers: [{name: web, image: 'busybox:1.36', command: [sh, -c, 'sleep 5; httpd -f'], readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 3}}]",
    );
    const kinds = lanesOf(new PodBoxLab().play({ setup })).lanes.flatMap(({ marks = [] }) =>
      marks.map(({ kind }) => kind),
    );
    expect(kinds).toContain('miss');
    expect(kinds).not.toContain('fail');
  });

  test('does not call a container done that waits for its restart', () => {
    const pod = new PodBoxLab({ kubernetes: '1.37' }).play({ setup: 'kubectl run tools --image=busybox:1.36' });
    expect(wordsIn(paintBox(pod, USUAL))).toContain('exited');
  });

  test('keeps the names of moments and the handle clear of the timeline’s buttons', () => {
    for (const pod of [boxIn('plain'), boxIn('sigkill')]) {
      const { texts, scale } = paintLanes(
        { ...lanesOf(pod), lanes: [], atUs: pod.history.untilUs },
        { ...SMALL, hasAxis: true },
      );
      expect(texts.length).toBeGreaterThan(1);
      expect(texts.filter(({ box }) => box.x < scale.left - 17 || box.x + box.width > scale.right + 5)).toEqual([]);
    }
  });

  test.each([
    ['rm /usr/share/nginx/html/index.html', 'nginx', 'works'],
    ['touch /tmp/note', '(sleep 40; rm /usr/share/nginx/html/index.html) & nginx', 'broken'],
  ])('is healed at once only if the restart undid what a user broke: %s', (command, start, verdict) => {
    const own = start === 'nginx' ? '' : `command: [sh, -c, '${start} -g "daemon off;"'],`;
    const setup = barePod(
      'web',
      `terminationGracePeriodSeconds: 1, containers: [{name: web, image: 'nginx:1.27', ${own} livenessProbe: {httpGet: {port: 80}, periodSeconds: 2}}]`,
    );
    expect(new PodBoxLab().play({ setup, action: `kubectl exec web -- ${command}; sleep 22` })).toMatchObject({
      restarts: 1,
      ready: 1,
      verdict,
    });
  });

  test('keeps a stale variable in the smallest window, and drops the image', () => {
    const pod = boxIn('config');
    expect(wordsIn(paintBox(pod, USUAL))).toContain('nginx:1.27');
    expect(wordsIn(paintBox(pod, SMALL))).toContain('stale MODE=day');
    expect(wordsIn(paintBox(pod, { ...SMALL, height: 150 }))).not.toContain('nginx:1.27');
  });

  test('gives the wide column to the failing container, or to the selected one', () => {
    const pod = boxIn('five-containers');
    const widest = (selected?: string): string | undefined =>
      paintBox(pod, { ...USUAL, selected })
        .parts.filter(({ id }) => id.startsWith('container/'))
        .sort((a, b) => b.box.width - a.box.width)[0]?.id;
    expect([widest(), widest('container/agent')]).toEqual(['container/worker', 'container/agent']);
  });

  test('counts failed probes up to the threshold, and points at the effect', () => {
    const { lanes, links = [] } = lanesOf(boxIn('restarted'));
    expect(lanes.find(({ name }) => name === 'liveness')?.marks?.flatMap(({ count }) => count ?? [])).toEqual([
      1, 2, 3,
    ]);
    expect(links.map(({ from, to }) => `${from} → ${to}`).sort()).toEqual([
      'container/web/liveness → container/web',
      'container/web/readiness → ready',
    ]);
  });

  test('marks the field at fault, and skips no number of a failing probe at any width', () => {
    const setup = barePod(
      'web',
      "containers: [{name: web, image: 'nginx:1.27', livenessProbe: {httpGet: {port: 8080}, periodSeconds: 2}}]",
    );
    const pod = new PodBoxLab().play({ setup });
    expect(paintBox(pod, USUAL).parts.find(({ id }) => id === 'container/web/blamed')).toMatchObject({
      label: 'Check this field: livenessProbe.httpGet.port: 8080',
      place: { path: ['spec', 'containers', 0, 'livenessProbe', 'httpGet', 'port'] },
    });
    const counts = [500, 560, 620, 700, 1600].map((width) =>
      lanesIn(pod, { ...USUAL, width })
        .texts.filter(({ text }) => /^\d$/.test(text))
        .sort((a, b) => a.box.x - b.box.x)
        .map(({ text }) => text)
        .join(''),
    );
    expect(counts.at(-1)).toContain('123123');
    for (const count of counts) expect('123'.repeat(20)).toContain(count);
  });

  test('says on the card that a Service sends to the wrong port', () => {
    const { point } = new PodBoxLab().play({
      setup: 'kubectl run web --image=nginx:1.27; kubectl expose pod web --port 80 --target-port 8080',
    });
    expect(point).toMatchObject({
      tone: 'bad',
      sentence: expect.arrayContaining([{ strong: 'port 8080, which is closed' }]),
    });
  });

  test('does not blame the targetPort for a server on localhost', () => {
    const { point } = new PodBoxLab().play({
      setup: 'kubectl run web --image=busybox:1.36 -- httpd -f -p 127.0.0.1:8080; kubectl expose pod web --port 8080',
    });
    expect(point).toMatchObject({
      tone: 'bad',
      sentence: expect.arrayContaining([{ strong: 'open only on localhost' }]),
    });
  });

  test('has a green band for a preStop hook only if requests prove it', () => {
    const pod = boxIn('prestop');
    expect(lanesOf(pod).band).toEqual({
      fromUs: pod.history.deletion?.atUs,
      toUs: pod.history.deletion?.rulesUs,
      tone: 'good',
    });
    expect(lanesOf({ ...pod, history: { ...pod.history, requests: [] } }).band).toBeUndefined();
  });

  test('says that a container has started before its status does', () => {
    const lab = new PodBoxLab();
    const startedUs = lab.play(POD_STATES.plain).containers[0]?.startedUs ?? 0;
    expect(wordsIn(paintBox(lab.box(startedUs - 1), USUAL))).toContain('will start it');
    expect(wordsIn(paintBox(lab.box(startedUs + 1), USUAL))).toMatch(
      /ContainerCreating.*started, but not reported yet.*started it/,
    );
  });

  test.each(['1.34', '1.37'])('skips ahead to after the restart in %s', (kubernetes) => {
    const lab = new PodBoxLab({ kubernetes });
    lab.play({ setup: 'kubectl run crash --image=busybox:1.36 -- false' });
    for (let round = 0; round < 3; round++) {
      while (lab.box().containers[0]?.backOff === undefined) lab.run('sleep 2');
      const { restarts, point } = lab.box();
      lab.cluster.runUntil(point.cardActions.find((cardAction) => 'skipToUs' in cardAction)?.skipToUs ?? 0);
      expect(lab.box().restarts).toBe(restarts + 1);
    }
  });

  test('says "not tested" of a deletion without traffic', () => {
    expect(wordsIn(lanesIn(boxIn('deleted'), SMALL))).toContain('not tested');
  });

  test.each(sliceOf('pod pictures', sampleSeeds('pod pictures', 3)))(
    'clips no text, and keeps each part reachable: random pod %i',
    (seed) => {
      const rng = createRng(seed, 'sizes');
      const lab = new PodBoxLab();
      for (const pod of randomPodBoxes(lab, seed)) {
        const reached = reachableParts(pod);
        const expected = [
          ...pod.volumes.map(({ name }) => `volume/${name}`),
          ...pod.containers.flatMap(({ name, variables, ports }) => [
            `container/${name}`,
            ...variables.map((_, index) => `container/${name}/variable/${index}`),
            ...ports.map((_, index) => `port/${name}/${index}`),
          ]),
        ];
        expect(reached).toEqual(expect.arrayContaining(expected));
        const rooms = [60, 300, 1200].map((range) => ({
          ...SMALL,
          width: 500 + rng.below(range),
          height: 190 + rng.below(range),
          selected: reached[rng.below(reached.length)],
        }));
        const linux = lab.box(undefined, true);
        for (const room of [SMALL, ...rooms]) {
          const pictures = [paintBox(pod, room), paintBox(linux, room), lanesIn(pod, room)];
          expect(pictures.flatMap(auditBox), JSON.stringify(room)).toEqual([]);
          expect(JSON.stringify(pictures)).not.toContain(SECRET_VALUE);
        }
        expect(paintBox(pod, SMALL).height).toBe(SMALL.height);
        expect(wordsIn(paintBox(pod, SMALL))).toContain(pod.ip ?? 'No IP address');
      }
    },
  );
});
