// Tests that progress and addresses from release 0.35.0 still fit the first path, which has gained and lost lessons
// since.
import { expect, test } from 'vitest';
import { stepsIn } from '../../lab-cluster/features/paths/course-index.ts';
import {
  chosenPath,
  nextStep,
  pathState,
  stepStates,
  whereToContinue,
} from '../../lab-cluster/features/paths/path-state.ts';
import { readRoute } from '../../webview/home/routes.ts';
import { wholeCourse as course } from '../../webview/testing/home-learners.ts';
import { globalKeys, savedLearner, workspaceKeys } from './saved-learner.ts';

/** The stages of the path `works` in that release. An address such as `#/paths/works/3` names one by its position. */
const STAGES = {
  Basics: 'what-a-cluster-is containers yaml first-pod desired-state deployments',
  Applications: 'services configmaps-and-secrets volumes probes graceful-shutdown debugging',
  Scheduling: 'scheduling requests-and-limits namespaces-and-quota',
  Network: 'dns pod-network load-balancers ingress gateway',
  Failures: 'node-failure stateless-components kubelet faults',
  etcd: 'etcd raft quorum',
  'Your own': 'custom-resources controller real-cluster',
};
const LESSONS = Object.values(STAGES).flatMap((names) => names.split(' '));
const works = course.paths.find(({ name }) => name === 'works') ?? expect.fail('the first path is gone');

/**
 * Reads the saved data of a learner who has finished the lessons `done`, and may have left another at its third task.
 */
function learnerWith(done: readonly string[], stopped?: string) {
  const lessons = Object.fromEntries(
    done.map((name) => [`lessons/${name}`, { isFinished: true, task: 0, doneTasks: [0, 1] }]),
  );
  const attempts = done.map((name, index) => ({
    id: `attempt-${index}`,
    atMs: index,
    seed: 1,
    results: [{ step: `lesson/${name}`, points: 1, maxPoints: 1, goals: [], hints: 0, usedSolution: false }],
  }));
  const saved = new Map<string, unknown>([
    [globalKeys.progress, { format: 'kubelab-progress', version: 1, lessons }],
    [globalKeys.attempts, attempts],
    [globalKeys.path, 'works'],
    [workspaceKeys.stopped, stopped && { step: `lesson/${stopped}`, task: 2 }],
  ]);
  return savedLearner(saved, saved);
}

const before = (name: string) => LESSONS.slice(0, LESSONS.indexOf(name));

test('each stage has kept its position, and each lesson its address and a path', () => {
  expect(works.stages.map(({ title }) => title)).toEqual(Object.keys(STAGES));
  const onPaths = course.paths.flatMap(({ stages }) => stepsIn(stages));
  for (const name of LESSONS) {
    expect(readRoute(`#/lesson/${name}`)).toEqual({ page: 'step', step: `lesson/${name}` });
    expect(onPaths).toContain(`lesson/${name}`);
  }
});

test('a learner who had finished all lessons keeps every mark, and only the added lessons are open', () => {
  const learner = learnerWith(LESSONS);
  const states = stepStates(course, learner);
  expect(chosenPath(course, learner)).toBe(works);
  expect(LESSONS.filter((name) => states.get(`lesson/${name}`)?.status !== 'done')).toEqual([]);
  const open = pathState(course, learner, works).steps.filter(
    ({ step, status }) => step.kind === 'lesson' && status === 'open',
  );
  expect(open.map(({ step }) => step.id)).toEqual([
    'lesson/tour',
    'lesson/other-workloads',
    'lesson/steering',
    'lesson/autoscaling',
  ]);
});

test('the tour follows lesson 1, but a learner who is further on is not sent back to it', () => {
  expect(whereToContinue(course, learnerWith(before('containers')))?.step.id).toBe('lesson/tour');
  expect(whereToContinue(course, learnerWith(before('pod-network')))?.step.id).toBe('lesson/pod-network');
});

test.each(['faults', 'custom-resources', 'controller'])(
  'a learner who had stopped in %s continues at the same task',
  (name) => {
    const learner = learnerWith(before(name), name);
    expect(whereToContinue(course, learner)).toMatchObject({ step: { id: `lesson/${name}` }, task: 2 });
    expect(stepsIn(works.stages)).toContain(nextStep(course, learner, `lesson/${name}`)?.id);
  },
);
