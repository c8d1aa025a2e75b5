// Compares what the picture and the card say about the present with `kubectl get`.
import { expect } from '@playwright/test';
import { noteCheck, run, soon, type Walk } from './walk.ts';

/** The second, the third and the third last column of `kubectl get -o wide`. */
type Columns = readonly [string, string, string];

/** By name. A pod has only the last five letters of its name, so that the answer fits into the terminal. */
type Rows = ReadonlyMap<string, Columns>;

type Cluster = Readonly<Record<'deployment' | 'pod' | 'service' | 'node', Rows>>;

interface Claims {
  /** Undefined while a box or a request covers both pictures. */
  readonly picture: string | undefined;
  /** What the picture says about each object, by its key. */
  readonly labels: readonly (readonly [object: string, label: string])[];
  readonly card: string;
}

/** The cluster keeps running, so the two may differ for a moment, but not for long. */
export async function expectTrueScreen(walk: Walk): Promise<void> {
  await expect(async () => {
    if ((await claimsOf(walk)) === undefined) return;
    const cluster = await clusterOf(walk);
    const claims = await claimsOf(walk);
    if (claims === undefined) return;
    const kinds = [...expectTruePicture(claims, cluster), ...expectTrueCard(claims.card, cluster)];
    for (const kind of kinds) noteCheck(walk, kind);
  }).toPass(soon);
  await expect(walk.tab.cluster.locator('.error-message')).toHaveCount(0);
}

/** Undefined unless the view says that it shows the present. */
function claimsOf({ tab }: Walk): Promise<Claims | undefined> {
  return tab.cluster.locator('main.panel').evaluate((panel) => {
    if (panel.querySelector('.clock-chip.now') === null) return undefined;
    const picture = panel.querySelector('kl-application, kl-architecture');
    const parts = [...(picture?.querySelectorAll('svg [data-object]:not([aria-hidden])') ?? [])];
    const labelOf = (part: Element) => part.getAttribute('aria-label') ?? part.querySelector('title')?.textContent;
    return {
      picture: picture?.localName,
      labels: parts.map((part) => [part.getAttribute('data-object') ?? '', labelOf(part) ?? ''] as const),
      card: (panel.querySelector('.card')?.textContent ?? '').replace(/\s+/g, ' '),
    };
  });
}

async function clusterOf(walk: Walk): Promise<Cluster> {
  const get = 'kubectl get deployments,pods,services,nodes -o wide --no-headers';
  const columns = `awk 'NF { print $1 "," $2 "," $3 "," $(NF-2) ";" }' | sed 's,^pod/web-[a-z0-9]*-,pod/,'`;
  const lines = (await run(walk, `${get} | ${columns}`)).split(';').map((line) => line.split(','));
  const rowsOf = (kind: string): Rows =>
    new Map(
      lines
        .filter(([name]) => name?.startsWith(kind))
        .map(([name = '', second = '', third = '', late = '']) => [name.split('/')[1] ?? '', [second, third, late]]),
    );
  return { deployment: rowsOf('deployment'), pod: rowsOf('pod'), service: rowsOf('service'), node: rowsOf('node') };
}

/** Returns the kinds of claims that it has checked. */
function expectTruePicture({ picture, labels }: Claims, cluster: Cluster): readonly string[] {
  if (picture === undefined) return [];
  const drawn = (prefix: string) =>
    new Map(labels.filter(([key]) => key.startsWith(prefix)).map(([key, label]) => [key.slice(prefix.length), label]));
  const pods = new Map([...drawn('pods/default/')].map(([name, label]) => [name.slice(-5), label]));
  expectEach(pods, cluster.pod, podPattern);
  if (picture === 'kl-architecture') {
    expectEach(drawn('nodes/'), cluster.node, ([status]) => new RegExp(`\\b${status}\\b`));
    return ['pods', 'nodes'];
  }
  // The picture leaves out the API server's own Service.
  const services = new Map([...cluster.service].filter(([name]) => name !== 'kubernetes'));
  expectEach(drawn('services/default/'), services, ([type, , port]) => new RegExp(`port ${parseInt(port)}, ${type}`));
  expectEach(drawn('deployments/default/'), cluster.deployment, ([ready]) => new RegExp(`, ${ready} ready`));
  return ['pods', 'Services', 'workloads'];
}

function expectEach(drawn: ReadonlyMap<string, string>, rows: Rows, patternOf: (row: Columns) => RegExp): void {
  expect([...drawn.keys()].sort()).toEqual([...rows.keys()].sort());
  for (const [name, row] of rows) expect(drawn.get(name), `kubectl: ${name} ${row.join(' ')}`).toMatch(patternOf(row));
}

/** The word of the legend for what kubectl prints. */
function podPattern([ready, status, node]: Columns): RegExp {
  if (status === 'Terminating') return /stopping/;
  // The picture knows that a node is off before the control plane does, and the pod's status then stays as it was.
  const orLost = node === 'node-1' ? '|waiting' : '';
  if (ready === '1/1') return new RegExp(`1 of 1 container ready(?!, (?:stopping|failing))|: ready${orLost}`);
  if (/Err|BackOff/.test(status)) return new RegExp(`failing${orLost}`);
  // A container that has just exited is on its way out, or about to start again.
  if (/Completed|Unknown/.test(status)) return /stopping|starting|failing|waiting/;
  return node === '<none>' ? /starting|waiting/ : new RegExp(`starting${orLost}`);
}

function expectTrueCard(card: string, { deployment, pod, node }: Cluster): readonly string[] {
  const isUp = (name: string) => node.get(name)?.[0] === 'Ready';
  const pods = [...pod.values()];
  const readyPods = pods.filter(([ready, status, on]) => ready === '1/1' && status === 'Running' && isUp(on));
  const [ready, wanted] = deployment.get('web')?.[0].split('/') ?? [];
  const claims = [
    [/Nodes ?(\d+ of \d+) ready/, `${[...node.keys()].filter(isUp).length} of ${node.size}`],
    [/Your pods ?(\d+ of \d+) ready/, `${readyPods.length} of ${pods.length}`],
    [/All (\d+) pods are running/, String(readyPods.length)],
    [/\bweb is (ready)/, ready === wanted ? 'ready' : `${ready} of ${wanted}`],
    [/(\d+ of \d+) pods? (?:is |are )?ready/, `${ready} of ${wanted}`],
  ] as const;
  const made = claims.filter(([pattern]) => pattern.test(card));
  for (const [pattern, real] of made) expect(pattern.exec(card)?.[1], card).toBe(real);
  return made.map(() => 'claims of the card');
}
