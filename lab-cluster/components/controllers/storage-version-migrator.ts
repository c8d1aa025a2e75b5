// Carries out StorageVersionMigrations: an empty patch makes the API server store each object in today's form.
// Models pkg/controller/storageversionmigrator. Simplified: one worker does the work of its three controllers.
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { customResourceDefinitions } from '../../api/apiextensions/custom-resource-definition/kind.ts';
import type { Kind } from '../../api/kind.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { Condition } from '../../api/shared/object/object.ts';
import {
  migratedResource,
  type StorageVersionMigration,
  statesOf,
  storageVersionMigrations,
} from '../../api/storagemigration/storage-version-migration/kind.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { done, type Outcome, requeueAfter, retry } from '../client/reconcile-loop.ts';
import { defineController, type Tools, watch } from './define-controller.ts';
import { conditionOf, withCondition } from './shared/conditions.ts';
import { afterWrite } from '../client/after-write.ts';
import { nothingToDo } from '../client/routine-decisions.ts';
import { migrationMarked, migrationWaits } from './decisions.ts';

/** How long a migration waits for its resource to appear. */
const PATIENCE_MS = 60_000;
const POLL_MS = 5000;
/** Simplified: the changelog gives neither the interval nor the words of a progress report. */
const OBJECTS_PER_REPORT = 100;

interface Pass {
  readonly tools: Tools<unknown>;
  readonly ctx: Context;
  readonly migration: StorageVersionMigration;
  readonly kind: Kind | undefined;
}

export const storageVersionMigrator = defineController({
  name: 'storage-version-migrator-controller',
  needs: 'StorageVersionMigrator',
  role: {
    plain: 'It stores all objects of a resource again when a StorageVersionMigration asks for it.',
    port: 'Copies old register entries onto today’s forms.',
    office: 'Files old records again in today’s format.',
  },
  watches: [watch(storageVersionMigrations)],
  workers: 1,
  clientLimits: { qps: 400, burst: 3000 },
  *reconcile(tools, ctx, name) {
    const migration = tools.informer(storageVersionMigrations).get(name);
    if (migration === undefined || statesOf(migration).some((state) => state !== 'Running')) return done(nothingToDo);
    const resource = migratedResource(migration);
    const kind = tools.custom.catalog.kinds.find((one) => one.resource === resource);
    const pass = { tools, ctx, migration, kind };
    if (statesOf(migration).length === 0) return yield* report(pass, 'Running');
    if (kind === undefined) {
      const ageMs = parseDateMs(tools.sim.clock.timestamp) - parseDateMs(migration.metadata.creationTimestamp);
      if (ageMs < PATIENCE_MS) return requeueAfter(POLL_MS, migrationWaits(resource));
      return yield* report(pass, 'Failed', 'resource does not exist in discovery');
    }
    if (kind.computed !== true) return yield* migrate(pass, kind);
    return yield* report(
      pass,
      'Failed',
      `resource "${kind.group}/${kind.version}, Resource=${kind.plural}" does not support discovery operations: [update patch list]`,
    );
  },
});

function* migrate(first: Pass, kind: Kind): Task<Outcome> {
  const { tools, ctx } = first;
  let pass = first;
  const listed = yield* tools.client.list(ctx, kind);
  if (!listed.ok) return retry(listed.status);
  const { items } = listed.value;
  for (const [count, { metadata }] of items.entries()) {
    if (count > 0 && count % OBJECTS_PER_REPORT === 0)
      pass = yield* reportProgress(pass, `${count} of ${items.length} objects processed`);
    const { namespace, name, resourceVersion } = metadata;
    const patched = yield* tools.client.patch(ctx, kind, namespace, name, { metadata: { resourceVersion } }, 'merge');
    if (patched.ok) continue;
    const { code = 0, message } = patched.status;
    // Another client has deleted the object, or stored it again.
    if (code === 404 || code === 409) continue;
    if (code === 0 || code === 429 || code >= 500) return retry(patched.status);
    return yield* report(pass, 'Failed', `migration encountered unhandled error: ${message}`);
  }
  const { migration } = pass;
  const status = { resourceVersion: listed.value.metadata.resourceVersion, ...migration.status };
  return yield* report({ ...pass, migration: { ...migration, status } }, 'Succeeded');
}

function* reportProgress(pass: Pass, message: string): Task<Pass> {
  const { tools, ctx, migration } = pass;
  const conditions = (migration.status?.conditions ?? []).map((each) =>
    each.type === 'Running' ? { ...each, message } : each,
  );
  const status = { ...migration.status, conditions };
  const written = yield* tools.client.updateStatus(ctx, storageVersionMigrations, { ...migration, status });
  return written.ok ? { ...pass, migration: written.value } : pass;
}

type State = 'Running' | 'Succeeded' | 'Failed';

function* report(pass: Pass, state: State, message = ''): Task<Outcome> {
  const { tools, ctx, migration } = pass;
  const refused = yield* reportInDefinition(pass, state);
  if (refused !== undefined) return retry(refused);
  const lastTransitionTime = tools.sim.clock.timestamp;
  const conditions: readonly Condition[] =
    state === 'Running'
      ? [
          {
            type: state,
            status: 'True',
            reason: 'MigrationRunning',
            message: 'The migration is running',
            lastTransitionTime,
          },
        ]
      : [
          {
            type: 'Running',
            status: 'False',
            reason: 'MigrationCompleted',
            message: 'Migration completed',
            lastTransitionTime,
          },
          { type: state, status: 'True', reason: `StorageVersionMigration${state}`, message, lastTransitionTime },
        ];
  const { name } = migration.metadata;
  const written = yield* tools.client.updateStatus(ctx, storageVersionMigrations, {
    ...migration,
    status: { ...migration.status, conditions },
  });
  return afterWrite(written, migrationMarked({ name, resource: migratedResource(migration), state }));
}

/** After a success, the CRD lists only its storage version as stored. Its author can then remove the other versions. */
function* reportInDefinition(
  { tools: { client, sim }, ctx, migration, kind }: Pass,
  state: State,
): Task<Status | undefined> {
  if (kind?.custom === undefined) return undefined;
  const read = yield* client.get(ctx, customResourceDefinitions, undefined, kind.resource);
  if (!read.ok) return read.status;
  const { metadata, spec, status } = read.value;
  const [type, before] = ['StorageMigrating', status.conditions ?? []];
  const isCurrent = conditionOf(before, type)?.observedGeneration === metadata.generation;
  const versions = isCurrent
    ? 'and the stored versions have been updated'
    : 'but the stored versions have not been updated due to a generation mismatch';
  const messages = {
    Running: `Migration ${migration.metadata.name} is running`,
    Succeeded: `The migration has succeeded ${versions}`,
    Failed: 'The migration has failed',
  };
  const conditions = withCondition(before, {
    type,
    status: state === 'Running' ? 'True' : 'False',
    reason: `Migration${state}`,
    message: messages[state],
    observedGeneration: metadata.generation ?? 0,
    lastTransitionTime: sim.clock.timestamp,
  });
  const storedVersions =
    state === 'Succeeded' && isCurrent
      ? spec.versions.flatMap(({ name, storage }) => (storage ? name : []))
      : status.storedVersions;
  const patch = { metadata: { resourceVersion: metadata.resourceVersion }, status: { conditions, storedVersions } };
  const written = yield* client.patch(
    ctx,
    customResourceDefinitions,
    undefined,
    kind.resource,
    patch,
    'merge',
    'status',
  );
  return written.ok ? undefined : written.status;
}
