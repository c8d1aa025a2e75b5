// Runs a bundle with the code that V8 compiled for it in an earlier run. Only the Node that runs it can make that code.
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';

const DIGEST_BYTES = 20;

/** If no saved code fitted, it returns a function that saves what V8 has compiled until then, beside the bundle. */
export function runBundle(file: string): (() => void) | undefined {
  const compiled = file.replace(/\.cjs$/, '.v8');
  const source = readFileSync(file);
  // V8 compares only the length of the source, and damaged code would crash the whole process.
  const ofSource = createHash('sha1').update(source);
  const digestOf = (code: Buffer): Buffer => ofSource.copy().update(code).digest();
  const saved = attempt(() => readFileSync(compiled)) ?? Buffer.alloc(0);
  const cachedData = saved.subarray(0, -DIGEST_BYTES);
  const isIntact = digestOf(cachedData).equals(saved.subarray(-DIGEST_BYTES));
  const script = new Script(Module.wrap(source.toString()), { filename: file, ...(isIntact && { cachedData }) });
  const run = script.runInThisContext() as (...args: readonly unknown[]) => void;
  const exported = { exports: {} };
  run(exported.exports, Module.createRequire(file), exported, file, path.dirname(file));
  if (script.cachedDataRejected === false) return undefined;
  return () => {
    const unfinished = `${compiled}.${randomUUID()}`;
    attempt(() => {
      // In a read-only folder, this fails before the slow part.
      writeFileSync(unfinished, '');
      const code = script.createCachedData();
      writeFileSync(unfinished, Buffer.concat([code, digestOf(code)]));
      renameSync(unfinished, compiled);
    });
    attempt(() => rmSync(unfinished));
  };
}

/** The bundle also works without saved code, so errors of its file do not matter. */
function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
