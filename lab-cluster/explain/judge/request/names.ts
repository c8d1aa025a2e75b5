// Why did a name not resolve? It is misspelt or in another namespace, or the query reached no DNS server of the
// cluster.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { harmful, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { serviceHostOf } from '../../../manifests/application/links/service-host.ts';
import { lookUp } from '../../../manifests/application/look-up.ts';
import { brief, say, strong } from '../../request-flow/wording.ts';
import { adviceOf, cite, citeAddress, citePod, kindAndName, mistakeIn, observed, shownAddress } from './citations.ts';
import { withoutEndpoint } from './endpoints.ts';
import { unknownHost } from './entries.ts';
import { type FailedCall, objectNamed, selectedPods, sendTo } from './failed-call.ts';
import type { Reason } from './reason.ts';
import { HIDDEN } from '../hidden-secrets.ts';

/** Every reason of this file is at the station `lookup`. */
type Lookup = Omit<Reason, 'station'>;

const NAMESPACE = ['metadata', 'namespace'];
const DNS_SERVICE = 'kube-system/kube-dns';
const CLUSTER_SUFFIX = /(?:\.svc)?(?:\.cluster(?:\.local)?)?\.?$/;

export function unknownName(call: FailedCall, name: string): Reason {
  const { sender } = call;
  const host = name.toLowerCase().replace(/\.$/, '');
  if (sender === undefined) return unknownHost(call, host) ?? { ...outsideHost(call, host), station: 'lookup' };
  const reason = unknownToPod(call, sender, host);
  const hasBetterName = reason.alternative !== undefined;
  const bypass = hasBetterName ? bypassedDns(call, sender) : undefined;
  // The better name alone would not help.
  return {
    ...(bypass ? { ...bypass, detail: `${bypass.detail}; also, ${reason.detail}` } : reason),
    station: 'lookup',
  };
}

function unknownToPod(call: FailedCall, sender: Pod, host: string): Lookup {
  const { around } = call;
  const meaning = serviceHostOf(host, sender.metadata.namespace, around);
  const [service] = meaning === undefined ? [] : around.named<Service>(meaning.wants);
  if (service !== undefined && meaning?.isMalformed)
    return misspelt(call, host, service, `${service.metadata.name}.${service.metadata.namespace}.svc.cluster.local`);
  if (service !== undefined)
    return otherResolver(call, sender) ?? withoutRecord(call, service, meaning?.isOfPod === true);
  const ofPod = misnamedPod(call, sender, host);
  if (ofPod !== undefined) return ofPod;
  if (meaning === undefined && host.replace(CLUSTER_SUFFIX, '') === host) return outsideHost(call, host);
  const wanted = meaning?.wants ?? { name: host.replace(/\..*/, ''), namespace: sender.metadata.namespace };
  const [elsewhere] = around.named<Service>({ kind: 'Service', name: wanted.name });
  if (elsewhere !== undefined)
    return otherNamespace(call, sender, elsewhere, { host, namespace: wanted.namespace ?? '' });
  return absentService(call, host, wanted.name, wanted.namespace);
}

/** The name begins with the hostname of a pod, but the name of its Service does not follow. */
function misnamedPod(call: FailedCall, sender: Pod, host: string): Lookup | undefined {
  const [hostname, ...rest] = host.replace(CLUSTER_SUFFIX, '').split('.');
  const isNamed = ({ metadata, spec }: Pod): boolean =>
    spec.hostname === hostname &&
    spec.subdomain !== undefined &&
    (rest.length < 2 || rest.at(-1) === metadata.namespace);
  // Only an ordinal, as in a StatefulSet, tells such a name from one on the internet.
  const pods = /-\d+$/.test(hostname ?? '') ? call.source.list<Pod>('pods').filter(isNamed) : [];
  const pod = pods.find(({ metadata }) => metadata.namespace === sender.metadata.namespace) ?? pods[0];
  if (pod === undefined) return undefined;
  const { namespace } = pod.metadata;
  const { subdomain = '' } = pod.spec;
  const common = { type: 'no-such-name', blames: call.author } as const;
  const service = objectNamed<Service>('Service', `${namespace}/${subdomain}`, call.around);
  if (service === undefined)
    return {
      ...common,
      label: 'no such Service',
      detail: `${pod.metadata.name} needs a headless Service ${subdomain}`,
      because: say`pod ${pod.metadata.name} would get its name from Service ${strong(subdomain)}, which does not exist`,
      advice: safe(`Create a headless Service ${subdomain} that selects the pod`),
    };
  const shown = shownAddress(call, host);
  const right = [hostname, subdomain, ...(namespace === sender.metadata.namespace ? [] : [namespace])].join('.');
  return {
    ...common,
    label: 'no such name',
    detail: `the pod is ${right}, after its Service`,
    because: say`the DNS name of a pod includes its Service: ${strong(right)}, not ${strong(shown)}`,
    fields: [citeAddress(call, 'host', shown), cite(service, ['metadata', 'name'], subdomain)],
    advice: safe(`Use the name ${right}`),
  };
}

function absentService(call: FailedCall, host: string, name: string, namespace: string | undefined): Lookup {
  const { source, around } = call;
  const services = source.list<Service>('services', namespace).filter(({ metadata }) => metadata.name !== 'kubernetes');
  const names = services.map(({ metadata }) => metadata.name);
  const isNamesake = (pod: Pod): boolean => [pod, around.topOwner(pod)].some(({ metadata }) => metadata.name === name);
  const found = lookUp({ kind: 'Service', namespace, name }, around);
  const near = found.is === 'missing' ? found.near?.name : undefined;
  const meant =
    services.find((each) => selectedPods(each, source).some(isNamesake)) ??
    services.find(({ metadata }) => metadata.name === near);
  if (meant !== undefined)
    return misspelt(
      call,
      host,
      meant,
      host.includes('.') ? `${meant.metadata.name}.${namespace}` : meant.metadata.name,
    );
  const shown = shownAddress(call, host);
  const isHidden = shown !== brief(host);
  const hasPods = source.list<Pod>('pods', namespace).some(isNamesake);
  return {
    type: 'no-such-name',
    blames: call.author,
    label: 'no such Service',
    detail: hasPods ? `${shown} has pods, but no Service` : `no Service is named ${shown}`,
    because: say`no Service has the name ${strong(shown)}${hasPods ? ', and pods get a DNS name only from a Service' : ''}`,
    fields: [
      citeAddress(call, 'host', shown),
      observed(
        isHidden && host.includes('.') ? 'Its namespace' : `Namespace ${namespace}`,
        'Services',
        listed(names) || 'none',
      ),
    ],
    advice: safe('Create the Service, or correct the name'),
  };
}

function misspelt(call: FailedCall, host: string, service: Service, right: string): Lookup {
  const shown = shownAddress(call, host);
  return {
    type: 'no-such-name',
    blames: call.author,
    label: 'no such name',
    detail: `the Service is ${right}, not ${shown}`,
    because: say`DNS does not know ${strong(shown)}, but ${strong(right)} exists`,
    fields: [citeAddress(call, 'host', shown), cite(service, ['metadata', 'name'], service.metadata.name)],
    advice: safe(`Use the name ${right}`),
    alternative: sendTo(call, `Send to ${service.metadata.name}`, service),
  };
}

function otherNamespace(
  call: FailedCall,
  sender: Pod,
  service: Service,
  asked: { readonly host: string; readonly namespace: string },
): Lookup {
  const { name, namespace = '' } = service.metadata;
  const isShort = !asked.host.includes('.');
  const searched = isShort || shownAddress(call, asked.host) === brief(asked.host) ? asked.namespace : HIDDEN;
  const suspect = isShort
    ? cite(call.around.topOwner(sender), NAMESPACE, asked.namespace)
    : citeAddress(call, 'namespace', searched);
  return {
    type: 'other-namespace',
    blames: call.author,
    label: 'other namespace',
    detail: `${name} is in ${namespace}, not in ${searched}`,
    because: isShort
      ? say`a short name finds Services ${strong('only in the pod’s own namespace')}`
      : say`Service ${name} is in the namespace ${strong(namespace)}, not in ${strong(searched)}`,
    summary: say`Service ${name} is in the namespace ${namespace}, not in ${searched}`,
    fields: [suspect, cite(service, NAMESPACE, namespace)],
    toFix: citeAddress(call, 'host', name),
    advice: safe(`From ${sender.metadata.namespace}, call it ${name}.${namespace}`),
    alternative: sendTo(call, `Send to ${name}.${namespace}`, service),
  };
}

function outsideHost(call: FailedCall, host: string): Lookup {
  return {
    type: 'outside-host',
    blames: 'unknown',
    label: 'unknown host',
    detail: 'not a Service, and not on the simulated internet',
    because: say`the name ${strong(shownAddress(call, host))} is outside the cluster, and the simulated internet has only a few hosts`,
  };
}

/** Undefined if the pod asks CoreDNS, by its dnsPolicy or its dnsConfig. */
function bypassedDns(call: FailedCall, sender: Pod): Lookup | undefined {
  const address = objectNamed<Service>('Service', DNS_SERVICE, call.around)?.spec.clusterIP ?? '';
  return sender.spec.dnsConfig?.nameservers?.includes(address) ? undefined : otherResolver(call, sender);
}

function otherResolver(call: FailedCall, sender: Pod): Lookup | undefined {
  const { hostNetwork, dnsPolicy = 'ClusterFirst' } = sender.spec;
  const right = hostNetwork === true ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
  if (dnsPolicy === right || dnsPolicy === 'ClusterFirstWithHostNet') return undefined;
  const setting = dnsPolicy === 'ClusterFirst' ? 'hostNetwork' : `dnsPolicy ${dnsPolicy}`;
  return {
    type: 'other-resolver',
    blames: 'application',
    object: sender,
    label: 'not the cluster’s DNS',
    detail: `${setting} bypasses the cluster’s DNS`,
    because: say`with ${strong(setting)}, the pod does not get the DNS settings of the cluster`,
    fields: [
      citePod(call, sender, ['spec', 'dnsPolicy'], dnsPolicy),
      observed('Names of Services need', 'dnsPolicy', right),
    ],
    advice: safe(`Set dnsPolicy to ${right}`),
  };
}

/** The Service exists, and the pod asks the cluster's DNS. */
function withoutRecord(call: FailedCall, service: Service, isOfPod: boolean): Lookup {
  const { externalName, clusterIP } = service.spec;
  if (externalName) return brokenAlias(call, service, externalName);
  const empty = clusterIP === 'None' || isOfPod ? withoutEndpoint(call, service) : undefined;
  if (empty?.type === 'not-ready' && selectedPods(service, call.source).some((pod) => pod === call.sender))
    return unreadyPeers(service);
  if (empty !== undefined) return empty;
  if (isOfPod) return unnamedPod(call, service);
  return {
    ...unansweredQuery(call),
    label: 'no DNS record',
    detail: 'the Service exists, but DNS does not know it',
    because: say`${kindAndName(service)} exists, but the DNS server has ${strong('no record')} for it`,
  };
}

function unnamedPod(call: FailedCall, service: Service): Lookup {
  const { name } = service.metadata;
  const pods = selectedPods(service, call.source).filter(isPodReady);
  const misplaced = pods.find(
    ({ spec }) => spec.hostname === call.request.asked.split('.')[0] && spec.subdomain !== name,
  );
  const named = pods.flatMap(({ spec }) => (spec.subdomain === name ? (spec.hostname ?? []) : []));
  return {
    type: 'no-such-name',
    object: service,
    blames: call.author,
    label: 'no such pod name',
    detail: named.length > 0 ? `${name} has only ${listed(named, 3)}` : `no pod has serviceName or subdomain ${name}`,
    because: say`Service ${name} gives names only to ready pods with a hostname and the subdomain ${strong(name)}`,
    advice: misplaced
      ? harmful('downtime', `Set serviceName of the StatefulSet, or subdomain of the pod, to ${name}`)
      : safe('Check the name of the pod, and serviceName of its StatefulSet'),
  };
}

function unreadyPeers(service: Service): Lookup {
  return {
    type: 'not-ready',
    blames: 'application',
    object: service,
    label: 'no ready pod',
    detail: 'only ready pods get a DNS name',
    because: say`${service.spec.clusterIP === 'None' ? 'the headless ' : ''}${kindAndName(service)} gives names ${strong('only to ready pods')}`,
    advice: safe(
      'If its pods must find each other before they are ready, set publishNotReadyAddresses: true in the Service',
    ),
  };
}

function brokenAlias({ around, source }: FailedCall, service: Service, alias: string): Lookup {
  const mistake = mistakeIn(service, 'missing-service', source);
  const isAddress = /^[\d.]+$/.test(alias);
  const isMistake = isAddress || serviceHostOf(alias, service.metadata.namespace, around) !== undefined;
  const what = isMistake ? 'is not a full DNS name that exists' : 'is not on the simulated internet';
  return {
    type: isMistake ? 'no-such-name' : 'outside-host',
    blames: isMistake ? 'application' : 'unknown',
    object: service,
    label: 'alias not found',
    detail: `externalName ${alias} ${isAddress ? 'is an address, not a name' : 'does not resolve'}`,
    because: say`${kindAndName(service)} is an alias of ${strong(alias)}, which ${what}`,
    fields: [cite(service, ['spec', 'externalName'], alias), undefined],
    advice: mistake && adviceOf(mistake, source),
  };
}

export function unansweredQuery(call: FailedCall): Reason {
  const { sender, around, source } = call;
  const service = objectNamed<Service>('Service', DNS_SERVICE, around);
  const isReady = service !== undefined && selectedPods(service, source).some(isPodReady);
  const bypass = sender && bypassedDns(call, sender);
  if (bypass !== undefined) return { ...bypass, station: 'lookup' };
  const common = {
    type: 'dns-down',
    station: 'lookup',
    blames: 'unknown',
    object: service,
    label: 'DNS does not answer',
  } as const;
  const system = source.list('pods', 'kube-system');
  const lacksServer = system.length > 0 && system.every(({ metadata }) => metadata.labels?.['k8s-app'] !== 'kube-dns');
  if (service === undefined && lacksServer)
    return {
      ...common,
      detail: 'CoreDNS is not installed',
      because: say`the DNS query got no answer, because ${strong('CoreDNS is not installed')}`,
      advice: safe('Install CoreDNS. On a control-plane node: kubeadm init phase addon coredns'),
    };
  return {
    ...common,
    detail: isReady ? 'CoreDNS is ready, but gave no answer' : 'Service kube-dns has no ready CoreDNS pod',
    because: say`the DNS query got ${strong('no answer')}${isReady ? '' : ', because Service kube-dns has no ready pod'}`,
    advice: inCluster('Check CoreDNS', 'kubectl get pods -n kube-system -l k8s-app=kube-dns'),
  };
}
