// Measures Find All References and Rename in the built manifest worker, among 1,000 objects in 100 files.
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { withManifestWorker } from './manifest-worker.mjs';
import { median } from './median.mjs';

export async function measureReferences() {
  const { searchInFolder } = await import(
    pathToFileURL(await bundleForNode('extension/test/bench/references.ts')).href
  );
  const searches = await withManifestWorker((call) => searchInFolder(call, 11));
  return searches.map(({ what, places, times: [first, ...warm] }) => {
    const ms = median(warm);
    return {
      what: `${what} among 1,000 objects (${places} places), without VS Code`,
      measured: `${ms.toFixed(0)} ms (first: ${first.toFixed(0)} ms)`,
      aim: '< 200 ms',
      met: ms < 200,
    };
  });
}
