// Tests the small drawings that both pictures share: pods, roles and log entries of etcd's members, and instances.
import { beforeEach, test } from 'vitest';
import { draw, openBrowser } from '../testing/browser.ts';
import { outline, Story } from '../testing/outline.ts';
import { crashing, starting, threeControlPlanes, webPod } from '../testing/pictures.ts';
import { instanceMarks, marksWidth } from './instance-marks.ts';
import { logCells, roleMark } from './member-marks.ts';
import { podGlyph } from './pod-glyph.ts';

beforeEach(() => void openBrowser());

async function tell(name: string, drawings: Readonly<Record<string, unknown>>): Promise<void> {
  const story = new Story();
  for (const [title, template] of Object.entries(drawings)) {
    await draw(template);
    story.add(title, outline('body>*'));
  }
  await story.matches(import.meta.dirname, name);
}

test('the glyph of a pod has filled squares only for the ready containers of a ready pod', async () => {
  const glyph = (part: Parameters<typeof webPod>[2], box?: number) => podGlyph(webPod('a', 'node-1', part), false, box);
  await tell('marks-pods', {
    ready: glyph({}),
    followed: podGlyph(webPod('a', 'node-1'), true),
    'three containers': glyph({ dots: ['ready', 'ready', 'ready'], version: 'new' }),
    'two containers in a narrow glyph': glyph({ dots: ['ready', 'ready'] }, 14),
    'one container in a narrow glyph': glyph({}, 14),
    'without a node': glyph({ ...starting, node: '' }),
    'a part of the cluster starts': glyph({ ...starting, namespace: 'kube-system' }),
    'one of two containers is ready': glyph({ dots: ['ready', 'waiting'] }),
    crashing: glyph(crashing),
    terminating: glyph({ terminating: true }),
    completed: glyph({ status: 'Completed', dots: ['ended'] }),
  });
});

test('each role has its own shape, and a log entry is filled if the member has it', async () => {
  await tell('marks-members', {
    roles: (['leader', 'follower', 'candidate', 'learner', 'down'] as const).map(roleMark),
    'a log': logCells([true, false]),
    'the newest of three entries, followed': logCells([false, true, true], { cells: 2, isFollowed: true }),
    'a short log is at the right': logCells([false], { cells: 3, isFollowed: true }),
  });
});

test('each instance of a component has a mark, and the API servers have their load balancer', async () => {
  const three = threeControlPlanes(['kube-scheduler/control-plane-3']);
  const schedulers = (amount: number) =>
    Array.from({ length: amount }, (_, index) => {
      const host = `control-plane-${index}`;
      return { name: `kube-scheduler/${host}`, host, up: true, restarts: 0, watches: [], controllers: [] };
    });
  const marks = (rows: typeof three, name: string) =>
    [`${rows.length} processes, ${name}: ${marksWidth(rows, name)} px`, instanceMarks(rows, name)] as const;
  const all = [
    marks(three, 'kube-scheduler'),
    marks(three, 'kube-apiserver'),
    marks(threeControlPlanes(['api-load-balancer']).slice(0, 2), 'kube-apiserver'),
    marks(three, 'etcd'),
    marks(schedulers(4), 'kube-scheduler'),
    marks(schedulers(5), 'kube-scheduler'),
  ];
  await tell('marks-instances', Object.fromEntries(all));
});
