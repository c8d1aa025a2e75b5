// Measures all steps from a keystroke to the painted draft, and from a move of the cursor to its card, beside a cluster
// that runs the same files. It leaves out only VS Code's own delay, and the browser's work.
import { applyManifests } from '../../../lab-cluster/clients/kubectl/apply.ts';
import type { KubeApi } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { readObjects } from '../../../lab-cluster/clients/kubectl/read-objects.ts';
import { RestMapper } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { TextForecast } from '../../../lab-cluster/index.ts';
import { withDraft } from '../../../lab-cluster/pictures/draft/with-draft.ts';
import { layOut } from '../../../lab-cluster/pictures/layout/lay-out.ts';
import { ROOMS } from '../../../lab-cluster/pictures/layout/testing.ts';
import { paint } from '../../../lab-cluster/pictures/paint/paint.ts';
import { HostedLab } from '../../../lab-cluster/testing/fixtures/hosted-lab.ts';
import { compareDraft } from '../../drafts/draft-forecast.ts';
import { type Call, manifestFiles, type Time } from './warnings.ts';

async function runningLab(texts: readonly string[]): Promise<HostedLab> {
  const lab = new HostedLab();
  await lab.call('start', { seed: 1, workers: 8 }, 1);
  const api = { request: (request) => lab.ask('api', request) } as KubeApi;
  const { objects } = readObjects(texts.join('---\n'));
  await applyManifests(api, new RestMapper(api), objects, { source: 'bench', namespace: 'default' });
  await lab.ask('skip', { ms: 60_000 });
  await lab.ask('pause', null);
  return lab;
}

/** Types another replica count in each round. Returns the time of each. */
export async function typeBesideCluster(call: Call, fileCount: number, rounds: number): Promise<readonly Time[]> {
  const texts = manifestFiles(fileCount);
  const files = texts.map((text, index) => ({ file: `bench:/folder/${index}.yaml`, text }));
  const { file = '', text = '' } = files[0] ?? {};
  const lab = await runningLab(texts);
  const { diagram: live } = await lab.ask('application', {});
  const cards = live.cards.flatMap(({ workload, ...card }) => (workload === undefined ? [] : [card]));
  const cluster = { ...live, cards, lines: [], problems: [] };
  const { objects } = await lab.ask('objectsAround', {});
  await call('index', { files });
  await call('configureWarnings', { namespace: 'default', ignored: [], images: [], objects: objects ?? '[]' });
  await call('read', { file, text: { whole: text } });
  const known = new Map<string, TextForecast | undefined>();
  const ask = async (all: readonly string[]) => {
    const missing = all.filter((each) => !known.has(each));
    const answers = await lab.ask('forecastTexts', { texts: missing, namespace: 'default' });
    for (const [index, each] of missing.entries()) known.set(each, answers[index]);
    return all.map((each) => known.get(each));
  };
  const wish = ROOMS[2];
  const layout = layOut(live, wish);
  const start = text.indexOf('replicas: 2') + 'replicas: '.length;
  const times: Time[] = [];
  for (let round = 0; round < rounds; round++) {
    const replicas = String(10 + round);
    const edit = { start, end: start + (round === 0 ? 1 : 2), text: replicas };
    const [begun, cpu] = [performance.now(), process.cpuUsage()];
    await call('read', { file, text: { edits: [edit], length: text.length + 1 } });
    await call('warnings', { file });
    const answer = await call('preview', { anchors: [file], extent: 'related', namespace: 'default', cluster });
    const compared = answer && (await compareDraft(answer, { each: ask, together: ask }));
    if (!answer || !compared) throw new Error('There is no draft');
    const diagram = withDraft(live, { ...answer.preview, forecast: compared.forecast });
    paint({ diagram, layout: layOut(diagram, wish, layout), measure: wish.measure });
    const { user, system } = process.cpuUsage(cpu);
    times.push({ ms: performance.now() - begun, cpuMs: (user + system) / 1000 });
    if (!diagram.cards.some(({ changes }) => changes?.[0]?.to === replicas))
      throw new Error('The draft lacks the edit');
  }
  return times;
}

/** Moves the cursor from line to line of the first file. Returns the time until each card and its lit picture. */
export async function moveBesideCluster(call: Call, fileCount: number): Promise<readonly Time[]> {
  const texts = manifestFiles(fileCount);
  const files = texts.map((text, index) => ({ file: `bench:/folder/${index}.yaml`, text }));
  const { file = '', text = '' } = files[0] ?? {};
  const { diagram } = await (await runningLab(texts)).ask('application', {});
  await call('index', { files });
  await call('configureWarnings', { namespace: 'default', ignored: [], images: [], objects: '[]' });
  await call('read', { file, text: { whole: text } });
  await call('warnings', { file });
  const [, , wish] = ROOMS;
  const layout = layOut(diagram, wish);
  const times: Time[] = [];
  for (const { index: offset } of text.matchAll(/replicas:|app:|image:/g)) {
    const [begun, cpu] = [performance.now(), process.cpuUsage()];
    const field = await call('explainLine', { file, text, offset });
    if (field === null) throw new Error(`The field at ${offset} has no sentence`);
    const object = `${field.object.kind.toLowerCase()}s/default/${field.object.name}`;
    paint({ diagram, layout, measure: wish.measure, lit: [{ object, part: field.part }] });
    const { user, system } = process.cpuUsage(cpu);
    times.push({ ms: performance.now() - begun, cpuMs: (user + system) / 1000 });
  }
  return times;
}
