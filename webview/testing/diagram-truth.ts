// Compares a painted architecture diagram with the tables that `kubectl get` prints for the same revision.
import type { Cluster } from '../../lab-cluster/index.ts';
import type { Part } from '../../lab-cluster/pictures/paint/scene.ts';

type Row = Readonly<Record<string, string>>;

/** The columns of `kubectl get -o wide` in the namespace default, by `plural/namespace/name` or `nodes/name`. */
export function tablesAt(cluster: Cluster, revision: number): ReadonlyMap<string, Row> {
  const apps = ['replicasets', 'statefulsets', 'daemonsets'].map(
    (plural) => `apis/apps/v1/namespaces/default/${plural}`,
  );
  const paths = ['api/v1/nodes', 'api/v1/namespaces/default/pods', 'apis/batch/v1/namespaces/default/jobs', ...apps];
  const entries = paths.flatMap((path) => {
    const query = { resourceVersion: String(revision), resourceVersionMatch: 'Exact' };
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const { body } = cluster.read({ method: 'GET', path: `/${path}`, query, headers });
    const { columnDefinitions, rows } = body as unknown as {
      columnDefinitions: { name: string }[];
      rows: { cells: unknown[] }[];
    };
    const plural = path.slice(path.lastIndexOf('/') + 1);
    return rows.map(({ cells }): [string, Row] => [
      `${plural}/${plural === 'nodes' ? '' : 'default/'}${cells[0]}`,
      Object.fromEntries(columnDefinitions.map(({ name }, index) => [name, String(cells[index])])),
    ]);
  });
  return new Map(entries);
}

/** One sentence for each name, count or state that differs from the tables. */
export function untruthsOf(parts: readonly Part[], tables: ReadonlyMap<string, Row>): readonly string[] {
  const pods = [...tables].filter(([object]) => object.startsWith('pods/')).map(([, row]) => row);
  const sets = parts.flatMap(({ key }) => (key.startsWith('set ') ? [key.slice(key.lastIndexOf('/') + 1)] : []));
  const isIn = (set: string, { Name: name = '' }: Row): boolean =>
    name === set || new RegExp(`^${set}-[a-z0-9]+$`).test(name);
  return parts.flatMap((part) => {
    const { key, object = '', label } = part;
    const row = tables.get(object);
    const name = object.slice(object.lastIndexOf('/') + 1);
    const onNode = pods.filter(({ Node }) => Node === name);
    const found = (): readonly string[] => {
      if (!/^(?:nodes\/|\w+\/default\/)/.test(object)) return [];
      if (row === undefined) return ['does not exist'];
      if (key.startsWith('set '))
        return object.startsWith('pods/')
          ? []
          : ofSet(
              part,
              row,
              pods.filter((pod) => isIn(name, pod)),
            );
      if (object.startsWith('pods/')) return ofPod(part, row);
      if (!key.startsWith('node ')) return [];
      return ofNode(
        part,
        row,
        onNode,
        sets.length > 0 ? onNode.filter((pod) => !sets.some((set) => isIn(set, pod))) : undefined,
      );
    };
    return found().map((untruth) => `${key} (${label}) ${untruth}, but kubectl has ${JSON.stringify(row)}`);
  });
}

/** The words of the legend that the columns of a pod allow. */
function statesOf({ Status: status = '', Ready: ready = '' }: Row): readonly string[] {
  const [have, all] = ready.split('/');
  if (status === 'Terminating') return ['stopping'];
  if (status === 'Completed') return ['done', 'stopping', 'failing'];
  if (status === 'Running') return have === all ? ['ready'] : ['starting', 'failing'];
  if (status === 'Pending') return ['waiting', 'starting'];
  return status === 'ContainerCreating' ? ['starting', 'waiting'] : ['failing', 'stopping'];
}

function ofPod({ label, texts }: Part, row: Row): readonly string[] {
  const name = row['Name'] ?? '';
  const written = texts.map(({ text }) => text).filter((text) => text.length > 2);
  const shownName = written
    .find((text) => text.startsWith('Pod ') || text.includes('…') || text.includes('-'))
    ?.replace(/^Pod /, '');
  const stateIn = (text: string): string | undefined =>
    /(?:^|[,·]\s)(ready|starting|waiting|failing|stopping|done)\b/.exec(text)?.[1];
  const states = [stateIn(label) ?? 'ready', ...written.flatMap((text) => stateIn(text) ?? [])];
  return [
    ...(shownName === undefined || new RegExp(`^${shownName.replace('…', '.*')}$`).test(name)
      ? []
      : [`is named ${shownName}`]),
    ...(label.includes(`, ${row['Ready']?.replace('/', ' of ')} container`) ? [] : ['counts other containers']),
    ...states.flatMap((state) => (statesOf(row).includes(state) ? [] : [`is ${state}`])),
  ];
}

function ofSet({ label, texts }: Part, row: Row, pods: readonly Row[]): readonly string[] {
  const all = [label, ...texts.map(({ text }) => text)].join('; ');
  const wanted = row['Desired'] ?? row['Ready']?.split('/')[1];
  const ready = pods.filter((pod) => statesOf(pod)[0] === 'ready').length;
  return [
    ...differences(all, /wants (?:\d+ → )?(\d+)/g, Number(wanted)),
    ...differences(all.replace('has no pods', 'has 0 pods'), /has (\d+) pod/g, pods.length),
    ...differences(all, /(\d+)(?: of \d+)? ready/g, ready),
    ...differences(all, /has completed (\d+)/g, Number(row['Completions']?.split('/')[0])),
  ];
}

/** `others` are the pods that do not belong to the rollout, if the diagram shows one. */
function ofNode(
  { label, texts }: Part,
  row: Row,
  pods: readonly Row[],
  others: readonly Row[] | undefined,
): readonly string[] {
  const written = texts.map(({ text }) => text).join('; ');
  const isReady = row['Status']?.startsWith('Ready') === true;
  const isOpen = texts.some(({ box }) => box.height === 12);
  return [
    ...(label.includes('NotReady') === isReady ? ['has another state'] : []),
    ...differences(label, /, (\d+) pods?\b/g, pods.length),
    ...differences(written, /(?:(\d+) other|\+(\d+))/g, others?.length ?? 0),
    ...(isOpen && others?.length && !/other|\+\d|failing|cordoned|NotReady/.test(written)
      ? ['does not count its other pods']
      : []),
  ];
}

function differences(text: string, pattern: RegExp, expected: number): readonly string[] {
  return [...text.matchAll(pattern)].flatMap(([said, first, second]) =>
    Number(first ?? second) === expected ? [] : [`says "${said}" in place of ${expected}`],
  );
}
