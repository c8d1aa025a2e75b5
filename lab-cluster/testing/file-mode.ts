// Lets tests check the permissions of files on every system.
import { statSync } from 'node:fs';
import { expect } from 'vitest';

/** Windows has no modes, so there the file only has to exist. */
export function expectMode(file: string, mode: number): void {
  const found = statSync(file).mode & 0o777;
  if (process.platform !== 'win32') expect(found.toString(8), file).toBe(mode.toString(8));
}
