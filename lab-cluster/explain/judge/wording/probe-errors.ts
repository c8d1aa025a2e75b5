// The sentences and repairs for the causes that probe-errors.ts finds.
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineCauses } from '../diagnosis.ts';

export const probeCauses = defineCauses({
  variableNotExpanded: ({ variable }: { variable: string }) => ({
    because: `${variable} is not expanded in the command of an exec probe`,
    next: safe('Run the command with sh -c, and write $NAME'),
  }),
  noTls: ({ field }: { field: string }) => ({ because: 'the port does not speak TLS', next: safe(`Remove scheme from ${field}`) }),
  timeoutTooShort: ({ timeoutSeconds, field }: { timeoutSeconds: number | undefined; field: string }) => ({
    because: `the command takes longer than timeoutSeconds, which is ${timeoutSeconds ?? 1}`,
    next: safe(`Raise timeoutSeconds of ${field}`),
  }),
  loopbackOnly: ({ port }: { port: number }) => ({
    because: `the program listens on 127.0.0.1:${port}, and the kubelet probes the pod's address`,
    next: safe('Make the program listen on 0.0.0.0'),
  }),
  wrongPort: ({ open, port, field, isAlone }: { open: readonly number[]; port: number; field: string; isAlone: boolean }) => ({
    because: `the pod listens on port ${listed(open.map(String))}, and not on ${port}`,
    next: safe(`Set the port of ${field} to ${isAlone && open.length === 1 ? open[0] : 'the one on which this container serves'}`),
  }),
  slowStart: ({ seconds, field, word }: { seconds: number; field: string; word: 'liveness' | 'startup' }) => ({
    because: `the program needs more time to start than the ${seconds} s that ${field} gives it`,
    next: word === 'startup' ? safe('Raise failureThreshold of startupProbe') : safe('Add a startupProbe with a high failureThreshold'),
  }),
  noPage: ({ path, field }: { path: string; field: string }) => ({
    because: `the server has no page ${path}`,
    next: safe(`Set the path of ${field} to a page that exists`),
  }),
  pageDenied: ({ path, field }: { path: string; field: string }) => ({
    because: `the server denies ${path} to the kubelet`,
    next: safe(`Set the path of ${field} to a page that is open to all, or use tcpSocket`),
  }),
});
