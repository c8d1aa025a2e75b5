// The sentences and repairs for the causes that pod-not-ready.ts and program-fault.ts find. A fault brings its own
// repair.
import { tolerates } from '../../../api/core/pod/placement.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { continued, inCluster, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import type { ProbeKind } from '../../../components/node/pod-records.ts';
import { type Advised, defineCauses, defineCausesOf, type Diagnosed, wordsOf } from '../diagnosis.ts';
import { inNamespace } from '../words.ts';
import { CHECK_PROXY, probeReport } from './shared.ts';

interface UnmetProbe {
  readonly pod: Pod;
  readonly container: Container;
  readonly kind: ProbeKind;
  readonly probe: Probe;
  /** Undefined if the probe has not failed yet. */
  readonly report: string | undefined;
}

export const readinessCauses = defineCausesOf('is not ready', {
  noKubelet({ isOff, absent, pod }: { pod: Pod; isOff: boolean; absent: Diagnosed<Advised> }) {
    const containers = isOff ? 'have ended' : 'may still run, but nothing checks them';
    return {
      because: wordsOf(absent).because,
      steps: [`Its containers ${containers}, and Services send it no traffic`],
      next: continued(wordsOf(absent).next, `. Otherwise ${fateOnLostNode(pod)}`),
    };
  },
  unreported: ({ pod }: { pod: Pod }) => ({
    because: podCondition(pod, 'Ready')?.message ?? 'the kubelet has not reported it as ready yet',
  }),
  gateOpen: ({ open }: { open: { readonly conditionType: string }[] }) => ({
    because: `its readiness ${open.length === 1 ? 'gate' : 'gates'} ${listed(open.map(({ conditionType }) => conditionType))} ${open.length === 1 ? 'is' : 'are'} not True`,
    steps: [
      'All its containers are ready. A controller outside the kubelet must set this condition in the status of the pod',
    ],
    next: safe('Start that controller, or remove spec.readinessGates'),
  }),
  containerEnded: ({ name }: { name: string }) => ({ because: `container ${name} has ended, and is not restarted` }),
  otherContainerRuns: ({ name, other }: { name: string; other: string }) => ({
    state: 'has not completed',
    because: `container ${name} has ended, but ${other} has not, and a pod completes only when all its containers have`,
    next: safe(
      `If ${other} is a helper that never ends, make it a sidecar: move it to initContainers, with restartPolicy: Always`,
    ),
  }),
  justStarted: ({ name }: { name: string }) => ({
    because: `the kubelet has not reported container ${name} as ready yet`,
  }),
  restarted: ({ name, kind, dueIn }: { name: string; kind: ProbeKind; dueIn: number }) => ({
    because: `container ${name} has restarted, and its first ${kind} probe is due${dueIn > 0 ? ` in ${dueIn} s` : ''}`,
  }),
  probeUnmet({ pod: { metadata }, container, kind, probe, report }: UnmetProbe) {
    const { name } = container;
    const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
    const steps = [
      `The kubelet probes it every ${periodSeconds} s: ${probeText(probe)}`,
      ...(report === undefined && initialDelaySeconds > 0
        ? [`The first probe comes ${initialDelaySeconds} s after the start`]
        : []),
      ...(kind === 'startup'
        ? [`It restarts the container after ${counted(failureThreshold, 'failure')} in a row`]
        : []),
      ...declaredPorts(container),
    ];
    if (report === undefined)
      return { because: `the first ${kind} probe of container ${name} has not succeeded yet`, steps };
    const check = `Check the ${probe.exec === undefined ? 'path and port' : 'command'} of ${kind}Probe, and what the container prints`;
    const next = inCluster(check, `kubectl logs ${metadata.name} -c ${name}${inNamespace(metadata)}`);
    return { because: `container ${name}: ${probeReport(withSeparateLimit(report))}`, steps, next };
  },
});

const COREDNS_READINESS = 'CoreDNS fails its readiness probe until it has loaded the Services and EndpointSlices';

export const coreDnsCauses = defineCausesOf('is not ready', {
  noProxy: ({ nodeName }: { nodeName: string }) => ({
    because: `CoreDNS cannot reach the API server, because kube-proxy does not run on ${nodeName}`,
    steps: [
      COREDNS_READINESS,
      'It calls the API server at the Service kubernetes, whose address works only with the rules of kube-proxy',
    ],
    next: CHECK_PROXY,
  }),
  notLoaded: ({ pod: { metadata } }: { pod: Pod }) => ({
    because: 'CoreDNS has not been able to load the Services from the API server',
    steps: [COREDNS_READINESS],
    next: inCluster('Look for the reason in its log', `kubectl logs ${metadata.name}${inNamespace(metadata)}`),
  }),
});

function fateOnLostNode(pod: Pod): string {
  const toleration = pod.spec.tolerations?.find((each) =>
    tolerates(each, { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }),
  );
  const seconds = toleration === undefined ? 300 : toleration.tolerationSeconds;
  if (seconds === undefined) return 'the pod stays there, because it tolerates an unreachable node';
  const deleted = `the pod is deleted after ${seconds === 300 ? '5 minutes' : `${seconds} s`}`;
  const owner = controllerOf(pod)?.kind;
  if (owner === 'StatefulSet')
    return `${deleted}, but its StatefulSet replaces it only when the node is back or removed`;
  return `${deleted}, and ${owner === undefined ? 'nothing replaces it' : 'its workload creates another one elsewhere'}`;
}

/** A probe's output can end with a line in which kubelab explains a limit. */
function withSeparateLimit(report: string): string {
  return report.replace(/(?<=\w)\s+(?=kubelab: )/, '. ');
}

function declaredPorts(container: Container): readonly string[] {
  const ports = (container.ports ?? []).map(({ containerPort }) => String(containerPort));
  return ports.length === 0 ? [] : [`The container declares port ${listed(ports)}`];
}

function probeText({ httpGet, tcpSocket, exec, grpc }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'} on port ${httpGet.port}`;
  if (tcpSocket !== undefined) return `a connection to port ${tcpSocket.port}`;
  return grpc === undefined ? `the command ${(exec?.command ?? []).join(' ')}` : `gRPC on port ${grpc.port}`;
}

export const programFaultCauses = defineCauses({
  brokenProgram: ({ name, fault, isReady }: { name: string; fault: 'hang' | 'fail'; isReady: boolean }) => ({
    state: isReady ? 'is ready, but does not work' : 'is not ready',
    because: `the program in container ${name} ${fault === 'hang' ? 'hangs' : 'answers with errors'}`,
    next: NO_ADVICE,
  }),
});
