// Measures a whole `kubelab test` with the proof of its repairs. CPU time and memory are those of all its threads.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { run } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';
import { compared, printUsage } from './side-by-side.mjs';

const seconds = (value) => `${value.toFixed(1)} s`;

/** `before` is the program of another version. */
export async function measureRehearsal({ quick, say, before, application }) {
  const programs = [path.join(root, 'dist/serve/kubelab.cjs'), ...(before === undefined ? [] : [before])];
  const rows = [];
  const measure = async (name, file) => {
    say(`  kubelab test: ${name} …`);
    const results = [];
    // One after the other, because each may use all cores.
    for (const program of programs)
      results.push(await rehearse(program, [file, ...(quick ? ['--only', 'scale,restart'] : [])]));
    rows.push(...rowsOf(`kubelab test${quick ? ' with two scenarios' : ''}, ${name}`, [results[0], results[1]]));
    return results;
  };
  if (application !== undefined) {
    await measure(path.basename(application), application);
    return rows;
  }
  const most = quick ? 3 : 10;
  await measure('nothing to judge', applicationFile(0));
  const one = await measure('1 workload', applicationFile(1));
  const many = await measure(`${most} workloads`, applicationFile(most));
  const [ours, theirs] = many.map(({ cpuS }, index) => cpuS / one[index].cpuS);
  const growth = {
    ...compared(ours, theirs, (factor) => `× ${factor.toFixed(1)}`),
    aim: `≤ × ${most}`,
    met: ours <= most,
  };
  return [...rows, { what: `kubelab test, CPU from 1 to ${most} workloads`, ...growth }];
}

function rowsOf(name, [ours, theirs]) {
  const sameness = theirs && { aim: 'the same', met: ours.findings.join() === theirs.findings.join() };
  return [
    { what: `${name}: CPU`, ...compared(ours.cpuS, theirs?.cpuS, seconds) },
    { what: `${name}: elapsed`, ...compared(ours.elapsedS, theirs?.elapsedS, seconds) },
    { what: `${name}: peak memory`, ...compared(ours.peakMiB, theirs?.peakMiB, (value) => `${value.toFixed(0)} MiB`) },
    {
      what: `${name}: findings and gaps`,
      ...compared(ours.findings.length, theirs?.findings.length, String),
      ratio: '',
      ...sameness,
    },
  ];
}

async function rehearse(program, words) {
  const { output } = await run(process.execPath, [
    '--import',
    printUsage,
    program,
    'test',
    ...words,
    '--format',
    'json',
  ]);
  // A finding and an error have the same exit code. The output also has the lines of progress.
  const [json] = /^\{$[^]*^\}$/m.exec(output) ?? [];
  if (json === undefined) throw new Error(output);
  const { findings, notJudged } = JSON.parse(json);
  const { userCPUTime, systemCPUTime, maxRSS, ms } = JSON.parse(/^usage (.*)$/m.exec(output)[1]);
  const texts = [...findings, ...notJudged].map(
    ({ cause, object, line, repair }) => `${cause} ${object?.name} ${line} ${repair !== undefined}`,
  );
  return {
    cpuS: (userCPUTime + systemCPUTime) / 1e6,
    elapsedS: ms / 1000,
    peakMiB: maxRSS / 1024,
    findings: texts.sort((a, b) => (a < b ? -1 : 1)),
  };
}

/** Each workload lacks a preStop hook, a budget and spreading. */
function applicationFile(workloads) {
  const manifests = Array.from({ length: workloads }, (_, index) => workloadText(`app-${index + 1}`));
  const file = path.join(out, `rehearsal-${workloads}.yaml`);
  mkdirSync(out, { recursive: true });
  writeFileSync(file, ['apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\n', ...manifests].join('---\n'));
  return file;
}

function workloadText(name) {
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 2
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - { name: main, image: 'acme/${name}:1', ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 80 } } }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }
`;
}
