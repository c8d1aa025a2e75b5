// Builds programs with a simulator that differs slightly, as that of a later release will. No recorded history replays
// exactly in them.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from './paths.mjs';

const PATCHES = {
  // Every process draws one more uid when it starts. Generated names, ids and the scheduler's ties change.
  'extra-draw': {
    file: 'lab-cluster/base/sim/kernel.ts',
    from: 'rng: createRng(this.#seed, streamName),',
    to: 'rng: ((rng) => (rng.uuid(), rng))(createRng(this.#seed, streamName)),',
  },
  // Sandboxes and containers take a fifth longer to start. Times and the order of events change.
  'slower-containers': {
    file: 'lab-cluster/components/node/runtime/runtime.ts',
    from: 'sandboxMs: 90,\n  createMs: 20,\n  startMs: 30,',
    to: 'sandboxMs: 108, createMs: 24, startMs: 36,',
  },
};

export const SIMULATOR_CHANGES = Object.keys(PATCHES);

/**
 * Bundles `entry` as CommonJS for Node, and returns `outfile`. `change` is one of `SIMULATOR_CHANGES`, or undefined for
 * none.
 */
export async function bundleWithSimulator(entry, outfile, change) {
  const plugins = change === undefined ? [] : [changedSimulator(change)];
  await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node26',
    logLevel: 'error',
    plugins,
  });
  return outfile;
}

/** The build fails unless the patch applies exactly once, so a check never passes on an unchanged simulator. */
function changedSimulator(change) {
  const { file, from, to } = PATCHES[change];
  return {
    name: change,
    setup({ onLoad, onEnd }) {
      let isApplied = false;
      onLoad({ filter: new RegExp(`${path.basename(file)}$`) }, ({ path: loaded }) => {
        if (loaded !== path.join(root, file)) return undefined;
        const parts = readFileSync(loaded, 'utf8').split(from);
        isApplied = parts.length === 2;
        return { contents: parts.join(to), loader: 'ts' };
      });
      onEnd(() => ({
        errors: isApplied ? [] : [{ text: `the program must contain ${file}, with "${from}" exactly once` }],
      }));
    },
  };
}
