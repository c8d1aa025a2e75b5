// Tests a reload in an ordinary profile, where a browser keeps large values in files of their own.
import { emptyModel, Learner } from '../../test/life/learner.ts';
import { testProfile } from '../../test/life/test-profile.ts';
import { test } from '../../test/web-app/page-tests.ts';

test('a large file hides no other work after a reload', async () => {
  const { profile } = await testProfile(process.env['KUBELAB_BROWSER']);
  const learner = new Learner(await profile.openWindow(), emptyModel('workspace'));
  await learner.openPlayground();
  await learner.leaveNote();
  await learner.writeLargeFile('large.txt', 100_000);
  await learner.screen.reload();
  await learner.compareDesk();
});
