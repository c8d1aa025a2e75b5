// npm run bench: runs all benchmarks and prints one table with the figures, their targets and the values for
// comparison.
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import {
  measureContainers,
  measureDay,
  measureGrowth,
  measureIdle,
  measureScale,
  measureScheduling,
  measureTraffic,
  measureTrafficHeap,
  measureWebernetes,
} from './lab.mjs';
import { measureCharts } from './charts.mjs';
import { measureChartTyping } from './chart-typing.mjs';
import { measureCheck } from './check.mjs';
import { measureCustom } from './custom.mjs';
import { measureDraft } from './draft.mjs';
import { measureDrawing, measureHiddenView } from './drawing.mjs';
import { measureLargeRun, measureReleases } from './large-run.mjs';
import { measureLibrary } from './library.mjs';
import { measureLinks } from './links.mjs';
import { measureEtcd } from './etcd.mjs';
import { measureHttps } from './https.mjs';
import { measureChange } from './change.mjs';
import { measureInstalled } from './installed.mjs';
import { measureLargest, measureNodes } from './nodes.mjs';
import { measurePortForward } from './port-forward.mjs';
import { measureHandIns } from './hand-ins.mjs';
import { measurePresets } from './presets.mjs';
import { measureReferences } from './references.mjs';
import { measureRebuild } from './rebuild.mjs';
import { measureRehearsal } from './rehearsal.mjs';
import { measureSavedWrites } from './saved-writes.mjs';
import { measureSizes } from './sizes.mjs';
import { measureTime } from './time.mjs';
import { measureVolumes } from './volumes.mjs';
import { measureProblemReport } from './problem-report.mjs';
import { measureProject } from './project.mjs';
import { measureWarnings } from './warnings.mjs';
import { measureWork } from './work.mjs';
import { mustRun } from '../lib/exec.mjs';
import { out } from '../lib/paths.mjs';
import { printTable } from '../lib/table.mjs';

const usage = `npm run bench -- [--only PART,…] [--quick] [--before FILE] [--site FOLDER]

Measures this version of kubelab, and prints a table.

  --only PART,…   measure only these parts:
                  scale       clusters with 1,000 to 30,000 pods: CPU time and memory until all run
                  nodes       the start of 1,000 nodes, and 5,000 nodes with a pod each: CPU time and peak memory
                  largest     150,000 pods on 5,000 nodes. It takes about an hour, so it runs only if it is named
                  scheduling  5,000 pods on 1,000 nodes: decisions per second of CPU time
                  containers  1,000 running pods: CPU time of a virtual minute
                  webernetes  the same pods in webernetes, another simulator
                  idle        a cluster without work
                  day         a virtual day of such a cluster, as fast as it can
                  traffic     50 requests a second to three pods: CPU time
                  heap        a virtual week with traffic, a crash loop and a CronJob: the heap
                  presets     a whole kubelab run of the sample, with three presets
                  run         a whole kubelab run with 1,000 and 5,000 pods: CPU time and peak memory
                  releases    the start and 1,000 pods, on the default and the newest Kubernetes
                  etcd        three members beside one: CPU time, and writes per second
                  custom      custom resources beside built-in ones, and a cluster with 200 definitions
                  links       the model of an application: 10,000 objects beside 1,000
                  why         kubelab why of a namespace: 200 workloads beside 20
                  film        the café's opening day: what recording its film costs, when it starts, and its frames in Chromium
                  milestones  the check of each milestone of the café, beside kubelab try of the same folder
                  rehearsal   kubelab test with all scenarios, for 0, 1 and 10 workloads or for --application FILE
                  hand-ins    kubelab grade of 30 hand-ins, and without --quick of 300
                  charts      rendering a Helm chart beside a real helm, and at ten times the size
                  drawing     the layout of the Application picture: 30 to 3,000 cards
                  hidden      the cluster's work while its view is hidden, beside that while it is shown
                  paint       the first paint of the cluster view, in Chromium
                  replay      all steps of a replay among 1,000 pods, in Chromium
                  view        the cluster view in a real VS Code: first paint, and frames per second while 1,000 pods start
                  growth      memory over many hours and writes
                  time        old revisions, replays, and the start with 10,000 saved objects
                  https       kubelab serve: start, memory, lists, writes, watches
                  library     startCluster of the npm package: the first cluster of a process, and further ones
                  forward     HTTP requests through kubectl port-forward, beside a bare Node server
                  data        writes with --data
                  volumes     saving and opening a cluster with a volume of 1 and of 100 MiB
                  sizes       bundles and packages
                  rebuild     npm run dev: from saving a file to its rebuilt bundle
                  project     reading a repository of 10,000 files beside one of 1,000
                  warnings    warnings about applications: while typing, and in kubelab check
                  draft       from a keystroke to the draft in the picture, and from the cursor to its card, among 1,000 objects
                  references  Find All References and Rename among 1,000 objects
                  check       kubelab check of 1,200 objects, beside kubeconform and the version of --before
                  installed   a second kubelab try and test after an installation, beside the first or the version of --before
                  work        check, help, page, What if, a late lesson and a large log, beside the version of --before
                  change      kubelab try --from beside kubelab try, and among 5 and 50 applications
                  typing      from a keystroke in a template to the problems of a small and a large chart
                  editor      the editor's checks of manifests
                  keystroke   from a keystroke to its diagnostics and its CodeLens in a real VS Code. It runs only if it is named
                  vscode      the extension in a real VS Code
                  waits       where a learner waits, in a real VS Code: starts, Undo, rewinds, the terminal, a reload
                  search      a query beside that of another checkout, and Show me beside the start of a lesson
                  what-if     a What if after ten minutes: with traffic beside the version of --before, and with the sample in Chromium
                  starts      the first of these waits, up to the start of a lesson, in four rounds. It runs only if it is named
                  lesson-starts  from Start to the first task of a light and the heaviest lesson, and the first check of the last
                              milestone, in a real VS Code, in four rounds
                  get-started from Get Started to three ready pods, in four rounds. It runs only if it is named
                  page        the page: its bytes, and the time to the first running pod, beside the extension
                  home        the web app: bytes and time until Home is usable, and the time to the first running pod
                  lessons     the web app: the waits for lesson 1 and the next one, and the CPU time of drawn traffic, also throttled
                  unused      the extension's memory in a project without manifests, beside VS Code without it
  --site FOLDER   also measure an older web app in the parts home and lessons. FOLDER is its dist/page
  --quick         smaller sizes and shorter times
  --before FILE   also measure another version, in the parts scale, nodes, containers, idle, day, presets, run, hidden, paint, replay, view, data, sizes,
                  releases, rehearsal, change, traffic, keystroke, drawing, waits, starts, lesson-starts and get-started.
                  FILE is dist/serve/kubelab.cjs in its checkout, after npm run build -- --sizes`;

if (process.argv.includes('--help') || process.argv.includes('-h')) {
  console.log(usage);
  process.exit(0);
}

const quick = process.argv.includes('--quick');
const only = process.argv.includes('--only') ? process.argv[process.argv.indexOf('--only') + 1].split(',') : [];
const before = process.argv.includes('--before') ? process.argv[process.argv.indexOf('--before') + 1] : undefined;
const application = process.argv.includes('--application')
  ? process.argv[process.argv.indexOf('--application') + 1]
  : undefined;
const olderSite = process.argv.includes('--site') ? process.argv[process.argv.indexOf('--site') + 1] : undefined;
const other = before === undefined ? undefined : path.resolve(before, '../../..');
const say = (line) => console.error(line);

const parts = {
  scale: () => measureScale({ quick, say, other }),
  nodes: () => measureNodes({ quick, say, other }),
  largest: () => measureLargest({ quick, say }),
  scheduling: () => measureScheduling({ quick, say }),
  containers: () => measureContainers({ quick, say, other }),
  webernetes: () => measureWebernetes({ quick, say }),
  idle: () => measureIdle({ quick, other }),
  day: () => measureDay({ quick, say, other }),
  traffic: () => measureTraffic({ quick, other }),
  heap: () => measureTrafficHeap(),
  presets: () => measurePresets({ quick, say, other }),
  run: () => measureLargeRun({ quick, say, other }),
  releases: () => measureReleases({ quick, say, other }),
  etcd: () => measureEtcd({ quick, say }),
  custom: () => measureCustom({ quick, say }),
  links: () => measureLinks({ quick, say }),
  why: () => measureProblemReport(),
  film: async () => (await import('./film.mjs')).measureFilm({ quick, say }),
  milestones: async () => (await import('./milestones.mjs')).measureMilestones({ quick, say }),
  rehearsal: () => measureRehearsal({ quick, say, before, application }),
  'hand-ins': () => measureHandIns({ quick, say }),
  charts: () => measureCharts({ quick, say }),
  drawing: () => measureDrawing({ quick, say, other }),
  hidden: () => measureHiddenView({ quick, say, other }),
  growth: () => measureGrowth({ say }),
  time: () => measureTime({ quick, say }),
  https: () => measureHttps({ quick, say }),
  library: () => measureLibrary({ quick }),
  forward: () => measurePortForward({ quick, say }),
  data: () => measureSavedWrites({ quick, say, before }),
  volumes: () => measureVolumes({ say }),
  rebuild: () => measureRebuild({ quick }),
  project: () => measureProject(),
  warnings: () => measureWarnings(),
  draft: () => measureDraft(),
  references: () => measureReferences(),
  check: () => measureCheck({ quick, other }),
  installed: () => measureInstalled({ quick, other }),
  work: () => measureWork({ quick, say, other }),
  change: () => measureChange({ quick, before: before && path.resolve(before) }),
  typing: () => measureChartTyping({ say }),
  // These need a browser and VS Code, so they are loaded only when they run.
  paint: async () => (await import('./first-paint.mjs')).measureFirstPaint({ quick, say, other }),
  replay: async () => (await import('./replay.mjs')).measureReplay({ quick, say, other }),
  view: async () => (await import('./view.mjs')).measureView({ quick, say, other }),
  editor: async () => (await import('./editor.mjs')).measureEditor({ quick, say }),
  keystroke: async () => (await import('./editor.mjs')).measureKeystrokes({ quick, say, other }),
  'get-started': async () => (await import('./waits.mjs')).measureWaits({ quick, say, other, part: 'get-started' }),
  'lesson-starts': async () => (await import('./waits.mjs')).measureWaits({ quick, say, other, part: 'lesson-starts' }),
  starts: async () => (await import('./waits.mjs')).measureWaits({ quick, say, other, part: 'starts' }),
  vscode: async () => (await import('./vscode.mjs')).measureVscode({ quick, say }),
  page: async () => (await import('./page.mjs')).measurePage({ quick, say }),
  home: async () => (await import('./home.mjs')).measureHome({ quick, olderSite }),
  lessons: async () => (await import('./lessons.mjs')).measureLessons({ quick, say, olderSite }),
  unused: async () => (await import('./unused.mjs')).measureUnused({ quick, say }),
  search: async () => (await import('./search.mjs')).measureSearch({ quick, other }),
  'what-if': async () => (await import('./what-if.mjs')).measureWhatIf({ quick, say, other }),
  waits: async () => (await import('./waits.mjs')).measureWaits({ quick, say, other }),
  // It builds the command again for its package, so it comes last.
  sizes: () => measureSizes({ other }),
};

const unknown = only.filter((name) => !(name in parts));
if (unknown.length > 0) {
  console.error(`unknown part ${unknown.join(', ')}: the parts are ${Object.keys(parts).join(', ')}`);
  process.exit(2);
}

await mustRun(process.execPath, ['scripts/build/build.mjs', '--sizes']);
const rows = [];
for (const [name, measure] of Object.entries(parts)) {
  if (only.length > 0 ? !only.includes(name) : ['largest', 'keystroke', 'starts', 'get-started'].includes(name))
    continue;
  say(`measuring ${name} …`);
  const measured = await measure();
  for (const { what, measured: figure, against } of measured)
    say(`  ${what}: ${figure}${against ? ` (${against})` : ''}`);
  rows.push(...measured);
}
printTable(
  ['what', 'measured', 'compared with', 'ratio', 'target', ''],
  rows.map(({ what, measured, against = '', ratio = '', aim = '', met }) => [
    what,
    measured,
    against,
    ratio,
    aim,
    met === undefined ? '' : met ? 'met' : 'MISSED',
  ]),
);
await mkdir(out, { recursive: true });
await writeFile(path.join(out, 'bench.json'), JSON.stringify(rows, null, 2));
