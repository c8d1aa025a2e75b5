// `kubectl cluster-info`: prints the addresses of the control plane and of the cluster's own Services.
import { defineCommand } from '../cli/command.ts';
import { Fields } from '../describe/fields.ts';
import { clusterInfoDump } from './cluster-info-dump.ts';

const HINT = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n";

export const clusterInfo = defineCommand({
  name: 'cluster-info',
  summary: 'Display cluster information',
  subcommands: [clusterInfoDump],
  *run(ctx) {
    const { server } = ctx.config;
    const namespace = ctx.globals.namespace || 'kube-system';
    const path = `/api/v1/namespaces/${namespace}/services`;
    try {
      const list = yield* ctx.request({
        method: 'GET',
        path,
        query: { labelSelector: 'kubernetes.io/cluster-service=true' },
      });
      yield* ctx.print(`Kubernetes control plane is running at ${server}\n`);
      for (const service of new Fields(list).list('items')) {
        const port = service.list('spec.ports')[0];
        const scheme = port?.text('name') === 'https' || port?.number('port') === 443 ? 'https:' : '';
        const name = `${scheme}${service.name}${scheme !== '' || port?.has('name') ? `:${port?.text('name')}` : ''}`;
        yield* ctx.print(
          `${service.entry('metadata.labels', 'kubernetes.io/name') ?? service.name} is running at ${server}${path}/${name}/proxy\n`,
        );
      }
    } catch (error) {
      yield* ctx.print(HINT);
      throw error;
    }
    yield* ctx.print(HINT);
  },
});
