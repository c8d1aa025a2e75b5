// Why does CoreDNS fail its readiness probe with status 503? The probe is right: CoreDNS cannot load the Services from
// the API server.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { definitionOf } from '../../../../manifests/application/assumptions/known-image.ts';
import { probeFaultIn } from '../../causes/probe-errors.ts';
import type { Finding, WhySource } from '../../question.ts';
import { lacksKubeProxy } from '../../request/failed-call.ts';
import { coreDnsCauses } from '../../wording/pod-not-ready.ts';
import { deniedTo } from '../forbidden.ts';

/** `failure` is the kubelet's message about the probe. Undefined for other programs and other failures. */
export function coreDnsWait(pod: Pod, container: Container, failure: string, source: WhySource): Finding | undefined {
  if (probeFaultIn(failure) !== 'unavailable') return undefined;
  if (definitionOf(container, source.application().around)?.component !== 'coredns') return undefined;
  // Simplified: CoreDNS always sends its requests as this ServiceAccount, whichever one its pod has.
  const request = source.refusal('system:serviceaccount:kube-system:coredns');
  if (request !== undefined) return deniedTo({ namespace: 'kube-system', account: 'coredns' }, request, source);
  const { nodeName = '' } = pod.spec;
  if (lacksKubeProxy(nodeName, source)) return { ...coreDnsCauses.noProxy({ nodeName }), cause: 'component-down' };
  return { ...coreDnsCauses.notLoaded({ pod }), cause: 'not-ready' };
}
