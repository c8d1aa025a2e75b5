// The rows of a container's probes and hooks.
import { upperFirst } from '../../../base/text/phrases.ts';
import type { Sentences } from '../field-types.ts';
import { type Field, itemsOf } from '../field.ts';
import { duration, every } from '../words/amounts.ts';
import { KUBELET, programOf, wordNote } from './containers.ts';
import { below, type PartialRow, row } from './define.ts';

const PROBES = '{readinessProbe,livenessProbe,startupProbe}';

/** `the readiness probe of container nginx` */
function probe(f: Field): string {
  const name = f.path.find((step) => String(step).endsWith('Probe'));
  return `the ${String(name).replace('Probe', '')} probe of ${f.container}`;
}

function inARow(count: number, one: string, many: string): string {
  return count === 1 ? `one ${one}` : `${count} ${many} in a row`;
}

function consequence(f: Field): string {
  if (f.path.includes('readinessProbe')) return 'mark the pod as not ready';
  const isRestarted = (f.inContainer('restartPolicy') ?? f.inPod('restartPolicy')) !== 'Never';
  return isRestarted ? 'restart the container' : 'stop the container';
}

function summary(f: Field): Sentences {
  const period = every(Number(f.at(`${f.key}/periodSeconds`) ?? 10));
  const failures = inARow(Number(f.at(`${f.key}/failureThreshold`) ?? 3), 'failure', 'failures');
  const then = `After ${failures}, it will ${consequence(f)}.`;
  if (f.key === 'readinessProbe')
    return [
      `Check ${period} whether it’s ready for requests.`,
      `The kubelet checks ${period} whether ${f.container} is ready. ${then} Services normally skip such a pod.`,
    ];
  return f.key === 'livenessProbe'
    ? [
        `Check ${period} that it still works. After ${failures}, ${consequence(f)}.`,
        `The kubelet checks ${period} that ${f.container} still works. ${then}`,
      ]
    : [
        `Check ${period} whether it has started. The other probes wait for that.`,
        `The kubelet checks ${period} whether ${f.container} has started, and holds the other probes back until then. ${then}`,
      ];
}

function port(f: Field): string {
  return typeof f.value === 'number' ? `port ${f.text}` : `the port called ${f.text}`;
}

function commandWord(f: Field): Sentences {
  const note = wordNote(itemsOf(f.at('')), Number(f.key));
  return [note, `${note} The command runs inside ${f.container}.`];
}

const checkRows = below(PROBES, [
  row('httpGet.path', KUBELET, 'pods', (f) => {
    // A query, a fragment or a pasted URL can hold a password, so only a plain path is repeated.
    const path = /^[\w./-]+$/.test(f.text) ? f.text : 'this path';
    return [
      `Request ${path}. A status from 200 to 399 passes.`,
      `${upperFirst(probe(f))} requests ${path}, and passes if the status is from 200 to 399.`,
    ];
  }),
  row('httpGet.port', KUBELET, 'pods', (f) => [
    `Send the check to ${port(f)}${f.see('port')}.`,
    `${upperFirst(probe(f))} calls ${port(f)} ${f.textAt('host') === '' ? 'directly, without going through a Service' : 'at the address in its host field'}.`,
  ]),
  row('httpGet.scheme', KUBELET, 'pods', (f) => {
    const how = f.text === 'HTTPS' ? 'HTTPS, without checking the certificate' : 'plain HTTP';
    return [`Use ${how}.`, `${upperFirst(probe(f))} uses ${how}.`];
  }),
  row('httpGet.httpHeaders[].{name,value}', KUBELET, 'pods', (f) => [
    f.key === 'name' ? `Send the header ${f.text} with each check.` : 'This is the value of that header.',
    `${upperFirst(probe(f))} sends the header ${f.textAt('name')} with its request.`,
  ]),
  row('tcpSocket.port', KUBELET, 'pods', (f) => [
    `The check passes if ${port(f)}${f.see('port')} accepts a connection.`,
    `${upperFirst(probe(f))} only opens a connection to ${port(f)}. It sends no request.`,
  ]),
  row('grpc.port', KUBELET, 'pods', (f) => [
    `Ask the gRPC health service on port ${f.text}.`,
    `${upperFirst(probe(f))} passes if the gRPC health service on port ${f.text} answers SERVING.`,
  ]),
  row('exec.command', KUBELET, 'pods', (f) => [
    `Run ${programOf(f.value) ?? 'this'} in the container. Exit code 0 passes.`,
    `${upperFirst(probe(f))} runs ${programOf(f.value) ?? 'this command'}, and passes if it exits with 0.`,
  ]),
  row('exec.command[]', KUBELET, 'pods', commandWord),
  row('initialDelaySeconds', KUBELET, 'pods', (f) =>
    f.number === 0
      ? ['Add no delay before the first check.', `${upperFirst(probe(f))} has no extra delay before its first check.`]
      : [
          `Wait at least ${duration(f.number)} before the first check.`,
          `${upperFirst(probe(f))} first runs at least ${duration(f.number)} after the container starts.`,
        ],
  ),
  row('periodSeconds', KUBELET, 'pods', (f) => [
    `Check ${every(f.number)}.`,
    `The kubelet runs ${probe(f)} ${every(f.number)}.`,
  ]),
  row('timeoutSeconds', KUBELET, 'pods', (f) => [
    `A check fails if it takes more than ${duration(f.number)}.`,
    `${upperFirst(probe(f))} waits ${duration(f.number)} for an answer, and then counts a failure.`,
  ]),
  row('failureThreshold', KUBELET, 'pods', (f) => {
    const failures = inARow(f.number, 'failure', 'failures');
    const span = f.number === 1 ? '' : ` (about ${duration(f.number * Number(f.at('periodSeconds') ?? 10))})`;
    return [
      `After ${failures}${span}, ${consequence(f)}.`,
      `If ${probe(f)} has ${failures}${span}, the kubelet will ${consequence(f)}.`,
    ];
  }),
  row('successThreshold', KUBELET, 'pods', (f) => {
    const successes = inARow(f.number, 'success', 'successes');
    return [
      `It takes ${successes} to pass again.`,
      `Once ${probe(f)} has failed, it takes ${successes} to pass again.`,
    ];
  }),
]);

function moment(f: Field): string {
  return f.isIn('preStop') ? 'before the container is told to stop' : 'right after the container is created';
}

const hookRows = below('lifecycle.{postStart,preStop}', [
  row('exec.command', KUBELET, 'pods', (f) => [
    `Run ${programOf(f.value) ?? 'this'} ${moment(f)}.`,
    `The kubelet runs ${programOf(f.value) ?? 'this command'} inside ${f.container}, ${moment(f)}.`,
  ]),
  row('exec.command[]', ['containerd'], 'pods', commandWord),
  row('sleep.seconds', KUBELET, 'pods', (f) => [
    `Wait ${duration(f.number)} ${moment(f)}.`,
    `For ${f.container}, the kubelet waits ${duration(f.number)} ${moment(f)}. The program keeps running meanwhile.`,
  ]),
]);

export const probeRows: readonly PartialRow[] = [row(PROBES, KUBELET, 'pods', summary), ...checkRows, ...hookRows];
