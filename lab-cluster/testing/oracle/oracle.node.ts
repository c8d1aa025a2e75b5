// `npm run tool -- oracle`: sends all recorded requests of a real 1.34 API server to ours and compares the responses.
// Flags: --only TEXT (cases whose id or path contains it; `protocol` for the HTTP protocol alone), --https (the HTTP
// protocol with a served cluster; `traces` or `traces/NAME` for recorded kubectl sessions), --show N (differences to
// print for each case, default 3).
// --only crd replays the recordings of custom resources, webhooks and aggregated servers; `crd/NAME,NAME*` some of
// their files or groups. With it, --order also prints objects whose keys have another order, and --https uses real
// connections and the kubectl in PATH.
// --keep DIR writes compact copies of the recorded sessions, for testing/testdata/sessions/.
// --record KUBECONFIG asks that cluster again, and writes the committed archive of recordings.
// --pack writes that archive from ORACLE_DIR and OPENAPI_DIR.
// --live DIR [--seed N] [--count N] compares with a real cluster instead. DIR has its keys/admin.kubeconfig, and
// run/pid if the cluster has its own network. --kubernetes MINOR names its version, and --renew records its answers in
// newer-answers.jsonl.
import { BASE_RELEASE, releaseNamed } from '../../api/shared/releases/release.ts';
import { renewAnswers } from './newer-answers.ts';
import { join } from 'node:path';
import process from 'node:process';
import { readRecordings, type Recording } from '../extensions/recording.ts';
import { replayRecordings, replayReport } from '../extensions/replay.ts';
import { SimulatedTarget } from '../extensions/simulated-target.ts';
import { startServedTarget } from '../extensions/served-target.ts';
import type { Target } from '../extensions/target.ts';
import { findAnyKubectl } from '../clients/kubectl.ts';
import { createHttpsConnection } from '../clients/https-connection.ts';
import { createKubeconfigConnection } from '../clients/kubeconfig-connection.ts';
import { createSimulatedConnection } from '../clients/simulated-connection.ts';
import { compareLive } from './live-compare.ts';
import { type GoldenResult, readRecording, runRecording } from './oracle-golden.ts';
import { EXPLAINED_SERVED, protocolReport, readTranscripts, runProtocol } from './oracle-protocol.ts';
import { packRecordings } from './pack-recordings.ts';
import { record } from './record.ts';
import { ServedLab } from '../fixtures/served-lab.ts';
import { reportTraces } from '../traces/report.ts';
import { oracleFolder } from './recordings.ts';

const folder = oracleFolder();
const flag = (name: string): string | undefined => {
  const at = process.argv.indexOf(name);
  return at < 0 ? undefined : process.argv[at + 1];
};
const only = flag('--only');
const shown = Number(flag('--show') ?? 3);

if (process.argv.includes('--pack')) {
  console.log(packRecordings());
  process.exit(0);
}

const recorded = flag('--record');
if (recorded !== undefined) {
  console.log(packRecordings(await record(createKubeconfigConnection(recorded), 'out/recorded')));
  process.exit(0);
}

const live = flag('--live');
if (live !== undefined) {
  const real = createKubeconfigConnection(join(live, 'keys/admin.kubeconfig'));
  const release = releaseNamed(flag('--kubernetes') ?? BASE_RELEASE.minor);
  if (release === undefined) throw new Error('--kubernetes names a version that is not simulated');
  if (process.argv.includes('--renew')) {
    await renewAnswers(real, release.minor);
    process.exit(0);
  }
  const report = await compareLive(
    real,
    createSimulatedConnection(release),
    Number(flag('--seed') ?? 1),
    Number(flag('--count') ?? 1000),
    release,
  );
  for (const { times, text } of report.differences.slice(0, Number(flag('--show') ?? 40)))
    console.log(`${times} × ${text}`);
  console.log(`live: exact ${report.equal}/${report.sent} status ${report.sameStatus}/${report.sent}`);
  process.exit(0);
}

if (only?.startsWith('traces') === true) {
  const keepIn = flag('--keep');
  const options = { folder: join(folder, 'traces'), only: only.slice('traces/'.length), shown, print: console.log };
  await reportTraces({ ...options, ...(keepIn === undefined ? {} : { keepIn }) });
  process.exit(0);
}

if (only === 'crd' || only?.startsWith('crd/') === true) {
  await reportExtensions(only.slice('crd/'.length));
  process.exit(0);
}

if (process.argv.includes('--https')) {
  const lab = await new ServedLab().start();
  const results = await runProtocol(readTranscripts(), createHttpsConnection(lab));
  console.log(protocolReport(results, shown, 'protocol over HTTPS', EXPLAINED_SERVED));
  await lab.stop();
  process.exit(0);
}
if (only === undefined || only === 'protocol') {
  const transcripts = await runProtocol(readTranscripts(), createSimulatedConnection());
  console.log(protocolReport(transcripts, shown));
  if (only === 'protocol') process.exit(0);
}
const results = runRecording(
  readRecording(),
  ({ id, path }) => only === undefined || id.includes(only) || path.includes(only),
);
for (const { id, differences } of results) {
  if (differences.length === 0) continue;
  console.log(`DIFFERS ${id}`);
  for (const line of differences.slice(0, shown))
    console.log(`  ${line.length > 1500 ? `${line.slice(0, 1500)} …` : line}`);
}
console.log('');
const resources = [...new Set(results.map(({ resource }) => resource))].sort();
for (const resource of resources)
  console.log(
    tally(
      resource,
      results.filter((result) => result.resource === resource),
    ),
  );
console.log(tally('golden', results));
if (only === undefined) await reportExtensions('');

async function reportExtensions(names: string): Promise<void> {
  const recordings = readRecordings(folder);
  const isServed = process.argv.includes('--https');
  const kubectl = isServed ? findAnyKubectl() : undefined;
  if (isServed && kubectl === undefined) return console.log('SKIPPED: --https needs a kubectl in PATH');
  const start = async (each: Recording): Promise<Target> =>
    kubectl === undefined ? new SimulatedTarget(each) : await startServedTarget(each, kubectl);
  const replayed = await replayRecordings(recordings, start, names);
  console.log(replayReport(replayed, shown, process.argv.includes('--order') ? 'shown' : 'hidden'));
}

function tally(name: string, of: readonly GoldenResult[]): string {
  const exact = of.filter((result) => result.exact).length;
  const status = of.filter((result) => result.sameStatus).length;
  return `${name}: exact ${exact}/${of.length} status ${status}/${of.length}`;
}
