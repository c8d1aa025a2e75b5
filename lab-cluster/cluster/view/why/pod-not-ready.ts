// Why is a running pod not ready? Its readiness or startup probe fails, a readiness gate is open, or its node has gone.
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import { isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import { continued, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { absentKubelet } from './absent-kubelet.ts';
import { probeFieldIn } from './kubernetes-messages.ts';
import { isAboutContainer, newestEvent } from './object-events.ts';
import { defineQuestion, type Finding, type WhySource } from './question.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inNamespace, lowerFirst } from './words.ts';
import { withoutSecretValues } from './hidden-secrets.ts';

const STATE = 'is not ready';

export const podNotReady = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'not-ready',
  answer(pod, source) {
    const { spec, status } = pod;
    if (status.phase !== 'Running' || isPodReady(pod)) return undefined;
    const absent = absentKubelet(source, spec.nodeName ?? '');
    if (absent !== undefined) {
      const isOff = source.lostMachine(spec.nodeName ?? '') === 'off';
      const containers = isOff ? 'have ended' : 'may still run, but nothing checks them';
      return {
        state: STATE,
        cause: 'node-unavailable',
        because: absent.because,
        steps: [`Its containers ${containers}, and Services send it no traffic`],
        lostNode: spec.nodeName,
        next: continued(absent.repair, '. Otherwise the pod is deleted after 5 minutes, and its workload creates another one elsewhere'),
      };
    }
    const unready = (status.containerStatuses ?? []).find(({ ready }) => !ready);
    return unready === undefined ? openGate(pod) : { container: unready.name, ...probeFinding(pod, unready, source) };
  },
});

function openGate(pod: Pod): Finding {
  const open = (pod.spec.readinessGates ?? []).filter(({ conditionType }) => podCondition(pod, conditionType)?.status !== 'True');
  if (open.length === 0)
    return { state: STATE, because: podCondition(pod, 'Ready')?.message ?? 'the kubelet has not reported it as ready yet' };
  return {
    state: STATE,
    cause: 'condition-unmet',
    because: `its readiness ${open.length === 1 ? 'gate' : 'gates'} ${listed(open.map(({ conditionType }) => conditionType))} ${open.length === 1 ? 'is' : 'are'} not True`,
    steps: ['All its containers are ready. A controller outside the kubelet must set this condition in the status of the pod'],
    next: safe('Start that controller, or remove spec.readinessGates'),
  };
}

function probeFinding(pod: Pod, { name, started, state }: ContainerStatus, source: WhySource): Finding {
  // The phase of the pod follows a moment after its last container has ended.
  const isEnding = pod.status.containerStatuses?.every((each) => each.state?.terminated !== undefined) === true;
  if (state?.terminated !== undefined)
    return {
      state: STATE,
      cause: 'container-completes',
      because: `container ${name} has ended, and is not restarted`,
      ...(isEnding && { isTransient: true }),
    };
  const container = pod.spec.containers.find((each) => each.name === name);
  const probe = started === false ? container?.startupProbe : container?.readinessProbe;
  const word = started === false ? 'startup' : 'readiness';
  const failure = newestEvent(source, pod, ['Unhealthy'], isAboutContainer(name))?.message?.trim();
  const report = failure && withoutSecretValues(failure, pod, source);
  const ports = declaredPorts(container);
  if (probe === undefined) return { state: STATE, because: `container ${name} has just started` };
  const { initialDelaySeconds = 0 } = probe;
  const delay = report === undefined && initialDelaySeconds > 0 ? [`The first probe comes ${initialDelaySeconds} s after the start`] : [];
  return {
    state: STATE,
    cause: failure === undefined ? 'not-ready' : 'probe-fails',
    field: failure === undefined ? [`${word}Probe`] : probeFieldIn(failure),
    because:
      report === undefined
        ? `the first ${word} probe of container ${name} has not succeeded yet`
        : `container ${name}: ${lowerFirst(report)}`,
    ...(failure !== undefined && { symptom: { kind: 'probe', container: name, lines: [failure] } }),
    steps: [`The kubelet probes it every ${probe.periodSeconds ?? 10} s: ${probeText(probe)}`, ...delay, ...ports],
    next: inCluster(
      `Check the path and port of ${word}Probe, and what the container prints`,
      `kubectl logs ${pod.metadata.name} -c ${name}${inNamespace(pod.metadata)}`,
    ),
  };
}

function declaredPorts(container: Container | undefined): readonly string[] {
  const ports = (container?.ports ?? []).map(({ containerPort }) => String(containerPort));
  return ports.length === 0 ? [] : [`The container declares port ${listed(ports)}`];
}

function probeText({ httpGet, tcpSocket, exec, grpc }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'} on port ${httpGet.port}`;
  if (tcpSocket !== undefined) return `a connection to port ${tcpSocket.port}`;
  return grpc === undefined ? `the command ${(exec?.command ?? []).join(' ')}` : `gRPC on port ${grpc.port}`;
}
