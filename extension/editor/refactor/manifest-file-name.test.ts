// Tests the names that Save as Manifest suggests.
import { expect, test } from 'vitest';
import { manifestFileName } from './manifest-file-name.ts';

test.each([
  ['Service', 'web', 'web-service.yaml'],
  ['Service', 'web-service', 'web-service.yaml'],
  ['Service', 'web-svc', 'web-svc.yaml'],
  ['Secret', 'app-secrets', 'app-secrets.yaml'],
  ['CronJob', 'backup-cron-job', 'backup-cron-job.yaml'],
  ['PersistentVolumeClaim', 'data', 'data-pvc.yaml'],
  ['Pod', 'podinfo', 'podinfo-pod.yaml'],
  ['ClusterRole', 'system:node', 'system_node-clusterrole.yaml'],
])('the %s %s is saved as %s', (kind, name, file) =>
  expect(manifestFileName({ kind, metadata: { name } } as never)).toBe(file),
);
