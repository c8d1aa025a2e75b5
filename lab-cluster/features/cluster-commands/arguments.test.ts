// Tests how the commands that act on a running cluster read their arguments.
import { expect, test } from 'vitest';
import { type ClusterCommand, isClusterCommand, parseClusterCommand } from './arguments.ts';

function parse(line: string): ClusterCommand | string {
  const [command = '', ...args] = line.split(' ');
  if (!isClusterCommand(command)) throw new Error(`${command} is no command`);
  return parseClusterCommand(command, args);
}

test.each(['serve', 'toString', ''])('"%s" is not a command for a running cluster', (word) => {
  expect(isClusterCommand(word)).toBe(false);
});

test.each([
  ['why pod/web', { command: 'why', object: 'pod/web' }],
  ['why -n shop pod/web --context=lab', { command: 'why', object: 'pod/web', namespace: 'shop', context: 'lab' }],
  [
    'why pod/web --namespace shop --kubeconfig=a=b',
    { command: 'why', object: 'pod/web', namespace: 'shop', kubeconfig: 'a=b' },
  ],
  ['why -n shop --format json', { command: 'why', namespace: 'shop', format: 'json' }],
  ['why etcd', { command: 'why', object: 'etcd' }],
  ['why etcd-12', { command: 'why', object: 'etcd-12' }],
  ['packet svc/web', { command: 'packet', object: 'svc/web' }],
  ['packet svc/web --from outside --port 1', { command: 'packet', object: 'svc/web', port: 1 }],
  [
    'packet svc/web --from=pod/a --port=65535 -n b',
    { command: 'packet', object: 'svc/web', from: 'pod/a', port: 65_535, namespace: 'b' },
  ],
  ['machine node-1 off', { command: 'machine', node: 'node-1', change: 'switchOff' }],
  ['machine node/node-1 on', { command: 'machine', node: 'node-1', change: 'switchOn' }],
  ['machine nodes/a unplug', { command: 'machine', node: 'a', change: 'unplug' }],
  ['machine no/a plug-in --context lab', { command: 'machine', node: 'a', change: 'plugIn', context: 'lab' }],
  ['machine a fill-disk', { command: 'machine', node: 'a', change: 'fillDisk' }],
  ['machine a free-disk', { command: 'machine', node: 'a', change: 'freeDisk' }],
  ['machine a reset-kubelet', { command: 'machine', node: 'a', change: 'resetKubelet' }],
  ['component kubelet/a start', { command: 'component', process: 'kubelet/a', isRunning: true }],
  [
    'component etcd-0 stop --context lab',
    { command: 'component', process: 'etcd-0', isRunning: false, context: 'lab' },
  ],
  ['control-plane add --context lab', { command: 'control-plane', context: 'lab' }],
  ['control-plane remove node/control-plane-3', { command: 'control-plane', remove: 'control-plane-3' }],
])('reads "%s"', (line, expected) => {
  expect(parse(line)).toEqual(expected);
});

test.each([
  ['', { action: 'list', parameters: {} }],
  [' list cut-link', { action: 'list', fault: 'cut-link', parameters: {} }],
  [' report', { action: 'report', parameters: {} }],
  [' repair all', { action: 'repair', fault: 'all', parameters: {} }],
  [' backup', { action: 'backup', parameters: {} }],
  [' backup night', { action: 'backup', target: 'night', parameters: {} }],
  [' forecast cut-link a --to b', { action: 'forecast', fault: 'cut-link', target: 'a', parameters: { to: 'b' } }],
  [' apply switch-off --for=30s', { action: 'apply', fault: 'switch-off', parameters: { for: '30s' } }],
])('reads "fault%s", and keeps the flags of the cluster out of the parameters', (words, request) => {
  expect(parse(`fault${words} --context lab`)).toStrictEqual({
    command: 'fault',
    request,
    context: 'lab',
    kubeconfig: undefined,
  });
});

const ACTIONS = 'off, on, unplug, plug-in, fill-disk, free-disk, reset-kubelet';

test.each([
  ['why --picture a.svg', 'name an object as KIND/NAME, for example pod/web'],
  ['why --format yaml', '--format takes text or json, not "yaml"'],
  ['why pod/a --format json --picture a.svg', 'use either --picture or --format json'],
  ['why deploy shop', '"deploy" is not an object: write KIND/NAME, for example deploy/shop'],
  ['why etcd-x', '"etcd-x" is not an object: write KIND/NAME, for example etcd-x/web'],
  ['why pod/a pod/b', 'name one object, not also "pod/b"'],
  ['why pod/a -', 'name one object, not also "-"'],
  ['why pod/a --port=1', 'unknown flag: --port'],
  ['why pod/a -n', 'flag needs an argument: -n'],
  ['why pod/a --namespace=', 'flag needs an argument: --namespace'],
  ['packet', 'name an object as KIND/NAME, for example pod/web'],
  ['packet web:80', '"web:80" is neither an object nor a URL: write service/NAME or http://web:80'],
  ['packet svc/a --port 0', '--port takes 1 to 65535, not "0"'],
  ['packet svc/a --port 65536', '--port takes 1 to 65535, not "65536"'],
  ['packet svc/a --port http', '--port takes 1 to 65535, not "http"'],
  ['packet svc/a --from web', '--from takes pod/NAME, node/NAME or outside, not "web"'],
  ['machine', `name a node and one of these actions: ${ACTIONS}`],
  ['machine a', `name a node and one of these actions: ${ACTIONS}`],
  ['machine a off now', 'name one node and one action, not also "now"'],
  ['machine off a', `the action after the node is one of ${ACTIONS}, not "a"`],
  ['component a', 'name a component and stop or start, for example: kube-scheduler stop'],
  ['component a stop now', 'name one component and one action, not also "now"'],
  ['component a kill', 'the action after the component is stop or start, not "kill"'],
  ['fault undo', 'the word after "fault" is one of list, forecast, apply, repair, report, backup, not "undo"'],
  ['fault apply a b c', 'name one fault and one target, not also "c"'],
  ['fault repair', 'name the number or the name of an active fault, or all'],
  ['fault apply', 'name a fault, for example: apply switch-off node-1. "kubelab fault list" has all'],
  ['fault forecast', 'name a fault, for example: forecast switch-off node-1. "kubelab fault list" has all'],
  ['fault repair all --for 1s', 'unknown flag: --for'],
  ['fault backup a b', 'name one backup, not also "b"'],
  ['control-plane', 'name an action: add, or remove with the name of a node'],
  ['control-plane grow', 'the action is add or remove, not "grow"'],
  ['control-plane add a', 'add chooses the name of the node itself: leave out "a"'],
  ['control-plane remove', 'name the node to remove, for example: remove control-plane-3'],
  ['control-plane remove a b', 'name one node, not also "b"'],
])('rejects "%s"', (line, problem) => {
  expect(parse(line)).toBe(problem);
});
