// Tests that the picture of a lesson's cluster is kept for Home.
import { expect, test } from 'vitest';
import { smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';

test('the picture has the nodes, then only the learner’s application, and outlasts the cluster', () =>
  withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    const id = 'lessons/brush';
    const saved = () => user.workspaceState.get('kubelab.home.leftCluster');
    await user.runs('openLesson', id);
    await presses(user, { type: 'start', id, task: 0 }, 1);
    await user.waits(4);
    expect(saved()).toEqual({ step: 'lesson/brush', nodes: [{ name: 'node-1', isReady: true }] });
    await user.types('kubectl create deployment web --image=nginx');
    await user.waits(4);
    await user.runs('stop');
    expect(saved()).toMatchObject({ step: 'lesson/brush', diagram: { cards: [{ key: 'deployments/default/web' }] } });
  }));
