// Measures the CPU time of a whole `kubelab test`, with the proof of its repairs.
import path from 'node:path';
import { run } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { printUsage } from './side-by-side.mjs';

const AIM_SECONDS = 60;

export async function measureRehearsal({ quick, application = 'walkthroughs/samples/my-app.yaml' }) {
  const words = ['test', application, ...(quick ? ['--only', 'rollout'] : [])];
  const { output } = await run(process.execPath, ['--import', printUsage, path.join(root, 'dist/serve/kubelab.cjs'), ...words]);
  // A finding and an error have the same exit code.
  if (!/^(?:Passed|Failed):/m.test(output)) throw new Error(output);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(/^usage (.*)$/m.exec(output)[1]);
  const seconds = (userCPUTime + systemCPUTime) / 1e6;
  const what = `kubelab ${words.with(1, path.basename(application)).join(' ')}`;
  return [
    { what: `${what}, CPU`, measured: `${seconds.toFixed(1)} s`, aim: `≤ ${AIM_SECONDS} s`, met: seconds <= AIM_SECONDS },
    { what: `${what}, peak memory`, measured: `${(maxRSS / 1024).toFixed(0)} MiB` },
  ];
}
