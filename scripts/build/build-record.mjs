// Remembers what was built from which sources, so that a second build of unchanged sources repeats nothing.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * A change to any of the `sources`, which are files or folders, or to the `settings` makes every file in `folder`
 * stale.
 */
export function openBuildRecord(folder, sources, settings) {
  const recordFile = path.join(folder, 'build-record.json');
  const stamps = JSON.stringify([settings, sources.map(stampOf)]);
  const digest = createHash('sha256').update(stamps).digest('hex');
  const steps = readRecord(recordFile)[digest] ?? {};
  mkdirSync(folder, { recursive: true });
  return {
    /**
     * Calls `make`, unless `file` is still as an earlier call left it. Returns the result of that call, which must be
     * JSON.
     */
    async once(file, make) {
      const stamp = () => stampOf(path.join(folder, file));
      if (stamp() === '' || steps[file]?.stamp !== stamp()) {
        steps[file] = { result: await make(), stamp: stamp() };
        writeFileSync(recordFile, JSON.stringify({ [digest]: steps }));
      }
      return steps[file].result;
    },
  };
}

/** Unlike the time of the last write, that of the last change also moves when an older copy replaces a file. */
function stampOf(file) {
  const facts = statSync(file, { throwIfNoEntry: false });
  if (facts === undefined) return '';
  if (!facts.isDirectory()) return `${facts.size} ${facts.ctimeMs}`;
  return readdirSync(file)
    .map((name) => `${name} (${stampOf(path.join(file, name))})`)
    .join();
}

function readRecord(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return {};
  }
}
