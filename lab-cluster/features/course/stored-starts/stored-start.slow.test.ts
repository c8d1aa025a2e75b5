// Tests that a stored start is the cluster that the earlier solutions make, and that it becomes the learner's own.
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { courseLesson } from '../../../testing/course/course.ts';
import { STORED_STARTS } from '../../../testing/course/stored-starts.ts';
import { startedAt } from '../../hand-in/lesson-clusters.ts';
import { LessonRun, optionsOf } from '../lesson-run.ts';
import { withStoredStart } from './stored-start.ts';

const LEARNER = { keySecret: 'a secret of one learner', calendarMs: Date.UTC(2028, 5, 1) };
const START = { type: 'start', task: 0 } as const;
const RENEW = 'run "npm run tool -- record-starts"';

/** Generated names differ, so each pod stands under the name of its owner. */
function inventoryOf({ parts }: Cluster): readonly string[] {
  const { around } = parts.application.at();
  const lasting = around.objects.filter(
    ({ kind, metadata }) => kind === 'Pod' || (!metadata.generateName && !metadata.name.startsWith('bootstrap-token-')),
  );
  return lasting.map((object) => `${object.kind} ${around.topOwner(object).metadata.name}`).sort();
}

describe.each(STORED_STARTS)('%s', (name) => {
  const lesson = courseLesson(name);

  test('has the objects that the earlier solutions make', () => {
    const [stored, replayed] = [{ ...START, isStored: true } as const, START].map(
      (begin) => startedAt(lesson, begin, {}).progress.cluster,
    ) as [Cluster, Cluster];
    expect(stored.options.resume, RENEW).toBeDefined();
    expect(replayed.options.resume).toBeUndefined();
    expect(inventoryOf(stored), RENEW).toEqual(inventoryOf(replayed));
  });

  test("can be solved with the learner's keys, years after it was stored", () => {
    const { progress } = startedAt(lesson, { ...START, isStored: true }, LEARNER);
    const run = new LessonRun(progress, lesson.files);
    expect(run.type('kubectl get nodes --no-headers').output).toMatch(/^control-plane +\w+ +\S+ +\d+[ms]/);
    expect(lesson.tasks.flatMap((_, index) => (progress.current === index && run.solve()) || [])).toEqual([]);
    expect(progress.current).toBe(lesson.tasks.length);
  });
});

test('two learners have different authorities', () => {
  const lesson = courseLesson(STORED_STARTS[0]);
  const authorities = ['one', 'another'].map((keySecret) => {
    const { resume } = withStoredStart(lesson, { ...optionsOf(lesson), keySecret });
    return resume?.volumes['node/control-plane']?.find(([path]) => path === '/etc/kubernetes/pki/ca.key')?.[6];
  });
  expect(authorities).toEqual([expect.stringContaining('PRIVATE KEY'), expect.stringContaining('PRIVATE KEY')]);
  expect(authorities[0]).not.toBe(authorities[1]);
});

test('another version of Kubernetes, or an edited solution, gets no stored state', () => {
  const lesson = courseLesson(STORED_STARTS[0]);
  const options = optionsOf(lesson);
  const edited = { ...lesson, continues: { ...(lesson.continues ?? lesson), start: 'sleep 1' } };
  expect(withStoredStart(lesson, { ...options, kubernetes: '1.34' }).resume).toBeUndefined();
  expect(withStoredStart(edited, options).resume).toBeUndefined();
});
