// npm run tool -- cheats: tries the generic cheats and other right answers on every lesson and drill.
// `npm run test:all` tries a sample of the cheats.
import { run } from '../lib/exec.mjs';

const env = { ...process.env, KUBELAB_CHEATS: 'all' };
process.exit(
  (
    await run(process.execPath, ['scripts/test-parts/unit.mjs', 'course/cheats', 'course/other-answers'], {
      show: true,
      env,
    })
  ).code,
);
