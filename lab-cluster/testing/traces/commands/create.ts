// kubectl create, run, expose and autoscale: commands that make one object from flags.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import { flagList, flagOf, pairs } from '../command-line.ts';
import { defineCommand, firstTarget, kindNamed } from '../define-command.ts';
import { createFromManifests } from './manifests.ts';
import { intOrString, MAKERS } from './new-objects.ts';

export const createCommand = defineCommand({
  names: ['create'],
  run(terminal, line) {
    const [what = '', ...words] = line.words;
    if (what === '') return createFromManifests(terminal, line);
    if (what === 'token') {
      terminal.send({
        method: 'POST',
        path: terminal.pathOf(kindNamed('serviceaccount'), words[0], 'token'),
        body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { audiences: [] } },
      });
      return;
    }
    const kind = kindNamed(what);
    const make = MAKERS[kind.plural];
    if (make === undefined) throw new Error(`create ${what} is not known`);
    const name = words.at(-1) ?? '';
    const metadata = { name, namespace: terminal.namespace };
    terminal.create(kind, { apiVersion: kind.apiVersion, kind: kind.kind, metadata, ...make(line, name, terminal) });
  },
});

export const runCommand = defineCommand({
  names: ['run'],
  run(terminal, line) {
    const [name = ''] = line.words;
    const containers = [
      { name, image: flagOf(line, 'image'), ...(line.program.length > 0 && { args: line.program }), resources: {} },
    ];
    const spec = { containers, dnsPolicy: 'ClusterFirst', restartPolicy: flagOf(line, 'restart') ?? 'Always' };
    const labels = line.flags.has('labels') ? pairs(flagList(line, 'labels')) : { run: name };
    const metadata = { name, labels };
    terminal.create(kindNamed('pod'), { apiVersion: 'v1', kind: 'Pod', metadata, spec }, 'kubectl-run');
  },
});

export const exposeCommand = defineCommand({
  names: ['expose'],
  run(terminal, line) {
    const { kind, name: of } = firstTarget(terminal, line);
    const workload = terminal.get(kind, of) as Deployment | undefined;
    if (workload === undefined) return;
    const name = flagOf(line, 'name') ?? of;
    const port = Number(flagOf(line, 'port'));
    const selector = workload.spec.selector.matchLabels;
    const spec = {
      ports: [{ protocol: 'TCP', port, targetPort: intOrString(flagOf(line, 'target-port') ?? String(port)) }],
      selector,
    };
    const { labels } = workload.metadata;
    terminal.create(
      kindNamed('service'),
      { apiVersion: 'v1', kind: 'Service', metadata: { name, ...(labels && { labels }) }, spec },
      'kubectl-expose',
    );
  },
});

export const autoscaleCommand = defineCommand({
  names: ['autoscale'],
  run(terminal, line) {
    const { kind, name } = firstTarget(terminal, line);
    if (terminal.get(kind, name) === undefined) return;
    const cpu = flagOf(line, 'cpu') ?? flagOf(line, 'cpu-percent');
    const target = { type: 'Utilization', averageUtilization: Number.parseInt(cpu ?? '', 10) };
    const spec = {
      scaleTargetRef: { apiVersion: kind.apiVersion, kind: kind.kind, name },
      minReplicas: Number(flagOf(line, 'min')),
      maxReplicas: Number(flagOf(line, 'max')),
      ...(cpu !== undefined && { metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }] }),
    };
    const autoscalers = kindNamed('horizontalpodautoscalers');
    terminal.create(
      autoscalers,
      { apiVersion: autoscalers.apiVersion, kind: autoscalers.kind, metadata: { name }, spec },
      'kubectl-autoscale',
    );
  },
});
