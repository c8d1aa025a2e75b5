// The icons of the picture: paths for a square of 16, drawn with a stroke.
import type { Card } from '../diagram-types.ts';

function ring(x: number, y: number, radius: number, height = radius): string {
  return `M${x - radius} ${y}a${radius} ${height} 0 1 0 ${2 * radius} 0a${radius} ${height} 0 1 0 ${-2 * radius} 0`;
}

export const ICONS = {
  cross: 'm4.5 4.5 7 7m0-7-7 7',
  tick: 'M3.2 8.4 6.6 12l6.4-7.6',
  hourglass: 'M4 2.5h8M4 13.5h8M5 2.5c0 4 6 7 6 11M11 2.5c0 4-6 7-6 11',
  down: 'm4.5 6.5 3.5 3.5 3.5-3.5',
  right: 'm6.5 4.5 3.5 3.5-3.5 3.5',
  fork: 'M2 11.5h12M4 11.5c4 0 2-7 6-7h4',
  file: 'M3.5 2h5.5l3.5 3.5V14h-9zM9 2v3.5h3.5',
  assumed: 'M2.5 6.2c2-3 3.7-1.5 5.5-.7s3.5 1.7 5.5-.9M2.5 11.6c2-3 3.7-1.5 5.5-.7s3.5 1.7 5.5-.9',
  outside: `${ring(8, 8, 6)}M2 8h12M8 2c3 2.5 3 9.5 0 12M8 2c-3 2.5-3 9.5 0 12`,
  service: `${ring(3.5, 8, 1.75)}M5.3 8h8.2M7 8c2.5 0 1.5-4.5 4.5-4.5h2M7 8c2.5 0 1.5 4.5 4.5 4.5h2`,
  route: 'M7 2.5h5.5a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1H7M2 8h8M7.5 5.2 10.3 8l-2.8 2.8',
  gateway: 'M2.5 14V7.5a5.5 5.5 0 0 1 11 0V14M6 14V8a2 2 0 0 1 4 0v6M1.5 14H6M10 14h4.5',
  workload: 'M8 2.2 14 5.3 8 8.4 2 5.3zM2 8.2l6 3.1 6-3.1M2 11l6 3.1 6-3.1',
  statefulSet: 'M3.5 2.5h9l1 1V6l-1 1h-9l-1-1V3.5zM3.5 9h9l1 1v2.5l-1 1h-9l-1-1V10zM5 4.75h.01M5 11.25h.01M7 11.25h.01',
  daemonSet: 'M2.5 2.5h4v4h-4zM2.5 9.5h4v4h-4zM9.5 2.5h4v4h-4zM9.5 9.5h4v4h-4z',
  replicaSet: 'M3.5 5.5h6l1 1v6l-1 1h-6l-1-1v-6zM5.5 2.5h6.5a1.5 1.5 0 0 1 1.5 1.5v6.5',
  job: 'M3.5 14V2.5M3.5 3h9l-2 3 2 3h-9',
  cronJob: `${ring(8, 8, 6)}M8 4.5V8l2.5 1.5`,
  pod: 'M8 1.8 13.4 5v6L8 14.2 2.6 11V5zM2.8 5.1 8 8l5.2-2.9M8 8v6',
  data: `M2.5 5h5M11.5 5h2M2.5 11h2M8.5 11h5${ring(9.5, 5, 1.75)}${ring(6.5, 11, 1.75)}`,
  secret: `${ring(5.25, 10.75, 2.75)}M7.3 8.7l6-6M11 5l2 2`,
  claim: `M3 4.2v7.6c0 1.2 2.2 2 5 2s5-.8 5-2V4.2${ring(8, 4.2, 5, 2)}`,
  custom: 'm8 1.8 6.2 6.2L8 14.2 1.8 8z',
  policy: 'M8 1.8 13.2 3.8v4c0 3-2 5.2-5.2 6.4C4.8 13 2.8 10.8 2.8 7.8v-4z',
  autoscaler: 'M5 13V3M2.5 5.5 5 3l2.5 2.5M11 3v10M8.5 10.5 11 13l2.5-2.5',
  budget: 'M2 8.5a6 6 0 0 1 12 0zM8 8.5v4a1.5 1.5 0 0 1-3 0',
  you: `${ring(8, 5, 2.8)}M2.5 14c.5-5 10.5-5 11 0`,
  kubectl: 'M3 4l4 4-4 4M9 12h4.5',
  api: `M5.5 5.5h5v5h-5zl-2-2M10.5 5.5l2-2M5.5 10.5l-2 2M10.5 10.5l2 2${ring(3, 3, 1)}${ring(13, 3, 1)}${ring(3, 13, 1)}${ring(13, 13, 1)}`,
  authenticate: `${ring(8, 5, 2.6)}M3 13.5c.5-4.5 9.5-4.5 10 0`,
  authorize: `${ring(5, 11, 2.8)}M7 9l6-6M11 5l2.2 2.2`,
  admit: 'M8 2l5 2v4c0 3-2.5 5-5 6-2.5-1-5-3-5-6V4z',
  validate: 'M3 4h10M6 8h7M6 12h4',
  etcd: 'M3 4c0-2.7 10-2.7 10 0s-10 2.7-10 0v8c0 2.7 10 2.7 10 0V4M3 8c0 2.7 10 2.7 10 0',
  controllers: 'M2.6 7a5.5 5.5 0 0 1 10-2M13 2v3.4H9.7M13.4 9a5.5 5.5 0 0 1-10 2M3 14v-3.4h3.3',
  scheduler: `M8 14.5C5 11 3.3 9 3.3 6.5a4.7 4.7 0 0 1 9.4 0C12.7 9 11 11 8 14.5z${ring(8, 6.5, 1.2)}`,
  cloud: 'M4.5 12.3a3 3 0 0 1-.4-6 4 4 0 0 1 7.7.3 2.9 2.9 0 0 1-.3 5.7z',
  kubelet: 'M1.5 8.5h3L6.3 3l3.2 10 2-4.5h3',
  runtime: 'M2 4h12v8H2zM5.2 6.5v3M8 6.5v3M10.8 6.5v3',
  proxy: 'M8 14V9L3 4M8 9l5-5M3 7.3V4h3.3M13 7.3V4H9.7',
  balancer: 'M8 10V2.5M2.5 3.5V7h11V3.5M5 10h6v3.5H5z',
  client: `${ring(8, 8, 6)}M2 8h12M8 2c-3.5 3-3.5 9 0 12 3.5-3 3.5-9 0-12`,
  network: `${ring(8, 3.5, 1.6)}${ring(3.5, 12, 1.6)}${ring(12.5, 12, 1.6)}M7.2 5 4.3 10.5M8.8 5l2.9 5.5M5.2 12h5.6`,
  dns: 'M2 3h6.5L14 8l-5.5 5H2zM5 8h.1',
  node: 'M2 3h12v4H2zM2 9h12v4H2zM4.5 5h.1M4.5 11h.1',
  power: 'M8 2v6M4.7 4.3a5.2 5.2 0 1 0 6.6 0',
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  skip: 'M2.5 4l4.5 4-4.5 4zM9 4l4.5 4L9 12z',
  crown: 'M3 12.5 2 5l3.5 2.7L8 3l2.5 4.7L14 5l-1 7.5z',
  bolt: 'M9 2 4 9h4l-1 5 5-7H8z',
  up: 'm4.5 9.5 3.5-3.5 3.5 3.5',
  open: `${ring(7, 7, 4.8)}M10.6 10.6 14 14M5 7h4M7 5v4`,
  folder: 'M2 3.5h4.5L8 5.5h6v7H2z',
  play: 'M5 3l8 5-8 5z',
  plug: 'M6 2v3M10 2v3M4 5h8v2.5a4 4 0 0 1-8 0zM8 11.5V14',
  swap: 'M2.5 5.5h11L11 3M13.5 10.5h-11L5 13',
  kernel: 'M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5',
} as const;

export type Icon = keyof typeof ICONS;

const BY_KIND = new Map<string, Icon>([
  ['Gateway', 'gateway'],
  ['StatefulSet', 'statefulSet'],
  ['DaemonSet', 'daemonSet'],
  ['ReplicaSet', 'replicaSet'],
  ['ReplicationController', 'replicaSet'],
  ['Job', 'job'],
  ['CronJob', 'cronJob'],
  ['Pod', 'pod'],
  ['Secret', 'secret'],
  ['PersistentVolumeClaim', 'claim'],
  ['PersistentVolume', 'claim'],
]);

export function iconOf(card: Card): Icon {
  return BY_KIND.get(card.kind) ?? card.role;
}
