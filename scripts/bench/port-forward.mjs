// Measures the requests per second through `kubectl port-forward`, and large files through it and `kubectl cp`. Without
// a kubectl in PATH, there is nothing to measure.
import { accessSync, constants } from 'node:fs';
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { dist } from '../lib/paths.mjs';

export async function measurePortForward({ quick, say }) {
  const kubectl = findKubectl();
  if (kubectl === undefined) {
    say('no kubectl in PATH: port-forward is not measured');
    return [];
  }
  const program = await bundleForNode('lab-cluster/testing/bench/port-forward.ts');
  say('HTTP requests through kubectl port-forward and to a bare server …');
  const { output } = await mustRun(process.execPath, [
    program,
    path.join(dist, 'serve/kubelab.cjs'),
    kubectl,
    quick ? '2000' : '8000',
  ]);
  const { forwardedPerSecond, barePerSecond, connections } = JSON.parse(output.trimEnd().split('\n').at(-1));
  const transfers = await bundleForNode('lab-cluster/testing/bench/transfers.ts');
  say('100 MiB through kubectl cp and port-forward …');
  const large = await mustRun(process.execPath, [transfers, path.join(dist, 'serve/kubelab.cjs'), kubectl]);
  const { mebibytes, intoPodS, outOfPodS, forwardedS } = JSON.parse(large.output.trimEnd().split('\n').at(-1));
  const row = (what, duration) => ({ what: `${mebibytes} MiB through ${what}`, measured: `${duration.toFixed(1)} s` });
  return [
    {
      what: `HTTP requests through kubectl port-forward, ${connections} connections`,
      measured: `${forwardedPerSecond.toFixed(0)}/s`,
      against: `a bare Node server: ${barePerSecond.toFixed(0)}/s`,
      ratio: (forwardedPerSecond / barePerSecond).toFixed(2),
    },
    row('kubectl cp into a pod', intoPodS),
    row('kubectl cp out of a pod', outOfPodS),
    row('kubectl port-forward', forwardedS),
  ];
}

function findKubectl() {
  const files = (process.env.PATH ?? '').split(path.delimiter).map((folder) => path.join(folder, 'kubectl'));
  return files.find((file) => {
    try {
      accessSync(file, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
