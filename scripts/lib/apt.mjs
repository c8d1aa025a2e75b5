// Installs packages of Debian or Ubuntu that tests need, if this process may.
import { run } from './exec.mjs';
import { findProgram } from './programs.mjs';

/** Returns '' or the reason why the packages were not installed. */
export async function installWithApt(packages, say) {
  if (!findProgram('apt-get')) return 'This computer has no apt-get.';
  if (process.getuid?.() !== 0) return `Run \`sudo apt-get install ${packages.join(' ')}\`.`;
  say(`installing ${packages[0]} with apt-get …`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  // Another update may hold the lock on a new machine, and the network may fail temporarily.
  const retryOptions = ['-qq', '-o', 'DPkg::Lock::Timeout=600', '-o', 'Acquire::Retries=3'];
  await run('apt-get', ['update', ...retryOptions], { env });
  const { code, output } = await run(
    'apt-get',
    ['install', '-y', ...retryOptions, '--no-install-recommends', ...packages],
    { env },
  );
  return code === 0 ? '' : `apt-get failed:\n${output.slice(-2000)}`;
}
