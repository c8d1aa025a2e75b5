// npm run tool -- desktop-suite: downloads the newest desktop VS Code, and runs the tests of extension/test/suite/ in
// its extension host. --built uses the build that exists.
import { mustRun } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { runInDesktop } from '../lib/host-suite.mjs';
import { createReport } from '../lib/report.mjs';

const NAME = 'the suite in desktop VS Code';

if (!readFlags(['built']).built) await mustRun(process.execPath, ['scripts/build/build.mjs']);
const report = createReport();
const { code } = await runInDesktop(undefined).catch((error) => ({ code: error.message }));
if (code === 0) report.pass(NAME);
else report.fail(NAME, `it ended with ${code}`);
report.end();
