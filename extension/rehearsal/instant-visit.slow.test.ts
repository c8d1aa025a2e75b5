// Tests the visit to the cluster of a finding or an effect, and the way back.
import { expect, test } from 'vitest';
import type { Finding, RehearsedEffect } from '../../lab-cluster/index.ts';
import { linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import { smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { InstantVisit } from './instant-visit.ts';

const options = { workers: 1 };
const finding = { instant: { scenario: 'rollout', options, inputs: [], timeUs: 5_000_000 } } as unknown as Finding;

test('a lesson continues after a link that has replaced the cluster of a rehearsal', () =>
  withUser({ course: smallCourse, hasCluster: false, hasSamples: true }, async (user) => {
    const { app } = user;
    await user.runs('openLesson', 'lessons/paint');
    await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    const before = app.activities.current;
    expect(before.kind).toBe('lesson');
    const visit = new InstantVisit(app, () => undefined);
    app.extension.subscriptions.push(visit);
    await user.answers('Switch Cluster').does('shows the instant', () => visit.show(finding, { isSealed: false }));
    expect(app.activities.current.kind).toBe('rehearsal');
    await user.answers('Open Link').runs('openLink', linkWith({ options }));
    expect(app.activities.current.kind).toBe('link');
    await user.runs('leaveLink');
    expect(app.activities.current).toEqual(before);
  }));

test('a replay names a rejection, which the picture cannot show', () =>
  withUser({ hasCluster: false }, async (user) => {
    const visit = new InstantVisit(user.app, () => undefined);
    user.app.extension.subscriptions.push(visit);
    for (const kind of ['changed', 'rejected']) {
      const effect = {
        kind,
        text: `Service web is ${kind}.`,
        instant: { ...finding.instant, endUs: 5_000_000 },
      } as RehearsedEffect;
      await user.does('replays the effect', () => visit.replay(effect, { isSealed: false }));
    }
    expect(user.transcript.match(/Service web is \w+(?=\. The cluster view)/g)).toEqual(['Service web is rejected']);
  }));
