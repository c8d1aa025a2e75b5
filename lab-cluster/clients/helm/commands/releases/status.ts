// `helm status`: prints a release with the present state of its objects.
import { selectorText } from '../../../../api/shared/selectors/selector.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { asTable, TABLE_ACCEPT, tableCells } from '../../../kubectl/print/server-table.ts';
import { tableText } from '../../../kubectl/print/tab-writer.ts';
import { collectionPath, type Resource } from '../../../kubectl/resources.ts';
import { isMap, sortedJson, valueAt } from '../../../kubectl/values.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { formatted, outputFlag } from '../../cli/output.ts';
import { buildObjects, pathOf, type ReleaseObject } from '../../release/objects.ts';
import type { ReleaseClient } from '../../release/release-client.ts';
import { releaseText } from '../../release/release-text.ts';
import { readRelease } from '../../release/storage.ts';
import { connectedClient } from './connection.ts';

const PODS: Resource = { group: '', version: 'v1', kind: 'Pod', plural: 'pods', namespaced: true };
const WORKLOADS = new Set(['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job']);
const COLUMNS = { output: '', 'all-namespaces': false, 'show-kind': false, 'show-labels': false, 'label-columns': [] };

export const revisionFlag = { type: 'int', help: 'A revision other than the newest.' } as const;

export const status = defineHelmCommand({
  name: 'status',
  summary: 'Show the state of a release and of its objects',
  usage: 'RELEASE_NAME [flags]',
  flags: { output: outputFlag, revision: revisionFlag },
  argumentCount: [1, 1],
  completes: ['releases'],
  *run(ctx, { args: [name = ''], flags }) {
    const client = yield* connectedClient(ctx);
    const release = yield* readRelease(client, name, flags.revision);
    const objects = yield* buildObjects(client, release.manifest, { validates: false });
    const groups = yield* readGroups(client, objects, flags.output === 'table' ? { accept: TABLE_ACCEPT } : {});
    const info = {
      ...release.info,
      resources: groups.size === 0 ? undefined : (JSON.parse(sortedJson(Object.fromEntries(groups))) as unknown),
    };
    const table = (): string =>
      releaseText(release, { resources: [...groups].map((group) => groupText(...group, ctx.dateMs)).join('') });
    yield* ctx.print(formatted(flags.output, { ...release, info, chart: undefined, labels: undefined }, table));
  },
});

/** The responses for the objects that exist and for their pods, by a heading such as `v1/Service`. */
function* readGroups(
  client: ReleaseClient,
  objects: readonly ReleaseObject[],
  headers: Record<string, string>,
): Task<ReadonlyMap<string, object[]>> {
  const groups = new Map<string, object[]>();
  const selectors = new Set<string>();
  function* read(heading: string, path: string, query = {}): Task<boolean> {
    const { code, body } = yield* client.send({ method: 'GET', path, query, headers });
    if (code === 200 && body !== undefined) groups.set(heading, [...(groups.get(heading) ?? []), body]);
    return code === 200;
  }
  for (const object of objects) {
    const { resource, namespace, manifest } = object;
    if (object.name === '' || !(yield* read(`${resource.version}/${resource.kind}`, pathOf(object)))) continue;
    const matchLabels = valueAt(manifest, ['spec', 'selector', 'matchLabels']);
    if (!WORKLOADS.has(resource.kind) || !isMap(matchLabels)) continue;
    const labelSelector = selectorText({ matchLabels: matchLabels as Record<string, string> });
    if (!selectors.has(labelSelector))
      yield* read('v1/Pod(related)', collectionPath(PODS, namespace), { labelSelector });
    selectors.add(labelSelector);
  }
  return groups;
}

/** Helm aligns the rows of each response by themselves. */
function groupText(heading: string, bodies: readonly object[], dateMs: number): string {
  const tables = bodies
    .map((body) => tableCells(asTable(body, dateMs), PODS, COLUMNS))
    .filter((rows) => rows.length > 1);
  return `==> ${heading}\n${tables.map((rows, at) => tableText(at === 0 ? rows : rows.slice(1))).join('')}\n`;
}
