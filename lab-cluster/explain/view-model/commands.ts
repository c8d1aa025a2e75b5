// Builds the command that shows the same information in a real cluster.
import type { Catalog } from '../../api/catalog.ts';
import type { SpanRow } from './picture-types.ts';
import { namespaceOption, parseObject } from './titles.ts';

/** `kubectl get deployment web -o yaml`, `kubectl describe pod …`. */
export function objectCommand(object: string, verb: 'get' | 'describe', catalog: Catalog): string {
  const { plural, namespace, name } = parseObject(object, catalog);
  const kind = catalog.kindOfCollection(plural);
  if (kind === undefined) return '';
  return `kubectl ${verb} ${kind.custom === undefined ? kind.singular : plural} ${name}${namespaceOption(namespace)}${verb === 'get' ? ' -o yaml' : ''}`;
}

/** `chain` is the kube-proxy chain that the step changed, if any. */
export function spanCommand(span: SpanRow, chain: string, catalog: Catalog): string {
  const { plural, namespace, name } = parseObject(span.object, catalog);
  const kind = catalog.kindOfCollection(plural);
  switch (span.kind) {
    case 'decide':
      return objectCommand(span.object, 'describe', catalog);
    case 'sync':
      if (span.component.startsWith('etcd-')) return 'etcdctl endpoint status --cluster -w table';
      if (span.component.startsWith('kube-proxy'))
        return `iptables -t nat -L ${chain === '' ? 'KUBE-SERVICES' : chain}`;
      return objectCommand(span.object, 'describe', catalog);
    case 'runtime':
      return name === '' || kind === undefined
        ? 'crictl ps -a'
        : `kubectl get events${namespaceOption(namespace)} --field-selector involvedObject.name=${name}`;
    case 'watch':
      return kind === undefined ? '' : `kubectl get ${plural}${namespaceOption(namespace)} --watch`;
    case 'replicate':
      return 'etcdctl endpoint status --cluster -w table';
    case 'webhook':
      return span.verb === 'convert'
        ? `kubectl get crd ${plural} -o yaml`
        : `kubectl get ${span.verb.slice(0, -1)}ingwebhookconfigurations`;
    case 'commit':
      return kind === undefined
        ? ''
        : `etcdctl get ${registryPath(kind.custom === undefined ? plural : `${kind.group}/${kind.plural}`, namespace, name)}`;
    case 'reconcile':
      return objectCommand(span.object, 'describe', catalog);
    case 'input':
    case 'request':
    case 'serve':
      if (kind === undefined) return '';
      // A list, or a create that was refused before its body was read, names only the namespace.
      if (kind.namespaced && namespace === '' && name !== '*') return `kubectl get ${plural}${namespaceOption(name)}`;
      return name === '*' || name === ''
        ? `kubectl get ${plural}${namespaceOption(namespace)}`
        : objectCommand(span.object, 'get', catalog);
    case 'packet':
      return 'iptables-save -t nat';
    case 'life':
      return 'crictl ps -a';
  }
}

/** The etcd key under which a real API server stores the object. */
function registryPath(plural: string, namespace: string, name: string): string {
  const folder = { nodes: 'minions', services: 'services/specs', endpoints: 'services/endpoints' }[plural] ?? plural;
  return ['/registry', folder, namespace, name].filter((part) => part !== '').join('/');
}
