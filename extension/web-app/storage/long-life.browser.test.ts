// Tests that the web app loses nothing in an ordinary profile. KUBELAB_LIVES=10 runs more seeds, and KUBELAB_BROWSER
// names firefox or webkit.
import { sampleSeeds } from '../../../lab-cluster/testing/slice.ts';
import { liveLong } from '../../test/life/long-life.ts';
import { testProfile } from '../../test/life/test-profile.ts';
import { test } from '../../test/web-app/page-tests.ts';

const { KUBELAB_LIVES = '1', KUBELAB_BROWSER } = process.env;
const seeds = sampleSeeds('life', Number(KUBELAB_LIVES));

for (const seed of seeds) {
  test(`life ${seed} loses nothing in its reloads and restarts`, async () => {
    test.setTimeout(1_800_000);
    await liveLong((await testProfile(KUBELAB_BROWSER)).profile, { seed, workspace: 'workspace', interruptions: 3 });
  });
}
