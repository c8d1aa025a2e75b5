// Measures how the time to read a repository grows with its files.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';

const FILES_OF_A_SERVICE = 20;

export async function measureProject() {
  const bench = await import(pathToFileURL(await bundleForNode('lab-cluster/testing/bench/project.ts')).href);
  // The first run compiles the code.
  const [, small, large] = [1000, 1000, 10_000].map((files) => readingSeconds(bench, files / FILES_OF_A_SERVICE));
  return [
    {
      what: 'reading a repository of 10,000 files, compared with 1,000, CPU',
      measured: `${large.toFixed(2)} s`,
      against: `${small.toFixed(2)} s`,
      ratio: `${(large / small).toFixed(1)}×`,
      aim: '≤ 12×',
      met: large / small <= 12,
    },
  ];
}

function readingSeconds({ serviceFiles, readRepository }, services) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-project-'));
  try {
    for (let index = 0; index < services; index++)
      for (const [name, text] of Object.entries(serviceFiles(`shop${index}`))) {
        mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
        writeFileSync(path.join(folder, name), text);
      }
    const before = process.cpuUsage();
    const found = readRepository(folder.replaceAll(path.sep, '/'));
    const { user, system } = process.cpuUsage(before);
    if (found !== services * 3 + 1)
      throw new Error(`the reader found ${found} applications instead of ${services * 3 + 1}`);
    return (user + system) / 1e6;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
