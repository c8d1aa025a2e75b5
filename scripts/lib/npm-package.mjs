// Packs the CLI and its library for npm.
import { cleanEnv, mustRun } from './exec.mjs';

/** Returns the package's `filename` in `folder`, and its `size` in bytes. npm first runs prepare.mjs, which completes the build. */
export async function packCommand(folder) {
  const { output } = await mustRun('npm', ['pack', '--json', '--ignore-scripts=false', '--pack-destination', folder], { env: cleanEnv() });
  const [{ filename, size }] = Object.values(JSON.parse(output.slice(output.search(/^[[{]/m))));
  return { filename, size };
}
