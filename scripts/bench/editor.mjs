// Compares the editor's check with yaml-language-server. Measures the time from a keystroke to its diagnostics in 1,000
// documents. Counts the errors that both report for manifests that a real API server accepted or rejected.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForHost, bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { mustRun } from '../lib/exec.mjs';
import { runInCodeServer } from '../lib/host-suite.mjs';
import { root } from '../lib/paths.mjs';
import { launchBrowser } from '../lib/workbench.mjs';
import { ensureLanguageServer, startLanguageServer } from './language-server.mjs';
import { median } from './median.mjs';
import { compared } from './side-by-side.mjs';

const documentCount = 1000;

export async function measureEditor({ quick, say }) {
  await installCodeServer(say);
  await mustRun(process.execPath, ['scripts/release/package.mjs', '--built']);
  const program = await ensureLanguageServer(say);
  const folder = await mkdtemp(path.join(tmpdir(), 'kubelab-editor-'));
  const load = async (entry) => import(pathToFileURL(await bundleForNode(entry)).href);
  const { strictSchema } = await load('lab-cluster/testing/bench/strict-schema.ts');
  const schemaFile = path.join(folder, 'all.json');
  await writeFile(schemaFile, JSON.stringify(strictSchema()));
  const file = path.join(folder, 'many.yaml');
  await writeFile(file, manyDocuments());
  try {
    const rows = [...(await typing({ file, schemaFile, program, quick, say }))];
    rows.push(...(await alarms({ ...(await load('lab-cluster/testing/bench/alarms.ts')), schemaFile, program, say })));
    return rows;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Two versions take turns, each with 40 keystrokes in a round. */
export async function measureKeystrokes({ quick, say, other }) {
  const checkouts = [root, other].filter(Boolean);
  await installCodeServer(say);
  for (const cwd of checkouts)
    await mustRun(process.execPath, ['scripts/run.mjs', 'tool', 'package', '--built'], { cwd });
  const samples = checkouts.map(() => []);
  for (let round = 0; round < (quick ? 1 : 2); round++) {
    const turns = [...checkouts.entries()];
    for (const [index, checkout] of round % 2 === 0 ? turns : turns.toReversed())
      samples[index].push(...(await typeInVscode(checkout, say)).times);
  }
  const [own, before] = samples.map((times) => median(times));
  const what = `keystroke to diagnostics, ${documentCount} documents, median of ${samples[0].length}`;
  return [
    { what, ...compared(own, before, (ms) => `${ms.toFixed(1)} ms`), aim: '≤ 50 ms', met: own <= 50 },
    ...(await measureLens(say)),
  ];
}

async function measureLens(say) {
  const { files } = await typeInVscode(root, say, 'lens');
  return files.map(({ objects, lens, diagnostics }) => {
    const [own, other] = [median(lens), median(diagnostics)];
    return {
      what: `edit to the CodeLens with its effect, compared with keystroke to diagnostics; objects in the file: ${objects}`,
      measured: `${own.toFixed(1)} ms`,
      against: `${other.toFixed(1)} ms`,
      ratio: `${(own / other).toFixed(1)}×`,
      aim: '≤ 3×',
      met: own <= 3 * other,
    };
  });
}

async function typeInVscode(checkout, say, part = 'typing') {
  const tests = await bundleForHost(`extension/test/bench/${part}.ts`);
  const browser = await launchBrowser(await ensureChromium(say));
  const { code, lines } = await runInCodeServer(browser, {
    tests,
    vsixFiles: [path.join(checkout, 'dist/kubelab.vsix')],
    files: part === 'typing' ? { 'many.yaml': manyDocuments() } : {},
    timeoutMs: 300_000,
  }).finally(() => browser.close());
  const found = lines.map((line) => /^typing (\{.*\})$/.exec(line)?.[1]).find((text) => text !== undefined);
  if (code !== 0 || !found) throw new Error(`typing was not measured (${code}):\n${lines.slice(-20).join('\n')}`);
  return JSON.parse(found);
}

async function typing({ file, schemaFile, program, quick, say }) {
  say(`typing in ${documentCount} documents …`);
  const ours = await typeInVscode(root, say);
  const theirs = await typingInLanguageServer({ file, schemaFile, program, rounds: quick ? 4 : 10 });
  const [mine, other] = [median(ours.times), median(theirs.times)];
  return [
    {
      what: `keystroke to diagnostics, ${ours.documents} documents, in VS Code, compared with yaml-language-server`,
      measured: `${mine.toFixed(0)} ms`,
      against: `${other.toFixed(0)} ms`,
      ratio: `${(other / mine).toFixed(1)}× faster`,
      aim: '≤ 50 ms',
      met: mine <= 50,
    },
    {
      what: 'longest block of the extension host while typing there, compared with typing in plain text',
      measured: `${ours.blocked.maxMs.toFixed(0)} ms (99 %: ${ours.blocked.p99Ms.toFixed(1)} ms)`,
      against: `${ours.plainBlocked.maxMs.toFixed(0)} ms (99 %: ${ours.plainBlocked.p99Ms.toFixed(1)} ms)`,
      aim: '≤ 50 ms',
      met: ours.blocked.maxMs <= 50,
    },
    {
      what: 'the same as CPU time of its thread, which does not depend on other programs',
      measured: `${ours.blocked.maxCpuMs.toFixed(0)} ms`,
      against: `${ours.plainBlocked.maxCpuMs.toFixed(0)} ms`,
      aim: '≤ 50 ms',
      met: ours.blocked.maxCpuMs <= 50,
    },
    {
      what: 'time from opening that file to its first diagnostics',
      measured: `${ours.openMs.toFixed(0)} ms`,
      against: `${theirs.openMs.toFixed(0)} ms`,
    },
  ];
}

/** Sends the same keystrokes to yaml-language-server. */
async function typingInLanguageServer({ file, schemaFile, program, rounds }) {
  const server = startLanguageServer(program, schemaFile);
  await server.begin();
  const uri = pathToFileURL(file).href;
  const text = await readFile(file, 'utf8');
  const at = text.indexOf('imagePullPolicy: Always', text.length / 2) + 'imagePullPolicy'.length;
  const line = text.slice(0, at).split('\n').length - 1;
  const character = at - text.lastIndexOf('\n', at - 1) - 1;
  const opened = performance.now();
  const first = server.diagnostics(uri);
  server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'yaml', version: 1, text } });
  const before = (await first).length;
  const openMs = performance.now() - opened;
  const times = [];
  for (let round = 0; round < rounds; round += 1) {
    const breaks = round % 2 === 0;
    const published = server.diagnostics(uri, (diagnostics) =>
      breaks ? diagnostics.length !== before : diagnostics.length === before,
    );
    const begun = performance.now();
    const range = { start: { line, character }, end: { line, character: character + (breaks ? 0 : 1) } };
    server.notify('textDocument/didChange', {
      textDocument: { uri, version: round + 2 },
      contentChanges: [{ range, text: breaks ? 'y' : '' }],
    });
    await published;
    times.push(performance.now() - begun);
  }
  server.stop();
  return { openMs, times };
}

async function alarms({ judgedManifests, alarms: ourAlarm, schemaFile, program, say }) {
  const judged = judgedManifests();
  say(`errors in ${judged.length} manifests …`);
  const server = startLanguageServer(program, schemaFile);
  await server.begin();
  const tally = { ours: { true: 0, false: 0 }, theirs: { true: 0, false: 0 } };
  let version = 1;
  for (const [index, { text, refused }] of judged.entries()) {
    const uri = `file:///alarms/${index}.yaml`;
    const published = server.diagnostics(uri);
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'yaml', version: version++, text } });
    const found = await published;
    server.notify('textDocument/didClose', { textDocument: { uri } });
    if (found.some(({ severity }) => severity === 1)) tally.theirs[refused] += 1;
    if (ourAlarm(text)) tally.ours[refused] += 1;
  }
  server.stop();
  const bad = judged.filter(({ refused }) => refused).length;
  const good = judged.length - bad;
  return [
    {
      what: 'rejected manifests that the check finds while typing, compared with yaml-language-server with a strict schema',
      measured: `${tally.ours.true} of ${bad}`,
      against: `${tally.theirs.true} of ${bad}`,
    },
    {
      what: 'accepted manifests with a reported error (false errors)',
      measured: `${tally.ours.false} of ${good}`,
      against: `${tally.theirs.false} of ${good}`,
    },
  ];
}

/** Different Deployments, Services and ConfigMaps. */
function manyDocuments() {
  const documents = Array.from({ length: documentCount }, (_, index) => {
    if (index % 3 === 1)
      return `apiVersion: v1\nkind: Service\nmetadata:\n  name: web-${index}\nspec:\n  selector:\n    app: web-${index - 1}\n  ports:\n    - port: 80\n      targetPort: 80\n`;
    if (index % 3 === 2)
      return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings-${index}\ndata:\n  level: "${index}"\n`;
    return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-${index}
spec:
  replicas: ${1 + (index % 5)}
  selector:
    matchLabels:
      app: web-${index}
  template:
    metadata:
      labels:
        app: web-${index}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          imagePullPolicy: Always
          ports:
            - containerPort: 80
`;
  });
  return documents.join('---\n');
}
