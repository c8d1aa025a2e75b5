// `kubectl cluster-info dump`: prints the nodes, and the workloads, events and logs of some namespaces.
// Models kubectl/pkg/cmd/clusterinfo.
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { writeText } from '../cli/files.ts';
import { Fields } from '../describe/fields.ts';
import { createPrinter, printFlags } from '../print/printer.ts';

const [CORE, APPS] = ['/api/v1', '/apis/apps/v1'];
/** By the name of the file. */
const LISTS = {
  events: CORE,
  'replication-controllers': CORE,
  services: CORE,
  daemonsets: APPS,
  deployments: APPS,
  replicasets: APPS,
};

export const clusterInfoDump = defineCommand({
  name: 'dump',
  summary: 'Print objects and logs for debugging',
  flags: {
    ...printFlags,
    ...allNamespacesFlag,
    namespaces: { type: 'strings', help: 'The namespaces to dump. Default: kube-system and the current one.' },
    'output-directory': { type: 'string', help: 'Write files into this folder.' },
  },
  *run(ctx, { flags }) {
    const output = flags.output || 'json';
    const printer = createPrinter(ctx, { ...flags, output });
    const folder = flags['output-directory'].replace(/^-$/, '');
    function* write(file: string, text: string): Task<void> {
      if (folder === '') yield* ctx.print(text);
      else writeText(ctx.process, `${folder}/${file}`, text, ctx.release.has('PrivateDumpFiles'));
    }
    function* dump(file: string, path: string): Task<readonly Fields[]> {
      const list = yield* ctx.request<ObjectList>({ method: 'GET', path });
      const items = output === 'name' ? list.items : list.items.map(({ apiVersion: _, kind: __, ...item }) => item);
      yield* write(
        `${file}.${['json', 'yaml'].includes(output) ? output : 'txt'}`,
        printer({ ...list, items }, '', 'given'),
      );
      return new Fields(list).list('items');
    }
    yield* dump('nodes', `${CORE}/nodes`);
    const all = flags['all-namespaces']
      ? yield* ctx.request<ObjectList>({ method: 'GET', path: `${CORE}/namespaces` })
      : undefined;
    const named = flags.namespaces.length > 0 ? flags.namespaces : ['kube-system', ctx.namespace];
    for (const namespace of all?.items.map(({ metadata }) => metadata.name) ?? named) {
      for (const [file, api] of Object.entries(LISTS))
        yield* dump(`${namespace}/${file}`, `${api}/namespaces/${namespace}/${file.replace('-', '')}`);
      for (const pod of yield* dump(`${namespace}/pods`, `${CORE}/namespaces/${namespace}/pods`))
        yield* write(`${namespace}/${pod.name}/logs.txt`, yield* logsOf(ctx, namespace, pod));
    }
    if (folder !== '') yield* ctx.print(`Cluster info dumped to ${folder}\n`);
  },
});

function* logsOf(ctx: Context, namespace: string, pod: Fields): Task<string> {
  const path = `${CORE}/namespaces/${namespace}/pods/${pod.name}/log`;
  let text = '';
  for (const container of [...pod.list('spec.initContainers'), ...pod.list('spec.containers')].map((each) =>
    each.text('name'),
  )) {
    const title = `logs for container ${container} of pod ${namespace}/${pod.name}`;
    const { code, raw, body } = yield* ctx.send({ method: 'GET', path, query: { container } });
    const log = code < 400 ? (raw?.text ?? '') : `Request log error: ${new Fields(body).text('message')}\n`;
    text += `==== START ${title} ====\n${log}==== END ${title} ====\n`;
  }
  return text;
}
