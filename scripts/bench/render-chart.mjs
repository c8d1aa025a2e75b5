// Renders the chart in a folder with the built bundle of helm, and prints it. With `elapsed` or `cpu`, it prints those
// times instead.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';

const [folder, clock] = process.argv.slice(2);
const kindOf = (path) => statSync(path, { throwIfNoEntry: false });
const files = {
  text: (path) => (kindOf(path)?.isFile() ? readFileSync(path, 'utf8') : undefined),
  bytes: (path) => (kindOf(path)?.isFile() ? readFileSync(path) : undefined),
  names: (path) => (kindOf(path)?.isDirectory() ? readdirSync(path) : undefined),
};
const nowMs = () =>
  clock === 'cpu' ? (process.cpuUsage().user + process.cpuUsage().system) / 1000 : performance.now();

let helm;
let round = 0;
function render() {
  helm ??= createRequire(import.meta.url)('../../dist/helm/helm.cjs')({}).helm;
  // With the same values again, a preview would reuse the output of all templates.
  const set = [`round=${round++}`];
  const request = { name: 'demo', namespace: 'default', chart: folder.replaceAll('\\', '/'), valueFiles: [], set };
  const { documents, failures } = helm.previewChart(files, request).rendering;
  if (failures.length > 0) throw new Error(failures[0].message);
  return documents;
}

function meanMs(rounds, act) {
  const began = nowMs();
  for (let left = rounds; left > 0; left--) act();
  return (nowMs() - began) / rounds;
}

if (clock === undefined)
  console.log(
    render()
      .map(({ template, text }) => `---\n# Source: ${template}\n${text}`)
      .join('\n'),
  );
else {
  const [firstMs, againMs] = [meanMs(1, render), meanMs(3, render)];
  console.log(
    JSON.stringify({
      firstMs,
      againMs,
      originMs: clock === 'cpu' ? meanMs(2, () => render()[0].originOf(0, 1)) : undefined,
    }),
  );
}
