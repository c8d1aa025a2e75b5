// Tests that a Dockerfile is read without Node's globals, as in a browser.
import { expect, test, vi } from 'vitest';
import { readDockerfile } from './dockerfile.ts';

test("reads a Dockerfile without Node's Buffer", () => {
  vi.stubGlobal('Buffer', undefined);
  let stages: number;
  try {
    stages = readDockerfile('FROM busybox\nFROM nginx\n').stages.length;
  } finally {
    vi.unstubAllGlobals();
  }
  expect(stages).toBe(2);
});
