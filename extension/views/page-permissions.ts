// What the page of the cluster view may ask of the cluster and of the extension.
import type { ObjectCommand, ViewMethod } from '../../webview/protocol.ts';

/** The only methods that the page may call. */
export const allowedMethods: ReadonlySet<string> = new Set<ViewMethod>([
  'pause',
  'resume',
  'step',
  'speed',
  'skip',
  'rewind',
  'fork',
  'restore',
  'addBookmark',
  'changeBookmark',
  'goToBookmark',
  'follow',
  'application',
  'followApplication',
  'actions',
  'episodes',
  'episode',
  'requests',
  'flow',
  'flows',
  'explain',
  'packet',
  'etcdKeys',
  'activity',
  'timeline',
  'kill',
  'restart',
]);

/** The only commands that the page may run on an object. */
export const objectCommands: ReadonlySet<string> = new Set<ObjectCommand>([
  'openShell',
  'followLogs',
  'forwardPort',
  'openService',
  'scale',
  'restartWorkload',
  'undoRollout',
  'editObject',
  'addBreakpoint',
  'runBack',
  'showHistory',
  'sendPacketFrom',
  'sendTraffic',
  'stopTraffic',
  'switchMachine',
  'plugMachine',
  'fillMachine',
]);
